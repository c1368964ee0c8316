namespace WalSweep.Readers;

/// <summary>Finds the columns that may say whether a host is up, by their names and their first rows.</summary>
internal static class StateFinder
{
    /// <summary>The column that the user named, or all candidates, likeliest first.</summary>
    public static List<StateColumn> FindAll(LogTable table)
    {
        if (table.Choice.State == ColumnChoice.None && LogTable.Find(table.Header, ColumnChoice.None) < 0)
        {
            return [];
        }

        if ((table.Choice.State is { } given ? table.Require(given, "state") : table.SampleColumn) is { } only)
        {
            return [new(table, only)];
        }

        var found = table.Columns.Where(column => IsCandidate(table, column)).ToList();
        return [.. found.Union(ColumnsOfHosts(table)).Select(column => new StateColumn(table, column))
            .OrderByDescending(state => state.Rank)];
    }

    /// <summary>Whether the cells of a column are states, whatever its name.</summary>
    public static bool HasStates(LogTable table, int column) =>
        table.Has(column, LogTable.Most, StateWords.IsBit) || table.Has(column, 0.5, StateWords.IsState);

    /// <summary>Whether a column is empty in some rows, and has messages in the others. Under another name, most must be empty.</summary>
    public static bool HasErrors(LogTable table, int column)
    {
        var cells = table.SampleOf(column);
        var messages = cells.Where(cell => !CellText.IsMissing(cell)).ToList();
        var isNamed = table.IsNamed(column, StateWords.ErrorNames);
        return (isNamed ? messages.Count < cells.Count : messages.Count > 0 && 2 * messages.Count < cells.Count)
            && !messages.Exists(cell => StateWords.IsBit(cell) || StateWords.Of(cell) is StateWord.Up or StateWord.Closed);
    }

    /// <summary>Grafana exports one column per host. Returns all non-time columns if they all contain states, otherwise none.</summary>
    public static List<int> ColumnsOfHosts(LogTable table)
    {
        var times = new TimeFinder(table);
        if (table.Choice.State is not null || (table.Choice.Column ?? table.Choice.Start) is not null || times.Pairs.Count > 0)
        {
            return [];
        }

        var time = table.Choice.Time is { } given ? times.At(table.Require(given, "time")) : times.Moments().FirstOrDefault();
        var others = time is null ? [] : table.Columns.Except(time.Columns)
            .Where(column => table.Header[column].Length > 0 && !table.IsNamed(column, StateWords.EarlierNames)).ToList();
        bool IsState(string cell) =>
            CellText.IsMissing(cell) || StateWords.IsBit(cell) || CellText.NumberOf(cell) is >= 0 and <= 1
            || (cell.Any(char.IsLetter) && StateWords.Of(cell) is StateWord.Up or StateWord.Down);
        var areAllStates = others.TrueForAll(
            column => !table.IsNamed(column, ColumnFinder.DurationWords) && table.SampleOf(column).All(IsState));
        var areAllFractions = !others.Exists(column => table.Has(column, 0.5, cell => CellText.NumberOf(cell) is not (> 0 and < 1)));
        return areAllStates && !areAllFractions ? others : [];
    }

    private static bool IsCandidate(LogTable table, int column)
    {
        if (table.IsNamed(column, [.. StateWords.OtherNames, .. StateWords.EarlierNames])
            || table.TimeUnitOf(column) is not null)
        {
            return false;
        }

        if (table.IsNamed(column, StateWords.Names))
        {
            return !table.Has(column, 0.5, CellKind.Time, CellKind.Duration);
        }

        bool HasBits() => table.SampleOf(column).All(cell => CellText.IsMissing(cell) || StateWords.IsBit(cell));
        return (table.IsNamed(column, [.. StateWords.UpNames, .. StateWords.DownNames, .. StateWords.LooseNames]) && HasBits())
            || (table.WordsOf(column) is ["type"] && table.SampleOf(column).Distinct().Order().SequenceEqual(["1", "2"]))
            || (table.MayHaveWords(column) && table.SampleOf(column).Any(cell => cell.Any(char.IsLetter) && StateWords.IsState(cell)));
    }
}
