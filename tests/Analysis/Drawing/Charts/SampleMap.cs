using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>Maps of outcomes for the tests of pages and SVG files.</summary>
internal static class SampleMap
{
    /// <summary>The map of the first version of a synthetic sweep.</summary>
    internal static ReportFigure Of(SweepAccumulator counts) => ReportSection.Of("map", SlideOf(counts, "regions", "Title")).Picture!;

    /// <summary>A map with the text as its title, its line and the name of both axes.</summary>
    internal static Figure WithText(string text, string name = "hostile")
    {
        var axis = new Axis("x", text, AxisUnit.None, AxisScale.Linear, 0, 1, 2);
        var counts = SyntheticSweep.Accumulator(axis, axis, 1);
        counts.Add(new RegionRow(0.1, 0.1, Ending.Completed, RecoveryPath.Catchup, true, false, 1));
        return SlideOf(counts, name, text).Figure;
    }

    private static DeckSlide SlideOf(SweepAccumulator counts, string name, string text)
    {
        var panel = new RegionPanel(SyntheticSweep.Protocols[0], counts.Maps[0].Kinds.GridOf(0));
        var texts = MapHoverTexts.Of(panel, retention: null, "walsweep replay results");
        return new(name, text, new OutcomeMap([new(Retention: null, [panel])]) { TextsOf = (_, _) => texts }, text);
    }
}
