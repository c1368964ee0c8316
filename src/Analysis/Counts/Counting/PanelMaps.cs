using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// The panels of the report's map that <see cref="FineMaps"/> lacks, in the same cells. In a sweep with several durability modes, those
/// are all panels, under one mode.
/// </summary>
internal sealed class PanelMaps(OutcomeLayers layers) : CountGroup, IBatchCounts
{
    /// <summary>More would be too narrow side by side. Saved counts depend on this number.</summary>
    private const int _mostPanels = 4;

    internal OutcomeLayers Layers => layers;

    protected override IReadOnlyList<ICounts> Parts => [layers];

    /// <summary>The indexes of the versions that get a panel, in ascending order. Saved counts depend on this choice.</summary>
    internal static List<int> VersionsOf(IReadOnlyList<ProtocolVersion> versions)
    {
        ProtocolVersion[] wanted = [ProtocolVersion.V2, ProtocolVersion.V15, ProtocolVersion.V1, ProtocolVersion.V2Recommended];
        int RankOf(ProtocolVersion version) => version switch
        {
            { IsBuiltIn: false } => -1,
            _ when wanted.Contains(version) => Array.IndexOf(wanted, version),
            _ when version == ProtocolVersion.V21 || version == ProtocolVersion.V22 => wanted.Length + 1,
            _ => wanted.Length,
        };
        return [.. Enumerable.Range(0, versions.Count).OrderBy(index => RankOf(versions[index])).Take(_mostPanels).Order()];
    }

    /// <summary>The one durability mode that the map shows of a sweep with several. Otherwise null.</summary>
    internal static Durability? ModeIn(SweepConfig config) =>
        config.Durability.Modes.Count > 1 ? OneCluster.Fixed(config.Durability).Modes[0] : null;

    /// <summary>The versions that have a panel in a report, from the oldest to the newest.</summary>
    internal static List<ProtocolVersion> ShownIn(SweepConfig config)
    {
        var counted = VersionsOf(config.Protocols).Select(index => config.Protocols[index]);
        return [.. counted.OrderBy(ProtocolList.ReadingPlaceOf)];
    }

    /// <summary><see cref="FineMaps"/> adds each batch, because it has already found the cells.</summary>
    void IBatchCounts.Add(TrialBatch batch)
    {
    }
}
