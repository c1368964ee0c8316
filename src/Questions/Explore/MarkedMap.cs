using System.Text.Json.Nodes;
using WalSweep.Analysis.Studies;

namespace WalSweep.Questions.Explore;

/// <summary>
/// The map of one cluster with the page's mark. A mark is a set of values, so it stays the same scenario when the axes change. The map
/// takes those values that are on neither axis, and so passes through the mark.
/// </summary>
internal sealed class MarkedMap
{
    /// <summary>A mark can be set in this many steps along an axis, which is about one for each pixel.</summary>
    private const int _steps = 200;

    private readonly List<ParameterDefinition> _offAxes;

    /// <exception cref="ConfigException">The cluster is impossible.</exception>
    internal MarkedMap(SweepConfig config, MapFault fault, IReadOnlyDictionary<ParameterDefinition, ParameterSpec> mark)
    {
        var cluster = ClusterOf(config, fault);
        var (across, up) = (cluster.Across!.Parameter, cluster.Up!.Parameter);
        _offAxes = [.. mark.Keys.Except([across, up])];
        if (_offAxes.Count > 0)
        {
            var at = config.Map.At.ToDictionary();
            _offAxes.ForEach(parameter => at[parameter] = mark[parameter]);
            config = config.WithMap(new(across, up, at));
            cluster = ClusterOf(config, fault);
        }

        Map = new(config, cluster, fault);
        if (mark.Count == 0)
        {
            return;
        }

        // On an axis that is newer than the mark, it has the cluster's own value.
        var marked = cluster.Specs.With(mark);
        var (x, y) = (marked.Support(across).Min, marked.Support(up).Min);
        if (Covers(Map.Across, x) && Covers(Map.Up, y))
        {
            Point = (x, y);
        }
        else
        {
            Warning = $"The mark at {Map.Across.Words(x)} and {Map.Up.Words(y)} is outside these axes. Click a map to move it.";
        }
    }

    internal ClusterMap Map { get; }

    /// <summary>The mark's values on the axes; null without a mark on the map.</summary>
    internal (double Across, double Up)? Point { get; }

    /// <summary>Why a mark is not on the map.</summary>
    internal string? Warning { get; }

    /// <summary>Names the values that the map takes from the mark; empty if there are none.</summary>
    internal string Note =>
        _offAxes.Count == 0 ? "" : $"The cluster has the mark's {DisplayText.Listed(_offAxes.Select(one => one.Key.Replace('_', ' ')))}.";

    /// <summary>For each axis, the places that a mark can take: the fraction of the axis, and the value as in a config.</summary>
    internal JsonArray Stops() => new(StopsOn(Map.Across), StopsOn(Map.Up));

    private static JsonArray StopsOn(MapAxis axis)
    {
        var values = Enumerable.Range(0, _steps + 1).Select(step => axis.RoundValueAt((double)step / _steps)).Distinct();
        return Explorer.List(values, value => new JsonArray(axis.Axis.FractionOf(value), Units.Format(value, axis.Parameter.Unit)));
    }

    private static bool Covers(MapAxis axis, double value) => value >= axis.Axis.Min && value <= axis.Axis.Max;

    private static OneCluster ClusterOf(SweepConfig config, MapFault fault)
    {
        var cluster = new OneCluster(config.Specs, config.Protocols, config.Map);
        return cluster.Problem is null && cluster.Allows(fault.Changes)
            ? cluster
            : throw PageRequest.Refusal(ConfigKeys.Map, cluster.Problem ?? $"this cluster cannot have a {fault.Label}");
    }
}
