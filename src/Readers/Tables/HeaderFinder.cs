namespace WalSweep.Readers;

/// <summary>The header is the last line of names above the data. A line that only gives its units or types does not count.</summary>
internal static partial class HeaderFinder
{
    public const int MostTitleRows = 50;

    private static readonly string[] _timeWords =
        ["time", "timestamp", "datetime", "date", "ts", "t", "at", "epoch", "when", "zeit", "datum", "start", "end", "from", "to"];

    private static readonly string[] _textWords = ["host", "node", "server", "name", "volume", "state", "status"];
    private static readonly string[] _amountWords = ["size", "up", .. ColumnFinder.DurationWords];

    /// <summary>The index of the header among a file's first rows; −1 if the data come first.</summary>
    public static int Find(List<string[]> rows, int width)
    {
        var shape = RowShape.Of(rows, width);
        var mostFilled = rows.Where(cells => cells.Length == width).Max(Filled);
        var (header, factCount) = (-1, 0);
        bool SuitsData(string[] names) => names.Zip(shape.Example, ScoreOf).Sum() > 0;
        foreach (var (index, cells) in rows.Take(MostTitleRows).Index())
        {
            if (cells.Length != width || Filled(cells) * 2 < mostFilled || Delimiter.IsDirective(cells[0]))
            {
                continue;
            }

            var hasOnlyNames = !cells.Any(TableHead.IsValue) || Recordings.IsLoggerHeader(cells);
            var mayBeHeader = hasOnlyNames && (factCount == 0 || SuitsData(cells));
            if (mayBeHeader && (header < 0 || (shape.HasNames(cells) && IsTitleOf(rows[header], cells, shape.Example))))
            {
                header = index;
            }
            else if (shape.Fits(cells) && !RowShape.IsLabelled(cells))
            {
                // A fact in the title, such as "Year,2026", can look like a row of data.
                factCount++;
                if (factCount >= Recordings.LeastRows || RowShape.HasDigit(cells[0]) || (header >= 0 && SuitsData(rows[header])))
                {
                    break;
                }
            }
        }

        return header;
    }

    /// <summary>Whether a line has only names, and one of them suits a time or an amount in the row below it.</summary>
    public static bool NamesValuesOf(string[] names, string[] row) => Filled(names) > 1 && names.Length == row.Length
        && !names.Any(RowShape.LooksLikeValue)
        && names.Zip(row).Any(column => RowShape.LooksLikeValue(column.Second) && ScoreOf(column.First, column.Second) > 0);

    private static bool IsTitleOf(string[] above, string[] cells, string[] data)
    {
        if (Filled(above) == 1 || RowShape.IsLabelled(above) || NamesGroupsOf(above, cells))
        {
            return true;
        }

        // Names have fewer words than titles and descriptions. A wrong choice would lose the unit, and so change the size.
        var isTerser = cells.Sum(cell => cell.AsSpan().Count(' ')) < above.Sum(cell => cell.AsSpan().Count(' '));
        var givesUnit = above.Zip(data).Any(column => NamesUnit(column.First) && TableHead.IsValue(column.Second));
        if (givesUnit && !isTerser && !cells.Any(NamesUnit))
        {
            return false;
        }

        var (upper, lower) = (above.Zip(data, ScoreOf).Sum(), cells.Zip(data, ScoreOf).Sum());
        var repeatsNames = cells.Distinct().Count() < above.Distinct().Count();
        return !RowShape.IsLabelled(cells) && (upper == 0 || (!repeatsNames && (lower > upper || (lower == upper && isTerser))));
    }

    /// <summary>Whether a cell names a unit. "Cache 512 MB" is a fact instead, and "bytes written" may only describe the column.</summary>
    private static bool NamesUnit(string cell) => ByteUnit.InName(cell) is { Bytes: > 1 } && !Size().IsMatch(cell);

    /// <summary>Whether the row above only names groups of columns, as dstat's does. An empty cell continues a group.</summary>
    private static bool NamesGroupsOf(string[] above, string[] cells) => above.SkipWhile(cell => cell.Length == 0).Contains("")
        && Array.TrueForAll(cells, cell => !CellText.IsMissing(cell));

    /// <summary>How well a name suits a value below it. A usual word counts twice as much as a unit.</summary>
    private static int ScoreOf(string name, string value)
    {
        var words = LogTable.Words(name);
        if (!RowShape.LooksLikeValue(value))
        {
            return words.Exists(_textWords.Contains) ? 2 : 0;
        }

        var namesTime = (TimeText.IsTime(value) || TimeText.IsTimeOfDay(value)) && words.Exists(_timeWords.Contains);
        if (namesTime || CellText.KindOf(value) == CellKind.Time)
        {
            return namesTime ? 2 : 0;
        }

        var namesAmount = words.Exists(_amountWords.Contains) || WriteColumns.NamesWrites(words);
        var hasUnit = UnitWord.InName(name) is not null || ByteUnit.InName(name) is not null;
        return (namesAmount ? 2 : 0) + (hasUnit ? 1 : 0);
    }

    private static int Filled(string[] cells) => cells.Count(cell => cell.Length > 0);

    [GeneratedRegex(@"(?<!\S)[0-9][0-9.,]* ?[kKMGT]i?B\b(?!/)")]
    private static partial Regex Size();
}
