namespace WalSweep.Readers;

/// <summary>Checks whether a <see cref="NestedList"/> has the outages or the samples. The records then only have their sums.</summary>
internal static class NestedListCheck
{
    private static readonly string[] _outageWords = ["outages", "downtimes", "incidents", "failures", .. ColumnFinder.OutageWords];

    /// <summary>A host's summary may have a time too, which these words name.</summary>
    private static readonly string[] _updateWords = ["updated", "last", "seen", "modified", "generated", "exported", "checked"];

    /// <summary>A record with a start is an outage, whatever it lists.</summary>
    public static void CheckPeriods(LogTable table, LogRequest request)
    {
        var hasStart = HasStart(table);
        var areRecordsMeant = table.Choice.NamesPeriods || hasStart || new TimeFinder(table).Pairs.Count > 0;
        foreach (var list in table.NestedLists.Where(list => HasOutages(list, table, request)))
        {
            RefuseUnlessDetails(table, list, areRecordsMeant);
        }

        var keyed = table.Header.Where(IsInKeyedList).Select(name => name.Split('.'));
        var repeated = keyed.CountBy(keys => (List: keys[0], Key: keys[2])).FirstOrDefault(same => same.Value > 1);
        // Beside a start, the members under a name in the singular are the details of this outage.
        if (repeated.Value > 0 && !table.Choice.NamesPeriods && (!hasStart || repeated.Key.List.EndsWith('s')))
        {
            Refuse(table, repeated.Key.List, line: 1);
        }
    }

    /// <summary>Checks or events may list more of their own kind.</summary>
    public static void CheckSeries(LogTable table)
    {
        foreach (var list in table.NestedLists)
        {
            var inner = new TimeFinder(list.Table);
            if (inner.Pairs.Count > 0 || (inner.Dated.Count > 0 && Recordings.AreRelated(list.Table.Header, table.Header)))
            {
                Refuse(table, list.Name, list.LineNumber);
            }
        }
    }

    public static void CheckWrites(LogTable table)
    {
        foreach (var list in table.NestedLists)
        {
            // The items of a pair such as [time, value] are named after their list.
            var inner = list.Table;
            bool IsLikeOuter(int column) =>
                table.Header.Contains(inner.Header[column]) || inner.Header[column].StartsWith(list.Name, StringComparison.Ordinal);
            bool MayBeWrites(int column) => IsLikeOuter(column) || inner.ByteUnitOf(column) is not null
                || inner.IsNamed(column, ["value", "v"]) || WriteColumns.NamesWrites(inner.WordsOf(column));

            // A large counter of bytes looks like a Unix time.
            var times = new TimeFinder(inner).Dated.FindAll(column => inner.ByteUnitOf(column) is null);
            var values = inner.Columns.Except(times.Take(1)).Where(column => inner.Has(column, 1, WriteColumns.IsValue));
            if (times.Count > 0 && values.Any(MayBeWrites))
            {
                RefuseUnlessDetails(table, list, areRecordsMeant: table.Choice.Column is not null);
            }
        }
    }

    /// <summary>An object with a member for each outage has become columns such as "outages.17.start".</summary>
    private static bool IsInKeyedList(string column) => column.Split('.') is [var list, _, _] && _outageWords.Contains(list);

    private static bool HasStart(LogTable table) =>
        new TimeFinder(table).Dated.Exists(column => !IsInKeyedList(table.NameOf(column)) && !table.IsNamed(column, _updateWords));

    /// <summary>Whether a list may have outages. Changes of state count only if the record has no start of its own.</summary>
    private static bool HasOutages(NestedList list, LogTable outer, LogRequest request)
    {
        var (times, cells) = (new TimeFinder(list.Table), list.Table.Head.Rows[0]);
        var hasEvents = !HasStart(outer) && times.Dated.Count > 0 && cells.Any(cell => StateWords.IsState(cell));
        var isNamed = _outageWords.Contains(list.Name, StringComparer.OrdinalIgnoreCase) && cells.Any(TableHead.IsValue);
        if (isNamed || hasEvents || times.Pairs.Count > 0)
        {
            return true;
        }

        var hasLengths = new ColumnFinder(list.Table, request).PossibleLengths().Any();
        return hasLengths || (times.Dated.Count > 1 && new TimeFinder(outer).Dated.Count == 0);
    }

    /// <summary>A record that is itself the outage or sample may list its own details, but not more of its kind.</summary>
    private static void RefuseUnlessDetails(LogTable table, NestedList list, bool areRecordsMeant)
    {
        if (!areRecordsMeant || Recordings.AreRelated(list.Table.Header, table.Header))
        {
            Refuse(table, list.Name, list.LineNumber);
        }
    }

    private static void Refuse(LogTable table, string list, int line) => table.Choice.RefuseUnread(
        line, $"the list {QuotedText.Of(list)} seems to have data, but nested lists are not read; export one record for each item");
}
