using System.Xml;
using System.Xml.Linq;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Writes figures as SVG 1.1 with a style sheet. They scale, follow the light or dark theme, print, and work with screen readers. They
/// contain no script, date or randomness.
/// </summary>
/// <remarks>
/// No charting package does this. ScottPlot, for one, cannot give an element the class, title or data attribute that themes, hovering
/// and screen readers need. It also silently drops all text if no font is installed.
/// </remarks>
internal static class SvgWriter
{
    public const string Extension = ".svg";

    private const int _maxDescriptionLength = 8000;

    private static readonly XmlWriterSettings _settings = new() { NewLineChars = "\n", OmitXmlDeclaration = true };

    /// <summary>A figure as a standalone file, in UTF-8. Equal figures give equal bytes.</summary>
    /// <exception cref="ArgumentException">The figure's name is not made of lower-case letters, digits and hyphens.</exception>
    public static byte[] ToBytes(Figure figure) => Encoding.UTF8.GetBytes(Write(figure, grids: null));

    /// <summary>
    /// A figure for a page, which supplies the style rules (<see cref="Theme.Rules"/>, <see cref="PageRule"/>) and shows the hover texts.
    /// The drawing refers to those by index.
    /// </summary>
    internal static (string Svg, List<CellGrid> Grids) ForPage(Figure figure)
    {
        List<CellGrid> grids = [];
        return (Write(figure, grids), grids);
    }

    /// <summary>
    /// Points an embedded figure to its own hatching, because another figure's pattern fails while that figure is hidden.
    /// </summary>
    internal static string PageRule(Figure figure) => $"#{figure.Name}-figure .{Theme.NoDataStyle}{{fill:url(#{figure.Name}-hatch)}}\n";

    private static string Write(Figure figure, List<CellGrid>? grids)
    {
        var name = PlainName.Require(figure.Name, "A figure's name");
        var canvas = new SvgCanvas(grids);
        var (width, height) = (SvgCanvas.Number(figure.WidthPx), SvgCanvas.Number(Math.Ceiling(figure.Draw(canvas))));
        var svg = canvas.Root;
        SvgCanvas.Set(
            svg, ("id", grids is null ? null : $"{name}-figure"), ("viewBox", $"0 0 {width} {height}"), ("width", width),
            ("height", height), ("role", "img"), ("aria-labelledby", $"{name}-title {name}-desc"));
        var ground = SvgCanvas.Element("rect", ("class", "ground"), ("x", "0"), ("y", "0"), ("width", width), ("height", height));
        var hatch = SvgCanvas.Element(
            "pattern", ("id", $"{name}-hatch"), ("width", "6"), ("height", "6"), ("patternUnits", "userSpaceOnUse"));
        hatch.Add(SvgCanvas.Element("path", ("class", "hatch"), ("d", "M-1 1L1 -1M0 6L6 0M5 7L7 5")));
        svg.AddFirst(hatch, ground);
        svg.AddFirst(
            TextElement("title", name, figure.Title), TextElement("desc", name, figure.Picture.Description),
            grids is null ? new XElement(svg.Name.Namespace + "style", Theme.StyleSheet($"{name}-hatch", StylesIn(svg))) : null);

        var text = new StringBuilder();
        using (var xml = XmlWriter.Create(text, _settings))
        {
            svg.Save(xml);
        }

        return text.Append('\n').ToString();
    }

    private static HashSet<string> StylesIn(XElement svg) =>
        [.. svg.DescendantsAndSelf().Attributes("class").SelectMany(style => style.Value.Split(' '))];

    private static XElement TextElement(string element, string name, string text)
    {
        var made = SvgCanvas.Element(element, ("id", $"{name}-{element}"));
        made.Add(DisplayText.Clean(text, _maxDescriptionLength));
        return made;
    }
}
