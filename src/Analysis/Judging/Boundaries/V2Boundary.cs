using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Boundaries;

/// <summary>One of V2's four boundaries in a sweep: points along its ratio, and where V2's outcome flips.</summary>
internal sealed class V2Boundary
{
    /// <summary>On a logarithmic axis, points closer than this factor are joined unless they have ample scenarios.</summary>
    private const double _closestPoints = 1.15;
    private const int _ampleScenarios = 2000;

    /// <summary>If more than this share fails even far inside, something else decides the outcome.</summary>
    private const double _mostCrossedInside = 0.9;

    private readonly BoundaryCounts _counts;

    private V2Boundary(BoundaryKind kind, BoundaryCounts counts, SweepConfig config, bool isStrict)
    {
        (Kind, _counts, Main, IsStrict) = (kind, counts, ProtocolPair.ReferenceOf(config.Protocols), isStrict);
        IsStreamed = config.Specs.For(config.Protocols[Main]).Support(RecoveryParameters.RebuildTail).Min >= (double)RebuildTail.Streamed;
        var inside = PointsOf([.. Enumerable.Range(0, BoundaryCounts.FirstBeyond).Reverse()]);
        var beyond = PointsOf([.. Enumerable.Range(BoundaryCounts.FirstBeyond, BoundaryCounts.RangeCount - BoundaryCounts.FirstBeyond)]);
        Points = inside.Count == 0 || beyond.Count == 0 ? [] : [.. Enumerable.Reverse(inside), .. beyond];

        // Other versions catch up less often after long outages too, but no reservation ends their replay at a fixed time.
        // Nor is it the retention that stops a version that reserves from the break on.
        var main = config.Protocols[Main];
        if (kind == BoundaryKind.ReservationTime ? main is { Retention: RetentionRule.WindowAndReservations, CatchesUpInRounds: true }
            : kind != BoundaryKind.Retention || main.Retention != RetentionRule.ReservationsFromBreak)
        {
            FindLimit();
        }
    }

    internal BoundaryKind Kind { get; }

    /// <summary>The index of V2, or of the version in its role.</summary>
    internal int Main { get; }

    /// <summary>Whether it takes only the scenarios with one outage that lie well inside the other boundaries.</summary>
    internal bool IsStrict { get; }

    /// <summary>By ascending ratio, on both sides of 1. Each has enough scenarios to be drawn.</summary>
    internal IReadOnlyList<BoundaryPoint> Points { get; }

    /// <summary>The ratio at which V2's success rate is half of that far inside; null if there is none.</summary>
    internal Measured? Limit { get; private set; }

    /// <summary>The first range of ratios beyond <see cref="Limit"/>, or beyond 1 without one.</summary>
    internal int FirstCrossed { get; private set; } = BoundaryCounts.FirstBeyond;

    /// <summary>Whether V2 stops recovering at this boundary. At the others it only stops catching up.</summary>
    internal bool EndsRecovery => Kind == BoundaryKind.WalDevice || (Kind == BoundaryKind.ReplayRate && !IsStreamed);

    /// <summary>Whether WAL is streamed during a copy, so that a rebuild needs neither the device nor a replay.</summary>
    internal bool IsStreamed { get; }

    /// <summary>V2 gives up a little before the catch-up rate, which a logarithmic axis would hide.</summary>
    internal bool HasLinearAxis => Kind == BoundaryKind.ReplayRate;

    /// <summary>The ratios that are drawn. Farther out nothing changes.</summary>
    internal (double Least, double Most) Window => Kind switch
    {
        BoundaryKind.Retention => (0.01, 100),
        BoundaryKind.ReplayRate => (0.01, 1.5),
        _ => (0.01, 10),
    };

    /// <summary>
    /// The boundaries that have enough scenarios on both sides. If too few lie well inside the other boundaries, a chart takes all that
    /// lie inside, including those with repeated outages or lost primaries.
    /// </summary>
    internal static IReadOnlyList<V2Boundary> Of(BoundaryCounts counts, SweepConfig config) =>
    [
        .. Enum.GetValues<BoundaryKind>()
            .Select(kind => new V2Boundary(kind, counts, config, isStrict: true) is { Points.Count: > 0 } strict
                ? strict
                : new V2Boundary(kind, counts, config, isStrict: false))
            .Where(boundary => boundary.Points.Count > 0),
    ];

    internal BoundarySample SampleOf(int version, Range ranges) => _counts.SampleOf(Kind, version, ranges, IsStrict);

    /// <summary>Joins ranges, from 1 outwards, until each point has enough scenarios.</summary>
    private List<BoundaryPoint> PointsOf(int[] outwards)
    {
        List<BoundaryPoint> points = [];
        List<(int Range, long Scenarios)> joined = [];
        foreach (var range in outwards)
        {
            var isInWindow = BoundaryCounts.StartOf(range) >= Window.Least && BoundaryCounts.StartOf(range + 1) <= Window.Most;
            if (!isInWindow && points.Count > 0)
            {
                break;
            }

            joined.Add((range, SampleOf(Main, range..(range + 1)).Scenarios));
            var scenarios = joined.Sum(part => part.Scenarios);
            var ranges = joined.Min(part => part.Range)..(joined.Max(part => part.Range) + 1);
            var isCrowded = !HasLinearAxis && points.Count > 0 && scenarios < _ampleScenarios
                && BoundaryCounts.StartOf(ranges.End.Value) < _closestPoints * BoundaryCounts.StartOf(ranges.Start.Value);
            if (scenarios >= Sample.Least && !isCrowded)
            {
                var at = DeterministicMath.Exp(joined.Sum(part => part.Scenarios * LogMiddleOf(part.Range)) / scenarios);
                points.Add(new(ranges, at));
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
        if (points.Count == 0 || CrossedFarInside() is not (< _mostCrossedInside and var farInside))
        {
            return;
        }

        // Bursts and other settings make some scenarios fail at any ratio. The boundary is where half of the rest do too.
        var half = (farInside + 1) / 2;
        double Score(int split) => points.Take(split).Sum(point => point.Scenarios * (half - point.Crossed.Value));
        var first = Enumerable.Range(0, points.Count + 1).MaxBy(Score);
        if (first == 0 || first == points.Count)
        {
            return;
        }

        var low = points.FindLastIndex(first - 1, point => point.Crossed.Interval.High < half);
        var high = points.FindIndex(first, point => point.Crossed.Interval.Low > half);
        var interval = new Interval(low < 0 ? double.NaN : Points[low].At, high < 0 ? double.NaN : Points[high].At);

        // The formula puts the boundary at 1, unless the counts rule that out.
        FirstCrossed = interval.Contains(1) ? BoundaryCounts.FirstBeyond : Points[first].Ranges.Start.Value;
        Limit = new Measured(BoundaryCounts.StartOf(FirstCrossed), interval);
    }

    /// <summary>The share that fails at the innermost points, which have at least a tenth of the scenarios inside.</summary>
    private double CrossedFarInside()
    {
        var start = Points[0].Ranges.Start;
        var inside = SampleOf(Main, start..BoundaryCounts.FirstBeyond).Scenarios;
        var innermost = Points.Select(point => SampleOf(Main, start..point.Ranges.End)).First(sample => 10 * sample.Scenarios >= inside);
        return Crossed(innermost).Crossed.Value;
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
