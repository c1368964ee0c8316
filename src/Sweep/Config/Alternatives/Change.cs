using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>One "what if?": another value for a setting, another durability, or another choice for a rule.</summary>
internal closed record Change
{
    /// <summary>Its name in a config.</summary>
    public abstract string Key { get; }

    /// <summary>The new value as the user typed it, or else in a few words.</summary>
    public abstract string Text { get; }

    /// <summary>The same for all spellings of a value, such as 60s and 1min.</summary>
    public virtual string Canonical => Text;

    /// <summary>
    /// The sweep that <c>--set</c> makes with these changes. Each parameter has its own random numbers, so all others are drawn as before.
    /// A variant can change too, so take the versions from the result.
    /// </summary>
    /// <exception cref="ConfigException">A rate that was given in bytes is invalid with a new entry size.</exception>
    public static SweepConfig SetAll(SweepConfig sweep, IEnumerable<Change> changes) => changes.Aggregate(sweep, SetOne);

    /// <summary>The settings that one version has after these changes.</summary>
    /// <inheritdoc cref="SetAll" path="/exception"/>
    public static SpaceSpecs SpecsAfter(SweepConfig sweep, ProtocolVersion version, IEnumerable<Change> changes)
    {
        var changed = SetAll(sweep.With([version]), changes);
        return changed.Specs.For(changed.Protocols[0]);
    }

    /// <summary>Such as "replicas 2 and durability sync_all".</summary>
    public static string Describe(IEnumerable<Change> changes) =>
        string.Join(" and ", changes.Select(change => $"{change.Key} {change.Text}"));

    public bool Sets(ParameterDefinition? setting) => this is SettingChange change && change.Setting == setting;

    private static SweepConfig SetOne(SweepConfig sweep, Change change) => change switch
    {
        SettingChange size when size.Setting == VolumeParameters.EntryBytes => SetEntrySize(sweep, size.Spec),
        SettingChange value => sweep.With(sweep.Specs.With(value.Setting, value.SpecIn(sweep.Specs)), sweep.Durability),
        DurabilityChange durability => sweep.With(sweep.Specs, durability.Spec),
        RuleChange => throw new ArgumentException($"{change.Key} is a rule, so it changes one design and not a sweep", nameof(change)),
    };

    /// <summary>A rate that was given in bytes per second keeps that value, so its entries per second change.</summary>
    private static SweepConfig SetEntrySize(SweepConfig sweep, ParameterSpec size)
    {
        var specs = sweep.Specs.With(VolumeParameters.EntryBytes, size);
        var rates = ParameterSpace.All.Where(rate => specs[rate].IsGivenInBytes);
        ParameterSpec Convert(ParameterSpec spec) =>
            spec.IsGivenInBytes ? spec.ForEntrySize(specs.Support(VolumeParameters.EntryBytes).Min) : spec;
        ProtocolVersion WithOwnRates(ProtocolVersion version) =>
            version is Variant variant && variant.Settings.Values.Any(own => own.IsGivenInBytes)
                ? variant.WithSettings(variant.Settings.ToDictionary(own => own.Key, own => Convert(own.Value)))
                : version;

        var converted = specs.With(rates.ToDictionary(rate => rate, rate => Convert(specs[rate])));
        return sweep.With([.. sweep.Protocols.Select(WithOwnRates)]).With(converted, sweep.Durability);
    }
}

/// <summary>Another value for a parameter or a kind of weather. If a list has two for one setting, the later counts.</summary>
internal sealed record SettingChange(ParameterDefinition Setting, ParameterSpec Spec, string Text) : Change
{
    public SettingChange(ParameterDefinition setting, double number)
        : this(setting, new ConstantSpec(number), Units.Format(number, setting.Unit))
    {
    }

    public SettingChange(ParameterDefinition setting, ParameterSpec spec)
        : this(setting, spec, ConfigLock.Write(spec, setting.Unit))
    {
    }

    public override string Key => Setting.Key;

    public override string Text { get; } = Text;

    public override string Canonical => ConfigLock.Write(Spec, Setting.Unit);

    /// <summary>The value as <c>--set</c> takes it.</summary>
    public string Typed => Spec switch
    {
        ConstantSpec => Text,
        AutoSpec { Unit: null } => AutoSpec.Word,
        _ => Canonical,
    };

    /// <summary>The value in base units. Only a constant has one.</summary>
    public double Number => ((ConstantSpec)Spec).Value;

    /// <summary>Removes a limit, or raises it to its maximum if it cannot be removed.</summary>
    public static SettingChange Lifting(ParameterDefinition setting) =>
        new(setting, setting.AllowsNone ? double.PositiveInfinity : setting.Max);

    /// <summary>Its value in a config. A rate that is spelled in bytes means the same there, whatever the size of the entries.</summary>
    public ParameterSpec SpecIn(SpaceSpecs specs)
    {
        if (Setting.Unit != UnitKind.EntryRate)
        {
            return Spec;
        }

        var entryBytes = specs.Support(VolumeParameters.EntryBytes).Min;
        return Quantity.TryParse(Text, UnitKind.ByteRate, out var bytesPerS)
            ? ParameterSpec.OfByteRate(bytesPerS, entryBytes)
            : Spec.ForEntrySize(entryBytes);
    }

    /// <summary>As <c>--set</c> takes it, without the section.</summary>
    public override string ToString() => $"{Key}={Typed}";
}

/// <summary>Another durability: one mode, or several that scenarios draw from.</summary>
internal sealed record DurabilityChange(DurabilitySpec Spec) : Change
{
    public DurabilityChange(Durability mode)
        : this(new DurabilitySpec(mode))
    {
    }

    public override string Key => ConfigKeys.Durability;

    public override string Text => string.Join(" or ", Spec.Modes.Select(mode => Spelling.Of(mode)));

    public override string ToString() => $"{Key}={Text}";
}

/// <summary>Another choice for one of a design's rules.</summary>
internal sealed record RuleChange(Rule Rule, string Choice) : Change
{
    public override string Key => Rule.Name;

    public override string Text => Choice;

    public override string ToString() => $"{Key}={Text}";
}
