using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>What one of V2's limits saves and costs, in the scenarios that it affects (docs/boundaries.md).</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Studied">How many scenarios were searched.</param>
/// <param name="Affected">How many of them it affects.</param>
/// <param name="Costs">One for each of <see cref="FinalCosts.Measures"/>.</param>
internal sealed record LimitEffect(V2Limit Limit, int Studied, int Affected, List<PairedCost> Costs)
{
    /// <summary>If more do not recover, the recovery time of the others would mislead.</summary>
    internal const double MostStrandedShare = 0.1;

    /// <summary>From this share on, hopeless copies decide the traffic, and the retention's two sides refuse different ones.</summary>
    private const double _leastHopelessShare = 0.01;

    /// <summary>Why it has no numbers; null if it has.</summary>
    public LimitVerdict? Unjudged { get; init; }

    /// <summary>The share of V2's own trials that fill the device, and rebuild or fail. Null in the row of any other limit.</summary>
    public double? FullDeviceShare { get; init; }

    /// <summary>The share of the affected scenarios that recover clearly later with the limit.</summary>
    public double LaterShare { get; init; }

    internal PairedCost this[Measure measure] => Costs.Find(cost => cost.Measure == measure)!;

    internal double AffectedShare => (double)Affected / Studied;

    internal static LimitEffect Of(V2Limit limit, LimitSums sums)
    {
        List<PairedCost> costs = [.. FinalCosts.Measures.Zip(sums.Costs, PairedCost.Of)];
        var stranded = costs.Find(cost => cost.Measure == Measure.NotRecovered)!;
        var strandedShare = Math.Max(stranded.With.Mean, stranded.Without.Mean);
        PairedCost IfComparable(PairedCost cost)
        {
            if (cost.Measure == Measure.CompletedRecovery && strandedShare > MostStrandedShare)
            {
                return new(cost.Measure, new(double.NaN, 0), new(double.NaN, 0), Impact.NotComparable);
            }

            var hasHopelessCopies = cost.Measure == Measure.MeanSent && limit == V2Limit.Retention && strandedShare >= _leastHopelessShare;
            return hasHopelessCopies && cost.Impact != Impact.Similar ? cost with { Impact = Impact.NotComparable } : cost;
        }

        return new(limit, sums.Studied, sums.Affected, costs.ConvertAll(IfComparable))
        {
            FullDeviceShare = FullDeviceShareOf(limit, sums),
            LaterShare = (double)sums.Later / sums.Affected,
        };
    }

    /// <summary>Only the scenarios in which V2 itself meets the limit count as affected.</summary>
    internal static LimitEffect WithoutNumbers(V2Limit limit, LimitSums sums, LimitVerdict reason)
    {
        var unknown = new MeanCost(double.NaN, double.NaN);
        List<PairedCost> costs = [.. FinalCosts.Measures.Select(measure => new PairedCost(measure, unknown, unknown, Impact.Unclear))];
        return new(limit, sums.Studied, Math.Min(sums.Met, sums.Affected), costs)
        {
            Unjudged = reason,
            FullDeviceShare = FullDeviceShareOf(limit, sums),
            LaterShare = double.NaN,
        };
    }

    internal bool Has(Impact impact) => Costs.Exists(cost => cost.Impact == impact);

    private static double? FullDeviceShareOf(V2Limit limit, LimitSums sums) =>
        limit == V2Limit.FullDevice ? (double)sums.FullDevices / sums.Studied : null;
}

/// <summary>What a limit does to a cost.</summary>
internal enum Impact
{
    /// <summary>The means differ, but only because of a few scenarios.</summary>
    Unclear,
    Similar,
    Better,
    Worse,

    /// <summary>The two means cover different scenarios or different copies.</summary>
    NotComparable,
}

/// <summary>The mean of a cost where it ends, and the share of the scenarios in which it does not.</summary>
internal sealed record MeanCost(double Mean, double EndlessShare)
{
    /// <summary>From this share on, a mean of the others would hide the worst cost. Below it, they still tell the usual one.</summary>
    private const double _leastEndlessShare = 0.01;

    internal bool IsEndless => EndlessShare >= _leastEndlessShare;

    internal static MeanCost Of(Sums sums, int group = 0) => sums is MeanSums mean
        ? new(mean.FiniteMeanOf(group), (double)mean.Counts[group] / mean.Trials[group])
        : new(sums.ValueOf(group), EndlessShare: 0);
}

/// <summary>One cost with a limit and without it, on the same scenarios.</summary>
internal sealed record PairedCost(Measure Measure, MeanCost With, MeanCost Without, Impact Impact)
{
    /// <summary>If one half of the sample has a mean this many times the other's, another seed would give another number.</summary>
    private const double _mostFactor = 1.25;

    /// <summary>Whether a few scenarios decide the larger mean.</summary>
    public bool IsUnsteady { get; init; }

    /// <summary>The tally's groups are the two halves of the sample. A mean is unsteady if a half is empty.</summary>
    internal static PairedCost Of(Measure measure, PairedTally halves)
    {
        var whole = halves.Combine();
        var (with, without) = (MeanCost.Of(whole.One), MeanCost.Of(whole.Other));
        var (larger, itsHalves) = with.IsEndless || without.Mean > with.Mean ? (without, halves.Other) : (with, halves.One);
        var (even, odd) = (MeanCost.Of(itsHalves, group: 0).Mean, MeanCost.Of(itsHalves, group: 1).Mean);
        var isSteady = measure.IsShare || larger.IsEndless || Math.Max(even, odd) <= _mostFactor * Math.Min(even, odd);
        return new(measure, with, without, ImpactOf(measure, with, without, whole[0])) { IsUnsteady = !isSteady };
    }

    private static Impact ImpactOf(Measure measure, MeanCost with, MeanCost without, Differences differences)
    {
        var isEndless = with.IsEndless || without.IsEndless;
        var (sum, squares) = isEndless || measure.IsShare
            ? (differences.OnlyOne - differences.OnlyOther, differences.OnlyOne + differences.OnlyOther)
            : ((double)differences.Finite.Sum, (double)differences.Finite.Squares);
        var isSignificant = Math.Abs(sum) > Margins.StandardErrors * Math.Sqrt(squares);
        Contrast contrast = isEndless
            ? new(Measure.Unsettled, with.EndlessShare, without.EndlessShare, isSignificant)
            : new(measure, with.Mean, without.Mean, isSignificant);
        return contrast.Standing switch
        {
            Standing.Same => isEndless ? Impact.NotComparable : Impact.Similar,
            Standing.Better => Impact.Better,
            Standing.Worse => Impact.Worse,
            _ => Impact.Unclear,
        };
    }
}
