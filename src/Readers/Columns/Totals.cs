namespace WalSweep.Readers;

/// <summary>
/// Finds the rows that are the sum of others: subtotals and a grand total, below their parts or above them. 5, 5 and 10 may add up by
/// chance, so a sum is certain only if its row also differs from the others, or if a second column adds up too.
/// </summary>
internal sealed class Totals
{
    /// <summary>How far rounding may move a sum. A row that looks like any other must be closer.</summary>
    private const double _rounding = 0.05, _plainRounding = 0.005;

    private readonly List<Row> _rows = [];
    private readonly List<char> _lastLabel = [];

    private enum Look : byte
    {
        /// <summary>It has a time of its own, which no total has.</summary>
        Timed,
        Plain,

        /// <summary>It has neither a label nor a time.</summary>
        Blank,

        /// <summary>Its label extends that of the row beside it: "db-1 Total".</summary>
        Named,
    }

    /// <summary>Adds the next row. <paramref name="second"/> is its value in another column that a total would sum up.</summary>
    public void Add(ReadOnlySpan<char> label, double value, double second = 0, bool hasTime = false)
    {
        var last = CollectionsMarshal.AsSpan(_lastLabel);
        if (Extends(last, label) && _rows[^1].Look != Look.Timed)
        {
            _rows[^1] = _rows[^1] with { Look = Look.Named };
        }

        var look = label switch
        {
            _ when hasTime => Look.Timed,
            [] => Look.Blank,
            _ when Extends(label, last) => Look.Named,
            _ => Look.Plain,
        };
        var isNumbered = !label.IsEmpty && label.Length == last.Length && label[..^1].SequenceEqual(last[..^1]);
        if (isNumbered)
        {
            _rows[^1] = _rows[^1] with { IsNumbered = true };
        }

        _rows.Add(new(value, second, look, isNumbered));
        _lastLabel.Clear();
        _lastLabel.AddRange(label);
    }

    /// <summary>The doubt of a reading that has kept a sum which may be chance.</summary>
    public static Doubt Ask(int line) => Doubt.Ask(
        line, "this row is the sum of others, so it may be their total",
        [Alternative.Totals(ColumnChoice.Keep, "with such rows as data"), Alternative.Totals(ColumnChoice.Skip, "without totals")]);

    public FoundSums Find()
    {
        var (hasTimes, hasLabels) = (_rows.Exists(row => row.Look == Look.Timed), _rows.Exists(row => row.Look != Look.Blank));
        bool StandsOut(Row row) => row.Look != Look.Timed && (hasTimes || (hasLabels && row.Look != Look.Plain));
        var marked = Find((row, _) => StandsOut(row), _rounding);
        if (marked.Count == 0)
        {
            return hasTimes ? new([], AreCertain: false) : FindPlainSums();
        }

        // Where ordinary rows lack their label too, as below merged cells, a rough sum may be chance.
        var areCertain = marked.Count == _rows.Count(StandsOut) || Find((row, _) => StandsOut(row), _plainRounding).Count > 0;

        // Beside subtotals, a grand total need not stand out.
        var withLast = Find((row, isLast) => StandsOut(row) || (isLast && row.Look != Look.Timed), _rounding);
        return new(withLast.Count > marked.Count ? withLast : marked, areCertain);
    }

    private static bool Extends(ReadOnlySpan<char> label, ReadOnlySpan<char> group) => !group.IsEmpty && label.Length > group.Length
        && ((label.StartsWith(group) && label[group.Length] == ' ') || (label.EndsWith(group) && label[^(group.Length + 1)] == ' '));

    private static bool IsNear(double value, double sum, double share) => Math.Abs(value - sum) <= share * sum;

    /// <summary>Sums that look like any other row: a grand total at the end, or else exact sums, or else rough ones.</summary>
    private FoundSums FindPlainSums()
    {
        var found = Find((_, isLast) => isLast, _plainRounding);
        if (found.Count != 1)
        {
            found = Find((_, _) => true, share: 1e-9);
        }

        if (found.Count == 0)
        {
            found = Find((_, _) => true, _plainRounding);
        }

        // Volumes of twice the size may well have twice the rate, so a proportional column proves nothing.
        bool IsProportional(Row row) => IsNear(row.Second * _rows[0].Value, row.Value * _rows[0].Second, _rounding);
        var areCertain = found.Count > 0 && !_rows.TrueForAll(IsProportional);

        // db-3 is no total of db-1 and db-2, and a bare number is often the sum of two others by chance.
        bool IsChance(int index) => _rows[index].IsNumbered || (_rows.Count == 3 && _rows[index].Look == Look.Blank);
        return new(areCertain || !found.Exists(IsChance) ? found : [], areCertain);
    }

    private List<int> Find(Func<Row, bool, bool> mayBeSum, double share) =>
        Scan(mayBeSum, share, isBelow: true) is [_, ..] below ? below : [.. Scan(mayBeSum, share, isBelow: false).Order()];

    /// <summary>Each sum covers the rows since the last one, or all so far. Real totals leave no rows uncovered.</summary>
    private List<int> Scan(Func<Row, bool, bool> mayBeSum, double share, bool isBelow)
    {
        var (found, group, all, isProven) = (new List<int>(), default(Sum), default(Sum), false);
        for (var step = 0; step < _rows.Count; step++)
        {
            var index = isBelow ? step : _rows.Count - 1 - step;
            var row = _rows[index];
            var isCandidate = mayBeSum(row, step == _rows.Count - 1);
            var parts = isCandidate && group.Is(row, share) ? group : all;
            if (isCandidate && parts.Is(row, share))
            {
                found.Add(index);
                group = default;
                isProven = isProven || parts.Count > 1 || (row.Look == Look.Named && found.Count > 1);
            }
            else
            {
                group = group.With(row);
                all = all.With(row);
            }
        }

        return found.FindAll(index => isProven && (group.Count == 0 || _rows[index].Look == Look.Named));
    }

    /// <summary>A numbered row's label differs from that beside it in the last character at most.</summary>
    private readonly record struct Row(double Value, double Second, Look Look, bool IsNumbered);

    private readonly record struct Sum(int Count, double Value, double Second)
    {
        public Sum With(Row row) => new(Count + 1, Value + row.Value, Second + row.Second);

        public bool Is(Row row, double share) => Value > 0 && IsNear(row.Value, Value, share)
            && (row.Look != Look.Plain || (Count > 1 && IsNear(row.Second, Second, share)));
    }
}

/// <summary>The rows that are the sum of others.</summary>
/// <param name="Rows">Their indexes, in the order in which they were added.</param>
/// <param name="AreCertain">Whether chance is so unlikely that they are left out.</param>
internal sealed record FoundSums(List<int> Rows, bool AreCertain);
