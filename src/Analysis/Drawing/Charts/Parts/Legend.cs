using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The legend of a figure: lines of items, wrapped if too long.</summary>
internal sealed class Legend(IReadOnlyList<IReadOnlyList<LegendItem>> lines, double widthPx)
{
    private const double _sampleHeightPx = 12;
    private const double _sampleGapPx = 6;
    private const double _itemGapPx = 16;
    private const double _lineStepPx = 20;
    private const int _mostTextLines = 4;
    private readonly List<PlacedItem> _placed = [.. Place(lines, widthPx)];

    internal double HeightPx => _placed.Count == 0 ? 0 : _placed.Max(placed => placed.At.Y + placed.HeightPx);

    internal void Draw(ICanvas canvas, double topPx)
    {
        canvas.BeginGroup("legend");
        foreach (var (item, at, lines, _, _) in _placed)
        {
            canvas.BeginGroup("item", item.Version);
            var (left, top) = (Figure.MarginPx + at.X, topPx + at.Y);
            if (item.SampleWidthPx > 0)
            {
                item.DrawSample(canvas, new BoxPx(left, top, item.SampleWidthPx, _sampleHeightPx));
            }

            foreach (var (text, style, x, y) in lines)
            {
                canvas.Text(new PointPx(left + x, top + y), text, style);
            }

            canvas.EndGroup();
        }

        canvas.EndGroup();
    }

    private static IEnumerable<PlacedItem> Place(IReadOnlyList<IReadOnlyList<LegendItem>> lines, double widthPx)
    {
        double y = 0;
        foreach (var line in lines.Where(line => line.Count > 0))
        {
            double x = 0, height = 0;
            foreach (var item in line)
            {
                var placed = PlacedItem.Of(item, widthPx);
                if (x > 0 && x + placed.WidthPx > widthPx)
                {
                    (x, y, height) = (0, y + height, 0);
                }

                yield return placed with { At = new PointPx(x, y) };
                (x, height) = (x + placed.WidthPx + _itemGapPx, Math.Max(height, placed.HeightPx));
            }

            y += height;
        }
    }

    private sealed record TextLine(string Text, string Style, double X, double Y);

    /// <summary>An item with its text lines positioned beside the sample.</summary>
    private sealed record PlacedItem(LegendItem Item, PointPx At, List<TextLine> Lines, double WidthPx, double HeightPx)
    {
        internal static PlacedItem Of(LegendItem item, double widthPx)
        {
            var (left, isBold) = (item.SampleWidthPx > 0 ? item.SampleWidthPx + _sampleGapPx : 0, item.Remark.Length > 0);
            var textPx = isBold ? Theme.DetailSizePx * DisplayText.BoldFactor : Theme.DetailSizePx;
            var text = DisplayText.Wrap(DisplayText.Clean(item.Text), widthPx - left, textPx, _mostTextLines);
            var width = text.Count == 0 ? 0 : text.Max(line => DisplayText.WidthPx(line, textPx));
            List<TextLine> lines =
                [.. text.Select((line, index) => new TextLine(line, isBold ? "strong" : "detail", left, 10 + (index * Figure.NoteStepPx)))];
            if (text.Count == 1 && left + width + _itemGapPx + DisplayText.WidthPx(item.Remark, Theme.NoteSizePx) <= widthPx)
            {
                lines.Add(new(item.Remark, "note", left + width + _itemGapPx, 10));
            }
            else
            {
                lines.AddRange(DisplayText.Wrap(item.Remark, widthPx - left, Theme.NoteSizePx, _mostTextLines)
                    .Select((line, index) => new TextLine(line, "note", left, 10 + ((text.Count + index) * Figure.NoteStepPx))));
            }

            var bottom = lines.Count == 0 ? 10 : lines.Max(line => line.Y);
            return new PlacedItem(item, default, lines, isBold ? widthPx : left + width, bottom - 10 + _lineStepPx);
        }
    }
}

/// <summary>An item of a legend: any text, and a sample to its left. <c>SampleWidthPx</c> is 0 if there is no sample.</summary>
internal sealed record LegendItem(string Text, double SampleWidthPx, Action<ICanvas, BoxPx> DrawSample)
{
    internal const double LineWidthPx = 32;
    private const double _swatchWidthPx = 14;

    /// <summary>A page hides the item together with this version; null for none.</summary>
    internal string? Version { get; init; }

    /// <summary>Optional details in smaller type, beside or below the text, which is then bold.</summary>
    internal string Remark { get; init; } = "";

    internal static LegendItem Note(string text) => new(text, 0, (_, _) => { });

    internal static LegendItem OfArea(string text, string style) => OfAreas(text, [style], _swatchWidthPx);

    /// <summary>A bar of styles side by side, such as the shades of a colour.</summary>
    internal static LegendItem OfAreas(string text, IReadOnlyList<string> styles, double widthPx = LineWidthPx) =>
        new(text, widthPx, (canvas, sample) =>
    {
        var width = sample.Width / styles.Count;
        canvas.BeginGroup("cells");
        foreach (var (index, style) in styles.Index())
        {
            canvas.Rectangle(sample with { X = sample.X + (index * width), Width = width }, style);
        }

        canvas.EndGroup();
        canvas.Outline(sample, "frame");
    });

    /// <summary>
    /// A piece of a version's curve with its band. <paramref name="index"/> selects the style unless <paramref name="lineStyle"/>
    /// overrides it. With a null version, the reader cannot hide the item.
    /// </summary>
    internal static LegendItem OfVersion(string text, ProtocolVersion? version, int index, string? lineStyle = null) =>
        new(text, LineWidthPx, (canvas, sample) =>
        {
            canvas.Area(
                [new(sample.X, sample.Y), new(sample.Right, sample.Y), new(sample.Right, sample.Bottom), new(sample.X, sample.Bottom)],
                VersionTheme.BandOf(index));
            canvas.Line([new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y)], lineStyle ?? VersionTheme.StyleOf(index));
        })
        { Version = version?.Name };
}
