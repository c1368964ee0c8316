using System.Xml;
using System.Xml.Linq;
using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>Renders figures as SVG text.</summary>
internal static class Drawn
{
    /// <summary>As a standalone file.</summary>
    internal static string Alone(Figure figure) => Encoding.UTF8.GetString(SvgWriter.ToBytes(figure));

    /// <summary>Describes each label that leaves the figure, is cut short, or overlaps another.</summary>
    internal static IEnumerable<string> Faults(Figure figure)
    {
        var svg = Parse(Alone(figure));
        return DrawnLabel.Faults(DrawnLabel.Of(svg), (double)svg.Attribute("width")!, (double)svg.Attribute("height")!);
    }

    /// <summary>The labels of each map in a figure of maps.</summary>
    internal static IEnumerable<List<MapLabel>> MapLabelsOf(Figure figure) => ((MapPicture)figure.Picture)
        .Fit(new(Figure.MarginPx, 0, figure.WidthPx - (2 * Figure.MarginPx))).Contents.Select(map => ((TracedMap)map).Labels);

    internal static XElement Parse(string svg)
    {
        using var reader = XmlReader.Create(new StringReader(svg), new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
        return XElement.Load(reader);
    }

    /// <summary>As a part of a page.</summary>
    internal static string ForPage(Figure figure) => SvgWriter.ForPage(figure).Svg;
}
