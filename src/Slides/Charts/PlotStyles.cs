using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>The page's styles for ScottPlot, so that both have the same colours and dashes. Sizes grow with the text.</summary>
internal sealed class PlotStyles
{
    private static readonly Dictionary<string, Dictionary<string, string>> _pageRules =
        Parse(Theme.PageRules(isDark: false) + Series.StyleRules(isDark: false));

    private readonly Dictionary<string, Dictionary<string, string>> _ownRules;

    /// <summary><paramref name="ownRules"/> has one rule per line, such as <c>.ws .tick{fill:#565d66}</c>.</summary>
    internal PlotStyles(float textPx, string ownRules = "")
    {
        TextPx = textPx;
        _ownRules = Parse(ownRules);
    }

    internal static Color Ink { get; } = Color.FromSKColor(SlideTheme.Ink);

    internal static Color Muted { get; } = Color.FromSKColor(SlideTheme.Origin.Colour);

    /// <summary>The size of tick labels.</summary>
    internal float TextPx { get; }

    /// <summary>Pixels of the plot for each pixel of the page.</summary>
    internal float Scale => ScaleOf(TextPx);

    internal static float ScaleOf(float textPx) => textPx / (float)Theme.NoteSizePx;

    internal static PlotStyles AtScale(float scale, string ownRules) => new(scale * (float)Theme.NoteSizePx, ownRules);

    internal Color Fill(string style) => Colour(style, "fill") ?? Colors.Transparent;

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
        foreach (var line in sheet.Replace(" path.", " .", StringComparison.Ordinal).Split('\n', StringSplitOptions.RemoveEmptyEntries))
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

    private Color? Colour(string style, string part) => Find(style, part) is { } hex
        ? Color.FromSKColor(SKColor.Parse(hex).WithAlpha((byte)(255 * Number(Find(style, $"{part}-opacity") ?? "1"))))
        : null;

    private float Pixels(string style, string property) => Find(style, property) is { } size ? Scale * Number(size[..^2]) : 0;

    /// <summary>The last class that sets a property wins.</summary>
    private string? Find(string style, string property)
    {
        string? value = null;
        foreach (var name in style.Split(' '))
        {
            var selector = $".ws .{name}";
            value = _ownRules.GetValueOrDefault(selector)?.GetValueOrDefault(property)
                ?? _pageRules.GetValueOrDefault(selector)?.GetValueOrDefault(property)
                ?? value;
        }

        return value == "none" ? null : value;
    }
}
