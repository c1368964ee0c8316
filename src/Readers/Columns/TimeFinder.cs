namespace WalSweep.Readers;

/// <summary>An outage's start and end columns. A higher rank is more likely.</summary>
internal sealed record TimePair(TimeColumn Start, TimeColumn End, int Rank = 0);

/// <summary>Finds the columns with times by their names and their first rows.</summary>
internal sealed class TimeFinder(LogTable table)
{
    /// <summary>The fewest rising numbers that suggest times rather than chance.</summary>
    private const int _leastRising = 6;

    private static readonly string[] _startWords =
        ["start", "starts", "started", "timefrom", "begin", "began", "beginning", "from", "since", "down", "von", "beginn", "anfang",
         "startzeit", "début", "inicio", "starttime", "startdate", "failed", "fired", "offline"];

    private static readonly string[] _endWords =
        ["end", "ends", "ended", "stop", "stopped", "until", "to", "timeto", "bis", "ende", "endzeit", "resolved", "recovered", "recovery",
         "fin", "finish", "finished", "restored", "up", "endtime", "enddate", "online", "back", "fixed", "repaired"];

    /// <summary>A ticket is opened after its outage starts, and closed after it ends.</summary>
    private static readonly string[] _ticketStartWords = ["created", "open", "opened", "detected", "triggered"];
    private static readonly string[] _ticketEndWords = ["close", "closed"];

    private static readonly string[] _momentWords = ["time", "timestamp", "ts", "t", "when", "offset", "zeit", "uhrzeit", "clock", "at"];
    private static readonly string[] _singularUnits = ["day", "hour", "minute", "second", "week", "tag", "stunde"];

    public List<int> Dated => field ??= [.. table.Columns.Where(HasDates)];

    /// <summary>A reader that has scanned the sample; null if the times remain ambiguous.</summary>
    public static TimeReader? ReaderOfSample(LogTable table, IReadOnlyList<TimeColumn> columns, UnitWord? unit)
    {
        var reader = new TimeReader(table, columns, unit);
        foreach (var row in table.OpenSample())
        {
            reader.LookAt(row);
        }

        // If the times are needed, reading all rows raises the doubt again.
        return reader.FinishFormats() is null ? reader : null;
    }

    /// <summary>Pairs a time-of-day column with its date column, given either one.</summary>
    public TimeColumn At(int column)
    {
        if (IsDate(column)
            && table.AllColumns.Where(IsTimeOfDay).Where(other => DateOf(other) == column).ToList() is [_, ..] clocks)
        {
            return new(clocks.FirstOrDefault(clock => SideOf(clock) == SideOf(column), clocks[0]), column);
        }

        return new(column, IsTimeOfDay(column) ? DateOf(column) : -1);
    }

    /// <summary>The columns that may be start and end, the likeliest first.</summary>
    public List<TimePair> Pairs => field ??= FindPairs();

    private List<TimePair> FindPairs()
    {
        var (starts, ends) = (Named(-1), Named(1));
        var pairs = from start in starts
                    from end in ends
                    where start.Time.Column != end.Time.Column
                    select new TimePair(start.Time, end.Time, start.Rank + end.Rank);
        return [.. pairs.OrderByDescending(pair => pair.Rank)];
    }

    /// <summary>Candidate timestamp columns. If some are named like one, only those are returned.</summary>
    public List<TimeColumn> Moments()
    {
        var named = table.Columns.Where(column => table.IsNamed(column, _momentWords) || SideOf(column) != 0).ToList();
        List<int> found = [.. named.Where(HasDates), .. named.Where(IsUnreadable)];
        if (found.Count == 0)
        {
            found.AddRange(Dated);
        }

        if (found.Count == 0)
        {
            found.AddRange(table.Columns.Where(column => IsTimeOfDay(column) || CountsFromStart(column)));
        }

        return [.. found.Select(At).Distinct()];
    }

    /// <summary>−1 if a column's name says start, 1 for end, otherwise 0. The last such word wins: "down_until" is an end.</summary>
    public int SideOf(int column) => table.WordsOf(column).Select(SideOf).LastOrDefault(side => side != 0);

    /// <summary>The two columns of <c>journalctl --list-boots</c>, between which a host was up; null in any other log.</summary>
    public TimePair? Boots()
    {
        int Find(string side) => table.Columns.FirstOrDefault(column => table.WordsOf(column).SequenceEqual([side, "entry"]), -1);
        var isBoots = table.Columns.Any(column => table.IsNamed(column, ["boot"]));
        var (first, last) = (Find("first"), Find("last"));
        return isBoots && first >= 0 && last >= 0 ? new(new(first), new(last)) : null;
    }

    public bool HasDates(int column) => table.Has(column, LogTable.Most, TimeText.IsTime);

    /// <summary>Whether a column looks like times, but too few can be parsed. No other column may quietly take its place.</summary>
    public bool IsUnreadable(int column) => !HasDates(column) && !IsTimeOfDay(column) && table.MayHaveWords(column)
        && table.Has(column, 0.5, cell => cell.Contains(':') && cell.Count(char.IsAsciiDigit) > 5 && cell.Count(char.IsLetter) < 12
            && CellText.KindOf(cell) != CellKind.Duration);

    public bool IsDate(int column) => table.Has(column, 1, TimeText.IsDate);

    private static int SideOf(string word) => word switch
    {
        _ when _startWords.Contains(word) || _ticketStartWords.Contains(word) => -1,
        _ when _endWords.Contains(word) || _ticketEndWords.Contains(word) => 1,
        _ => 0,
    };

    private bool IsTimeOfDay(int column) =>
        !table.IsNamed(column, ColumnFinder.DurationWords) && table.Has(column, LogTable.Most, TimeText.IsTimeOfDay);

    /// <summary>The date on the same side, or else the nearest one to the left, or else any; −1 if there is none.</summary>
    private int DateOf(int column) => table.AllColumns.Where(IsDate)
        .OrderByDescending(date => SideOf(date) == SideOf(column)).ThenBy(date => date > column).ThenBy(date => Math.Abs(date - column))
        .FirstOrDefault(-1);

    private List<(TimeColumn Time, int Rank)> Named(int side)
    {
        // "up" and "down" with numbers are states or totals, and "time_to_ack" is a duration.
        bool IsNumbered(int column) =>
            !table.IsNamed(column, ["up", "down", "online", "offline", "back", "failed", "recovery", "open", "closed"])
            && !table.WordsOf(column).SkipLast(1).Skip(1).Contains("to") && table.Has(column, LogTable.Most, CellKind.Number);

        var columns = table.Columns.Where(column => SideOf(column) == side
            && (HasDates(column) || IsTimeOfDay(column) || IsNumbered(column) || IsUnreadable(column)));
        return [.. columns.Select(column => (At(column), RankOf(column))).DistinctBy(found => found.Item1)];
    }

    private int RankOf(int column) =>
        table.IsNamed(column, ColumnFinder.OutageWords) ? 2 : table.IsNamed(column, [.. _startWords, .. _endWords]) ? 1 : 0;

    /// <summary>Numbers are times if their name says so, or if they rise. "seconds" and "time_ms" can be durations too.</summary>
    private bool CountsFromStart(int column)
    {
        var isNamed = table.IsNamed(column, _momentWords);
        if (!(isNamed || UnitWord.InName(table.Header[column]) is not null) || table.IsNamed(column, ColumnFinder.OtherTimeWords)
            || table.IsNamed(column, [.. ColumnFinder.OutageWords, "duration"]) || !table.Has(column, LogTable.Most, CellKind.Number))
        {
            return false;
        }

        var numbers = table.SampleOf(column)
            .Select(cell => double.TryParse(cell.Replace(',', '.'), CultureInfo.InvariantCulture, out var number) ? number : 0);
        var isRising = table.SampleCount >= (isNamed ? 2 : _leastRising) && numbers.SequenceEqual(numbers.Order());
        return isRising || table.IsNamed(column, [.. _singularUnits, "timestamp", "ts", "event", "offset", "at"]);
    }
}
