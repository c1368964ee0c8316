using System.Collections.Concurrent;

namespace WalSweep.Readers;

/// <summary>A table of texts that can be read several times.</summary>
internal abstract partial class LogTable(TableHead head, IDisposable? source = null) : IDisposable
{
    /// <summary>The share of cells that determines a column's kind, tolerating a total or a typo.</summary>
    public const double Most = 0.9;

    private static readonly string[] _measureWords =
        ["cpu", "processor", "mem", "memory", "rate", "percent", "pct", "util", "usage", "load", "latency", "ping", "rtt", "lag", "queue",
         "count", "iops", "ops", "tps", "reads", "writes", "connections", "sessions", "threads", "temp", "temperature", "hz", "mhz"];

    private readonly ConcurrentDictionary<int, IReadOnlyList<string>> _samples = [];
    private readonly ConcurrentDictionary<int, List<string>> _words = [];
    private readonly Dictionary<int, CellKind[]> _kinds = [];
    private readonly ConcurrentDictionary<string, int[]> _named = [];

    /// <summary>The names of the columns; empty if the first row has data.</summary>
    public string[] Header => Head.Header;

    /// <summary>The line of the header; 0 if there is none.</summary>
    public int HeaderLine => Head.HeaderLine;

    public int Width => Head.Width;

    /// <summary>The columns under the header; none if there is no header.</summary>
    public IEnumerable<int> Columns => Enumerable.Range(0, Header.Length);

    public IEnumerable<int> AllColumns => Enumerable.Range(0, Width);

    /// <summary>The size of the sample: the first rows, used to classify columns.</summary>
    public virtual int SampleCount => Head.Rows.Count;

    /// <summary>Whether the point in 1.205 is known to be decimal, as in comma-separated files.</summary>
    public bool HasPointDecimals { get; init; } = true;

    /// <summary>Whether there may be totals and short rows, as in hand-edited tables.</summary>
    public bool HasTotals { get; init; }

    /// <summary>Whether a line can have several rows, as in JSON without line breaks.</summary>
    public bool SharesLines { get; init; }

    /// <summary>The value column of a Prometheus response; otherwise null.</summary>
    public int? SampleColumn { get; init; }

    /// <summary>The parts of the file that hold data, but are not offered as its table. The kind is a plural noun.</summary>
    public (string Kind, IReadOnlyList<string> Names) Unread { get; init; } = ("", []);

    public IReadOnlyList<NestedList> NestedLists { get; init; } = [];

    public ColumnChoice Choice { get; set; } = new();

    public TableHead Head { get; } = head;

    /// <summary>Only these columns may be read. A recording in the file need not have the <paramref name="optional"/> ones.</summary>
    public LogRows Open(IReadOnlyCollection<int> columns, IEnumerable<int>? optional = null, RenamedColumns? renamed = null)
    {
        var rows = OpenRows([.. columns, .. optional ?? []]);
        return Head.MayHaveRecordings ? new RecordingRows(rows, Head, columns, renamed) : rows;
    }

    public IEnumerable<LogRows> OpenSample() => Enumerable.Range(0, SampleCount).Select(row => new SampleRow(this, row));

    public IReadOnlyList<string> SampleOf(int column) => _samples.GetOrAdd(column, static (at, table) => table.ReadSample(at), this);

    /// <summary>How many different values a column has in the sample.</summary>
    public int CountValues(int column) => SampleOf(column).Distinct().Count();

    /// <summary>Whether a column has several values that recur, as names of hosts and states do.</summary>
    public bool Repeats(int column)
    {
        var count = CountValues(column);
        return count > 1 && count < SampleCount;
    }

    /// <summary>Whether a column's values come round in a fixed order, as when a script polls several hosts.</summary>
    public bool TakesTurns(int column)
    {
        var (cells, count) = (SampleOf(column), CountValues(column));
        var inTurn = Enumerable.Range(count, cells.Count - count)
            .Count(row => cells[row] == cells[row - count] && cells[row] != cells[row - 1]);
        return inTurn >= Math.Max(count, Most * (cells.Count - count));
    }

    /// <summary>Whether a column has measured numbers, which never name a host or a series.</summary>
    public bool HasMeasurements(int column)
    {
        var hasUnit = ByteUnitOf(column) is not null || TimeUnitOf(column) is not null || NameOf(column).AsSpan().ContainsAny('%', '/');
        return (Has(column, 0.2, Measurement().IsMatch) && !(HeaderLine == 0 && TakesTurns(column)))
            || ((hasUnit || IsNamed(column, _measureWords)) && Has(column, Most, CellKind.Number));
    }

    /// <summary>Whether at least this share of a column's sampled values match. False if it has none.</summary>
    public bool Has(int column, double share, Func<string, bool> isOfKind)
    {
        var cells = SampleOf(column).Where(cell => !CellText.IsMissing(cell)).ToList();
        return cells.Count > 0 && cells.Count(isOfKind) >= cells.Count * share;
    }

    public bool Has(int column, double share, params CellKind[] kinds) => Has(column, share, cell => kinds.Contains(CellText.KindOf(cell)));

    /// <summary>The kinds of a column's sampled values, in the rows that are not too wide.</summary>
    public CellKind[] KindsOf(int column) => _kinds.TryGetValue(column, out var kinds) ? kinds : _kinds[column] =
    [
        .. SampleOf(column).Where((cell, row) => !CellText.IsMissing(cell) && !(Head.Rows.ElementAtOrDefault(row)?.Length > Width))
            .Select(CellText.KindOf).Distinct(),
    ];

    /// <summary>False if a column's type rules out words, which saves reading it.</summary>
    public virtual bool MayHaveWords(int column) => true;

    /// <summary>The words of a column's name, without the labels in <c>up{job="db"}</c> or Windows' <c>Process(w3wp)\</c>.</summary>
    public List<string> WordsOf(int column) =>
        _words.GetOrAdd(column, static (at, header) => at < header.Length ? Words(Labels().Replace(header[at], " ")) : [], Header);

    public bool IsNamed(int column, IEnumerable<string> words) => WordsOf(column).Intersect(words).Any();

    /// <summary>The columns with one of these words in their name.</summary>
    public int[] Named(params string[] words) =>
        _named.GetOrAdd(string.Join(' ', words), _ => [.. Columns.Where(column => IsNamed(column, words))]);

    public UnitWord? TimeUnitOf(int column) => UnitWord.InName(NameOf(column));

    public ByteUnit? ByteUnitOf(int column) => ByteUnit.InName(NameOf(column));

    /// <summary>The words of a name, in lower case: "DurationMs" and "duration_ms" have two.</summary>
    public static List<string> Words(string name) =>
        [.. BetweenWords().Split(name).Where(word => word.Length > 0).Select(word => word.ToLowerInvariant())];

    public void Dispose() => source?.Dispose();

    public string Quote(int column) => QuotedText.Of(NameOf(column));

    /// <summary>A column's name, or its number if it has none.</summary>
    public string NameOf(int column) => column < Header.Length && Header[column].Length > 0 ? Header[column] : NumberOf(column);

    /// <summary>How to refer to a column: by name, or by number if the name is ambiguous or awkward in a filter.</summary>
    public string KeyOf(int column)
    {
        var name = NameOf(column);
        var isUsable = Find(Header, name) == column && !name.Any(letter => char.IsControl(letter) || "=<>".Contains(letter));
        return isUsable ? name : NumberOf(column);
    }

    /// <summary>Says in an offer which columns are read.</summary>
    public Alternative Naming(params int[] columns) =>
        new($"column{(columns.Length > 1 ? "s" : "")} {string.Join(" and ", columns.Select(Quote))}", choice => choice);

    /// <summary>The reading that takes only the rows with this text in a column.</summary>
    public Alternative Only(int column, string text) =>
        new($"for {Quote(column)} {QuotedText.Of(text)}", choice => choice.With(KeyOf(column), text));

    /// <summary>Resolves an option's column name or 1-based number.</summary>
    public int Require(string name, string option)
    {
        var found = Find(Header, name);
        if (found >= 0)
        {
            return found;
        }

        if (IsNumber(name, out var number) && number <= Width)
        {
            return number - 1;
        }

        var message = (found, Header.Length) switch
        {
            (-2, _) => $"the file has more than one column {QuotedText.Of(name)}; give the number of the column, from 1",
            (_, 0) => "the first row looks like data, so the columns have no names; give the number of the column, from 1",
            _ => $"the file has no column {QuotedText.Of(name)}{NearestKey.Hint(name, Header)}",
        };
        throw new LogException(Math.Max(1, HeaderLine), message, option: option);
    }

    /// <summary>Finds a column by exact name, then in any case and spacing, then without its unit. −1 is none, and −2 several.</summary>
    public static int Find(string[] header, string name)
    {
        var plain = Plain(name);
        Predicate<string>[] rules = [one => one == name, one => Plain(one) == plain, one => Plain(one).Split(" (")[0] == plain];
        var matches = Array.Find(rules, rule => Array.Exists(header, rule)) ?? rules[0];
        var first = Array.FindIndex(header, matches);
        return first == Array.FindLastIndex(header, matches) ? first : -2;
    }

    public static bool IsNumber(string name, out int number) =>
        int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out number) && number > 0;

    protected abstract LogRows OpenRows(IReadOnlyCollection<int> columns);

    protected virtual IReadOnlyList<string> ReadSample(int column) => [.. Head.Rows.Select(row => column < row.Length ? row[column] : "")];

    private static string NumberOf(int column) => (column + 1).ToString(CultureInfo.InvariantCulture);

    private static string Plain(string text) =>
        string.Join(' ', text.Normalize().TrimStart('#').ToLowerInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    // An unknown letter is part of its word, or else "µs" in another encoding would mean seconds.
    [GeneratedRegex(@"[^\p{L}\uFFFD]+|(?<=\p{Ll})(?=\p{Lu})")]
    private static partial Regex BetweenWords();

    [GeneratedRegex(@"\{.*|\((?!_Total)[^()]*\)\\")]
    private static partial Regex Labels();

    /// <summary>A number with decimals or a unit.</summary>
    [GeneratedRegex(@"^-?[0-9]+([.,][0-9]+|[.,0-9]* ?(%|[kKMGT]i?B|[MG]Hz|ms)( ?/.+)?)$")]
    private static partial Regex Measurement();

    private sealed class SampleRow(LogTable table, int row) : LogRows
    {
        public override int LineNumber => row + 1;

        public override int Count => table.Width;

        public override ReadOnlySpan<char> this[int column] => table.SampleOf(column)[row];

        public override bool MoveNext() => false;
    }
}

/// <summary>The rows of a table, one at a time. In a <c>foreach</c> it is the current row too, so no row is allocated.</summary>
internal abstract class LogRows(IDisposable? source = null) : IDisposable
{
    /// <summary>The 1-based line where the current row begins.</summary>
    public abstract int LineNumber { get; }

    /// <summary>The line where the current row's recording begins; 0 if the table cannot have several.</summary>
    public virtual int HeaderLine => 0;

    public abstract int Count { get; }

    public LogRows Current => this;

    /// <summary>A trimmed cell of the current row; empty if the row is too short.</summary>
    public abstract ReadOnlySpan<char> this[int column] { get; }

    /// <summary>Goes to the next row that is not empty.</summary>
    public abstract bool MoveNext();

    public LogRows GetEnumerator() => this;

    /// <summary>The index of the next non-empty cell, or −1.</summary>
    public int FindFilled(int from = 0)
    {
        for (var column = from; column < Count; column++)
        {
            if (!this[column].IsEmpty)
            {
                return column;
            }
        }

        return -1;
    }

    public IEnumerable<(int LineNumber, string[] Cells)> ReadSample()
    {
        for (var count = 0; count < TableHead.SampleRows && MoveNext(); count++)
        {
            yield return (LineNumber, Cells());
        }
    }

    public string[] Cells() => [.. Enumerable.Range(0, Count).Select(column => this[column].ToString())];

    public void Dispose() => source?.Dispose();
}
