using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Lists every two-digit value of a setting, spelled in the kind of unit that the config uses: MiB, MB, Mbit or entries.</summary>
internal static class ValueLadder
{
    /// <summary>0.001, 0.0011, … 1, 1.1, … 980, 990.</summary>
    private static readonly decimal[] _numbers =
        [.. from step in new[] { 0.0001m, 0.001m, 0.01m, 0.1m, 1, 10 } from digits in Enumerable.Range(10, 90) select digits * step];

    private static readonly string[] _bitRates = ["Gbit/s", "Mbit/s", "kbit/s", "B/s"];

    /// <summary>Ascending, within the setting's own range. It ends with "none" if the setting allows that.</summary>
    /// <param name="setting">The key.</param>
    /// <param name="specs">The config. The unit is the one in which its values are shortest.</param>
    /// <param name="typed">The <see cref="SpaceSpecs.TypedRates"/>, which overrule that.</param>
    public static List<SettingChange> Of(
        ParameterDefinition setting, SpaceSpecs specs, IReadOnlyDictionary<ParameterDefinition, string>? typed = null)
    {
        var entryBytes = specs[VolumeParameters.EntryBytes] is ConstantSpec entry ? entry.Value : double.NaN;
        var reader = new NumberReader(new()) { EntryBytes = entryBytes };
        string InConfig(ParameterDefinition key) => typed?.GetValueOrDefault(key) ?? specs[key] switch
        {
            RelativeSpec multiple => InConfig(multiple.BaseParameter),
            AutoSpec => "",
            var spec => string.Concat(RoundValues.Of(spec, key.Unit, entryBytes).Select(value => value.Text)),
        };
        List<SettingChange> ladder = [];
        foreach (var text in TextsFor(setting, InConfig(setting)))
        {
            var located = new LocatedValue(ConfigChange.IsNumber(text) ? JsonKind.Number : JsonKind.Text, default, text) { Path = "" };
            var value = reader.Read(setting, located)!.Value;
            if (value >= setting.Min && value <= setting.Max && (!setting.IsWhole || double.IsInteger(value)))
            {
                ladder.Add(new(setting, new ConstantSpec(value), text));
            }
        }

        return setting.AllowsNone ? [.. ladder, SettingChange.Lifting(setting)] : ladder;
    }

    private static IEnumerable<string> TextsFor(ParameterDefinition setting, string inConfig)
    {
        var hasBytes = inConfig.Contains('B', StringComparison.Ordinal) || Quantity.TryParse(inConfig, UnitKind.ByteRate, out _);
        var isInBits = inConfig.Contains('b', StringComparison.Ordinal);
        var kind = setting.Unit == UnitKind.EntryRate && hasBytes ? UnitKind.ByteRate : setting.Unit;
        var isBinary = kind is UnitKind.Size or UnitKind.ByteRate && (!hasBytes || inConfig.Contains("iB", StringComparison.Ordinal));
        double SizeOf(string suffix) => Quantity.TryParse($"1{suffix}", kind, out var size) ? size : 1;
        double StartOf(string suffix) => suffix == "min" ? UnitText.MinutesFromS : SizeOf(suffix);

        var suffixes = Units.Suffixes(kind).Where(one => one.Contains("iB", StringComparison.Ordinal) == isBinary || SizeOf(one) == 1);
        var ascending = (isInBits ? _bitRates : suffixes).Reverse().ToList();
        yield return $"0{Units.BaseSuffix(kind)}";
        foreach (var (index, suffix) in ascending.Index())
        {
            var size = SizeOf(suffix);
            var start = index == 0 && size == 1 ? 0 : StartOf(suffix);
            var end = index + 1 < ascending.Count ? StartOf(ascending[index + 1]) : double.PositiveInfinity;
            foreach (var number in _numbers.Where(number => (double)number * size >= start && (double)number * size < end))
            {
                yield return number.ToString("0.####", CultureInfo.InvariantCulture) + suffix;
            }
        }
    }
}
