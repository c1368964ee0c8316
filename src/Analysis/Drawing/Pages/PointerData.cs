using System.Text.Json.Nodes;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Pages;

/// <summary>The data for cluster-map.js.</summary>
internal static class PointerData
{
    internal static JsonObject Of(List<ClusterView> views, List<List<ClusterView>> shown, PointerTexts pointer, string replay)
    {
        static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode> node) => new([.. items.Select(node)]);
        static JsonArray Describe(MapAxis axis) => List(PointerTexts.LatticeOf(axis), value => new JsonObject
        {
            ["at"] = Math.Round(axis.Axis.FractionOf(value), 4),
            ["words"] = axis.Words(value),
            ["option"] = string.Join(' ', ClusterMap.ArgumentsOf(axis.Parameter, value)),
        });
        return new()
        {
            ["axes"] = new JsonArray(Describe(views[0].Map.Across), Describe(views[0].Map.Up)),
            ["shown"] = List(shown, together => List(together, view => views.IndexOf(view))),
            ["views"] = List(views, view => new JsonObject
            {
                ["command"] = string.Join(' ', [replay, .. view.Map.Arguments]),
                ["retention"] = NumberText.Bytes(view.Map.RetentionBytes),
                ["labels"] = List(view.Panels, panel => Html.Shown(panel.Version.Label)),
                ["panels"] = List(pointer.Panels[views.IndexOf(view)], rows => List(rows, row => row)),
            }),
            ["rows"] = List(pointer.Rows, row => row),
            ["texts"] = List(pointer.Texts, text => text),
        };
    }
}
