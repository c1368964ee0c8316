using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Charts;

/// <summary>A horizontal bar of a <see cref="Chart"/>. Rows count from the top, and each is one unit of the vertical axis.</summary>
internal sealed record Bar(double Row, double From, double To, string Style)
{
    private const double _narrowestPx = 1.5;

    /// <summary>The share of its row that it fills.</summary>
    internal double Thickness { get; init; } = 0.8;

    /// <summary>Whether it may be too short to see. Other bars get a least length.</summary>
    internal bool IsToScale { get; init; }

    /// <summary>The interval of its end.</summary>
    internal Interval? Band { get; init; }

    internal string? Tooltip { get; init; }

    /// <summary>Lines of small text, on slides only. The first is above the bar, and the others are below it.</summary>
    internal IReadOnlyList<(string Text, string Style)> Notes { get; init; } = [];

    internal void Draw(ICanvas canvas, PlotArea area)
    {
        var (middle, heightPx) = (area.YOf(area.Y.Max - Row - 0.5), Thickness * area.Box.Height / area.Y.Max);
        var (left, right) = (area.XOf(From), area.XOf(Math.Min(To, area.X.Max)));
        var box = new BoxPx(left, middle - (heightPx / 2), Math.Max(IsToScale ? 0 : _narrowestPx, right - left), heightPx);
        canvas.Rectangle(box, Style, Tooltip);
        if (Band is var (low, high))
        {
            canvas.Line([new(area.XOf(low), middle), new(area.XOf(high), middle)], Theme.BandStyle);
        }
    }
}
