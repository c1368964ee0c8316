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

    internal static JsonObject Of(MarkedMap marked, SweepConfig config, PageRequest request, bool isFinal, CancellationToken stop)
    {
        var map = marked.Map;
        var panels = map.Trace(config.Protocols, isFinal ? ClusterMap.FinestCells : _quickCells, stop);
        var row = ClusterRow.Of(map, panels, ClusterMap.Name);
        var maps = Frame(row.Subtitle, row.X, row.Y, config, request);
        maps["looks"] = Json(row.Looks, row.Legend);
        maps["panels"] = List(config.Protocols, version => row.Panels.FirstOrDefault(panel => panel.Version == version) is { } traced
            ? Json(new TracedMap(traced.Outlines, row.Looks, traced.EdgeNames, request.Plot))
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
        RegionPicture PictureOf(int version)
        {
            (int, int, OutcomeKind) TrialAt(int at) => (CellAt(at, across), CellAt(at + 2, up), (OutcomeKind)dots[at + 4 + version]);
            var cells = OutcomeGrid.Count(across, up, sample.Count, scenario => TrialAt(scenario * sample.DotBytes));
            return new(cells.MergedIfSparse(), request.Plot, subject);
        }

        int CellAt(int at, Axis axis)
        {
            var place = dots[at] | (dots[at + 1] << 8);
            return place == DotAxis.Outside ? -1 : place * axis.CellCount / DotAxis.Outside;
        }

        List<RegionPicture> pictures = [.. Enumerable.Range(0, config.Protocols.Count).Select(PictureOf)];
        var caption = $"All scenarios: the share {OutcomeKinds.Label(subject)} at each place. A click picks the nearest scenario.";
        var maps = Frame(caption, across, up, config, request);
        maps["looks"] = Json(RegionPicture.Looks, pictures[0].Legend);
        maps["panels"] = List(config.Protocols.Index(), at => (JsonNode?)DotAxis.WhyOff(config, at.Item, x, y) ?? Json(pictures[at.Index]));

        maps["stranded"] = new JsonObject
        {
            ["label"] = pictures[0].StrandedLegend,
            ["fill"] = new JsonArray(OutcomeColours.Harm, OutcomeColours.Harm),
            ["paths"] = List(pictures, picture => PathOf(picture.Stranded())),
        };
        var outside = pictures[0].Cells.Outside.Total;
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
            ["x"] = Describe(x, request.Plot.Width, isVertical: false),
            ["y"] = Describe(y, request.Plot.Height, isVertical: true),
        };
    }

    private static JsonArray Json(IEnumerable<RegionLook> looks, IEnumerable<RegionLook> inLegend) => List(looks, look => new JsonObject
    {
        ["label"] = inLegend.Contains(look) ? look.Label : null,
        ["fill"] = new JsonArray(look.Colour, look.Colour),
        ["ink"] = new JsonArray(look.Ink(), look.Ink()),
    });

    private static JsonObject Json(TracedMap map) => Json(map.Regions, map.Edges, map.Labels);

    private static JsonObject Json(RegionPicture picture)
    {
        var labels = new MapLabels(picture.Box);
        picture.NameRegions(labels);
        var area = picture.Area;
        var regions = area.Cells.Where(at => picture.KindAt(at.X, at.Y) is not null)
            .ToLookup(at => picture.KindAt(at.X, at.Y)!.Value, at => area.CellBox(at.X, at.Y).Corners);
        return Json(regions, edges: [], labels.Placed);
    }

    private static JsonObject Json(ILookup<int, List<PointPx>> regions, IEnumerable<List<PointPx>> edges, List<MapLabel> labels) => new()
    {
        ["regions"] = List(regions, region => new JsonArray(region.Key, PathOf(region))),
        ["edges"] = PathOf(edges),
        ["labels"] = List(labels, label => new JsonObject
        {
            ["text"] = label.Text,
            ["kind"] = label.Kind,
            ["isOfEdge"] = label.IsOfEdge,
            ["place"] = new JsonArray(label.Middle.X, label.Middle.Y, label.Direction.X, label.Direction.Y),
        }),
    };

    private static string PathOf(IEnumerable<List<PointPx>> lines) => string.Concat(lines.Select(line => SvgCanvas.Compact([.. line])));
}
