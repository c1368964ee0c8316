using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A horizontal bar, in the units of its axis. Rows count from the top.</summary>
internal sealed record Bar(int Row, double From, double To, string Style)
{
    /// <summary>The interval of its end.</summary>
    internal Interval? Band { get; init; }

    internal string? Tooltip { get; init; }
}

/// <summary>Bars along an axis. Each row is one unit of the vertical axis.</summary>
internal sealed record BarPicture(Panel Panel, double RowPx, IReadOnlyList<Bar> Bars) : IPicture
{
    /// <summary>The share of its row that a bar fills.</summary>
    internal double Thickness { get; init; } = 0.8;

    /// <summary>The least length of a bar.</summary>
    internal double ShortestPx { get; init; } = 1.5;

    /// <summary>The texts above the rows' bars.</summary>
    internal IReadOnlyList<string> Labels { get; init; } = [];

    public string Description { get; init; } = Panel.Heading;

    public double Draw(ICanvas canvas, Room room)
    {
        var area = Panel.AreaIn(room, RowPx * Panel.Y.Axis.Max);
        return Panel.Draw(canvas, area.Box, () => DrawBars(canvas, area));
    }

    private void DrawBars(ICanvas canvas, PlotArea area)
    {
        double MiddleOf(int row) => area.YOf(area.Y.Max - row - 0.5);
        var heightPx = Thickness * area.Box.Height / area.Y.Max;
        foreach (var bar in Bars)
        {
            var (left, right) = (area.XOf(bar.From), area.XOf(Math.Min(bar.To, area.X.Max)));
            var box = new BoxPx(left, MiddleOf(bar.Row) - (heightPx / 2), Math.Max(ShortestPx, right - left), heightPx);
            canvas.Rectangle(box, bar.Style, bar.Tooltip);
            if (bar.Band is var (low, high))
            {
                canvas.LevelLine(area.XOf(low), area.XOf(high), box.Middle.Y, Theme.BandStyle);
            }
        }

        foreach (var (row, label) in Labels.Index())
        {
            TextStyle.Label.Draw(canvas, new(area.Box.X + 4, MiddleOf(row) - heightPx - 3), label);
        }
    }
}
