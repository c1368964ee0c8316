using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Boundaries;

/// <summary>The scenarios on the charts of V2's boundaries: the sweep's own, or those that its config sets aside for the charts.</summary>
/// <param name="Config">These scenarios as a sweep.</param>
/// <param name="Counts">Their counts.</param>
internal sealed record ChartedScenarios(SweepConfig Config, BoundaryCounts Counts)
{
    /// <summary>The parameters in which these scenarios differ from the sweep's own; null if they are its own.</summary>
    internal IReadOnlyList<string>? ChangedKeys { get; private init; }

    /// <summary>How many more scenarios the config asks for than the budget allows.</summary>
    internal long LeftOut { get; private init; }

    internal List<BoundaryVerdict> Verdicts =>
        field ??= [.. V2Boundary.FindAll(Counts, Config).Select(boundary => new BoundaryVerdict(boundary, Config))];

    /// <summary>The scenarios set aside, or else the sweep's own; null if those were counted by an earlier release.</summary>
    /// <exception cref="Sweep.Running.TrialFailedException">The simulator failed.</exception>
    internal static ChartedScenarios? For(SweepConfig sweep, SweepAccumulator counts, SavedTrials saved, CancellationToken stop)
    {
        var extra = SimulateExtra(sweep, saved, stop: stop);
        if (extra is not null)
        {
            return extra;
        }

        var stored = counts.Find<BoundaryCounts>();
        return stored is null ? null : new(sweep, stored);
    }

    /// <summary>Simulates the scenarios that the config sets aside for the charts; null if there are none.</summary>
    internal static ChartedScenarios? SimulateExtra(
        SweepConfig sweep, SavedTrials saved, long events = WorkBudget.EventsOnRequest, CancellationToken stop = default)
    {
        if (sweep.BoundaryCharts is not { } charts)
        {
            return null;
        }

        // The charts show all versions, so they need a program that can simulate them all.
        if (sweep.Protocols.Any(version => version.Record is not null))
        {
            return null;
        }

        var wanted = sweep.Sample("-boundaries", "Where are V2's boundaries?", charts.Count, charts.Changes);
        var affordable = WorkBudget.ScenariosOf(wanted, (int)charts.Count, events, stop);
        var config = wanted.EndingAt(affordable);
        return new(config, LoadOrSimulate(config, saved, stop))
        {
            ChangedKeys = [.. charts.Changes.Keys.Select(parameter => parameter.Key).Order(StringComparer.Ordinal)],
            LeftOut = wanted.Count - config.Count,
        };
    }

    /// <summary>Each thread's counts are saved separately, and added up when they are read.</summary>
    private static BoundaryCounts LoadOrSimulate(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        (BoundaryCounts Counts, BatchPlaces Places) StartThread() => (new(config), new([], config.Protocols.Count));

        static void AddBatch((BoundaryCounts Counts, BatchPlaces Places) thread, TrialBatch batch)
        {
            thread.Places.Find(batch);
            thread.Counts.Add(batch, thread.Places);
        }

        List<byte[]> Simulate()
        {
            var threads = BatchSimulator.CountAll(config, StartThread, AddBatch, stop);
            return [.. threads.Select(thread => thread.Counts.Save())];
        }

        var counts = new BoundaryCounts(config);
        var savedThreads = saved.GetOrSimulate(new(Study.ChartsOfBoundaries, config, config.Count), Simulate);
        foreach (var savedThread in savedThreads)
        {
            counts.AddSaved(savedThread);
        }

        return counts;
    }
}
