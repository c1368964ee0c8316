using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>One value of a limit.</summary>
/// <param name="At">Its place on a logarithmic axis.</param>
/// <param name="TooSoon">The share that rebuilds too soon.</param>
/// <param name="TooLong">The share that replays too long.</param>
/// <param name="Texts">One for each row below the plot.</param>
internal sealed record LatePoint(double At, double TooSoon, double TooLong, string[] Texts)
{
    internal double Late => TooSoon + TooLong;
}

/// <summary>The values that share an axis, in ascending order. The heading may be empty.</summary>
internal sealed record LatePanel(string Heading, List<LatePoint> Points)
{
    internal IReadOnlyList<CurveDot> Dots { get; init; } = [];

    internal IReadOnlyList<Guide> Guides { get; init; } = [];
}

/// <summary>
/// The two ways to recover late, stacked over the values of a limit. The panels share their vertical axis. Below each are rows of text for
/// the values that have room: the value itself, and what it costs.
/// </summary>
internal sealed record LatePicture(string[] Rows, List<LatePanel> Panels) : IPicture
{
    private const double _headingPx = 20, _betweenPanelsPx = 18, _betweenTextsPx = 10, _markPx = 4, _overhangPx = 8;
    private const double _ownHeightPx = 230, _panelPx = 370;

    /// <summary>The axis goes this many times beyond the largest share, to leave room for labels.</summary>
    private const double _roomAbove = 1.15;

    /// <summary>An area is named in the first panel in which it has this share of the height.</summary>
    private const double _leastNamedShare = 0.04;

    private static readonly double[] _tops = [0.04, 0.1, 0.2, 0.4, 0.6, 0.8, 1];

    public string Description => string.Join(' ', Panels.Select(Describe));

    /// <summary>How many other pictures share its slide, each as wide as a panel.</summary>
    internal int Neighbours { get; init; }

    public double LeastWidthPx => (Panels.Count + Neighbours) * _panelPx;

    private double RowsPx => Rows.Length * DeckStyles.LinePx;

    public double Draw(ICanvas canvas, Room room)
    {
        var leftPx = _overhangPx + _betweenTextsPx + Rows.Max(DeckStyles.Plain.WidthPx);
        var isStacked = room.IsNarrow;
        var across = isStacked ? 1 : Panels.Count;
        var widthPx = (room.Width - leftPx - ((across - 1) * _betweenPanelsPx)) / across;
        var (y, bottomPx) = (room.Y, room.Y);
        foreach (var (index, panel) in Panels.Index())
        {
            var column = index % across;
            var x = room.X + leftPx + (column * (widthPx + _betweenPanelsPx));
            var axisPx = column == 0 ? leftPx : 0;
            y = column == 0 && index > 0 ? bottomPx + _betweenTextsPx : y;
            bottomPx = DrawPanel(canvas, panel, new(x - axisPx, y, widthPx + axisPx, room.Height ?? (_ownHeightPx + RowsPx)), axisPx);
        }

        return bottomPx;
    }

    private static ChartAxis AxisAcross(LatePanel panel)
    {
        var places = panel.Points.Select(point => point.At).Concat(panel.Guides.Where(guide => guide.IsUpright).Select(guide => guide.At));
        var (least, most) = (places.Min(), places.Max());
        return new ChartAxis(new Axis("value", "value", AxisUnit.None, AxisScale.Logarithmic, least, Math.Max(most, 2 * least), 1)).Bare();
    }

    private ChartAxis AxisUp()
    {
        var levels = Panels.SelectMany(panel => panel.Guides).Where(guide => !guide.IsUpright).Select(guide => guide.At);
        var most = Panels.SelectMany(panel => panel.Points).Select(point => point.Late).Concat(levels).Max();
        var top = _tops.FirstOrDefault(one => one >= _roomAbove * most, 1);
        return new(new Axis("late", "late", AxisUnit.None, AxisScale.Linear, 0, Math.Max(top, _roomAbove * most), 1))
        {
            Title = "recover late",
            LabelOf = null,
            OwnTicks = Array.ConvertAll([0, top / 2, top], at => (at, NumberText.ExactPercent(at))),
        };
    }

    /// <summary><paramref name="axisPx"/> is the room for the vertical axis and the names of the rows; 0 if a neighbour has them.</summary>
    private double DrawPanel(ICanvas canvas, LatePanel panel, Room room, double axisPx)
    {
        var up = AxisUp();
        var axes = new Panel(AxisAcross(panel), axisPx > 0 ? up : up.Bare()) { IsLarge = true, LeastLeftPx = axisPx };
        var headingPx = panel.Heading.Length > 0 ? _headingPx : 0;
        var forPlot = room.Below(room.Y + headingPx);
        forPlot = forPlot with { Height = forPlot.Height - RowsPx + DeckStyles.LinePx };
        var area = axes.AreaIn(forPlot, ownHeightPx: 0);
        DeckStyles.Strong.Draw(canvas, new(area.Box.Middle.X, room.Y + (_headingPx / 2)), panel.Heading, Anchor.Middle);

        CurveArea AreaOf(string name, string style, Func<LatePoint, double> upTo, Func<LatePoint, double> thickness)
        {
            var thickest = panel.Points.MaxBy(thickness)!;
            var leastNamed = _leastNamedShare * up.Axis.Max;
            var label = panel == Panels.Find(one => one.Points.Max(thickness) >= leastNamed) ? name : "";
            var top = panel.Points.ConvertAll(point => new ChartPoint(point.At, upTo(point)));
            return new(top, style, label, LabelNear: new(thickest.At, thickest.Late));
        }

        CurveArea[] areas =
        [
            AreaOf("rebuilds too soon", DeckStyles.TooSoon, point => point.Late, point => point.TooSoon),
            AreaOf("replays too long", DeckStyles.TooLong, point => point.TooLong, point => point.TooLong),
        ];
        new CurvePicture(axes, []) { Areas = areas, Dots = panel.Dots, Guides = panel.Guides }.Draw(canvas, forPlot);
        return DrawRows(canvas, panel, area, namesAtPx: axisPx > 0 ? room.X : null);
    }

    /// <summary>The marked values come first, then the two ends, and then every other that fits.</summary>
    private double DrawRows(ICanvas canvas, LatePanel panel, PlotArea area, double? namesAtPx)
    {
        var topPx = area.Box.Bottom + _markPx + 1;
        double MiddleOf(int row) => topPx + ((row + 0.5) * DeckStyles.LinePx);
        foreach (var (row, name) in namesAtPx is null ? [] : Rows.Index())
        {
            DeckStyles.Muted.Draw(canvas, new(namesAtPx!.Value, MiddleOf(row)), name);
        }

        var marked = panel.Dots.SelectMany(dot => panel.Points.Where(point => point.At == dot.X));
        List<BoxPx> taken = [];
        foreach (var point in marked.Union([panel.Points[0], panel.Points[^1]]).Union(panel.Points))
        {
            var (atPx, widthPx) = (area.XOf(point.At), point.Texts.Max(DeckStyles.Plain.WidthPx));
            var leftPx = Math.Max(area.Box.X - _overhangPx, Math.Min(atPx - (widthPx / 2), area.Box.Right + _overhangPx - widthPx));
            var box = new BoxPx(leftPx, topPx, widthPx, RowsPx);
            if (taken.Exists(box.Grown(_betweenTextsPx).Overlaps))
            {
                continue;
            }

            taken.Add(box);
            canvas.UprightLine(atPx, area.Box.Bottom, area.Box.Bottom + _markPx, "edge");
            foreach (var (row, text) in point.Texts.Index())
            {
                (row == 0 ? DeckStyles.Plain : DeckStyles.Muted).Draw(canvas, new(box.Middle.X, MiddleOf(row)), text, Anchor.Middle);
            }
        }

        return topPx + RowsPx;
    }

    private string Describe(LatePanel panel)
    {
        var points = panel.Points.Select(point => $"{point.Texts[0]} {NumberText.Percent(point.Late)}");
        return $"The share that recovers late, by {Rows[0]}: {string.Join(", ", points)}.";
    }
}
