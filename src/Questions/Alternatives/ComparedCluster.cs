namespace WalSweep.Questions.Alternatives;

/// <summary>Says in one line which cluster a comparison is about: what is set, what has its default, and what is averaged over.</summary>
internal static class ComparedCluster
{
    private const int _mostListedValues = 6;

    private static readonly ParameterDefinition[] _alwaysNamed =
    [
        VolumeParameters.Replicas, VolumeParameters.WriteRate, VolumeParameters.EntryBytes, VolumeParameters.CatchupRate,
        RecoveryParameters.RebuildRate, RecoveryParameters.VolumeBytes, VolumeParameters.WalCapacityBytes, VolumeParameters.RetentionBytes,
        VolumeParameters.RetentionTime, RecoveryParameters.ReservationTtl, WeatherParameters.Outages,
    ];

    /// <summary>These shape a fault, so they are named wherever it can happen.</summary>
    private static readonly ParameterDefinition[] _ofFaults =
    [
        WeatherParameters.Outage, WeatherParameters.OutageGap, WeatherParameters.BurstFactor, WeatherParameters.BurstDelay,
        WeatherParameters.BurstDuration, WeatherParameters.SpikeLatency, WeatherParameters.SpikeDuration, WeatherParameters.ControlOutage,
        WeatherParameters.PrimaryLossDelay, WeatherParameters.PrimaryLoss, RecoveryParameters.LeaseTimeout,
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

        foreach (var parameter in Named(sweep, question).Where(parameter => !compared.Contains(parameter.Key)))
        {
            var exempt = sweep.Protocols.Where(version => HasOwn(version, parameter)).Select(version => version.Label).ToList();
            var exception = exempt.Count == 0 ? "" : $" (not for {DisplayText.Listed(exempt)})";
            var text = $"{parameter.Key} {TextOf(specs[parameter], parameter.Unit, entryBytes)}{exception}";
            var group = ConfigLock.IsDefault(specs, parameter) ? defaults : given;
            (Varies(specs[parameter]) ? averaged : group).Add(text);
        }

        static string Sentence(string start, List<string> items) => items.Count == 0 ? "" : $"{start} {string.Join(", ", items)}. ";
        return $"{Sentence("Cluster:", given)}{Sentence("Defaults:", defaults)}{Sentence("Each row averages over", averaged)}".TrimEnd();
    }

    /// <summary>
    /// For the terminal, which leaves the cluster to the page. Modes and quorums differ in kind, so their average holds for none of them.
    /// </summary>
    public static IEnumerable<string> OnMixedQuorums(SweepConfig sweep, ComparisonQuestion question)
    {
        bool IsCompared(string key) => question.Keys.Any(compared => compared.Name == key);
        static string Note(string key, IEnumerable<string> values) =>
            $"Each row averages over {key} {DisplayText.Listed(values)}. To see one, run the sweep with --set {key}={values.First()}";

        var modes = sweep.Durability.Modes;
        if (modes.Count > 1 && !IsCompared(ConfigKeys.Durability))
        {
            yield return Note(ConfigKeys.Durability, modes.Select(mode => Spelling.Of(mode)));
        }

        var replicas = VolumeParameters.Replicas;
        if (sweep.Specs[replicas] is DrawnSpec drawn && Varies(drawn) && !IsCompared(replicas.Key))
        {
            yield return Note(replicas.Key, RoundValues.Of(drawn, replicas.Unit, entryBytes: double.NaN).Select(value => value.Text));
        }
    }

    /// <summary>Whether a version ignores the sweep's value of a setting.</summary>
    public static bool HasOwn(ProtocolVersion version, ParameterDefinition setting) =>
        (version is Variant variant && variant.Settings.ContainsKey(setting))
        || (setting == VolumeParameters.RetentionBytes && version.ReservesToBreakEven)
        || (setting == RecoveryParameters.RebuildTarget && version.CopiesLive);

    private static bool HasBestEffort(SweepConfig sweep, ComparisonQuestion question) =>
        question.Combinations().Exists(values => Change.SetAll(sweep, values).Durability.Modes.Contains(Durability.BestEffort));

    private static IEnumerable<ParameterDefinition> Named(SweepConfig sweep, ComparisonQuestion question)
    {
        var ofRows = question.Combinations().ConvertAll(values => Change.SetAll(sweep, values).Specs);
        bool IsUsed(ParameterDefinition key) => ofRows.Exists(specs => FaultSwitches.WhyIdle(specs, key) is null);
        var ofFaults = _ofFaults.Where(IsUsed).ToList();
        var changesAddresses = ofRows.Exists(specs => specs.Support(WeatherParameters.AddressChangeProbability).Max > 0);
        if (changesAddresses || ofFaults.Contains(WeatherParameters.PrimaryLoss))
        {
            // A failover and a new address both wait for the control plane's next turn.
            ofFaults.Add(RecoveryParameters.ControlCycle);
        }

        if (HasBestEffort(sweep, question))
        {
            ofFaults.AddRange([VolumeParameters.Latency, VolumeParameters.Fsync]);
        }

        var changed = ParameterSpace.All.Where(parameter => !ConfigLock.IsDefault(sweep.Specs, parameter));
        return _alwaysNamed.Union(ofFaults).Union(changed).Where(key => key.Section != ParameterSection.Weather || IsUsed(key));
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
