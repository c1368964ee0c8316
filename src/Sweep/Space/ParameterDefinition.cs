namespace WalSweep.Sweep.Space;

/// <summary>
/// Everything about one parameter. Config checks, schema, reference tables, sampler and columns derive from its declaration in a
/// …Parameters.cs file.
/// </summary>
public sealed class ParameterDefinition
{
    internal ParameterDefinition(int purpose, string key, UnitKind unit, double min, double max) =>
        (Purpose, Key, Unit, Min, Max) = (purpose, key, unit, min, max);

    /// <summary>
    /// Identifies this parameter's random draws; changing it would change every sweep's scenarios. Also its slot among a scenario's values,
    /// so it is below <see cref="ParameterSpace.Slots"/>.
    /// </summary>
    public int Purpose { get; }

    /// <summary>Its key in a config.</summary>
    public string Key { get; }

    /// <summary>Its kind of unit.</summary>
    public UnitKind Unit { get; }

    /// <summary>The minimum, in base units.</summary>
    public double Min { get; }

    /// <summary>The maximum other than "none", in base units.</summary>
    public double Max { get; }

    /// <summary>Its config section: weather, unless it fills an engine field.</summary>
    public ParameterSection Section => Field is null ? ParameterSection.Weather : ParameterSection.Parameters;

    /// <summary>A one-sentence description. To reword a released one, see <see cref="Rows.CorrectedMeanings"/>.</summary>
    public required string Meaning { get; init; }

    /// <summary>Whether it can be unlimited.</summary>
    public bool AllowsNone { get; internal init; }

    /// <summary>How often it is drawn.</summary>
    public DrawnFor DrawnFor { get; internal init; }

    /// <summary>Whether rows always have its column, as a weather fact.</summary>
    public bool IsWeatherFact { get; internal init; }

    /// <summary>The "auto" rule in words; null if there is none.</summary>
    public string? AutoMeaning => Auto?.Meaning;

    /// <summary>Its value if a config does not set it.</summary>
    public ParameterSpec Default { get; internal init; } = AutoSpec.Instance;

    /// <summary>
    /// Its value if a lock or a scenario file does not set it. Users have stored such files, so this stays when the default changes.
    /// </summary>
    internal ParameterSpec StoredDefault { get; init; } = AutoSpec.Instance;

    /// <summary>Whether its values are whole numbers.</summary>
    public bool IsWhole => Unit is UnitKind.Count or UnitKind.Size;

    /// <summary>The key of its section.</summary>
    public string SectionKey => Section == ParameterSection.Weather ? "weather" : "parameters";

    /// <summary>Its path in a config: section.key.</summary>
    public string Path => $"{SectionKey}.{Key}";

    /// <summary>Its column name: the key and unit.</summary>
    public string Column => Unit switch
    {
        UnitKind.Duration => Key + "_s",
        UnitKind.Size => Key.EndsWith("_bytes", StringComparison.Ordinal) ? Key : Key + "_bytes",
        UnitKind.EntryRate => Key + "_per_s",
        UnitKind.ByteRate => Key + "_bytes_per_s",
        _ => Key,
    };

    /// <summary>
    /// Whether it was added after Release 1. At its <see cref="StoredDefault"/>, such a parameter is left out of a sweep's identity, so
    /// older results folders stay valid.
    /// </summary>
    internal bool IsNew => Purpose is 40 or 64 or > 78;

    /// <summary>
    /// Replaces <see cref="Min"/> as a distribution's default lower bound. It is the minimum of earlier releases, so their configs draw the
    /// same scenarios.
    /// </summary>
    internal double? DefaultCut { get; init; }

    /// <summary>The engine field it fills; null for weather parameters.</summary>
    internal EngineField? Field { get; init; }

    internal AutoRule? Auto { get; init; }

    /// <inheritdoc/>
    public override string ToString() => Path;
}

/// <summary>A parameter's section in a config.</summary>
public enum ParameterSection
{
    /// <summary><c>parameters</c>: the cluster and its settings.</summary>
    Parameters,

    /// <summary><c>weather</c>: the faults.</summary>
    Weather,
}

/// <summary>How often a parameter is drawn.</summary>
public enum DrawnFor
{
    /// <summary>Once per scenario.</summary>
    Scenario,

    /// <summary>Once per outage.</summary>
    Outage,

    /// <summary>Once per primary loss.</summary>
    PrimaryLoss,
}
