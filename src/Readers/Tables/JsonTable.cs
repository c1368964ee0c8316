namespace WalSweep.Readers;

/// <summary>
/// A JSON list of records, or JSON Lines. Nested keys become columns such as <c>fault.kind</c>. A Prometheus <c>query_range</c> response
/// becomes one row per sample, with its series' labels.
/// </summary>
internal sealed partial class JsonTable(string path, string? list, JsonColumns columns, TableHead head) : LogTable(head)
{
    private const string _prometheusList = "data.result";

    /// <summary>Whether the file starts like JSON. A bracket is not enough: a CSV file may start with "[Report]".</summary>
    public static bool IsJson(string path)
    {
        using var reader = SharedFile.OpenText(path);
        var start = new char[1024];
        return JsonStart().IsMatch(start.AsSpan(0, reader.ReadBlock(start)));
    }

    public static OrDoubt<LogTable> Read(string path, ColumnChoice choice)
    {
        if (Path.GetExtension(path).ToUpperInvariant() is ".JSONL" or ".NDJSON" || FindLists(path) is not var (lists, others))
        {
            TableFile.RequireNoSheet(choice);
            return ReadList(path, list: null, unread: []);
        }

        if (lists is [SysstatTable.JsonList])
        {
            return SysstatTable.ReadJson(path);
        }

        return TableFile.OpenSheet(choice, lists, "lists", list => ReadList(path, list, others));
    }

    protected override LogRows OpenRows(IReadOnlyCollection<int> wanted) => new JsonRows(new(path), list, columns);

    /// <summary>Reads the whole file once, since a key may be missing from the first records.</summary>
    private static JsonTable ReadList(string path, string? list, List<string> unread)
    {
        var columns = new JsonColumns();
        using var rows = new JsonRows(new(path), list, columns);
        var sample = rows.ReadSample().ToList();
        while (rows.MoveNext())
        {
            // Finds the remaining columns.
        }

        string[] header = [.. columns.Names];
        var error = columns.Names.IndexOf("error");
        if (sample is [var only] && columns.Names.Contains("errorType") && error >= 0)
        {
            throw new LogException(0, $"Prometheus answered with an error instead of samples: {QuotedText.Of(only.Cells[error])}");
        }

        var value = columns.Names.IndexOf(JsonRows.Value);
        if (columns.Metrics.Count == 1 && value >= 0)
        {
            header[value] = columns.Metrics.Single();
        }

        if (sample.Count == 0)
        {
            throw new LogException(0, "the file has no rows");
        }

        return new(path, list, columns, new(header, 0, 1, header.Length, [.. sample.Select(row => row.Cells)]))
        {
            SampleColumn = rows.HasSeries ? columns.NumberOf(JsonRows.Value) : null,
            SharesLines = sample.DistinctBy(row => row.LineNumber).Count() < sample.Count,
            Unread = ("parts", [.. unread.Union(columns.Skipped.Keys)]),
            NestedLists = [.. columns.Skipped.Values],
        };
    }

    /// <summary>The paths of a single object's non-empty lists and other parts; null if the records are at the top level.</summary>
    private static (List<string> Lists, List<string> Others)? FindLists(string path)
    {
        using var tokens = new JsonTokens(path);
        var (parts, keys) = (new List<(string Path, JsonTokenType Holds)>(), new JsonPath());
        if (!tokens.MoveNext() || tokens.Kind != JsonTokenType.StartObject)
        {
            return null;
        }

        while (tokens.MoveNext() && tokens.Depth > 0)
        {
            var depth = tokens.Depth;
            if (keys.ListAt(tokens) is { } list && tokens.MoveNext())
            {
                if (list == _prometheusList)
                {
                    return (tokens.Kind == JsonTokenType.EndArray ? [] : [list], []);
                }

                parts.Add((list, tokens.Kind));
                tokens.SkipTo(depth);
            }
            else if (tokens is { Kind: JsonTokenType.String or JsonTokenType.Number, Depth: > 1 })
            {
                parts.Add((keys.UpTo(tokens.Depth - 1), JsonTokenType.PropertyName));
            }
        }

        List<string> With(params JsonTokenType[] kinds) => [.. parts.Where(part => kinds.Contains(part.Holds)).Select(part => part.Path)];
        var records = With(JsonTokenType.StartObject, JsonTokenType.StartArray);
        var lists = records.Count > 0 ? records : With(JsonTokenType.Number);
        var others = parts.Where(part => part.Holds != JsonTokenType.EndArray).Select(part => part.Path).Except(lists)
            .Where(part => !lists.Exists(list => list.StartsWith(part + '.', StringComparison.Ordinal)));

        // More tokens after the first object mean JSON Lines, or another recording of sysstat.
        var isJsonLines = tokens.MoveNext() && lists is not [SysstatTable.JsonList];
        return isJsonLines || lists.Count == 0 ? null : (lists, others.ToList());
    }

    [GeneratedRegex("""^(\s|//.*\n|```.*\n)*(\{\s*["}/]|\[\s*([\[{"\]/]|-?[0-9.]+\s*(,|\]\s*$)))""")]
    private static partial Regex JsonStart();
}

/// <summary>Follows the keys that lead to a token through nested objects.</summary>
internal sealed class JsonPath
{
    private readonly List<string> _keys = [];

    /// <summary>Call for each token outside lists. Returns the path, such as <c>data.result</c>, when a list begins.</summary>
    public string? ListAt(JsonTokens tokens)
    {
        if (tokens.Kind == JsonTokenType.PropertyName)
        {
            _keys.RemoveRange(tokens.Depth - 1, _keys.Count - tokens.Depth + 1);
            _keys.Add(tokens.Text.ToString());
        }

        return tokens.Kind == JsonTokenType.StartArray ? UpTo(tokens.Depth) : null;
    }

    public string UpTo(int depth) => string.Join('.', _keys.Take(depth));
}

/// <summary>The columns of a JSON file, numbered as they first occur.</summary>
internal sealed class JsonColumns
{
    private const int _most = 1000;

    private readonly Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> _numbers =
        new Dictionary<string, int>().GetAlternateLookup<ReadOnlySpan<char>>();

    public List<string> Names { get; } = [];

    public HashSet<string> Metrics { get; } = [];

    public SortedDictionary<string, NestedList> Skipped { get; } = new(StringComparer.Ordinal);

    /// <summary>Call at the first item of a list within a record.</summary>
    public void NoteSkipped(string key, JsonTokens tokens)
    {
        if (Skipped.Count < _most && !Skipped.ContainsKey(key))
        {
            Skipped[key] = new(key, tokens.LineNumber);
        }

        Skipped.GetValueOrDefault(key)?.LookAt(tokens);
    }

    public int NumberOf(ReadOnlySpan<char> name)
    {
        if (!_numbers.TryGetValue(name, out var number))
        {
            if (Names.Count == _most)
            {
                throw new LogException(0, $"expected a list of records with at most {_most} different keys, found more keys");
            }

            number = Names.Count;
            _numbers[name] = number;
            Names.Add(name.ToString());
        }

        return number;
    }
}
