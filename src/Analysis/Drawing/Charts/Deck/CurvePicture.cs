using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>A labelled dot on a curve. A good one is what the title advises.</summary>
internal sealed record CurveDot(double X, double Y, string Label, bool IsGood = false);

/// <summary>One curve with labelled dots.</summary>
internal sealed record CurvePicture(ChartAxis X, ChartAxis Y, List<(double X, double Y)> Points, List<CurveDot> Dots) : IPicture
{
    private const double _dotRadiusPx = 6;

    /// <summary>A wider label would find no room beside a slope.</summary>
    private const double _mostLabelShare = 0.6;
    private const int _cornersOfDot = 16;

    /// <summary>The height of a level line to compare the curve with, and its label. Null for none.</summary>
    internal (double Y, string Label)? Level { get; init; }

    public string Description => $"{Y.Title} over {AxisText.Span(X.Axis)}. "
        + $"{string.Join("; ", Dots.Select(dot => dot.Label).Append(Level?.Label).OfType<string>())}.";

    public double HeightPx => 280;

    public void Draw(ICanvas canvas, BoxPx box)
    {
        var axes = new PictureAxes(X, Y, box);
        var (area, plot) = (axes.Area, axes.Area.Box);
        var room = new LabelRoom(plot);
        void DrawLine(List<PointPx> line, string style)
        {
            canvas.Line([.. line], style);
            room.Avoid(line);
        }

        void Label(PointPx near, string text, string style, Func<BoxPx, bool>? isAllowed)
        {
            var lines = DeckText.Wrap(text, _mostLabelShare * plot.Width, mostLines: 2, isBold: true);
            var widthPx = lines.Max(line => DeckText.WidthPx(line, isBold: true));
            if (room.TakeNear(near, widthPx, lines.Count * DeckText.LinePx, reachPx: plot.Width, isAllowed) is { } place)
            {
                DeckText.Draw(canvas, place.Middle, lines, style, Anchor.Middle);
            }
        }

        axes.Draw(canvas);
        if (Level is { } level)
        {
            DrawLine([new(plot.X, area.YOf(level.Y)), new(plot.Right, area.YOf(level.Y))], DeckStyles.GoodCurve);
        }

        DrawLine(Points.ConvertAll(point => new PointPx(area.XOf(point.X), area.YOf(point.Y))), DeckStyles.Curve);
        var middles = Dots.ConvertAll(dot => new PointPx(area.XOf(dot.X), area.YOf(dot.Y)));
        foreach (var (dot, middle) in Dots.Zip(middles))
        {
            canvas.Region([Circle(middle)], dot.IsGood ? DeckStyles.GoodDot : DeckStyles.Dot);
            room.Avoid(BoxPx.Around(middle, 2 * _dotRadiusPx));
        }

        if (Level is not { } labelled)
        {
            foreach (var (dot, middle) in Dots.Zip(middles).OrderBy(pair => !pair.First.IsGood))
            {
                Label(middle, dot.Label, dot.IsGood ? DeckStyles.GoodText : DeckStyles.Plain, isAllowed: null);
            }

            return;
        }

        // Each label stays on its own side of the level line, if that side has room.
        var levelPx = area.YOf(labelled.Y);
        var hasRoomBelow = plot.Bottom - levelPx > DeckText.LinePx + DeckText.SizePx;
        Label(new(plot.X, levelPx), labelled.Label, DeckStyles.GoodText, place => !hasRoomBelow || place.Y > levelPx);
        foreach (var (dot, middle) in Dots.Zip(middles))
        {
            var isAbove = middle.Y < levelPx + _dotRadiusPx;
            Label(middle, dot.Label, DeckStyles.BlueText, place => !isAbove || place.Y < levelPx);
        }
    }

    /// <summary>It turns a vector step by step, because sines differ in their last bit between machines.</summary>
    private static List<PointPx> Circle(PointPx middle)
    {
        const double Cosine = 0.9238795325112867, Sine = 0.3826834323650898;
        List<PointPx> corners = [];
        for (var way = new PointPx(1, 0); corners.Count < _cornersOfDot; way = default(PointPx).Moved(way, Cosine).Moved(way.Turned, Sine))
        {
            corners.Add(middle.Moved(way, _dotRadiusPx));
        }

        return corners;
    }
}
