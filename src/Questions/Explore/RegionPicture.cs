using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Questions.Explore;

/// <summary>
/// The colours, marks and names inside one panel of outcomes, for <c>explore</c>. A cell blends caught up and rebuilt.
/// If <c>Subject</c> is "never recovers", all cells are plain, so that only the marks show.
/// </summary>
internal sealed record RegionPicture(OutcomeGrid Cells, BoxPx Box, OutcomeKind Subject)
{
    /// <summary>Indexes of <see cref="Looks"/>. The blends lie between the first two.</summary>
    internal const int Rebuilt = 0, CaughtUp = 20, Plain = 21;

    private const int _stepsAcross = 6;
    private const double _insetPx = 6;

    /// <summary>A name goes where its outcome has the first share, or failing that the second.</summary>
    private static readonly double[] _leastNamedShares = [0.85, 0.6];

    internal static IReadOnlyList<RegionLook> Looks { get; } =
    [
        .. Enumerable.Range(Rebuilt, CaughtUp + 1).Select(Blend),
        new("recovered", "recovered", Palette.GridLine(isDark: false)),
    ];

    internal PlotArea Area => new(Box, Cells.X, Cells.Y);

    internal IEnumerable<RegionLook> Legend => Subject == OutcomeKind.NotRecovered ? [Looks[Plain]] : [Looks[CaughtUp], Looks[Rebuilt]];

    internal string StrandedLegend => StrandedSquare.LabelOf(hasSpecks: Subject == OutcomeKind.NotRecovered);

    internal List<List<PointPx>> Stranded()
    {
        var large = Cells.WithLargeCells();
        var hasSpecks = Subject == OutcomeKind.NotRecovered;
        return StrandedSquare.In(new(Box, large.X, large.Y), (x, y) => large[x, y].ShareOf(OutcomeKind.NotRecovered), hasSpecks);
    }

    /// <summary>An index of <see cref="Looks"/>; null for a cell without scenarios. A cell in which nothing recovers is plain.</summary>
    internal int? KindAt(int column, int row)
    {
        var cell = Cells[column, row];
        if (cell.Total == 0)
        {
            return null;
        }

        var recovered = cell.CaughtUp + cell.Rebuilt;
        return Subject == OutcomeKind.NotRecovered || recovered == 0
            ? Plain : (int)Math.Round(CaughtUp * ((double)cell.CaughtUp / recovered));
    }

    /// <summary>Adds each region's name, as near its usual corner as there is room.</summary>
    internal void NameRegions(MapLabels labels)
    {
        if (Subject != OutcomeKind.NotRecovered)
        {
            labels.Add(Place(new("catches up", default, new(1, 0), CaughtUp, IsOfEdge: false, MapLabel.UsualPx), labels));
            labels.Add(Place(new("rebuilds", default, new(1, 0), Rebuilt, IsOfEdge: false, MapLabel.UsualPx), labels));
        }
    }

    private static RegionLook Blend(int step)
    {
        var colour = Theme.Blend(OutcomeColours.CaughtUp, 100 * step / CaughtUp, OutcomeColours.Rebuilt);
        return new(FormattableString.Invariant($"blend{step}"), step == CaughtUp ? "caught up" : "rebuilt", colour);
    }

    private MapLabel[]? Place(MapLabel name, MapLabels labels)
    {
        foreach (var leastShare in _leastNamedShares)
        {
            foreach (var box in PlacesFor(name))
            {
                var under = Under(box);
                var count = name.Kind == CaughtUp ? under.CaughtUp : under.Rebuilt;
                if (count > leastShare * under.Total && labels.IsFree([name], box.Middle))
                {
                    return [name with { Middle = box.Middle }];
                }
            }
        }

        return null;
    }

    /// <summary>"Catches up" starts from the lower left corner, and "rebuilds" from the upper right.</summary>
    private IEnumerable<BoxPx> PlacesFor(MapLabel name)
    {
        const double HeightPx = MapLabel.UsualPx + 1;
        const int Places = (_stepsAcross + 1) * (_stepsAcross + 1);
        var room = Box.Grown(-_insetPx);
        var fits = name.WidthPx <= room.Width && room.Height >= HeightPx;
        for (var place = 0; fits && place < Places; place++)
        {
            var (across, up) = Math.DivRem(name.Kind == CaughtUp ? place : Places - 1 - place, _stepsAcross + 1);
            var left = room.X + ((room.Width - name.WidthPx) * across / _stepsAcross);
            var bottom = room.Bottom - ((room.Height - HeightPx) * up / _stepsAcross);
            yield return new(left, bottom - HeightPx, name.WidthPx, HeightPx);
        }
    }

    /// <summary>It is empty if a cell there has no scenarios, because white text would vanish on it.</summary>
    private OutcomeCounts Under(BoxPx box)
    {
        int ColumnAt(double x) => (int)((x - Box.X) / Box.Width * Cells.X.CellCount);
        int RowAt(double y) => (int)((Box.Bottom - y) / Box.Height * Cells.Y.CellCount);
        var (left, right) = (ColumnAt(box.X), ColumnAt(box.Right) + 1);
        var (low, high) = (RowAt(box.Bottom), RowAt(box.Y) + 1);
        bool HasGap(int column) => Enumerable.Range(low, high - low).Any(row => Cells[column, row].Total == 0);
        return Enumerable.Range(left, right - left).Any(HasGap) ? default : Cells.Within(left, right, low, high);
    }
}
