using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>Simulates one version on a <see cref="ChoicePlane"/>: as it is, forced to replay, and forced to copy. For one thread.</summary>
internal sealed class ChoiceTrials(ChoicePlane plane, ProtocolVersion version, CancellationToken stop)
{
    /// <summary>The budget of each of the three designs for one attempt. Events give the same map on every machine.</summary>
    private const long _mostEvents = 2_000_000;

    /// <summary>The cells' centres come first, and show early if even coarse edges would take too long.</summary>
    private const long _mostEventsOfCentres = _mostEvents / 4;

    /// <summary>The device draws an edge if one this many times as large lets the replica beyond it catch up.</summary>
    private const double _largerDevice = 2;

    /// <summary>Edges are accurate to one part in this many: the first that the budget allows.</summary>
    private static readonly int[] _resolutions = [512, 64];

    private readonly ClusterTrials _own = plane.TrialsOf(version, stop);
    private readonly ClusterTrials _replays = plane.TrialsOf(ReplayOrCopy.ForcedReplay(Design.Of(version)).AsVariant(), stop);
    private readonly ClusterTrials _copies = plane.TrialsOf(ReplayOrCopy.ForcedCopy(Design.Of(version)).AsVariant(), stop);

    private bool IsExhausted => _own.IsExhausted || _replays.IsExhausted || _copies.IsExhausted;

    /// <summary>Null if its trials take too many events.</summary>
    internal ChoicePanel? Trace()
    {
        Allow(_mostEventsOfCentres);
        var centres = new ChoicePoint[ChoicePlane.Columns * ChoicePlane.Rows];
        for (var cell = 0; cell < centres.Length && !IsExhausted; cell++)
        {
            var (x, y) = ChoicePlane.CentreOf(cell);
            centres[cell] = new(KindAt(x, y), TimeOf(in Run(_own, x, y)), ReplayS(x, y), CopyS(x, y));
        }

        return IsExhausted ? null : _resolutions.Select(cells => Trace(cells, centres)).FirstOrDefault(panel => panel is not null);
    }

    /// <summary>+∞ if the replica never recovers, and NaN if the trial was cut off.</summary>
    private static double TimeOf(in Outcome outcome) => PointKind.Of(in outcome) switch
    {
        PointKind.CutOff => double.NaN,
        PointKind.NotRecovered => double.PositiveInfinity,
        _ => double.IsNaN(outcome.RecoveryS) ? 0 : outcome.RecoveryS,
    };

    private static bool HasCopied(in Outcome outcome) => outcome.Path is RecoveryPath.Rebuild or RecoveryPath.CatchupThenRebuild;

    private void Allow(long events) => Array.ForEach([_own, _replays, _copies], trials => trials.Allow(events));

    private ChoicePanel? Trace(int cells, ChoicePoint[] centres)
    {
        Allow(_mostEvents);
        var outlines = Outlines.Trace(cells, KindAt);
        var panel = new ChoicePanel(version.Name, outlines, centres, [], []);
        if (version == ProtocolVersion.V2Recommended)
        {
            panel = panel with { BreakEven = TraceBreakEven(cells), FullDevice = FindFullDevice(outlines) };
        }

        return IsExhausted ? null : panel;
    }

    private ref readonly Outcome Run(ClusterTrials trials, double x, double y) =>
        ref trials.Run(plane.Across.ValueAt(x), plane.Up.ValueAt(y));

    /// <summary>A forced replay that ends in a copy has failed.</summary>
    private double ReplayS(double x, double y)
    {
        ref readonly var outcome = ref Run(_replays, x, y);
        return HasCopied(in outcome) ? double.PositiveInfinity : TimeOf(in outcome);
    }

    private double CopyS(double x, double y) => TimeOf(in Run(_copies, x, y));

    private int KindAt(double x, double y)
    {
        if (IsExhausted)
        {
            return ChoiceKind.CutOff;
        }

        ref readonly var own = ref Run(_own, x, y);
        var ownS = TimeOf(in own);
        if (double.IsPositiveInfinity(ownS))
        {
            return ChoiceKind.NeverRecovers;
        }

        // A choice competes with the way not taken. A replay that was given up for a copy competes with both.
        var replayS = HasCopied(in own) ? ReplayS(x, y) : double.PositiveInfinity;
        var copyS = own.Path == RecoveryPath.Rebuild ? double.PositiveInfinity : CopyS(x, y);
        if (double.IsNaN(ownS + replayS + copyS))
        {
            return ChoiceKind.CutOff;
        }

        if (Margins.InChoice.IsLonger(ownS, Math.Min(replayS, copyS)))
        {
            return replayS < copyS ? ChoiceKind.RebuildsTooSoon : ChoiceKind.ReplaysTooLong;
        }

        return HasCopied(in own) ? ChoiceKind.Rebuilds : ChoiceKind.CatchesUp;
    }

    /// <summary>Where the missed WAL equals the break-even gap.</summary>
    private List<List<PointPx>> TraceBreakEven(int cells)
    {
        var writesWait = plane.WritesWait;
        bool IsBeyond(MapPoint point)
        {
            var settings = writesWait ? point.Settings with { WriteRatePerS = 0 } : point.Settings;
            return point.MissedBytes > BreakEvenGap.BytesOf(settings.Under(ProtocolVersion.V2Recommended));
        }

        var sides = Outlines.Trace(cells, (x, y) => !IsExhausted && IsBeyond(_own.PointAt(new(x, y))) ? 1 : 0);
        return sides.Edges.ConvertAll(edge => edge.Points);
    }

    private List<List<PointPx>> FindFullDevice(Outlines outlines)
    {
        const double BeyondCells = 3;
        bool IsMovedByDevice(LinePiece piece)
        {
            var beyond = piece.To.Moved(piece.From.DirectionTo(piece.To).Turned, -BeyondCells / outlines.Cells);
            var withLarger = _own.KindAt(beyond, VolumeParameters.WalCapacityBytes, _largerDevice);
            return withLarger is { } kind && PointKind.OutcomeOf(kind) == OutcomeKind.CaughtUp
                && HasCopied(in Run(_own, beyond.X, beyond.Y));
        }

        var pieces = outlines.Edges.Where(edge => edge is { Left: ChoiceKind.CatchesUp, Right: ChoiceKind.Rebuilds })
            .SelectMany(edge => Polyline.PiecesOf(Polyline.Spaced(edge.Points, EdgeNamer.Step)));
        return Polyline.Joined(pieces.Where(piece => piece.From != piece.To && IsMovedByDevice(piece)));
    }
}
