namespace WalSweep.Sweep.Results;

/// <summary>
/// Keeps other processes from writing to a folder. The OS releases the lock when the process ends, so it never goes stale. The lock
/// file remains.
/// </summary>
internal sealed class FolderLock : IDisposable
{
    private const int _sharingViolation = unchecked((int)0x80070020);
    private const int _wouldBlockLinux = 11;
    private const int _wouldBlockMac = 35;

    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);

    private readonly FileStream _lock;
    private bool _isNewFile;

    private FolderLock(FileStream taken, bool isNewFile) => (_lock, _isNewFile) = (taken, isNewFile);

    /// <summary>Takes the lock of a results folder.</summary>
    /// <exception cref="ResultsFolderException">Another process has it.</exception>
    /// <exception cref="IOException">The folder is not writable.</exception>
    public static FolderLock Take(ResultsLayout layout) =>
        TryTake(layout.WriterLockPath)
        ?? throw new ResultsFolderException(FolderProblem.InUse, $"{layout.Root}: another process is writing to this folder");

    /// <summary>Takes the lock shared with other shards. Waits while a process has it exclusively.</summary>
    /// <exception cref="IOException">The folder is not writable.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static FolderLock TakeShared(ResultsLayout layout, Action wait, CancellationToken stop) => Await(
        () =>
        {
            // Another process may have created the folder and removed it again.
            FolderFlush.Create(layout.Root);
            return TryTake(layout.WriterLockPath, FileShare.ReadWrite);
        },
        _pause, wait, stop);

    /// <summary>
    /// Retries until <paramref name="tryTake"/> returns a lock. Calls <paramref name="wait"/> once if the first attempt fails.
    /// </summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static FolderLock Await(Func<FolderLock?> tryTake, TimeSpan pause, Action wait, CancellationToken stop)
    {
        var taken = tryTake();
        if (taken is null)
        {
            wait();
        }

        while (taken is null)
        {
            stop.WaitHandle.WaitOne(pause);
            stop.ThrowIfCancellationRequested();
            taken = tryTake();
        }

        return taken;
    }

    /// <summary>Locks a file, creating it if needed. Returns null if another process has the lock.</summary>
    /// <exception cref="IOException">The folder is not writable.</exception>
    public static FolderLock? TryTake(string path, FileShare share = FileShare.None)
    {
        try
        {
            bool isNewFile = !File.Exists(path);

            // On NFS and SMB, .NET takes a shared lock only of a file that is opened for reading.
            var access = share == FileShare.None ? FileAccess.ReadWrite : FileAccess.Read;
            return new FolderLock(new FileStream(path, FileMode.OpenOrCreate, access, share, bufferSize: 0), isNewFile);
        }
        catch (IOException refusal) when (refusal.HResult is _sharingViolation or _wouldBlockLinux or _wouldBlockMac)
        {
            return null;
        }
    }

    /// <summary>Releases the lock, and removes its file if locking created it.</summary>
    /// <exception cref="IOException">The file cannot be removed.</exception>
    public void Undo()
    {
        // Windows cannot delete an open file. Elsewhere, delete it before unlocking, so that no other process takes it in between.
        if (OperatingSystem.IsWindows())
        {
            Dispose();
        }

        try
        {
            if (_isNewFile)
            {
                _isNewFile = false;
                File.Delete(_lock.Name);
            }
        }
        finally
        {
            Dispose();
        }
    }

    public void Dispose() => _lock.Dispose();
}
