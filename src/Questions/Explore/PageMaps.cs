using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Studies;
using static WalSweep.Questions.Explore.Explorer;

namespace WalSweep.Questions.Explore;

/// <summary>The report's two kinds of maps, as shapes and labels for maps.js to paint.</summary>
internal static class PageMaps
{
    /// <summary>While a slider moves, edges are accurate to about a pixel.</summary>
    private const int _quickCells = 192;

    private const int _columns = 48, _rows = 36;

    private static readonly string _recovered = Palette.GridLine(isDark: false);

    internal static JsonObject Of(MarkedMap marked, SweepConfig config, PageRequest request, bool isFinal, CancellationToken stop)
    {
        var map = marked.Map;
        var panels = map.Trace(config.Protocols, isFinal ? ClusterMap.FinestCells : _quickCells, stop);
        var row = ClusterRow.Of(map, panels, ClusterMap.Name);
        var maps = Frame(row.Subtitle, row.X, row.Y, config, request);
        maps["legend"] = List(row.Legend, look => new JsonArray(look.Label, look.Colour));
        maps["panels"] = List(config.Protocols, version => row.Panels.FirstOrDefault(panel => panel.Version == version) is { } traced
            ? Json(new TracedMap(traced.Outlines, row.Looks, traced.EdgeNames, request.Plot), row.Looks)
            : (JsonNode?)"takes too many events");
        const string Scope = "The maps show only this cluster and fault. The numbers below them cover the sweep's scenarios.";
        maps["scope"] = $"{marked.Note} {Scope}".TrimStart();
        return maps;
    }

    /// <summary>The shares among the scenarios of a sample, from the dots that <see cref="GrowingSample.Grow"/> wrote.</summary>
    internal static JsonObject Of(GrowingSample sample, byte[] dots, DotAxis x, DotAxis y, OutcomeKind subject, PageRequest request)
    {
        var config = sample.Config;
        var across = x.Axis.CutEvenly(x.Key.Length == 0 ? 1 : _columns);
        var up = y.Axis.CutEvenly(y.Key.Length == 0 ? 1 : _rows);
        OutcomeGrid CellsOf(int version)
        {
            (int, int, OutcomeKind) TrialAt(int at) => (CellAt(at, across), CellAt(at + 2, up), (OutcomeKind)dots[at + 4 + version]);
            var cells = OutcomeGrid.Count(across, up, sample.Count, scenario => TrialAt(scenario * sample.DotBytes));
            return cells.MergedIfSparse();
        }

        int CellAt(int at, Axis axis)
        {
            var place = dots[at] | (dots[at + 1] << 8);
            return place == DotAxis.Outside ? -1 : place * axis.CellCount / DotAxis.Outside;
        }

        List<OutcomeGrid> grids = [.. Enumerable.Range(0, config.Protocols.Count).Select(CellsOf)];
        var isOfStranded = subject == OutcomeKind.NotRecovered;
        var pictures = grids.ConvertAll(cells => isOfStranded ? StrandedIn(cells, request.Plot) : ShadedMap.Of(cells, request.Plot));
        var caption = $"All scenarios: the share {OutcomeKinds.Label(subject)} at each place. A click picks the nearest scenario.";
        var maps = Frame(caption, across, up, config, request);
        List<(string Label, string Colour)> legend = isOfStranded
            ? [("recovers", _recovered)]
            : [.. ClusterLooks.OfRegions.Take((int)OutcomeRegion.NeverRecovers).Select(look => (look.Label, look.Colour))];
        if (pictures.Exists(picture => picture.Squares.Count > 0))
        {
            legend.Add((StrandedSquare.LabelOf(hasSpecks: isOfStranded), OutcomeColours.Harm));
        }

        maps["legend"] = List(legend, item => new JsonArray(item.Label, item.Colour));
        maps["panels"] = List(config.Protocols.Index(), at => (JsonNode?)DotAxis.WhyOff(config, at.Item, x, y) ?? Json(pictures[at.Index]));
        var outside = grids[0].Outside.Total;
        if (outside > 0)
        {
            maps["scope"] = $"The numbers include {NumberText.Counted(outside, "scenario")} beyond the axes, which the maps leave out.";
        }

        return maps;
    }

    /// <summary>The caption and the axes.</summary>
    private static JsonObject Frame(string caption, Axis x, Axis y, SweepConfig config, PageRequest request)
    {
        JsonObject Describe(Axis axis, double lengthPx, bool isVertical) => new()
        {
            ["name"] = axis.Label,
            ["ticks"] = List(
                DotAxis.IsNone(axis) ? [] : Ticks.Choose(axis, lengthPx, TextStyle.Tick.SizePx, isVertical),
                tick => new JsonArray(tick.AtPx, tick.LabelAtPx, tick.Label)),
        };
        return new()
        {
            ["caption"] = OwnValues.CapOf(config.Specs) is { } cap ? $"{cap} {caption}" : caption,
            ["edgeColour"] = Palette.MapEdge,
            ["squareColour"] = OutcomeColours.Harm,
            ["x"] = Describe(x, request.Plot.Width, isVertical: false),
            ["y"] = Describe(y, request.Plot.Height, isVertical: true),
        };
    }

    /// <summary>All cells are plain, so that even the smallest squares show.</summary>
    private static ShadedMap StrandedIn(OutcomeGrid fine, BoxPx box)
    {
        var cells = fine.WithLargeCells();
        var area = new PlotArea(box, cells.X, cells.Y);
        return new(area, (x, y) => cells[x, y].Total > 0 ? _recovered : null)
        {
            Squares = StrandedSquare.In(area, (x, y) => cells[x, y].ShareOf(OutcomeKind.NotRecovered), hasSpecks: true),
        };
    }

    private static JsonObject Json(TracedMap map, IReadOnlyList<RegionLook> looks) => new()
    {
        ["regions"] = List(map.Regions, region => new JsonArray(looks[region.Key].Colour, PathOf(region))),
        ["edges"] = PathOf(map.Edges),
        ["labels"] = Json(map.Labels, looks),
    };

    private static JsonObject Json(ShadedMap map)
    {
        var shades = map.Area.Cells.ToLookup(at => map.ColourOf(at.X, at.Y), at => map.Area.CellBox(at.X, at.Y).Corners);
        return new()
        {
            ["regions"] = List(shades.Where(shade => shade.Key is not null), shade => new JsonArray(shade.Key, PathOf(shade))),
            ["squares"] = PathOf(map.Squares),
            ["labels"] = Json(map.Named?.Labels ?? [], ClusterLooks.OfRegions),
        };
    }

    private static JsonArray Json(List<MapLabel> labels, IReadOnlyList<RegionLook> looks) => List(labels, label => new JsonObject
    {
        ["text"] = label.Text,
        ["ink"] = looks[label.Kind].Ink(),
        ["isOfEdge"] = label.IsOfEdge,
        ["place"] = new JsonArray(label.Middle.X, label.Middle.Y, label.Direction.X, label.Direction.Y),
    });

    private static string PathOf(IEnumerable<List<PointPx>> lines) => string.Concat(lines.Select(line => SvgCanvas.Compact([.. line])));
}
