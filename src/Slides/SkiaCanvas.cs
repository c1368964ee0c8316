using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>
/// Draws a figure of the page on a slide, which is much faster than loading a converter for SVG. Of the style sheet, it reads only the
/// colours, widths, dashes and sizes in rules such as <c>.ws .tick{fill:#565d66}</c>.
/// </summary>
internal sealed class SkiaCanvas : ICanvas, IDisposable
{
    private readonly SKCanvas _canvas;
    private readonly Dictionary<(string Selector, string Property), string> _styles = [];

    /// <summary>Moves and enlarges what is drawn on <paramref name="canvas"/>, until it is disposed.</summary>
    internal SkiaCanvas(SKCanvas canvas, string ownStyles, SKPoint origin, float scale)
    {
        _canvas = canvas;
        canvas.Save();
        canvas.Translate(origin);
        canvas.Scale(scale);
        var styleSheet = Theme.PageRules(isDark: false) + ownStyles.Replace(" path.", " .", StringComparison.Ordinal);
        foreach (var rule in styleSheet.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('{', '}')))
        {
            foreach (var declaration in rule[1].Split(';').Select(text => text.Split(':')))
            {
                Array.ForEach(rule[0].Split(','), selector => _styles[(selector, declaration[0])] = declaration[1]);
            }
        }
    }

    public bool TellsOfGrids => false;

    public void Dispose() => _canvas.Restore();

    // A picture has neither groups nor hover texts.
    public void BeginGroup(string style, string? versions = null) { }

    public void EndGroup() { }

    public void Grid(BoxPx box, CellGrid grid) { }

    public void Rectangle(BoxPx box, string style, string? tooltip = null) =>
        Area([new(box.X, box.Y), new(box.Right, box.Y), new(box.Right, box.Bottom), new(box.X, box.Bottom)], style);

    public void Line(ReadOnlySpan<PointPx> points, string style) => Draw(points, style, "stroke");

    public void Area(ReadOnlySpan<PointPx> points, string style) => Draw(points, style, "fill");

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false) =>
        Write(at, turned ? new(0, -1) : new(1, 0), text, style, anchor);

    void ICanvas.TextAlong(PointPx at, PointPx direction, string text, string style) => Write(at, direction, text, style, Anchor.Middle);

    void ICanvas.Region(IEnumerable<List<PointPx>> outlines, string style)
    {
        // Each outline is a shape of its own. A PDF viewer would show links between them as hairlines.
        using var path = new SKPath();
        foreach (var line in outlines)
        {
            path.AddPoly([.. line.Select(point => new SKPoint((float)point.X, (float)point.Y))]);
        }

        Draw(path, style, "fill");
        if (Find(style, "stroke") is not null)
        {
            Draw(path, style, "stroke");
        }
    }

    /// <summary>A text in smaller type, or truncated, if it does not fit.</summary>
    internal void TextWithin(PointPx at, string text, string style, double widthPx) =>
        Write(at, new(1, 0), text, style, Anchor.Start, (float)widthPx);

    private static float Number(string text) => float.Parse(text, CultureInfo.InvariantCulture);

    private string? Find(string style, string property) =>
        style.Split(' ').Select(name => _styles.GetValueOrDefault(($".ws .{name}", property))).LastOrDefault(value => value is not null);

    private float Pixels(string style, string property) => Number(Find(style, property)![..^2]);

    private void Draw(ReadOnlySpan<PointPx> points, string style, string part)
    {
        using var path = new SKPath();
        path.AddPoly([.. points.ToArray().Select(point => new SKPoint((float)point.X, (float)point.Y))], close: false);
        Draw(path, style, part);
    }

    private void Draw(SKPath path, string style, string part)
    {
        var opacity = Number(Find(style, $"{part}-opacity") ?? "1");
        using var paint = new SKPaint { Color = SKColor.Parse(Find(style, part)).WithAlpha((byte)(255 * opacity)) };
        if (part == "stroke")
        {
            using var dashes = Find(style, "stroke-dasharray") is { } lengths and not "none"
                ? SKPathEffect.CreateDash([.. lengths.Split(' ').Select(Number)], 0)
                : null;
            (paint.IsStroke, paint.StrokeWidth, paint.PathEffect) = (true, Pixels(style, "stroke-width"), dashes);
            paint.StrokeJoin = SKStrokeJoin.Round;
        }

        // Opaque areas that touch would show seams.
        paint.IsAntialias = paint.IsStroke || opacity < 1;
        _canvas.DrawPath(path, paint);
    }

    private void Write(PointPx at, PointPx direction, string text, string style, Anchor anchor, float? mostPx = null)
    {
        // Letters are spaced at their final size, or hinting would leave uneven gaps.
        var scale = _canvas.TotalMatrix.ScaleX;
        var colour = Find(style, "fill") is { } fill ? SKColor.Parse(fill) : SlideTheme.Text.Colour;
        var font = new SlideText(scale * Pixels(style, "font-size"), Find(style, "font-weight") is not null, colour);
        var (x, y, clean) = ((float)direction.X / scale, (float)direction.Y / scale, DisplayText.Clean(text));
        if (Find(style, "paint-order") is not null)
        {
            font = font with { HaloPx = scale * Pixels(style, "stroke-width") };
        }

        if (scale * mostPx is { } widthPx)
        {
            font = font.ShrunkTo(clean, widthPx, leastSizePx: 0.7f * font.SizePx);
            clean = font.Fitting(clean, widthPx);
        }

        _canvas.Save();
        _canvas.Concat(new SKMatrix(x, -y, (float)at.X, y, x, (float)at.Y, 0, 0, 1));
        font.Draw(_canvas, clean, -font.WidthPx(clean) * (int)anchor / 2, 0);
        _canvas.Restore();
    }
}
