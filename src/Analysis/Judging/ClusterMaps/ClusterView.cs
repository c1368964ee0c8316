using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.ClusterMaps;

/// <summary>A report's map of one cluster, with the config's most frequent kind of outage. It needs no counts.</summary>
/// <param name="Versions">The versions that should have a panel.</param>
/// <param name="Map">Null if there is an obstacle.</param>
/// <param name="Panels">One for each version that could be traced.</param>
internal sealed record ClusterView(List<ProtocolVersion> Versions, ClusterMap? Map, List<ClusterPanel> Panels)
{
    /// <summary>Why nothing could be simulated.</summary>
    internal string? Obstacle { get; private init; }

    /// <summary>Null if every panel has a single colour.</summary>
    internal PointerTexts? Pointer { get; private init; }

    internal static ClusterView Simulate(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        List<ProtocolVersion> versions = [.. FineMaps.OnOverviews(config).Select(index => config.Protocols[index])];
        var cluster = new OneCluster(config.Specs, config.Protocols, config.Map);
        var fault = new OwnValues(config).Fault();
        var obstacle = config switch
        {
            { ModelVersion: not Simulation.ModelVersion } => "the sweep was simulated with another model version",
            _ when config.Map == MapChoice.Default && config.Specs.Support(WeatherParameters.Outages).Max == 0 => "no replica drops out",
            _ => cluster.Problem ?? (cluster.Allows(fault.Changes) ? null : $"the typical cluster cannot have a {fault.Label}"),
        };
        if (obstacle is not null)
        {
            return new(versions, Map: null, []) { Obstacle = obstacle };
        }

        try
        {
            return Trace(config, new(config, cluster, fault), versions, saved, stop);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // The axes can reach beyond the sweep, where another program's protocol may fail. The rest of the report still holds.
            return new(versions, Map: null, []) { Obstacle = $"a trial failed: {failure.Message.TrimEnd('.')}" };
        }
    }

    private static ClusterView Trace(
        SweepConfig config, ClusterMap map, List<ProtocolVersion> versions, SavedTrials saved, CancellationToken stop)
    {
        var known = versions.FindAll(version => version.Record is null);
        var inputs = Encoding.UTF8.GetString(ConfigLock.Write(config.EndingAt(1)));
        var key = new SavedKey(Study.MapOfOneCluster, config, Scenarios: 1) { Options = [inputs] };
        var traced = saved.GetOrSimulate(key, () => map.Trace(known, ClusterMap.FinestCells, stop).ConvertAll(SavedPanel.Of));
        var panels = traced.ConvertAll(panel => panel.ToPanel(known));
        var pointer = panels.TrueForAll(panel => panel.IsFlat)
            ? null
            : saved.GetOrSimulate(key with { Study = Study.HoverTexts }, () => PointerTexts.Simulate(map, panels, stop));
        return new(versions, map, panels) { Pointer = pointer };
    }
}
