namespace WalSweep.Readers;

/// <summary>The alternatives that give a role to a column of an outage log.</summary>
internal static class ColumnOffers
{
    public static Alternative Length(LogTable table, int column) =>
        new($"with the durations in column {table.Quote(column)}", choice => choice with { Column = table.KeyOf(column) });

    public static Alternative Span(LogTable table, int start, int end) => new(
        $"from {table.Quote(start)} to {table.Quote(end)}", choice => choice with { Start = table.KeyOf(start), End = table.KeyOf(end) });

    public static Alternative Time(LogTable table, int column) =>
        new($"as checks or events at the times in column {table.Quote(column)}", choice => choice with { Time = table.KeyOf(column) });

    public static Alternative State(LogTable table, int column) =>
        new($"with the states in column {table.Quote(column)}", choice => choice with { State = table.KeyOf(column) });

    public static Alternative Hosts(LogTable table, params int[] columns) => columns.Length == 0
        ? new("as one host", choice => choice with { Host = [ColumnChoice.None] })
        : new($"with the hosts in column {string.Join(" and ", columns.Select(table.Quote))}",
            choice => choice with { Host = [.. columns.Select(table.KeyOf)] });

    /// <summary>Each pair of times that may be a start and an end.</summary>
    public static IEnumerable<Alternative> Spans(LogTable table, List<TimeColumn> times) =>
        from start in times from end in times where Precedes(table, start, end) select Span(table, start.Column, end.Column);

    /// <summary>Offers every reading that the cells allow, for a file whose column names say nothing.</summary>
    public static Doubt AskByCells(LogTable table, LogRequest request)
    {
        var (finder, all) = (new TimeFinder(table), table.AllColumns.ToList());
        var times = request.AreDurations ? all.Where(finder.HasDates).Take(Doubt.MostColumns).Select(finder.At).ToList() : [];
        var others = all.Except(times.SelectMany(time => time.Columns)).ToList();
        var states = others.FindAll(column => StateFinder.HasStates(table, column) || StateFinder.HasErrors(table, column));
        var maybeStates = states.Count > 0 || table.Header.Length == 0
            ? states
            : others.FindAll(column => table.Repeats(column) && table.CountValues(column) == 2);
        var series = from time in times
                     from state in maybeStates
                     where request.AreOutages
                     select Time(table, time.Column).And(State(table, state));
        var timed = states.Count > 0 ? series.Concat(Spans(table, times)) : Spans(table, times).Concat(series);

        // Beside states, 10:00:00 is a time of day. Alone it may be a duration.
        var lengths = (states.Count > 0 ? others : all).Except(states).Where(column => !finder.HasDates(column)
            && !table.Has(column, LogTable.Most, CellText.IsAddress)
            && !table.IsNamed(column, ColumnFinder.OtherTimeWords) && table.Has(column, LogTable.Most, CellKind.Number, CellKind.Duration));
        if (table.Header.Length > 0)
        {
            var message = $"cannot tell which column has the duration; the columns are {QuotedText.OfAll(all.ConvertAll(table.NameOf))}";
            return Doubt.Confirm(
                table.HeaderLine, message, timed.Concat(lengths.Select(at => Length(table, at))).Take(Doubt.MostColumns));
        }

        var names = others.Except(states).Where(column => table.Repeats(column) && !table.HasMeasurements(column)
            && table.Has(column, LogTable.Most, cell => CellText.IsAddress(cell) || CellText.KindOf(cell) == CellKind.Text));
        var hosts = table.Choice.Host.Count > 0 ? [] : names.Select(column => Hosts(table, column)).ToList();
        timed = timed.SelectMany(reading => hosts.Select(reading.And).Append(reading));
        var plain = lengths.Where(column => table.Has(column, LogTable.Most, CellKind.Duration)).ToList();
        return Doubt.Ask(
            1, "the first row looks like data, so the columns have no names",
            [.. plain.Select(at => Length(table, at)), .. timed, .. lengths.Except(plain).Select(at => Length(table, at))]);
    }

    /// <summary>Whether one time is before the other in at least half of the rows of the sample.</summary>
    private static bool Precedes(LogTable table, TimeColumn start, TimeColumn end)
    {
        var (times, lead) = (TimeFinder.ReaderOfSample(table, [start, end], null), 0);
        using var row = table.OpenSample();
        while (times is not null && row.MoveNext())
        {
            if (times.TryRead(row, start, end, times.IsDayFirst ?? true, out var ticks))
            {
                lead += ticks.End.CompareTo(ticks.Start);
            }
        }

        return times is not null && start != end && lead >= 0;
    }
}
