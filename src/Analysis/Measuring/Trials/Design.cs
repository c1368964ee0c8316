using System.Collections.Immutable;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>Rules and settings without a name. Designs with the same of both are equal.</summary>
internal sealed record Design(RuleSet Rules, ImmutableDictionary<ParameterDefinition, ParameterSpec> Settings)
{
    /// <summary>Tells apart designs whose settings differ.</summary>
    public string SettingsKey => KeyOf(Settings);

    public static string KeyOf(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> settings) => string.Join(
        ", ", settings.Select(one => $"{one.Key.Key} {ConfigLock.Write(one.Value, one.Key.Unit)}").Order(StringComparer.Ordinal));

    /// <summary>The version must be built in, or a variant of one that is.</summary>
    public static Design Of(ProtocolVersion version) =>
        new(version.Rules!.Value, (version as Variant)?.Settings.ToImmutableDictionary() ?? []);

    public Design With(params IEnumerable<Change> changes) => changes.Aggregate(this, (design, change) => new(
        change.Rules.Aggregate(design.Rules, (rules, own) => rules.With(own.Rule, own.Choice)), design.Settings.SetItems(change.Settings)));

    public Variant AsVariant(string name = "design", string label = "design", ProtocolVersion? of = null) =>
        new(name, label, of?.Origin ?? ProtocolVersion.V15, Rules, Settings);

    /// <summary>Whether its settings are valid in a config, and leave the faults as they are.</summary>
    public bool Suits(SpaceSpecs specs) =>
        AsVariant().ChangesIn(specs).IsSubsetOf(VariantReader.Settable) && SpaceRules.Check(specs.With(Settings)).Count == 0;

    public bool Equals(Design? other) => other is not null && Rules == other.Rules && SettingsKey == other.SettingsKey;

    public override int GetHashCode() => HashCode.Combine(Rules, Settings.Count);
}

internal enum ChangeKind
{
    /// <summary>It needs code.</summary>
    Rule,

    /// <summary>It needs no code.</summary>
    Tuning,

    /// <summary>Its gain rests on delays that the config assumes, so it is never grouped with a rule.</summary>
    Assumption,
}

/// <summary>The smallest thing that a team can do to a design.</summary>
internal sealed record Change(string Name, ChangeKind Kind)
{
    /// <summary>The largest retention to try. It leaves the rest of the device to the writes during a recovery.</summary>
    public const double MostOfDevice = 7.0 / 8;

    public static Change KeepMoreWal { get; } = Tuning(
        "keep more WAL", (VolumeParameters.RetentionTime, new ConstantSpec(double.PositiveInfinity)),
        (VolumeParameters.RetentionBytes, new RelativeSpec(VolumeParameters.WalCapacityBytes, new ConstantSpec(MostOfDevice))));

    public IReadOnlyList<(Rule Rule, string Choice)> Rules { get; init; } = [];

    public ImmutableDictionary<ParameterDefinition, ParameterSpec> Settings { get; init; } = [];

    /// <summary>In the words of a config, such as "promotion=established max_rounds=128".</summary>
    public string Spelled => string.Join(' ', Rules.Select(one => $"{one.Rule}={one.Choice}")
        .Concat(Settings.Select(one => $"{one.Key.Key}={one.Value.Text(one.Key.Unit)}").Order(StringComparer.Ordinal)));

    /// <summary>The rules in which a target differs, and then the settings that are worth a try.</summary>
    public static List<Change> Between(ProtocolVersion start, ProtocolVersion target)
    {
        var (from, to) = (Design.Of(start), Design.Of(target));

        // V1 always knows a replica's address. That is a simplification, and nothing that a team could build.
        List<Rule> rules = [.. to.Rules.DifferencesFrom(from.Rules).Where(rule => (rule, to.Rules[rule]) != (Rule.Rejoin, Behaviour.V1))];
        var faster = rules.FindAll(rule => !IsFast(from.Rules, rule) && IsFast(to.Rules, rule));
        Change Of(string name, ChangeKind kind, List<Rule> some) =>
            new(name, kind) { Rules = some.ConvertAll(one => (one, to.Rules[one])) };
        List<Change> changes = [.. rules.Except(faster).Select(rule => Of(rule.Name, ChangeKind.Rule, [rule]))];
        if (faster.Count > 0)
        {
            changes.Add(Of("a faster control plane", ChangeKind.Assumption, faster));
        }

        var never = new ConstantSpec(double.PositiveInfinity);
        changes.Add(KeepMoreWal);
        changes.Add(Tuning("allow more rounds", (RecoveryParameters.MaxRounds, never)));
        changes.Add(Tuning("let reservations last", (RecoveryParameters.ReservationTtl, never)));
        changes.Add(new($"the settings of {target.Label}", ChangeKind.Tuning) { Settings = to.Settings });
        return changes.FindAll(change => from.With(change) != from);
    }

    public static Change Of(Rule rule, string choice) => new(rule.Name, ChangeKind.Rule) { Rules = [(rule, choice)] };

    /// <summary>Under V2, both rules of the control plane take a fixed short delay. Under V1.5, both wait for the next cycle.</summary>
    private static bool IsFast(RuleSet rules, Rule rule) =>
        (rule == Rule.Rejoin && rules.Registers) || (rule == Rule.RebuildOrders && rules.Orchestrates);

    public static Change Tuning(string name, params (ParameterDefinition Parameter, ParameterSpec Value)[] settings) =>
        new(name, ChangeKind.Tuning) { Settings = settings.ToImmutableDictionary(one => one.Parameter, one => one.Value) };

    public override string ToString() => Name;
}
