using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Experiments;

/// <summary>What an experiment measured: a total for each <see cref="Measure.Key"/>.</summary>
internal sealed record ExperimentResult(int Scenarios, string[] Keys, Total[] Totals)
{
    /// <summary>Without scenarios, every measure is NaN.</summary>
    public static ExperimentResult Empty { get; } = new(0, [], []);

    /// <summary>The commonest reason among the trials that rebuild or do not recover; null if there are none. It is not saved.</summary>
    internal Cause? CommonestReason { get; init; }

    /// <summary>Null unless the experiment has <see cref="Experiment.KeptPerTrial"/>. It is not saved.</summary>
    internal KeptTrials? Trials { get; init; }

    /// <summary>Null unless the experiment has <see cref="Experiment.SpreadOf"/>. It is not saved.</summary>
    internal (double Value, long Count)[]? Spread { get; init; }

    /// <summary>For a weighed mix of results, how many scenarios its parts have together. It is not saved.</summary>
    internal long? MixedScenarios { get; init; }

    /// <summary>Whether it is a weighed mix of results, whose counts are rounded. It is not saved.</summary>
    internal bool IsWeighed { get; init; }

    /// <summary>How many scenarios were really simulated for it.</summary>
    internal long Simulated => MixedScenarios ?? Scenarios;

    /// <summary>Less is better. See <see cref="Shown"/> for the number that people see.</summary>
    public double this[Measure measure] => TotalOf(measure).Estimate.Value;

    public Total TotalOf(Measure measure)
    {
        if (Scenarios == 0)
        {
            return Total.None;
        }

        var index = Array.IndexOf(Keys, measure.Key);
        return index >= 0 ? Totals[index] : throw new ArgumentException($"the experiment did not measure {measure.Key}", nameof(measure));
    }

    /// <summary>As a table shows it: a share from 0 to 1, seconds or bytes. NaN if it has no value.</summary>
    public Measured Shown(Measure measure)
    {
        var total = TotalOf(measure);
        if (measure.IsMoreBetter)
        {
            var (harm, (low, high)) = total.Estimate;
            return IsWeighed ? new(1 - harm, new(1 - high, 1 - low)) : Total.OfShare(total.Trials - total.Count, total.Trials).Estimate;
        }

        return measure.VoidedBy is { } endless && this[endless] > 0 ? Total.None.Estimate : total.Estimate;
    }

    public string TextOf(Measure measure) => measure.Format(Shown(measure).Value);

    /// <summary>Whether a mean leaves out trials that never settle.</summary>
    public bool Omits(Measure measure) => measure.SkipsUnsettled && this[Measure.Unsettled] > 0;

    /// <summary>Whether two paired results agree in these measures, scenario by scenario.</summary>
    public bool IsSameIn(IEnumerable<Measure> measures, ExperimentResult other) =>
        measures.All(measure => Trials!.IsSameIn(measure, other.Trials!));

    /// <summary>One measure against a rival on the same scenarios. The test is sharper if both keep their trials.</summary>
    public Contrast Against(ExperimentResult rival, Measure measure)
    {
        if (measure == Measure.Later)
        {
            var times = InPairs(rival, Measure.FirstTime)![0];
            return Contrast.OfCounts(measure, times.Longer, times.Shorter, Scenarios);
        }

        var (own, other, pairs) = (TotalOf(measure), rival.TotalOf(measure), InPairs(rival, measure));
        if (measure.IsShare)
        {
            var both = pairs is null ? 0 : pairs.One.Counts[0] - pairs[0].OnlyOne;
            var ofCounts = Contrast.OfCounts(measure, own.Count, other.Count, own.Trials, both);

            // The counts of a weighed mix are rounded.
            return ofCounts with { Value = own.Estimate.Value, RivalValue = other.Estimate.Value };
        }

        var contrast = Contrast.OfEstimates(measure, own.Estimate, other.Estimate, pairs?.ExcessOf().Interval);
        return contrast with { OmitsTrials = Omits(measure) || rival.Omits(measure) };
    }

    public bool IsWorseThan(ExperimentResult rival, Measure measure) => Against(rival, measure).IsWorse;

    /// <summary>Null unless both results keep the measure for each trial.</summary>
    private PairedTally? InPairs(ExperimentResult rival, Measure measure) =>
        Trials?.Has(measure) == true && rival.Trials?.Has(measure) == true ? Trials.Against(rival.Trials, measure) : null;
}

/// <summary>One design in the scenarios as a sweep has them, and with a failing primary.</summary>
internal sealed record BothResults(ExperimentResult AsSwept, ExperimentResult InFailovers)
{
    public double this[Measure measure] => For(measure)[measure];

    public ExperimentResult For(Measure measure) => measure.IsOfFailovers ? InFailovers : AsSwept;
}

/// <summary>Both sides of a gain or a price, on one set of scenarios.</summary>
internal sealed record BeforeAndAfter(ExperimentResult Before, ExperimentResult After)
{
    /// <summary>Such as "no rebuild 45 % → 79 %".</summary>
    public string TextOf(params IEnumerable<Measure> measures) =>
        string.Join(", ", measures.Select(measure => $"{measure.Heading} {Before.TextOf(measure)} → {After.TextOf(measure)}"));
}
