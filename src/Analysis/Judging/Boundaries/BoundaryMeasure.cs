using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Boundaries;

/// <summary>Something that changes at a boundary.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name above a chart.</param>
/// <param name="ValueIn">Its value in some scenarios.</param>
/// <param name="Clause">What a version does, given the formatted value.</param>
internal sealed record BoundaryMeasure(string Name, string Label, Func<BoundarySample, Measured> ValueIn, Func<string, string> Clause)
{
    internal static BoundaryMeasure CaughtUp { get; } = ForOutcome(OutcomeKind.CaughtUp, "catches up");

    internal static BoundaryMeasure Accident { get; } = ForOutcome(OutcomeKind.RebuiltByAccident, "rebuilds by accident");

    internal static BoundaryMeasure NotRecovered { get; } = ForOutcome(OutcomeKind.NotRecovered, "fails to recover");

    internal static BoundaryMeasure Recovery { get; } = new(
        "recovery_or_never_s_median", "recovery time, median", sample => sample.MedianRecoveryS,
        time => $"has a median recovery time of {time}");

    internal static BoundaryMeasure Blocked { get; } =
        new("blocked_s_mean", "writes blocked, mean", sample => sample.MeanBlockedS, time => $"blocks writes for {time} on average");

    /// <summary>All measures, the most important first.</summary>
    internal static BoundaryMeasure[] All { get; } = [NotRecovered, Blocked, CaughtUp, Recovery, Accident];

    internal bool IsShare { get; private init; }

    /// <summary>The two measures that a boundary's chart shows.</summary>
    internal static BoundaryMeasure[] ShownAt(V2Boundary boundary) =>
        boundary.EndsRecovery ? [NotRecovered, Blocked] : [CaughtUp, Recovery];

    internal string Text(double value) => IsShare ? NumberText.Percent(value) : NumberText.DurationOrNever(value);

    /// <summary>Whether a value is significantly better than another, and by enough to matter.</summary>
    internal bool IsClearlyBetter(Measured value, Measured than)
    {
        var isHigherBetter = this == CaughtUp;
        var (low, high) = isHigherBetter ? (than, value) : (value, than);
        var matters = IsShare
            ? Margins.AtBoundary.SharesDiffer(low.Value, high.Value)
            : Margins.AtBoundary.TimesDiffer(low.Value, high.Value);

        // A mean of nothing but zeros has no interval.
        var isZeroTime = low.Value == 0 && !IsShare;
        var upperEndOfLow = isZeroTime ? 0 : low.Interval.High;
        return matters && upperEndOfLow < high.Interval.Low;
    }

    private static BoundaryMeasure ForOutcome(OutcomeKind outcome, string verb) => new(
        $"{OutcomeKinds.Column(outcome)}_share", OutcomeKinds.Label(outcome), sample => sample.ShareOf(outcome),
        share => $"{verb} in {share} of the scenarios")
    { IsShare = true };
}
