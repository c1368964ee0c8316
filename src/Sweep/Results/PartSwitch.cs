using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Puts a part's two files in place, so that after a kill at any moment its rows have a matching receipt. Renaming the rows is the commit.
/// If they replace a shorter part, the new receipt waits under another name until then.
/// </summary>
internal static class PartSwitch
{
    private const string _pendingSuffix = ".next";

    /// <summary>Publishes rows that are already flushed.</summary>
    /// <exception cref="StorageException">A file could not be written.</exception>
    public static void Publish(ResultsLayout layout, int part, AtomicFile rows, byte[] receipt)
    {
        if (!File.Exists(layout.RowsPath(part)))
        {
            AtomicFile.WriteShared(layout.ReceiptPath(part), receipt);
            rows.Publish();
            return;
        }

        AtomicFile.WriteShared(PendingPath(layout, part), receipt);
        rows.Publish();
        Promote(layout, part);
    }

    /// <summary>The receipt of the rows that are in place.</summary>
    public static string ReceiptPath(ResultsLayout layout, int part) =>
        IsCommitted(layout, part) ? PendingPath(layout, part) : layout.ReceiptPath(part);

    /// <summary>Completes or drops the switches of killed writers. In a shared folder, a writer may still be about to commit.</summary>
    public static void Recover(ResultsLayout layout, bool isShared)
    {
        foreach (string path in PathText.FilesIn(layout.ReceiptsFolder, $"part-*.json{_pendingSuffix}").ToList())
        {
            if (ReceiptFile.ReadAny(path).FirstOrDefault() is { Part: var part } && IsCommitted(layout, part))
            {
                Promote(layout, part);
            }
            else if (!isShared)
            {
                BusyFile.Delete(path);
            }
        }
    }

    private static string PendingPath(ResultsLayout layout, int part) => layout.ReceiptPath(part) + _pendingSuffix;

    private static bool IsCommitted(ResultsLayout layout, int part)
    {
        var (pending, rows) = (PendingPath(layout, part), layout.RowsPath(part));
        return File.Exists(pending) && File.Exists(rows)
            && ReceiptFile.ReadAny(pending).FirstOrDefault()?.Sha256 == StorageException.Guard(rows, () => SharedFile.Sha256Of(rows));
    }

    private static void Promote(ResultsLayout layout, int part) => StorageException.Guard(layout.ReceiptPath(part), () =>
    {
        string path = layout.ReceiptPath(part);
        try
        {
            BusyFile.Change(path, () => File.Move(PendingPath(layout, part), path, overwrite: true));
        }
        catch (FileNotFoundException)
        {
            // Another shard has just done it.
        }

        FolderFlush.Flush(layout.ReceiptsFolder);
    });
}
