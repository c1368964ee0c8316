namespace WalSweep.Readers;

/// <summary>Filters that compare a column with a number, a duration, a size or a time.</summary>
internal static class ColumnComparison
{
    private delegate bool CellValue(LogRows row, out double value);

    /// <summary>Reads the column once, to learn how it writes its values. Rows without a value do not pass.</summary>
    /// <exception cref="LogException">The limit or a cell cannot be compared.</exception>
    public static OrDoubt<Predicate<LogRows>> Of(LogTable table, int column, string sign, string limitText, UnitWord? givenUnit)
    {
        if (!ScaleFor(table, column, limitText, givenUnit).TryGet(out var scale, out var doubt))
        {
            return doubt;
        }

        return new Predicate<LogRows>(Passes);

        bool Passes(LogRows row)
        {
            if (scale.Read(row, out var value))
            {
                var limit = scale.Limit;
                return sign switch { "<" => value < limit, "<=" => value <= limit, ">" => value > limit, _ => value >= limit };
            }

            if (CellText.IsMissing(row[column]) || row[column].SequenceEqual(table.NameOf(column)))
            {
                return false;
            }

            var cell = $"{QuotedText.Of(row[column].ToString())} in column {table.Quote(column)}";
            throw new LogException(
                row.LineNumber, $"cannot compare {cell} with {QuotedText.Of(limitText)}; {scale.Advice}", option: "where");
        }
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

        if (TryReadSize(limitText, '.', null, out var bytes))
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
        if (!FormatFinder.Of(table, column, table.Open([column])).Finish(table, unit).TryGet(out var format, out var doubt))
        {
            return doubt;
        }

        return new Scale(limit, Read, "give both a unit, or neither");

        bool Read(LogRows row, out double value)
        {
            var cell = row[column].TrimStart('-');
            var isRead = DurationText.TryParse(cell, format, unit, out value);
            value *= cell.Length < row[column].Length ? -1 : 1;
            return isRead && (!mustBeBare || PlainNumber.TryToPlain(cell, format.DecimalMark, out _));
        }
    }

    private static OrDoubt<Scale> OfSizes(LogTable table, int column, double limit)
    {
        if (!FormatFinder.Of(table, column, table.Open([column])).FindDecimalMark(table).TryGet(out var mark, out var doubt))
        {
            return doubt;
        }

        var unit = table.ByteUnitOf(column);
        bool Read(LogRows row, out double bytes) => TryReadSize(row[column], mark, unit, out bytes);
        return new Scale(limit, Read, "give both a unit such as GiB, or neither");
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

        if (times.IsDayFirst is not { } isDayFirst)
        {
            return TimeReader.AskForOrder(0);
        }

        return new Scale(limit.Ticks, Read, "write its dates as 2026-12-31");

        bool Read(LogRows row, out double value)
        {
            var isRead = times.TryRead(row, time, isDayFirst, out var ticks);
            value = ticks;
            return isRead && times is { RelativeUnit: null, HasNoDates: false };
        }
    }

    private static bool TryReadSize(ReadOnlySpan<char> text, char decimalMark, ByteUnit? ofBareNumbers, out double bytes)
    {
        bytes = 0;
        var length = PlainNumber.LengthOf(text);
        var unit = length == text.Length ? ofBareNumbers : ByteUnit.Parse(text[length..].Trim().ToString());
        if (unit is not { } known || !PlainNumber.TryToPlain(text[..length], decimalMark, out var number))
        {
            return false;
        }

        bytes = DecimalNumber.Parse(number, powerOfTen: 0) * known.Bytes / (known.PerS ?? 1);
        return double.IsFinite(bytes);
    }

    /// <summary>A limit, how to read a cell in the same unit, and what to do about a cell that cannot be read.</summary>
    private sealed record Scale(double Limit, CellValue Read, string Advice);
}
