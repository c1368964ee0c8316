using System.Text.RegularExpressions;
using System.Xml.Linq;
using SkiaSharp;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;

namespace WalSweep.Tests.Slides;

/// <summary>A line of text as it was drawn, read back from a PDF or an SVG. Its baseline runs from one point to another.</summary>
internal sealed partial record DrawnLabel(string Text, PointPx From, PointPx To, double SizePx)
{
    /// <summary>How far Inter's letters reach above and below the baseline, relative to its size.</summary>
    private const double _ascent = 0.74, _descent = 0.18;

    /// <summary>Two labels on one line that are closer than this would read as one word.</summary>
    private const double _margin = 0.05;

    internal string Style { get; init; } = "";

    internal PointPx[] Corners
    {
        get
        {
            var along = From.DirectionTo(To);
            var (from, to, down) = (From.Moved(along, -_margin * SizePx), To.Moved(along, _margin * SizePx), along.Turned);
            var (abovePx, belowPx) = (-_ascent * SizePx, _descent * SizePx);
            return [from.Moved(down, abovePx), to.Moved(down, abovePx), to.Moved(down, belowPx), from.Moved(down, belowPx)];
        }
    }

    /// <summary>The labels of a slide in its own pixels, as PdfPig reads them from the PDF.</summary>
    internal static List<DrawnLabel> Of(Slide slide)
    {
        using var document = PdfDocument.Open(Slide.ToPdf("", [slide]));
        var page = document.GetPage(1);
        var scale = Slide.WidthPx / page.Width;
        PointPx At(UglyToad.PdfPig.Core.PdfPoint point) => new(scale * point.X, scale * (page.Height - point.Y));
        DrawnLabel LabelOf(Letter one) => new(one.Value, At(one.StartBaseLine), At(one.EndBaseLine), scale * one.PointSize);
        List<DrawnLabel> labels = [];
        foreach (var letter in page.Letters.Select(LabelOf))
        {
            if (labels is [.., var last] && Polyline.Distance(last.To, letter.From) < 2 * _margin * last.SizePx)
            {
                labels[^1] = last with { Text = last.Text + letter.Text, To = letter.To };
            }
            else
            {
                labels.Add(letter);
            }
        }

        return labels.FindAll(label => label.Text.Trim().Length > 0);
    }

    /// <summary>The labels of an SVG file, measured in Inter. Its PNG has that font, which is wider than most systems' fonts.</summary>
    internal static List<DrawnLabel> Of(XElement svg)
    {
        var rules = Rule().Matches(svg.Descendants().First(one => one.Name.LocalName == "style").Value)
            .SelectMany(rule => rule.Groups[1].Value.Split(',').Select(selector => (Selector: selector, Body: rule.Groups[2].Value)))
            .ToLookup(rule => rule.Selector.Trim(), rule => rule.Body);
        DrawnLabel LabelOf(XElement text)
        {
            var style = (string)text.Attribute("class")!;
            var own = string.Join(';', style.Split(' ').SelectMany(name => rules[$".ws .{name}"]));
            var font = new SlideText(
                (float)NumbersIn(own[own.LastIndexOf("font-size", StringComparison.Ordinal)..])[0],
                own.Contains("font-weight", StringComparison.Ordinal), SKColors.Black);
            var (at, along) = NumbersIn((string?)text.Attribute("transform") ?? "") switch
            {
                [var cos, var sin, _, _, var x, var y] => (new PointPx(x, y), new PointPx(cos, sin)),
                [var x, var y, -90] => (new(x, y), new(0, -1)),
                _ => (new((double)text.Attribute("x")!, (double)text.Attribute("y")!), new(1, 0)),
            };
            var widthPx = font.WidthPx(text.Value);
            var from = at.Moved(along, -widthPx * (string?)text.Attribute("text-anchor") switch { "middle" => 0.5, "end" => 1, _ => 0 });
            return new(text.Value, from, from.Moved(along, widthPx), font.SizePx) { Style = style };
        }

        return [.. svg.Descendants().Where(one => one.Name.LocalName == "text" && one.Value.Length > 0).Select(LabelOf)];
    }

    /// <summary>Describes each label that leaves the picture, is cut short, or overlaps another.</summary>
    internal static IEnumerable<string> Faults(List<DrawnLabel> labels, double widthPx, double heightPx)
    {
        var corners = labels.ConvertAll(label => label.Corners);
        foreach (var (index, label) in labels.Index())
        {
            if (corners[index].Any(at => at.X < 0 || at.Y < 0 || at.X > widthPx || at.Y > heightPx))
            {
                yield return $"'{label.Text}' leaves the picture";
            }

            if (label.Text.EndsWith('…'))
            {
                yield return $"'{label.Text}' is cut short";
            }

            foreach (var other in Enumerable.Range(0, index).Where(other => Overlap(corners[index], corners[other])))
            {
                yield return $"'{label.Text}' overlaps '{labels[other].Text}'";
            }
        }
    }

    /// <summary>Two rectangles overlap unless they lie apart along one of their sides.</summary>
    internal static bool Overlap(PointPx[] one, PointPx[] other)
    {
        bool AreApart(PointPx from, PointPx to)
        {
            double Along(PointPx at) => (at.X * (to.X - from.X)) + (at.Y * (to.Y - from.Y));
            return one.Max(Along) <= other.Min(Along) || other.Max(Along) <= one.Min(Along);
        }

        return !(AreApart(one[1], one[2]) || AreApart(one[0], one[1]) || AreApart(other[1], other[2]) || AreApart(other[0], other[1]));
    }

    internal static double[] NumbersIn(string text) =>
        [.. Number().Matches(text).Select(number => double.Parse(number.Value, CultureInfo.InvariantCulture))];

    [GeneratedRegex(@"^([^{\n]+)\{([^}\n]*)\}", RegexOptions.Multiline)]
    private static partial Regex Rule();

    [GeneratedRegex(@"-?\d+(\.\d+)?")]
    private static partial Regex Number();
}
