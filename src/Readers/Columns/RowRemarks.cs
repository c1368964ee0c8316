namespace WalSweep.Readers;

/// <summary>Collects the rows that are left out or cannot be read, and reports each cause once.</summary>
internal sealed class RowRemarks(LogTable table)
{
    private const int _shown = 3;

    private readonly Dictionary<string, Rows> _leftOut = [];
    private readonly Rows _widened = new();
    private readonly Dictionary<string, (LogProblem First, Rows All)> _problems = [];
    private readonly SimilarLines _run = new();

    /// <summary>Whether all rows since the first that was too wide are so too, but look usual otherwise; null before it.</summary>
    private bool? _mayHaveGrown;

    /// <summary>A sentence for each reason why rows were left out or mended.</summary>
    public IEnumerable<string> Notes =>
        _leftOut.OrderBy(pair => pair.Value.FirstLine).Select(pair => $"{SubjectOf(pair.Value)} left out: {pair.Key}.")
            .Concat(_widened.Count == 0 ? [] : [$"{SubjectOf(_widened)} read without the extra fields at the end."])
            .Concat(UnreadParts).Concat(table.Head.Titles.Notes);

    public long LeftOut { get; private set; }

    private IEnumerable<string> UnreadParts =>
        table.Unread.Names.Count == 0 ? [] : [$"These {table.Unread.Kind} were not read: {QuotedText.OfAll(table.Unread.Names)}."];

    public static Doubt AskForRepeat(int line, params string[] keepAndSkip) => Doubt.Ask(
        line, "this row repeats an earlier one",
        keepAndSkip.Select(word => Alternative.Repeats(word, word == ColumnChoice.Keep ? "with repeated rows" : "without repeated rows")));

    public string Account(long used) => (used, LeftOut) switch
    {
        (1, 0) => "Used the only row.",
        (_, 0) => FormattableString.Invariant($"Used all {used:N0} rows."),
        _ => FormattableString.Invariant($"Used {used:N0} of {used + LeftOut:N0} rows."),
    };

    /// <summary>In a config every note is a warning, so it gets the account of the rows only if some were left out.</summary>
    public IEnumerable<string> AccountFor(LogRequest request, long used) => request.WarnsOfNotes && LeftOut == 0 ? [] : [Account(used)];

    public void LeaveOut(int lineNumber, string reason)
    {
        LeftOut++;
        (CollectionsMarshal.GetValueRefOrAddDefault(_leftOut, reason, out _) ??= new()).Add(lineNumber);
    }

    /// <summary>Leaves out a row that lacks its time or its value. Unless it is harmless or a note, the user must agree.</summary>
    public void LeaveOutIncomplete(LogRows row, string reason, bool isHarmless = false)
    {
        LeaveOut(row.LineNumber, reason);
        if (isHarmless || table.Choice.Unread == ColumnChoice.Skip)
        {
            return;
        }

        // Without a header line, as in JSON, every row counts as data.
        var isData = table.HeaderLine == 0 || table.Head.Shape.MayBeData(row.Cells());
        if ((isData ? row.LineNumber : _run.Add(row.LineNumber, row.Cells())) is { } line)
        {
            table.Choice.RefuseUnread(line, $"this row is incomplete ({reason}), and may decide the answer");
        }
    }

    public void Refuse(LogRows row, string column, string expected, string found)
    {
        _problems.TryAdd(expected, (new(row.LineNumber, $"{expected}, found {found}", column), new()));
        _problems[expected].All.Add(row.LineNumber);
    }

    /// <summary>Records a row with too many or too few fields, whose cells may be in the wrong columns.</summary>
    public void RefuseWidth(LogRows row) => Refuse(
        row, "", $"expected {table.Width} field{(table.Width == 1 ? "" : "s")} like the other rows",
        row.Count > table.Width ? $"{row.Count}; put quotes around a number or a text that has a comma" : $"{row.Count}");

    /// <summary>
    /// Whether a row's cells up to column <paramref name="last"/> are in their places. If not, the row is refused. A stray comma would
    /// push that cell to the right, so extra fields are harmless if nothing there is of its kind.
    /// </summary>
    public bool Admit(LogRows row, int last)
    {
        if (row.Count <= table.Width || row.FindFilled(table.Width) < 0)
        {
            _mayHaveGrown = _mayHaveGrown is null ? null : false;
            return true;
        }

        CellKind KindAt(int column) => CellText.KindOf(row[column].ToString());
        bool LooksUsual(int column) =>
            CellText.IsMissing(row[column]) || table.KindsOf(column).DefaultIfEmpty(KindAt(column)).Contains(KindAt(column));
        var mayBeSplit = row[last] is [.., >= '0' and <= '9'] && row[last + 1] is [>= '0' and <= '9', ..];
        var mayHaveGrown = table.Choice.Extra is null && Enumerable.Range(0, last + 1).All(LooksUsual);
        if (table.Choice.Extra == ColumnChoice.Skip || (mayHaveGrown && !row[last].IsEmpty && !mayBeSplit
            && Enumerable.Range(last + 1, row.Count - table.Width).All(column => KindAt(column) != KindAt(last))))
        {
            _widened.Add(row.LineNumber);
            return true;
        }

        _mayHaveGrown = mayHaveGrown && _mayHaveGrown != false;
        RefuseWidth(row);
        return false;
    }

    public void ThrowIfRefused()
    {
        if (_problems.Count > 0)
        {
            Alternative skip = new("without the extra fields at the end", choice => choice with { Extra = ColumnChoice.Skip });
            throw new LogException([.. _problems.Values.Select(one => one.First with { Message = one.First.Message + one.All.Others })])
            {
                Repair = _mayHaveGrown == true && _problems.Values.ToList() is [{ All.Count: > 1 }] ? skip : null,
            };
        }
    }

    private string SubjectOf(Rows rows) => table.SharesLines ? rows.AsRows : rows.AsLines;

    private sealed class Rows
    {
        private readonly List<int> _firstLines = [];

        public long Count { get; private set; }

        public int FirstLine => _firstLines[0];

        public string AsLines => Count switch
        {
            1 => $"Line {Lines(0)} is",
            _ when Count == _firstLines.Count => $"Lines {Lines(0)} are",
            _ => AsRows,
        };

        public string AsRows =>
            Count == 1 ? $"One row in line {Lines(0)} is" : FormattableString.Invariant($"{Count:N0} rows, from line {FirstLine} on, are");

        public string Others => Count switch
        {
            1 => "",
            _ when Count > _firstLines.Count => FormattableString.Invariant($" (also in {Count - 1:N0} more rows)"),
            2 => $" (also in line {Lines(1)})",
            _ => $" (also in lines {Lines(1)})",
        };

        public void Add(int lineNumber)
        {
            Count++;
            if (_firstLines.Count < _shown && !_firstLines.Contains(lineNumber))
            {
                _firstLines.Add(lineNumber);
            }
        }

        private string Lines(int skipped) => string.Join(", ", _firstLines.Skip(skipped));
    }
}
