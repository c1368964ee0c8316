using System.Formats.Tar;

namespace WalSweep.Sweep.Results;

/// <summary>
/// A path may be replaced only if it is free or a regular file. A rename would destroy a device, pipe or link that the user meant to
/// write through.
/// </summary>
/// <remarks>
/// Following a link would put a temporary file in an unexpected folder, and <c>/dev/stdout</c> may lead to the file that receives
/// messages.
/// </remarks>
internal static class ReplaceableFile
{
    /// <summary>Checks that a path may be replaced.</summary>
    /// <exception cref="StorageException">It may not, or the name cannot be checked.</exception>
    public static void Require(string path)
    {
        if (StorageException.Guard(path, () => OtherKindOf(path)) is { } found)
        {
            throw new StorageException(path, new IOException($"expected a file that can be written, found {found}"));
        }
    }

    /// <summary>Rejects a path that belongs to a sweep's results, which only a run may write.</summary>
    /// <inheritdoc cref="Require"/>
    public static void RequireOutsideResults(string path)
    {
        if (StorageException.Guard(path, () => ResultsLayout.OwnerOf(path)) is { } owner)
        {
            throw new StorageException(
                path, new IOException($"expected a file that can be written, found a part of the results in {owner.Root}"));
        }
    }

    /// <summary>Whether a path may be replaced.</summary>
    /// <exception cref="IOException">The name cannot be checked.</exception>
    internal static bool Is(string path) => OtherKindOf(path) is null;

    private static string? OtherKindOf(string path)
    {
        var file = new FileInfo(path);
        if (OperatingSystem.IsWindows() && OtherKindOnWindows(file.FullName) is { } kind)
        {
            return kind;
        }

        return file.LinkTarget is { } target ? $"a link to \"{target}\""
            : Directory.Exists(path) ? "a folder"
            : file is { Exists: true, Length: 0 } ? OtherKindOfEmpty(path)
            : null;
    }

    /// <summary>NUL and CON become device paths. A colon would write a hidden stream of another file.</summary>
    private static string? OtherKindOnWindows(string fullPath) =>
        fullPath.StartsWith(@"\\.\", StringComparison.Ordinal) ? "a device"
        : fullPath[Path.GetPathRoot(fullPath)!.Length..].Any("<>:\"|?*".Contains) ? "a name that Windows does not allow"
        : null;

    /// <summary>
    /// Devices, pipes and sockets look like empty files, and opening one can block or have side effects. <see cref="TarWriter"/> is the
    /// only .NET API that tells them apart without opening them.
    /// </summary>
    private static string? OtherKindOfEmpty(string path)
    {
        using var archive = new MemoryStream();
        using (var writer = new TarWriter(archive, leaveOpen: true))
        {
            try
            {
                writer.WriteEntry(path, "x");
            }
            catch (IOException)
            {
                return "neither a file nor a device";
            }
        }

        archive.Position = 0;
        using var reader = new TarReader(archive);
        return reader.GetNextEntry()!.EntryType switch
        {
            TarEntryType.RegularFile or TarEntryType.HardLink => null,
            TarEntryType.Fifo => "a pipe",
            _ => "a device",
        };
    }
}
