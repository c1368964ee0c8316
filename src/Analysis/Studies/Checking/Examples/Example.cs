using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Sweep.Scenarios;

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

    /// <summary>Its faults by time. Simultaneous ones keep the order of their episodes.</summary>
    public Fault[] Timeline
    {
        get
        {
            List<Fault> timeline = [];
            foreach (var episode in Episodes)
            {
                foreach (var fault in FaultsOf(episode))
                {
                    var previous = timeline.FindLastIndex(other => other.TimeS <= fault.TimeS);
                    timeline.Insert(previous + 1, fault);
                }
            }

            return [.. timeline];
        }
    }

    /// <summary>The parameters that it sets, in the order of the docs.</summary>
    public IEnumerable<ParameterDefinition> Set => ScriptParameters.All.Where(Values.ContainsKey);

    /// <summary>Converts a drawn scenario, leaving "auto" and default values unset.</summary>
    public static Example FromScenario(in Scenario scenario, SpaceSpecs specs)
    {
        bool IsSet(ParameterDefinition parameter) => parameter == ScriptParameters.ControlPhase || specs[parameter] != parameter.Default;

        var parameters = scenario.Parameters;
        var set = ScriptParameters.All.Where(IsSet);
        var values = set.ToImmutableDictionary(parameter => parameter, parameter => parameter.Field!.Value.Get(ref parameters));
        var episodes = Episode.Pair(scenario.Timeline, parameters.WriteRatePerS);
        return new(parameters.Durability, values, episodes);
    }

    /// <summary>
    /// A variant for a scenario file. Whatever was drawn for it becomes a fixed value. Multiples stay, so that they follow an example
    /// while it shrinks.
    /// </summary>
    public static Variant Fixed(Variant variant, ScenarioParameters drawn, SpaceSpecs specs)
    {
        var variantSpecs = specs.For(variant);
        var settings = new Dictionary<ParameterDefinition, ParameterSpec>();
        foreach (var parameter in variant.ChangesIn(specs))
        {
            var spec = variantSpecs[parameter];
            if (variant.Settings.ContainsKey(parameter) || spec != parameter.Default)
            {
                settings[parameter] = ScriptParameters.IsFixed(spec) ? spec : new ConstantSpec(parameter.Field!.Value.Get(ref drawn));
            }
        }

        return variant.WithSettings(settings);
    }

    /// <summary>A parameter with its value, as a scenario file spells them.</summary>
    public static string Setting(ParameterDefinition parameter, double value) => $"{parameter.Key} {Units.Format(value, parameter.Unit)}";

    public Example With(ParameterDefinition parameter, double value) => this with { Values = Values.SetItem(parameter, value) };

    /// <summary>All parameters under a version, with the defaults filled in. Without one, no variant's settings apply.</summary>
    public ScenarioParameters Resolve(ProtocolVersion? version = null)
    {
        var variant = Variants.Find(candidate => candidate.Equals(version));
        var timeline = Timeline;
        var parameters = ScenarioParameters.For(timeline, defaults => WithValues(defaults, variant));

        // The defaults know neither an "auto" retention nor a multiple of a cluster's unit.
        foreach (var (parameter, spec) in variant?.Settings ?? ImmutableDictionary<ParameterDefinition, ParameterSpec>.Empty)
        {
            (spec as AutoSpec)?.RuleOf(parameter).Compute(ref parameters, WeatherExtent.Of(timeline, parameters.WriteRatePerS));
        }

        return parameters;
    }

    /// <summary>Its faults and its parameters as a sentence.</summary>
    public string Text()
    {
        var faults = DisplayText.Capital(FaultsText());
        var settings = Set.Select(parameter => Setting(parameter, Values[parameter])).ToList();
        if (Durability != Durability.SyncQuorum)
        {
            settings.Add(Spelling.Of(Durability));
        }

        return settings.Count == 0 ? $"{faults}." : $"{faults} ({string.Join(", ", settings)}).";
    }

    /// <summary>Its scenario file. A <paramref name="timeline"/> replaces its own.</summary>
    public byte[] ToJson(string title, JsonObject expect, Fault[]? timeline = null, string? note = null)
    {
        var variants = Variants.Select(variant => ConfigLock.ToJson(variant, withLabel: true));
        var file = ConfigLock.WithoutNulls(
            (ConfigKeys.Title, title),
            (ConfigKeys.Note, note),
            (ConfigKeys.Protocols, Variants.IsEmpty ? null : new JsonArray([.. variants])),
            (ConfigKeys.Durability, Spelling.Of(Durability)),
            (ConfigKeys.Parameters, WithChangedDefaults().ParametersToJson()),
            (ScenarioKeys.Timeline, ToJson(timeline ?? Timeline)),
            (ScenarioKeys.Expect, expect));
        return Encoding.UTF8.GetBytes(Indented(file) + "\n");
    }

    public JsonObject ParametersToJson()
    {
        var parameters = new JsonObject();
        foreach (var parameter in Set)
        {
            var value = Values[parameter];
            parameters[parameter.Key] = double.IsNaN(value) ? SpecReader.Auto : ToJson(value, parameter.Unit);
        }

        return parameters;
    }

    public static JsonArray ToJson(Fault[] timeline) => new([.. timeline.Select(ToJson)]);

    public static string Indented(JsonNode json) => json.ToJsonString(_indented);

    private static JsonObject ToJson(Fault fault)
    {
        var form = FaultForm.All.Single(candidate => candidate.Kind == fault.Kind);
        return ConfigLock.WithoutNulls(
            (ScenarioKeys.Time, ToJson(fault.TimeS, UnitKind.Duration)),
            (ScenarioKeys.Fault, form.Name),
            (ScenarioKeys.Node, form.NamesNode ? fault.Node : null),
            (ScenarioKeys.Value, form.Value is { } value ? ToJson(fault.Value, value.Unit) : null));
    }

    public static JsonNode ToJson(double value, UnitKind unit) =>
        Units.NeedsUnit(unit) || double.IsPositiveInfinity(value) ? Units.Format(value, unit) : JsonValue.Create(value);

    /// <summary>
    /// The same with every default that a scenario file must state, because it means something else if left out. NaN stands for "auto".
    /// </summary>
    private Example WithChangedDefaults()
    {
        var resolved = Resolve();
        var example = this;
        foreach (var parameter in ScriptParameters.All.Except(Set))
        {
            if (parameter.Default != parameter.StoredDefault && parameter.Default is not RelativeSpec)
            {
                example = example.With(parameter, parameter.Default is ConstantSpec constant ? constant.Value : double.NaN);
            }
        }

        var isRaised = resolved.CatchupRatePerS != AutoRule.CatchupOfWriteRate * resolved.WriteRatePerS;
        return isRaised ? example.With(VolumeParameters.CatchupRate, resolved.CatchupRatePerS) : example;
    }

    /// <summary>An episode's start and end. A burst gets its absolute rate, and ends with a return to the usual one.</summary>
    private Fault[] FaultsOf(Episode episode)
    {
        var start = episode.Start;
        var usualPerS = start.Kind == FaultKind.WriteRate ? WriteRatePerS : 0;
        if (usualPerS > 0)
        {
            start = start with { Value = start.Value * usualPerS };
        }

        return episode.End is { } end ? [start, new(episode.EndS, end, start.Node, usualPerS)] : [start];
    }

    private string FaultsText()
    {
        var episodes = Episodes.OrderBy(episode => episode.StartS).ToList();
        if (episodes.Count == 0)
        {
            return "nothing fails";
        }

        var text = new StringBuilder(episodes[0].Text(WriteRatePerS));
        for (var index = 1; index < episodes.Count; index++)
        {
            var episode = episodes[index];
            var joint = episode.StartS == episodes[index - 1].StartS
                ? ", and "
                : $"; {NumberText.Duration(episode.StartS - episodes[0].StartS)} after the start, ";
            text.Append(joint).Append(episode.Text(WriteRatePerS));
        }

        return text.ToString();
    }

    private ScenarioParameters WithValues(ScenarioParameters defaults, Variant? variant)
    {
        foreach (var (parameter, value) in Values)
        {
            parameter.Field!.Value.Set(ref defaults, value);
        }

        foreach (var parameter in variant?.Settings.Keys ?? [])
        {
            parameter.Field!.Value.Set(ref defaults, ValueUnder(variant!, parameter));
        }

        return defaults with { Durability = Durability };
    }

    /// <summary>
    /// The variant's own setting, or else the example's value, or else the default. NaN stands for "auto", as in
    /// <see cref="ScenarioParameters.For"/>.
    /// </summary>
    private double ValueUnder(Variant variant, ParameterDefinition parameter)
    {
        var setting = variant.Settings.GetValueOrDefault(parameter);
        if (setting is null && Values.TryGetValue(parameter, out var value))
        {
            return value;
        }

        return (setting ?? parameter.Default) switch
        {
            ConstantSpec constant => constant.Value,
            RelativeSpec { Ratio: ConstantSpec times } multiple =>
                multiple.ValueAt(ValueUnder(variant, multiple.BaseParameter), times.Value, parameter.IsWhole),
            _ => double.NaN,
        };
    }
}
