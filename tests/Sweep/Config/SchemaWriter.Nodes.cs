using System.Text.Json.Nodes;

namespace WalSweep.Tests.Sweep.Config;

// The blocks "fleet" and "server".
internal static partial class SchemaWriter
{
    private static JsonObject Fleet()
    {
        static JsonObject AsAtTopLevel(string key) => new() { ["$ref"] = $"#/properties/{key}" };
        static JsonObject ByName(string meaning, JsonObject each) => new()
        {
            ["description"] = meaning,
            ["type"] = "object",
            ["minProperties"] = 1,
            ["propertyNames"] = Pattern("^[a-z0-9][a-z0-9_-]{0,63}$"),
            ["additionalProperties"] = each,
        };
        var volumes = new JsonObject
        {
            [FleetSpec.VolumesKey] = Whole("The number of volumes.", 1, FleetSpec.MostVolumes),
            [ConfigKeys.Durability] = AsAtTopLevel(ConfigKeys.Durability),
            [ConfigKeys.Parameters] = AsAtTopLevel(ConfigKeys.Parameters),
        };
        var incident = new JsonObject
        {
            [FleetSpec.PerYearKey] = new JsonObject
            {
                ["description"] = "How often each node has it in a year.",
                ["type"] = new JsonArray("number", "string"),
                ["minimum"] = FleetSpec.LeastPerYear,
                ["maximum"] = FleetSpec.MostPerYear,
            },
            [FleetSpec.RollingKey] = new JsonObject
            {
                ["description"] = "Whether it takes one node at a time, and waits until that node is whole. Default false.",
                ["type"] = "boolean",
            },
            [ConfigKeys.Weather] = AsAtTopLevel(ConfigKeys.Weather),
        };
        var keys = new JsonObject
        {
            [FleetSpec.ClassesKey] = ByName("Volumes that are alike, by name.", Closed(volumes, FleetSpec.VolumesKey)),
            [FleetSpec.IncidentsKey] = ByName("What takes a node down, by name.", Closed(incident, FleetSpec.PerYearKey)),
        };
        keys[NodeParameters.Nodes.Key] = Whole(NodeParameters.Nodes.Meaning, 1, (long)NodeParameters.Nodes.Max);
        foreach (var (key, meaning, value) in NodeKeys())
        {
            keys[key] = Described(meaning, value());
        }

        return Closed(keys, NodeParameters.Nodes.Key, NodeParameters.Bandwidth.Key, FleetSpec.ClassesKey, FleetSpec.IncidentsKey);
    }

    /// <summary>The keys that a fleet and a server share.</summary>
    private static (string Key, string Meaning, Func<JsonObject> Value)[] NodeKeys()
    {
        static JsonObject Limit() => AnyOf(Whole("The limit.", 1, NodeParameters.MostVolumes), OneOf([Units.None, "all"]));
        return
        [
            (NodeParameters.Bandwidth.Key, NodeParameters.Bandwidth.Meaning, () => AnyOf(Value(UnitKind.ByteRate), OneOf([Units.None]))),
            (NodeParameters.AtOnce.Key, $"{NodeParameters.AtOnce.Meaning} Default none: no limit.", Limit),
            (NodeParameters.CopiesAtOnce.Key, "How many of a node's volumes are copied at once. Default none: no limit.", Limit),
            (NodeReader.OrderKey, "Which volume is next. Default arrival.", () => OneOf(NodeReader.Orders)),
        ];
    }

    private static JsonObject Server()
    {
        static JsonObject Compared(string meaning, Func<JsonObject> value) =>
            Described(meaning, AnyOf(value(), Form(SpecReader.Choice, List(value(), least: 1))));
        var reading = Members(VolumeFileReader.Keys, key => key.Name, key => key.Words.Length > 0 ? OneOf(key.Words) : AnyText());
        reading.Insert(0, ServerSpec.FileKey, AnyText());
        reading[EmpiricalReader.Where] = Filters();
        var file = Closed(reading, ServerSpec.FileKey);
        var keys = new JsonObject
        {
            [ServerSpec.VolumesKey] = AnyOf(
                Whole("The number of volumes.", 1, NodeParameters.MostVolumes), Text("A file that lists them."), file),
        };
        foreach (var (key, meaning, value) in NodeKeys())
        {
            keys[key] = Compared(meaning, value);
        }

        return Closed(keys, ServerSpec.VolumesKey, NodeParameters.Bandwidth.Key);
    }
}
