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
    /// <summary>The parameters in which they differ from the sweep's own; null if they are its own.</summary>
    internal IReadOnlyList<string>? ChangedKeys { get; private init; }

    /// <summary>How many more the config asks for than the budget allows.</summary>
    internal long LeftOut { get; private init; }

    /// <summary>Null if an earlier release counted the sweep.</summary>
    /// <exception cref="Sweep.Running.TrialFailedException">The simulator failed.</exception>
    internal static ChartedScenarios? Of(SweepConfig sweep, SweepAccumulator counts, SavedTrials saved, CancellationToken stop)
    {
        return OfOwnScenarios(sweep, saved, stop: stop) ?? (counts.Find<BoundaryCounts>() is { } own ? new(sweep, own) : null);
    }

    /// <summary>Null unless the config sets scenarios aside.</summary>
    internal static ChartedScenarios? OfOwnScenarios(
        SweepConfig sweep, SavedTrials saved, long events = WorkBudget.EventsOnRequest, CancellationToken stop = default)
    {
        // The charts show all versions, so they need a program that can simulate them all.
        if (sweep.BoundaryCharts is not var (most, changes) || sweep.Protocols.Any(version => version.Record is not null))
        {
            return null;
        }

        var wanted = sweep.Sample("-boundaries", "Where are V2's boundaries?", most, changes);
        var config = wanted.EndingAt(WorkBudget.ScenariosOf(wanted, (int)most, events, stop));
        static void Add((BoundaryCounts Counts, BatchPlaces Places) thread, TrialBatch batch)
        {
            thread.Places.Find(batch);
            thread.Counts.Add(batch, thread.Places);
        }

        void Simulate(BinaryWriter writer) => writer.WriteEach(
            ExtraSweep.Count(config, () => (Counts: new BoundaryCounts(config), new BatchPlaces([], config.Protocols.Count)), Add, stop),
            thread => writer.WriteAll<byte>(thread.Counts.Save()));
        var counts = new BoundaryCounts(config);
        saved.Of(
            "the charts of boundaries", config, $"{config.Count}", Simulate,
            reader => reader.ReadEach(_ => reader.ReadAll<byte>())).ForEach(ofThread => counts.AddSaved(ofThread));
        return new(config, counts)
        {
            ChangedKeys = [.. changes.Keys.Select(parameter => parameter.Key).Order(StringComparer.Ordinal)],
            LeftOut = wanted.Count - config.Count,
        };
    }
}
