using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>Writes the JSON Schema for configs, and the parts shared with scenario files.</summary>
internal static partial class SchemaWriter
{
    private const string _bytes = "([kKMGTP]i?)?(B|bytes?|bits?)";
    private const string _period = @"/([0-9]+(\.[0-9]+)? ?)?(ms|s|sec|m|min|h|hour|d|day|w|week)";

    private const string _numberPattern = @"^[0-9]+(\.[0-9]+)?([eE][+-]?[0-9]+)? ?";

    private static readonly JsonSerializerOptions _format =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string WriteConfig()
    {
        var definitions = Members(Enum.GetValues<UnitKind>(), ValueName, Number);
        foreach (var unit in Enum.GetValues<UnitKind>())
        {
            definitions[SpecName(unit)] = Units.Words(unit).Length > 0 ? AnyOf(Value(unit)) : AnyOf([.. Drawn(unit), .. Multiples(unit)]);
        }

        foreach (var unit in ParameterSpace.All.Where(definition => definition.AllowsNone).Select(definition => definition.Unit).Distinct())
        {
            definitions[NoneName(unit)] =
                AnyOf(Constant(Units.None), Form(SpecReader.Choice, Choice(() => AnyOf(Value(unit), Constant(Units.None)))));
        }

        definitions[SpecReader.Times] = AnyOf(Drawn(UnitKind.Ratio));
        return Document("WalSweep config", definitions, [ConfigKeys.Name], new()
        {
            [ConfigKeys.Schema] = Described("Path of this schema, for editors.", AnyText()),
            [ConfigKeys.Name] = Described("Names the sweep and its results folder: lower-case letters, digits, \"_\" and \"-\".",
                Pattern("^[a-z0-9][a-z0-9_-]{0,63}$")),
            [ConfigKeys.Title] = Text("The question at the top of the report. Default: the name."),
            [ConfigKeys.Note] = Text("Anything you want to remember."),
            [ConfigKeys.Seed] =
                Whole("Start of the random numbers. The same seed gives the same scenarios. Default 1.", 0, SweepConfig.MaxSeed),
            [ConfigKeys.Sampling] = Described(
                "sobol spreads the scenarios evenly, so that fewer give the same precision. random draws each one independently. "
                    + "Default sobol.",
                OneOf([.. Enum.GetValues<Sampler>().Select(Spelling.Of)])),
            [ConfigKeys.Count] = Whole("Number of scenarios. Raise it later to extend the sweep.", 1, SweepConfig.MaxCount),
            [ConfigKeys.Protocols] =
                Described($"Versions to compare. Default {string.Join(", ", ProtocolVersion.Generations)}.", Versions()),
            [ConfigKeys.Durability] = Described(
                "Which nodes must hold a write before it is acknowledged. A choice of modes is drawn in each scenario. "
                    + "Default sync_quorum.",
                AnyOf(Mode(), Form(SpecReader.Choice, Choice(Mode)))),
            [ConfigKeys.Compare] = Described(
                "One or two keys whose values are compared in a table, instead of the report. A key can list them: \"replicas=1,2,3\".",
                List(AnyOf(OneOf(CompareTerm.Keys), Pattern("^[a-z_.]+=.+,.+$")), most: CompareTerm.MostKeys)),
            [ConfigKeys.Rows] = Described(
                "Rows to store: those of all scenarios (the default), or of every k-th.",
                AnyOf(Constant(ConfigKeys.AllRows), Form(ConfigKeys.Every, Whole("k", 1, SweepConfig.MaxCount)))),
            [ConfigKeys.Parameters] = Described("The cluster and its settings.", Parameters(ParameterSection.Parameters)),
            [ConfigKeys.Weather] = Described("The faults.", Parameters(ParameterSection.Weather)),
            [ConfigKeys.Map] = Described("The report's map of one cluster.", Map()),
            [ServerSpec.Key] = Described("For \"walsweep server\": the volumes of a server, and the link that they share.", Server()),
            [FleetSpec.Key] = Described("For \"walsweep fleet\": the classes of volumes, and the incidents that hit their nodes.", Fleet()),
        }, anyRequired: [ConfigKeys.Count, FleetSpec.Key]);
    }

    private static JsonObject Map()
    {
        static JsonObject Axis() => OneOf([.. ParameterSpace.All.Where(OneCluster.CanBeAxis).Select(one => one.Key)]);
        return Closed(new()
        {
            [ConfigKeys.Across] = Described("The horizontal axis. Default outage.", Axis()),
            [ConfigKeys.Up] = Described("The vertical axis. Default write_rate.", Axis()),
            [ConfigKeys.At] = Described(
                "Values in place of the sweep's middle ones. A distribution gives an axis its range.",
                SharedParameters(ParameterSpace.All)),
        });
    }

    private static JsonObject Parameters(ParameterSection section) =>
        Closed(Members(ParameterSpace.All.Where(definition => definition.Section == section), definition => definition.Key, Drawable));

    /// <summary>Empty unless the parameter can be a multiple of a <see cref="ClusterUnit"/>.</summary>
    public static JsonNode[] MultiplesOfClusterUnit(ParameterDefinition definition)
    {
        if (ClusterUnit.Of(definition) is not { } unit)
        {
            return [];
        }

        var times = new JsonObject { ["type"] = "number", ["minimum"] = ClusterUnit.LeastTimes, ["maximum"] = ClusterUnit.MostTimes };
        var members = new JsonObject { [SpecReader.Of] = Constant(unit.Name), [SpecReader.Times] = times };
        return [Closed(members, [SpecReader.Of, SpecReader.Times])];
    }

    /// <summary>A parameter of a sweep, which can vary.</summary>
    private static JsonObject Drawable(ParameterDefinition definition)
    {
        var unit = definition.Unit;
        var range = Units.Words(unit).Length > 0
            ? ""
            : $" Range: {Units.Format(definition.Min, unit)} to "
                + $"{Units.Format(definition.Max, unit)}{(definition.AllowsNone ? ", or none" : "")}.";
        var auto = definition.AutoMeaning is null ? "" : $" auto: {definition.AutoMeaning}.";
        var parameter = Described($"{definition.Meaning}{range}{auto}", AnyOf(
        [
            Reference(SpecName(unit)),
            .. definition.AllowsNone ? [Reference(NoneName(unit))] : Array.Empty<JsonNode>(),
            .. definition.AutoMeaning is null ? [] : (JsonNode[])[Constant(SpecReader.Auto)],
            .. MultiplesOfClusterUnit(definition),
        ]));
        parameter.Insert(1, "default", definition.Default is ConstantSpec { Value: var value } && Units.NeedsUnit(unit)
            ? Units.Format(value, unit)
            : JsonNode.Parse(ConfigLock.Write(definition.Default, unit)));
        if (!Units.NeedsUnit(unit))
        {
            parameter["minimum"] = definition.Min;
            parameter["maximum"] = definition.Max;
        }

        return parameter;
    }

    /// <summary>A constant or a distribution, but not a multiple of another parameter.</summary>
    private static JsonNode[] Drawn(UnitKind unit) =>
    [
        Value(unit),
        .. DistributionFamily.All.Select(family =>
            Described(family.Meaning, Form(family.Name, family.IsPair ? List(Value(unit), least: 2, most: 2) : Arguments(family, unit)))),
        Form(SpecReader.Choice, Choice(() => Value(unit))),
        Form(SpecReader.Empirical, Empirical(unit)),
    ];

    private static JsonObject Arguments(DistributionFamily family, UnitKind unit) => Closed(
        Members(family.Arguments, argument => argument.Name, argument => Value(argument.IsPure ? UnitKind.Ratio : unit)),
        [.. family.Arguments.Where(argument => !argument.IsOptional).Select(argument => argument.Name)]);

    private static JsonNode[] Multiples(UnitKind unit)
    {
        string[] keys = [.. ParameterSpace.All.Where(definition => definition.Unit == unit).Select(definition => definition.Key)];
        return keys.Length < 2 ? [] : [Multiple()];

        JsonObject Multiple()
        {
            var members = new JsonObject { [SpecReader.Of] = OneOf(keys), [SpecReader.Times] = Reference(SpecReader.Times) };
            if (unit == VolumeParameters.CatchupRate.Unit)
            {
                members[SpecReader.AtLeast] =
                    Described("Only for catchup_rate: a smaller multiple is raised to this rate.", AnyOf(Value(unit)));
            }

            return Closed(members, SpecReader.Of, SpecReader.Times);
        }
    }

    private static JsonObject Choice(Func<JsonObject> value)
    {
        var weight = new JsonObject { ["type"] = "number", ["exclusiveMinimum"] = 0 };
        var weighted = new JsonObject { [SpecReader.Values] = List(value(), least: 1), [SpecReader.Weights] = List(weight, least: 1) };
        return AnyOf(List(value(), least: 1), Closed(weighted, SpecReader.Values, SpecReader.Weights));
    }

    private static JsonObject Empirical(UnitKind unit)
    {
        var isDuration = unit == UnitKind.Duration;
        string[] needed = Units.NeedsUnit(unit) ? [EmpiricalReader.Unit] : [];
        var fromFile = new JsonObject
        {
            [EmpiricalReader.File] = Text("A CSV, JSON, Excel or Parquet file. The path is relative to the config."),
            [EmpiricalReader.Sheet] = Text("The sheet of a workbook, or the list in a JSON file, if there are several."),
            [EmpiricalReader.Column] = Column(isDuration
                ? "Name or number of the column with the durations. Default: the only one that can hold them."
                : "Name or number of the column."),
            [EmpiricalReader.Unit] = OneOf(isDuration ? UnitWord.Names : Suffixes(unit)),
            [EmpiricalReader.Where] = Filters(),
            [EmpiricalReader.Min] = Value(unit),
            [EmpiricalReader.Max] = Value(unit),
        };
        foreach (var (key, words, meaning) in ChoiceKeys.Details)
        {
            fromFile[key] = words.Length == 0 ? Text(meaning) : Described(meaning, OneOf(words));
        }

        if (isDuration)
        {
            fromFile[EmpiricalReader.Start] = Column("Column with the time at which each begins, in place of a column with durations.");
            fromFile[EmpiricalReader.End] = Column("Column with the time at which each ends.");
            fromFile[EmpiricalReader.Time] = Column("Column with the time of each check or event.");
            fromFile[ChoiceKeys.CheckEvery] = Text(ChoiceKeys.CheckEveryMeaning);
            fromFile[EmpiricalReader.State] = Column("Column that says whether the host is up.");
            fromFile[EmpiricalReader.Down] = Described("The states that mean down. All others mean up.", Texts());
            fromFile[EmpiricalReader.Host] = Described("The columns that tell hosts apart, or \"none\".", Texts());
        }

        var given = new JsonObject
        {
            [SpecReader.Values] = List(new() { ["type"] = "number", ["minimum"] = 0 }, least: 1, most: EmpiricalReader.MaxObservations),
            [EmpiricalReader.Unit] = OneOf(Suffixes(unit)),
            [EmpiricalReader.Sha256] = Pattern("^[0-9a-f]{64}$"),
        };
        return AnyOf(
            Closed(fromFile, isDuration ? [EmpiricalReader.File] : [EmpiricalReader.File, EmpiricalReader.Column, .. needed]),
            Closed(given, [SpecReader.Values, .. needed]));
    }

    private static JsonObject Filters()
    {
        var condition = AnyOf(Texts(), Closed(Members(RowFilter.Operators, sign => sign, _ => Texts())));
        return Described(
            "Takes only rows with these texts in these columns, such as { \"Event\": \"Down\" }.",
            new() { ["type"] = "object", ["additionalProperties"] = condition });
    }

    /// <summary>A text or a number, or a list of them.</summary>
    private static JsonObject Texts()
    {
        static JsonObject One() => AnyOf(AnyText(), new JsonObject { ["type"] = "number" });
        return AnyOf(One(), List(One(), least: 1));
    }

    private static JsonObject Column(string description) =>
        Described(description, AnyOf(AnyText(), Whole("Its number, from 1.", 1, int.MaxValue)));

    /// <summary>A list of versions and variants, for a file that has "parameters" at its top level.</summary>
    /// <param name="otherSetting">A form that a variant's settings can take, but those parameters cannot.</param>
    public static JsonObject Versions(JsonObject? otherSetting = null)
    {
        static JsonObject BuiltIn() => OneOf(Variant.Named.SelectMany(version => new[] { version.Name, version.Label }));
        static JsonObject Requiring(string key) => new() { ["required"] = new JsonArray(key) };
        static JsonObject Choices(Rule rule) => Described(
            string.Join(' ', rule.Choices.Select(choice => $"{rule.NameOf(choice.Word)} {choice.Phrase}.")),
            OneOf(rule.Accepted));
        var keys = new JsonObject
        {
            [ConfigKeys.Name] = Described("Its name in rows and commands.", Pattern("^[a-z][a-z0-9_]{0,63}$")),
            [ConfigKeys.Label] = Described("Its name in reports. Default: the name.", AnyText()),
            [SpecReader.Of] = Described("The version that it starts from.", BuiltIn()),
            [ConfigKeys.Rules] =
                Described("The rules that it takes from other versions.", Closed(Members(Rule.All, rule => rule.Name, Choices))),
            [ConfigKeys.Parameters] = SharedParameters(VariantReader.Settable, otherSetting),
        };
        var variant = Described("A variant: a version with rules or settings of its own.", Closed(keys, ConfigKeys.Name, SpecReader.Of));
        variant["anyOf"] = new JsonArray(Requiring(ConfigKeys.Rules), Requiring(ConfigKeys.Parameters));
        var versions = List(AnyOf(BuiltIn(), variant), least: 1);
        versions["uniqueItems"] = true;
        return versions;
    }

    /// <summary>Some parameters, each as the top level describes it.</summary>
    private static JsonObject SharedParameters(IEnumerable<ParameterDefinition> definitions, JsonObject? otherForm = null) =>
        Closed(Members(definitions, one => one.Key, one =>
        {
            var shared = new JsonObject { ["$ref"] = $"#/properties/{one.SectionKey}/properties/{one.Key}" };
            return otherForm is null ? shared : AnyOf(shared, otherForm.DeepClone());
        }));

    public static JsonObject Mode() => OneOf(ConfigKeys.DurabilityModes.Select(mode => mode.Word));

    /// <summary>A number with its unit.</summary>
    public static JsonObject Number(UnitKind unit)
    {
        var suffixes = Suffixes(unit).Concat(Units.WrittenAs(unit).SelectMany(PatternsOf));
        var text = Described(Units.Describe(unit), Pattern($"{_numberPattern}({string.Join("|", suffixes)})$"));
        return unit switch
        {
            UnitKind.Count => AnyOf(new JsonObject { ["type"] = "integer", ["minimum"] = 0 }, text),
            UnitKind.Probability => new() { ["type"] = "number", ["minimum"] = 0, ["maximum"] = 1 },
            UnitKind.Ratio => new() { ["type"] = "number", ["minimum"] = 0 },
            _ when Units.IsWord(unit) => OneOf(Units.Words(unit)),
            _ => text,
        };
    }

    private static IEnumerable<string> Suffixes(UnitKind unit) => Units.WrittenAs(unit).SelectMany(Units.Suffixes);

    public static JsonObject Value(UnitKind unit) => Reference(ValueName(unit));

    public static string ValueName(UnitKind unit) => JsonNamingPolicy.SnakeCaseLower.ConvertName(unit.ToString());

    private static string NoneName(UnitKind unit) => ValueName(unit) + "_or_none";

    private static string SpecName(UnitKind unit) => ValueName(unit) + "_spec";

    // JSON Schema keywords.
    public static string Document(
        string title, JsonObject definitions, string[] required, JsonObject properties, string[]? anyRequired = null)
    {
        var schema = Closed(properties, required);
        if (anyRequired is not null)
        {
            schema["anyOf"] = new JsonArray([.. anyRequired.Select(key => new JsonObject { ["required"] = new JsonArray(key) })]);
        }

        schema.Insert(0, "$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.Insert(1, "title", title);
        schema["$defs"] = definitions;
        return schema.ToJsonString(_format) + "\n";
    }

    public static JsonObject Described(string description, JsonObject schema)
    {
        schema.Insert(0, "description", description);
        return schema;
    }

    public static JsonObject AnyOf(params JsonNode[] forms) => new() { ["anyOf"] = new JsonArray(forms) };

    public static JsonObject OneOf(IEnumerable<string> words) => new() { ["enum"] = Strings(words) };

    public static JsonObject Constant(string? word) => new() { ["const"] = word };

    public static JsonObject Reference(string name) => new() { ["$ref"] = $"#/$defs/{name}" };

    public static JsonObject AnyText() => new() { ["type"] = "string" };

    public static JsonObject Text(string description) =>
        new() { ["description"] = description, ["type"] = "string", ["maxLength"] = FieldRules.LongestText };

    public static JsonObject Pattern(string pattern) => new() { ["type"] = "string", ["pattern"] = pattern };

    public static JsonObject Whole(string description, long min, long max)
    {
        var whole = Described(description, AnyOf(Value(UnitKind.Count)));
        (whole["minimum"], whole["maximum"]) = (min, max);
        return whole;
    }

    public static JsonObject List(JsonObject items, int? least = null, int? most = null) =>
        ConfigLock.WithoutNulls(("type", "array"), ("items", items), ("minItems", least), ("maxItems", most));

    /// <summary>An object with a single key, which names the value's form.</summary>
    private static JsonObject Form(string key, JsonNode value) => Closed(new() { [key] = value }, key);

    /// <summary>An object with these keys and no other.</summary>
    public static JsonObject Closed(JsonObject properties, params string[] required) =>
        new() { ["type"] = "object", ["properties"] = properties, ["required"] = Strings(required), ["additionalProperties"] = false };

    public static JsonObject Members<T>(IEnumerable<T> items, Func<T, string> key, Func<T, JsonNode> value) =>
        new(items.Select(item => KeyValuePair.Create(key(item), (JsonNode?)value(item))));

    private static JsonArray Strings(IEnumerable<string> words) => [.. words.Select(word => JsonValue.Create(word))];

    /// <summary>The usual spellings beyond <see cref="Units.Suffixes"/>, which <see cref="Quantity"/> reads.</summary>
    private static string[] PatternsOf(UnitKind kind) => kind switch
    {
        UnitKind.Size => [_bytes, "[KMGTP]i"],
        UnitKind.ByteRate => [_bytes + _period, "([kKMGTP]i?)?[Bb]ps"],
        UnitKind.EntryRate => ["[kMG]?" + _period],
        _ => [],
    };
}
