namespace WalSweep.Readers;

/// <summary>The alternatives that give a role to a column of an outage log.</summary>
internal static class ColumnOffers
{
    /// <summary>A second time that is usually closer than this is a delay, such as that of a log collector.</summary>
    private const double _shortestUsualPeriodS = 10;

    /// <summary>Time zones differ by a multiple of this.</summary>
    private const double _zoneStepS = 900;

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
        from start in times
        from end in times
        let areWrittenAlike = table.KindsOf(start.Column).SequenceEqual(table.KindsOf(end.Column))
        where Precedes(table, start, end) && (areWrittenAlike || !AreOneMoment(table, start, end))
        select Span(table, start.Column, end.Column);

    /// <summary>Whether two columns give the same moments in two time zones. One may be rounded, and its clock may change once.</summary>
    public static bool AreOneMoment(LogTable table, TimeColumn one, TimeColumn other)
    {
        if (SampledSpans(table, one, other) is not { Count: >= Recordings.LeastRows } spans)
        {
            return false;
        }

        var oneHasNoSeconds = spans.TrueForAll(span => span.Start % TimeSpan.TicksPerMinute == 0)
            != spans.TrueForAll(span => span.End % TimeSpan.TicksPerMinute == 0);
        var toleranceS = oneHasNoSeconds ? TimeSpan.SecondsPerMinute : _shortestUsualPeriodS;
        var distancesS = spans.Order().Select(span => Period.SecondsOf(span.End - span.Start)).ToList();
        var offsetsS = distancesS.ConvertAll(distanceS => Math.Round(distanceS / _zoneStepS) * _zoneStepS);
        var changesS = offsetsS.Zip(offsetsS.Skip(1), (before, after) => Math.Abs(after - before)).Where(changeS => changeS > 0).ToList();
        return changesS is [] or [TimeSpan.SecondsPerHour] && offsetsS.Exists(offsetS => offsetS != 0)
            && distancesS.Zip(offsetsS).All(row => Math.Abs(row.First - row.Second) < toleranceS);
    }

    /// <summary>The pairs of times whose cells plainly are the starts and ends of periods.</summary>
    public static IEnumerable<Alternative> Periods(LogTable table, List<TimeColumn> times) =>
        from start in times from end in times where FormPeriods(table, start, end) select Span(table, start.Column, end.Column);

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
    private static bool Precedes(LogTable table, TimeColumn start, TimeColumn end) =>
        start != end && SampledSpans(table, start, end)?.Sum(span => span.End.CompareTo(span.Start)) >= 0;

    private static bool FormPeriods(LogTable table, TimeColumn start, TimeColumn end)
    {
        if (start == end || SampledSpans(table, start, end) is not { Count: > 0 } spans)
        {
            return false;
        }

        var lengthsS = spans.Select(span => Period.SecondsOf(span.End - span.Start)).Order().ToList();
        var areInOrder = lengthsS.Count(lengthS => lengthS >= 0) >= LogTable.Most * spans.Count;
        var areLong = lengthsS[(spans.Count - 1) / 2] >= _shortestUsualPeriodS;
        var differInLength = lengthsS[0] < lengthsS[^1] && !AreOneMoment(table, start, end);

        // The time of the last change, or of the export, repeats.
        var differentTimes = Math.Min(spans.DistinctBy(span => span.Start).Count(), spans.DistinctBy(span => span.End).Count());
        return areInOrder && areLong && differInLength && 2 * differentTimes > spans.Count;
    }

    /// <summary>The ticks of the sampled rows that have both times; null if the times are ambiguous.</summary>
    private static List<(long Start, long End)>? SampledSpans(LogTable table, TimeColumn start, TimeColumn end)
    {
        var times = TimeFinder.ReaderOfSample(table, [start, end], null);
        (long, long)? SpanIn(LogRows row) => times!.TryRead(row, start, end, times.IsDayFirst ?? true, out var ticks) ? ticks : null;
        return times is null ? null : [.. table.OpenSample().Select(SpanIn).OfType<(long, long)>()];
    }
}
