namespace WalSweep.Readers;

/// <summary>Selects the rows that pass the user's filters, excluding totals.</summary>
internal sealed class RowSelection(LogTable table)
{
    private const int _mostNamed = 5;

    private readonly List<Filter> _filters = [];
    private int _lastOrdinaryLine;
    private bool _hasTaken;

    public IEnumerable<int> Columns => _filters.Select(filter => filter.Column);

    public static OrDoubt<RowSelection> Of(LogTable table, IEnumerable<RowFilter> conditions, UnitWord? unit = null)
    {
        var selection = new RowSelection(table);
        foreach (var same in conditions.GroupBy(one => (Column: table.Require(one.Column, "where"), one.Operator), one => one.Text.Trim()))
        {
            var (column, sign) = same.Key;
            if (sign is RowFilter.Equal or RowFilter.NotEqual)
            {
                var texts = string.Join(" or ", same.Select(QuotedText.Of));
                selection.Add(column, $"{sign} {texts}", Matcher(column, [.. same], isWanted: sign == RowFilter.Equal));
                continue;
            }

            foreach (var limit in same)
            {
                if (!ColumnComparison.Of(table, column, sign, limit, unit).TryGet(out var passes, out var doubt))
                {
                    return doubt;
                }

                selection.Add(column, $"{sign} {QuotedText.Of(limit)}", passes);
            }
        }

        return selection;
    }

    /// <summary>Compares ignoring case, or numerically: 1.0 equals 1. An ID such as 007 is text.</summary>
    public static bool AreEqual(ReadOnlySpan<char> cell, string text)
    {
        static decimal? NumberOf(ReadOnlySpan<char> text) => text is not ['0', >= '0' and <= '9', ..]
            && decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;
        return cell.Equals(text, StringComparison.OrdinalIgnoreCase) || (NumberOf(text) is { } wanted && NumberOf(cell) == wanted);
    }

    /// <summary>Call for every row before classifying any.</summary>
    public void LookAt(LogRows row)
    {
        if (!table.HasTotals)
        {
            return;
        }

        var first = row.FindFilled();
        if (first >= 0 && !CellText.IsTotal(row[first]) && !CellText.IsAverage(row[first]))
        {
            _lastOrdinaryLine = row.LineNumber;
        }
    }

    /// <summary>Whether a row is labelled as a total and otherwise has only numbers.</summary>
    public bool IsTotal(LogRows row)
    {
        var first = table.HasTotals && table.Choice.Totals != ColumnChoice.Keep ? row.FindFilled() : -1;
        if (first < 0 || !(CellText.IsTotal(row[first]) || (CellText.IsAverage(row[first]) && row.LineNumber > _lastOrdinaryLine)))
        {
            return false;
        }

        for (var column = first + 1; column < row.Count; column++)
        {
            if (!CellText.IsMissing(row[column]) && CellText.KindOf(row[column].ToString()) == CellKind.Text)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether a row repeats the header, as in concatenated exports.</summary>
    public bool IsHeader(LogRows row) => table.HasTotals && table.Header.Length > 1 && table.Header[0].Length > 0
        && row[0].TrimStart('\uFEFF').SequenceEqual(table.Header[0]) && row[1].SequenceEqual(table.Header[1]);

    public string? WhyNoData(LogRows row) => row switch
    {
        _ when IsHeader(row) => "the header is repeated",
        _ when IsTotal(row) => "a total of other rows",
        _ => null,
    };

    /// <summary>Names the filter that a row fails; null if it passes all.</summary>
    public string? WhyFiltered(LogRows row)
    {
        foreach (var filter in _filters)
        {
            if (!filter.Passes(row))
            {
                if (!_hasTaken && filter.Refused.Count < _mostNamed)
                {
                    filter.Refused.Add(row[filter.Column].ToString());
                }

                return filter.Reason;
            }
        }

        _hasTaken = true;
        return null;
    }

    public void RequireSome()
    {
        if (!_hasTaken && _filters.FindAll(filter => filter.Refused.Count > 0) is [.., var last] refusing)
        {
            var others = refusing.Count > 1 ? " that passes the other filters" : "";
            throw new LogException(0, $"no row{others} has {last.Condition}; found {QuotedText.OfAll(last.Refused)}", option: "where");
        }
    }

    private void Add(int column, string test, Predicate<LogRows> passes) =>
        _filters.Add(new(column, $"{table.Quote(column)} {test}", passes));

    private static Predicate<LogRows> Matcher(int column, string[] texts, bool isWanted) => row =>
    {
        foreach (var text in texts)
        {
            if (AreEqual(row[column], text))
            {
                return isWanted;
            }
        }

        return !isWanted;
    };

    private sealed record Filter(int Column, string Condition, Predicate<LogRows> Passes)
    {
        public string Reason { get; } = $"the filter wants {Condition}";

        /// <summary>Sample values that it rejected.</summary>
        public HashSet<string> Refused { get; } = [];
    }
}
