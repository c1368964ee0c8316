namespace WalSweep.Analysis.Boundaries;

/// <summary>One of V2's four boundaries as a sweep shows it: points along its ratio, and where V2's outcome flips.</summary>
internal sealed class V2Boundary
{
    private const double _half = 0.5;
    private const int _mostPointsOfASide = 40;
    private const int _ampleScenarios = 2000;

    private readonly BoundaryCounts _counts;

    private V2Boundary(BoundaryKind kind, BoundaryCounts counts, int main, bool isStrict)
    {
        (Kind, _counts, Main, IsStrict) = (kind, counts, main, isStrict);
        var inside = PointsOf([.. Enumerable.Range(0, BoundaryCounts.FirstBeyond).Reverse()]);
        var beyond = PointsOf([.. Enumerable.Range(BoundaryCounts.FirstBeyond, BoundaryCounts.RangeCount - BoundaryCounts.FirstBeyond)]);
        Points = inside.Count == 0 || beyond.Count == 0 ? [] : [.. Enumerable.Reverse(inside), .. beyond];
        FindLimit();
    }

    internal BoundaryKind Kind { get; }

    /// <summary>The place in the sweep of V2, or of the version that takes its role.</summary>
    internal int Main { get; }

    /// <summary>Whether it takes only the scenarios with one outage that lie well inside the other boundaries.</summary>
    internal bool IsStrict { get; }

    /// <summary>By ascending ratio, on both sides of 1. Each has enough scenarios to be drawn.</summary>
    internal IReadOnlyList<BoundaryPoint> Points { get; }

    /// <summary>The ratio from which most scenarios cross the boundary; null if that happens nowhere, or everywhere.</summary>
    internal Measured? Limit { get; private set; }

    /// <summary>The first range of ratios beyond <see cref="Limit"/>, or beyond 1 without one.</summary>
    internal int FirstCrossed { get; private set; } = BoundaryCounts.FirstBeyond;

    /// <summary>Whether V2 stops recovering at this boundary. At the others it only stops catching up.</summary>
    internal bool EndsRecovery => Kind is BoundaryKind.ReplayRate or BoundaryKind.WalDevice;

    /// <summary>The ratios that are drawn. Farther out nothing changes.</summary>
    internal (double Least, double Most) Window => Kind switch
    {
        BoundaryKind.Retention => (0.01, 100),
        BoundaryKind.ReplayRate => (0.01, 1.5),
        _ => (0.01, 10),
    };

    /// <summary>The boundaries that have enough scenarios on both sides.</summary>
    internal static IReadOnlyList<V2Boundary> Of(BoundaryCounts counts, int main) =>
    [
        .. Enum.GetValues<BoundaryKind>()
            .Select(kind => new V2Boundary(kind, counts, main, isStrict: true) is { Points.Count: > 0 } strict
                ? strict
                : new V2Boundary(kind, counts, main, isStrict: false))
            .Where(boundary => boundary.Points.Count > 0),
    ];

    internal BoundarySample SampleOf(int version, Range ranges) => _counts.SampleOf(Kind, version, ranges, IsStrict);

    /// <summary>Joins ranges, from 1 outwards, until each point has enough scenarios.</summary>
    private List<BoundaryPoint> PointsOf(int[] outwards)
    {
        List<BoundaryPoint> points = [];
        List<(int Range, long Scenarios)> joined = [];

        // The narrow ranges around 1 would be noisier than the rest, so a larger sweep asks more of a point.
        var side = SampleOf(Main, outwards.Min()..(outwards.Max() + 1)).Scenarios;
        var least = Math.Clamp(side / _mostPointsOfASide, Sample.Least, _ampleScenarios);
        foreach (var range in outwards)
        {
            var isInWindow = BoundaryCounts.StartOf(range) >= Window.Least && BoundaryCounts.StartOf(range + 1) <= Window.Most;
            if (!isInWindow && points.Count > 0)
            {
                break;
            }

            joined.Add((range, SampleOf(Main, range..(range + 1)).Scenarios));
            if (joined.Sum(part => part.Scenarios) is var scenarios && scenarios >= least)
            {
                var at = DeterministicMath.Exp(joined.Sum(part => part.Scenarios * LogMiddleOf(part.Range)) / scenarios);
                points.Add(new(joined.Min(part => part.Range)..(joined.Max(part => part.Range) + 1), at));
                joined.Clear();
            }
        }

        return points;
    }

    private static double LogMiddleOf(int range)
    {
        var (from, to) = (BoundaryCounts.StartOf(range), BoundaryCounts.StartOf(range + 1));
        return DeterministicMath.Log(from == 0 ? to / 2 : double.IsInfinity(to) ? 2 * from : Math.Sqrt(from * to));
    }

    /// <summary>Splits the points where the fewest scenarios end up on the wrong side.</summary>
    private void FindLimit()
    {
        List<(long Scenarios, Measured Crossed)> points = [.. Points.Select(point => SampleOf(Main, point.Ranges)).Select(Crossed)];
        double Score(int split) => points.Take(split).Sum(point => point.Scenarios * (_half - point.Crossed.Value));
        var first = Enumerable.Range(0, points.Count + 1).MaxBy(Score);
        if (first == 0 || first == points.Count)
        {
            return;
        }

        var low = points.FindLastIndex(first - 1, point => point.Crossed.Interval.High < _half);
        var high = points.FindIndex(first, point => point.Crossed.Interval.Low > _half);
        var interval = new Interval(low < 0 ? double.NaN : Points[low].At, high < 0 ? double.NaN : Points[high].At);

        // Arithmetic puts the boundary at 1, unless the counts rule that out.
        FirstCrossed = interval.Contains(1) ? BoundaryCounts.FirstBeyond : Points[first].Ranges.Start.Value;
        Limit = new Measured(BoundaryCounts.StartOf(FirstCrossed), interval);
    }

    private (long Scenarios, Measured Crossed) Crossed(BoundarySample sample)
    {
        var crossed = EndsRecovery ? sample.Outcomes.NotRecovered : sample.Scenarios - sample.Outcomes.CaughtUp;
        return (sample.Scenarios, new((double)crossed / sample.Scenarios, Proportion.Of(crossed, sample.Scenarios)));
    }
}

/// <summary>A point of a boundary's chart.</summary>
/// <param name="Ranges">The ranges of the ratio that it covers.</param>
/// <param name="At">The typical ratio of its scenarios.</param>
internal readonly record struct BoundaryPoint(Range Ranges, double At);

/// <summary>Something that changes at a boundary.</summary>
/// <param name="Label">Its name above a chart.</param>
/// <param name="Of">Its value in some scenarios.</param>
/// <param name="Clause">What a version does, given the value as text.</param>
internal sealed record BoundaryMeasure(string Label, Func<BoundarySample, Measured> Of, Func<string, string> Clause)
{
    /// <summary>Smaller differences between versions are left out of a verdict, however sure they are.</summary>
    private const double _leastShare = 0.05, _leastFactor = 1.25, _leastS = 1;

    internal static BoundaryMeasure CaughtUp { get; } = OfOutcome(Fate.CaughtUp, "catches up");

    internal static BoundaryMeasure Accident { get; } = OfOutcome(Fate.RebuiltByAccident, "rebuilds by accident");

    internal static BoundaryMeasure NotRecovered { get; } = OfOutcome(Fate.NotRecovered, "does not recover");

    internal static BoundaryMeasure Recovery { get; } =
        new("recovery time, median", sample => sample.MedianRecoveryS, time => $"has a median recovery time of {time}");

    internal static BoundaryMeasure Blocked { get; } =
        new("writes blocked, mean", sample => sample.MeanBlockedS, time => $"blocks writes for {time} on average");

    /// <summary>All of them, the most important first.</summary>
    internal static BoundaryMeasure[] All { get; } = [NotRecovered, Blocked, CaughtUp, Recovery, Accident];

    internal bool IsShare { get; private init; }

    /// <summary>The two that a boundary's chart shows.</summary>
    internal static BoundaryMeasure[] ShownAt(V2Boundary boundary) => boundary.EndsRecovery ? [NotRecovered, Blocked] : [CaughtUp, Recovery];

    internal string Text(double value) => IsShare ? NumberText.Percent(value) : NumberText.DurationOrNever(value);

    /// <summary>Whether one value is better than another, beyond chance and by enough to matter.</summary>
    internal bool IsClearlyBetter(Measured one, Measured other)
    {
        var (low, high) = this == CaughtUp ? (other, one) : (one, other);
        var matters = IsShare ? high.Value - low.Value >= _leastShare : high.Value >= Math.Max(_leastFactor * low.Value, low.Value + _leastS);

        // A mean of nothing but zeros has no interval.
        return matters && (low.Value == 0 && !IsShare ? 0 : low.Interval.High) < high.Interval.Low;
    }

    private static BoundaryMeasure OfOutcome(Fate fate, string verb) =>
        new(Fates.Label(fate), sample => sample.ShareOf(fate), share => $"{verb} in {share} of the scenarios") { IsShare = true };
}
