namespace WalSweep.Readers;

/// <summary>
/// A logger may append several recordings to one file, each with its own header and perhaps other columns. They are read as one table.
/// A header is known by the name of its time column, which a table of totals does not have.
/// </summary>
/// <param name="Header">The header of the whole table.</param>
/// <param name="TimeName">The name of its time column.</param>
internal sealed record Recordings(string[] Header, string TimeName)
{
    private static readonly string[] _loggerTimeNames = ["time", "timestamp", "epoch"];

    /// <summary>The header of the first recording, if it is not the table's.</summary>
    public (int LineNumber, string[] Cells)? First { get; private init; }

    private bool IsFromLogger { get; } = IsLoggerTime(TimeName);

    /// <summary>Null if the table has no named time column.</summary>
    public static Recordings? Under(string[] header, string[] firstRow)
    {
        var timeName = Array.Find(header, name => IsLoggerTime(name))
            ?? header.Zip(firstRow).FirstOrDefault(cell => CellText.KindOf(cell.Second) == CellKind.Time).First;
        return timeName is [_, ..] ? new(header, timeName) : null;
    }

    /// <summary>
    /// The head of a file whose first rows have different headers; otherwise null. The table takes the first header with the given
    /// names, or else the widest.
    /// </summary>
    public static TableHead? HeadOf(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var starts = Enumerable.Range(0, rows.Count - 1).Where(index => IsHeaderOf(rows[index].Cells, rows[index + 1].Cells)).ToList();
        var first = starts.FirstOrDefault(index => BeginsRecording(rows, index), -1);
        if (first < 0 || Under(rows[first].Cells, rows[first + 1].Cells) is not { } recordings)
        {
            return null;
        }

        var headers = starts.Where(index => index >= first).Select(index => (rows[index].LineNumber, Cells: NamesIn(rows[index].Cells)))
            .Where(row => recordings.IsHeader(row.Cells)).ToList();
        var named = TableHead.FindNamed(headers, names);
        if (headers.TrueForAll(row => row.Cells.SequenceEqual(headers[0].Cells)) || (named < 0 && TableHead.FindNamed(rows, names) >= 0))
        {
            return null;
        }

        var (line, header) = named >= 0 ? headers[named] : headers.MaxBy(row => row.Cells.Length);
        var (order, sample) = (default(ColumnOrder), new List<string[]>());
        foreach (var row in rows.Skip(first))
        {
            if (headers.Exists(one => one.LineNumber == row.LineNumber))
            {
                order = ColumnOrder.Of(NamesIn(row.Cells), header);
            }
            else if (IsData(row.Cells))
            {
                sample.Add(order?.Arrange(row.Cells) ?? row.Cells);
            }
        }

        return new(header, line, rows[first + 1].LineNumber, header.Length, sample)
        {
            Recordings = recordings with { Header = header, First = headers[0] },
        };
    }

    /// <summary>After <c>cat</c>, a header may begin with a byte order mark. The quotes behind the mark have then been kept.</summary>
    public static ReadOnlySpan<char> NameIn(ReadOnlySpan<char> cell) => cell is ['\uFEFF', .. var rest] ? rest.Trim('"') : cell;

    public static string[] NamesIn(string[] cells) => Array.ConvertAll(cells, cell => NameIn(cell).ToString());

    public bool NamesTime(ReadOnlySpan<char> name) =>
        IsFromLogger ? IsLoggerTime(name) : name.Equals(TimeName, StringComparison.OrdinalIgnoreCase);

    /// <summary>A name such as "start" may also head a small table below a report, so it counts only in a full row.</summary>
    public bool IsHeader(string[] names) => HasOnlyNames(names) && Array.Exists(names, name => NamesTime(name))
        && (IsFromLogger || Filled(names) >= Filled(Header));

    private static bool IsLoggerTime(ReadOnlySpan<char> name)
    {
        foreach (var timeName in _loggerTimeNames)
        {
            if (name.Equals(timeName, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>One row under a name such as "start" may be the period of a report, so it takes two.</summary>
    private static bool BeginsRecording(List<(int LineNumber, string[] Cells)> rows, int index) =>
        Array.Exists(rows[index].Cells, name => IsLoggerTime(name)) || (index + 2 < rows.Count && IsData(rows[index + 2].Cells));

    private static bool IsHeaderOf(string[] cells, string[] next) => HasOnlyNames(cells) && IsData(next);

    /// <summary>A name may look like a duration, as dstat's "1m" does.</summary>
    private static bool HasOnlyNames(string[] cells) =>
        Filled(cells) > 1 && !Array.Exists(cells, cell => CellText.KindOf(cell) is CellKind.Number or CellKind.Time);

    /// <summary>A title may have one value, such as its date.</summary>
    private static bool IsData(string[] cells) => cells.Count(cell => CellText.KindOf(cell) != CellKind.Text) > 1 && !HasOnlyNames(cells);

    private static int Filled(string[] cells) => cells.Count(cell => cell.Length > 0);
}
