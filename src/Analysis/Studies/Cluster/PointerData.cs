using System.Text.Json.Nodes;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The data for cluster-map.js.</summary>
internal static class PointerData
{
    internal static JsonObject Of(ClusterMap map, List<ClusterPanel> panels, PointerTexts pointer, string replay)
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
            ["axes"] = new JsonArray(Describe(map.Across), Describe(map.Up)),
            ["command"] = string.Join(' ', [replay, .. map.Arguments]),
            ["labels"] = List(panels, panel => Html.Shown(panel.Version.Label)),
            ["panels"] = List(pointer.Panels, rows => List(rows, row => row)),
            ["rows"] = List(pointer.Rows, row => row),
            ["texts"] = List(pointer.Texts, text => text),
        };
    }
}
