using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Questions.Chains;

/// <summary>What overlaps add to a yearly sum, and the variance of that estimate.</summary>
internal readonly record struct Addition(double Value, double Variance)
{
    public static Addition operator +(Addition one, Addition other) => new(one.Value + other.Value, one.Variance + other.Variance);

    public Addition Times(double factor) => new(factor * Value, factor * factor * Variance);
}

/// <summary>The sums of a year to which overlaps add.</summary>
internal static class ChainMeasures
{
    public static Measure[] All { get; } =
        [.. RareHarm.All.Select(harm => harm.Measure), Measure.NotRecovered, Measure.MeanRebuilds, Measure.MeanSent, Measure.MeanStall];

    /// <summary>What a chain counts for one of them. A call for an operator stands for the replicas that wait for it.</summary>
    public static TrialValue ValueOf(Measure measure) =>
        measure == Measure.NotRecovered ? measure.Value! & !Measure.NeedsOperator.Value! : measure.Value!;

    /// <summary>The mean of that over single incidents.</summary>
    public static double MeanIn(ExperimentResult singles, Measure measure) =>
        measure == Measure.NotRecovered ? singles[measure] - singles[Measure.NeedsOperator] : singles[measure];
}
