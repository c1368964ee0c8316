namespace WalSweep.Sweep.Results;

/// <summary>
/// Keeps two processes from writing a folder's cells and report at once. The second waits: a report takes seconds, and failing could
/// spoil the end of a long run.
/// </summary>
/// <remarks>Separate from the folder lock, so that a running sweep can be reported.</remarks>
internal static class ReportLock
{
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Locks an existing folder and removes leftover temporary files. Calls <paramref name="wait"/> once if it must wait.
    /// </summary>
    /// <exception cref="ResultsFolderException">A file is in place of a subfolder.</exception>
    /// <exception cref="StorageException">The folder is not writable, or the lock path is a directory.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static FolderLock Take(ResultsLayout layout, Action wait, CancellationToken stop)
    {
        if (Directory.Exists(layout.ReportLockPath))
        {
            throw new StorageException(layout.ReportLockPath, new IOException("expected a file that can be written, found a folder"));
        }

        var taken = FolderLock.Await(
            () => StorageException.Guard(layout.ReportLockPath, () => FolderLock.TryTake(layout.ReportLockPath)), _pause, wait, stop);
        try
        {
            layout.RequireFolders();
            foreach (string folder in ((string[])[layout.CellsFolder, layout.ReportFolder]).Where(Directory.Exists))
            {
                StorageException.Guard(folder, () => AtomicFile.RemoveTemporaries(folder));
            }
        }
        catch
        {
            taken.Dispose();
            throw;
        }

        return taken;
    }
}
