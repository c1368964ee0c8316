using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>
/// A file that is complete or absent, even after a crash or power failure. It is written under a temporary name in the same folder,
/// flushed and renamed. Then the folder is flushed.
/// </summary>
internal sealed class AtomicFile : IDisposable
{
    /// <summary>Marks temporary files. Dataset readers skip such names.</summary>
    public const string TemporaryPrefix = ".";

    /// <inheritdoc cref="TemporaryPrefix"/>
    public const string TemporarySuffix = ".tmp";

    private readonly string _path;
    private readonly string _temporaryPath;
    private readonly FileStream _file;
    private bool _isPublished;

    private AtomicFile(string path, string temporaryPath, FileStream file) => (_path, _temporaryPath, _file) = (path, temporaryPath, file);

    /// <summary>Unbuffered, so write large blocks.</summary>
    public Stream Content => _file;

    /// <summary>Starts a file in a user's folder. Overwrites any leftover temporary file, since nothing else would remove it.</summary>
    /// <exception cref="StorageException">The folder is not writable, or the path is not a <see cref="ReplaceableFile"/>.</exception>
    public static AtomicFile Create(string path) => Create(path, writer: "");

    /// <summary>
    /// Starts a file in a results folder. Each writer has its own temporary file, because some network file systems grant one lock to
    /// two processes. <see cref="RemoveTemporaries"/> removes leftovers.
    /// </summary>
    /// <inheritdoc cref="Create(string)"/>
    internal static AtomicFile CreateShared(string path) => Create(path, $".{Writer.Name}_{Path.GetRandomFileName()[..8]}");

    internal static string TemporaryPathOf(string path, string writer = "") =>
        Path.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, TemporaryPrefix + Path.GetFileName(path) + writer + TemporarySuffix);

    private static AtomicFile Create(string path, string writer)
    {
        string temporaryPath = TemporaryPathOf(path, writer);
        ReplaceableFile.Require(path);
        ReplaceableFile.Require(temporaryPath);
        return StorageException.Guard(path, () => new AtomicFile(path, temporaryPath,
            new FileStream(temporaryPath, FileMode.Create, FileAccess.Write, FileShare.None, bufferSize: 0)));
    }

    /// <summary>Writes a whole small file.</summary>
    /// <exception cref="StorageException">Writing failed. The previous file is intact.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content) => Write(Create(path), content);

    /// <summary>Writes a whole small file in a results folder.</summary>
    /// <inheritdoc cref="Write(string, ReadOnlySpan{byte})"/>
    internal static void WriteShared(string path, ReadOnlySpan<byte> content) => Write(CreateShared(path), content);

    /// <exception cref="StorageException">The disk is full or broken.</exception>
    internal void Append(ReadOnlySpan<byte> content)
    {
        try
        {
            FileSizeLimit.Write(_file, content);
        }
        catch (IOException failure)
        {
            throw new StorageException(_path, failure);
        }
    }

    private static void Write(AtomicFile begun, ReadOnlySpan<byte> content)
    {
        using var file = begun;
        file.Append(content);
        file.Flush();
        file.Publish();
    }

    /// <summary>Writes a small file in a results folder, unless its content is unchanged.</summary>
    /// <exception cref="StorageException">It could not be read or written.</exception>
    public static void WriteIfOther(string path, ReadOnlySpan<byte> content)
    {
        if (!HasContent(path, content))
        {
            WriteShared(path, content);
        }
    }

    /// <summary>Whether the file exists with this content.</summary>
    /// <exception cref="StorageException">It could not be read.</exception>
    internal static bool HasContent(string path, ReadOnlySpan<byte> content)
    {
        // Compare lengths first: the file may be huge.
        int length = content.Length;
        byte[]? present = StorageException.Guard(
            path, () => new FileInfo(path) is { Exists: true } file && file.Length == length ? BoundedFile.Read(path, length) : null);
        return present is not null && content.SequenceEqual(present);
    }

    /// <summary>Removes the temporary files of dead writers only.</summary>
    internal static void RemoveTemporaries(string folder, Func<string, bool>? isOwnName = null)
    {
        var temporaries = PathText.FilesIn(folder, $"{TemporaryPrefix}*{TemporarySuffix}");
        var own = temporaries.Where(path => isOwnName is null || isOwnName(Path.GetFileName(path)));
        foreach (string path in own.Where(Writer.IsGone))
        {
            BusyFile.Delete(path);
        }
    }

    /// <summary>Flushes the content to the disk. Nothing may be written afterwards.</summary>
    /// <exception cref="StorageException">The disk is full or broken.</exception>
    public void Flush(bool isReadSoon = true) => StorageException.Guard(_path, () =>
    {
        _file.Flush(flushToDisk: true);
        if (!isReadSoon)
        {
            PageCache.Release(_file.SafeFileHandle);
        }

        _file.Dispose();
    });

    /// <summary>Renames the file into place. Call <see cref="Flush"/> first.</summary>
    /// <exception cref="StorageException">The folder is not writable, or the path is open or no longer a regular file.</exception>
    public void Publish()
    {
        ReplaceableFile.Require(_path);
        StorageException.Guard(_path, () =>
        {
            try
            {
                BusyFile.Change(_path, () => File.Move(_temporaryPath, _path, overwrite: true));
                _isPublished = true;
            }
            catch (BusyFileException) when (File.Exists(_path) && SharedFile.Sha256Of(_path) == SharedFile.Sha256Of(_temporaryPath))
            {
                // The open file has these bytes already, as when a shard runs twice at once.
            }

            FolderFlush.Flush(Path.GetDirectoryName(Path.GetFullPath(_path))!);
        });
    }

    /// <summary>Removes the temporary file unless it was published.</summary>
    public void Dispose()
    {
        _file.Dispose();
        if (_isPublished)
        {
            return;
        }

        try
        {
            BusyFile.Delete(_temporaryPath);
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            // The next run or report removes it. Outside a results folder, the next write replaces it.
        }
    }
}
