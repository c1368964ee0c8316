using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The few styles of the deck's pictures: blue catches up, sand rebuilds, red is a harm, and green is its absence.</summary>
internal static class DeckStyles
{
    internal const string Plain = "deck", Strong = "deck deck-strong", Muted = "deck deck-muted", Large = "deck-large";
    internal const string CatchesUp = "deck-blue", Rebuilds = "deck-sand", Harm = "deck-red";
    internal const string BlueText = $"{Strong} deck-blue-text", SandText = $"{Strong} deck-sand-text";
    internal const string HarmText = $"{Strong} deck-red-text", GoodText = $"{Strong} deck-green";
    internal const string OnDark = "deck-on-dark", OnLight = "deck-on-light";
    internal const string Curve = "deck-curve", GoodCurve = "deck-good-curve", Dot = "deck-dot", GoodDot = "deck-green";
    internal const string Edge = "deck-edge", Mark = "deck-mark", MarkGround = "deck-mark-ground";

    internal const double LargeSizePx = 18;

    internal static string Rules(bool isDark) => FormattableString.Invariant($$"""
        .ws .deck{font-size:{{DeckText.SizePx}}px}
        .ws .deck-strong{font-weight:600}
        .ws .{{Large}}{font-size:{{LargeSizePx}}px;font-weight:600}
        .ws .deck-muted{fill:{{Palette.Muted(isDark)}}}
        .ws .{{CatchesUp}}{fill:{{OutcomeColours.CaughtUp}}}
        .ws .{{Rebuilds}}{fill:{{OutcomeColours.Rebuilt}}}
        .ws .{{Harm}}{fill:{{OutcomeColours.Harm}}}
        .ws .deck-blue-text{fill:{{Palette.BlueLine(isDark)}}}
        .ws .deck-sand-text{fill:{{Palette.OrangeLine(isDark)}}}
        .ws .deck-red-text{fill:{{(isDark ? Palette.VermillionText(isDark) : OutcomeColours.Harm)}}}
        .ws .deck-green{fill:{{Palette.GreenLine(isDark)}}}
        .ws .{{OnDark}}{fill:{{Palette.Black(isDark: true)}}}
        .ws .{{OnLight}}{fill:{{Palette.Black(isDark: false)}}}
        .ws .{{Dot}}{fill:{{Palette.Ink(isDark)}}}
        .ws .{{Curve}}{fill:none;stroke:{{Palette.BlueLine(isDark)}};stroke-width:3.5px;stroke-linejoin:round}
        .ws .{{GoodCurve}}{fill:none;stroke:{{Palette.GreenLine(isDark)}};stroke-width:3.5px}
        .ws .{{Edge}}{fill:none;stroke:{{Palette.Black(isDark: false)}};stroke-width:2px}
        .ws .{{MarkGround}}{fill:none;stroke:{{Palette.MapEdge}};stroke-width:3px}
        .ws .{{Mark}}{fill:none;stroke:{{Palette.Black(isDark: true)}};stroke-width:1.8px;stroke-dasharray:5 3}

        """);
}

/// <summary>The text of the deck's pictures. It has one size, which a projector still shows at the back of a room.</summary>
internal static class DeckText
{
    internal const double SizePx = 15, LinePx = 18;

    /// <summary>The distance from the middle of a line to its baseline.</summary>
    internal const double DropPx = 5.3;

    internal static double WidthPx(string text, bool isBold = false) => DisplayText.WidthPx(text, SizeOf(isBold));

    internal static List<string> Wrap(string text, double widthPx, int mostLines, bool isBold = false) =>
        DisplayText.Wrap(DisplayText.Clean(text), widthPx + 1, SizeOf(isBold), mostLines);

    /// <summary>Lines below each other, centred vertically on a point.</summary>
    internal static void Draw(ICanvas canvas, PointPx middle, IReadOnlyList<string> lines, string style, Anchor anchor = Anchor.Start)
    {
        foreach (var (index, line) in lines.Index())
        {
            var offsetPx = LinePx * (index - ((lines.Count - 1) / 2.0));
            canvas.Text(new(middle.X, middle.Y + offsetPx + DropPx), line, style, anchor);
        }
    }

    private static double SizeOf(bool isBold) => isBold ? SizePx * DisplayText.BoldFactor : SizePx;
}
