using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Knobs;

/// <summary>A cost of a choice of settings. Tables and figures show <see cref="All"/>; comparisons use these and the retention.</summary>
/// <param name="Column">Its column name in files, with any unit.</param>
/// <param name="Label">The display name.</param>
/// <param name="Measure">Its unit.</param>
/// <param name="ValueIn">The estimate, or NaN.</param>
/// <param name="IntervalOf">Its interval, at the confidence that the costs were computed with. A missing end is NaN.</param>
internal sealed record SettingCost(
    string Column, string Label, CostMeasure Measure, Func<SettingCosts, double> ValueIn,
    Func<SettingCosts, double, Interval> IntervalOf)
{
    internal static SettingCost Pinned { get; } =
        new("pinned_byte_s", "WAL pinned", CostMeasure.ByteSeconds, costs => costs.PinnedByteS, (costs, _) => costs.PinnedBand);

    /// <summary>
    /// Rebuilt or not recovered. Without this cost the smallest retention would look best, because a rebuild is needless only if the
    /// missed WAL fitted the retention.
    /// </summary>
    internal static SettingCost NotCaughtUp { get; } = ForShare("not_caught_up", "not caught up", costs => costs.Trials - costs.CaughtUp);

    internal static SettingCost Needless { get; } = ForShare("needless_rebuilds", "needless rebuilds", costs => costs.NeedlessRebuilds);

    internal static SettingCost Aborted { get; } = ForShare("aborted", "catch-ups or rebuilds given up", costs => costs.Aborted);

    internal static SettingCost NotRecovered { get; } = ForShare("not_recovered", "not recovered", costs => costs.NotRecovered);

    internal static SettingCost Recovery { get; } =
        new("recovery_or_never_s_median", "recovery", CostMeasure.Time, costs => costs.RecoveryS, (costs, _) => costs.RecoveryBand);

    /// <summary>All costs, in the order of figures and tables.</summary>
    internal static IReadOnlyList<SettingCost> All { get; } = [Pinned, NotCaughtUp, Needless, Aborted, NotRecovered, Recovery];

    internal static IEnumerable<SettingCost> Shares => All.Where(cost => cost.Measure == CostMeasure.Share);

    internal Interval BandOf(SettingCosts costs) => IntervalOf(costs, Interval.DefaultConfidence);

    /// <summary>The cost for comparison. <paramref name="costs"/> must have intervals at that confidence.</summary>
    internal Estimate EstimateOf(SettingCosts costs, double confidence)
    {
        var value = ValueIn(costs);
        var band = IntervalOf(costs, confidence);

        // Where nothing was pinned, or there was nothing to recover from, there is no interval and no cost.
        if (double.IsNaN(value) || (value == 0 && Measure == CostMeasure.ByteSeconds))
        {
            return Estimate.Exactly(0);
        }

        if (Measure == CostMeasure.ByteSeconds)
        {
            // The interval of pinned WAL never reaches 0, even if only one trial pinned any, so mirror its longer side.
            var marginAbove = band.High - value;
            band = band with { Low = value - marginAbove };
        }

        return new Estimate(value, band);
    }

    /// <summary>The excess that still counts as equal. The histogram of times merges everything below its lowest edge.</summary>
    internal double ToleranceAt(double cost) => Measure switch
    {
        CostMeasure.Share => Margins.InCosts.EqualShare,
        CostMeasure.ByteSeconds => cost / Margins.InCosts.EqualWalDivisor,
        _ => Math.Max(CellTimes.LowestS, cost / Margins.InCosts.EqualTimeDivisor),
    };

    /// <summary>The saving on a given cost that justifies a change.</summary>
    internal double WorthwhileAt(double cost) => Measure switch
    {
        CostMeasure.Share => Margins.InCosts.WorthwhileShare,
        CostMeasure.ByteSeconds => cost / Margins.InCosts.WorthwhileWalDivisor,
        _ => cost / Margins.InCosts.WorthwhileTimeDivisor,
    };

    /// <summary>The value to sort by: the estimate, or ∞ without one.</summary>
    internal double OrderedAt(SettingCosts costs)
    {
        var value = ValueIn(costs);
        return double.IsNaN(value) ? double.PositiveInfinity : value;
    }

    private static SettingCost ForShare(string column, string label, Func<SettingCosts, long> countOf)
    {
        double Share(SettingCosts costs) => (double)countOf(costs) / costs.Trials;
        Interval Band(SettingCosts costs, double confidence) => Proportion.Of(countOf(costs), costs.Trials, confidence);
        return new(column, label, CostMeasure.Share, Share, Band);
    }
}

/// <summary>The unit of a cost, which decides how it is drawn and written.</summary>
internal enum CostMeasure : byte
{
    /// <summary>A mean in byte·s.</summary>
    ByteSeconds,

    /// <summary>A share of the scenarios.</summary>
    Share,

    /// <summary>A median time in seconds; ∞ means never.</summary>
    Time,
}
