namespace WalSweep.Readers;

/// <summary>The first cell that reveals its column's format.</summary>
internal sealed record Evidence(int LineNumber, string Text);

/// <summary>Infers a column's format from all its cells, since 1.205 or 5:30 alone is ambiguous.</summary>
internal sealed class FormatFinder(string name)
{
    private const int _groupLength = 3;

    /// <summary>A mark that must be decimal, one that may also separate thousands, and a duration such as 5:30.</summary>
    private Evidence? _point, _comma, _pointOrGroup, _commaOrGroup, _twoParts;
    private bool _hasThreeParts;

    public string Name => name;

    public static FormatFinder Of(LogTable table, int column)
    {
        var formats = new FormatFinder(table.NameOf(column));
        foreach (var row in table.Open([column]))
        {
            formats.LookAt(row[column], row.LineNumber);
        }

        return formats;
    }

    public void LookAt(ReadOnlySpan<char> cell, int lineNumber)
    {
        var colons = cell.Count(':');
        _hasThreeParts |= colons == 2;
        if (colons == 1)
        {
            _twoParts ??= new(lineNumber, cell.ToString());
        }
        else if (colons == 0 && cell.IndexOfAny('.', ',') >= 0)
        {
            for (var rest = cell; !rest.IsEmpty;)
            {
                var length = PlainNumber.LengthOf(rest);
                LookAtNumber(rest[..length], cell, lineNumber);
                rest = rest[Math.Min(length + 1, rest.Length)..];
            }
        }
    }

    public OrDoubt<CellFormat> Finish(LogTable table, UnitWord? unit)
    {
        bool? isMinutesFirst = unit?.Suffix switch
        {
            "min" or "s" => true,
            "h" => false,
            _ when _hasThreeParts => true,
            _ => null,
        };
        Doubt Ask(Evidence clock) => Doubt.Ask(
            clock.LineNumber, $"{QuotedText.Of(clock.Text)} can be minutes and seconds or hours and minutes",
            UnitWord.Alternatives("minutes", "hours"));
        return FindDecimalMark(table).Then<CellFormat>(mark =>
            isMinutesFirst is null && _twoParts is not null ? Ask(_twoParts) : new CellFormat(mark, isMinutesFirst));
    }

    public OrDoubt<char> FindDecimalMark(LogTable table)
    {
        if (_point is not null && _comma is not null)
        {
            return Contradiction(_point, _comma, "have different decimal marks; write all with a point");
        }

        // Next to 1.5, the comma in 1,205 separates thousands, and vice versa.
        if (_point is not null || _comma is not null)
        {
            return _comma is null ? '.' : ',';
        }

        if (table.Choice.Decimal is { } given)
        {
            return given == ColumnChoice.Comma ? ',' : '.';
        }

        return (_commaOrGroup ?? (table.HasPointDecimals ? null : _pointOrGroup)) is { } unclear ? AskForMark(unclear) : '.';
    }

    public Doubt Contradiction(Evidence one, Evidence other, string what)
    {
        var (first, second) = one.LineNumber < other.LineNumber ? (one, other) : (other, one);
        var both = $"{QuotedText.Of(second.Text)} and {QuotedText.Of(first.Text)} in line {first.LineNumber}";
        return Doubt.Refuse(second.LineNumber, $"{both} {what}", name);
    }

    private Doubt AskForMark(Evidence lone)
    {
        var at = lone.Text.IndexOfAny(['.', ',']);
        Alternative With(string mark, bool isDecimal) => new(
            $"with {QuotedText.Of(lone.Text)} as {(isDecimal ? lone.Text.Replace(',', '.') : lone.Text.Remove(at, 1))}",
            choice => choice with { Decimal = mark });
        return Doubt.Ask(
            lone.LineNumber, $"cannot tell whether the numbers in column {QuotedText.Of(name)} have decimals or thousands",
            [With(ColumnChoice.Point, lone.Text[at] == '.'), With(ColumnChoice.Comma, lone.Text[at] == ',')]);
    }

    /// <summary>Classifies a number of the cell by its last separator.</summary>
    private void LookAtNumber(ReadOnlySpan<char> number, ReadOnlySpan<char> cell, int lineNumber)
    {
        var last = number.LastIndexOfAny('.', ',');
        if (last < 0)
        {
            return;
        }

        var mark = number[last];
        var other = mark == '.' ? ',' : '.';
        var whole = number[..last];
        var isRepeated = whole.Contains(mark);
        var canGroup = number.Length - last - 1 == _groupLength && whole.Length is > 0 and <= _groupLength && whole[0] != '0';
        var isUnclear = canGroup && !isRepeated && !whole.ContainsAny(other, ' ', '\'');

        // A mark that repeats separates thousands, so the other one is decimal.
        ref var evidence = ref (isRepeated ? other : mark) == '.' ? ref _point : ref _comma;
        if (isUnclear)
        {
            evidence = ref mark == '.' ? ref _pointOrGroup : ref _commaOrGroup;
        }

        evidence ??= new(lineNumber, cell.ToString());
    }
}
