using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>Traces the map of one cluster. It needs no counts.</summary>
internal sealed record ClusterStudy(SweepConfig Sweep) : IStudy<ClusterView>
{
    /// <summary>The whole config, because the map also depends on keys that leave the rows as they are.</summary>
    private string Lock => Encoding.UTF8.GetString(ConfigLock.Write(Sweep.EndingAt(1)));

    public ClusterView Run(Lab lab)
    {
        List<ProtocolVersion> versions = [.. FineMaps.OnOverviews(Sweep).Select(index => Sweep.Protocols[index])];
        var cluster = new OneCluster(Sweep.Specs, Sweep.Protocols, Sweep.Map);
        var own = new OwnValues(Sweep);
        var fault = own.Fault();
        var obstacle = Sweep switch
        {
            { ModelVersion: not Simulation.ModelVersion } => "the sweep was simulated with another model version",
            _ when Sweep.Map == MapChoice.Default && !own.HasOutage => "no replica drops out",
            _ => cluster.Problem ?? (cluster.Allows(fault.Changes) ? null : $"the typical cluster cannot have a {fault.Label}"),
        };
        if (obstacle is not null)
        {
            return new(versions, Map: null, []) { Obstacle = obstacle };
        }

        try
        {
            return Trace(new(Sweep, cluster, fault), versions, lab);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // The axes can reach beyond the sweep, where another program's protocol may fail. The rest of the report still holds.
            return new(versions, Map: null, []) { Obstacle = $"a trial failed: {failure.Message.TrimEnd('.')}" };
        }
    }

    private ClusterView Trace(ClusterMap map, List<ProtocolVersion> versions, Lab lab)
    {
        var known = versions.FindAll(version => version.Record is null);
        var panels = lab.Get(new Tracing(Lock, map, known)).ConvertAll(panel => panel.ToPanel(known));
        var isFlat = panels.TrueForAll(panel => panel.IsFlat);
        return new(versions, map, panels) { Pointer = isFlat ? null : lab.Get(new Hovering(Lock, map, panels)) };
    }

    /// <summary>The map and its versions follow from the lock, so only that is a property, and so in the key.</summary>
    private sealed class Tracing(string configLock, ClusterMap map, List<ProtocolVersion> versions) : ISavedStudy<List<SavedPanel>>
    {
        public string Lock { get; init; } = configLock;

        public string Name => "the map of one cluster";

        public JsonTypeInfo Format => ClusterFormats.Default.ListSavedPanel;

        public List<SavedPanel> Run(Lab lab) => map.Trace(versions, ClusterMap.FinestCells, lab.Stop).ConvertAll(SavedPanel.Of);
    }

    /// <inheritdoc cref="Tracing"/>
    private sealed class Hovering(string configLock, ClusterMap map, List<ClusterPanel> panels) : ISavedStudy<PointerTexts>
    {
        public string Lock { get; init; } = configLock;

        public string Name => "the hover texts";

        public JsonTypeInfo Format => ClusterFormats.Default.PointerTexts;

        public PointerTexts Run(Lab lab) => PointerTexts.Simulate(map, panels, lab.Stop);
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
    Converters = [typeof(ParameterAsIndex), typeof(ArrayAsBytes<int>), typeof(ListAsBytes<PointPx>)])]
[JsonSerializable(typeof(List<SavedPanel>))]
[JsonSerializable(typeof(PointerTexts))]
internal sealed partial class ClusterFormats : JsonSerializerContext;

internal sealed class ParameterAsIndex() : AsIndex<ParameterDefinition>([.. ParameterSpace.All]);

internal static class ClusterFindings
{
    extension(SweepFindings findings)
    {
        internal ClusterView ClusterView => findings.Get(new ClusterStudy(findings.Config));
    }
}
