using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>Rows of the report's map, with a panel for each version. Several rows are each named after their retention.</summary>
internal sealed record OutcomeMap(List<RetentionRow> Rows) : IPicture
{
    /// <summary>The height of a panel: of a single row, of one among several, and on a phone.</summary>
    private const double _alonePx = 240, _amongRowsPx = 172, _narrowPx = 112, _leastHeightPx = 110;

    /// <summary>The labels of the ticks at both ends of a panel reach into the gap between two.</summary>
    private const double _gapPx = 28, _narrowGapPx = 22, _belowHeadingPx = 5, _betweenRowsPx = 12;

    private const int _mostBesideOnPhone = 3;

    /// <summary>What a page shows where the reader points at a panel.</summary>
    internal Func<RetentionRow, RegionPanel, CellGrid?> TextsOf { get; init; } = (_, _) => null;

    /// <inheritdoc cref="RegionMap.OwnLines"/>
    internal List<List<PointPx>> OwnLines { get; init; } = [];

    /// <summary>A slide's text still has its least size at this width.</summary>
    public double LeastWidthPx => 750;

    public string Description
    {
        get
        {
            static string Describe(RegionPanel panel) => $"{panel.Version.Label}: "
                + string.Join(", ", panel.Regions.Select(OutcomeRegions.NameOf))
                + string.Concat(panel.Edges.Select(edge => $"; edge \"{edge.Label}\"").Distinct());
            static string DescribeRow(RetentionRow row) =>
                (row.Retention is null ? "" : $"With {row.Retention.Words}. ") + string.Join(". ", row.Panels.Select(Describe));
            return $"A map over {AxisText.Span(Cells.X)} and {AxisText.Span(Cells.Y)}. {string.Join(". ", Rows.Select(DescribeRow))}.";
        }
    }

    private OutcomeGrid Cells => Rows[0].Panels[0].Cells;

    /// <summary>An axis's name, in the words of the edges.</summary>
    internal static string NameOf(Axis axis) => axis.Column switch
    {
        _ when axis.Column == VolumeParameters.RetentionBytes.Column => "retention",
        _ when axis.Column == VolumeParameters.CatchupRate.Column => "replay rate",
        _ => axis.Label,
    };

    public double Draw(ICanvas canvas, Room room)
    {
        // What has no room for its label on the map is named in a legend above it. On a slide, that takes room from the map.
        var (legendPx, placed) = (0.0, Place(room));
        var labels = new RegionLabels(placed, OwnLines, room.IsNarrow);
        while (labels.Legend.HeightAt(room.Width) > legendPx)
        {
            legendPx = labels.Legend.HeightAt(room.Width);
            placed = Place(room.Below(room.Y + legendPx + _betweenRowsPx));
            labels = new(placed, OwnLines, room.IsNarrow);
        }

        labels.Legend.Draw(canvas, room);
        var bottomPx = room.Y;
        foreach (var (index, one) in placed.Index())
        {
            var box = one.Area.Box;
            one.RowHeading?.Draw(canvas, room.X, one.TopPx);
            one.Heading.Draw(canvas, box.X, box.Y - _belowHeadingPx - one.Heading.HeightPx);
            bottomPx = (one.Axes with { Texts = TextsOf(one.Row, one.Panel) }).Draw(canvas, box, () => labels.Draw(canvas, index));
        }

        return bottomPx;
    }

    /// <summary>On a phone, four versions take two lines of panels.</summary>
    private List<PlacedPanel> Place(Room room)
    {
        var count = Rows[0].Panels.Count;
        var beside = room.IsNarrow && count > _mostBesideOnPhone ? 2 : count;
        var (x, y) = (new ChartAxis(Cells.X) { Title = NameOf(Cells.X) }, new ChartAxis(Cells.Y) { Title = NameOf(Cells.Y) });
        var axes = new Panel(x, y) { IsLarge = !room.IsNarrow, HasNeighbours = true };
        var style = room.IsNarrow ? TextStyle.Strong : DeckStyles.Strong;
        var ownHeightPx = Rows.Count == 1 ? _alonePx : _amongRowsPx;
        var heightPx = room.IsNarrow && count > 1 ? _narrowPx : ownHeightPx;
        var gapPx = room.IsNarrow ? _narrowGapPx : _gapPx;
        double WidthAt(double leftPx) => (room.Width - leftPx - Panel.RightPx - ((beside - 1) * gapPx)) / beside;
        TextBlock HeadingOf(RegionPanel panel, double leftPx) =>
            style.Wrap(panel.Version.Label, WidthAt(leftPx) + Panel.RightPx, mostLines: 3);
        double HeadingPx(double leftPx) => Rows[0].Panels.Max(panel => HeadingOf(panel, leftPx).HeightPx) + _belowHeadingPx;
        if (room.Height is { } roomPx)
        {
            heightPx = Math.Max(_leastHeightPx, roomPx - HeadingPx(axes.LeftPx(heightPx)) - axes.BelowPx - 1);
        }

        var (leftPx, topPx) = (axes.LeftPx(heightPx), room.Y);
        List<PlacedPanel> placed = [];
        foreach (var row in Rows)
        {
            var named = Rows.Count > 1 && row.Retention is { } range ? $"With {range.Words}" : null;
            var rowHeading = named is null ? null : style.In(Theme.Muted).Wrap(named, room.Width, mostLines: 1);
            foreach (var line in row.Panels.Chunk(beside))
            {
                var plotPx = topPx + (rowHeading is null ? 0 : rowHeading.HeightPx + _belowHeadingPx) + HeadingPx(leftPx);
                var isLast = row == Rows[^1] && line[^1] == row.Panels[^1];
                var lineAxes = isLast ? axes : axes with { X = x with { Title = "" } };
                foreach (var (column, panel) in line.Index())
                {
                    var box = new BoxPx(room.X + leftPx + (column * (WidthAt(leftPx) + gapPx)), plotPx, WidthAt(leftPx), heightPx);
                    var own = column == 0 ? lineAxes : lineAxes with { Y = y.Bare() };
                    placed.Add(new(row, panel, new(box, panel.Cells.X, panel.Cells.Y), own, HeadingOf(panel, leftPx))
                    {
                        TopPx = topPx,
                        RowHeading = column == 0 ? rowHeading : null,
                    });
                }

                (topPx, rowHeading) = (plotPx + heightPx + lineAxes.BelowPx + _betweenRowsPx, null);
            }
        }

        return placed;
    }
}

/// <summary>A panel of the report's map at its place in a picture.</summary>
internal sealed record PlacedPanel(RetentionRow Row, RegionPanel Panel, PlotArea Area, Panel Axes, TextBlock Heading)
{
    /// <summary>Only the first panel of a row among several has one.</summary>
    internal TextBlock? RowHeading { get; init; }

    /// <summary>Where the headings above it begin.</summary>
    internal double TopPx { get; init; }

    /// <summary>A line whose points are fractions of the axes, in pixels.</summary>
    internal List<PointPx> InPixels(List<PointPx> line)
    {
        var box = Area.Box;
        PointPx PointOf(PointPx at) =>
            new(box.X + (Math.Clamp(at.X, 0, 1) * box.Width), box.Bottom - (Math.Clamp(at.Y, 0, 1) * box.Height));
        return Polyline.Simplified([.. line.Select(PointOf)], 0.1);
    }
}
