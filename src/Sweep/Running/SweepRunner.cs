using System.Diagnostics;
using System.Text.Json;
using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>Runs the missing parts of a sweep on several threads: see <see cref="Workers"/>.</summary>
public sealed class SweepRunner
{
    private readonly SweepJob _job;
    private readonly SweepIdentity _identity;

    /// <summary>Prepares to run an open folder's sweep.</summary>
    public SweepRunner(SweepFolder folder, RunOptions options)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(options.Threads, 1);
        var tally = options.CreateTally();
        if (folder.Config.StoredTally is { } stored && stored != tally.Format)
        {
            // Existing parts determine the cells of the maps.
            var create = options.CreateTally;
            options = options with { CreateTally = () => create().CountedAs(stored) };
            tally = options.CreateTally();
        }

        (Folder, Options) = (folder, options);
        _identity = SweepIdentity.Of(folder.Config, tally.Format);
        _job = new SweepJob(folder.Config, options, folder.Config.RowsEvery);
    }

    /// <summary>The results folder.</summary>
    public SweepFolder Folder { get; }

    /// <summary>How the sweep runs.</summary>
    public RunOptions Options { get; }

    /// <inheritdoc cref="Workers.EndsEarly"/>
    internal Func<bool>? EndsEarly { get; set; }

    /// <summary>Finds the finished parts.</summary>
    /// <exception cref="OtherSweepException">A part has another model, schema or tally version.</exception>
    /// <exception cref="StorageException">The folder cannot be read.</exception>
    public FolderAudit Audit(Action<PartReceipt>? visit = null) =>
        FolderAudit.Of(Folder.Layout, Folder.Plan, _identity, Folder.Config.Protocols.Count, Options.Shard, visit);

    /// <summary>Runs the missing parts. Cancelling drops unfinished parts after their current trials.</summary>
    /// <returns>The record of the run. <see cref="RunRecord.Ended"/> says whether the sweep is complete.</returns>
    /// <exception cref="ResultsFolderException">The folder is not writable.</exception>
    /// <exception cref="StorageException">Something could not be written. Finished parts are kept.</exception>
    /// <exception cref="TrialFailedException">The simulator failed. Finished parts are kept.</exception>
    public RunRecord Run(FolderAudit audit, IProgressSink progress, CancellationToken cancel)
    {
        var startedUtc = DateTime.UtcNow;
        var processorBefore = Environment.CpuUsage.TotalTime;
        var clock = Stopwatch.StartNew();
        var cutPart = FindCutPart();
        long reused = cutPart?.Scenarios ?? 0;
        Folder.GetReady();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var workers = new Workers(_job, audit, stop, new PartTarget(Folder, _identity, BundlerFor(audit)))
        {
            LeastCount = Folder.FinishedCountBefore + 1,
            CutPart = cutPart,
            EndsEarly = EndsEarly,
        };
        long missing = audit.MissingScenarios - reused;
        long done = audit.Whole.Sum(receipt => receipt.Scenarios) + reused;
        workers.Start();
        using var beacon = new RunBeacon(Folder.Layout, () => (Now().ScenariosPerS, Now().SecondsFor(missing - workers.ScenariosDone)));
        do
        {
            Report();
        }
        while (!workers.Wait(progress.Interval));
        Report();

        // If the disk is full, the manifest and the record cannot be written either.
        workers.ThrowIfFailed();
        Folder.RequireOwnConfig();
        var published = workers.Published;
        bool isComplete = published.Count == audit.MissingPartCount || (Options.Duration is not null && !cancel.IsCancellationRequested);
        var record = new RunRecord
        {
            StartedUtc = startedUtc,
            Ended = isComplete ? RunEnding.Complete : RunEnding.Interrupted,
            Threads = workers.ThreadCount,
            Checked = Options.Check,
            Parts = published.Count,
            Scenarios = published.Sum(receipt => receipt.Scenarios - (receipt.Part == cutPart?.Part ? reused : 0)),
            Rows = published.Sum(receipt => receipt.Rows),
            Bytes = published.Sum(receipt => receipt.Bytes),
            ElapsedS = clock.Elapsed.TotalSeconds,
            ProcessorS = (Environment.CpuUsage.TotalTime - processorBefore).TotalSeconds,
            PeakResidentBytes = HostFacts.PeakResidentBytes(),
            Host = HostFacts.Current(),
        };
        if (!Folder.IsShared)
        {
            WriteManifest(audit.Plan, [.. published.UnionBy(audit.Finished, receipt => receipt.Part)]);
        }

        record.Write(Folder.Layout);
        return record;

        RunProgress Now() => new(Folder.Config.Count, done, workers.ScenariosDone, clock.Elapsed.TotalSeconds)
        {
            Duration = Options.Duration,
        };
        void Report() => progress.Report(Now().ForItsDuration());
    }

    /// <summary>
    /// The receipt of a short last part, if it is sound and in today's format. With sampled rows a part is long, and a short run could
    /// spend all its time on simulating that part again.
    /// </summary>
    private PartReceipt? FindCutPart()
    {
        long end = Folder.FinishedCountBefore;
        if (Options.Duration is null || Folder.Plan.RowsEvery == 1 || end >= Folder.Plan.Count)
        {
            return null;
        }

        try
        {
            var found = ReceiptFile.Read(Folder.Layout, Folder.Plan.PartOf(end).Index, withTally: true)?.Sum;
            if (found?.EndScenario != end || found.Sweep != _identity)
            {
                return null;
            }

            Options.CreateTally().AddSaved(found.Tally);
            return found;
        }
        catch (InvalidDataException)
        {
            // Its counts are damaged, so the whole part is simulated again.
            return null;
        }
    }

    /// <summary>Writes a complete folder's manifest, in case a run was killed just before doing so.</summary>
    /// <exception cref="StorageException">It could not be written.</exception>
    public void MendManifest(FolderAudit audit)
    {
        Folder.GetReady();
        WriteManifest(audit.Plan, audit.Finished);
    }

    /// <summary>Bundles the receipts that a large sweep's runs left unbundled.</summary>
    /// <exception cref="StorageException">A file could not be read or written.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    internal void BundleReceipts(FolderAudit audit, CancellationToken stop) => BundlerFor(audit).BundleFinished(stop);

    private ReceiptBundler BundlerFor(FolderAudit audit) => new(Folder.Layout, _identity, audit, Options);

    private void WriteManifest(PartPlan plan, IReadOnlyList<PartReceipt> receipts)
    {
        var manifest = Manifest.Of(_identity, plan, receipts);
        AtomicFile.WriteIfOther(Folder.Layout.ManifestPath, JsonSerializer.SerializeToUtf8Bytes(manifest, ResultsJson.Default.Manifest));
    }
}
