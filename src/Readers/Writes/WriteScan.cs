namespace WalSweep.Readers;

/// <summary>One pass over the rows of a write history, which collects its samples in the order of the file.</summary>
internal sealed class WriteScan(LogTable table, WriteSource source, char decimalMark)
{
    private readonly HashSet<string> _files = [];

    /// <summary>The rows with a time of day since the last row without one, which may be their total.</summary>
    private (int Rows, double Sum) _day;

    public WriteSamples Samples { get; } = new();

    public WriteCells Cells { get; } = new(table.Choice, decimalMark);

    public RowRemarks Remarks { get; } = new(table);

    public RowIntervals? Intervals { get; } = RowIntervals.Find(table, source.Others);

    /// <summary>The columns that the user named as hosts, and then all others that may tell series apart.</summary>
    public List<SeriesLabel> Labels { get; } = [.. LabelColumns(table, source).Select(column => new SeriesLabel(table, column))];

    /// <summary>Set if rows without a name of their own were dropped as repeats.</summary>
    public Doubt? DoubtOnRepeats { get; private set; }

    /// <summary><paramref name="look"/> sees each row that passes the filters.</summary>
    public void Read(RowSelection selection, TimeReader times, Action<LogRows>? look)
    {
        var others = source.ListsFiles ? source.Others : Labels.Select(label => label.Column);
        var optional = new[] { source.Units, Intervals?.Column }.OfType<int>();
        int[] used = [.. source.Time.Columns, .. source.Values, .. selection.Columns, .. optional];
        var (isDayFirst, last) = (times.IsDayFirst ?? true, used.Max());
        foreach (var row in table.Open(used, optional: others, source.Renamed))
        {
            if ((selection.WhyFiltered(row) ?? WhyNoSegment(row)) is { } reason)
            {
                Remarks.LeaveOut(row.LineNumber, reason);
                continue;
            }

            look?.Invoke(row);
            if (!times.TryRead(row, source.Time, isDayFirst, out var ticks))
            {
                SkipWithoutTime(row, times, last);
            }
            else if (Remarks.Admit(row, last) && TryReadValue(row, out var value, out var isBare) && !IsListedTwice(row, ticks)
                && !IsTotalOfDay(row, value))
            {
                Add(row, new(ticks, value, row.LineNumber, isBare));
            }
        }
    }

    /// <summary>What the last digit of a value stands for. Dashboards drop trailing zeros, so the finest of each unit counts.</summary>
    public (double Bare, double Bytes) ResolutionOfSample()
    {
        var (cells, finest) = (new WriteCells(table.Choice, decimalMark), new Dictionary<double, double>());
        foreach (var row in table.OpenSample())
        {
            if (cells.LastDigitOf(source.ValueIn(row, source.Values[0]), UnitIn(row)) is var (unit, digit))
            {
                finest[unit] = Math.Min(digit, finest.GetValueOrDefault(unit, digit));
            }
        }

        return (finest.GetValueOrDefault(0), finest.Select(pair => pair.Key * pair.Value).DefaultIfEmpty().Max());
    }

    private static IEnumerable<int> LabelColumns(LogTable table, WriteSource source) => table.Choice.Host.Contains(ColumnChoice.None)
        ? []
        : table.Choice.Host.Select(name => table.Require(name, "host"))
            .Union(source.Others.Where(column => !source.ListsFiles && source.Repeats(column, share: 0.9)));

    private ReadOnlySpan<char> UnitIn(LogRows row) => source.Units is { } column ? row[column] : [];

    private string? WhyNoSegment(LogRows row) =>
        source.SegmentNames is { } names && !WriteSource.IsSegment(row[names].ToString()) ? "not a WAL segment" : null;

    private void SkipWithoutTime(LogRows row, TimeReader times, int last)
    {
        if (CellText.IsMissing(row[source.Values[0]]) || !row[source.Time.Column].ContainsAnyInRange('0', '9'))
        {
            Remarks.LeaveOutIncomplete(row, "no time", isHarmless: IsGap(row));
        }
        else if (Remarks.Admit(row, last))
        {
            var found = QuotedText.Of(source.Time.TextIn(row));
            Remarks.Refuse(row, table.NameOf(source.Time.Column), $"expected a time such as {times.Example}", found);
        }
    }

    private bool TryReadValue(LogRows row, out double sum, out bool isBare)
    {
        (sum, isBare) = (0, false);
        foreach (var column in source.Values)
        {
            var wasBare = isBare;
            var cell = source.MayBeNegative ? Cells.WithoutSign(row[column]) : source.ValueIn(row, column);
            if (Cells.TryRead(cell, UnitIn(row), out var value, out isBare) && (column == source.Values[0] || isBare == wasBare))
            {
                sum += isBare ? value * source.Renamed.FactorOf(row, column) : value;
                continue;
            }

            if (LacksAllValues(row))
            {
                Remarks.LeaveOutIncomplete(row, "no value", isHarmless: IsGap(row));
            }
            else
            {
                var found = QuotedText.Of(row[column].ToString());
                Remarks.Refuse(row, table.NameOf(column), "expected a value such as 500000, 20 MB/s or 16/B374D848", found);
            }

            return false;
        }

        return true;
    }

    /// <summary>A sample without a value is a gap in the history. A row that ends early, or a file without a size, is damaged.</summary>
    private bool IsGap(LogRows row) => LacksAllValues(row) && (row.Count >= table.Width || !table.HasTotals) && !source.ListsFiles;

    /// <summary>A sum that lacks only some of its parts is refused, because neither 0 nor a gap is safe to assume.</summary>
    private bool LacksAllValues(LogRows row) =>
        Array.TrueForAll(source.Values, column => CellText.IsMissing(row[column]) || row[column].EndsWith(".history"));

    private bool IsListedTwice(LogRows row, long ticks)
    {
        if (!source.ListsFiles || source.Others.Length == 0 || table.Choice.Repeats == ColumnChoice.Keep || IsNewFile(row, ticks))
        {
            return false;
        }

        Remarks.LeaveOut(row.LineNumber, "the file is listed twice");
        if (table.Choice.Repeats is null && Array.TrueForAll(source.Others, column => source.Repeats(column, share: 0.5)))
        {
            DoubtOnRepeats ??= RowRemarks.AskForRepeat(row.LineNumber, ColumnChoice.Skip, ColumnChoice.Keep);
        }

        return true;
    }

    private bool IsNewFile(LogRows row, long ticks) => _files.Add($"{ticks} {string.Concat(source.Others.Select(at => $"{row[at]} "))}");

    /// <summary>Only rows with a time of day can have a total that has just the date.</summary>
    private bool IsTotalOfDay(LogRows row, double value)
    {
        if (row[source.Time.Column].Contains(':'))
        {
            _day = (_day.Rows + 1, _day.Sum + value);
            return false;
        }

        var isTotal = source.Time.Date < 0 && _day.Rows > 2 && Math.Abs(value - _day.Sum) <= 0.01 * _day.Sum;
        _day = default;
        if (!isTotal || table.Choice.Totals == ColumnChoice.Keep)
        {
            return false;
        }

        Remarks.LeaveOut(row.LineNumber, "it is the sum of the day's rows");
        return true;
    }

    private void Add(LogRows row, WriteSample sample)
    {
        if (Samples.Count == WriteRows.MaxSamples)
        {
            throw new LogException(0, FormattableString.Invariant($"expected at most {WriteRows.MaxSamples:N0} samples, found more"));
        }

        Samples.All.Add(sample);
        Intervals?.LookAt(row);
        foreach (var label in Labels)
        {
            label.LookAt(row, sample);
        }
    }
}
