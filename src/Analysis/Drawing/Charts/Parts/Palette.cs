namespace WalSweep.Analysis.Charts;

/// <summary>
/// The colours of all figures: the palette of Okabe and Ito (Color Universal Design, 2008), and greys. The "line" variants have more
/// contrast with the background, for thin lines and text.
/// </summary>
internal static class Palette
{
    internal const string Blue = "#0072b2";
    internal const string Yellow = "#f0e442";
    internal const string Vermillion = "#d55e00";
    internal const string BluishGreen = "#009e73";
    internal const string SkyBlue = "#56b4e9";
    internal const string Orange = "#e69f00";
    internal const string ReddishPurple = "#cc79a7";

    internal const string Grey = "#808080";

    /// <summary>The line between two regions of a map.</summary>
    internal const string MapEdge = "#3d444d";

    internal static string BlueLine(bool isDark) => isDark ? "#3d9bdc" : Blue;

    internal static string YellowLine(bool isDark) => isDark ? "#e0bb55" : "#7d5a00";

    internal static string VermillionLine(bool isDark) => isDark ? "#ff8a3d" : Vermillion;

    /// <summary>Vermillion for text, which is thinner than a line and so must be darker.</summary>
    internal static string VermillionText(bool isDark) => isDark ? VermillionLine(isDark) : "#b34f00";

    internal static string GreenLine(bool isDark) => isDark ? "#35c79d" : "#00795a";

    internal static string SkyBlueLine(bool isDark) => isDark ? SkyBlue : "#1f76ab";

    internal static string OrangeLine(bool isDark) => isDark ? Orange : "#8f5f00";

    internal static string PurpleLine(bool isDark) => isDark ? "#e29bc4" : "#a3467a";

    internal static string Ground(bool isDark) => isDark ? "#14181d" : "#ffffff";

    /// <summary>Black, or white on a dark background.</summary>
    internal static string Black(bool isDark) => isDark ? "#ffffff" : "#000000";

    /// <summary>Text and strong lines.</summary>
    internal static string Ink(bool isDark) => isDark ? "#e8eaed" : "#1a1d21";

    /// <summary>Less important text.</summary>
    internal static string Muted(bool isDark) => isDark ? "#a9b1bb" : "#565d66";

    internal static string Frame(bool isDark) => isDark ? "#6b747f" : "#8a929c";

    /// <summary>Hatching for missing data.</summary>
    internal static string Hatch(bool isDark) => isDark ? "#39414a" : "#c9ced4";

    internal static string GridLine(bool isDark) => isDark ? "#2b323a" : "#e4e7ea";
}
