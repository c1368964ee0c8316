namespace WalSweep.Analysis.Charts;

/// <summary>Two axes that fill a box, with few and large labels.</summary>
internal sealed class PictureAxes
{
    private const double _markPx = 4, _gapPx = 4, _topPx = 8, _rightPx = 10;

    /// <summary>Ticks are chosen as if their labels had this size. That keeps them few, unless a phone would be left with none.</summary>
    private const double _ownSize = DeckText.SizePx / Theme.NoteSizePx, _roomySize = 1.5 * _ownSize, _leastRoomyWidthPx = 450;

    private readonly ChartAxis _x, _y;
    private readonly BoxPx _box;
    private readonly List<Tick> _yTicks;

    internal PictureAxes(ChartAxis x, ChartAxis y, BoxPx box)
    {
        _x = x with { LabelSpacing = box.Width < _leastRoomyWidthPx ? _ownSize : _roomySize };
        _y = y with { LabelSpacing = _roomySize };
        _box = box;
        var heightPx = box.Height - _topPx - _markPx - (2 * DeckText.LinePx) - _gapPx;
        _yTicks = _y.TicksAlong(heightPx, isVertical: true);
        var labelsPx = _yTicks.Select(tick => DeckText.WidthPx(tick.Label)).DefaultIfEmpty().Max();
        var leftPx = DeckText.LinePx + _gapPx + labelsPx + _gapPx + _markPx;
        Area = new(new(box.X + leftPx, box.Y + _topPx, box.Width - leftPx - _rightPx, heightPx), x.Axis, y.Axis);
    }

    internal PlotArea Area { get; }

    internal void Draw(ICanvas canvas)
    {
        var plot = Area.Box;
        canvas.Line([new(plot.X, plot.Y), new(plot.X, plot.Bottom), new(plot.Right, plot.Bottom)], "edge");
        foreach (var tick in _yTicks.Where(tick => tick.Label.Length > 0))
        {
            var y = plot.Bottom - tick.AtPx;
            canvas.Line([new(plot.X - _markPx, y), new(plot.X, y)], "edge");
            DeckText.Draw(canvas, new(plot.X - _markPx - _gapPx, y), [tick.Label], DeckStyles.Plain, Anchor.End);
        }

        foreach (var tick in _x.TicksAlong(plot.Width, isVertical: false).Where(tick => tick.Label.Length > 0))
        {
            var x = plot.X + tick.AtPx;
            var halfPx = DeckText.WidthPx(tick.Label) / 2;
            canvas.Line([new(x, plot.Bottom), new(x, plot.Bottom + _markPx)], "edge");
            var middle = new PointPx(Math.Min(x, _box.Right - halfPx), plot.Bottom + _markPx + (DeckText.LinePx / 2) + 1);
            DeckText.Draw(canvas, middle, [tick.Label], DeckStyles.Plain, Anchor.Middle);
        }

        DeckText.Draw(canvas, new(plot.Middle.X, _box.Bottom - (DeckText.LinePx / 2)), [_x.Title], DeckStyles.Muted, Anchor.Middle);
        canvas.Text(new(_box.X + DeckText.SizePx - 2, plot.Middle.Y), _y.Title, DeckStyles.Muted, Anchor.Middle, turned: true);
    }
}
