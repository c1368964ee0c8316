namespace WalSweep.Analysis.Trials;

internal enum ChangeKind
{
    /// <summary>It needs code.</summary>
    Rule,

    /// <summary>It needs no code.</summary>
    Tuning,

    /// <summary>Its gain rests on delays that the config assumes, so it is never grouped with a rule.</summary>
    Assumption,
}

/// <summary>Changes that a team makes together, with the name that a plan gives them.</summary>
internal sealed record ChangeSet(string Name, ChangeKind Kind, params IReadOnlyList<Change> Changes)
{
    /// <summary>The largest retention, whatever the size of the device.</summary>
    public static SettingChange LargestRetention { get; } = new(
        VolumeParameters.RetentionBytes,
        new RelativeSpec(VolumeParameters.WalCapacityBytes, new ConstantSpec(AutoRule.MostOfDevice)),
        "7/8 of the device");

    public static ChangeSet KeepMoreWal { get; } =
        new("keep more WAL", ChangeKind.Tuning, SettingChange.Lifting(VolumeParameters.RetentionTime), LargestRetention);

    public List<RuleChange> Rules => [.. Changes.OfType<RuleChange>()];

    public Dictionary<ParameterDefinition, ParameterSpec> Settings =>
        Changes.OfType<SettingChange>().ToDictionary(change => change.Setting, change => change.Spec);

    /// <summary>In the words of a config, such as "promotion=established max_rounds=128".</summary>
    public string Spelled
    {
        get
        {
            var settings = Changes.Except(Rules).Select(SpecText.Spelled).Order(StringComparer.Ordinal);
            return string.Join(' ', Rules.Select(SpecText.Spelled).Concat(settings));
        }
    }

    /// <summary>Gives some rules the choices of a design.</summary>
    public static ChangeSet OfRules(string name, ChangeKind kind, IEnumerable<Rule> rules, Design model) =>
        new(name, kind, [.. rules.Select(rule => new RuleChange(rule, model.Rules[rule]))]);

    public override string ToString() => Name;
}
