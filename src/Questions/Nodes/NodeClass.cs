namespace WalSweep.Questions.Nodes;

/// <summary>Volumes that are alike, and how many of their copies an average node has.</summary>
/// <param name="Config">Their parameters, the node's settings, and the outage of a replica.</param>
/// <param name="Copies">Primaries and replicas together.</param>
/// <param name="Primaries">Those of them that are primaries.</param>
internal sealed record NodeClass(SweepConfig Config, double Copies, double Primaries)
{
    /// <summary>The specs of each volume, if a file lists them. Otherwise all are drawn from the config's.</summary>
    public IReadOnlyList<SpaceSpecs>? Listed { get; init; }

    /// <summary>A class of a fleet, whose primaries and replicas are spread evenly over the nodes.</summary>
    public static NodeClass Spread(long volumes, SweepConfig config) =>
        new(config, CopiesPerNode(volumes, config.Specs), volumes / NodeParameters.ValueIn(config.Specs, NodeParameters.Nodes));

    public static double CopiesPerNode(long volumes, SpaceSpecs specs) =>
        volumes * (specs.Support(VolumeParameters.Replicas).Max + 1) / NodeParameters.ValueIn(specs, NodeParameters.Nodes);

    /// <summary>The volumes of a node that has every class's remainder.</summary>
    public static long MostVolumes(IEnumerable<NodeClass> classes) => classes.Sum(one => (long)Math.Ceiling(one.Copies));
}
