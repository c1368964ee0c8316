using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Boundaries;

/// <summary>One of V2's four boundaries in a sweep: points along its ratio, and where V2's outcome flips.</summary>
internal sealed class V2Boundary
{
    /// <summary>On a logarithmic axis, points closer than this factor are joined unless they have ample scenarios.</summary>
    private const double _closestPoints = 1.15;
    private const int _ampleScenarios = 2000;

    /// <summary>If more than this share fails even far inside, something else decides the outcome.</summary>
    private const double _mostCrossedInside = 0.9;

    /// <summary>"Far inside" means the innermost points that together have at least one in this many of the scenarios inside.</summary>
    private const int _insidePerFarInside = 10;

    private readonly BoundaryCounts _counts;

    private V2Boundary(BoundaryKind kind, BoundaryCounts counts, SweepConfig config, bool isStrict)
    {
        Kind = kind;
        IsStrict = isStrict;
        _counts = counts;
        Main = ProtocolPair.ReferenceOf(config.Protocols);
        var main = config.Protocols[Main];
        IsStreamed = config.Specs.Streams(main);
        Points = FindPoints();
        if (CanStop(kind, main))
        {
            FindLimit();
        }
    }

    internal BoundaryKind Kind { get; }

    /// <summary>The index of V2, or of the version in its role.</summary>
    internal int Main { get; }

    /// <summary>Whether the chart takes only the scenarios with one outage that lie well inside the other boundaries.</summary>
    internal bool IsStrict { get; }

    /// <summary>The chart's points by ascending ratio, on both sides of 1. Each has enough scenarios to be drawn.</summary>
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
    internal static IReadOnlyList<V2Boundary> FindAll(BoundaryCounts counts, SweepConfig config)
    {
        List<V2Boundary> boundaries = [];
        foreach (var kind in Enum.GetValues<BoundaryKind>())
        {
            var boundary = new V2Boundary(kind, counts, config, isStrict: true);
            if (boundary.Points.Count == 0)
            {
                boundary = new V2Boundary(kind, counts, config, isStrict: false);
            }

            if (boundary.Points.Count > 0)
            {
                boundaries.Add(boundary);
            }
        }

        return boundaries;
    }

    internal BoundarySample SampleOf(int version, Range ranges) => _counts.SampleOf(Kind, version, ranges, IsStrict);

    /// <summary>Whether a version's rules let this kind of boundary stop it.</summary>
    private static bool CanStop(BoundaryKind kind, ProtocolVersion version) => kind switch
    {
        // Other versions catch up less often after long outages too, but no reservation ends their replay at a fixed time.
        BoundaryKind.ReservationTime => version is { Retention: RetentionRule.WindowAndReservations, CatchesUpInRounds: true },

        // A version that reserves from the break on keeps more than its retention.
        BoundaryKind.Retention => version.Retention != RetentionRule.ReservationsFromBreak,
        _ => true,
    };

    /// <summary>The points on both sides of 1; none unless each side has some.</summary>
    private List<BoundaryPoint> FindPoints()
    {
        var firstBeyond = BoundaryCounts.FirstBeyond;
        var inside = JoinIntoPoints(first: firstBeyond - 1, step: -1);
        var beyond = JoinIntoPoints(first: firstBeyond, step: 1);
        if (inside.Count == 0 || beyond.Count == 0)
        {
            return [];
        }

        inside.Reverse();
        return [.. inside, .. beyond];
    }

    /// <summary>Joins ranges, from 1 outwards, until each point has enough scenarios.</summary>
    private List<BoundaryPoint> JoinIntoPoints(int first, int step)
    {
        List<BoundaryPoint> points = [];
        var innermost = first;
        var scenarios = 0L;
        var logRatioSum = 0.0;
        for (var range = first; range >= 0 && range < BoundaryCounts.RangeCount; range += step)
        {
            var isInWindow = BoundaryCounts.StartOf(range) >= Window.Least && BoundaryCounts.StartOf(range + 1) <= Window.Most;
            if (!isInWindow && points.Count > 0)
            {
                break;
            }

            var scenariosInRange = SampleOf(Main, range..(range + 1)).Scenarios;
            scenarios += scenariosInRange;
            logRatioSum += scenariosInRange * DeterministicMath.Log(MiddleOf(range));
            var ranges = Math.Min(innermost, range)..(Math.Max(innermost, range) + 1);
            var isNarrow = BoundaryCounts.StartOf(ranges.End.Value) < _closestPoints * BoundaryCounts.StartOf(ranges.Start.Value);
            var isCrowded = !HasLinearAxis && points.Count > 0 && scenarios < _ampleScenarios && isNarrow;
            if (scenarios >= Sample.Least && !isCrowded)
            {
                points.Add(new(ranges, DeterministicMath.Exp(logRatioSum / scenarios)));
                innermost = range + step;
                scenarios = 0;
                logRatioSum = 0;
            }
        }

        return points;
    }

    /// <summary>The geometric middle of a range. The first and the last range have none, so they take half or twice their edge.</summary>
    private static double MiddleOf(int range)
    {
        var from = BoundaryCounts.StartOf(range);
        var to = BoundaryCounts.StartOf(range + 1);
        if (from == 0)
        {
            return to / 2;
        }

        return double.IsInfinity(to) ? 2 * from : Math.Sqrt(from * to);
    }

    /// <summary>Splits the points where the fewest scenarios end up on the wrong side.</summary>
    private void FindLimit()
    {
        if (Points.Count == 0)
        {
            return;
        }

        var samples = Points.Select(point => SampleOf(Main, point.Ranges));
        var points = samples.Select(sample => new PointShare(sample.Scenarios, CrossedShare(sample))).ToList();
        var farInside = CrossedFarInside();
        var mostlyFailsAnyway = !(farInside < _mostCrossedInside);
        if (mostlyFailsAnyway)
        {
            return;
        }

        // Bursts and other settings make some scenarios fail at any ratio. The boundary is where half of the rest do too.
        var halfway = (farInside + 1) / 2;
        var bestSplit = FindBestSplit(points, halfway);
        if (bestSplit == 0 || bestSplit == points.Count)
        {
            return;
        }

        var lastSurelyInside = points.FindLastIndex(bestSplit - 1, point => point.Crossed.Interval.High < halfway);
        var firstSurelyBeyond = points.FindIndex(bestSplit, point => point.Crossed.Interval.Low > halfway);
        double RatioAt(int point) => point < 0 ? double.NaN : Points[point].At;
        var interval = new Interval(RatioAt(lastSurelyInside), RatioAt(firstSurelyBeyond));

        // The formula puts the boundary at 1, unless the counts rule that out.
        FirstCrossed = interval.Contains(1) ? BoundaryCounts.FirstBeyond : Points[bestSplit].Ranges.Start.Value;
        Limit = new Measured(BoundaryCounts.StartOf(FirstCrossed), interval);
    }

    /// <summary>A point before the split raises the score if it fails less often than halfway, and lowers it otherwise.</summary>
    private static int FindBestSplit(List<PointShare> points, double halfway)
    {
        var bestSplit = 0;
        var bestScore = 0.0;
        var score = 0.0;
        for (var index = 0; index < points.Count; index++)
        {
            score += points[index].Scenarios * (halfway - points[index].Crossed.Value);
            if (score > bestScore)
            {
                bestScore = score;
                bestSplit = index + 1;
            }
        }

        return bestSplit;
    }

    /// <summary>The share that fails at the innermost points.</summary>
    private double CrossedFarInside()
    {
        var start = Points[0].Ranges.Start;
        var scenariosInside = SampleOf(Main, start..BoundaryCounts.FirstBeyond).Scenarios;
        var growingSamples = Points.Select(point => SampleOf(Main, start..point.Ranges.End));
        var innermost = growingSamples.First(sample => _insidePerFarInside * sample.Scenarios >= scenariosInside);
        return CrossedShare(innermost).Value;
    }

    /// <summary>The share of scenarios that end as they do beyond the boundary: without recovery, or without catching up.</summary>
    private Measured CrossedShare(BoundarySample sample)
    {
        var crossed = EndsRecovery ? sample.Outcomes.NotRecovered : sample.Scenarios - sample.Outcomes.CaughtUp;
        return new((double)crossed / sample.Scenarios, Proportion.Of(crossed, sample.Scenarios));
    }

    private sealed record PointShare(long Scenarios, Measured Crossed);
}

/// <summary>A point of a boundary's chart.</summary>
/// <param name="Ranges">The ranges of the ratio that it covers.</param>
/// <param name="At">The typical ratio of its scenarios.</param>
internal sealed record BoundaryPoint(Range Ranges, double At);
