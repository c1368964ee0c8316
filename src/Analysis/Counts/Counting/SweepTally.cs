using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts everything that the report needs while a sweep runs, and saves it in each part's receipt. That slows the sweep slightly, but
/// recounting rows would not work for sweeps that store only some of them.
/// </summary>
internal sealed class SweepTally(SweepConfig config) : ITally
{
    private readonly ModeOfScenario _mode = new(config);
    private readonly CountWriter _writer = new();

    public string Format { get; } = FormatOf(config);

    /// <summary>The counters take many megabytes, so they are allocated when first used.</summary>
    private SweepAccumulator Counts => field ??= CountsOf(config);

    private EarlierCounts Earlier => field ??= new(config);

    private TrialBatch Batch => field ??= new(config, BatchScenariosOf(config));

    private int[] VariedInUse => field ??= [.. Enumerable.Range(0, Batch.Varied.Length).Where(Counts.Reads)];

    public static string FormatOf(SweepConfig config) => CountsFormat.WithCells(new MapPlan(config).Cells);

    /// <summary>Finds the finished parts of a folder that this tally counted.</summary>
    internal static FolderAudit Audit(ResultsLayout layout, SweepConfig config, Action<PartReceipt>? visit, CancellationToken stop) =>
        FolderAudit.Of(layout, new PartPlan(config.Count, config.RowsEvery), SweepIdentity.Of(config, FormatOf(config)),
            config.Protocols.Count, Shard.Whole, visit, stop);

    /// <summary>
    /// Batches are large because the maps' counters exceed the CPU caches: each should be used several times per fetch. A short sweep gets
    /// smaller ones, which saves memory on many threads.
    /// </summary>
    private static int BatchScenariosOf(SweepConfig config)
    {
        var largest = Math.Max(TrialBatch.Capacity, 98_304 / Math.Max(1, config.Protocols.Count));
        return (int)Math.Min(largest, Math.Max(8 * TrialBatch.Capacity, config.Count / 64));
    }

    /// <summary>
    /// Empty counts of the kind that the tally of this sweep saves. To count something new, add a line. A released name must keep its
    /// layout and its meaning.
    /// </summary>
    public static SweepAccumulator CountsOf(SweepConfig config)
    {
        var (versions, pairs) = (config.Protocols.Count, ProtocolPair.Of(config.Protocols));
        var measures = Measure.OfSweep.ToDictionary(one => one.Key, IBatchCounts? (one) => new MeasureCounts(one, versions));
        var fine = new FineMaps(config);
        return new(new MapPlan(config).Maps, versions, pairs, new(measures)
        {
            ["write_stall_mean"] = config.CanStopServing ? new MeasureCounts(Measure.MeanStall, versions, Grouping.ByMode) : null,
            ["failure_causes"] = new FailureCounts(config),
            ["fine_maps"] = fine,
            ["panel_maps"] = fine.Panels,
            ["pair_timings"] = new TimingCounts(pairs),
            ["verdict"] = new VerdictCounts(versions),
            ["rare_failures"] = new RareCounts(versions),
            ["unavailable"] = config.CanLosePrimary ? new UnavailableCounts(versions) : null,
            ["rebuild_risk"] = config.CanLoseDisk ? new MeasureCounts(Measure.Lost, versions, Grouping.ByWay) : null,
            ["failover"] = config.CanStopServing ? new FailoverCounts(versions) : null,
        });
    }

    public ITally CountedAs(string storedFormat) => new SweepTally(config.CountedAs(storedFormat));

    public void Clear()
    {
        Counts.Clear();
        Batch.Clear();
    }

    public void Add(in SimulatedScenarios scenarios)
    {
        if (!Batch.HasRoomFor(scenarios.Count))
        {
            Count();
        }

        Batch.AddScenarios(in scenarios, _mode, VariedInUse);
    }

    public byte[] Save()
    {
        Count();
        return Counts.SaveReusing(_writer);
    }

    public void AddSaved(byte[] saved) => Counts.AddSaved(Earlier.InBlocks(saved));

    private void Count()
    {
        Counts.Add(Batch);
        Batch.Clear();
    }
}
