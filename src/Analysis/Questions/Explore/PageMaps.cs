using System.Text.Json.Nodes;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
using static WalSweep.Analysis.Explore.Explorer;

namespace WalSweep.Analysis.Explore;

/// <summary>The report's two kinds of maps, as shapes and labels for maps.js to paint.</summary>
internal static class PageMaps
{
    /// <summary>While a slider moves, edges are accurate to about a pixel.</summary>
    private const int _quickCells = 192;

    private const int _scenariosPerCell = 40, _leastCellsAcross = 3, _mostCellsAcross = 32;

    private static readonly ShareScale[] _scales = [ShareScale.CaughtUp, ShareScale.NotRecovered];

    internal static IEnumerable<(string Name, string Label)> Views => MapFault.All.Select(one => (one.Name, $"one cluster: {one.Label}"))
        .Concat(_scales.Select(scale => (Fates.Column(scale.Outcome), $"all scenarios: {scale.Label}")));

    /// <summary>The cluster of the request's view; null if that is a view of all scenarios.</summary>
    /// <exception cref="ConfigException">The cluster is impossible.</exception>
    internal static ClusterMap? ClusterOf(SweepConfig config, PageRequest request)
    {
        if (MapFault.All.FirstOrDefault(one => one.Name == request.View) is not { } fault)
        {
            return null;
        }

        var cluster = new OneCluster(config.Specs, config.Protocols, config.Map);
        return cluster.Problem is null && cluster.Allows(fault.Changes)
            ? new(config, cluster, fault)
            : throw PageRequest.Refusal(ConfigKeys.Map, cluster.Problem ?? $"this cluster cannot have a {fault.Label}");
    }

    internal static JsonObject Of(ClusterMap map, SweepConfig config, PageRequest request, bool isFinal, CancellationToken stop)
    {
        var row = map.RowOf(map.Trace(config.Protocols, isFinal ? ClusterMap.FinestCells : _quickCells, stop), ClusterMap.Name);
        var maps = Json(row, config, request, _ => "takes too many events");
        maps["scope"] = "The maps show only this cluster and fault. The numbers below them cover the sweep's scenarios.";
        return maps;
    }

    /// <summary>The shares among the scenarios of a sample, from the dots that <see cref="GrowingSample.Grow"/> wrote.</summary>
    internal static JsonObject Of(GrowingSample sample, byte[] dots, DotAxis x, DotAxis y, PageRequest request)
    {
        var (config, scale) = (sample.Config, _scales.First(one => Fates.Column(one.Outcome) == request.View));
        var across = Math.Clamp((int)Math.Sqrt((double)sample.Count / _scenariosPerCell), _leastCellsAcross, _mostCellsAcross);
        int Cells(DotAxis axis) => axis.Axis.CutEvenly(axis.Key.Length == 0 ? 1 : across).CellCount;
        var (columns, rows) = (Cells(x), Cells(y));
        FateCounts[,] CellsOf(int index)
        {
            var (counts, cells) = (new long[columns * rows * Fates.Count], new FateCounts[columns, rows]);
            for (var at = 0; at < sample.Count * sample.DotBytes; at += sample.DotBytes)
            {
                var column = (dots[at] | (dots[at + 1] << 8)) * columns / DotAxis.Outside;
                var row = (dots[at + 2] | (dots[at + 3] << 8)) * rows / DotAxis.Outside;
                if (column < columns && row < rows)
                {
                    counts[(((row * columns) + column) * Fates.Count) + dots[at + 4 + index]]++;
                }
            }

            foreach (var (cell, own) in counts.Chunk(Fates.Count).Index())
            {
                cells[cell % columns, cell / columns] = new(own[0], own[1], own[2], own[3]);
            }

            return cells;
        }

        List<FateCounts[,]> outcomes = [.. Enumerable.Range(0, config.Protocols.Count).Select(CellsOf)];
        MapPanel PanelOf(ProtocolVersion version, int index) => scale.PanelOf(new(x.Axis, y.Axis, outcomes[index]), version, version.Label);
        string? WhyOff(ProtocolVersion version) => DotAxis.WhyOff(config, version, x, y);
        List<MapPanel> panels = [.. config.Protocols.Select(PanelOf).Where(panel => WhyOff(panel.Version!) is null)];
        var caption = $"All scenarios: the {scale.Label} at each place. A click picks the nearest scenario.";
        var maps = Json(new("shares", "", caption, x.Axis, y.Axis, scale.Looks, panels), config, request, WhyOff);
        var outside = sample.Count - outcomes[0].Cast<FateCounts>().Sum(cell => cell.Total);
        if (outside > 0)
        {
            maps["scope"] = $"The numbers include {NumberText.Counted(outside, "scenario")} beyond the axes, which the maps leave out.";
        }

        if (scale.Outcome != Fate.NotRecovered)
        {
            maps["stranded"] = new JsonObject
            {
                ["label"] = StrandedSquare.Label,
                ["fill"] = new JsonArray(OutcomeColours.NotRecovered(isDark: false), OutcomeColours.NotRecovered(isDark: true)),
                ["paths"] = List(outcomes, cells => StrandedPath(cells, request)),
            };
        }

        return maps;
    }

    /// <summary>The squares of one version's replicas that do not recover.</summary>
    private static string StrandedPath(FateCounts[,] cells, PageRequest request)
    {
        var (columns, rows) = (cells.GetLength(0), cells.GetLength(1));
        var (widthPx, heightPx) = (request.Plot.Width / columns, request.Plot.Height / rows);
        return string.Concat(
            from column in Enumerable.Range(0, columns)
            from row in Enumerable.Range(0, rows)
            let share = (double)cells[column, row].NotRecovered / cells[column, row].Total
            where StrandedSquare.IsDrawn(share)
            let cell = new BoxPx(column * widthPx, (rows - 1 - row) * heightPx, widthPx, heightPx)
            select SvgCanvas.Compact([.. StrandedSquare.Outline(cell, share)]));
    }

    private static JsonObject Json(MapRow row, SweepConfig config, PageRequest request, Func<ProtocolVersion, string?> whyOff)
    {
        JsonObject Describe(Axis axis, double lengthPx, bool isVertical) => new()
        {
            ["name"] = axis.Label,
            ["ticks"] = List(
                axis.Label.Length == 0 ? [] : Ticks.Choose(axis, lengthPx, Theme.NoteSizePx, isVertical),
                tick => new JsonArray(tick.AtPx, tick.LabelAtPx, tick.Label)),
        };
        return new()
        {
            ["caption"] = OwnValues.CapOf(config.Specs) is { } cap ? $"{cap} {row.Subtitle}" : row.Subtitle,
            ["x"] = Describe(row.X, request.Plot.Width, isVertical: false),
            ["y"] = Describe(row.Y, request.Plot.Height, isVertical: true),
            ["looks"] = List(row.Looks, look => new JsonObject
            {
                ["label"] = row.Legend.Contains(look) ? look.Label : null,
                ["fill"] = new JsonArray(look.Light, look.Dark),
                ["ink"] = new JsonArray(look.Ink(isDark: false), look.Ink(isDark: true)),
            }),
            ["panels"] = List(config.Protocols, version => row.Panels.FirstOrDefault(panel => panel.Version == version) is { } map
                ? Json(new(map.Outlines, row.Looks, map.EdgeNames, request.Plot))
                : (JsonNode?)whyOff(version)),
        };
    }

    private static JsonObject Json(TracedMap map)
    {
        static string Path(IEnumerable<List<PointPx>> lines) => string.Concat(lines.Select(line => SvgCanvas.Compact([.. line])));
        return new()
        {
            ["regions"] = List(map.Regions, region => new JsonArray(region.Key, Path(region))),
            ["edges"] = Path(map.Edges),
            ["labels"] = List(map.Labels, label => new JsonObject
            {
                ["text"] = label.Text,
                ["kind"] = label.Kind,
                ["isOfEdge"] = label.IsOfEdge,
                ["place"] = new JsonArray(label.Middle.X, label.Middle.Y, label.Direction.X, label.Direction.Y),
            }),
        };
    }
}
