namespace WalSweep.Readers;

/// <summary>A column that says how much time each row of a write history covers, like the <c>interval</c> of sysstat.</summary>
internal sealed class RowIntervals(LogTable table, int column)
{
    private static readonly string[] _names = ["interval", "period", "window", "elapsed", "duration", "step", "dt", "intervall"];
    private static readonly string[] _fillers = ["sample", "sampling", "length", "time", "in"];

    private readonly UnitWord _unit = table.TimeUnitOf(column) ?? new("s");

    /// <summary>Only the lines at which the interval changes, because most files have a single one.</summary>
    private readonly List<int> _lines = [];
    private readonly List<long> _ticks = [];
    private string _lastCell = "";

    public int Column { get; } = column;

    /// <summary>How an option refers to the column.</summary>
    public string Key { get; } = table.KeyOf(column);

    /// <summary>Whether all words of a name speak of a length of time, as in "interval_s" or "seconds".</summary>
    public static bool IsNamed(LogTable table, int column)
    {
        var words = table.WordsOf(column).Except(_fillers).ToList();
        var isOfSample = words.Count > 0 && table.IsNamed(column, ["sample", "sampling"]);
        return (isOfSample || words.Exists(word => _names.Contains(word) || word is "seconds" or "secs" or "minutes"))
            && words.TrueForAll(word => _names.Contains(word) || UnitWord.TryParse(word, out _));
    }

    /// <summary>The column that the user named, or else the first that is named like one; null if there is none.</summary>
    public static RowIntervals? Find(LogTable table, IEnumerable<int> unused)
    {
        if (table.Choice.Interval is { } given)
        {
            return given == ColumnChoice.None ? null : new(table, table.Require(given, "interval"));
        }

        return unused.Where(column => IsNamed(table, column) && table.Has(column, LogTable.Most, CellKind.Number, CellKind.Duration))
            .Select(column => new RowIntervals(table, column)).FirstOrDefault();
    }

    /// <summary>Call for the rows in the order of the file.</summary>
    public void LookAt(LogRows row)
    {
        if (!row[Column].SequenceEqual(_lastCell))
        {
            _lastCell = row[Column].ToString();
            var isKnown = DurationText.TryParseAny(_lastCell, _unit, out var seconds) && seconds < TimeSpan.SecondsPerDay * 400;
            _lines.Add(row.LineNumber);
            _ticks.Add(isKnown ? (long)(seconds * TimeSpan.TicksPerSecond) : 0);
        }
    }

    /// <summary>The interval of the row in a line; 0 if it has none.</summary>
    public long TicksOf(int line)
    {
        var at = _lines.BinarySearch(line);
        at = at >= 0 ? at : ~at - 1;
        return at >= 0 ? _ticks[at] : 0;
    }

    /// <summary>The shares of the samples whose interval is the time since the one before, and the time until the next.</summary>
    public (double Before, double After) AgreementWith(List<WriteSample> samples)
    {
        var (before, after) = (0.0, 0.0);
        for (var at = 1; at < samples.Count; at++)
        {
            var apart = samples[at].Ticks - samples[at - 1].Ticks;
            before += Math.Abs(TicksOf(samples[at].Line) - apart) <= apart / 5 ? 1 : 0;
            after += Math.Abs(TicksOf(samples[at - 1].Line) - apart) <= apart / 5 ? 1 : 0;
        }

        return (before / (samples.Count - 1), after / (samples.Count - 1));
    }
}
