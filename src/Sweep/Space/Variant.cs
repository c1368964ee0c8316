namespace WalSweep.Sweep.Space;

/// <summary>
/// A version with rules or settings of its own. It runs as its <see cref="Base"/>, on scenarios that are drawn with these settings
/// (<see cref="SpaceSpecs.For"/>). Each parameter has its own random numbers, so everything else is drawn as for the other versions.
/// A variant of another program's protocol has only settings: its rules are null.
/// </summary>
internal sealed class Variant(
    string name, string label, ProtocolVersion of, RuleSet? rules, IReadOnlyDictionary<ParameterDefinition, ParameterSpec> settings)
    : ProtocolVersion(name, label, comparedWith: of)
{
    /// <summary>SeaweedFS's failover until 2 April 2026, which also has a lease (docs/versions.md).</summary>
    public static readonly Variant V15WithLagLimit = new(
        "v1_5_built", "V1.5 with a lag limit", V15,
        V15.Rules!.Value.With(Rule.Promotion, Behaviour.LagLimit).With(Rule.Fencing, Behaviour.V2));

    /// <summary>V1.5 with what any version could have, so that V2 gets no credit for it (docs/versions.md).</summary>
    public static readonly Variant V15Patched = new(
        "v1_5_patched", "V1.5 patched", V15,
        V15.Rules!.Value.With(Rule.Retention, Behaviour.AlwaysKept).With(Rule.RebuildGrant, Behaviour.Streamed)
            .With(Rule.Promotion, Behaviour.Established).With(Rule.Fencing, Behaviour.V2)
            .With(Rule.EpochOnRestart, Behaviour.V2).With(Rule.Truncation, Behaviour.V2));

    public static readonly Variant V2Amended = new("v2_amended", "V2 amended", V2, AmendedRules.List);

    /// <summary>What folders of Release 7 store under that name: it lacks the rule <c>rebuild_retries</c>.</summary>
    public static readonly Variant V2AmendedWithFourRules =
        new(V2Amended.Name, V2Amended.Label, V2, AmendedRules.List.With(Rule.RebuildRetries, Behaviour.V2));

    public Variant(string name, string label, ProtocolVersion of, RuleSet rules)
        : this(name, label, of, rules, new Dictionary<ParameterDefinition, ParameterSpec>())
    {
    }

    /// <summary>What can be named without being defined: the built-in versions, and the variants that WalSweep ships.</summary>
    public static IReadOnlyList<ProtocolVersion> Named { get; } = [.. All, V15WithLagLimit, V15Patched, V2Amended];

    public IReadOnlyDictionary<ParameterDefinition, ParameterSpec> Settings => settings;

    /// <summary>Whether a version is one of <see cref="Named"/>, and not a config's own variant that has taken such a name.</summary>
    public static bool IsShipped(ProtocolVersion version) => version is not Variant { Settings.Count: > 0 }
        && Named.Append(V2AmendedWithFourRules).Any(named => named.Equals(version) && named.Rules == version.Rules);

    /// <summary>The checksum of its outcomes in a results folder. Null if this program can simulate it.</summary>
    public string? RecordedOutcomes { get; init; }

    /// <inheritdoc cref="RecordedProtocol.Losses"/>
    public string? RecordedLosses { get; init; }

    /// <summary>The rules in which it differs from its origin, each with its choice as a config spells it.</summary>
    public IEnumerable<(Rule Rule, string Word)> OwnRules =>
        rules is { } own ? own.DifferencesFrom(Origin.Rules!.Value).Select(one => (one, own.WordOf(one))) : [];

    public override ProtocolVersion Base { get; } = rules is null ? of : WithRules(name, label, rules.Value, of);

    internal override RuleSet? Rules => rules;

    internal override RecordedProtocol? Record =>
        RecordedOutcomes is null ? null : RecordedProtocol.Of(this, RecordedOutcomes, RecordedLosses);

    public override RetentionRule Retention => Base.Retention;

    public override bool CatchesUpInRounds => Base.CatchesUpInRounds;

    internal override bool ReservesToBreakEven => Base.ReservesToBreakEven;

    internal override bool ReplaysToBreakEven => Base.ReplaysToBreakEven;

    internal override bool StreamsByDefault => Base.StreamsByDefault;

    internal override bool CopiesLive => Base.CopiesLive;

    internal override bool LimitsRebuilds => Base.LimitsRebuilds;

    internal override bool? HasFastControlPlane => Base.HasFastControlPlane;

    /// <summary>The engine cannot tell whether a scenario has the variant's settings, so it refuses rather than ignore them.</summary>
    private NotSupportedException NeedsOwnScenario =>
        new($"{Name} is a variant: draw its scenarios with SweepConfig.CreateSource(version), and run them under version.Base");

    public Variant WithSettings(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> other) =>
        new(Name, Label, Origin, rules, other) { RecordedOutcomes = RecordedOutcomes, RecordedLosses = RecordedLosses };

    /// <summary>The parameters that its settings change: those that it sets, their multiples, and an "auto" retention.</summary>
    public HashSet<ParameterDefinition> ChangesIn(SpaceSpecs specs)
    {
        HashSet<ParameterDefinition> changed = [.. settings.Keys];
        int before;
        do
        {
            before = changed.Count;
            changed.UnionWith(
                [.. ParameterSpace.All.Where(one => specs[one] is RelativeSpec multiple && changed.Contains(multiple.BaseParameter))]);
        }
        while (changed.Count > before);

        if (specs.HasAutoRetention && changed.Overlaps(AutoBounds.InputsOfRetention))
        {
            changed.Add(VolumeParameters.RetentionBytes);
        }

        return changed;
    }

    // Equal by name, so that two sweeps with different settings or rules for it can be compared.
    public override bool Equals(object? obj) => obj is Variant other && other.Name == Name && other.Origin.Equals(Origin);

    public override int GetHashCode() => Name.GetHashCode(StringComparison.Ordinal);

    internal override void Run(in Scenario scenario, Scope scope, ref TrialState state) => throw NeedsOwnScenario;

    internal override void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer) =>
        throw NeedsOwnScenario;

    internal override void Start(in ScenarioParameters parameters, ref TrialState state) => throw NeedsOwnScenario;

    internal override void Continue(ReadOnlySpan<Fault> faults, ref TrialState state) => throw NeedsOwnScenario;
}
