using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>Finds the values by which a script selects rows and items, such as the names of measures, charts and causes.</summary>
internal static partial class Identifiers
{
    /// <summary>This column has a checksum, which may look like a name.</summary>
    private const string _facts = "sweep.csv value";

    private static readonly string[] _plainValues = ["inf", "true", "false"];

    public static HashSet<ScriptOutput> InFolder(string folder) => [.. Directory.GetFiles(folder).SelectMany(InFile)];

    public static HashSet<ScriptOutput> InAnswer(string json) => [.. InJson(JsonNode.Parse(json), "answer")];

    private static IEnumerable<ScriptOutput> InFile(string path) => Path.GetExtension(path) switch
    {
        ".csv" => InCsv(File.ReadAllText(path), Path.GetFileName(path)),
        ".json" => InJson(JsonNode.Parse(File.ReadAllText(path)), Path.GetFileName(path)),
        _ => [],
    };

    private static IEnumerable<ScriptOutput> InCsv(string text, string file) =>
        from row in StoredRows.OfCsv(QuotedField().Replace(text, ""))
        from cell in row
        from identifier in InText(cell.Value, PlaceOf(file, cell.Key, row))
        select identifier;

    /// <summary>A script asks for a measure of one chart, so that of another chart is no substitute.</summary>
    private static string PlaceOf(string file, string column, Dictionary<string, string> row) =>
        column == "measure" && row.TryGetValue("chart", out string? chart) ? $"{file} chart/{chart}" : $"{file} {column}";

    private static IEnumerable<ScriptOutput> InJson(JsonNode? node, string place) => node?.GetValueKind() switch
    {
        JsonValueKind.Object => node.AsObject().SelectMany(member => InJson(member.Value, $"{place}/{member.Key}")),
        JsonValueKind.Array => node.AsArray().SelectMany(item => InJson(item, $"{place}[]")),
        JsonValueKind.String => InText(node.GetValue<string>(), place),
        _ => [],
    };

    /// <summary>A record keeps "=" for types, so a range gets a colon.</summary>
    private static IEnumerable<ScriptOutput> InText(string text, string place) =>
        NameOrRange().IsMatch(text) && !_plainValues.Contains(text) && place != _facts ? [new(place, text.Replace('=', ':'))] : [];

    [GeneratedRegex(@"^[a-z][a-z0-9_-]*(=\S+\.\.\S+)?$")]
    private static partial Regex NameOrRange();

    [GeneratedRegex("\"[^\"]*\"")]
    private static partial Regex QuotedField();
}
