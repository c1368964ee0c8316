namespace WalSweep.Readers;

/// <summary>
/// Finds the rows of a list of outages that are totals or repeats, and remembers which rows were left out. Keeping each kind of row is a
/// rival reading.
/// </summary>
internal sealed class RowRepairs
{
    private readonly LogTable _table;
    private readonly RowRemarks _remarks;

    /// <summary>Null if all rows count. Totals also cover the rows that a filter drops.</summary>
    private readonly Totals? _totals;

    /// <summary>For each row of <see cref="_totals"/>, its period or −1.</summary>
    private readonly List<int> _summed = [];
    private readonly HashSet<long> _seen = [];

    /// <summary>All columns that are read; those other than the value, texts first; and the first of these with times.</summary>
    private readonly int[] _needed, _others;
    private readonly int? _dated;

    /// <summary>For each rival, how many rows it changes.</summary>
    private readonly Dictionary<string, (Alternative Rival, int Rows)> _rivals = [];

    public RowRepairs(LogTable table, ChosenColumns columns, int[] needed, RowRemarks remarks)
    {
        (_table, _needed, _remarks) = (table, needed, remarks);
        _others = [.. needed.Where(column => column != columns.Length).OrderByDescending(column => table.Has(column, 0.5, CellKind.Text))];
        _dated = _others.Where(column => table.Has(column, 0.5, TimeText.IsTime)).Cast<int?>().FirstOrDefault();
        _totals = !columns.AreTimes && table.Choice.Totals != ColumnChoice.Keep ? new() : null;
    }

    /// <summary>Whether the rows that a filter drops are still needed to find totals.</summary>
    public bool WantsFilteredRows => _totals is not null && _summed.Count < LogReader.MostChecked;

    /// <summary>In a long list, a rival is worth a second pass only if it changes one row in a thousand.</summary>
    public IEnumerable<Alternative> RivalsAmong(int periods) =>
        _rivals.Values.Where(one => periods < LogReader.MostChecked || 1000L * one.Rows >= periods).Select(one => one.Rival);

    public void LeaveOutOngoing(int line, string reason)
    {
        _remarks.LeaveOut(line, reason);
        if (_table.Choice.Ongoing is null)
        {
            Offer($"with line {line} as an outage that lasts to the end of the log", choice => choice with { Ongoing = ColumnChoice.Keep });
        }
    }

    /// <summary>A period whose end is before its start, with its times swapped; null if it is left out.</summary>
    public Period? Swapped(Period period, int line)
    {
        if (_table.Choice.Reversed == ColumnChoice.Swap)
        {
            return period with { LengthS = -period.LengthS, StartTicks = period.EndTicks, EndTicks = period.StartTicks };
        }

        _remarks.LeaveOut(line, "the end is before the start");
        _table.NoteUnread(line);
        if (_table.Choice.Reversed is null)
        {
            Offer($"with start and end swapped in rows such as line {line}", choice => choice with { Reversed = ColumnChoice.Swap });
        }

        return null;
    }

    /// <summary>For rows without times, which may be equal by chance. So they count unless the user objects.</summary>
    public bool IsSkippedRepeat(LogRows row, bool areOutages)
    {
        var repeats = _table.Choice.Repeats;
        var isChecked = repeats is null
            ? _others.Length > 0 && areOutages && _seen.Count < LogReader.MostChecked
            : repeats == ColumnChoice.Skip;
        if (!isChecked || _seen.Add(RowSelection.HashOf(row, _needed)))
        {
            return false;
        }

        if (repeats is null)
        {
            var meaning = $"without the rows that repeat another, such as line {row.LineNumber}";
            Offer(meaning, choice => choice with { Repeats = ColumnChoice.Skip });
            return false;
        }

        _remarks.LeaveOut(row.LineNumber, "the same as an earlier row");
        return true;
    }

    /// <summary>Adds a row that may be a total, or a part of one. <paramref name="period"/> is −1 if a filter drops it.</summary>
    public void AddToTotals(LogRows row, double value, int period)
    {
        if (_totals is null)
        {
            return;
        }

        ReadOnlySpan<char> label = [];
        var lacking = 0;
        foreach (var column in _others)
        {
            if (row[column].IsEmpty)
            {
                lacking++;
            }
            else if (label.IsEmpty)
            {
                label = row[column];
            }
        }

        // An outage may lack a note, but a row that lacks its first text and another cell looks like a total.
        var isBlank = lacking > 1 && row[_others[0]].IsEmpty;
        _totals.Add(isBlank ? [] : label, value, hasTime: _dated is { } time && row[time].ContainsAnyInRange('0', '9'));
        _summed.Add(period);
    }

    /// <summary>A sum that may be chance stays. Unless its label says that it is one, the opposite is a rival.</summary>
    public void RemoveTotals(List<Period> periods)
    {
        var found = _totals?.Find();
        var sums = (found?.Rows ?? []).Select(row => _summed[row]).Where(period => period >= 0).ToHashSet();
        if (found is null || sums.Count == 0)
        {
            return;
        }

        var rows = $"the rows that are the sum of others, such as {periods[sums.Min()].LinesText}";
        var areSkipped = found.AreCertain || _table.Choice.Totals == ColumnChoice.Skip;
        if (_table.Choice.Totals is null && !(areSkipped && found.AreNamed))
        {
            var rival = areSkipped
                ? Alternative.Totals(ColumnChoice.Keep, $"with {rows}")
                : Alternative.Totals(ColumnChoice.Skip, $"without {rows}");
            _rivals[nameof(Totals)] = (rival, sums.Count);
        }

        if (areSkipped)
        {
            foreach (var sum in sums.Order())
            {
                _remarks.LeaveOut(periods[sum].Lines.First, "the sum of other rows");
            }

            periods.RemoveAll(period => sums.Contains(period.Order));
        }
    }

    /// <summary>The first row of each kind gives the rival its meaning.</summary>
    private void Offer(string meaning, Func<ColumnChoice, ColumnChoice> apply, [CallerMemberName] string kind = "")
    {
        var (rival, rows) = _rivals.GetValueOrDefault(kind, (new(meaning, apply), 0));
        _rivals[kind] = (rival, rows + 1);
    }
}
