using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>One version's results in the safety test, under some durability modes.</summary>
internal sealed class SafetyCounts(SafetyTally tally, int version, IEnumerable<Durability> modes)
{
    internal static SafetyCounts None { get; } = new(new(protocolCount: 0), version: 0, modes: []);

    internal long Scenarios => this[Measure.Lost].Trials;

    internal VersionFailures Failures => tally.Failures.FailuresOf(version, modes);

    internal Total this[Measure measure] =>
        Array.Find(tally.Measures, counts => counts.Measure.Key == measure.Key)!.TotalOf(version, modes);

    /// <summary>How many trials ran out of events before they did a harm, and so may hide it. The harm is losses or leaks.</summary>
    internal long Hiding(Measure harm) => this[harm.IsLostWrites ? Measure.MayHideLoss : Measure.MayHideLeak].Count;

    /// <summary>The trials that do a harm, of all. If there is none, that is said only of those that ran to their end.</summary>
    internal (long Count, long Trials) ShareOf(Measure harm)
    {
        var (trials, count, _) = this[harm];
        return (count, count > 0 ? trials : trials - Hiding(harm));
    }
}

/// <summary>All counts of the safety test. They are those of a sweep, so running the test as one gives the same.</summary>
internal sealed class SafetyTally(int protocolCount) : CountGroup
{
    internal FailoverCounts Pairs { get; } = new(protocolCount);

    internal RareCounts Failures { get; } = new(protocolCount);

    internal MeasureCounts[] Measures { get; } = Array.ConvertAll(
        [Measure.Lost, Measure.Leaked, Measure.MayHideLoss, Measure.MayHideLeak, Measure.MeanStall],
        measure => new MeasureCounts(measure, protocolCount, Grouping.ByMode));

    protected override IReadOnlyList<IBatchCounts> Parts => [Pairs, Failures, .. Measures];

    internal void Add(TrialBatch batch)
    {
        foreach (var counts in Parts)
        {
            counts.Add(batch);
        }
    }
}
