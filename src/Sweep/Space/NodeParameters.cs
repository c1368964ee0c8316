using static WalSweep.Sweep.Space.Units;

namespace WalSweep.Sweep.Space;

/// <summary>
/// The settings of a whole node, for <c>fleet</c> and <c>server</c>. They are single numbers, which no sweep draws or stores. Specs carry
/// them in slots of their own, so that they can be compared and searched like a parameter.
/// </summary>
internal static class NodeParameters
{
    public const int Slots = 4;

    /// <summary>The most volumes on one node.</summary>
    public const int MostVolumes = 100_000;

    public static readonly ParameterDefinition
        Nodes = Declare(0, "nodes", UnitKind.Count, 1, 1e6, "How many nodes the fleet has.", allowsNone: false),
        Bandwidth = Declare(1, "bandwidth", UnitKind.ByteRate, KiB, TiB, "All that a node can receive, live writes included."),
        AtOnce = Declare(2, "at_once", UnitKind.Count, 1, MostVolumes, "How many of a node's volumes recover at once."),
        CopiesAtOnce = Declare(3, "copies_at_once", UnitKind.Count, 1, MostVolumes, "How many of them are copied at once.");

    public static IReadOnlyList<ParameterDefinition> All { get; } = [Nodes, Bandwidth, AtOnce, CopiesAtOnce];

    public static ParameterDefinition? Find(string key) => All.FirstOrDefault(setting => setting.Key == key);

    /// <summary>The value of one of these settings; +∞ for no limit.</summary>
    public static double ValueIn(SpaceSpecs specs, ParameterDefinition setting) => specs.Support(setting).Min;

    /// <summary>Whether the specs belong to a node whose link has a limit.</summary>
    public static bool HasLink(SpaceSpecs specs) => specs.IsOfNode && double.IsFinite(ValueIn(specs, Bandwidth));

    /// <summary>If the config sets no rate for replays or for copies, only the node's link limits them.</summary>
    public static SpaceSpecs WithRatesOfLink(SpaceSpecs specs)
    {
        if (!HasLink(specs))
        {
            return specs;
        }

        var bytesPerS = ValueIn(specs, Bandwidth);
        var entriesPerS = bytesPerS / specs.Support(VolumeParameters.EntryBytes).Min;
        Dictionary<ParameterDefinition, double> ofLink = new()
        {
            [VolumeParameters.CatchupRate] = entriesPerS,
            [RecoveryParameters.RebuildRate] = bytesPerS,
        };
        Dictionary<ParameterDefinition, ParameterSpec> rates = [];
        foreach (var (rate, value) in ofLink.Where(one => specs[one.Key] == one.Key.Default))
        {
            rates[rate] = new ConstantSpec(Math.Clamp(value, rate.Min, rate.Max));
        }

        return specs.With(rates);
    }

    private static ParameterDefinition Declare(
        int slot, string key, UnitKind unit, double min, double max, string meaning, bool allowsNone = true) =>
        new(ParameterSpace.Slots + slot, key, unit, min, max)
        {
            Meaning = meaning,
            AllowsNone = allowsNone,
            Default = new ConstantSpec(allowsNone ? double.PositiveInfinity : min),
        };
}
