namespace WalSweep.Readers;

/// <summary>Reads each row's value and times, after scanning all rows for their formats.</summary>
internal sealed class PeriodCells(LogTable table, LogRequest request, ChosenColumns columns)
{
    private readonly FormatFinder _formats = new(columns.Name);
    private readonly List<string> _notes = [];
    private readonly TimeZoneInfo? _zone = LocalTimes.Find(table.Choice.Zone);
    private CellFormat _format = CellFormat.Any;
    private bool _areLocal, _hasBareNumbers, _hasContradiction;

    private TimeReader? _times =
        columns.AreTimes || (request.AreOutages && columns.Times.Count > 0) ? new(table, columns.Times, columns.TimeUnit) : null;

    /// <summary>The unit in which bare numbers were read; null if there were none.</summary>
    public UnitWord? UsedUnit => (columns.AreTimes, _hasBareNumbers) switch
    {
        (true, _) => _times!.RelativeUnit,
        (_, true) => columns.Unit,
        _ => null,
    };

    /// <summary>The last column that a value needs.</summary>
    public int LastColumn { get; } = columns.AreTimes ? columns.All.Max() : columns.Length;

    public IEnumerable<string> Notes => _notes;

    /// <summary>A change of the clocks, or the order in dates that only join rows.</summary>
    public Doubt[] DoubtsOn(List<Period> outages)
    {
        if (columns.AreTimes)
        {
            return _areLocal && _zone is null ? Period.ClockChanges(outages) : [];
        }

        return _times is { IsDayFirst: null } ? [TimeReader.AskForOrder(0)] : [];
    }

    public void LookAt(LogRows row, bool isTotal)
    {
        // A total may have a count in a column of times, so it must not decide their format.
        if (!isTotal)
        {
            _times?.LookAt(row);
        }

        if (!columns.AreTimes)
        {
            _formats.LookAt(row[columns.Length], row.LineNumber);
        }
    }

    /// <summary>Decides on the formats, once all rows have been looked at.</summary>
    public Doubt? Finish()
    {
        if (!_formats.Finish(table, columns.Unit).TryGet(out var format, out var doubt))
        {
            return doubt;
        }

        _format = format;
        if (_times?.Finish() is { } unclear)
        {
            if (columns.AreTimes || unclear.Alternatives.Count > 0)
            {
                return unclear;
            }

            table.Choice.RefuseUnread(unclear.Problem.LineNumber, $"rows that overlap cannot be joined, because {unclear.Problem.Message}");
            _times = null;
        }

        _areLocal = _times is { AreLocal: true, HasNoDates: false };
        if (columns.AreTimes && _times!.RelativeUnit is { } unit)
        {
            _notes.Add($"The times count from the start of the trace, in {unit.Name}.");
        }

        return null;
    }

    /// <summary>The cells of the value, in quotes.</summary>
    public string TextOf(LogRows row)
    {
        if (!HasValue(row))
        {
            return $"{QuotedText.Of(columns.Start!.TextIn(row))} to {QuotedText.Of(columns.End!.TextIn(row))}";
        }

        var unit = columns.UnitColumn is { } column ? row[column] : [];
        return QuotedText.Of($"{row[columns.Length]} {unit}".Trim());
    }

    public bool HasValue(LogRows row) => !columns.AreTimes && !CellText.IsMissing(row[columns.Length]);

    public bool HasStartAndEnd(LogRows row) =>
        _times is not null && columns is { Start: { } start, End: { } end } && !start.IsMissingIn(row) && !end.IsMissingIn(row);

    /// <summary>The start of a row that has neither a value nor an end; null if it has no start either.</summary>
    public long? StartOf(LogRows row)
    {
        if (_times is null or { HasNoDates: true } || columns.Start is null
            || !_times.TryRead(row, columns.Start, _times.IsDayFirst ?? true, out var ticks))
        {
            return null;
        }

        return _areLocal && _zone is not null ? LocalTimes.ToUtc(_zone)(ticks) : ticks;
    }

    /// <summary>The period of a row with a value, of host 0 if its time is known. Null if the row is refused.</summary>
    public OrDoubt<Period?> ReadValue(LogRows row, RowRemarks remarks)
    {
        if (TryReadValue(row, out var value))
        {
            return WithTimes(row, value);
        }

        if (request.AreDurations && columns.UnitIn(row) is null && PlainNumber.TryToPlain(row[columns.Length], _format.DecimalMark, out _))
        {
            var units = UnitWord.Alternatives("seconds", "minutes", "milliseconds", "hours", "days", "microseconds", "nanoseconds");
            return Doubt.Confirm(row.LineNumber, $"{TextOf(row)} in column {table.Quote(columns.Length)} has no unit", units);
        }

        remarks.Refuse(row, columns.Name, ExpectedValue(), TextOf(row));
        return default(Period?);
    }

    /// <summary>The period from a row's start to its end, which may be negative. Null if the row is refused.</summary>
    public OrDoubt<Period?> ReadSpan(LogRows row, RowRemarks remarks)
    {
        var period = SpanOf(row, _times!.IsDayFirst ?? true);
        if (_times.IsDayFirst is null && SpanOf(row, isDayFirst: false) is { } other)
        {
            if (period is { } first && (first.LengthS != other.LengthS || MeetsClockChange(other)))
            {
                return TimeReader.AskForOrder(row.LineNumber);
            }

            period ??= other;
        }

        if (period is { LengthS: < 0 } reversed && _areLocal && _zone is null
            && LocalTimes.Repeating(reversed.StartTicks, reversed.EndTicks) is { } zone)
        {
            return Doubt.Ask(row.LineNumber, $"time runs backwards from {TextOf(row)}", [LocalTimes.In(zone)]);
        }

        if (period is null)
        {
            remarks.Refuse(row, columns.Name, $"expected two times such as {_times.Example}", TextOf(row));
        }

        return period;
    }

    public bool TryReadValue(LogRows row, out double value)
    {
        var cell = row[columns.Length];
        if (request.Numbers is { } syntax)
        {
            var isBare = PlainNumber.TryToPlain(cell, _format.DecimalMark, out var plain);
            var read = isBare ? syntax.Parse(plain, table.Choice.Unit ?? "") : syntax.Parse(cell.ToString(), null);
            value = read ?? 0;
            return read is not null && (!syntax.AreWhole || value == Math.Floor(value));
        }

        var isDuration = DurationText.TryParse(cell, _format, columns.UnitIn(row), out value);
        _hasBareNumbers |= isDuration && char.IsAsciiDigit(cell[^1]) && !cell.Contains(':') && columns.OwnUnitOf(row) is null;
        return isDuration;
    }

    private string ExpectedValue() => request.Numbers switch
    {
        null => "expected a duration such as 330, 5m or 00:05:30",
        { AreWhole: true } when table.Choice.Unit is { Length: > 0 } unit => $"expected a number that makes whole bytes in {unit}",
        { AreWhole: true } => "expected a whole number",
        _ => "expected a number that is not negative",
    };

    private bool MeetsClockChange(Period span) => _areLocal && _zone is null
        && (LocalTimes.Repeating(span.StartTicks, span.EndTicks) ?? LocalTimes.Changing(span.StartTicks, span.EndTicks)) is not null;

    private Period? SpanOf(LogRows row, bool isDayFirst)
    {
        if (!_times!.TryRead(row, columns.Start!, columns.End!, isDayFirst, out var ticks))
        {
            return null;
        }

        var (start, end) = ticks;
        if (_areLocal && _zone is not null && start != end)
        {
            var toUtc = LocalTimes.ToUtc(_zone);
            (start, end) = (toUtc(start), toUtc(end));
        }

        return new(Period.SecondsOf(end - start), 0) { Host = _times.HasNoDates ? -1 : 0, StartTicks = start, EndTicks = end };
    }

    /// <summary>A duration with the times that its row has.</summary>
    private OrDoubt<Period?> WithTimes(LogRows row, double lengthS)
    {
        Period? alone = new Period(lengthS, 0);
        if (_times is null || lengthS > DateTime.MaxValue.Ticks / TimeSpan.TicksPerSecond)
        {
            return alone;
        }

        if (columns is { Start: not null, End: not null })
        {
            return WithStartAndEnd(row, lengthS);
        }

        if (!_times.TryRead(row, (columns.Start ?? columns.End)!, _times.IsDayFirst ?? true, out var ticks))
        {
            return alone;
        }

        var length = (long)Math.Round(lengthS * TimeSpan.TicksPerSecond);
        var start = columns.Start is null ? ticks - length : ticks;
        return (Period?)(alone.Value with { Host = 0, StartTicks = start, EndTicks = start + length });
    }

    /// <summary>The times count if they agree with the duration. A change of the clocks excuses an hour.</summary>
    private OrDoubt<Period?> WithStartAndEnd(LogRows row, double lengthS)
    {
        Period? alone = new Period(lengthS, 0);
        if (SpanOf(row, _times!.IsDayFirst ?? true) is not { LengthS: >= 0 } span)
        {
            return alone;
        }

        var mayBeMonthFirst = _times.IsDayFirst is null && !Period.AreAlike(lengthS, span.LengthS);
        if ((mayBeMonthFirst ? SpanOf(row, isDayFirst: false) : span) is { } found && Period.AreAlike(lengthS, found.LengthS))
        {
            return (Period?)(found with { LengthS = lengthS });
        }

        if (_areLocal && Period.SpansClockChange(lengthS, span.StartTicks, span.EndTicks))
        {
            return alone;
        }

        return Contradiction(row) is { } doubt ? doubt : alone;
    }

    /// <summary>Asks whether the duration or the times count, unless the user has said so.</summary>
    private Doubt? Contradiction(LogRows row)
    {
        var (start, end) = (columns.Start!, columns.End!);
        var fact = $"{TextOf(row)} in column {table.Quote(columns.Length)} is not the time from {QuotedText.Of(start.TextIn(row))} "
            + $"to {QuotedText.Of(end.TextIn(row))}";
        if (columns.IsGuess)
        {
            var spans = ColumnOffers.Spans(table, [start, end]);
            return Doubt.Ask(row.LineNumber, fact, [.. spans, ColumnOffers.Length(table, columns.Length)]);
        }

        if (!_hasContradiction)
        {
            _notes.Add($"In line {row.LineNumber}, {fact}. Such rows keep their duration, and are not joined.");
            _hasContradiction = true;
        }

        return null;
    }
}
