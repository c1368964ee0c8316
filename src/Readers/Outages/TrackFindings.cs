namespace WalSweep.Readers;

/// <summary>The outages of all hosts, and what the user should know about them.</summary>
internal sealed class TrackFindings(long lastTicks, ColumnChoice given, bool hasOnlyFailures)
{
    private int _unfinished, _withoutLength, _gaps;
    private int? _lineWithoutEnd, _lineAtEnd, _lineOfTie;
    private (long From, long To, int Line) _longestGap;
    private bool _hasGapsWhileUp, _hasGapsWhileDown;

    public List<Period> Outages { get; } = [];

    /// <summary>A time at which one host is both up and down; set only if that is implausibly frequent.</summary>
    public long? MixedAt { get; set; }

    /// <summary>The first line where a host has several faults at once.</summary>
    public int? OverlapLine { get; set; }

    /// <summary>In a log of checks, the hosts that list only their changes of state.</summary>
    public int HostsWithEvents { get; set; }

    public void Add(int host, (long Ticks, int Line) start, (long Ticks, int Line) end)
    {
        var outage = new Period(Period.SecondsOf(end.Ticks - start.Ticks), Outages.Count) { Lines = (start.Line, end.Line) };
        Outages.Add(outage with { Host = host, StartTicks = start.Ticks, EndTicks = end.Ticks });
        LogReader.RequireRoom(Outages.Count);
    }

    /// <summary>An outage without an end lasts at least until its checks end, or else until the log does.</summary>
    /// <remarks>It has ended if the log goes on beyond <paramref name="upAfter"/>.</remarks>
    public void AddUnfinished(int host, (long Ticks, int Line) start, long? endOfChecks, int lastLine, long upAfter)
    {
        var (end, isOpen) = (endOfChecks ?? lastTicks, lastTicks <= upAfter);
        if (end == start.Ticks || (isOpen && given.Ongoing == ColumnChoice.Skip))
        {
            _lineAtEnd ??= end == start.Ticks ? start.Line : null;
            _withoutLength++;
            return;
        }

        // A list of failed checks always ends with a failure, so that is no sign of an open outage.
        _lineWithoutEnd ??= isOpen && !hasOnlyFailures ? start.Line : null;
        _unfinished += isOpen ? 1 : 0;
        Add(host, start, (end, lastLine));
    }

    /// <summary>For rows that say up and down at one time, in an unknown order. 1 is down.</summary>
    public int StateAfterTie(int line, int before)
    {
        _lineOfTie ??= line;
        return given.Ties switch { ColumnChoice.AsUp => 0, ColumnChoice.Held => before, _ => 1 };
    }

    public Doubt? AskForLastEnd() =>
        Outages.Count > 0 && _lineAtEnd is { } line ? RowRepairs.AskForLastEnd(line, given.Ongoing, _unfinished > 0) : null;

    public void AddGap(long from, long to, int line, bool wasDown)
    {
        _gaps++;
        _hasGapsWhileUp |= !wasDown;
        _hasGapsWhileDown |= wasDown;
        if (to - from > _longestGap.To - _longestGap.From)
        {
            _longestGap = (from, to, line);
        }
    }

    public IEnumerable<Doubt> Doubts(TimeReader times, ColumnChoice choice)
    {
        if (choice.Gaps is null && _gaps > 0)
        {
            var up = Alternative.Gaps(ColumnChoice.AsUp, "with the gaps as uptime");
            var down = Alternative.Gaps(ColumnChoice.AsDown, "with the gaps as downtime");
            Alternative[] all = (_hasGapsWhileUp, _hasGapsWhileDown) switch
            {
                (true, false) => [up, down],
                (false, true) => [down, up],
                _ => [Alternative.Gaps(ColumnChoice.Held, "with the last state lasting through each gap"), down, up],
            };
            var (from, to, line) = _longestGap;
            yield return Doubt.Ask(line, $"there are no checks from {times.Spell(from)} to {times.Spell(to)}", all);
        }

        if (choice.Ongoing is null && _lineWithoutEnd is { } open)
        {
            yield return RowRepairs.AskForEnd(open, ColumnChoice.Keep, ColumnChoice.Skip);
        }

        if (choice.Ties is null && _lineOfTie is { } tie)
        {
            string[] states = [ColumnChoice.AsDown, ColumnChoice.AsUp, ColumnChoice.Held];
            var each = states.Select(state => new Alternative($"with the state {state} after them", other => other with { Ties = state }));
            yield return Doubt.Ask(tie, "rows say up and down at the same time, and the file does not show their order", each);
        }

        if (choice.Repeats is null && OverlapLine is { } overlap)
        {
            var keep = Alternative.Repeats(ColumnChoice.Keep, "with each start as a fault of its own");
            var skip = Alternative.Repeats(ColumnChoice.Skip, "with each start during an open fault as a reminder");
            yield return Doubt.Ask(overlap, "this fault starts while another is open", [keep, skip]);
        }
    }

    public IEnumerable<string> Notes(TimeReader times, string? gaps)
    {
        if (_unfinished > 0)
        {
            yield return $"{Counted(_unfinished, "outage has", "outages have")} not ended when the log does. "
                + "Only the time until then counts.";
        }

        if (_withoutLength > 0)
        {
            yield return $"{Counted(_withoutLength, "outage is", "outages are")} left out: no end.";
        }

        if (_gaps > 0)
        {
            var rule = gaps is null or ColumnChoice.Held ? "downtime only after a failed check" : $"{gaps}time";
            yield return $"{Counted(_gaps, "gap", "gaps")} in the checks, the longest from {times.Spell(_longestGap.From)} to "
                + $"{times.Spell(_longestGap.To)}. A gap counts as {rule}.";
        }

        if (HostsWithEvents > 0 && gaps is not null)
        {
            yield return $"{Counted(HostsWithEvents, "host has", "hosts have")} no regular checks, so --gaps does not apply there. "
                + "Each outage lasts until the next row that is up.";
        }
    }

    private static string Counted(int count, string one, string many) =>
        FormattableString.Invariant($"{count:N0} {(count == 1 ? one : many)}");
}
