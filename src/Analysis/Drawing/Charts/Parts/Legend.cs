namespace WalSweep.Analysis.Charts;

/// <summary>Items in a line, which wraps if it is too long.</summary>
internal sealed class Legend(params IEnumerable<LegendItem> items)
{
    private const double _sampleHeightPx = 12, _sampleGapPx = 6, _itemGapPx = 16, _lineGapPx = 5;
    private const int _mostTextLines = 4;

    private readonly List<LegendItem> _items = [.. items];

    internal TextStyle Style { get; init; } = TextStyle.Detail;

    internal double HeightAt(double widthPx) => Place(widthPx).Select(placed => placed.Box.Bottom).DefaultIfEmpty().Max();

    /// <summary>Returns where the legend ends.</summary>
    internal double Draw(ICanvas canvas, Room room)
    {
        foreach (var (item, text, box) in Place(room.Width))
        {
            var (left, top) = (room.X + box.X, room.Y + box.Y + (_lineGapPx / 2));
            canvas.BeginGroup("item", item.Version);
            item.DrawSample(canvas, new(left, top + ((text.Style.LinePx - _sampleHeightPx) / 2), item.SampleWidthPx, _sampleHeightPx));
            text.Draw(canvas, left + IndentOf(item), top);
            canvas.EndGroup();
        }

        return room.Y + HeightAt(room.Width);
    }

    private static double IndentOf(LegendItem item) => item.SampleWidthPx > 0 ? item.SampleWidthPx + _sampleGapPx : 0;

    private IEnumerable<(LegendItem Item, TextBlock Text, BoxPx Box)> Place(double widthPx)
    {
        var (next, bottomPx) = (default(PointPx), 0.0);
        foreach (var item in _items)
        {
            var text = Style.Wrap(item.Text, widthPx - IndentOf(item), _mostTextLines);
            var itemPx = IndentOf(item) + text.WidthPx;
            var at = next.X + itemPx > widthPx ? new(0, bottomPx) : next;
            var box = new BoxPx(at.X, at.Y, itemPx, text.HeightPx + _lineGapPx);
            yield return (item, text, box);
            next = new(box.Right + _itemGapPx, box.Y);
            bottomPx = Math.Max(bottomPx, box.Bottom);
        }
    }
}

/// <summary>An item of a legend: any text, and a sample to its left. <c>SampleWidthPx</c> is 0 if there is no sample.</summary>
internal sealed record LegendItem(string Text, double SampleWidthPx, Action<ICanvas, BoxPx> DrawSample)
{
    internal const double LineWidthPx = 26, SwatchWidthPx = 14;

    /// <summary>A page hides the item together with this version; null for none.</summary>
    internal string? Version { get; init; }

    internal static LegendItem Note(string text) => new(text, 0, (_, _) => { });

    internal static LegendItem OfArea(string text, string style) => new(text, SwatchWidthPx, (canvas, sample) =>
    {
        canvas.Rectangle(sample, style);
        canvas.Outline(sample, "frame");
    });
}
