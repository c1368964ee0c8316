using System.Xml;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Draws into an open SVG element. Coordinates are rounded to a hundredth of a pixel, so they are the same on every machine.
/// </summary>
/// <remarks><paramref name="grids"/> collects a page's hover texts. It is null for a standalone file, which has tooltips.</remarks>
internal sealed class SvgCanvas(XmlWriter xml, List<CellGrid>? grids = null) : ICanvas
{
    /// <summary>How far a line in a page may stray from its points. This is invisible, and saves most of the points.</summary>
    private const double _pagePx = 0.1;

    /// <summary>The same for the outline of a region. Its stroke hides the gap that this can open to the next one.</summary>
    private const double _regionPx = 0.3;

    private static readonly string[] _anchors = ["start", "middle", "end"];
    private static readonly string[] _decimals =
        [.. Enumerable.Range(0, 100).Select(hundredths => $".{hundredths / 10}{hundredths % 10}".TrimEnd('0', '.'))];

    /// <summary>Lines not yet written. In a page, consecutive lines of one style become one path.</summary>
    private readonly StringBuilder _lines = new();
    private string _linesStyle = "";

    public void BeginGroup(string style, string? versions = null)
    {
        Start("g", style);
        if (grids is not null && versions is not null)
        {
            xml.WriteAttributeString("data-versions", DisplayText.Clean(versions));
        }
    }

    public void EndGroup()
    {
        EndLines();
        xml.WriteEndElement();
    }

    void ICanvas.Blocks(PlotArea area, List<CellBlock> blocks, string style)
    {
        if (grids is null)
        {
            // People edit standalone files, and rectangles are easier to pick.
            blocks.ForEach(block => Rectangle(block.BoxIn(area), style));
            return;
        }

        // The path's unit is a cell, which takes fewer digits than pixels.
        var (box, x, y) = area;
        var scale = string.Create(CultureInfo.InvariantCulture, $"{box.Width / x.CellCount:0.####} {-box.Height / y.CellCount:0.####}");
        Start("path", style);
        xml.WriteAttributeString("transform", $"translate({Number(box.X)} {Number(box.Bottom)}) scale({scale})");
        xml.WriteAttributeString("shape-rendering", "crispEdges");
        xml.WriteAttributeString("d", string.Concat(blocks.ConvertAll(block =>
            string.Create(CultureInfo.InvariantCulture, $"M{block.Column} {block.Row}h{block.Columns}v{block.Rows}H{block.Column}z"))));
        xml.WriteEndElement();
    }

    void ICanvas.Region(IEnumerable<List<PointPx>> outlines, string style)
    {
        Start("path", style);
        xml.WriteAttributeString("d", string.Concat(outlines.Select(line => $"{Compact([.. line])}z")));
        xml.WriteEndElement();
    }

    void ICanvas.TextAlong(PointPx at, PointPx direction, string text, string style)
    {
        double[] matrix = [direction.X, direction.Y, -direction.Y, direction.X, at.X, at.Y];
        Start("text", style);
        xml.WriteAttributeString("transform", $"matrix({string.Join(' ', Array.ConvertAll(matrix, Number))})");
        xml.WriteAttributeString("text-anchor", "middle");
        xml.WriteString(DisplayText.Clean(text));
        xml.WriteEndElement();
    }

    public void Rectangle(BoxPx box, string style, string? tooltip = null)
    {
        StartRectangle(box, style);
        WriteTooltip(tooltip);
        xml.WriteEndElement();
    }

    public void Grid(BoxPx box, CellGrid grid)
    {
        if (grids is null)
        {
            return;
        }

        StartRectangle(box, "grid");
        xml.WriteAttributeString("data-grid", grids.Count.ToString(CultureInfo.InvariantCulture));
        xml.WriteEndElement();
        grids.Add(grid);
    }

    public void Line(ReadOnlySpan<PointPx> points, string style) => Path(points, style, isClosed: false);

    public void Area(ReadOnlySpan<PointPx> points, string style) => Path(points, style, isClosed: true);

    public void Text(PointPx at, string text, string style, Anchor anchor = Anchor.Start, bool turned = false)
    {
        if (text.Length == 0)
        {
            return;
        }

        // A page has thousands of ticks. A class of page.css aligns them in fewer bytes than the attribute.
        if (grids is not null && style == "tick" && anchor != Anchor.Start)
        {
            (style, anchor, at) = ($"tick {_anchors[(int)anchor][0]}", Anchor.Start, new(Math.Round(at.X), Math.Round(at.Y)));
        }

        Start("text", style);
        if (turned)
        {
            xml.WriteAttributeString("transform", $"translate({Number(at.X)} {Number(at.Y)}) rotate(-90)");
        }
        else
        {
            xml.WriteAttributeString("x", Number(at.X));
            xml.WriteAttributeString("y", Number(at.Y));
        }

        if (anchor != Anchor.Start)
        {
            xml.WriteAttributeString("text-anchor", _anchors[(int)anchor]);
        }

        xml.WriteString(DisplayText.Clean(text));
        xml.WriteEndElement();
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

    private void Path(ReadOnlySpan<PointPx> points, string style, bool isClosed)
    {
        var path = new StringBuilder(grids is null ? "" : Compact(points, _pagePx));
        foreach (PointPx point in grids is null ? points : [])
        {
            path.Append(path.Length == 0 ? 'M' : 'L').Append(Number(point.X)).Append(' ').Append(Number(point.Y));
        }

        if (grids is not null && !isClosed)
        {
            if (style != _linesStyle)
            {
                EndLines();
            }

            _linesStyle = style;
            _lines.Append(path);
            return;
        }

        Start("path", style);
        xml.WriteAttributeString("d", path.Append(isClosed ? "Z" : "").ToString());
        xml.WriteEndElement();
    }

    /// <summary>Writes the pending lines.</summary>
    internal void EndLines()
    {
        if (_lines.Length > 0)
        {
            var path = _lines.ToString();
            _lines.Clear();
            Start("path", _linesStyle);
            xml.WriteAttributeString("d", path);
            xml.WriteEndElement();
        }
    }

    private void WriteTooltip(string? tooltip)
    {
        if (!string.IsNullOrEmpty(tooltip))
        {
            // It may end in a command, which must not be cut off.
            xml.WriteElementString("title", DisplayText.Clean(tooltip, 2 * DisplayText.MaxLength));
        }
    }

    private void StartRectangle(BoxPx box, string style)
    {
        Start("rect", style);
        xml.WriteAttributeString("x", Number(box.X));
        xml.WriteAttributeString("y", Number(box.Y));
        xml.WriteAttributeString("width", Number(box.Width));
        xml.WriteAttributeString("height", Number(box.Height));
    }

    private void Start(string element, string style)
    {
        EndLines();
        xml.WriteWhitespace("\n");
        xml.WriteStartElement(element);
        xml.WriteAttributeString("class", style);
    }
}
