namespace WalSweep.Readers;

/// <summary>The top of a table that people may have edited: titles, the names of the columns, and the first rows.</summary>
internal sealed record TableHead(string[] Header, int HeaderLine, int DataLine, int Width, IReadOnlyList<string[]> Rows)
{
    public const int SampleRows = 200;

    public TitleLines Titles { get; init; } = TitleLines.None;

    public RowShape Shape => field ??= RowShape.Of(Rows, Width);

    /// <summary>Whether the header is a row of the file, so that more headers may follow.</summary>
    public bool MayHaveRecordings { get; init; }

    /// <summary>The header of the first of several <see cref="Recordings"/>; null if that is the table's.</summary>
    public string[]? FirstHeader { get; init; }

    /// <summary>Finds the header, preferably one with the given names, among a file's first rows (at least one).</summary>
    public static TableHead Of(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var head = Recordings.HeadOf(rows, names) ?? WithOneHeader(rows, names);
        return WithUnits(head) with { Titles = TitleLines.Check(head, rows), MayHaveRecordings = head.Header.Length > 1 };
    }

    /// <summary>The row with all these names; −1 if there is none. A number above the column count is treated as a name.</summary>
    public static int FindNamed(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        var width = rows.Count > 0 ? rows.Max(row => row.Cells.Length) : int.MaxValue;
        var wanted = names.Where(name => !LogTable.IsNumber(name, out var number) || number > width).ToList();
        var top = rows.Take(HeaderFinder.MostTitleRows).ToList();
        return wanted.Count == 0 ? -1 : top.FindIndex(row => wanted.TrueForAll(name => LogTable.Find(row.Cells, name) != -1));
    }

    public static bool IsValue(string cell) => CellText.KindOf(cell) != CellKind.Text;

    private static bool IsData(string[] cells) => !RowShape.IsComment(cells) && cells.Any(RowShape.LooksLikeValue);

    /// <summary>A line of units below the header joins its names, as in "duration (min)". One that contradicts them stays a row.</summary>
    private static TableHead WithUnits(TableHead head)
    {
        static object? UnitOf(string name) => (object?)ByteUnit.InName(name) ?? UnitWord.InName(name);
        var below = head.Rows is [var first, ..] && !first.Any(IsValue) ? first : [];
        var units = below.Zip(head.Shape.Example, (cell, value) =>
            CellText.KindOf(value) == CellKind.Number && !RowShape.HasDigit(cell) ? $" ({cell.Trim('(', ')', '[', ']')})" : "");
        var given = head.Header.Zip(units).Index().Where(column => UnitOf(column.Item.Second) is not null).ToDictionary();
        var agree = given.Values.All(column => UnitOf(column.First)?.Equals(UnitOf(column.Second)) != false);
        var names = head.Header.Select((name, column) => UnitOf(name) is null ? name + given.GetValueOrDefault(column).Second : name);

        // A dash stands for a column without a unit, and may be all that the line has.
        var hasOnlyDashes = below.Length > 1 && below.All(cell => cell.Trim('(', ')', '[', ']') is "" or "-" or "–" or "—");
        var isLineOfUnits = hasOnlyDashes || (given.Count > 0 && agree);
        return isLineOfUnits
            ? head with { Header = [.. names], DataLine = head.DataLine + 1, Rows = [.. head.Rows.Skip(1)] }
            : head;
    }

    private static TableHead WithOneHeader(List<(int LineNumber, string[] Cells)> rows, IReadOnlyList<string> names)
    {
        // A short table may have fewer rows than its title has lines. A single row may be a faulty one.
        var widths = rows.GroupBy(row => row.Cells.Length);
        var width = widths.MaxBy(same => (Math.Max(1, same.Count(row => IsData(row.Cells))), same.Count()))!.Key;
        var all = rows.ConvertAll(row => row.Cells);
        var named = FindNamed(rows, names);
        var header = named >= 0 ? named : HeaderFinder.Find(all, width);

        // After a logger has gained columns, most rows are wider than its first header.
        var start = rows.FindIndex(row => row.Cells.Any(IsValue));
        var narrow = start > 0 ? rows[start].Cells.Length : 0;
        if (narrow > 1 && narrow < width && HeaderFinder.Find(all, narrow) == start - 1
            && (header < 0 || rows[header].Cells.AsSpan().StartsWith(rows[start - 1].Cells)))
        {
            (header, width) = (start - 1, narrow);
        }

        var (headerLine, cells) = header < 0 ? (0, []) : rows[header];
        var first = header < 0 ? Math.Max(0, rows.FindIndex(row => row.Cells.Length == width)) : header + 1;
        var dataLine = first < rows.Count ? rows[first].LineNumber : int.MaxValue;
        return new(cells, headerLine, dataLine, Math.Max(width, cells.Length), all[first..]);
    }
}
