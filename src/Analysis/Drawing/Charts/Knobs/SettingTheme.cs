using WalSweep.Analysis.Knobs;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Styles of the figures of settings. The main version has a wider line. Efficient choices are larger and green, which no outcome
/// uses; beaten ones are grey.
/// </summary>
internal static class SettingTheme
{
    internal const string MainLine = "knob-main";
    internal const string Efficient = "knob-efficient";
    internal const string Beaten = "knob-beaten";
    internal const string Edge = "knob-edge";
    internal const string Gap = "knob-gap";
    internal const string Halo = "knob-halo";
    internal const string Today = "knob-today";
    internal const string Dot = "knob-dot";
    internal const string Nearest = "knob-nearest";

    internal static string Rules(bool isDark)
    {
        var (efficient, ink, ground) = (Palette.BluishGreen, Palette.Ink(isDark), Palette.Ground(isDark));
        string FillOf(int shade) => Theme.OnGround(OutcomeColours.CaughtUp, CaughtUpShades.StrengthOf(shade), isDark);
        var shades = Enumerable.Range(0, CaughtUpShades.Count)
            .Select(shade => $".ws .{CaughtUpShades.StyleOf(shade)}{{fill:{FillOf(shade)}}}\n");
        return VersionTheme.Rules(isDark) + string.Concat(shades) + string.Create(CultureInfo.InvariantCulture, $$"""
            .ws .{{MainLine}}{stroke-width:3.4px}
            .ws .{{Efficient}}{fill:{{efficient}};stroke:{{ground}};stroke-width:0.8px;vector-effect:non-scaling-stroke}
            .ws .{{Beaten}}{fill:{{Theme.OnGround(Palette.Grey, 45, isDark)}}}
            .ws .{{Dot}}{fill:{{ground}};stroke:{{ink}};stroke-width:1.2px}
            .ws .{{Gap}}{fill:none;stroke:{{ground}};stroke-width:1.4px}
            .ws .{{Halo}}{fill:none;stroke:{{ground}};stroke-width:6px;stroke-linecap:square;pointer-events:none}
            .ws .{{Edge}}{fill:none;stroke:{{efficient}};stroke-width:1.6px}
            .ws .{{Today}},.ws .{{Nearest}}{fill:none;stroke:{{ink}};stroke-width:2.4px}
            .ws .{{Nearest}}{stroke-width:2px;stroke-dasharray:3 2}
            .ws .{{Dot}},.ws .{{Gap}},.ws .{{Today}},.ws .{{Nearest}}{pointer-events:none}

            """);
    }
}

/// <summary>Shades for the share that catches up, in equal steps over the range of all maps, so that the maps are comparable.</summary>
internal sealed class CaughtUpShades
{
    internal const int Count = 8;
    private const int _leastPercent = 10;
    private const int _mostPercent = 94;

    internal CaughtUpShades(IEnumerable<KnobPair> pairs)
    {
        double[] shares = [.. pairs.SelectMany(pair => pair.Compared.Select(setting => ShareOf(pair.At(setting))))];
        (Least, Most) = shares.Length == 0 ? (0, 1) : (shares.Min(), shares.Max());
    }

    internal double Least { get; }

    internal double Most { get; }

    /// <summary>The style of a shade 0…<see cref="Count"/> − 1.</summary>
    internal static string StyleOf(int shade) => string.Create(CultureInfo.InvariantCulture, $"knob-share{shade}");

    /// <summary>The opacity of a shade, in percent.</summary>
    internal static int StrengthOf(int shade) => _leastPercent + ((_mostPercent - _leastPercent) * shade / (Count - 1));

    /// <summary>The shade of a choice with enough scenarios.</summary>
    internal int ShadeOf(SettingCosts costs) =>
        Most > Least ? Math.Min(Count - 1, (int)(Count * (ShareOf(costs) - Least) / (Most - Least))) : Count - 1;

    private static double ShareOf(SettingCosts costs) => (double)costs.CaughtUp / costs.Trials;
}
