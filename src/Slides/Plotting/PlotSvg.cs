using System.Xml;
using System.Xml.Linq;
using SkiaSharp;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>Draws with Skia's SVG canvas, and makes its file scale, repeat, and read well without our font.</summary>
internal static class PlotSvg
{
    internal static byte[] Of(PlotSize size, Action<SKCanvas> draw)
    {
        var texts = new SvgTexts();
        using var drawn = new MemoryStream();
        using (var canvas = SKSvgCanvas.Create(SKRect.Create(size.Width, size.Height), drawn))
        {
            texts.CollectFrom(canvas);
            draw(canvas);
        }

        var svg = XElement.Parse(Encoding.UTF8.GetString(drawn.ToArray()));
        svg.SetAttributeValue("viewBox", FormattableString.Invariant($"0 0 {size.Width} {size.Height}"));
        svg.Descendants(svg.Name.Namespace + "text").ToList().ForEach(text => FitAnyFont(text, texts));
        RenumberClips(svg);
        using var file = new MemoryStream();
        using (var writer = XmlWriter.Create(file, new() { Indent = true, NewLineChars = "\n", Encoding = new UTF8Encoding(false) }))
        {
            svg.Save(writer);
        }

        return file.ToArray();
    }

    /// <summary>Skia places each letter, which looks uneven in another font. A start and a length work in all.</summary>
    private static void FitAnyFont(XElement text, SvgTexts texts)
    {
        text.Value = texts.Restore(text.Value.Trim('\n', '\t'));
        var font = new SlideText((float)text.Attribute("font-size")!, text.Attribute("font-weight") is not null, default);
        text.SetAttributeValue("x", text.Attribute("x")!.Value.Split(',')[0]);
        text.SetAttributeValue("y", text.Attribute("y")!.Value.Split(',')[0]);
        text.SetAttributeValue("font-family", "Inter, Helvetica, Arial, sans-serif");

        // Only the viewer knows how wide other scripts will be.
        if (SlideFonts.Covers(text.Value))
        {
            text.SetAttributeValue("textLength", MathF.Round(font.WidthPx(text.Value)));
            text.SetAttributeValue("lengthAdjust", "spacingAndGlyphs");
        }
    }

    /// <summary>Skia numbers its clip paths across the whole process, so the same plot would not always give the same bytes.</summary>
    private static void RenumberClips(XElement svg)
    {
        var uses = svg.Descendants().Attributes("clip-path").ToLookup(use => use.Value);
        foreach (var (number, id) in svg.Descendants(svg.Name.Namespace + "clipPath").Attributes("id").Index())
        {
            var name = FormattableString.Invariant($"clip{number}");
            foreach (var use in uses[$"url(#{id.Value})"])
            {
                use.Value = $"url(#{name})";
            }

            id.Value = name;
        }
    }
}
