namespace WalSweep.Readers;

/// <summary>Collects the rows that are left out or cannot be read, and reports each cause once.</summary>
internal sealed class RowRemarks
{
    private const int _shown = 3;

    private readonly Dictionary<string, Rows> _leftOut = [];
    private readonly Dictionary<string, (LogProblem First, Rows All)> _problems = [];

    /// <summary>A sentence for each reason why rows were left out.</summary>
    public IEnumerable<string> Notes =>
        _leftOut.OrderBy(pair => pair.Value.FirstLine).Select(pair => $"{pair.Value.Subject} left out: {pair.Key}.");

    public long LeftOut { get; private set; }

    /// <summary>Says how many rows were used.</summary>
    public string Account(long used) => (used, LeftOut) switch
    {
        (1, 0) => "Used the only row.",
        (_, 0) => FormattableString.Invariant($"Used all {used:N0} rows."),
        _ => FormattableString.Invariant($"Used {used:N0} of {used + LeftOut:N0} rows."),
    };

    /// <summary>In a config every note is a warning, so it gets the account of the rows only if some were left out.</summary>
    public IEnumerable<string> AccountFor(LogRequest request, long used) => request.NameDecides && LeftOut == 0 ? [] : [Account(used)];

    public void LeaveOut(LogRows row, string reason) => LeaveOut(row.LineNumber, reason);

    public void LeaveOut(int lineNumber, string reason)
    {
        LeftOut++;
        if (!_leftOut.TryGetValue(reason, out var rows))
        {
            _leftOut.Add(reason, rows = new());
        }

        rows.Add(lineNumber);
    }

    /// <summary>Records a row with unexpected content.</summary>
    public void Refuse(LogRows row, string column, string expected, string found)
    {
        if (!_problems.TryGetValue(expected, out var problem))
        {
            _problems.Add(expected, problem = (new(row.LineNumber, $"{expected}, found {found}", column), new()));
        }

        problem.All.Add(row.LineNumber);
    }

    /// <summary>Records a row with too many or too few fields, whose cells may be in the wrong columns.</summary>
    public void RefuseWidth(LogRows row, int width) => Refuse(
        row, "", $"expected {width} field{(width == 1 ? "" : "s")} like the other rows",
        row.Count > width ? $"{row.Count}; put quotes around a number or a text that has a comma" : $"{row.Count}");

    /// <exception cref="LogException">Some rows were refused.</exception>
    public void ThrowIfRefused()
    {
        if (_problems.Count > 0)
        {
            throw new LogException(
                [.. _problems.Values.Select(problem => problem.First with { Message = problem.First.Message + problem.All.Others })]);
        }
    }

    private sealed class Rows
    {
        private readonly List<int> _firstLines = [];
        private long _count;

        public int FirstLine => _firstLines[0];

        public string Subject => _count switch
        {
            1 => $"Line {Lines(0)} is",
            _ when _count == _firstLines.Count => $"Lines {Lines(0)} are",
            _ => FormattableString.Invariant($"{_count:N0} rows, from line {_firstLines[0]} on, are"),
        };

        public string Others => _count switch
        {
            1 => "",
            _ when _count > _firstLines.Count => FormattableString.Invariant($" (also in {_count - 1:N0} more rows)"),
            2 => $" (also in line {Lines(1)})",
            _ => $" (also in lines {Lines(1)})",
        };

        public void Add(int lineNumber)
        {
            _count++;
            if (_firstLines.Count < _shown && !_firstLines.Contains(lineNumber))
            {
                _firstLines.Add(lineNumber);
            }
        }

        private string Lines(int skipped) => string.Join(", ", _firstLines.Skip(skipped));
    }
}
