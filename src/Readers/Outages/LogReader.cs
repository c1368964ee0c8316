namespace WalSweep.Readers;

/// <summary>
/// Reads the measured values of a file in three steps: <see cref="TableFile"/> makes a table of its bytes, <see cref="LogKind"/> finds
/// what its rows are, and <see cref="PeriodReader"/> or <see cref="SeriesReader"/> turns them into values.
/// </summary>
internal sealed class LogReader(string path, LogRequest request)
{
    /// <summary>Among more outages than this, a total or a repeated row hardly moves the answer.</summary>
    public const int MostChecked = 10_000;

    /// <summary>The last series that was read. Choices that differ only in their gaps or interval share its rows.</summary>
    private (string Key, SeriesReader Series)? _last;

    public static void RequireRoom(int count)
    {
        if (count > ObservedValues.MaxValues)
        {
            throw new LogException(0, FormattableString.Invariant($"expected at most {ObservedValues.MaxValues:N0} values, found more"));
        }
    }

    public OrDoubt<ObservedValues> Read(ColumnChoice choice)
    {
        var alreadyRead = _last?.Key == KeyOf(choice) ? _last?.Series : null;
        var read = alreadyRead is null ? TableFile.Read(path, choice, Read) : alreadyRead.Outages(choice.Gaps, choice.CheckEvery);
        return read.Then<ObservedValues>(values =>
        {
            // A config compares readings by other figures than size does, so its choice must settle every doubt.
            var settled = values.Doubts.Aggregate(values.Choice, (sofar, doubt) => doubt.Alternatives[0].Apply(sofar));
            return request.WhyImpossible(values) is { } reason ? Doubt.RuleOut(reason) : values with { Choice = settled };
        });
    }

    private static string KeyOf(ColumnChoice choice) => (choice with { Gaps = null, CheckEvery = null }).Key;

    /// <summary>A row with too many fields puts cells in the wrong columns, and may be the only cause of a doubt.</summary>
    private static void RefuseWideRows(LogTable table)
    {
        var remarks = new RowRemarks(table);
        using var row = table.Open([], optional: table.AllColumns);
        for (var count = 0; count < TableHead.SampleRows && row.MoveNext(); count++)
        {
            remarks.Admit(row, last: table.Width - 1);
        }

        remarks.ThrowIfRefused();
    }

    private OrDoubt<ObservedValues> Read(LogTable table)
    {
        _last = null;
        var read = ReadByKind(table);
        if (table.HasTotals && read.Doubt is { Alternatives.Count: > 0 } or { NeedsConsent: true })
        {
            RefuseWideRows(table);
        }

        return read;
    }

    private OrDoubt<ObservedValues> ReadByKind(LogTable table)
    {
        var columns = new ColumnFinder(table, request);
        if (request.Subject == LogSubject.Values)
        {
            return PeriodReader.Read(table, request, columns, []);
        }

        columns.RefuseTotals();
        var states = StateFinder.FindAll(table);
        if (!request.AreOutages)
        {
            return PeriodReader.Read(table, request, columns, states);
        }

        return new LogKind(table, columns, states).FindTimeOfSeries().Then(time => (time, table.Choice.CheckEvery) switch
        {
            (null, null) => PeriodReader.Read(table, request, columns, states),
            (null, var step) =>
                Doubt.RuleOut($"the rows are outages, not checks, so {table.Choice.Spell("check-every", step)} has no effect"),
            _ => ReadSeries(table, time, states),
        });
    }

    private OrDoubt<ObservedValues> ReadSeries(LogTable table, TimeColumn time, List<StateColumn> states)
    {
        NestedListCheck.CheckSeries(table);
        return SeriesReader.Read(table, request, time, states).Then(series =>
        {
            _last = (KeyOf(table.Choice), series);
            return series.Outages(table.Choice.Gaps, table.Choice.CheckEvery);
        });
    }
}
