namespace WalSweep.Sweep.Space;

/// <summary>How one parameter gets its value in a scenario, in base units. Immutable.</summary>
public abstract class ParameterSpec
{
    private Func<double, ParameterSpec>? _convert;

    private protected ParameterSpec()
    {
    }

    /// <summary>Whether it is a rate of entries that was given in bytes per second. A lock does not keep that.</summary>
    internal bool IsGivenInBytes => _convert is not null;

    /// <summary>A constant rate of entries that was given in bytes per second.</summary>
    internal static ParameterSpec OfByteRate(double bytesPerS, double entryBytes) =>
        new ConstantSpec(bytesPerS / entryBytes).GivenInBytes(otherBytes => new ConstantSpec(bytesPerS / otherBytes));

    /// <summary>A copy that remembers how it was given. <paramref name="convert"/> gives its value for another size of an entry.</summary>
    internal ParameterSpec GivenInBytes(Func<double, ParameterSpec> convert)
    {
        var copy = (ParameterSpec)MemberwiseClone();
        copy._convert = convert;
        return copy;
    }

    /// <summary>What it means if an entry has this size. Only a rate that was given in bytes changes.</summary>
    internal ParameterSpec ForEntrySize(double entryBytes) => _convert is null ? this : _convert(entryBytes).GivenInBytes(_convert);
}

/// <summary>The same value in every scenario. <see cref="double.PositiveInfinity"/> is "none", no limit.</summary>
internal sealed class ConstantSpec(double value) : ParameterSpec
{
    public double Value { get; } = value;
}

/// <summary>Computed from the rest of the scenario; see <see cref="ParameterDefinition.AutoMeaning"/>.</summary>
/// <param name="unit">Null for the parameter's own rule.</param>
/// <param name="times">The multiple of that unit.</param>
internal sealed class AutoSpec(ClusterUnit? unit, double times) : ParameterSpec
{
    public const string Word = "auto";

    private readonly AutoRule? _rule = unit?.RuleOf(times);

    /// <summary>What a config spells "auto".</summary>
    public static AutoSpec Instance { get; } = new(unit: null, times: 1);

    public ClusterUnit? Unit => unit;

    public double Times => times;

    /// <summary>"auto", or such as "2 × copy_time".</summary>
    public string Text => unit is null ? Word : $"{Units.Format(times, UnitKind.Ratio)} × {unit.Name}";

    public AutoRule RuleOf(ParameterDefinition parameter) => _rule ?? parameter.Auto!;

    /// <summary>Null if the parameter's own rule is no multiple of a unit. That of reservation_ttl has a floor of its own.</summary>
    public AutoSpec? Multiplied(double factor, ParameterDefinition parameter)
    {
        var of = unit ?? (parameter == VolumeParameters.RetentionBytes ? ClusterUnit.BreakEvenGap : null);
        return of?.Times(times * factor);
    }
}

/// <summary>A multiple of another parameter's value in the same scenario.</summary>
public sealed class RelativeSpec(ParameterDefinition baseParameter, ParameterSpec ratio) : ParameterSpec
{
    /// <summary>The other parameter.</summary>
    public ParameterDefinition BaseParameter { get; } = baseParameter;

    /// <summary>A <see cref="ConstantSpec"/> or a <see cref="DrawnSpec"/>.</summary>
    public ParameterSpec Ratio { get; } = ratio;

    /// <summary>A smaller multiple is raised to this value. Only catchup_rate can have one above 0.</summary>
    internal double Least { get; init; }

    /// <summary>The value for a value of the other parameter and a ratio.</summary>
    internal double ValueAt(double baseValue, double times, bool whole) => Math.Max(Least, SpaceSpecs.Multiple(baseValue, times, whole));

    internal RelativeSpec With(ParameterSpec otherRatio) => new(BaseParameter, otherRatio) { Least = Least };
}
