using WalSweep.Analysis.Regions;
using WalSweep.Tests.Analysis.Counting;

namespace WalSweep.Tests.Analysis.Charts;

/// <summary>Maps of outcomes for the tests of pages and SVG files.</summary>
internal static class SampleMap
{
    /// <summary>A panel for each version of a synthetic sweep.</summary>
    internal static IFigure Of(SweepAccumulator counts, FigureShape shape, string name = "regions", string title = "Where catch-up ends")
    {
        var kinds = counts.Maps[0].Kinds;
        List<RegionPanel> panels =
            [.. Enumerable.Range(0, kinds.ProtocolCount)
                .Select(index => new RegionPanel(SyntheticSweep.Protocols[index], kinds.GridOf(index)))];
        CellGrid HoverTexts(RegionPanel panel) =>
            RegionWords.Texts(panel.Version.Label, kinds, panels.IndexOf(panel), new([], (_, _) => []));
        return new RegionMapFigure(new(panels, HoverTexts), new(title, title, title), FigureFrame.OnPage(name, shape));
    }

    /// <summary>A map with the text as its title, its subtitle, its footer and the name of both axes.</summary>
    internal static IFigure WithText(string text, string name = "hostile")
    {
        var axis = new Axis("x", text, AxisUnit.None, AxisScale.Linear, 0, 1, 2);
        var counts = SyntheticSweep.Accumulator(axis, axis, 1);
        counts.Add(new RegionRow(0.1, 0.1, Ending.Completed, RecoveryPath.Catchup, true, false, 1));
        return Of(counts, FigureShape.Wide, name, text);
    }
}
