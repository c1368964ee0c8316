namespace WalSweep.Sweep.Results;

/// <summary>A file or folder could not be read or written: the disk is full, or access is denied.</summary>
public sealed class StorageException(string path, Exception cause) : Exception($"{path}: {cause.Message}", cause)
{
    /// <summary>The file or folder concerned.</summary>
    public string Path { get; } = path;

    /// <summary>ENOSPC, the EDQUOT of macOS and Linux, Windows' two errors for a full disk, or a <see cref="FileSizeLimit"/>.</summary>
    internal bool IsOutOfSpace => InnerException
        is IOException { HResult: 28 or 69 or 122 or unchecked((int)0x8007_0027) or unchecked((int)0x8007_0070) }
        or IOException { InnerException: ArgumentOutOfRangeException };

    /// <summary>Wraps file system errors in a <see cref="StorageException"/>.</summary>
    internal static void Guard(string path, Action action) => Guard(path, () =>
    {
        action();
        return true;
    });

    /// <inheritdoc cref="Guard(string, Action)"/>
    internal static T Guard<T>(string path, Func<T> action)
    {
        try
        {
            return action();
        }
        catch (Exception refusal) when (refusal is IOException or UnauthorizedAccessException)
        {
            throw new StorageException(path, refusal);
        }
    }
}
