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
    internal const string CaughtUpSlowed = "#9cc4e8", RebuiltSlowed = "#d4a53f", RebuiltByAccidentSlowed = "#755000";

    /// <summary>The two wrong choices. The purple is dark, because a lighter one looks blue to colour-blind readers.</summary>
    internal const string RebuiltTooSoon = "#c84e0c", ReplayedTooLong = "#5c1667";

    /// <summary>On the deck's pictures: replicas that never recover, and lost writes.</summary>
    internal const string Harm = "#b3400f";

    internal static string NotRecovered(bool isDark) => Palette.Black(isDark);
}
