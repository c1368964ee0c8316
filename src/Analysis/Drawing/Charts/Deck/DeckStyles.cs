namespace WalSweep.Analysis.Charts;

/// <summary>
/// The few styles of the deck's pictures: blue catches up, sand rebuilds, red is a harm, and green is its absence. Their text has a size
/// that a projector still shows at the back of a room.
/// </summary>
internal static class DeckStyles
{
    internal const double LinePx = 18;

    internal const string CatchesUp = "deck-blue", Rebuilds = "deck-sand", Harm = "deck-red", Good = Theme.Better, Blue = "deck-blue-text";
    internal const string LightHarm = "deck-light-red", RedText = "deck-red-text";
    internal const string TooSoon = "deck-too-soon", TooLong = "deck-too-long", Guide = "deck-guide", Dot = "deck-dot";
    internal const string Edge = "deck-edge";
    internal const string DashedEdge = "deck-dashed-edge", DottedEdge = "deck-dotted-edge", LongDashedEdge = "deck-long-dashed-edge";
    internal const string Tick = "deck-tick", Cross = "deck-cross", BestGround = "deck-best", WorstGround = "deck-worst";

    internal static TextStyle Plain { get; } = new("deck", 15, LinePx);

    internal static TextStyle Strong { get; } = Plain with { Name = "deck-strong", IsBold = true };

    internal static TextStyle Muted => Plain.In(Theme.Muted);

    internal static TextStyle HarmText => Strong.In(RedText);

    internal static TextStyle GoodText => Strong.In(Good);

    internal static string Rules(bool isDark) => $$"""
        .ws .{{CatchesUp}}{fill:{{OutcomeColours.CaughtUp}}}
        .ws .{{Rebuilds}}{fill:{{OutcomeColours.Rebuilt}}}
        .ws .{{Harm}}{fill:{{OutcomeColours.Harm}}}
        .ws .{{LightHarm}}{fill:{{Theme.OnGround(OutcomeColours.Harm, 45, isDark)}}}
        .ws .{{Blue}}{fill:{{Palette.BlueLine(isDark)}}}
        .ws .{{RedText}}{fill:{{(isDark ? OutcomeColours.HarmOnDark : OutcomeColours.Harm)}}}
        .ws .{{Dot}}{fill:{{Palette.Ink(isDark)}}}
        .ws .{{TooSoon}}{fill:{{(isDark ? OutcomeColours.RebuiltTooSoonOnDark : OutcomeColours.RebuiltTooSoon)}}}
        .ws .{{TooLong}}{fill:{{(isDark ? Palette.PurpleLine(isDark) : OutcomeColours.ReplayedTooLong)}}}
        .ws .{{Guide}}{fill:none;stroke:{{Palette.Muted(isDark)}};stroke-width:1.5px;stroke-dasharray:6 4}
        .ws .{{Tick}}{fill:none;stroke:{{Palette.GreenLine(isDark)}};stroke-width:2px}
        .ws .{{Cross}}{fill:none;stroke:{{(isDark ? OutcomeColours.HarmOnDark : OutcomeColours.Harm)}};stroke-width:2px}
        .ws .{{BestGround}}{fill:{{Theme.OnGround(Palette.GreenLine(isDark), 18, isDark)}}}
        .ws .{{WorstGround}}{fill:{{Theme.OnGround(OutcomeColours.Harm, isDark ? 35 : 16, isDark)}}}
        .ws .{{Edge}}{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:2px}
        .ws .{{DashedEdge}}{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:2px;stroke-dasharray:6 4}
        .ws .{{DottedEdge}}{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:2px;stroke-dasharray:2 2}
        .ws .{{LongDashedEdge}}{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:2px;stroke-dasharray:14 4}

        """;
}
