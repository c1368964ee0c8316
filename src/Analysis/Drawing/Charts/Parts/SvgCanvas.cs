using System.Xml.Linq;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>Draws SVG elements. Coordinates are rounded to a hundredth of a pixel, so they are the same on every machine.</summary>
/// <remarks><paramref name="grids"/> collects a page's hover texts. It is null for a standalone file, which has tooltips.</remarks>
internal sealed class SvgCanvas(List<CellGrid>? grids = null) : ICanvas
{
    /// <summary>How far a line in a page may stray from its points. This is invisible, and saves most of the points.</summary>
    private const double _pagePx = 0.1;

    /// <summary>The same for the outline of a region. Its stroke hides the gap that this can open to the next one.</summary>
    private const double _regionPx = 0.3;

    private static readonly XNamespace _svg = "http://www.w3.org/2000/svg";
    private static readonly string?[] _anchors = [null, "middle", "end"];
    private static readonly string[] _decimals =
        [.. Enumerable.Range(0, 100).Select(hundredths => $".{hundredths / 10}{hundredths % 10}".TrimEnd('0', '.'))];

    private XElement _group = Element("svg", ("class", "ws"));

    /// <summary>The line that was drawn last. In a page, consecutive lines of one style become one path.</summary>
    private XElement? _line;

    internal XElement Root => _group.AncestorsAndSelf().Last();

    public void BeginGroup(string style, string? versions = null) =>
        _group = Add("g", style, ("data-versions", grids is null || versions is null ? null : DisplayText.Clean(versions)));

    public void EndGroup() => (_group, _line) = (_group.Parent!, null);

    /// <summary>A path for each colour, whose unit is a cell. That takes fewer digits than pixels.</summary>
    public void Cells(PlotArea area, Func<int, int, string?> colourOf)
    {
        var (box, x, y) = area;
        var scale = FormattableString.Invariant($"{box.Width / x.CellCount:0.####} {-box.Height / y.CellCount:0.####}");
        foreach (var runs in area.Runs(colourOf).Where(run => run.Colour is not null).GroupBy(run => run.Colour!))
        {
            var path = runs.Select(run => FormattableString.Invariant($"M{run.Column} {run.Row}h{run.Length}v1H{run.Column}z"));
            Add("path", "shade", ("fill", runs.Key),
                ("transform", $"translate({Number(box.X)} {Number(box.Bottom)}) scale({scale})"),
                ("shape-rendering", "crispEdges"), ("d", string.Concat(path)));
        }
    }

    public void Region(IEnumerable<List<PointPx>> outlines, string style) =>
        Add("path", style, ("d", string.Concat(outlines.Select(line => $"{Compact([.. line])}z"))));

    public void Rectangle(BoxPx box, string style, string? tooltip = null)
    {
        // A tooltip may end in a command, which must not be cut off.
        var title = string.IsNullOrEmpty(tooltip) ? null : DisplayText.Clean(tooltip, 2 * DisplayText.MaxLength);
        AddRectangle(box, style).Add(title is null ? null : new XElement(_svg + "title", title));
    }

    public void Grid(BoxPx box, CellGrid grid)
    {
        if (grids is not null)
        {
            AddRectangle(box, "grid").SetAttributeValue("data-grid", grids.Count);
            grids.Add(grid);
        }
    }

    public void Line(ReadOnlySpan<PointPx> points, string style)
    {
        if (grids is not null && _line?.Attribute("class")!.Value == style)
        {
            _line.Attribute("d")!.Value += PathOf(points);
        }
        else
        {
            _line = Add("path", style, ("d", PathOf(points)));
        }
    }

    public void Area(ReadOnlySpan<PointPx> points, string style) => Add("path", style, ("d", $"{PathOf(points)}Z"));

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false)
    {
        if (text.Length == 0)
        {
            return;
        }

        var (x, y) = (Number(at.X), Number(at.Y));
        var element = turned
            ? Add("text", style, ("transform", $"translate({x} {y}) rotate(-90)"))
            : Add("text", style, ("x", x), ("y", y));
        element.SetAttributeValue("text-anchor", _anchors[(int)anchor]);
        element.Add(DisplayText.Clean(text));
    }

    public void TextAlong(PointPx at, PointPx direction, string text, string style)
    {
        double[] matrix = [direction.X, direction.Y, -direction.Y, direction.X, at.X, at.Y];
        Add("text", style, ("transform", $"matrix({string.Join(' ', Array.ConvertAll(matrix, Number))})"), ("text-anchor", "middle"))
            .Add(DisplayText.Clean(text));
    }

    internal static XElement Element(string name, params ReadOnlySpan<(string Name, string? Value)> attributes) =>
        Set(new(_svg + name), attributes);

    /// <summary>An attribute whose value is null is left out.</summary>
    internal static XElement Set(XElement element, params ReadOnlySpan<(string Name, string? Value)> attributes)
    {
        foreach (var (name, value) in attributes)
        {
            element.SetAttributeValue(name, value);
        }

        return element;
    }

    /// <summary>A coordinate with at most two decimals, in any culture, never −0.</summary>
    internal static string Number(double value)
    {
        // Avoids "0.##", which is slow, except near half a hundredth, where it may round differently.
        double hundredths = Math.Round(value * 100);
        if (hundredths is >= 0 and < int.MaxValue && Math.Abs((value * 100) - hundredths) < 0.499)
        {
            var (whole, rest) = Math.DivRem((int)hundredths, 100);
            return whole.ToString(CultureInfo.InvariantCulture) + _decimals[rest];
        }

        string text = value.ToString("0.##", CultureInfo.InvariantCulture);
        return text == "-0" ? "0" : text;
    }

    /// <summary>A line as steps of tenths of a pixel, which takes half as many characters.</summary>
    internal static string Compact(ReadOnlySpan<PointPx> points, double tolerancePx = _regionPx)
    {
        var (path, last) = (new StringBuilder(), default(PointPx));
        var line = Polyline.Simplified(points, tolerancePx);
        for (var index = 0; index < line.Count; index++)
        {
            var tenths = new PointPx(Math.Round(10 * line[index].X), Math.Round(10 * line[index].Y));
            path.Append(index switch { 0 => "M", 1 => "l", _ => "" });
            foreach (var step in (ReadOnlySpan<double>)[tenths.X - last.X, tenths.Y - last.Y])
            {
                var digits = Number(Math.Abs(step) / 10);
                path.Append(step < 0 ? "-" : char.IsAsciiLetter(path[^1]) ? "" : " ").Append(step == 0 ? digits : digits.TrimStart('0'));
            }

            last = tenths;
        }

        return path.ToString();
    }

    private string PathOf(ReadOnlySpan<PointPx> points) => grids is null
        ? $"M{string.Join('L', points.ToArray().Select(point => $"{Number(point.X)} {Number(point.Y)}"))}"
        : Compact(points, _pagePx);

    private XElement AddRectangle(BoxPx box, string style) =>
        Add("rect", style, ("x", Number(box.X)), ("y", Number(box.Y)), ("width", Number(box.Width)), ("height", Number(box.Height)));

    private XElement Add(string name, string style, params ReadOnlySpan<(string Name, string? Value)> attributes)
    {
        var element = Set(Element(name, ("class", style)), attributes);
        _group.Add("\n", element);
        _line = null;
        return element;
    }
}
