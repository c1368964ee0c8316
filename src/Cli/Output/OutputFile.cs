using WalSweep.Sweep.Results;

namespace WalSweep.Cli;

/// <summary>Output files named by the user: checked before the work starts, and written atomically.</summary>
internal static class OutputFile
{
    /// <summary>Checks that a file can be written, and reserves it. Ignores a null path.</summary>
    /// <exception cref="UsageException">It is an input of the command, or another of its outputs.</exception>
    /// <exception cref="StorageException">It cannot be written, or it belongs to a results folder.</exception>
    public static void Require(string? path)
    {
        if (path is null)
        {
            return;
        }

        ReplaceableFile.Require(path);
        ReplaceableFile.RequireOutsideResults(path);
        var fullPath = Path.GetFullPath(path);
        for (var folder = Path.GetDirectoryName(fullPath); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            if (File.Exists(folder))
            {
                throw new StorageException(path, new IOException($"{Path.GetFileName(folder)} is a file, not a folder"));
            }
        }

        CommandFiles.Current.WillWrite(path);
    }

    /// <summary>Also requires the file's folder to exist.</summary>
    /// <inheritdoc cref="Require"/>
    public static void RequireInFolder(string? path)
    {
        Require(path);
        if (path is not null && Path.GetDirectoryName(Path.GetFullPath(path)) is { } folder && !Directory.Exists(folder))
        {
            throw new StorageException(path, new IOException($"there is no folder {Path.GetDirectoryName(path)}"));
        }
    }

    /// <summary>Writes a file, creating its folder if needed, and prints its path.</summary>
    /// <exception cref="StorageException">It cannot be written.</exception>
    public static void Write(string path, byte[] content, Streams streams) => WriteInPieces(path, append =>
    {
        append(content);
        return content.Length;
    }, streams);

    /// <summary>Writes a file that may be too large for memory, and returns the result of the work that fills it.</summary>
    /// <inheritdoc cref="Write"/>
    public static TResult WriteInPieces<TResult>(string path, Func<Action<ReadOnlySpan<byte>>, TResult> fill, Streams streams)
    {
        using var file = Begin(path);
        var result = fill(file.Append);
        file.Flush();
        if (SkippedFiles.Try(file.Publish))
        {
            streams.Say($"wrote {path}");
        }

        return result;
    }

    public static void WriteText(string path, Action<TextWriter> write, Streams streams) => Write(path, BytesOf(write), streams);

    public static byte[] BytesOf(Action<TextWriter> write)
    {
        using var text = new StringWriter();
        write(text);
        return Encoding.UTF8.GetBytes(text.ToString());
    }

    /// <summary>Starts a file under its temporary name, creating its folder if needed.</summary>
    public static AtomicFile Begin(string path)
    {
        CommandFiles.Current.Writes(path);
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        StorageException.Guard(folder, () => FolderFlush.Create(folder));
        return AtomicFile.Create(path);
    }
}
