namespace WalSweep.Readers;

/// <summary>The header is the last line of names above the data. A line that only gives its units or types does not count.</summary>
internal static class HeaderFinder
{
    public const int MostTitleRows = 50;

    private static readonly string[] _usualWords =
        ["time", "timestamp", "datetime", "date", "ts", "epoch", "when", "zeit", "datum", "start", "end", "state", "status", "host", "node",
         "name", "volume", "size", .. ColumnFinder.DurationWords];

    /// <summary>The index of the header among a file's first rows; −1 if the data come first.</summary>
    public static int Find(List<string[]> rows, int width)
    {
        var shape = RowShape.Of(rows, width);
        var mostFilled = rows.Where(cells => cells.Length == width).Max(Filled);
        var header = -1;
        foreach (var (index, cells) in rows.Take(MostTitleRows).Index())
        {
            if (cells.Length != width || Filled(cells) * 2 < mostFilled || Delimiter.IsDirective(cells[0]))
            {
                continue;
            }

            var hasOnlyNames = !cells.Any(TableHead.IsValue) || Recordings.IsLoggerHeader(cells);
            if (hasOnlyNames && (header < 0 || (shape.HasNames(cells) && IsTitleOf(rows[header], cells))))
            {
                header = index;
            }
            else if (shape.Fits(cells) && !RowShape.IsLabelled(cells))
            {
                break;
            }
        }

        return header;
    }

    private static bool IsTitleOf(string[] above, string[] cells)
    {
        if (Filled(above) == 1 || RowShape.IsLabelled(above) || NamesGroupsOf(above, cells))
        {
            return true;
        }

        var merit = MeritOf(above);
        return !RowShape.IsLabelled(cells) && (merit == 0 || MeritOf(cells) > merit);
    }

    /// <summary>Whether the row above only names groups of columns, as dstat's does. An empty cell continues a group.</summary>
    private static bool NamesGroupsOf(string[] above, string[] cells) => above.SkipWhile(cell => cell.Length == 0).Contains("")
        && Array.TrueForAll(cells, cell => !CellText.IsMissing(cell));

    /// <summary>How much a line looks like a header. A usual name counts twice as much as a unit.</summary>
    private static int MeritOf(string[] cells) => cells.Distinct().Sum(cell =>
    {
        var words = LogTable.Words(cell);
        var isUsual = words.Exists(_usualWords.Contains) || WriteColumns.NamesWrites(words);
        var hasUnit = UnitWord.InName(cell) is not null || ByteUnit.InName(cell) is not null;
        return isUsual ? 2 : hasUnit ? 1 : 0;
    });

    private static int Filled(string[] cells) => cells.Count(cell => cell.Length > 0);
}
