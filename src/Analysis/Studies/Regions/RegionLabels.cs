using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// Draws what is inside the panels of an <see cref="OutcomeMap"/>. Each edge is named once, and each region wherever its name fits. What
/// has no label anywhere goes into the <see cref="Legend"/>.
/// </summary>
internal sealed class RegionLabels
{
    /// <summary>Each name has its own kind of line, so that a reader knows it in the panels without the label.</summary>
    private static readonly string[] _lines = [DeckStyles.Edge, DeckStyles.DashedEdge, DeckStyles.DottedEdge, DeckStyles.LongDashedEdge];

    private readonly List<PlacedPanel> _panels;
    private readonly List<PanelLabels> _labels;
    private readonly List<List<PointPx>> _ownLines;
    private readonly List<string> _names;

    internal RegionLabels(List<PlacedPanel> panels, List<List<PointPx>> ownLines, bool isNarrow)
    {
        (_panels, _ownLines, _names) = (panels, ownLines, NamesIn(panels));
        var (plain, strong) = isNarrow ? (TextStyle.Detail, TextStyle.Strong) : (DeckStyles.Plain, DeckStyles.Strong);
        _labels = panels.ConvertAll(
            one => new PanelLabels(one, [.. EdgesOf(one), .. ownLines.Select(line => new RegionEdge("", one.InPixels(line)))]));

        // Regions can be thin, so their labels have no space between lines.
        var unnamedEdges = _names.FindAll(name => !TryNameEdge(name, plain with { LinePx = plain.SizePx }));
        List<OutcomeRegion> named = [];
        foreach (var (one, labels) in panels.Zip(_labels))
        {
            named.AddRange(one.Panel.Regions.FindAll(region => labels.TryName(region, strong with { LinePx = strong.SizePx })));
        }

        // A legend of colours has all of them, or none.
        var regions = panels.SelectMany(one => one.Panel.Regions).Distinct().Order().ToList();
        var areas = (regions.TrueForAll(named.Contains) ? [] : regions)
            .Select(region => LegendItem.OfArea(OutcomeRegions.NameOf(region), RegionLooks.FillOf(region)));
        Legend = new(areas.Concat(unnamedEdges.Select(ItemOf))) { Style = plain };
    }

    internal Legend Legend { get; }

    internal void Draw(ICanvas canvas, int index)
    {
        var one = _panels[index];
        canvas.Cells(one.Area, (column, row) => one.Panel.RegionOf(column, row) is { } region ? RegionLooks.FillOf(region) : null);
        EdgesOf(one).ForEach(edge => canvas.Line([.. edge.Points], LineOf(edge.Label)));
        foreach (var line in _ownLines.Select(one.InPixels))
        {
            canvas.Line([.. line], DeckStyles.MarkGround);
            canvas.Line([.. line], DeckStyles.Mark);
        }

        _labels[index].Draw(canvas);
    }

    /// <summary>The map of one cluster can have more names than there are kinds of line. It keeps those of the longest edges.</summary>
    private static List<string> NamesIn(List<PlacedPanel> panels)
    {
        var byName = panels.SelectMany(one => one.Panel.Edges).GroupBy(edge => edge.Label);
        var longest = byName.OrderByDescending(same => same.Sum(edge => Polyline.Length(edge.Points))).Take(_lines.Length);
        return [.. longest.Select(same => same.Key).OrderBy(name => (name == EdgeNames.Replay, name != EdgeNames.Retention))];
    }

    private string LineOf(string name) => _lines[_names.IndexOf(name)];

    /// <summary>The line lies on sand, because it is dark in both themes.</summary>
    private LegendItem ItemOf(string name) => new(name, LegendItem.LineWidthPx, (canvas, sample) =>
    {
        canvas.Rectangle(sample, DeckStyles.Rebuilds);
        canvas.LevelLine(sample.X, sample.Right, sample.Middle.Y, LineOf(name));
    });

    /// <summary>In pixels.</summary>
    private List<RegionEdge> EdgesOf(PlacedPanel one) =>
        [.. one.Panel.Edges.Where(edge => _names.Contains(edge.Label)).Select(edge => edge with { Points = one.InPixels(edge.Points) })];

    /// <summary>Tries the rows from the top, and in each the longest stretch first.</summary>
    private bool TryNameEdge(string name, TextStyle style)
    {
        var stretches = from one in _panels.Zip(_labels)
                        from edge in EdgesOf(one.First)
                        where edge.Label == name
                        orderby _panels.FindIndex(other => other.Row == one.First.Row), Math.Round(Polyline.Length(edge.Points)) descending
                        select (Labels: one.Second, Edge: edge);
        return stretches.Any(one => one.Labels.TryNameAlong(one.Edge, style) || one.Labels.TryNameBeside(one.Edge, style));
    }
}

/// <summary>The styles of the three regions.</summary>
internal static class RegionLooks
{
    internal static string FillOf(OutcomeRegion region) => region switch
    {
        OutcomeRegion.CatchesUp => DeckStyles.CatchesUp,
        OutcomeRegion.Rebuilds => DeckStyles.Rebuilds,
        _ => DeckStyles.Harm,
    };

    internal static string InkOn(OutcomeRegion region) => region == OutcomeRegion.Rebuilds ? DeckStyles.OnLight : DeckStyles.OnDark;
}
