using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Colours and fonts of all figures. Outcomes have shades of <see cref="OutcomeColours"/>. For colour-blind readers, the CIELAB
/// distance between any shades of caught up, rebuilt and not recovered is at least 23.1 on white and 12.9 on dark
/// (ColourBlindnessTests). Rules avoid CSS variables, which PNG and PDF converters do not support.
/// </summary>
internal static class Theme
{
    // Text sizes, shared by the layouts and the style sheet.
    internal const double TitleSizePx = 19;
    internal const double HeadlineSizePx = 14;
    internal const double TextSizePx = 12.5;
    internal const double DetailSizePx = 12;
    internal const double LabelSizePx = 11.5;
    internal const double NoteSizePx = 11;

    /// <summary>How many shades an outcome has.</summary>
    public const int ShadeCount = 4;

    /// <summary>All shades, from the palest.</summary>
    internal static IEnumerable<int> Shades => Enumerable.Range(0, ShadeCount);

    /// <summary>The style of a cell without scenarios.</summary>
    public const string NoDataStyle = "nodata";

    /// <summary>Added to a name that covers squares, so that they do not show between its letters.</summary>
    internal const string CoveringStyle = "covering";

    internal const string BandStyle = "band";

    internal const string GridStyle = "grid-line";

    private const string _layout = "max-width:100%;height:auto;display:block;margin:0 auto";
    private const string _fonts =
        """system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,"Noto Sans","DejaVu Sans",sans-serif""";

    /// <summary>The opacity of each shade, in percent.</summary>
    private static readonly int[] _strengths = [40, 60, 80, 100];

    /// <summary>Dashes and gaps in px. Each limit has its own, because a line may have no room for a label.</summary>
    private static readonly string[] _dashes =
        ["7 4", "1 2", "12 3 2 3", "16 4", "3 7", "2 2 2 6", "16 4 7 4", "12 3 2 3 2 3", "7 3 7 3 2 3"];

    /// <summary>Every figure and slide needs these rules, so they are written only once.</summary>
    private static readonly Lazy<string> _typeRules = new(TypeRules);

    private static readonly Lazy<string> _lightRules = new(() => ColourRules(isDark: false));
    private static readonly Lazy<string> _darkRules = new(() => ColourRules(isDark: true));

    /// <summary>The style of an outcome at a shade 0…<see cref="ShadeCount"/> − 1.</summary>
    public static string OutcomeStyle(OutcomeKind kind, int shade) => string.Create(CultureInfo.InvariantCulture, $"f{(int)kind}{shade}");

    internal static string ColourOf(OutcomeKind kind, int shade, bool isDark)
    {
        string[] kinds =
            [OutcomeColours.CaughtUp, OutcomeColours.Rebuilt, OutcomeColours.RebuiltByAccident, OutcomeColours.NotRecovered(isDark)];
        return OnGround(kinds[(int)kind], _strengths[shade], isDark);
    }

    /// <summary>The style sheet of a standalone figure. <paramref name="ownRules"/> is called with <c>isDark</c>.</summary>
    internal static string StyleSheet(string hatchId, Func<bool, string> ownRules) =>
        $"{_typeRules.Value}.ws .{NoDataStyle}{{fill:url(#{hatchId})}}\n"
        + $"{_lightRules.Value}{ownRules(false)}"
        + $"@media screen and (prefers-color-scheme:dark){{\n{_darkRules.Value}{ownRules(true)}}}\n";

    /// <summary>The rules that all figures of a page share, for a light or dark background.</summary>
    internal static string PageRules(bool isDark) => isDark ? _darkRules.Value : _typeRules.Value + _lightRules.Value;

    private static string TypeRules() => string.Create(
        CultureInfo.InvariantCulture,
        $$"""

        .ws{color-scheme:light dark;{{_layout}};font-family:{{_fonts}};font-variant-numeric:tabular-nums}
        .ws .cells rect{shape-rendering:crispEdges}
        .ws .title{font-size:{{TitleSizePx}}px;font-weight:700}
        .ws .subtitle,.ws .axis{font-size:{{TextSizePx}}px}
        .ws .headline{font-size:{{HeadlineSizePx}}px;font-weight:600}
        .ws .detail,.ws .strong{font-size:{{DetailSizePx}}px}
        .ws .tick,.ws .note{font-size:{{NoteSizePx}}px}
        .ws .region,.ws .curvelabel{font-size:{{LabelSizePx}}px;font-weight:600;paint-order:stroke;stroke-width:3.2px;stroke-linejoin:round}
        .ws .{{CoveringStyle}}{stroke-width:9px}
        .ws .strong{font-weight:600}
        .ws .frame,.ws .edge,.ws .{{GridStyle}}{fill:none;stroke-width:1px}
        .ws .curve{fill:none;stroke-width:2px;stroke-dasharray:{{_dashes[0]}}}
        {{string.Join('\n', _dashes.Skip(1).Select((dashes, index) => $".ws .curve{index + 1}{{stroke-dasharray:{dashes}}}"))}}
        .ws .halo{fill:none;stroke-width:4.6px}
        .ws .{{BandStyle}}{fill:none;stroke-width:1.6px}

        """);

    private static string ColourRules(bool isDark)
    {
        var (ground, ink) = (Palette.Ground(isDark), Palette.Ink(isDark));
        var outcomes = from kind in OutcomeKinds.All
                       from shade in Shades
                       select $".ws .{OutcomeStyle(kind, shade)}{{fill:{ColourOf(kind, shade, isDark)}}}\n";
        return $$"""
            .ws .ground{fill:{{ground}}}
            .ws text{fill:{{ink}}}
            .ws .subtitle,.ws .tick,.ws .note{fill:{{Palette.Muted(isDark)}}}
            .ws .frame,.ws .edge{stroke:{{Palette.Frame(isDark)}}}
            .ws .{{GridStyle}}{stroke:{{Palette.GridLine(isDark)}}}
            .ws .hatch{stroke:{{Palette.Hatch(isDark)}};stroke-width:1.5px}
            .ws .curve,.ws .{{BandStyle}}{stroke:{{ink}}}
            .ws .flag{fill:{{ground}};stroke:{{ink}}}
            .ws .halo,.ws .region,.ws .curvelabel{stroke:{{ground}}}
            {{string.Concat(outcomes)}}
            """;
    }

    /// <summary>Blends a colour with the background at an opacity in percent.</summary>
    internal static string OnGround(string colour, int percent, bool isDark) => Blend(colour, percent, Palette.Ground(isDark));

    internal static string Blend(string colour, int percent, string ground)
    {
        var (over, under) = (Convert.FromHexString(colour[1..]), Convert.FromHexString(ground[1..]));
        byte Mix(int channel) => (byte)(((over[channel] * percent) + (under[channel] * (100 - percent)) + 50) / 100);
        return $"#{Convert.ToHexStringLower([Mix(0), Mix(1), Mix(2)])}";
    }
}
