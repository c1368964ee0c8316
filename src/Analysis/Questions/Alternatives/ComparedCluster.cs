using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Alternatives;

/// <summary>Says in one line which cluster a comparison is about: what is set, what has its default, and what is averaged over.</summary>
internal static class ComparedCluster
{
    private const int _mostListedValues = 6;

    private static readonly ParameterDefinition[] _alwaysNamed =
    [
        VolumeParameters.Replicas, VolumeParameters.WriteRate, VolumeParameters.EntryBytes, VolumeParameters.CatchupRate,
        RecoveryParameters.RebuildRate, RecoveryParameters.VolumeBytes, VolumeParameters.WalCapacityBytes, VolumeParameters.RetentionBytes,
        VolumeParameters.RetentionTime, RecoveryParameters.ReservationTtl, WeatherParameters.Outages, WeatherParameters.Outage,
    ];

    public static string Describe(SweepConfig sweep, ComparisonQuestion question)
    {
        var specs = sweep.Specs;
        var compared = question.Keys.Select(key => key.Name).ToList();
        var entryBytes = specs[VolumeParameters.EntryBytes] is ConstantSpec entry && !compared.Contains(VolumeParameters.EntryBytes.Key)
            ? entry.Value
            : double.NaN;
        List<string> given = [], defaults = [], averaged = [];
        if (!compared.Contains(ConfigKeys.Durability))
        {
            var modes = sweep.Durability.Modes;
            var group = modes is [Durability.SyncQuorum] ? defaults : given;
            (modes.Count > 1 ? averaged : group).Add(string.Join(" or ", modes.Select(mode => Spelling.Of(mode))));
        }

        var others = ParameterSpace.All.Where(parameter => !ConfigLock.IsDefault(specs, parameter));
        foreach (var parameter in _alwaysNamed.Union(others).Where(parameter => !compared.Contains(parameter.Key)))
        {
            var group = ConfigLock.IsDefault(specs, parameter) ? defaults : given;
            (Varies(specs[parameter]) ? averaged : group).Add($"{parameter.Key} {TextOf(specs[parameter], parameter.Unit, entryBytes)}");
        }

        static string Sentence(string start, List<string> items) => items.Count == 0 ? "" : $"{start} {string.Join(", ", items)}. ";
        return $"{Sentence("Cluster:", given)}{Sentence("Defaults:", defaults)}{Sentence("Each row averages over", averaged)}".TrimEnd();
    }

    private static bool Varies(ParameterSpec spec) =>
        spec is RelativeSpec multiple ? Varies(multiple.Ratio) : spec is DrawnSpec drawn && drawn.Distribution.Min < drawn.Distribution.Max;

    private static string TextOf(ParameterSpec spec, UnitKind unit, double entryBytes)
    {
        if (spec is RelativeSpec or AutoSpec || Units.Words(unit).Length > 0)
        {
            return spec.Text(unit);
        }

        var values = RoundValues.Of(spec, unit, entryBytes).OrderBy(value => value.Value).Select(value => value.Text).ToList();
        return spec switch
        {
            ConstantSpec or ChoiceSpec { Values.Count: <= _mostListedValues } => string.Join(" or ", values),
            ChoiceSpec or FamilySpec { Family.IsPair: true } => $"{values[0]} to {values[^1]}",
            _ => $"mostly {values[0]} to {values[^1]}",
        };
    }
}
