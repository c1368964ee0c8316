using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>The page's styles for ScottPlot, so that both have the same colours and dashes. Sizes grow with the text.</summary>
internal sealed class PlotStyles(float textPx)
{
    private static readonly Dictionary<string, Dictionary<string, string>> _rules = Parse(Theme.Rules(isDark: false));

    internal static Color Ink { get; } = Color.FromSKColor(SlideTheme.Ink);

    internal static Color Muted { get; } = Color.FromSKColor(SlideTheme.Origin.Colour);

    /// <summary>The size of tick labels.</summary>
    internal float TextPx => textPx;

    /// <summary>Pixels of the plot for each pixel of the page.</summary>
    internal float Scale => ScaleOf(TextPx);

    internal static float ScaleOf(float textPx) => textPx / (float)TextStyle.Tick.SizePx;

    internal static PlotStyles AtScale(float scale) => new(scale * (float)TextStyle.Tick.SizePx);

    internal static Color Fill(string style) => Colour(style, "fill") ?? Colors.Transparent;

    internal LineStyle Line(string style) => new(Pixels(style, "stroke-width"), Colour(style, "stroke") ?? Colors.Transparent)
    {
        StrokeJoin = SKStrokeJoin.Round,
        Pattern = Find(style, "stroke-dasharray") is { } dashes
            ? new(Array.ConvertAll(dashes.Split(' '), length => Scale * Number(length)), 0, dashes)
            : LinePattern.Solid,
    };

    internal SlideText Text(string style) =>
        new(Pixels(style, "font-size"), Find(style, "font-weight") is not null, (Colour(style, "fill") ?? Ink).ToSKColor())
        {
            HaloPx = Find(style, "paint-order") is null ? 0 : Pixels(style, "stroke-width"),
        };

    /// <summary>The values of a style sheet, by selector and property.</summary>
    private static Dictionary<string, Dictionary<string, string>> Parse(string sheet)
    {
        Dictionary<string, Dictionary<string, string>> rules = [];
        foreach (var line in sheet.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var rule = line.Split('{', '}');
            foreach (var selector in rule[0].Split(','))
            {
                rules.TryAdd(selector, []);
                foreach (var declaration in rule[1].Split(';').Select(text => text.Split(':')))
                {
                    rules[selector][declaration[0]] = declaration[1];
                }
            }
        }

        return rules;
    }

    private static float Number(string text) => float.Parse(text, CultureInfo.InvariantCulture);

    private static Color? Colour(string style, string part) => Find(style, part) is { } hex
        ? Color.FromSKColor(SKColor.Parse(hex).WithAlpha((byte)(255 * Number(Find(style, $"{part}-opacity") ?? "1"))))
        : null;

    private float Pixels(string style, string property) => Find(style, property) is { } size ? Scale * Number(size[..^2]) : 0;

    /// <summary>The last class that sets a property wins.</summary>
    private static string? Find(string style, string property)
    {
        var values = style.Split(' ').Select(name => _rules.GetValueOrDefault($".ws .{name}")?.GetValueOrDefault(property));
        var value = values.LastOrDefault(value => value is not null);
        return value == "none" ? null : value;
    }
}
