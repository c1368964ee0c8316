namespace WalSweep.Readers;

/// <summary>Checks whether a <see cref="NestedList"/> has the outages or the samples. The records then only have their sums.</summary>
internal static class NestedData
{
    private static readonly string[] _outageWords = ["outages", "downtimes", "incidents", "failures", .. ColumnFinder.OutageWords];

    /// <summary>A record with a start and an end is an outage, whatever it lists. So is one with a time that lists updates.</summary>
    public static void CheckPeriods(LogTable table, LogRequest request)
    {
        var outer = new TimeFinder(table);
        foreach (var list in table.NestedLists)
        {
            var inner = new TimeFinder(list.Table);
            var hasLengths = inner.Pairs().Count > 0 || new ColumnFinder(list.Table, request).PossibleLengths().Any();
            var isNamed = LogTable.Words(list.Name).Exists(_outageWords.Contains) && list.Table.Head.Rows[0].Any(TableHead.IsValue);
            if (hasLengths || isNamed || (inner.Dated.Count > 0 && outer.Dated.Count == 0))
            {
                RefuseOrNote(table, list, "outage", areRecordsMeant: table.Choice.NamesPeriods || outer.Pairs().Count > 0);
            }
        }
    }

    /// <summary>Checks or events may list more of their own kind.</summary>
    public static void CheckSeries(LogTable table)
    {
        foreach (var list in table.NestedLists)
        {
            var inner = new TimeFinder(list.Table);
            if (inner.Pairs().Count > 0 || (inner.Dated.Count > 0 && Recordings.AreRelated(list.Table.Header, table.Header)))
            {
                table.NoteUnread(list.LineNumber);
            }
        }
    }

    public static void CheckWrites(LogTable table)
    {
        foreach (var list in table.NestedLists)
        {
            // A large counter of bytes looks like a Unix time.
            var times = new TimeFinder(list.Table).Dated.FindAll(column => list.Table.ByteUnitOf(column) is null);
            var hasValues = list.Table.Columns.Except(times.Take(1)).Any(column => list.Table.Has(column, 1, WriteColumns.IsValue));
            if (times.Count > 0 && hasValues)
            {
                RefuseOrNote(table, list, "sample", areRecordsMeant: table.Choice.Column is not null);
            }
        }
    }

    private static void RefuseOrNote(LogTable table, NestedList list, string item, bool areRecordsMeant)
    {
        if (list.HasSeveral && !areRecordsMeant)
        {
            throw new LogException(
                list.LineNumber,
                $"the list {QuotedText.Of(list.Name)} seems to have the {item}s, but lists within records are not read; export one record "
                    + $"for each {item}. To read the outer records, name their column with {table.Choice.Spell("column", "NAME")}");
        }

        table.NoteUnread(list.LineNumber);
    }
}
