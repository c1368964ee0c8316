namespace WalSweep.Readers;

/// <summary>The states of one host over time, in twelve bytes a row.</summary>
internal sealed class StateTrack(int host, bool hasNestedFaults)
{
    private const int _leastSteps = 3;

    /// <summary>Twice the ticks, plus 1 if the host is down.</summary>
    private readonly List<long> _rows = [];
    private readonly List<int> _lines = [];
    private int _rises, _falls;

    /// <summary>Whether the rows had to be sorted, so that the order of those with the same time is unknown.</summary>
    private bool _wasSorted;

    /// <summary>A stable sort that puts the newest row first does not reverse those with the same time.</summary>
    private bool _wasReversed;

    public long LastTicks => _rows.Max() / 2;

    /// <summary>Also converts local times to UTC if their zone is known. The file's order tells the two passes of an hour apart.</summary>
    /// <returns>A doubt if the rows are in order, except in an hour that repeats when the clocks go back.</returns>
    public static Doubt? PutInOrder(List<StateTrack> tracks, bool areLocal, TimeZoneInfo? zone)
    {
        var turns = tracks.SelectMany(track => track.CountSteps(areLocal)).ToList();
        var (rises, falls) = (tracks.Sum(track => (long)track._rises), tracks.Sum(track => (long)track._falls));
        var (isReversed, isOrdered) = (falls > rises, Math.Min(rises, falls) <= (1 - LogTable.Most) * (rises + falls));
        tracks.ForEach(track => track.PutInOrder(areLocal ? zone : null, isReversed, isOrdered));
        return zone is null && isOrdered && turns.Find(turn => turn.IsFall != isReversed) is { } turn
            ? Doubt.Ask(turn.Line, "time runs backwards, as when the clocks change", [LocalTimes.In(turn.Zone)])
            : null;
    }

    public void Add(long ticks, bool isDown, int line)
    {
        _rows.Add((2 * ticks) + (isDown ? 1 : 0));
        _lines.Add(line);
    }

    /// <summary>The time between the checks of a whole log. If only failed checks are listed, most pauses can be gaps.</summary>
    public static LogStep StepOfLog(List<StateTrack> tracks, bool hasOnlyFailures)
    {
        var ofHosts = tracks.ConvertAll(track => UsualPauseOf(CollectionsMarshal.AsSpan(track._rows)));
        var regular = ofHosts.Where(pause => pause > 0).Order().ToList();
        var usual = regular.ElementAtOrDefault(regular.Count / 2);
        if (!hasOnlyFailures)
        {
            return new(usual, usual);
        }

        usual = usual > 0 ? usual : CheckSteps.Commonest(tracks.SelectMany(track => track.Pauses()));

        // Hosts that are checked alike are judged together, because a few outages of one host can look like a schedule.
        var alike = tracks.Where((_, index) => ofHosts[index] == 0 || CheckSteps.IsNear(ofHosts[index], usual));
        return CheckSteps.OfFailedChecks([.. alike.Select(track => track.Pauses().ToList())], usual);
    }

    /// <summary>The rows must be sorted. A gap in the checks keeps the last state, unless <paramref name="gaps"/> gives it one.</summary>
    public void FindOutages(TrackFindings found, string? gaps, LogStep log)
    {
        var rows = CollectionsMarshal.AsSpan(_rows);
        var (step, countsFaults) = (StepIn(log), hasNestedFaults && IsBalanced(rows));
        found.HostsWithEvents += step == 0 && log.Step > 0 && rows.Length > 1 ? 1 : 0;
        var (open, since, before, moments, mixedAt) = (0, (Ticks: 0L, Line: 0), rows[0] / 2, 0, (long?)null);
        for (var at = 0; at < rows.Length; moments++)
        {
            var (first, (ticks, downs, ups)) = (at, ReadMoment(rows, ref at));
            if (step > 0 && ticks - before > CheckSteps.GapSteps * step)
            {
                var missed = (before + step, _lines[first - 1]);
                found.AddGap(before, ticks, _lines[first], wasDown: open > 0);
                if (gaps == ColumnChoice.AsUp && open > 0 && !countsFaults)
                {
                    found.Add(host, since, missed);
                    open = 0;
                }
                else if (gaps == ColumnChoice.AsDown && open == 0 && !countsFaults)
                {
                    (open, since) = (1, missed);
                }
            }

            // The last row of a time decides. But events alternate, so two that repeat their neighbours may have been swapped.
            var next = countsFaults ? open + downs - ups : (int)(rows[at - 1] % 2);
            if (downs > 0 && ups > 0 && !countsFaults)
            {
                var maySwap = step == 0 && rows[first] % 2 == open && at < rows.Length && rows[at] % 2 == next;
                next = _wasSorted || maySwap || (_wasReversed && next == 0) ? found.StateAfterTie(_lines[first], open) : next;
                mixedAt ??= ticks;
            }

            if (open == 0)
            {
                since = (ticks, _lines[at - 1]);
            }

            found.OverlapLine ??= next > 1 ? _lines[first] : null;
            if (next == 0 && (open > 0 || downs > 0))
            {
                found.Add(host, since, (ticks, _lines[first]));
            }

            (open, before) = (next, ticks);
        }

        // One host's checks hardly ever share a time, not even when the clocks go back.
        if (step > 0 && 3 * moments < 2 * rows.Length)
        {
            found.MixedAt ??= mixedAt;
        }

        if (open > 0)
        {
            var upAfter = step > 0 && gaps == ColumnChoice.AsUp ? before + (CheckSteps.GapSteps * step) : long.MaxValue;
            found.AddUnfinished(host, since, step > 0 ? before + step : null, _lines[^1], upAfter);
        }
    }

    /// <summary>Reads all rows with the same time.</summary>
    private static (long Ticks, int Downs, int Ups) ReadMoment(ReadOnlySpan<long> rows, ref int at)
    {
        var (ticks, first, downs) = (rows[at] / 2, at, 0);
        for (; at < rows.Length && rows[at] / 2 == ticks; at++)
        {
            downs += (int)(rows[at] % 2);
        }

        return (ticks, downs, at - first - downs);
    }

    /// <summary>Whether every fault that starts also ends. Otherwise a start may be a reminder.</summary>
    private static bool IsBalanced(ReadOnlySpan<long> rows)
    {
        var open = 0;
        for (var at = 0; at < rows.Length && open >= 0;)
        {
            var (_, downs, ups) = ReadMoment(rows, ref at);
            open += downs - ups;
        }

        return open == 0;
    }

    /// <summary>The usual time between rows; 0 if they are events, or too few.</summary>
    private static long UsualPauseOf(ReadOnlySpan<long> rows)
    {
        var steps = new List<long>();
        var hasRepeats = false;
        for (var at = 1; at < rows.Length && steps.Count < CheckSteps.JudgedPauses; at++)
        {
            hasRepeats |= rows[at] % 2 == rows[at - 1] % 2;
            if (rows[at] / 2 > rows[at - 1] / 2)
            {
                steps.Add((rows[at] / 2) - (rows[at - 1] / 2));
            }
        }

        return steps.Count < _leastSteps || !hasRepeats ? 0 : CheckSteps.Regular(steps);
    }

    /// <summary>The time between this host's checks; 0 if its rows are events. A host with too few rows has the log's step.</summary>
    private long StepIn(LogStep log)
    {
        var usual = UsualPauseOf(CollectionsMarshal.AsSpan(_rows));
        if (!_rows.TrueForAll(row => row % 2 == 1))
        {
            var hasLogStep = usual > 0 ? log.IsGiven : IsCheckedEvery(log.Step);
            return hasLogStep ? log.Step : usual;
        }

        if (log.IsGiven || log.Step == 0)
        {
            return log.IsGiven ? log.Step : usual;
        }

        List<long> pauses = [.. Pauses()];
        var retriesLikeTheOthers = log.Step > log.UsualPause && pauses.Exists(pause => CheckSteps.IsNear(pause, log.UsualPause));
        if (retriesLikeTheOthers)
        {
            // It may still be checked less often than they are.
            var alone = CheckSteps.OfFailedChecks([pauses], log.UsualPause);
            return Math.Max(log.Step, Math.Max(alone.Step, alone.RetryPeriod));
        }

        if (usual > 0)
        {
            var own = CheckSteps.IsNear(usual, log.UsualPause) ? log.Step : CheckSteps.OfFailedChecks([pauses], usual).Step;
            return own > 0 ? own : Math.Max(usual, log.Step);
        }

        // A host that never shows the log's step may be checked less often.
        var showsIt = pauses.Exists(pause => CheckSteps.IsNear(pause, log.Step) || CheckSteps.IsNear(pause, log.UsualPause));
        return showsIt ? log.Step : Math.Max(log.Step, CheckSteps.OfFailedChecks([pauses], CheckSteps.Commonest(pauses)).Step);
    }

    /// <summary>A host that comes up again and never shows this step has events, whose pauses are no gaps.</summary>
    private bool IsCheckedEvery(long step)
    {
        bool IsNextCheck(long from, long to) => from % 2 == to % 2 && CheckSteps.IsNear((to / 2) - (from / 2), step);
        return step > 0 && _rows.Zip(_rows.Skip(1), IsNextCheck).Contains(true);
    }

    private IEnumerable<long> Pauses() => _rows.Zip(_rows.Skip(1), (from, to) => (to / 2) - (from / 2)).Where(pause => pause > 0);

    /// <summary>Counts the steps forwards and backwards, and returns those within an hour that repeats in some zone.</summary>
    private List<Turn> CountSteps(bool areLocal)
    {
        var turns = new List<Turn>();
        for (var at = 1; at < _rows.Count; at++)
        {
            var (from, to) = (_rows[at - 1] / 2, _rows[at] / 2);
            if (areLocal && from != to && LocalTimes.Repeating(from, to) is { } zone)
            {
                turns.Add(new(_lines[at], zone, to < from));
            }
            else
            {
                _rises += to > from ? 1 : 0;
                _falls += to < from ? 1 : 0;
            }
        }

        return turns;
    }

    private void PutInOrder(TimeZoneInfo? zone, bool isReversed, bool isOrdered)
    {
        if (!isOrdered)
        {
            Sort();
        }
        else if (isReversed)
        {
            _rows.Reverse();
            _lines.Reverse();
            _wasReversed = true;
        }

        // A repeated row is not the same time an hour later.
        var (toUtc, last) = (zone is null ? null : LocalTimes.ToUtc(zone), -1L);
        for (var at = 0; at < _rows.Count && toUtc is not null; at++)
        {
            (_rows[at], last) = (_rows[at] == last ? _rows[at - 1] : (2 * toUtc(_rows[at] / 2)) + (_rows[at] % 2), _rows[at]);
        }

        if (_rows.Zip(_rows.Skip(1)).Any(step => step.Second / 2 < step.First / 2))
        {
            Sort();
        }
    }

    private void Sort()
    {
        CollectionsMarshal.AsSpan(_rows).Sort(CollectionsMarshal.AsSpan(_lines));
        _wasSorted = true;
    }

    private sealed record Turn(int Line, TimeZoneInfo Zone, bool IsFall);
}
