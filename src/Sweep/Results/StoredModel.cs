using WalSweep.Readers.Files;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Results;

/// <summary>A results folder's model version, and the file that states it.</summary>
internal sealed record StoredModel(int Version, string Source)
{
    /// <summary>
    /// Null if no part was ever finished. Users repair a part by deleting its rows, receipt or both, so any remaining file counts.
    /// </summary>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    public static StoredModel? Find(ResultsLayout layout) =>
        StorageException.Guard(layout.Root, () => FromReceipts(layout) ?? FromRows(layout) ?? FromManifest(layout));

    private static StoredModel? FromReceipts(ResultsLayout layout)
    {
        var receipt = FolderAudit.FindReceipt(layout, receipt => File.Exists(layout.RowsPath(receipt.Part)))
            ?? FolderAudit.FindReceipt(layout, _ => true);
        return receipt is null ? null : new(receipt.Sweep.ModelVersion, layout.ReceiptPath(receipt.Part));
    }

    private static StoredModel? FromRows(ResultsLayout layout) =>
        layout.FindRowFiles().Order(StringComparer.Ordinal).Select(FromFooter).FirstOrDefault(model => model is not null);

    private static StoredModel? FromFooter(string path)
    {
        try
        {
            BoundedFile.RequireRegular(path);
            using var rows = RowReader.Open(path);
            string? stated = rows.File[SweepMetadata.ModelVersionKey];
            return int.TryParse(stated, CultureInfo.InvariantCulture, out int version) ? new(version, path) : null;
        }
        catch (Exception damage) when (damage is ParquetFormatException or IOException)
        {
            return null;
        }
    }

    private static StoredModel? FromManifest(ResultsLayout layout) =>
        ReceiptFile.ReadManifest(layout) is { Parts.Count: > 0 } manifest ? new(manifest.Sweep.ModelVersion, layout.ManifestPath) : null;
}
