using System.Text.Json;
using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Something that a user's script can rely on: a file, a CSV column, a version in a CSV file, or a JSON key.</summary>
/// <param name="Place">For example <c>files</c>, <c>summary.csv columns</c> or <c>json/verdict.json/gains[]</c>.</param>
/// <param name="Name">Its name there. The items of a JSON list have the list's name and <c>[]</c>.</param>
/// <param name="Type">The type of a JSON value; empty if none is promised.</param>
internal sealed record ScriptOutput(string Place, string Name, string Type = "")
{
    /// <summary>Stands for the items of an empty list.</summary>
    private const string _noItems = "None";

    /// <summary>One value in config syntax. It has keys only if the best value happens to be a multiple of another setting.</summary>
    private const string _bestLimit = "json/answer/v2_limits[]/best";

    /// <summary>These keys hold values in config syntax, which allows several types.</summary>
    private static readonly string[] _configKeys = ["parameters", "weather", "protocols", "best"];

    private static readonly string[] _versionColumns = ["protocol", "first", "second"];

    /// <summary>An empty list promises nothing about its items.</summary>
    public bool IsPromise => Type != _noItems;

    public string FullName => $"{Place}/{Name}";

    private bool HasType => IsPromise && Type.Length > 0;

    public static HashSet<ScriptOutput> InFolder(string folder) => [.. Directory.GetFiles(folder).SelectMany(InFile)];

    public static HashSet<ScriptOutput> InAnswer(string json) => [.. InJson(JsonNode.Parse(json), "json", "answer", isTyped: true)];

    /// <summary>Describes each promised output that is gone or has another type.</summary>
    public static IEnumerable<string> Breaks(IEnumerable<ScriptOutput> promised, HashSet<ScriptOutput> today)
    {
        var found = today.ToLookup(output => output.FullName);
        var emptyLists = found.Where(same => !same.Any(output => output.IsPromise)).Select(same => same.Key).ToList();
        foreach (var earlier in promised.Where(output => output.IsPromise && output.Place != _bestLimit).GroupBy(output => output.FullName))
        {
            // A list that is empty today has lost no key.
            if (!found.Contains(earlier.Key) && !emptyLists.Exists(list => earlier.Key.StartsWith(list, StringComparison.Ordinal)))
            {
                yield return $"{earlier.Key} is gone";
            }

            var types = TypesOf(earlier).ToList();
            var newTypes = TypesOf(found[earlier.Key]).Except(types).ToList();
            if (types.Count > 0 && newTypes.Count > 0)
            {
                yield return $"{earlier.Key} was {string.Join(" or ", types)}, and is {string.Join(" or ", newTypes)}";
            }
        }
    }

    private static IEnumerable<string> TypesOf(IEnumerable<ScriptOutput> outputs) =>
        outputs.Where(output => output.HasType).Select(output => output.Type);

    private static IEnumerable<ScriptOutput> InFile(string path)
    {
        string name = Path.GetFileName(path);
        var content = Path.GetExtension(name) switch
        {
            ".csv" => InCsv(path, name),
            ".json" => InJson(JsonNode.Parse(File.ReadAllText(path)), "json", name, isTyped: true),
            _ => [],
        };
        return content.Append(new("files", name));
    }

    private static IEnumerable<ScriptOutput> InCsv(string path, string name)
    {
        var columns = File.ReadLines(path).First().Split(',').Select(column => new ScriptOutput($"{name} columns", column));
        var versions =
            from row in StoredRows.OfCsv(File.ReadAllText(path))
            from column in _versionColumns.Where(row.ContainsKey)
            select new ScriptOutput($"{name} versions", row[column]);
        return columns.Concat(versions);
    }

    private static IEnumerable<ScriptOutput> InJson(JsonNode? node, string place, string name, bool isTyped)
    {
        var content = node switch
        {
            JsonObject members =>
                members.SelectMany(one => InJson(one.Value, $"{place}/{name}", one.Key, isTyped && !_configKeys.Contains(one.Key))),
            JsonArray { Count: 0 } => [new(place, $"{name}[]", _noItems)],
            JsonArray items => items.SelectMany(item => InJson(item, place, $"{name}[]", isTyped)),
            _ => [],
        };
        return content.Append(new(place, name, isTyped ? TypeOf(node) : ""));
    }

    /// <summary>Null has no type: it stands for "none" or "never", which depends on the results.</summary>
    private static string TypeOf(JsonNode? node) => node?.GetValueKind() switch
    {
        null => "",
        JsonValueKind.True or JsonValueKind.False => "Boolean",
        JsonValueKind kind => kind.ToString(),
    };
}
