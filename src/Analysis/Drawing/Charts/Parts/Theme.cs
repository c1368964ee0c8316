using System.Text.RegularExpressions;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// The one style sheet of all pictures, with a rule on each line. The slides read it too. Rules avoid CSS variables, which PNG and PDF
/// converters do not support.
/// </summary>
internal static partial class Theme
{
    /// <summary>The style of a cell without scenarios.</summary>
    internal const string NoDataStyle = "nodata";

    internal const string BandStyle = "band", GridStyle = "grid-line";

    /// <summary>Colours for bars and text.</summary>
    internal const string Better = "better", Worse = "worse", Neutral = "neutral", Muted = "muted", Plain = "plain";

    private const string _layout = "max-width:100%;height:auto;display:block;margin:0 auto";
    private const string _fonts =
        """system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,"Noto Sans","DejaVu Sans",sans-serif""";

    private static readonly Lazy<string> _lightRules = new(() => TypeRules() + ColourRules(isDark: false));
    private static readonly Lazy<string> _darkRules = new(() => ColourRules(isDark: true));

    /// <summary>The dark rules only override the light ones.</summary>
    internal static string Rules(bool isDark) => isDark ? _darkRules.Value : _lightRules.Value;

    /// <summary>The style sheet of a standalone figure, which needs only the rules for its own styles.</summary>
    internal static string StyleSheet(string hatchId, HashSet<string> styles)
    {
        bool IsNeeded(string rule) => rule[..rule.IndexOf('{', StringComparison.Ordinal)].Split(',')
            .Any(selector => StyleName().Matches(selector).All(name => styles.Contains(name.Groups[1].Value)));
        string Needed(bool isDark) => string.Join('\n', Rules(isDark).Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(IsNeeded));
        return $"\n{Needed(isDark: false)}\n.ws .{NoDataStyle}{{fill:url(#{hatchId})}}\n"
            + $"@media screen and (prefers-color-scheme:dark){{\n{Needed(isDark: true)}\n}}\n";
    }

    /// <summary>Blends a colour with the background at an opacity in percent.</summary>
    internal static string OnGround(string colour, int percent, bool isDark) => Blend(colour, percent, Palette.Ground(isDark));

    internal static string Blend(string colour, int percent, string ground)
    {
        var (over, under) = (Convert.FromHexString(colour[1..]), Convert.FromHexString(ground[1..]));
        byte Mix(int channel) => (byte)(((over[channel] * percent) + (under[channel] * (100 - percent)) + 50) / 100);
        return $"#{Convert.ToHexStringLower([Mix(0), Mix(1), Mix(2)])}";
    }

    [GeneratedRegex(@"\.([\w-]+)")]
    private static partial Regex StyleName();

    private static string TypeRules()
    {
        TextStyle[] texts =
        [
            TextStyle.Subtitle, TextStyle.Headline, TextStyle.Axis, TextStyle.Detail, TextStyle.Strong, TextStyle.Note, TextStyle.Tick,
            TextStyle.Label, DeckStyles.Plain, DeckStyles.Strong,
        ];
        static string RuleOf(TextStyle text) =>
            FormattableString.Invariant($".ws .{text.Name}{{font-size:{text.SizePx}px{(text.IsBold ? ";font-weight:600" : "")}}}\n");
        return string.Concat(texts.Select(RuleOf)) + FormattableString.Invariant($$"""
            .ws{color-scheme:light dark;{{_layout}};font-family:{{_fonts}};font-variant-numeric:tabular-nums}
            .ws .title{font-size:{{TextStyle.Title.SizePx}}px;font-weight:700}
            .ws .cells rect{shape-rendering:crispEdges}
            .ws .curvelabel{paint-order:stroke;stroke-width:3.2px;stroke-linejoin:round}
            .ws .frame,.ws .edge,.ws .{{GridStyle}}{fill:none;stroke-width:1px}
            .ws .{{BandStyle}}{fill:none;stroke-width:1.6px}

            """);
    }

    private static string ColourRules(bool isDark)
    {
        var (ground, ink) = (Palette.Ground(isDark), Palette.Ink(isDark));
        var shared = $$"""
            .ws .ground{fill:{{ground}}}
            .ws text{fill:{{ink}}}
            .ws .subtitle,.ws .tick,.ws .note,.ws .{{Muted}}{fill:{{Palette.Muted(isDark)}}}
            .ws .frame,.ws .edge{stroke:{{Palette.Frame(isDark)}}}
            .ws .{{GridStyle}}{stroke:{{Palette.GridLine(isDark)}}}
            .ws .hatch{stroke:{{Palette.Hatch(isDark)}};stroke-width:1.5px}
            .ws .{{BandStyle}}{stroke:{{ink}}}
            .ws .curvelabel{stroke:{{ground}}}
            .ws .{{Better}}{fill:{{Palette.GreenLine(isDark)}}}
            .ws .{{Better}}-ground{fill:{{OnGround(Palette.GreenLine(isDark), 14, isDark)}}}
            .ws .{{Worse}}{fill:{{Palette.VermillionText(isDark)}}}
            .ws .{{Neutral}}{fill:{{Palette.Hatch(isDark)}}}
            .ws .{{Plain}}{fill:{{Palette.Frame(isDark)}}}

            """;

        // These follow the versions' lines, which they change.
        const string Lines = """
            .ws .solid{stroke-dasharray:none}
            .ws .dashed{stroke-dasharray:4 4}
            .ws .dotted{stroke-dasharray:1 2}
            .ws .thin{stroke-width:1.2px}
            .ws .width1{stroke-width:3.4px}
            .ws .width2{stroke-width:4.6px}

            """;
        return string.Concat(
            shared, VersionTheme.Rules(isDark), Lines, DeckStyles.Rules(isDark), TracedMap.Rules(), TimelineTheme.Rules(isDark));
    }
}
