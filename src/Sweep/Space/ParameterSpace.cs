namespace WalSweep.Sweep.Space;

/// <summary>Every parameter a sweep can vary.</summary>
internal static class ParameterSpace
{
    /// <summary>One more than the highest possible slot. Slot 0 and those of <see cref="DrawPurposes"/> belong to no parameter.</summary>
    internal const int Slots = 103;

    /// <summary>In documentation order. Keys and purposes are unique across sections.</summary>
    public static IReadOnlyList<ParameterDefinition> All { get; } =
        [.. VolumeParameters.All, .. RecoveryParameters.All, .. WeatherParameters.All];

    private static readonly Dictionary<string, ParameterDefinition> _byKey = All.ToDictionary(definition => definition.Key);

    /// <summary>The parameter of this key, or null.</summary>
    public static ParameterDefinition? Find(string key) => _byKey.GetValueOrDefault(key);
}

/// <summary>Collects parameters as they are declared, so that no second list is needed.</summary>
internal sealed class ParameterList : List<ParameterDefinition>
{
    /// <summary>Declares a parameter that takes its range from <see cref="ParameterRanges"/>, and its default from the engine.</summary>
    public ParameterDefinition Add(
        int purpose, string key, UnitKind unit, EngineField field, string meaning, ParameterSpec? storedDefault = null)
    {
        var range = ParameterRanges.Of(key);
        return Add(purpose, key, unit, range.Min, range.Max, field, meaning, storedDefault: storedDefault);
    }

    /// <summary>
    /// Declares a parameter with its own limits for configs. A new purpose is a number above 78 that no parameter or
    /// <see cref="DrawPurposes"/> uses. The default is <paramref name="ifAbsent"/>, else "auto" if there is a rule, else the engine's.
    /// </summary>
    /// <remarks>
    /// These limits are deliberately narrower than the engine's range, which is often just "positive". A distribution needs finite
    /// bounds to draw from, and a value far outside them is probably a wrong unit.
    /// </remarks>
    public ParameterDefinition Add(
        int purpose, string key, UnitKind unit, double min, double max, EngineField? field, string meaning, ParameterSpec? ifAbsent = null,
        bool allowsNone = false, ParameterSpec? storedDefault = null,
        AutoRule? auto = null, DrawnFor drawnFor = DrawnFor.Scenario, bool isWeatherFact = false, double? defaultCut = null)
    {
        ifAbsent ??= auto is null ? new ConstantSpec(field!.Value.Default) : AutoSpec.Instance;
        Add(new ParameterDefinition(purpose, key, unit, min, max)
        {
            Field = field,
            Meaning = meaning,
            Default = ifAbsent,
            StoredDefault = storedDefault ?? ifAbsent,
            AllowsNone = allowsNone,
            Auto = auto,
            DrawnFor = drawnFor,
            IsWeatherFact = isWeatherFact,
            DefaultCut = defaultCut,
        });
        return this[^1];
    }
}
