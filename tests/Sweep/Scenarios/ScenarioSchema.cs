using System.Text.Json.Nodes;
using static WalSweep.Tests.Sweep.Config.SchemaWriter;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>
/// The JSON Schema (draft 2020-12) for scenario files, generated for editors. It accepts everything that <see cref="ScenarioReader"/>
/// does, but cannot check ranges with units, rules between parameters, or the order of faults.
/// </summary>
internal static class ScenarioSchema
{
    /// <summary>The name of its file, beside the scenarios.</summary>
    public const string FileName = "scenario.schema.json";

    private const string _row = "row", _multiple = "multiple";

    /// <summary>The schema's text, with LF line ends.</summary>
    public static string Write()
    {
        var definitions = Members(Enum.GetValues<UnitKind>(), ValueName, Number);
        foreach (var column in RowColumns.Outcome)
        {
            definitions[column.Name] = Expected(column);
        }

        definitions[_row] = Closed(Members(RowColumns.Outcome, column => column.Name, column => Reference(column.Name)));
        definitions[_multiple] = Closed(
            new() { [SpecReader.Of] = AnyText(), [SpecReader.Times] = Value(UnitKind.Ratio) }, SpecReader.Of, SpecReader.Times);
        return Document("WalSweep scenario", definitions, ScenarioKeys.Required, new()
        {
            [ConfigKeys.Schema] = Described("Where an editor finds this schema.", AnyText()),
            [ConfigKeys.Title] = Text("What happens, in a line."),
            [ConfigKeys.Note] = Described(
                "Where the expected numbers come from: text, or a list of lines.",
                AnyOf(Text("One text."), List(Text("A line."), most: ScenarioReader.MostNoteLines))),
            [ConfigKeys.Protocols] = Described(
                "The versions to run, besides those that have expectations. Default v1, v1_5, v2.", Versions(Reference(_multiple))),
            [ConfigKeys.Durability] = Described("Who must hold a write before it is acknowledged. Default sync_quorum.", Mode()),
            [ConfigKeys.Parameters] = Described(
                "The volume and its protocols: fixed values for the parameters of a sweep.",
                Closed(Members(ScriptParameters.All, definition => definition.Key, Fixed))),
            [ScenarioKeys.Initial] = Described(
                "Replicas that do not start in sync, one entry for each.",
                List(AnyOf([.. FaultForm.Starts.Select(Entry)]), most: ScenarioParameters.MaxReplicas)),
            [ScenarioKeys.Timeline] = Described(
                "The faults, in the order of their times. Faults at the same time happen in the order of the file.",
                List(AnyOf([.. FaultForm.All.Select(Entry)]), most: TimelineReader.MostFaults)),
            [ScenarioKeys.Expect] = Described("Expected values, by version and column.", ByVersion()),
        });
    }

    /// <summary>Editors suggest the built-in names. Any other key may be a label or a variant.</summary>
    private static JsonObject ByVersion()
    {
        var versions = Closed(Members(Variant.Named, version => version.Name, _ => Reference(_row)));
        versions["additionalProperties"] = Reference(_row);
        return versions;
    }

    /// <summary>A parameter of a scripted scenario.</summary>
    private static JsonObject Fixed(ParameterDefinition definition) => Described(definition.Meaning, AnyOf(
    [
        Value(definition.Unit),
        .. definition.AllowsNone ? [Constant(Units.None)] : Array.Empty<JsonNode>(),
        .. definition.AutoMeaning is null ? [] : (JsonNode[])[Constant(SpecReader.Auto)],
        .. MultiplesOfClusterUnit(definition),
    ]));

    /// <summary>A fault or a starting state.</summary>
    private static JsonObject Entry(FaultForm form)
    {
        var properties = Members(form.Keys, key => key, key => key switch
        {
            ScenarioKeys.Time => Value(UnitKind.Duration),
            ScenarioKeys.Node when form.IsStart => Whole("The replica, 1 and up.", 1, ScenarioParameters.MaxReplicas),
            ScenarioKeys.Node =>
                Whole("The node: 0 is the primary at the start, 1 and up are the replicas.", 0, ScenarioParameters.MaxReplicas),
            ScenarioKeys.Missed => Whole(form.Value!.Meaning, 0, (long)form.Value.Max),
            ScenarioKeys.Value => Value(form.Value!.Unit),
            _ => Constant(form.Name),
        });
        return Described(form.Meaning, Closed(properties, form.Keys));
    }

    private static JsonObject Expected(RowColumn column)
    {
        var number = new JsonObject { ["type"] = "number", ["minimum"] = column.Min };
        var tolerance = new JsonObject { ["type"] = "number", ["minimum"] = 0 };
        JsonNode[] forms = column.Type switch
        {
            ColumnType.Enumeration => [OneOf(column.Names!)],
            ColumnType.Boolean => [new JsonObject { ["enum"] = new JsonArray(true, false) }],
            _ =>
            [
                new JsonObject { ["type"] = column.Type == ColumnType.Double ? "number" : "integer", ["minimum"] = column.Min },
                Pattern(@"^(>=|<=|>|<) *[0-9.]+([eE][+-]?[0-9]+)?$"),
                Closed(new() { [ScenarioKeys.Value] = number, [ScenarioKeys.Within] = tolerance }, ScenarioKeys.Value, ScenarioKeys.Within),
            ],
        };
        return Described($"{column.Meaning} Expected: {ExpectationReader.Describe(column)}.",
            AnyOf([.. forms, .. column.NullMeans is null ? [] : (JsonNode[])[Constant(null)]]));
    }
}
