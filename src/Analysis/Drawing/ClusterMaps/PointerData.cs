using System.Text.Json.Nodes;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>
/// What the pointer shows on a report's maps, for cluster-map.js. A page cannot simulate, so the pointer snaps to a lattice of points.
/// </summary>
internal static class PointerData
{
    private const int _steps = 20;

    /// <summary>
    /// <paramref name="shown"/> has, for each position of the switches, the indexes of the views that it shows. <paramref name="replay"/>
    /// is the start of the command that replays a point.
    /// </summary>
    internal static JsonObject Of(
        IReadOnlyList<(ClusterMap Map, List<ClusterPanel> Panels)> views, List<int[]> shown, string replay, CancellationToken stop)
    {
        static double[] Lattice(MapAxis axis) =>
            [.. Enumerable.Range(0, _steps + 1).Select(step => axis.RoundValueAt((double)step / _steps)).Distinct()];
        var (across, up) = (Lattice(views[0].Map.Across), Lattice(views[0].Map.Up));

        // Panels that share their outlines have the same trials.
        List<PanelOfMap> all = [];
        foreach (var (map, panels) in views)
        {
            all.AddRange(panels.Select(panel => new PanelOfMap(map, panel)));
        }

        var distinct = all.DistinctBy(at => at.Panel.Outlines).ToList();
        var points = InParallel.Map(distinct, at => Simulate(at.Map.TrialsOf(at.Panel.Version, stop), across, up), stop);
        List<string[]> PointsOf(ClusterPanel panel) => points[distinct.FindIndex(at => at.Panel.Outlines == panel.Outlines)];

        // Most texts, and many rows of points, occur again and again.
        var (texts, rows) = (new OrderedDictionary<string, int>(), new OrderedDictionary<string, int>());
        static int Number(OrderedDictionary<string, int> known, string text) =>
            known.TryAdd(text, known.Count) ? known.Count - 1 : known[text];

        // A point lists the numbers of its texts, but leaves out those that the point before it has too.
        string Packed(string[] point, string[]? before) =>
            string.Join('.', point.Select((text, part) => text == before?[part] ? "" : $"{Number(texts, text):x}")).TrimEnd('.');
        JsonNode Row(string[][] row) => Number(rows, string.Join(',', row.Zip(row.Prepend(null), Packed)));
        return new()
        {
            ["axes"] = new JsonArray(Describe(views[0].Map.Across, across), Describe(views[0].Map.Up, up)),
            ["shown"] = List(shown, indexes => List(indexes, index => index)),
            ["views"] = List(views, view => new JsonObject
            {
                ["command"] = string.Join(' ', [replay, .. view.Map.Arguments]),
                ["retention"] = NumberText.Bytes(view.Map.RetentionBytes),
                ["labels"] = List(view.Panels, panel => Html.Shown(panel.Version.Label)),
                ["panels"] = List(view.Panels, panel => List(PointsOf(panel).Chunk(across.Length), Row)),
            }),
            ["rows"] = List(rows.Keys, row => row),
            ["texts"] = List(texts.Keys, text => text),
        };
    }

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode> node) => new([.. items.Select(node)]);

    private static JsonArray Describe(MapAxis axis, double[] values) => List(values, value => new JsonObject
    {
        ["at"] = Math.Round(axis.Axis.FractionOf(value), 4),
        ["words"] = axis.Words(value),
        ["option"] = string.Join(' ', ClusterMap.ArgumentsOf(axis.Parameter, value)),
    });

    /// <summary>The recovery time, outcome, reason and blocked time of each point, row by row.</summary>
    private static List<string[]> Simulate(ClusterTrials trials, double[] across, double[] up)
    {
        var points = new List<string[]>();
        foreach (var y in up)
        {
            foreach (var x in across)
            {
                points.Add(TextsOf(trials.Run(x, y)));
            }
        }

        return points;
    }

    private static string[] TextsOf(in Outcome outcome)
    {
        var kind = PointKind.Of(in outcome);
        var isUnnoticed = kind < PointKind.NotRecovered && double.IsNaN(outcome.RecoveryS);
        return
        [
            kind < PointKind.NotRecovered && !isUnnoticed ? NumberText.Duration(outcome.RecoveryS) : "",
            isUnnoticed ? "stayed in sync" : PointKind.Looks[PointKind.SlowsWrites(kind) ? kind - 1 : kind].Label,
            outcome.Reason == Cause.Recovered ? "" : CauseWords.Of(outcome.Reason),
            outcome.BlockedS > 0 ? NumberText.Duration(outcome.BlockedS) : "",
        ];
    }

    private sealed record PanelOfMap(ClusterMap Map, ClusterPanel Panel);
}
