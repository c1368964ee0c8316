namespace WalSweep.Readers;

/// <summary>Selects the rows that pass the user's filters, excluding totals.</summary>
internal sealed class RowSelection
{
    private const int _mostNamed = 5;

    private readonly LogTable _table;
    private readonly Filter[] _filters;

    /// <summary>Sample values that each filter rejected.</summary>
    private readonly HashSet<string>[] _refused;

    private readonly string[] _reasons;
    private int _lastOrdinaryLine;
    private bool _hasTaken;

    private RowSelection(LogTable table, List<Filter> filters)
    {
        (_table, _filters) = (table, [.. filters]);
        _reasons = [.. filters.Select(filter => $"the filter wants {table.Quote(filter.Column)} {filter.Text}")];
        _refused = [.. filters.Select(_ => new HashSet<string>())];
    }

    public IEnumerable<int> Columns => _filters.Select(filter => filter.Column);

    public static OrDoubt<RowSelection> Of(LogTable table, IEnumerable<RowFilter> conditions, UnitWord? unit = null)
    {
        var filters = new List<Filter>();
        foreach (var same in conditions.GroupBy(one => (Column: table.Require(one.Column, "where"), one.Operator), one => one.Text.Trim()))
        {
            var (column, sign) = same.Key;
            if (sign is RowFilter.Equal or RowFilter.NotEqual)
            {
                var texts = string.Join(" or ", same.Select(QuotedText.Of));
                filters.Add(new(column, $"{sign} {texts}", Matcher(column, [.. same], isWanted: sign == RowFilter.Equal)));
                continue;
            }

            foreach (var limit in same)
            {
                if (!ColumnComparison.Of(table, column, sign, limit, unit).TryGet(out var passes, out var doubt))
                {
                    return doubt;
                }

                filters.Add(new(column, $"{sign} {QuotedText.Of(limit)}", passes));
            }
        }

        return new RowSelection(table, filters);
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
        if (!_table.HasTotals)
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
        var first = _table.HasTotals && _table.Choice.Totals != ColumnChoice.Keep ? row.FindFilled() : -1;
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
    public bool IsHeader(LogRows row) => _table.HasTotals && _table.Header.Length > 1 && _table.Header[0].Length > 0
        && row[0].TrimStart('\uFEFF').SequenceEqual(_table.Header[0]) && row[1].SequenceEqual(_table.Header[1]);

    public string? WhyNoData(LogRows row) => row switch
    {
        _ when IsHeader(row) => "the header is repeated",
        _ when IsTotal(row) => "a total of other rows",
        _ => null,
    };

    /// <summary>Names the filter that a row fails; null if it passes all.</summary>
    public string? WhyFiltered(LogRows row)
    {
        for (var index = 0; index < _filters.Length; index++)
        {
            if (!_filters[index].Passes(row))
            {
                if (!_hasTaken && _refused[index].Count < _mostNamed)
                {
                    _refused[index].Add(row[_filters[index].Column].ToString());
                }

                return _reasons[index];
            }
        }

        _hasTaken = true;
        return null;
    }

    public void RequireSome()
    {
        if (_hasTaken)
        {
            return;
        }

        var index = Array.FindLastIndex(_refused, values => values.Count > 0);
        if (index >= 0)
        {
            var (column, text, _) = _filters[index];
            var others = _refused.Take(index).Any(values => values.Count > 0) ? " that passes the other filters" : "";
            var message = $"no row{others} has {_table.Quote(column)} {text}; found {QuotedText.OfAll(_refused[index])}";
            throw new LogException(0, message, option: "where");
        }
    }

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

    private readonly record struct Filter(int Column, string Text, Predicate<LogRows> Passes);
}
