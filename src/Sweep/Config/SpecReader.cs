using WalSweep.Readers.Files;
using WalSweep.Sweep.Sampling;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>Reads how a parameter gets its value: a constant, a distribution, or a multiple of another parameter.</summary>
internal sealed class SpecReader(ErrorList errors, NumberReader numbers, string folder)
{
    /// <summary>The word for "computed by the parameter's own rule".</summary>
    public const string Auto = AutoSpec.Word;

    public const string Of = "of";
    public const string Times = "times";
    public const string AtLeast = "at_least";
    public const string Choice = "choice";
    public const string Values = "values";
    public const string Weights = "weights";
    public const string Empirical = "empirical";

    /// <summary>Dimensionless numbers: multipliers, weights and shapes.</summary>
    private static readonly ParameterDefinition _ratio = new(purpose: 0, Times, UnitKind.Ratio, 0, 1e6) { Meaning = "A pure number." };

    private static readonly ParameterDefinition _ofClusterUnit =
        new(purpose: 0, Times, UnitKind.Ratio, ClusterUnit.LeastTimes, ClusterUnit.MostTimes) { Meaning = "A factor." };

    private static readonly string[] _distributions = [.. DistributionFamily.All.Select(family => family.Name), Choice, Empirical];

    private readonly EmpiricalReader _empirical = new(errors, numbers, folder);
    private readonly string _folder = folder;

    /// <summary>Adds errors and returns null if the spec is invalid. The entry size must be read before any rate.</summary>
    public ParameterSpec? Read(ParameterDefinition definition, LocatedValue value)
    {
        var byteRatesBefore = numbers.ByteRatesRead;
        ParameterSpec? spec = value switch
        {
            { Kind: JsonKind.Text, Text: Units.None } => new ConstantSpec(double.PositiveInfinity),
            { Kind: JsonKind.Text, Text: Auto } when definition != RecoveryParameters.RebuildTail => AutoSpec.Instance,
            { Kind: JsonKind.Object } when UnitIn(value) is { } unit => ReadMultiple(definition, unit, value),
            { Kind: JsonKind.Object } when Units.Words(definition.Unit).Length == 0 && value.Find(Of) is not null =>
                ReadRelative(definition, value),
            _ => ReadDirect(definition, value),
        };
        if (definition == VolumeParameters.EntryBytes && spec is not null)
        {
            // An out-of-range size is reported separately.
            numbers.EntryBytes = spec is ConstantSpec constant ? Math.Clamp(constant.Value, definition.Min, definition.Max) : double.NaN;
        }

        return numbers.ByteRatesRead == byteRatesBefore ? spec : spec?.GivenInBytes(ConverterOf(definition, value, spec));
    }

    /// <summary>Null unless the value is a multiple of a <see cref="ClusterUnit"/>.</summary>
    public static ClusterUnit? UnitIn(LocatedValue value) => ClusterUnit.All.FirstOrDefault(unit => unit.Name == value.Find(Of)?.Text);

    /// <summary>Splits a choice into unparsed values and optional weights. Adds errors if it is malformed.</summary>
    public bool TrySplitChoice(LocatedValue value, string described, out IReadOnlyList<LocatedValue> items, out double[] weights)
    {
        (items, weights) = ([], []);
        var list = value;
        if (value.Kind == JsonKind.Object)
        {
            if (!errors.CheckKeys(value, [Values, Weights], required: [Values, Weights]))
            {
                return false;
            }

            // Error paths are the same with and without weights.
            list = value.Find(Values)!;
            list.Path = value.Path;
            var given = value.Find(Weights)!;
            if (given.Kind != JsonKind.Array || given.Items.Count != list.Items.Count)
            {
                errors.AddExpected(given, "one weight for each value");
                return false;
            }

            if (ReadAll(_ratio, given.Items) is not { } read)
            {
                return false;
            }

            weights = read;
        }

        items = list.Items;
        if (items.Count == 0)
        {
            errors.Add(list, list.Kind == JsonKind.Array
                ? "expected at least one value, found an empty list"
                : $"expected a list of values, each {described}, found {list.Describe()}");
        }

        return items.Count > 0;
    }

    /// <summary>
    /// Reads a rate again with another entry size, as <c>--set entry_bytes</c> does. That throws a <see cref="ConfigException"/> if its
    /// bounds then cross. Measured values are only scaled, because their file can take seconds to read.
    /// </summary>
    private Func<double, ParameterSpec> ConverterOf(ParameterDefinition definition, LocatedValue value, ParameterSpec spec)
    {
        if (spec is EmpiricalSpec measured)
        {
            var ownBytes = numbers.EntryBytes;
            return entryBytes => new EmpiricalSpec(
                [.. measured.Values.Select(rate => rate * ownBytes / entryBytes)], measured.SourceSha256, definition.IsWhole);
        }

        return entryBytes =>
        {
            var newErrors = new ErrorList();
            var converted = new SpecReader(newErrors, new(newErrors) { EntryBytes = entryBytes }, _folder).Read(definition, value);
            newErrors.ThrowIfAny();
            return converted!;
        };
    }

    /// <summary>A constant or a distribution.</summary>
    private ParameterSpec? ReadDirect(ParameterDefinition definition, LocatedValue value)
    {
        if (value.Kind != JsonKind.Object || Units.Words(definition.Unit).Length > 0)
        {
            return numbers.Read(definition, value) is { } constant ? new ConstantSpec(constant) : null;
        }

        if (value.Members.Count != 1)
        {
            var found = value.Members.Count == 0
                ? value.Describe()
                : string.Join(", ", value.Members.Take(4).Select(member => QuotedText.Of(member.Key)));
            errors.Add(value, $"expected one key, the kind of distribution ({string.Join(", ", _distributions)}), found {found}");
            return null;
        }

        var (key, place, given) = value.Members[0];
        try
        {
            switch (key)
            {
                case Choice:
                    return ReadChoice(definition, given);
                case Empirical:
                    return _empirical.Read(definition, given);
                case var _ when DistributionFamily.All.FirstOrDefault(family => family.Name == key) is { } family:
                    return ReadFamily(family, definition, given);
                default:
                    errors.AddUnknown(
                        place, value.Path, $"unknown distribution {QuotedText.Of(key)}{NearestKey.Hint(key, [.. _distributions, Of])}");
                    return null;
            }
        }
        catch (DistributionException refusal)
        {
            // Each distribution validates its own arguments.
            errors.Add(given, refusal.Say(number => Units.Format(number, definition.Unit)));
            return null;
        }
    }

    private AutoSpec? ReadMultiple(ParameterDefinition definition, ClusterUnit unit, LocatedValue value)
    {
        if (definition.Key != unit.SettingKey)
        {
            errors.Add(value, $"only {unit.SettingKey} can be a multiple of {unit.Name}");
            return null;
        }

        errors.CheckKeys(value, [Of, Times], required: [Of, Times]);
        var factor = value.Find(Times) is { } times ? numbers.ReadInRange(_ofClusterUnit, times) : null;
        return factor is null ? null : unit.Times(factor.Value);
    }

    private RelativeSpec? ReadRelative(ParameterDefinition definition, LocatedValue value)
    {
        var allowsLeast = definition == VolumeParameters.CatchupRate;
        errors.CheckKeys(value, allowsLeast ? [Of, Times, AtLeast] : [Of, Times], required: [Of, Times]);
        var given = value.Find(Of)!;
        var baseParameter = given.Kind == JsonKind.Text ? ParameterSpace.Find(given.Text) : null;
        if (baseParameter is null)
        {
            string[] units = ClusterUnit.Of(definition) is { } unit ? [unit.Name] : [];
            var hint = given.Kind == JsonKind.Text
                ? NearestKey.Hint(given.Text, [.. units, .. ParameterSpace.All.Select(definition => definition.Key)])
                : "";
            errors.AddExpected(given, string.Join(" or ", [.. units, "the name of another parameter"]), hint);
        }

        var ratio = value.Find(Times) is { } times ? ReadDirect(_ratio, times) : null;
        var least = allowsLeast && value.Find(AtLeast) is { } floor ? numbers.ReadInRange(definition, floor) : 0;
        return baseParameter is not null && ratio is not null && least is not null
            ? new RelativeSpec(baseParameter, ratio) { Least = least.Value }
            : null;
    }

    private FamilySpec? ReadFamily(DistributionFamily family, ParameterDefinition definition, LocatedValue value)
    {
        var arguments = family.IsPair ? ReadPair(definition, value) : ReadNamed(family, definition, value);
        if (arguments is null)
        {
            return null;
        }

        // Both forms end in a pair of bounds.
        var (min, max) = (arguments[^2], arguments[^1]);
        if (min >= max)
        {
            errors.Add(value,
                $"the lower bound {Units.Format(min, definition.Unit)} must be below the upper bound {Units.Format(max, definition.Unit)}");
            return null;
        }

        return new FamilySpec(family, arguments, definition.IsWhole);
    }

    private double[]? ReadPair(ParameterDefinition definition, LocatedValue value)
    {
        if (value.Kind != JsonKind.Array || value.Items.Count != 2)
        {
            errors.AddExpected(value, $"two bounds in a list, [from, to], each {Units.Describe(definition.Unit)}");
            return null;
        }

        return ReadAll(definition, value.Items);
    }

    private double[]? ReadNamed(DistributionFamily family, ParameterDefinition definition, LocatedValue value)
    {
        string[] required = [.. family.Arguments.Where(argument => !argument.IsOptional).Select(argument => argument.Name)];
        var isValid = errors.CheckKeys(value, [.. family.Arguments.Select(argument => argument.Name)], required);
        var arguments = AllOf(family.Arguments.Select(argument =>
            value.Find(argument.Name) is { } given ? numbers.Read(argument.IsPure ? _ratio : definition, given)
            : argument.Otherwise == RangeEnd.Least ? definition.DefaultCut ?? definition.Min : definition.Max));
        return isValid ? arguments : null;
    }

    private ChoiceSpec? ReadChoice(ParameterDefinition definition, LocatedValue value)
    {
        if (!TrySplitChoice(value, Units.Describe(definition.Unit), out var items, out var weights))
        {
            return null;
        }

        if (items.FirstOrDefault(item => item.Kind is JsonKind.Object or JsonKind.Array) is { } nested)
        {
            var plain = items.FirstOrDefault(item => item.Kind is JsonKind.Text or JsonKind.Number);
            errors.Add(nested, $"a choice takes only plain values, found {nested.Describe()}. {AdviceOnRange(definition, plain)}");
            return null;
        }

        return ReadAll(definition, items, definition.AllowsNone) is { } values ? new ChoiceSpec(values, weights, definition.IsWhole) : null;
    }

    /// <summary>How to get "off, or a range", which no single value can say.</summary>
    private static string AdviceOnRange(ParameterDefinition definition, LocatedValue? plain)
    {
        const string ListValues = "List a few values from the range instead";
        if (plain is null || definition == _ratio)
        {
            return ListValues;
        }

        var (key, off) = (definition.Key, plain.Describe());
        var variant = $$"""{ "name": "off", "of": "v2", "parameters": { "{{key}}": {{off}} } }""";
        var nextStep = VariantReader.Settable.Contains(definition)
            ? $"add a variant of your version to {QuotedText.Of(ConfigKeys.Protocols)}, such as {variant}"
            : $"run a second sweep with --set {definition.Path}={off}";
        return $"{ListValues}. For {off} or a range, give {key} the range, and {nextStep}";
    }

    private double[]? ReadAll(ParameterDefinition definition, IReadOnlyList<LocatedValue> items, bool allowsNone = false) =>
        AllOf(items.Select(item =>
            allowsNone && item is { Kind: JsonKind.Text, Text: Units.None } ? double.PositiveInfinity : numbers.Read(definition, item)));

    /// <summary>The numbers; null if one could not be read.</summary>
    private static double[]? AllOf(IEnumerable<double?> readings)
    {
        double?[] read = [.. readings];
        return Array.Exists(read, number => number is null) ? null : Array.ConvertAll(read, number => number!.Value);
    }
}
