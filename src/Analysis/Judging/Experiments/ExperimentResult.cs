using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Experiments;

/// <summary>What an experiment measured. The arrays have an entry for each <see cref="Measure.Id"/>; quantiles have no sums.</summary>
internal sealed record ExperimentResult(int Scenarios, string[] Ids, Measured[] Estimates, MeanSums[] Sums)
{
    /// <summary>About half of a 95 % interval, in standard errors.</summary>
    private const int _standardErrors = 2;

    /// <summary>Without scenarios, every measure is NaN.</summary>
    public static ExperimentResult Empty { get; } = new(0, [], [], []);

    /// <summary>For a point of a curve: a setting's value, or a ratio.</summary>
    public double At { get; init; }

    public double MostWalBytes { get; init; }

    /// <summary>Whether any trial spends time without a primary.</summary>
    public bool LosesPrimary { get; init; }

    /// <summary>Whether any trial never settles.</summary>
    public bool HasUnsettled { get; init; }

    /// <summary>The commonest reason among the trials that rebuild or do not recover; null if there are none. It is not saved.</summary>
    internal Cause? CommonestReason { get; init; }

    /// <summary>Null unless the experiment has <see cref="Experiment.KeptPerTrial"/>. It is not saved.</summary>
    internal KeptTrials? Trials { get; init; }

    /// <summary>NaN if most first recoveries never end, because the mean of the others would mislead.</summary>
    internal double MeanRecoveryS
    {
        get
        {
            var ended = SumsOf(Measure.Mean).Count;
            var endless = Math.Min(SumsOf(Measure.NotRecovered).Sum, Scenarios - ended);
            return endless > ended ? double.NaN : this[TrialMeasures.CountedMean];
        }
    }

    public double this[Measure measure] => Estimate(measure).Value;

    public Measured Estimate(Measure measure) => Scenarios == 0 ? default(MeanSums).Mean : Estimates[IndexOf(measure)];

    public MeanSums SumsOf(Measure measure) => Scenarios == 0 || measure.InTrial is null ? default : Sums[IndexOf(measure)];

    /// <summary>A share's numerator and denominator.</summary>
    public (long Count, long Trials) CountOf(Measure share) => ((long)SumsOf(share).Sum, (long)SumsOf(share).Count);

    /// <summary>Whether a mean leaves out trials that never settle.</summary>
    public bool Omits(Measure measure) => measure.SkipsUnsettled && HasUnsettled;

    /// <summary>The result without its trials, small enough for a finding.</summary>
    public ExperimentResult AsPoint(double at = 0) => this with { At = at, Trials = null };

    /// <summary>Whether two paired results agree in these measures, scenario by scenario as far as they keep them.</summary>
    public bool IsSameIn(IEnumerable<Measure> measures, ExperimentResult other) =>
        measures.All(measure => SumsOf(measure) == other.SumsOf(measure) && Trials!.IsSameIn(measure, other.Trials!));

    /// <summary>Whether every scenario went the same way. The WAL that was kept may differ.</summary>
    public bool IsSameAs(ExperimentResult other) => Trials!.Outcomes.SequenceEqual(other.Trials!.Outcomes)
        && IsSameIn([.. Measure.OfSafety, Measure.Mean, Measure.Blocked, Measure.WithoutWrites], other);

    /// <summary>One measure against a rival on the same scenarios. The test is sharper if both keep their trials.</summary>
    public Contrast Against(ExperimentResult rival, Measure measure)
    {
        if (measure == Measure.Later)
        {
            return Contrast.OfCounts(measure, Trials!.CountLaterThan(rival.Trials!), rival.Trials!.CountLaterThan(Trials), Scenarios);
        }

        if (measure.Statistic is null)
        {
            var (count, trials) = CountOf(measure);
            return Contrast.OfCounts(measure, count, rival.CountOf(measure).Count, trials, CountInBoth(rival, measure));
        }

        var contrast = Contrast.OfEstimates(measure, Estimate(measure), rival.Estimate(measure), InPairs(rival, measure)?.Excess.Interval);
        return contrast with { OmitsTrials = Omits(measure) || rival.Omits(measure) };
    }

    /// <summary>Null unless both results keep the measure for each trial.</summary>
    public PairedMeans? InPairs(ExperimentResult rival, Measure measure) =>
        Trials?.ValuesOf(measure) is { } own && rival.Trials?.ValuesOf(measure) is { } other ? PairedMeans.Of(own, other) : null;

    private int CountInBoth(ExperimentResult rival, Measure share) =>
        Trials is null || rival.Trials is null ? 0 : Trials.CountInBoth(rival.Trials, share);

    private int IndexOf(Measure measure)
    {
        var index = Array.IndexOf(Ids, measure.Id);
        return index >= 0 ? index : throw new ArgumentException($"the experiment did not measure {measure.Id}", nameof(measure));
    }
}

/// <summary>One design in the scenarios as a sweep has them, and with a failing primary.</summary>
internal sealed record BothResults(ExperimentResult AsSwept, ExperimentResult InFailovers)
{
    public double this[Measure measure] => For(measure)[measure];

    public ExperimentResult For(Measure measure) => measure.IsOfFailovers ? InFailovers : AsSwept;
}
