using System.Xml;
using System.Xml.Linq;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>Renders figures as SVG text.</summary>
internal static class Drawn
{
    /// <summary>As a standalone file.</summary>
    internal static string Alone(IFigure figure)
    {
        using var output = new MemoryStream();
        SvgWriter.Write(figure, output);
        return Encoding.UTF8.GetString(output.ToArray());
    }

    internal static XElement Parse(string svg)
    {
        using var reader = XmlReader.Create(new StringReader(svg), new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit });
        return XElement.Load(reader);
    }

    /// <summary>As a part of a page.</summary>
    internal static string ForPage(IFigure figure)
    {
        using var output = new MemoryStream();
        SvgWriter.WriteForPage(figure, output);
        return Encoding.UTF8.GetString(output.ToArray());
    }
}
