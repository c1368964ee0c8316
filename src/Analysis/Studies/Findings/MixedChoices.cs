namespace WalSweep.Analysis.Studies;

/// <summary>
/// The keys whose listed values a result averages together. A choice without weights usually lists alternatives, and then no cluster has
/// their average. A choice with weights says how often each value occurs, so it does not count.
/// </summary>
internal sealed record MixedChoices(List<string> Keys, List<string> KeysToCompare)
{
    /// <summary>As many as <c>--compare</c> takes.</summary>
    private const int _mostNamedKeys = 2;

    /// <summary>Such as "the listed retention values".</summary>
    internal string InWords => $"the listed {Values}";

    /// <summary>The audience of a slide has not seen the config, and would look for a list on the slide.</summary>
    internal string OnSlide => $"the sweep's {Values}";

    /// <summary>One line for above a table, with the flag that separates the values.</summary>
    internal string Notice
    {
        get
        {
            var flags = KeysToCompare.Select(key => $"--compare {key}").DefaultIfEmpty($"--compare {Keys[0]}=VALUE,VALUE");
            return $"The table averages over {InWords}. To split it, add {string.Join(' ', flags)}.";
        }
    }

    private string Values => Keys.Count > _mostNamedKeys
        ? $"values of {Keys.Count} parameters"
        : $"{DisplayText.Listed(Keys.Select(NameOf))} values";

    /// <summary>Null if nothing is mixed.  A choice does not count if no version uses its values.</summary>
    internal static MixedChoices? Find(SweepConfig config, IReadOnlyList<ProtocolVersion> versions)
    {
        List<string> keys = config.Durability is { Modes.Count: > 1, Weights.Count: 0 } ? [DurabilitySpec.Column] : [];
        foreach (var parameter in ParameterSpace.All)
        {
            var isOverruled = versions.All(version => version is Variant variant && variant.Settings.ContainsKey(parameter));
            if (ListsAlternatives(config.Specs[parameter]) && !isOverruled)
            {
                keys.Add(parameter.Key);
            }
        }

        return keys.Count == 0 ? null : new(keys, FittingOneTable(config, keys));
    }

    /// <summary>What a gain starts from, such as "V2" or "V2 (averaged over the sweep's retention values)".</summary>
    internal static string BaselineOf(SweepConfig config, ProtocolVersion version) =>
        Find(config, [version]) is { } mixed ? $"{version.Label} (averaged over {mixed.OnSlide})" : version.Label;

    /// <summary>The first keys whose combinations stay within the rows of a comparison.</summary>
    private static List<string> FittingOneTable(SweepConfig config, List<string> keys)
    {
        static int ValuesOf(ParameterSpec spec) =>
            spec is RelativeSpec multiple ? ValuesOf(multiple.Ratio) : ((ChoiceSpec)spec).Values.Count;
        List<string> fitting = [];
        var rows = config.Protocols.Count;
        foreach (var key in keys)
        {
            var values = ParameterSpace.Find(key) is { } parameter ? ValuesOf(config.Specs[parameter]) : config.Durability.Modes.Count;
            if (fitting.Count < _mostNamedKeys && rows * values <= ComparisonReader.MostRows)
            {
                fitting.Add(key);
                rows *= values;
            }
        }

        return fitting;
    }

    private static string NameOf(string key) => ParameterSpace.Find(key) is { } parameter ? SettingNames.Of(parameter) : key;

    private static bool ListsAlternatives(ParameterSpec spec) =>
        spec is RelativeSpec multiple ? ListsAlternatives(multiple.Ratio) : spec is ChoiceSpec { Values.Count: > 1, Weights.Count: 0 };
}
