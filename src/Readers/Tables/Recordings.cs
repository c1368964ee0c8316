namespace WalSweep.Readers;

/// <summary>
/// A logger may append several recordings to one file, each with its own header and perhaps other columns. They are read as one table.
/// A logger's header has a time column. In any other table, a later header must resemble the first.
/// </summary>
internal static class Recordings
{
    /// <summary>Fewer rows under a header are a summary or a legend.</summary>
    public const int LeastRows = 3;

    private static readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _timeNames =
        CellText.Words("time", "timestamp", "epoch", "datetime", "ts");

    private static readonly StringComparer _anyCase = StringComparer.OrdinalIgnoreCase;

    /// <summary>
    /// The head of a file that begins with recordings of different columns; otherwise null. The table gets the first header with the
    /// given names, or else that of the longest recording, or a wider one with all its columns.
    /// </summary>
    public static TableHead? HeadOf(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var all = Split(rows).FindAll(recording => recording.Rows.Count >= LeastRows);
        var named = TableHead.FindNamed(all.ConvertAll(recording => (recording.Line, recording.Header)), names);
        if (all.Count < 2 || (named < 0 && TableHead.FindNamed(rows, names) >= 0))
        {
            return null;
        }

        var main = named >= 0 ? all[named] : Widened(all.MaxBy(recording => recording.Rows.Count)!, all);
        var related = all.FindAll(recording => AreRelated(recording.Header, main.Header));
        if (related.TrueForAll(recording => recording.Header.SequenceEqual(main.Header)))
        {
            return null;
        }

        var sample = related.SelectMany(recording => recording.RowsAs(main.Header));
        return new(main.Header, main.Line, related[0].Line + 1, main.Header.Length, [.. sample]) { FirstHeader = related[0].Header };
    }

    /// <summary>After <c>cat</c>, a header may begin with a byte order mark. The quotes behind the mark have then been kept.</summary>
    public static ReadOnlySpan<char> NameIn(ReadOnlySpan<char> cell) => cell is ['\uFEFF', .. var rest] ? rest.Trim('"') : cell;

    public static string[] NamesIn(string[] cells) => Array.ConvertAll(cells, cell => NameIn(cell).ToString());

    public static bool NamesTime(ReadOnlySpan<char> name) => _timeNames.Contains(name);

    /// <summary>A name may look like a duration, as dstat's "1m" does.</summary>
    public static bool IsLoggerHeader(string[] cells) => Array.Exists(cells, cell => NamesTime(cell)) && Filled(cells) > 1
        && Array.TrueForAll(cells, cell => CellText.KindOf(cell) is CellKind.Text or CellKind.Duration);

    /// <summary>Whether two headers have more in common than the time.</summary>
    public static bool AreRelated(string[] one, string[] other) => one.Intersect(other, _anyCase).Count(name => name.Length > 0) > 1;

    /// <summary>Whether a row has a header's names in any order, or begins like it. Its other names may then give other units.</summary>
    public static bool IsLaterHeader(string[] cells, string[] header)
    {
        var hasSameNames = cells.Order(_anyCase).SequenceEqual(header.Order(_anyCase), _anyCase);
        var beginsAlike = _anyCase.Equals(cells[0], header[0]) && (Filled(cells) == Filled(header) || AreRelated(cells, header));
        return hasSameNames || (beginsAlike && !cells.Any(RowShape.LooksLikeValue));
    }

    private static List<Recording> Split(List<(int LineNumber, string[] Cells)> rows)
    {
        List<Recording> recordings = [];
        foreach (var (line, cells) in rows)
        {
            var names = NamesIn(cells);
            if (IsLoggerHeader(names) && !(recordings is [.., { Rows: [] } empty] && GivesUnits(names, empty.Header)))
            {
                recordings.Add(new(line, names, []));
            }
            else if (recordings is [.., var last] && IsData(cells))
            {
                last.Rows.Add(cells);
            }
        }

        return recordings;
    }

    /// <summary>Whether a row right below a header has a unit or a type for each column, such as "timestamp" and "bigint".</summary>
    private static bool GivesUnits(string[] cells, string[] header) => Filled(cells) == Filled(header) && !AreRelated(cells, header);

    private static int Filled(string[] cells) => cells.Count(cell => !CellText.IsMissing(cell));

    private static Recording Widened(Recording narrow, List<Recording> all) =>
        all.Where(other => !narrow.Header.Except(other.Header, _anyCase).Any()).Prepend(narrow).MaxBy(other => other.Header.Length)!;

    /// <summary>A title may have one value, such as its date.</summary>
    private static bool IsData(string[] cells) => cells.Count(TableHead.IsValue) > 1;

    private sealed record Recording(int Line, string[] Header, List<string[]> Rows)
    {
        public List<string[]> RowsAs(string[] header) =>
            ColumnOrder.Of(Header, header) is { } order ? Rows.ConvertAll(order.Arrange) : Rows;
    }
}
