using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Scenarios;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Why;

/// <summary>A scenario as in a file: explicit parameters and faults, with defaults for the rest.</summary>
internal sealed record Example(
    Durability Durability, ImmutableDictionary<ParameterDefinition, double> Values, ImmutableList<Episode> Episodes)
{
    private static readonly JsonSerializerOptions _indented =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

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

    /// <summary>A parameter with its value, as a scenario file spells them.</summary>
    public static string Setting(ParameterDefinition parameter, double value) => $"{parameter.Key} {Units.Format(value, parameter.Unit)}";

    public Example With(ParameterDefinition parameter, double value) => this with { Values = Values.SetItem(parameter, value) };

    /// <summary>All parameters, with the defaults filled in.</summary>
    public ScenarioParameters Resolve() => ScenarioParameters.For(Timeline, defaults =>
    {
        foreach (var (parameter, value) in Values)
        {
            parameter.Field!.Value.Set(ref defaults, value);
        }

        return defaults with { Durability = Durability };
    });

    /// <summary>Null if the scenario is invalid.</summary>
    public TrialPair? Run(Question question, ref TrialState state)
    {
        var parameters = Resolve();
        var scenario = new Scenario(in parameters, Timeline);
        var isInRange =
            Values.All(pair => pair.Value >= pair.Key.Min && (pair.Value <= pair.Key.Max || double.IsPositiveInfinity(pair.Value)));
        return isInRange && scenario.Validate().Count == 0 ? question.Run(in scenario, ref state) : null;
    }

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

    public byte[] ToJson(string title, JsonObject expect)
    {
        static JsonNode Value(double value, UnitKind unit) =>
            Units.NeedsUnit(unit) || double.IsPositiveInfinity(value) ? Units.Format(value, unit) : JsonValue.Create(value);
        JsonObject Entry(Fault fault)
        {
            var form = FaultForm.All.Single(one => one.Kind == fault.Kind);
            var entry = new JsonObject { [ScenarioKeys.Time] = Value(fault.TimeS, UnitKind.Duration), [ScenarioKeys.Fault] = form.Name };
            if (form.NamesNode)
            {
                entry[ScenarioKeys.Node] = fault.Node;
            }

            if (form.Value is { } value)
            {
                entry[ScenarioKeys.Value] = Value(fault.Value, value.Unit);
            }

            return entry;
        }

        var file = new JsonObject
        {
            [ConfigKeys.Title] = title,
            [ConfigKeys.Durability] = Spelling.Of(Durability),
            [ConfigKeys.Parameters] =
                new JsonObject(Set.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)Value(Values[one], one.Unit)))),
            [ScenarioKeys.Timeline] = new JsonArray([.. Timeline.Select(Entry)]),
            [ScenarioKeys.Expect] = expect,
        };
        return [.. JsonSerializer.SerializeToUtf8Bytes(file, _indented), (byte)'\n'];
    }
}
