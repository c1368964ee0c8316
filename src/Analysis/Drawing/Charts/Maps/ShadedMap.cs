using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>A map whose cells show a share or a value as a shade. A cell whose colour is null stays empty.</summary>
internal sealed record ShadedMap(PlotArea Area, Func<int, int, string?> ColourOf) : IMapContent
{
    /// <summary>A name lies only on cells in which its outcome has this share.</summary>
    private const double _clearShare = 0.8;

    /// <summary>The regions are only room for names, so they need no fine edges.</summary>
    private const int _traceSteps = 64;

    /// <summary>See <see cref="StrandedSquare"/>.</summary>
    internal List<List<PointPx>> Squares { get; init; } = [];

    /// <summary>Only its names are drawn.</summary>
    internal TracedMap? Named { get; init; }

    /// <summary>Blends the three outcomes in each cell. Their names keep clear of <paramref name="lines"/>.</summary>
    internal static ShadedMap Of(OutcomeGrid cells, BoxPx box, params PointPx[][] lines)
    {
        int ClearKindAt(double x, double y)
        {
            var cell = cells[(int)(x * cells.X.CellCount), (int)(y * cells.Y.CellCount)];
            var isClear = OutcomeRegions.Commonest(cell) > _clearShare * cell.Total;
            return isClear ? (int)OutcomeRegions.Of(cell)!.Value : CountedOutlines.Blank;
        }

        var area = new PlotArea(box, cells.X, cells.Y);
        return new(area, (x, y) => BlendOf(cells[x, y]))
        {
            Squares = StrandedSquare.In(area, (x, y) => cells[x, y].ShareOf(OutcomeKind.NotRecovered)),
            Named = new(Outlines.Trace(_traceSteps, ClearKindAt), ClusterLooks.OfRegions, [], box, marks: lines),
        };
    }

    public void Draw(ICanvas canvas)
    {
        canvas.Cells(Area, ColourOf);
        if (Squares.Count > 0)
        {
            canvas.Region(Squares, DeckStyles.Harm);
        }

        Named?.DrawNames(canvas);
    }

    private static string? BlendOf(OutcomeCounts cell)
    {
        static int PercentOf(long part, long whole) => (int)Math.Round(100.0 * part / Math.Max(1, whole));
        var caughtUp = PercentOf(cell.CaughtUp, cell.CaughtUp + cell.Rebuilt);
        var recovered = Theme.Blend(OutcomeColours.CaughtUp, caughtUp, OutcomeColours.Rebuilt);
        return cell.Total == 0 ? null : Theme.Blend(OutcomeColours.Harm, PercentOf(cell.NotRecovered, cell.Total), recovered);
    }
}
