using System.Text.Json;
using WalSweep.Readers.Files;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>Where parts are published, and what their rows depend on.</summary>
internal sealed record PartTarget(SweepFolder Folder, SweepIdentity Identity, ReceiptBundler Bundler)
{
    public ResultsLayout Layout => Folder.Layout;
}

/// <summary>Simulates parts in turn, and publishes each in the background. Without a target, nothing is written.</summary>
internal sealed class PartWriter(SweepJob job, PartTarget? target) : IDisposable
{
    private readonly HashingStream _hashing = new();
    private readonly PartSimulator _simulator = new(job);
    private readonly List<PartReceipt> _published = [];
    private Task _publishing = Task.CompletedTask;

    public long ScenariosDone => _simulator.ScenariosDone;

    /// <summary>Receipts of the published parts, without their tallies. Complete after <see cref="Finish"/>.</summary>
    public IReadOnlyList<PartReceipt> Published => _published;

    /// <summary>Simulates a part, or drops it if cancelled. May return before the part is on disk.</summary>
    /// <exception cref="StorageException">This part or the previous one could not be written, and is unfinished.</exception>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public void Write(SharedPart shared, CancellationToken cancel)
    {
        var part = shared.Part;
        if (target is null)
        {
            _hashing.Begin(Stream.Null);
            _simulator.TryWrite(shared, _hashing, cancel, out _);
            return;
        }

        AtomicFile? file = AtomicFile.CreateShared(target.Layout.RowsPath(part.Index));
        try
        {
            var receipt = Simulate(shared, _simulator, file, target, cancel);
            if (receipt is not null && StoredDigestOf(part, target.Layout) is { } stored && stored != receipt.Sha256)
            {
                // A lost part is restored as it was counted, even if some of its trials have been corrected since (spec/model.md §24).
                foreach (var earlier in job.AsInEarlierReleases())
                {
                    var uncorrected = new PartSimulator(earlier);
                    _hashing.Begin(Stream.Null);
                    if (!uncorrected.TryWrite(part, _hashing, cancel, out _))
                    {
                        return;
                    }

                    if (_hashing.End() == stored)
                    {
                        file.Dispose();
                        file = AtomicFile.CreateShared(target.Layout.RowsPath(part.Index));
                        receipt = Simulate(new SharedPart(part), uncorrected, file, target, cancel);
                        break;
                    }
                }
            }

            if (receipt is not null)
            {
                Finish();
                AtomicFile simulated = file;
                file = null;
                _publishing = Task.Run(() => Publish(simulated, receipt, shared.Part, target), CancellationToken.None);
            }
        }
        finally
        {
            file?.Dispose();
        }
    }

    /// <inheritdoc cref="PartSimulator.TryHelp"/>
    public bool TryHelp(SharedPart shared, CancellationToken cancel) => _simulator.TryHelp(shared, cancel);

    /// <summary>Waits until all parts are published.</summary>
    /// <exception cref="StorageException">Publishing the last part failed.</exception>
    public void Finish() => _publishing.GetAwaiter().GetResult();

    /// <summary>Waits without throwing: a caller that exits early already has an error to report.</summary>
    public void Dispose()
    {
        Task.WaitAny(_publishing);
        _hashing.Dispose();
    }

    /// <summary>The SHA-256 in the folder's receipt for exactly these scenarios; null if it has none.</summary>
    private static string? StoredDigestOf(Part part, ResultsLayout layout)
    {
        var bundle = ReceiptFile.ReadBundle(layout, ReceiptBundle.Of(part.Index), withTally: false);
        var receipt = bundle?.Parts[part.Index - bundle.First]
            ?? (File.Exists(layout.ReceiptPath(part.Index)) ? ReceiptFile.Read(layout, part.Index, withTally: false)?.Parts[0] : null);
        return receipt?.Range == part ? receipt.Sha256 : null;
    }

    private PartReceipt? Simulate(SharedPart shared, PartSimulator simulator, AtomicFile file, PartTarget target, CancellationToken cancel)
    {
        var part = shared.Part;
        _hashing.Begin(job.Options.Interpose?.Invoke(file.Content) ?? file.Content);
        try
        {
            return !simulator.TryWrite(shared, _hashing, cancel, out var content) ? null : new PartReceipt
            {
                Part = part.Index,
                FirstScenario = part.FirstScenario,
                Scenarios = shared.Part.ScenarioCount,
                Rows = content.Rows,
                Bytes = content.Bytes,
                Sha256 = _hashing.End(),
                Sweep = target.Identity,
                Tally = content.Tally,
            };
        }
        catch (IOException failure)
        {
            throw new StorageException(target.Layout.RowsPath(part.Index), failure);
        }
    }

    /// <summary>
    /// Publishes a part, unless another process already published the same bytes. Locks cannot prevent that: shards may overlap, and
    /// some network file systems grant one lock twice.
    /// </summary>
    private void Publish(AtomicFile file, PartReceipt receipt, Part part, PartTarget target)
    {
        using (file)
        {
            file.Flush(isReadSoon: false);
            target.Folder.RequireOwnConfig();

            // Any other part may be replaced: it is short, its rows are lost or damaged, or its writer was killed.
            if (FolderAudit.FindFinished(target.Layout, part, receipt.Rows) is { } faster)
            {
                RequireSame(receipt, faster, target.Layout);
            }
            else
            {
                RequireSameInBundle(receipt, target.Layout);
                byte[] text = JsonSerializer.SerializeToUtf8Bytes(AsCounted(receipt, target.Layout), ResultsJson.Default.PartReceipt);
                PartSwitch.Publish(target.Layout, part.Index, file, text);
                RequireOwnReceipt(receipt, target.Layout);
            }
        }

        _published.Add(receipt with { Tally = [] });
        target.Bundler.Add(receipt.Part);
    }

    /// <summary>A lost part keeps its receipt if that counts trials without a row. Those may have been corrected since.</summary>
    private PartReceipt AsCounted(PartReceipt own, ResultsLayout layout)
    {
        var hasAllRows = own.Rows == (long)own.Scenarios * job.Protocols.Length;
        var stored = hasAllRows || !File.Exists(layout.ReceiptPath(own.Part))
            ? null
            : ReceiptFile.Read(layout, own.Part, withTally: true);
        return stored is not null && stored.Describes(own) ? stored.Sum : own;
    }

    /// <summary>A bundle keeps the receipts of lost parts. If a faulty machine wrote those, the bundle is wrong too.</summary>
    private static void RequireSameInBundle(PartReceipt own, ResultsLayout layout)
    {
        if (ReceiptFile.ReadBundle(layout, ReceiptBundle.Of(own.Part), withTally: false) is { } bundle && !bundle.Describes(own))
        {
            throw bundle.Refuse(own, layout);
        }
    }

    /// <summary>
    /// Concurrent publishers can leave one's receipt with the other's rows. The last to rename detects that here and deletes the
    /// receipt, so the part counts as missing.
    /// </summary>
    private static void RequireOwnReceipt(PartReceipt own, ResultsLayout layout)
    {
        if (ReceiptFile.Read(layout, own.Part, withTally: false)?.Parts[0] is { } found
            && (found.Sha256 != own.Sha256 || !found.Sweep.GoesWith(own.Sweep)))
        {
            string path = layout.ReceiptPath(own.Part);
            StorageException.Guard(path, () => BusyFile.Delete(path));
            RequireSame(own, found, layout);
        }
    }

    private static void RequireSame(PartReceipt own, PartReceipt other, ResultsLayout layout)
    {
        if (!other.Sweep.GoesWith(own.Sweep))
        {
            throw OtherSweepException.Of(layout.Root, layout.ReceiptPath(own.Part), other.Sweep, own.Sweep);
        }

        if (other.Sha256 != own.Sha256)
        {
            var difference = new InvalidDataException(
                $"another process wrote different bytes for this part: its SHA-256 is {other.Sha256}, ours is {own.Sha256}");
            throw new DamagedResultsException(layout.RowsPath(own.Part), difference) { IsDisagreement = true };
        }
    }
}
