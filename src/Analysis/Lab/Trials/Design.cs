using System.Collections.Immutable;

namespace WalSweep.Analysis.Trials;

/// <summary>Rules and settings without a name. Designs with the same of both, and the same durability, are equal.</summary>
internal sealed record Design(RuleSet Rules, ImmutableDictionary<ParameterDefinition, ParameterSpec> Settings)
{
    /// <summary>The durability that it runs under. Null stands for the sweep's own.</summary>
    public DurabilityChange? Durability { get; private init; }

    /// <summary>Tells apart designs whose settings differ.</summary>
    public string SettingsKey => KeyOf(Settings);

    public static string KeyOf(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> settings) => string.Join(
        ", ", settings.Select(one => $"{one.Key.Key} {ConfigLock.Write(one.Value, one.Key.Unit)}").Order(StringComparer.Ordinal));

    /// <summary>The version must be built in, or a variant of one that is.</summary>
    public static Design Of(ProtocolVersion version) =>
        new(version.Rules!.Value, (version as Variant)?.Settings.ToImmutableDictionary() ?? []);

    public Design With(params IEnumerable<Change> changes) => changes.Aggregate(this, (design, change) => change switch
    {
        SettingChange value => design with { Settings = design.Settings.SetItem(value.Setting, value.Spec) },
        RuleChange rule => design with { Rules = design.Rules.With(rule.Rule, rule.Choice) },
        DurabilityChange durability => design with { Durability = durability },
    });

    public Design With(params IEnumerable<ChangeSet> sets) => With(sets.SelectMany(set => set.Changes));

    /// <summary>A version that a sweep can list. All versions of a sweep share its durability, so the design must have none.</summary>
    public Variant AsVariant(string name = "design", string label = "design", ProtocolVersion? of = null) => Durability is null
        ? new(name, label, of?.Origin ?? ProtocolVersion.V15, Rules, Settings)
        : throw new InvalidOperationException($"a variant cannot have {Durability}");

    /// <summary>The version that runs this design, and the sweep in which it does.</summary>
    public (Variant Version, SweepConfig Sweep) In(SweepConfig sweep)
    {
        var version = (this with { Durability = null }).AsVariant();
        return (version, Durability is null ? sweep : Change.SetAll(sweep, [Durability]));
    }

    /// <summary>Whether its settings are valid in a config, and leave the faults as they are.</summary>
    public bool Suits(SpaceSpecs specs) =>
        AsVariant().ChangesIn(specs).IsSubsetOf(VariantReader.Settable) && SpaceRules.Check(specs.With(Settings)).Count == 0;

    public bool Equals(Design? other) =>
        other is not null && Rules == other.Rules && Durability?.Text == other.Durability?.Text && SettingsKey == other.SettingsKey;

    public override int GetHashCode() => HashCode.Combine(Rules, Settings.Count);
}
