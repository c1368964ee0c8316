using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>
/// Draws a figure of the page on a slide, which is much faster than loading a converter for SVG. Of the style sheet, it reads only the
/// colours, widths and sizes in rules such as <c>.ws .tick{fill:#565d66}</c>.
/// </summary>
internal sealed class SkiaCanvas : ICanvas
{
    private readonly SKCanvas _canvas;
    private readonly Dictionary<(string Selector, string Property), string> _styles = [];

    internal SkiaCanvas(SKCanvas canvas, string styleSheet)
    {
        _canvas = canvas;
        foreach (var rule in styleSheet.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('{', '}')))
        {
            foreach (var declaration in rule[1].Split(';').Select(text => text.Split(':')))
            {
                Array.ForEach(rule[0].Split(','), selector => _styles[(selector, declaration[0])] = declaration[1]);
            }
        }
    }

    public bool TellsOfGrids => false;

    // A picture has neither groups nor hover texts.
    public void BeginGroup(string style, string? versions = null) { }

    public void EndGroup() { }

    public void Grid(BoxPx box, CellGrid grid) { }

    public void Rectangle(BoxPx box, string style, string? tooltip = null) =>
        Area([new(box.X, box.Y), new(box.Right, box.Y), new(box.Right, box.Bottom), new(box.X, box.Bottom)], style);

    public void Line(ReadOnlySpan<PointPx> points, string style) => Draw(points, Find(style, "stroke"), Pixels(style, "stroke-width"));

    public void Area(ReadOnlySpan<PointPx> points, string style) => Draw(points, Find(style, "fill"), strokePx: 0);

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

        Draw(path, Find(style, "fill"), strokePx: 0);
        Draw(path, Find(style, "stroke"), Pixels(style, "stroke-width"));
    }

    private string? Find(string style, string property) =>
        style.Split(' ').Select(name => _styles.GetValueOrDefault(($".ws .{name}", property))).LastOrDefault(value => value is not null);

    private float Pixels(string style, string property) => float.Parse(Find(style, property)![..^2], CultureInfo.InvariantCulture);

    private void Draw(ReadOnlySpan<PointPx> points, string? colour, float strokePx)
    {
        using var path = new SKPath();
        path.AddPoly([.. points.ToArray().Select(point => new SKPoint((float)point.X, (float)point.Y))], close: false);
        Draw(path, colour, strokePx);
    }

    private void Draw(SKPath path, string? colour, float strokePx)
    {
        using var paint = new SKPaint { Color = SKColor.Parse(colour), IsStroke = strokePx > 0, StrokeWidth = strokePx };
        paint.IsAntialias = paint.IsStroke;
        _canvas.DrawPath(path, paint);
    }

    private void Write(PointPx at, PointPx direction, string text, string style, Anchor anchor)
    {
        // Letters are spaced at their final size, or hinting would leave uneven gaps.
        var scale = _canvas.TotalMatrix.ScaleX;
        var colour = Find(style, "fill") is { } fill ? SKColor.Parse(fill) : SlideTheme.Text.Colour;
        var font = new SlideText(scale * Pixels(style, "font-size"), Find(style, "font-weight") is not null, colour);
        var (x, y, clean) = ((float)direction.X / scale, (float)direction.Y / scale, DisplayText.Clean(text));
        _canvas.Save();
        _canvas.Concat(new SKMatrix(x, -y, (float)at.X, y, x, (float)at.Y, 0, 0, 1));
        font.Draw(_canvas, clean, -font.WidthPx(clean) * (int)anchor / 2, 0);
        _canvas.Restore();
    }
}
