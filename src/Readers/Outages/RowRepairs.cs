namespace WalSweep.Readers;

/// <summary>Finds the rows of a list of outages that are totals, repeats, unfinished or reversed, and the doubts about them.</summary>
internal sealed class RowRepairs
{
    private readonly LogTable _table;
    private readonly RowRemarks _remarks;

    /// <summary>Null if all rows count. Totals also cover the rows that a filter drops.</summary>
    private readonly Totals? _totals;

    /// <summary>For each row of <see cref="_totals"/>, its period or −1.</summary>
    private readonly List<int> _summed = [];
    private readonly HashSet<string> _seen = [];

    /// <summary>All columns that are read; those other than the value, texts first; and the first of these with times.</summary>
    private readonly int[] _needed, _others;
    private readonly int? _dated;

    /// <summary>Whether rows have a date or an ID. Without one, two outages may well look the same.</summary>
    private readonly bool _areRowsUnique;

    /// <summary>The first row of each kind raises its doubt.</summary>
    private readonly Dictionary<string, Doubt> _doubts = [];

    public RowRepairs(LogTable table, ChosenColumns columns, int[] needed, RowRemarks remarks)
    {
        (_table, _needed, _remarks) = (table, needed, remarks);
        _others = [.. needed.Where(column => column != columns.Length).OrderByDescending(column => table.Has(column, 0.5, CellKind.Text))];
        _dated = _others.Where(column => table.Has(column, 0.5, TimeText.IsTime)).Cast<int?>().FirstOrDefault();
        _areRowsUnique = _dated is not null || table.Named("id", "ticket", "incident").Length > 0;
        _totals = !columns.AreTimes && table.Choice.Totals != ColumnChoice.Keep ? new() : null;
    }

    /// <summary>Whether the rows that a filter drops are still needed to find totals.</summary>
    public bool WantsFilteredRows => _totals is not null && _summed.Count < LogReader.MostChecked;

    public IEnumerable<Doubt> Doubts => _doubts.Values;

    public static Doubt AskForEnd(int line, params string[] words) => Doubt.Ask(line, "this outage has no end", words.Select(Ongoing));

    /// <summary>An open outage that begins at the log's last time may have any length, so it is left out only with consent.</summary>
    public static Doubt? AskForLastEnd(int line, string? ongoing, bool hasEarlierOpen)
    {
        const string Message = "this outage has no end, and the log has no later time. Add its end to the file, or leave it out";
        string[] words = hasEarlierOpen ? [ColumnChoice.Skip, ColumnChoice.Keep] : [ColumnChoice.Skip];
        return ongoing is null ? Doubt.Confirm(line, Message, words.Select(Ongoing))
            : words.Contains(ongoing) ? null : Doubt.Refuse(line, Message, "");
    }

    private static Alternative Ongoing(string word) => new(
        word == ColumnChoice.Keep ? "with such outages lasting to the end of the log" : "without such outages",
        choice => choice with { Ongoing = word });

    public void LeaveOutOngoing(int line, string reason)
    {
        _remarks.LeaveOut(line, reason);
        if (_table.Choice.Ongoing is null)
        {
            _doubts.TryAdd(nameof(ColumnChoice.Ongoing), AskForEnd(line, ColumnChoice.Skip, ColumnChoice.Keep));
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
        if (_table.Choice.Reversed is null)
        {
            Alternative skip = new("without such rows", choice => choice with { Reversed = ColumnChoice.Skip });
            Alternative swap = new("with start and end swapped in such rows", choice => choice with { Reversed = ColumnChoice.Swap });
            _doubts.TryAdd(nameof(ColumnChoice.Reversed), Doubt.Ask(line, "this outage ends before it starts", [skip, swap]));
        }

        return null;
    }

    /// <summary>For rows without a time of day, which may be equal by chance.</summary>
    public bool IsSkippedRepeat(LogRows row, bool areOutages)
    {
        var repeats = _table.Choice.Repeats;
        var isChecked = repeats is null
            ? _areRowsUnique && areOutages && _seen.Count < LogReader.MostChecked
            : repeats == ColumnChoice.Skip;
        if (!isChecked || _seen.Add(string.Join('\n', _needed.Select(column => row[column].ToString()))))
        {
            return false;
        }

        if (repeats is null)
        {
            _doubts.TryAdd(nameof(ColumnChoice.Repeats), RowRemarks.AskForRepeat(row.LineNumber, ColumnChoice.Keep, ColumnChoice.Skip));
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

    /// <summary>A sum that may be chance stays, and raises a doubt.</summary>
    public void RemoveTotals(List<Period> periods)
    {
        var found = _totals?.Find();
        var sums = (found?.Rows ?? []).Select(row => _summed[row]).Where(period => period >= 0).ToHashSet();
        if (found is null || sums.Count == 0)
        {
            return;
        }

        var areSkipped = found.AreCertain || _table.Choice.Totals == ColumnChoice.Skip;
        if (!areSkipped)
        {
            _doubts[nameof(Totals)] = Totals.Ask(periods[sums.Min()].Lines.First);
            return;
        }

        foreach (var sum in sums.Order())
        {
            _remarks.LeaveOut(periods[sum].Lines.First, "the sum of other rows");
        }

        periods.RemoveAll(period => sums.Contains(period.Order));
    }
}
