namespace WalSweep.Readers;

/// <summary>The top of a table that people may have edited: titles, the names of the columns, and the first rows.</summary>
internal sealed record TableHead(string[] Header, int HeaderLine, int DataLine, int Width, IReadOnlyList<string[]> Rows)
{
    public const int SampleRows = 200;

    private const int _mostTitleRows = 50;

    /// <summary>One row that looks like data may be a title with a date, unless it is under a logger's header.</summary>
    private const int _leastEarlierRows = 2;

    /// <summary>The lines above the table that look like its data, but are not read.</summary>
    public IReadOnlyList<int> UnreadLines { get; init; } = [];

    /// <summary>Whether the header is a row of the file, so that more headers may follow.</summary>
    public bool MayHaveRecordings { get; init; }

    /// <summary>The header of the first of several <see cref="Recordings"/>; null if that is the table's.</summary>
    public string[]? FirstHeader { get; init; }

    /// <summary>Finds the header, preferably one with the given names, among a file's first rows (at least one).</summary>
    public static TableHead Of(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var head = Recordings.HeadOf(rows, names) ?? WithOneHeader(rows, names);
        return head with { UnreadLines = head.EarlierData(rows), MayHaveRecordings = head.Header.Length > 1 };
    }

    /// <summary>The row with all these names; −1 if there is none. A number above the column count is treated as a name.</summary>
    public static int FindNamed(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var width = rows.Count > 0 ? rows.Max(row => row.Cells.Length) : int.MaxValue;
        var wanted = names.Where(name => !LogTable.IsNumber(name, out var number) || number > width).ToList();
        return wanted.Count == 0 ? -1
            : rows.Take(_mostTitleRows).ToList().FindIndex(row => wanted.TrueForAll(name => LogTable.Find(row.Cells, name) != -1));
    }

    public static bool IsValue(string cell) => CellText.KindOf(cell) != CellKind.Text;

    private static TableHead WithOneHeader(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var width = rows.GroupBy(row => row.Cells.Length).MaxBy(group => group.Count())!.Key;
        var named = FindNamed(rows, names);
        var header = named >= 0 ? named : FindHeader(rows, width);

        // After a logger has gained columns, most rows are wider than its first header.
        var start = rows.FindIndex(row => row.Cells.Any(IsValue));
        var narrow = start > 0 ? rows[start].Cells.Length : 0;
        if (narrow > 1 && narrow < width && FindHeader(rows, narrow) == start - 1
            && (header < 0 || rows[header].Cells.AsSpan().StartsWith(rows[start - 1].Cells)))
        {
            (header, width) = (start - 1, narrow);
        }

        var (headerLine, cells) = header < 0 ? (0, []) : rows[header];
        var first = header < 0 ? Math.Max(0, rows.FindIndex(row => row.Cells.Length == width)) : header + 1;
        var dataLine = first < rows.Count ? rows[first].LineNumber : int.MaxValue;
        return new(cells, headerLine, dataLine, Math.Max(width, cells.Length), [.. rows.Skip(first).Select(row => row.Cells)]);
    }

    /// <summary>Whether a row looks like a row of data: it has the same kind of first value in the same column, and more values.</summary>
    private static bool IsLike(string[] cells, string[] data)
    {
        var column = Array.FindIndex(data, IsValue);
        return cells.Skip(column + 1).Any(IsValue) && CellText.KindOf(cells[column]) == CellText.KindOf(data[column]);
    }

    /// <summary>Whether the row above only names groups of columns, as dstat's does. An empty cell continues a group.</summary>
    private static bool NamesGroupsOf(string[] above, string[] cells) => above.SkipWhile(cell => cell.Length == 0).Contains("")
        && Array.TrueForAll(cells, cell => !CellText.IsMissing(cell) && char.IsLetter(cell[0]));

    /// <summary>Titles above the header have fewer cells, or more empty ones. −1 if data come first.</summary>
    private static int FindHeader(List<(int LineNumber, string[] Cells)> rows, int width)
    {
        static int Filled(string[] cells) => cells.Count(cell => cell.Length > 0);
        var (header, mostFilled) = (-1, rows.Where(row => row.Cells.Length == width).Max(row => Filled(row.Cells)));
        for (var index = 0; index < Math.Min(rows.Count, _mostTitleRows); index++)
        {
            var cells = rows[index].Cells;
            if (cells.Length != width || Filled(cells) * 2 < mostFilled || Delimiter.IsDirective(cells[0]))
            {
                continue;
            }

            if (cells.Any(IsValue))
            {
                break;
            }

            // A title in a narrow table is a single cell, so the last name before the data is the header. "<1m" and "n/a" are not names.
            var name = Array.Find(cells, cell => cell.Length > 0)!;
            var followsTitle = header >= 0 && Filled(rows[header].Cells) == 1 && char.IsLetter(name[0]) && !CellText.IsMissing(name);
            var followsGroups = header >= 0 && header == index - 1 && NamesGroupsOf(rows[header].Cells, cells);
            header = header < 0 || followsTitle || followsGroups ? index : header;
        }

        return header;
    }

    private List<int> EarlierData(List<(int LineNumber, string[] Cells)> rows)
    {
        if (Rows.FirstOrDefault(cells => cells.Any(IsValue)) is not { } usual)
        {
            return [];
        }

        var earlier = rows.FindAll(row => row.LineNumber < DataLine && row.LineNumber != HeaderLine && IsLike(row.Cells, usual));
        var areData = earlier.Count >= _leastEarlierRows
            || (earlier is [var only] && rows.Exists(row => row.LineNumber == only.LineNumber - 1 && Recordings.IsLoggerHeader(row.Cells)));
        return areData ? earlier.ConvertAll(row => row.LineNumber) : [];
    }
}
