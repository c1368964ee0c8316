namespace WalSweep.Analysis.Charts;

/// <summary>
/// The three outcomes have these colours in the page, the slides, <c>plot</c> and <c>explore</c>. They differ in lightness as well as hue,
/// so that colour-blind readers can tell them apart.
/// </summary>
internal static class OutcomeColours
{
    internal const string CaughtUp = "#2b7bba", Rebuilt = "#f2d088";

    /// <summary>Kinds of one outcome share its hue, and differ in lightness.</summary>
    internal const string RebuiltByAccident = "#a87400";

    /// <summary>The same outcomes where writes were held up.</summary>
    internal const string CaughtUpSlowed = "#9cc4e8", RebuiltSlowed = "#d4a53f", RebuiltByAccidentSlowed = "#b4a27a";

    /// <summary>The two wrong choices. Neither is red, because both replicas recover.</summary>
    internal const string RebuiltTooSoon = "#b26200", ReplayedTooLong = "#5c1667";

    /// <summary>
    /// Red is a replica that never recovers, or another failure such as lost writes. It is crimson, because a warmer red looks brown to
    /// colour-blind readers.
    /// </summary>
    internal const string Harm = "#b01030";

    /// <summary>Text and thin lines need lighter shades on a dark page.</summary>
    internal const string HarmOnDark = "#ff7a8c", RebuiltTooSoonOnDark = "#f0a030";

    /// <summary>The steps of a plot's scales for amounts and for differences. They are from ColorBrewer's Purples and PRGn.</summary>
    internal static readonly string[] Amounts = ["#efedf5", "#9e9ac8", "#3f007d"];
    internal static readonly string[] Differences = ["#762a83", Palette.GridLine(isDark: false), "#1b7837"];

    /// <summary>The steps of the scale for a failure's share. Even the first is clearly red, so that a single failure shows.</summary>
    internal static readonly string[] Failures = [Theme.OnGround(Harm, 35, isDark: false), Harm];
}
