namespace WalSweep.Readers;

/// <summary>Filters that compare a column with a number, a duration, a size or a time.</summary>
internal static class ColumnComparison
{
    /// <summary>Reads the column once, to learn how it writes its values. Rows without a value do not pass.</summary>
    public static OrDoubt<Predicate<LogRows>> Of(LogTable table, int column, string sign, string limitText, UnitWord? givenUnit)
    {
        bool Passes(LogRows row, Scale scale)
        {
            if ((scale.Read(row), scale.Limit) is ({ } value, var limit))
            {
                return sign switch { "<" => value < limit, "<=" => value <= limit, ">" => value > limit, _ => value >= limit };
            }

            var cell = row[column].ToString();
            var message = $"cannot compare {QuotedText.Of(cell)} in column {table.Quote(column)} with {QuotedText.Of(limitText)}";
            return CellText.IsMissing(cell) || cell == table.NameOf(column)
                ? false
                : throw new LogException(row.LineNumber, $"{message}; {scale.Advice}", option: "where");
        }

        return ScaleFor(table, column, limitText, givenUnit)
            .Then<Predicate<LogRows>>(scale => new Predicate<LogRows>(row => Passes(row, scale)));
    }

    private static OrDoubt<Scale> ScaleFor(LogTable table, int column, string limitText, UnitWord? givenUnit)
    {
        if (double.TryParse(limitText, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return OfNumbers(table, column, number, new("s"), mustBeBare: true);
        }

        if (DurationText.TryParse(limitText, CellFormat.Any, null, out var seconds))
        {
            return OfNumbers(table, column, seconds, table.TimeUnitOf(column) ?? givenUnit, mustBeBare: false);
        }

        if (SizeOf(limitText, '.', null) is { } bytes)
        {
            return OfSizes(table, column, bytes);
        }

        if (!TimeText.TryGetOrder(limitText, out _, out _) && TimeText.TryParse(limitText, isDayFirst: true, out var moment))
        {
            return OfTimes(table, column, moment);
        }

        const string Expected = "expected a number, a duration such as 5min, a size such as 10GiB or a date such as 2026-12-31";
        throw new LogException(0, $"{Expected}, found {QuotedText.Of(limitText)}", option: "where");
    }

    private static OrDoubt<Scale> OfNumbers(LogTable table, int column, double limit, UnitWord? unit, bool mustBeBare)
    {
        double? Read(ReadOnlySpan<char> cell, CellFormat format) =>
            cell is ['-', not '-', ..] ? -Read(cell[1..], format)
            : mustBeBare && !PlainNumber.TryToPlain(cell, format.DecimalMark, out _) ? null
            : DurationText.TryParse(cell, format, unit, out var value) ? value : null;
        return FormatFinder.Of(table, column).Finish(table, unit)
            .Then<Scale>(format => new Scale(limit, row => Read(row[column], format), "give both a unit, or neither"));
    }

    private static OrDoubt<Scale> OfSizes(LogTable table, int column, double limit)
    {
        var unit = table.ByteUnitOf(column);
        return FormatFinder.Of(table, column).FindDecimalMark(table)
            .Then<Scale>(mark => new Scale(limit, row => SizeOf(row[column], mark, unit), "give both a unit such as GiB, or neither"));
    }

    private static OrDoubt<Scale> OfTimes(LogTable table, int column, DateTime limit)
    {
        var time = new TimeColumn(column);
        var times = new TimeReader(table, [time], null);
        foreach (var row in table.Open([column]))
        {
            times.LookAt(row);
        }

        if (times.Finish() is { } doubt)
        {
            return doubt;
        }

        double? Read(LogRows row) => times is { RelativeUnit: null, HasNoDates: false }
            && times.TryRead(row, time, times.IsDayFirst == true, out var ticks) ? ticks : null;
        return times.IsDayFirst is null ? TimeReader.AskForOrder(0) : new Scale(limit.Ticks, Read, "write its dates as 2026-12-31");
    }

    private static double? SizeOf(ReadOnlySpan<char> text, char decimalMark, ByteUnit? ofBareNumbers)
    {
        var length = PlainNumber.LengthOf(text);
        var unit = length == text.Length ? ofBareNumbers : ByteUnit.Parse(text[length..].Trim().ToString());
        if (unit is not { } known || !PlainNumber.TryToPlain(text[..length], decimalMark, out var number))
        {
            return null;
        }

        var bytes = DecimalNumber.Parse(number, powerOfTen: 0) * known.Bytes / (known.PerS ?? 1);
        return bytes < double.PositiveInfinity ? bytes : null;
    }

    /// <summary>A limit, how to read a cell in the same unit, and what to do about a cell that cannot be read.</summary>
    private sealed record Scale(double Limit, Func<LogRows, double?> Read, string Advice);
}
