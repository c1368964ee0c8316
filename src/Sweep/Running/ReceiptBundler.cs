using System.Text.Json;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Builds <see cref="ReceiptBundle"/>s during a large sweep, without affecting results. <c>merge</c> bundles the receipts left over at
/// shard boundaries or after a crash.
/// </summary>
internal sealed class ReceiptBundler
{
    private readonly ResultsLayout _layout;
    private readonly SweepIdentity _sweep;
    private readonly Lazy<ITally> _sum;
    private readonly Lock _gate = new();

    /// <summary>The number of missing parts in each of this process's bundles.</summary>
    private readonly Dictionary<int, int> _missing;

    /// <summary>Plans the bundles that lie wholly in this shard, excluding the sweep's last parts.</summary>
    public ReceiptBundler(ResultsLayout layout, SweepIdentity sweep, FolderAudit audit, RunOptions options)
    {
        (_layout, _sweep, _sum) = (layout, sweep, new Lazy<ITally>(options.CreateTally));
        int count = audit.Plan.PartCount <= options.MostSingleReceipts ? 0 : (audit.Plan.PartCount - 1) / ReceiptBundle.PartCount;
        var own = options.Shard.PartsOf(audit.Plan.PartCount);
        _missing = Enumerable.Range(0, count)
            .Where(bundle => bundle * ReceiptBundle.PartCount >= own.Start.Value && (bundle + 1) * ReceiptBundle.PartCount <= own.End.Value)
            .ToDictionary(bundle => bundle, _ => ReceiptBundle.PartCount);
        foreach (var receipt in audit.Whole)
        {
            Count(receipt.Part);
        }
    }

    /// <summary>Writes the bundles whose parts were already finished.</summary>
    /// <exception cref="StorageException">A file could not be read or written.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public void BundleFinished(CancellationToken stop)
    {
        foreach (int bundle in _missing.Where(entry => entry.Value == 0).Select(entry => entry.Key))
        {
            stop.ThrowIfCancellationRequested();
            Bundle(bundle);
        }
    }

    /// <summary>Records a published part, and writes its bundle if that is now complete.</summary>
    /// <exception cref="StorageException">A file could not be read or written.</exception>
    public void Add(int part)
    {
        lock (_gate)
        {
            if (Count(part))
            {
                Bundle(ReceiptBundle.Of(part));
            }
        }
    }

    private bool Count(int part)
    {
        int bundle = ReceiptBundle.Of(part);
        if (!_missing.TryGetValue(bundle, out int missing))
        {
            return false;
        }

        missing--;
        _missing[bundle] = missing;
        return missing == 0;
    }

    private void Bundle(int bundle) => StorageException.Guard(_layout.ReceiptsFolder, () =>
    {
        if (ReceiptFile.ReadBundle(_layout, bundle, withTally: false) is null)
        {
            if (Sum(bundle) is not { } sum)
            {
                return;
            }

            AtomicFile.WriteShared(_layout.BundlePath(bundle), JsonSerializer.SerializeToUtf8Bytes(sum, ResultsJson.Default.ReceiptBundle));
        }

        foreach (string path in ReceiptBundle.PartsOf(bundle).Select(_layout.ReceiptPath))
        {
            BusyFile.Delete(path);
        }
    });

    /// <summary>The receipts of a bundle; null if one is damaged or gone.</summary>
    private ReceiptBundle? Sum(int bundle)
    {
        _sum.Value.Clear();
        var parts = new List<ManifestPart>();
        foreach (int part in ReceiptBundle.PartsOf(bundle))
        {
            if (ReceiptFile.Read(_layout, part, withTally: true) is not { } receipt || !receipt.Parts[0].Sweep.GoesWith(_sweep)
                || !TryAdd(receipt.Tally))
            {
                return null;
            }

            parts.Add(ManifestPart.Of(receipt.Parts[0]));
        }

        return new ReceiptBundle(_sweep, parts, _sum.Value.Save());
    }

    private bool TryAdd(byte[] tally)
    {
        try
        {
            _sum.Value.AddSaved(tally);
            return true;
        }
        catch (InvalidDataException)
        {
            // Leave the damaged receipt for its next reader to report.
            return false;
        }
    }
}
