using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;
using static WalSweep.Sweep.Space.WeatherParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>The changes to a config that a report tries for one version. No two change the same setting.</summary>
internal sealed class ChangeList
{
    /// <summary>One step each, large enough to show an effect. A rate only doubles, because it takes new hardware.</summary>
    private const double _timesRate = 2, _timesTimeout = 10, _partOfLatency = 0.1;

    private const int _replicasForQuorum = 2;

    /// <summary>Clients give up after about this long, so a primary gains nothing by waiting longer.</summary>
    private const double _longestTimeoutS = 30;

    /// <summary>Every kind of fault besides the outage. A special case comes before its general kind.</summary>
    private static readonly ParameterDefinition[] _faults =
    [
        AddressChangeProbability, OutageDiskLossProbability, RestartProbability, CorrelatedProbability, BurstProbability, SpikeProbability,
        ControlOutageProbability, DiskLossProbability, PartitionProbability, IsolationProbability, PrimaryLosses, PayloadLossProbability,
        BaseNewerProbability,
    ];

    /// <param name="sweep">With all its versions, because they decide the link.</param>
    /// <param name="version">The one to change.</param>
    public ChangeList(SweepConfig sweep, ProtocolVersion version)
    {
        Sweep = sweep.With([version]);
        Version = version;
        Specs = sweep.Specs.For(version);
        var allowances = Allowance.Timers.Concat(Allowance.Budgets).Where(allowance => allowance.IsSetIn(Specs));
        Lifts = Valid(allowances.Select(allowance => new SettingChange(allowance.Setting, double.PositiveInfinity)));
        Retention = MostRetention();
        var streaming = sweep.Specs.Streams(version) ? null : StreamingIn(sweep);
        OtherSettings = Valid<Change>([streaming, LongerTimeout(), IfOther(RestartNotice, 0)]);
        var mayOverwrite = sweep.CanLosePrimary && !version.CopiesLive;
        Beside = mayOverwrite ? IfOther(RecoveryParameters.RebuildTarget, (double)Engine.RebuildTarget.Beside) : null;
        Hardware = Valid(ListHardware());
        Causes = Valid(ListCauses());
    }

    /// <summary>The sweep of this version alone.</summary>
    public SweepConfig Sweep { get; }

    public ProtocolVersion Version { get; }

    /// <summary>The version's values, before any change.</summary>
    public SpaceSpecs Specs { get; }

    /// <summary>Each timer and budget at <c>none</c>.</summary>
    public List<SettingChange> Lifts { get; }

    /// <summary>7/8 of the device. Null if the retention follows a rule, or if the device is a multiple of it.</summary>
    public SettingChange? Retention { get; }

    public List<Change> OtherSettings { get; }

    /// <summary>Keeps a replica's old data during a copy. Null if the version does that already, or no primary fails.</summary>
    public SettingChange? Beside { get; }

    /// <summary>A quorum, faster links and a larger device: what takes more than an edit of a setting.</summary>
    public List<Change> Hardware { get; }

    /// <summary>Each removes something that nobody chooses: a kind of fault, or the latency.</summary>
    public List<Change> Causes { get; }

    public List<Change> All => [.. Lifts, .. IfAny(Retention), .. OtherSettings, .. IfAny(Beside), .. Hardware, .. Causes];

    /// <summary>
    /// How a row streams if its version does not: on the same kind of link as V2, or else as any version that streams. If none does,
    /// the config has no second link to offer.
    /// </summary>
    public static SettingChange StreamingIn(SweepConfig sweep)
    {
        // V2 recommended streams even where V2 does not, and the table has it beside every V2.
        bool SetsLink(ProtocolVersion version) => version.Base == ProtocolVersion.V2 || sweep.Specs.Streams(version);

        var model = sweep.Protocols.Prepend(sweep.AdvisedVersion).FirstOrDefault(SetsLink);
        var isShared = model is null || sweep.Specs.RebuildTailOf(model) == Engine.RebuildTail.Shared;
        return isShared ? RecommendedChanges.StreamOnSharedLink : RecommendedChanges.Stream;
    }

    /// <summary>Whether a version is a variant with a value of its own for this setting.</summary>
    public static bool HasOwnValue(ProtocolVersion version, Change change) =>
        version is Variant variant && change is SettingChange value && variant.Settings.ContainsKey(value.Setting);

    /// <summary>The sweep of one version. A variant's own value would overrule the config's, so the change replaces it.</summary>
    public static SweepConfig With(SweepConfig sweep, ProtocolVersion version, IReadOnlyList<Change> changes)
    {
        var changed = Change.SetAll(sweep.With([version]), changes.Where(change => !HasOwnValue(version, change)));
        if (changed.Protocols[0] is not Variant variant)
        {
            return changed;
        }

        var settings = variant.Settings.ToDictionary();
        foreach (var change in changes.OfType<SettingChange>().Where(change => HasOwnValue(version, change)))
        {
            settings[change.Setting] = change.SpecIn(changed.Specs);
        }

        return changed.With([variant.WithSettings(settings)]);
    }

    public SweepConfig With(IReadOnlyList<Change> changes) => With(Sweep, Version, changes);

    public bool Allows(IReadOnlyList<Change> changes) => Allows(Sweep, Version, changes);

    /// <summary>Whether the config is still valid with all these changes.</summary>
    public static bool Allows(SweepConfig sweep, ProtocolVersion version, IReadOnlyList<Change> changes)
    {
        var changed = With(sweep, version, changes);
        return SpaceRules.Check(changed.Specs).Count == 0 && SpaceRules.Check(changed.Specs.For(changed.Protocols[0])).Count == 0;
    }

    private static Change[] IfAny(Change? change) => change is null ? [] : [change];

    private List<TChange> Valid<TChange>(IEnumerable<TChange?> changes)
        where TChange : Change => [.. changes.OfType<TChange>().Where(IsValid)];

    /// <summary>The config must stay valid. And no fault or write rate may be defined as a multiple of the changed setting.</summary>
    private bool IsValid(Change change)
    {
        if (change is not SettingChange { Setting: { Section: not ParameterSection.Weather } setting })
        {
            return Allows([change]);
        }

        var alone = new Design(default, []).With(change);
        var followers = alone.AsVariant().ChangesIn(Specs).Except([setting]);
        return Allows([change]) && followers.All(VariantReader.Settable.Contains);
    }

    /// <summary>One size that fits every device. It follows the device instead if that depends on the volume, or is very small.</summary>
    private SettingChange? MostRetention()
    {
        if (Specs.HasAutoRetention || !IsValid(ChangeSet.LargestRetention))
        {
            return null;
        }

        var (least, most) = Specs.With(RetentionBytes, ChangeSet.LargestRetention.Spec).Support(RetentionBytes);
        var fitsAll = Specs[WalCapacityBytes] is not RelativeSpec && least > Specs.Support(RetentionBytes).Min;
        return least == most || fitsAll ? new SettingChange(RetentionBytes, least) : ChangeSet.LargestRetention;
    }

    private IEnumerable<Change?> ListHardware()
    {
        if (Sweep.Durability.Modes is not [Durability.SyncQuorum])
        {
            yield return new DurabilityChange(Durability.SyncQuorum);
        }

        var lacksReplica = Specs.Support(VolumeParameters.Replicas).Min < _replicasForQuorum;
        var writesPerS = Specs.Support(WriteRate).Min;
        var sharesLink = Sweep.Specs.RebuildTailOf(Version) == Engine.RebuildTail.Shared;
        yield return lacksReplica ? new SettingChange(VolumeParameters.Replicas, _replicasForQuorum) : null;
        yield return Faster(RebuildRate, competing: sharesLink ? writesPerS * Specs.Support(EntryBytes).Min : 0);
        yield return Faster(CatchupRate, competing: writesPerS);
        yield return IfOther(WalCapacityBytes, WalCapacityBytes.Max);
    }

    private IEnumerable<Change?> ListCauses()
    {
        foreach (var fault in _faults.Where(fault => FaultSwitches.WhyIdle(Specs, fault) is null))
        {
            yield return IfOther(fault, 0);
        }

        yield return Specs.Support(Outages).Max > 1 ? new SettingChange(Outages, 1) : null;
        yield return Multiplied(Latency, _partOfLatency, "a tenth");
    }

    /// <summary>Twice the rate, or twice the writes that compete with it if those are faster.</summary>
    private SettingChange? Faster(ParameterDefinition rate, double competing)
    {
        var (least, most) = Specs.Support(rate);
        return least == most
            ? ValueLadder.Of(rate, Specs).Find(value => value.Number >= _timesRate * Math.Max(most, competing))
            : Multiplied(rate, _timesRate, "doubled");
    }

    /// <summary>Ten times as long, or longer if it takes that to sit out the longest latency spike. At most 30 s.</summary>
    private SettingChange? LongerTimeout()
    {
        var spikeS = Specs.Support(SpikeProbability).Max > 0 ? Specs.Support(SpikeLatency).Max : 0;
        var beyondSpikesS = spikeS > 0 ? Math.Floor(2 * spikeS) + 1 : 0;
        var ownS = Specs.Support(BarrierTimeout).Max;
        var tenfoldS = _timesTimeout * ownS;
        if (Math.Max(beyondSpikesS, tenfoldS) > _longestTimeoutS)
        {
            return ownS < _longestTimeoutS ? new SettingChange(BarrierTimeout, _longestTimeoutS) : null;
        }

        var needsMore = beyondSpikesS > tenfoldS;
        return needsMore ? new(BarrierTimeout, beyondSpikesS) : Multiplied(BarrierTimeout, _timesTimeout, "ten times as long");
    }

    private SettingChange? IfOther(ParameterDefinition setting, double value) =>
        Specs.Support(setting) == (value, value) ? null : new SettingChange(setting, value);

    private SettingChange? Multiplied(ParameterDefinition setting, double factor, string text) =>
        SpecScaling.Times(Specs[setting], factor, setting) switch
        {
            null => null,
            ConstantSpec constant => new SettingChange(setting, constant.Value),
            var spec => new(setting, spec, text),
        };
}
