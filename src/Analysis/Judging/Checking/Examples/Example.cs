using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Checking;

/// <summary>A scenario as in a file: explicit parameters and faults, with defaults for the rest.</summary>
internal sealed record Example(
    Durability Durability, ImmutableDictionary<ParameterDefinition, double> Values, ImmutableList<Episode> Episodes)
{
    private static readonly JsonSerializerOptions _indented =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The variants that it runs under, as a scenario file can state them.</summary>
    public ImmutableList<Variant> Variants { get; init; } = [];

    public double WriteRatePerS => Values.GetValueOrDefault(VolumeParameters.WriteRate, VolumeParameters.WriteRate.Field!.Value.Default);

    public Fault[] Timeline =>
    [
        .. Episodes.SelectMany(episode =>
        {
            var rate = episode.Start.Kind == FaultKind.WriteRate ? WriteRatePerS : 0;
            var start = rate > 0 ? episode.Start with { Value = episode.Start.Value * rate } : episode.Start;
            return episode.End is { } end ? [start, new(episode.EndS, end, start.Node, rate)] : new[] { start };
        }).OrderBy(fault => fault.TimeS),
    ];

    /// <summary>The parameters that it sets, in the order of the docs.</summary>
    public IEnumerable<ParameterDefinition> Set => ScriptParameters.All.Where(Values.ContainsKey);

    /// <summary>Converts a drawn scenario, leaving "auto" and default values unset.</summary>
    public static Example Of(in Scenario scenario, SpaceSpecs specs)
    {
        var parameters = scenario.Parameters;
        var set =
            ScriptParameters.All.Where(parameter => parameter == ScriptParameters.ControlPhase || specs[parameter] != parameter.Default);
        return new(
            parameters.Durability,
            set.ToImmutableDictionary(parameter => parameter, parameter => parameter.Field!.Value.Get(ref parameters)),
            Episode.Of(scenario.Timeline, parameters.WriteRatePerS));
    }

    /// <summary>
    /// A variant for a scenario file. Whatever was drawn for it becomes a fixed value. Multiples stay, so that they follow an example
    /// while it shrinks.
    /// </summary>
    public static Variant Fixed(Variant variant, ScenarioParameters drawn, SpaceSpecs specs)
    {
        var own = specs.For(variant);
        var settings = variant.ChangesIn(specs).Where(one => variant.Settings.ContainsKey(one) || own[one] != one.Default)
            .ToDictionary(
                one => one, one => ScriptParameters.IsFixed(own[one]) ? own[one] : new ConstantSpec(one.Field!.Value.Get(ref drawn)));
        return variant.WithSettings(settings);
    }

    /// <summary>A parameter with its value, as a scenario file spells them.</summary>
    public static string Setting(ParameterDefinition parameter, double value) => $"{parameter.Key} {Units.Format(value, parameter.Unit)}";

    public Example With(ParameterDefinition parameter, double value) => this with { Values = Values.SetItem(parameter, value) };

    /// <summary>All parameters under a version, with the defaults filled in. Without one, no variant's settings apply.</summary>
    public ScenarioParameters Resolve(ProtocolVersion? version = null) => ScenarioParameters.For(Timeline, defaults =>
    {
        foreach (var (parameter, value) in Values)
        {
            parameter.Field!.Value.Set(ref defaults, value);
        }

        if (Variants.Find(variant => variant.Equals(version)) is { } own)
        {
            foreach (var parameter in own.Settings.Keys)
            {
                parameter.Field!.Value.Set(ref defaults, ValueUnder(own, parameter));
            }
        }

        return defaults with { Durability = Durability };
    });

    /// <summary>Its faults and its parameters as a sentence.</summary>
    public string Text()
    {
        var sorted = Episodes.OrderBy(episode => episode.StartS).ToList();
        var faults = sorted.Select((episode, index) => index == 0 ? episode.Text(WriteRatePerS)
            : episode.StartS == sorted[index - 1].StartS ? $", and {episode.Text(WriteRatePerS)}"
            : $"; {NumberText.Duration(episode.StartS - sorted[0].StartS)} after the start, {episode.Text(WriteRatePerS)}");
        var settings = Set.Select(parameter => Setting(parameter, Values[parameter]))
            .Concat(Durability == Durability.SyncQuorum ? [] : [Spelling.Of(Durability)]).ToList();
        var text = sorted.Count == 0 ? "nothing fails" : string.Concat(faults);
        return $"{char.ToUpperInvariant(text[0])}{text[1..]}{(settings.Count == 0 ? "" : $" ({string.Join(", ", settings)})")}.";
    }

    /// <summary>Its scenario file. A <paramref name="timeline"/> replaces its own.</summary>
    public byte[] ToJson(string title, JsonObject expect, Fault[]? timeline = null, string? note = null)
    {
        JsonNode? variants = Variants.IsEmpty ? null : new JsonArray([.. Variants.Select(one => ConfigLock.ToJson(one, withLabel: true))]);
        var file = ConfigLock.WithoutNulls(
            (ConfigKeys.Title, title),
            (ConfigKeys.Note, note),
            (ConfigKeys.Protocols, variants),
            (ConfigKeys.Durability, Spelling.Of(Durability)),
            (ConfigKeys.Parameters, ParametersToJson()),
            (ScenarioKeys.Timeline, ToJson(timeline ?? Timeline)),
            (ScenarioKeys.Expect, expect));
        return Encoding.UTF8.GetBytes(Indented(file) + "\n");
    }

    public JsonObject ParametersToJson() => new(Set.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)ToJson(Values[one], one.Unit))));

    public static JsonArray ToJson(Fault[] timeline) => new([.. timeline.Select(ToJson)]);

    public static string Indented(JsonNode json) => json.ToJsonString(_indented);

    private static JsonObject ToJson(Fault fault)
    {
        var form = FaultForm.All.Single(one => one.Kind == fault.Kind);
        return ConfigLock.WithoutNulls(
            (ScenarioKeys.Time, ToJson(fault.TimeS, UnitKind.Duration)),
            (ScenarioKeys.Fault, form.Name),
            (ScenarioKeys.Node, form.NamesNode ? fault.Node : null),
            (ScenarioKeys.Value, form.Value is { } value ? ToJson(fault.Value, value.Unit) : null));
    }

    public static JsonNode ToJson(double value, UnitKind unit) =>
        Units.NeedsUnit(unit) || double.IsPositiveInfinity(value) ? Units.Format(value, unit) : JsonValue.Create(value);

    /// <summary>NaN stands for "auto", as in <see cref="ScenarioParameters.For"/>.</summary>
    private double ValueUnder(Variant variant, ParameterDefinition parameter)
    {
        switch (variant.Settings.GetValueOrDefault(parameter) ?? (Values.ContainsKey(parameter) ? null : parameter.Default))
        {
            case ConstantSpec constant:
                return constant.Value;
            case RelativeSpec { Ratio: ConstantSpec times } multiple:
                return SpaceSpecs.Multiple(ValueUnder(variant, multiple.BaseParameter), times.Value, parameter.IsWhole);
            default:
                return variant.Settings.ContainsKey(parameter) ? double.NaN : Values.GetValueOrDefault(parameter, double.NaN);
        }
    }
}
