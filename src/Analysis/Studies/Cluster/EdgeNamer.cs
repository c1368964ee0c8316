using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>An edge's name on the map, and what holds beyond it, to follow "when".</summary>
internal record EdgeWords(string Label, string Clause);

/// <summary>What can cause an edge. In its texts, # stands for the value of its setting.</summary>
/// <param name="Setting">The setting that moves the edge.</param>
/// <param name="Label">Its name on the map.</param>
/// <param name="Clause">What holds beyond the edge, to follow "when".</param>
/// <param name="Ratio">A formula that is 1 on the edge; null if the setting alone identifies it.</param>
internal sealed record Threshold(ParameterDefinition Setting, string Label, string Clause, Func<MapPoint, double>? Ratio = null)
    : EdgeWords(Label, Clause);

/// <summary>A stretch of an edge that has one name. <c>EndsCatchup</c> says that replicas catch up on just one side.</summary>
internal sealed record NamedEdge(EdgeWords Words, List<PointPx> Points, bool EndsCatchup);

/// <summary>
/// Finds which threshold draws each edge of a map. It knows no protocol: a formula must hold on the edge, and changing its setting must
/// move the edge in the simulator. Without a formula, an edge is named only if exactly one limit causes it. Any other edge is named
/// after the cause that the simulator reports beyond it.
/// </summary>
internal sealed class EdgeNamer(ClusterTrials trials, Outlines outlines, IReadOnlyList<ParameterDefinition> axes)
{
    /// <summary>An edge is tested at points this far apart, as a fraction of the map's side.</summary>
    internal const double Step = 1.0 / 40;

    /// <summary>A formula must be 1 within this distance of the edge, which is a pixel of the report's map.</summary>
    private const double _pixel = 1.0 / 300;

    /// <summary>Enough to move an edge past its test points, and little enough to bring in no other edge.</summary>
    private const double _nudge = 1.25;

    private const int _leastPoints = 3;

    /// <summary>On an edge that has a name, a shorter stretch without one is only a corner or a step.</summary>
    private const double _longestUnnamed = 0.2;

    private static readonly Threshold[] _formulas =
    [
        new(RetentionBytes, EdgeNames.Retention, "the missed WAL exceeds the retention",
            at => at.MissedBytes / at.Settings.RetentionBytes),
        new(WalCapacityBytes, EdgeNames.Device, "the missed WAL fills the device",
            at => at.MissedBytes / at.Settings.WalCapacityBytes),
        new(CheckpointWindow, EdgeNames.Checkpoint, "the missed WAL exceeds the checkpoint window",
            at => at.MissedBytes / at.Settings.CheckpointWindowBytes),
        new(RetentionTime, "WAL kept #", "the outage exceeds #", at => at.OutageS / at.Settings.RetentionTimeS),
        new(BarrierTimeout, "noticed after #", "the outage exceeds #", at => at.OutageS / at.Settings.BarrierTimeoutS),
        new(CatchupRate, EdgeNames.Replay, "writes outrun the replay", at => at.Load),
        new(CatchupRate, "writes = 90\u00a0% of replay", "writes near the catch-up rate", at => at.Load / 0.9),
        new(CatchupRate, "burst = replay rate", "the burst outruns the replay", at => at.Load * at.BurstFactor),
        new(CatchupRate, "burst = 90\u00a0% of replay", "the burst nears the catch-up rate", at => at.Load * at.BurstFactor / 0.9),
        new(WalCapacityBytes, "copy's WAL = device", "a copy's WAL fits the device", at => at.CopyFill),
        new(WalCapacityBytes, "copy's WAL = 7/8 of device", "a copy's WAL fits the device", at => at.CopyFill * 8 / 7),
        new(ReservationTtl, "replay takes #", "the replay outlasts its # reservation",
            at => at.ReplayS / (1 - at.Load) / at.Settings.ReservationTtlS),
    ];

    private static readonly Threshold[] _limits =
    [
        new(MaxRounds, "replay takes # rounds", "the replay takes over # rounds"),
        new(RetentionTime, "WAL kept #", "it finds no replica for #"),
        new(InflightEntries, "writes wait for the replica", "writes wait for the replica"),
        .. new[]
        {
            RetentionBytes, WalCapacityBytes, WalSlowBytes, ReservationBytes, ReservationTtl, RebuildReservationTtl,
            MaxCatchupEntries, MaxCatchupTime, MinWriteShare, Horizon,
        }.Select(limit => new Threshold(limit, $"limit: {SettingNames.Of(limit)}", $"it reaches the {SettingNames.Of(limit)}")),
    ];

    private static readonly Threshold _copyIsFaster = new(RebuildRate, "replay time = copy time", "a copy is faster");

    private static readonly EdgeWords _outlastsCopy = new("replay outlasts a copy", "the replay takes longer than a copy");

    private static readonly Threshold _foundLate =
        new(RetentionBytes, "replica found too late", "the WAL is gone before the replica is found");

    internal List<NamedEdge> Find() => [.. outlines.Edges.Where(edge => edge.Right != PointKind.CutOff).SelectMany(NamesOf)];

    private List<NamedEdge> NamesOf(Edge edge)
    {
        var line = Polyline.Spaced(Polyline.Simplified([.. edge.Points], _pixel / 2), Step);
        var pieces = Polyline.PiecesOf(line).Where(piece => piece.From != piece.To).ToList();
        var found = new List<Stretch>();
        foreach (var (from, to) in pieces)
        {
            var threshold = trials.IsExhausted ? null : ThresholdOf(edge, from, to);
            if (found is [.., var last] && last.Threshold == threshold && Polyline.Distance(last.Points[^1], from) < Step)
            {
                last.Points.Add(to);
            }
            else if (threshold is not null)
            {
                found.Add(new(threshold, [from, to]));
            }
        }

        found.RemoveAll(one => one.Points.Count < _leastPoints);
        bool IsNamed(LinePiece piece) => found.Exists(stretch => stretch.Points.FindIndex(point => point == piece.To) > 0);
        var gaps = Polyline.Joined(pieces.Where(piece => !IsNamed(piece)));

        // Where a setting has a stretch with a formula, its other stretches need no second name.
        var named = found.Where(one => one.Threshold.Ratio is not null || one.Threshold == _foundLate
            || !found.Exists(other => other.Threshold.Setting == one.Threshold.Setting && other.Threshold.Ratio is not null));
        var (endsCatchup, least) = (PointKind.EndsCatchup(edge), found.Count == 0 ? Outlines.ShortestNamedEdge : _longestUnnamed);
        return
        [
            .. named.Select(one => new NamedEdge(one.Threshold, one.Points, endsCatchup)),
            .. gaps.Where(gap => VisibleLength(edge, gap) >= least).Select(gap => new NamedEdge(CauseOf(edge, gap), gap, endsCatchup)),
        ];
    }

    /// <summary>Leaves out where a region beside the stretch is thinner than a pixel.</summary>
    private double VisibleLength(Edge edge, List<PointPx> stretch)
    {
        int KindAt(PointPx place) => outlines.KindAt(place.X, place.Y);
        bool IsVisible(LinePiece piece) =>
            KindAt(Beside(piece.From, piece.To, 1)) == edge.Left && KindAt(Beside(piece.From, piece.To, -1)) == edge.Right;
        return Polyline.PiecesOf(stretch).Where(IsVisible).Sum(piece => Polyline.Distance(piece.From, piece.To));
    }

    /// <summary>What the simulator reports on the worse side of a stretch that no single threshold explains.</summary>
    private EdgeWords CauseOf(Edge edge, List<PointPx> stretch)
    {
        if (PointKind.OutcomeOf(edge.Left) == PointKind.OutcomeOf(edge.Right))
        {
            return new("writes start to wait", "writes start to wait");
        }

        Cause CauseBeyond(LinePiece piece) =>
            trials.PointAt(Beside(piece.From, piece.To, -1)).Kind == edge.Right ? trials.LastCause().Cause : Cause.Recovered;
        var causes = Polyline.PiecesOf(stretch).TakeWhile(_ => !trials.IsExhausted)
            .CountBy(CauseBeyond).Where(cause => cause.Key != Cause.Recovered).OrderByDescending(cause => cause.Value);
        var words = causes.Select(cause => CauseWords.Of(cause.Key)).FirstOrDefault($"the replica is {PointKind.LabelOf(edge.Right)}");
        return new(words, words);
    }

    /// <summary>The point just to the left of a piece of an edge, or with a <paramref name="side"/> of −1 just to the right.</summary>
    private PointPx Beside(PointPx from, PointPx to, int side) => new PointPx((from.X + to.X) / 2, (from.Y + to.Y) / 2)
        .Moved(from.DirectionTo(to).Turned, side * Math.Max(_pixel, 1.5 / outlines.Cells));

    private Threshold? ThresholdOf(Edge edge, PointPx from, PointPx to)
    {
        var (left, right) = (trials.PointAt(Beside(from, to, 1)), trials.PointAt(Beside(from, to, -1)));
        if (left.Kind != edge.Left || right.Kind != edge.Right)
        {
            return null;
        }

        // A ratio that is stuck at 1 on both sides, as with a full device, draws no edge.
        static bool Crosses(double one, double other) => (one - 1) * (other - 1) <= 0 && Math.Abs(one - other) > 1e-4;
        bool Swaps(Threshold threshold, double factor) =>
            trials.KindAt(left.Place, threshold.Setting, factor) == right.Kind
            || trials.KindAt(right.Place, threshold.Setting, factor) == left.Kind;
        bool Moves(Threshold threshold) => Swaps(threshold, 1 / _nudge) || Swaps(threshold, _nudge);
        if (Array.Find(_formulas, one => Crosses(one.Ratio!(left), one.Ratio(right)) && Moves(one)) is { } formula)
        {
            return WithValue(formula, left);
        }

        // Wrong estimates, bursts and streamed copies all change what a version takes to be faster.
        if (PointKind.EndsCatchup(edge) && right.Outcome.Reason == Cause.CopyingFaster && Moves(_copyIsFaster))
        {
            return _copyIsFaster;
        }

        // Lowering a nearby limit brings in its own edge. So of several limits, only one that helps when it is raised is the cause.
        var limits = Array.FindAll(_limits, Moves);
        limits = limits.Length > 1 ? Array.FindAll(limits, one => trials.KindAt(right.Place, one.Setting, _nudge) == left.Kind) : limits;
        if (limits is not [var limit] || trials.IsExhausted)
        {
            return null;
        }

        if (limit.Setting != RetentionBytes || right.Outcome.Reason is not (Cause.StaleAddress or Cause.NotRetained)
            || !PointKind.EndsCatchup(edge))
        {
            return WithValue(limit, left);
        }

        // The replica goes on missing WAL until the primary finds it. After a short outage, that is most of the gap.
        // Otherwise the threshold is still the retention, although the formula leaves that wait out.
        return _formulas[0].Ratio!(right) >= 0.5 ? _formulas[0] : _foundLate;
    }

    private Threshold WithValue(Threshold threshold, MapPoint at)
    {
        var settings = at.Settings;
        if (threshold.Setting == ReservationTtl && settings.ReservationTtlS == settings.VolumeBytes / settings.RebuildRateBytesPerS)
        {
            // This is "auto", and its value can change along the edge.
            return threshold with { Label = _outlastsCopy.Label, Clause = _outlastsCopy.Clause };
        }

        if (threshold.Setting == ReservationTtl && trials.SpecOf(ReservationTtl) is AutoSpec { Unit: not null } multiple)
        {
            var limit = $"{NumberText.Plain(multiple.Times)} × copy time";
            return threshold with { Label = $"replay takes {limit}", Clause = $"the replay takes longer than {limit}" };
        }

        var value = axes.Contains(threshold.Setting)
            ? threshold.Setting.Key
            : MapAxis.Text(threshold.Setting.Field!.Value.Get(ref settings), threshold.Setting.Unit);
        return threshold with
        {
            Label = threshold.Label.Replace("#", value, StringComparison.Ordinal),
            Clause = threshold.Clause.Replace("#", value, StringComparison.Ordinal),
        };
    }

    /// <summary>A part of an edge that one threshold draws.</summary>
    private sealed record Stretch(Threshold Threshold, List<PointPx> Points);
}
