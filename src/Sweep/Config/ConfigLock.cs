using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Config;

/// <summary>
/// The resolved config in canonical form: all defaults and measured values, keys in ordinal order, and exact numbers. Equal sweeps have
/// equal text. <see cref="ConfigReader"/> can read it back.
/// </summary>
internal static class ConfigLock
{
    /// <summary>Its name in a results folder.</summary>
    internal const string FileName = "config.lock.json";

    private static readonly JsonWriterOptions _onOneLine = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The canonical text, as UTF-8 with LF line ends.</summary>
    public static byte[] Write(SweepConfig config) => Write(Everything(config, _ => true));

    /// <summary>The same sweep for people to edit: only the parameters that differ from their defaults, each on one line.</summary>
    internal static byte[] WriteBriefly(SweepConfig config)
    {
        // Sizes and times get the unit in which they are shortest.
        static JsonNode Readable(JsonNode json, UnitKind unit) => json switch
        {
            JsonArray items => List(items, item => Readable(item!, unit)),
            JsonObject members => new JsonObject(members.ToDictionary(one => one.Key, one => (JsonNode?)Readable(one.Value!, unit))),
            JsonValue value when Units.NeedsUnit(unit) && value.TryGetValue(out string? text) && Units.TryParse(text, unit, out var number)
                => Units.Format(number, unit),
            _ => json.DeepClone(),
        };
        static string Text(string key, JsonNode value) => key is ConfigKeys.Parameters or ConfigKeys.Weather
            ? Block(value.AsObject(), "  ")
            : OnOneLine(ParameterSpace.Find(key) is { } parameter ? Readable(value, parameter.Unit) : value);
        static string Block(JsonObject json, string indent) =>
            $"{{{string.Join(',', json.Select(one => $"\n{indent}  \"{one.Key}\": {Text(one.Key, one.Value!)}"))}\n{indent}}}";
        return Encoding.UTF8.GetBytes(Block(Everything(config, definition => !IsDefault(config.Specs, definition)), "") + "\n");
    }

    /// <summary>
    /// SHA-256 of the canonical text without the count and what only the report reads, in lower-case hex. Neither extending a sweep nor
    /// adding a parameter at its default changes it: see <see cref="ParameterDefinition.IsNew"/>.
    /// </summary>
    public static string Digest(SweepConfig config) => config.Digest ??= Digest(config, definition => definition.IsNew);

    /// <summary>Lets tests choose which parameters are new.</summary>
    internal static string Digest(SweepConfig config, Func<ParameterDefinition, bool> isNew)
    {
        var determining = Everything(config, definition => !isNew(definition) || !IsStoredDefault(config.Specs, definition));
        string[] ofReport = [ConfigKeys.Name, ConfigKeys.Title, ConfigKeys.Note, ConfigKeys.Map, ConfigKeys.Compare];
        foreach (var key in ofReport.Append(ConfigKeys.Count))
        {
            determining.Remove(key);
        }

        // A lock without the key means the same sweep.
        if (config.Sampler == Sampler.Random)
        {
            determining.Remove(ConfigKeys.Sampling);
        }

        // The label is cosmetic, and the other fields follow from the protocol.
        JsonNode Identity(ProtocolVersion version) =>
            version is Variant variant ? ToJson(variant, withLabel: false, Identity(variant.Origin), config.RecordOf(variant))
            : config.RecordOf(version) is { } record ? $"{record.Name} {record.Outcomes}"
            : version.Name;
        determining[ConfigKeys.Protocols] = List(config.Protocols, Identity);

        return Convert.ToHexStringLower(SHA256.HashData(Write(determining)));
    }

    /// <summary>A digest that also covers the map, because a report's commands depend on it.</summary>
    internal static string DigestWithMap(SweepConfig config)
    {
        var map = OnOneLine(ToJson(config.StoredMap ?? config.Map));

        // The last space stays, because the commands on stored pages have this digest.
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Digest(config)} {map} ")));
    }

    internal static bool IsDefault(SpaceSpecs specs, ParameterDefinition definition) => IsAt(definition.Default, specs, definition);

    internal static bool IsStoredDefault(SpaceSpecs specs, ParameterDefinition definition) =>
        IsAt(definition.StoredDefault, specs, definition);

    /// <summary>The first digits of the <see cref="Digest(SweepConfig)"/>, to show to people.</summary>
    public static string ShortDigest(SweepConfig config) => Digest(config)[..12];

    /// <summary>The canonical text of one spec, on one line.</summary>
    public static string Write(ParameterSpec spec, UnitKind unit) => OnOneLine(ToJson(spec, unit));

    /// <summary>The canonical text of the durability, on one line.</summary>
    public static string Write(DurabilitySpec spec) => OnOneLine(ToJson(spec));

    /// <summary>A variant as a config spells it.</summary>
    internal static JsonObject ToJson(Variant variant, bool withLabel) => ToJson(variant, withLabel, variant.Origin.Name, record: null);

    /// <summary>The same for a lock, which describes another program's protocol in <paramref name="of"/>.</summary>
    internal static JsonObject ToJson(Variant variant, bool withLabel, JsonNode of, RecordedProtocol? record)
    {
        List<Member> rules = [];
        foreach (var own in variant.OwnRules)
        {
            rules.Add(new(own.Rule.Name, own.Word));
        }

        return WithoutNulls(
            (ConfigKeys.Label, withLabel ? variant.Label : null),
            (ConfigKeys.Losses, withLabel ? record?.Losses : null),
            (ConfigKeys.Name, variant.Name),
            (SpecReader.Of, of),
            (ConfigKeys.Outcomes, record?.Outcomes),
            (ConfigKeys.Parameters, ToJson(variant.Settings)),
            (ConfigKeys.Rules, rules.Count == 0 ? null : SortedByKey(rules)));
    }

    /// <summary>A report's searches ask this for thousands of configs, and most of their specs need no text to tell.</summary>
    private static bool IsAt(ParameterSpec spec, SpaceSpecs specs, ParameterDefinition definition) =>
        ReferenceEquals(specs[definition], spec) || Write(specs[definition], definition.Unit) == Write(spec, definition.Unit);

    private static string OnOneLine(JsonNode json) => Encoding.UTF8.GetString(Write(json, _onOneLine));

    private static byte[] Write(JsonObject config) => [.. Write(config, new() { Indented = true, NewLine = "\n" }), (byte)'\n'];

    private static byte[] Write(JsonNode json, JsonWriterOptions options)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            json.WriteTo(writer);
        }

        return buffer.ToArray();
    }

    private static JsonObject Everything(SweepConfig config, Func<ParameterDefinition, bool> isWanted) => WithoutNulls(
        (ConfigKeys.Compare, config.Compare.Count > 0 ? List(config.Compare, term => term.ToString()) : null),
        (ConfigKeys.Count, config.Count),
        (ConfigKeys.Durability, ToJson(config.Durability)),
        (ConfigKeys.Map, config.Map != MapChoice.Default ? ToJson(config.Map) : null),
        (ConfigKeys.Name, config.Name),
        (ConfigKeys.Note, config.Note),
        (ConfigKeys.Parameters, Section(config.Specs, ParameterSection.Parameters, isWanted)),
        (ConfigKeys.Protocols, List(config.InListedOrder, version => ProtocolList.Write(config, version))),
        (ConfigKeys.Rows, config.RowsEvery == 1 ? ConfigKeys.AllRows : new JsonObject { [ConfigKeys.Every] = config.RowsEvery }),
        (ConfigKeys.Sampling, Spelling.Of(config.Sampler)),
        (ConfigKeys.Seed, config.Seed),
        (ConfigKeys.Title, config.Title),
        (ConfigKeys.Weather, Section(config.Specs, ParameterSection.Weather, isWanted)));

    private static JsonObject ToJson(MapChoice map) =>
        WithoutNulls((ConfigKeys.Across, map.Across?.Key), (ConfigKeys.At, ToJson(map.At)), (ConfigKeys.Up, map.Up?.Key));

    private static JsonObject Section(SpaceSpecs specs, ParameterSection section, Func<ParameterDefinition, bool> isWanted)
    {
        var wanted = ParameterSpace.All.Where(definition => definition.Section == section && isWanted(definition));
        return SortedByKey(wanted.Select(definition => MemberOf(definition, specs[definition])));
    }

    private static JsonObject ToJson(IReadOnlyDictionary<ParameterDefinition, ParameterSpec> specs) =>
        SortedByKey(specs.Keys.Select(definition => MemberOf(definition, specs[definition])));

    private static Member MemberOf(ParameterDefinition definition, ParameterSpec spec) =>
        new(definition.Key, ToJson(spec, definition.Unit));

    private static JsonNode ToJson(ParameterSpec spec, UnitKind unit) => spec switch
    {
        ConstantSpec constant => ToJson(constant.Value, unit),
        RelativeSpec relative => WithoutNulls(
            (SpecReader.AtLeast, relative.Least > 0 ? ToJson(relative.Least, unit) : null),
            (SpecReader.Of, relative.BaseParameter.Key),
            (SpecReader.Times, ToJson(relative.Ratio, UnitKind.Ratio))),
        FamilySpec { Family: { IsPair: true, Name: var name } } pair =>
            new JsonObject { [name] = List(pair.Arguments, bound => ToJson(bound, unit)) },
        FamilySpec family => new JsonObject { [family.Family.Name] = Arguments(family, unit) },
        ChoiceSpec choice =>
            new JsonObject { [SpecReader.Choice] = Choice(List(choice.Values, value => ToJson(value, unit)), choice.Weights) },
        EmpiricalSpec empirical => new JsonObject { [SpecReader.Empirical] = Observations(empirical, unit) },
        AutoSpec { Unit: { } of } multiple => WithoutNulls((SpecReader.Of, of.Name), (SpecReader.Times, multiple.Times)),
        _ => SpecReader.Auto,
    };

    private static JsonNode ToJson(DurabilitySpec spec) => spec.IsDrawn
        ? new JsonObject { [SpecReader.Choice] = Choice(List(spec.Modes, mode => Spelling.Of(mode)), spec.Weights) }
        : Spelling.Of(spec.Modes[0]);

    private static JsonNode ToJson(double value, UnitKind unit) =>
        Units.NeedsUnit(unit) || double.IsPositiveInfinity(value) ? Units.FormatExact(value, unit) : value;

    private static JsonObject Arguments(FamilySpec spec, UnitKind unit)
    {
        List<Member> members = [];
        for (var index = 0; index < spec.Family.Arguments.Count; index++)
        {
            var argument = spec.Family.Arguments[index];
            members.Add(new(argument.Name, ToJson(spec.Arguments[index], argument.IsPure ? UnitKind.Ratio : unit)));
        }

        return SortedByKey(members);
    }

    private static JsonNode Choice(JsonArray values, IReadOnlyList<double> weights) =>
        weights.Count == 0
            ? values
            : new JsonObject { [SpecReader.Values] = values, [SpecReader.Weights] = List(weights, weight => weight) };

    private static JsonObject Observations(EmpiricalSpec spec, UnitKind unit) => WithoutNulls(
        (EmpiricalReader.Sha256, spec.SourceSha256),
        (EmpiricalReader.Unit, Units.NeedsUnit(unit) ? Units.BaseSuffix(unit) : null),
        (SpecReader.Values, JsonValue.Create(spec.Values))); // A single node, since there can be a million values.

    /// <summary>An object with the members that have a value, in the given order.</summary>
    internal static JsonObject WithoutNulls(params (string Key, JsonNode? Value)[] members)
    {
        var json = new JsonObject();
        foreach (var (key, value) in members)
        {
            if (value is not null)
            {
                json.Add(key, value);
            }
        }

        return json;
    }

    private static JsonObject SortedByKey(IEnumerable<Member> members)
    {
        var json = new JsonObject();
        foreach (var member in members.OrderBy(member => member.Key, StringComparer.Ordinal))
        {
            json.Add(member.Key, member.Value);
        }

        return json;
    }

    private static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode> toJson)
    {
        var json = new JsonArray();
        foreach (var item in items)
        {
            json.Add(toJson(item));
        }

        return json;
    }

    private sealed record Member(string Key, JsonNode? Value);
}
