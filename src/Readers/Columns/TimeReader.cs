namespace WalSweep.Readers;

/// <summary>A column with times. If they lack their dates, Date is the column with those; otherwise −1.</summary>
internal sealed record TimeColumn(int Column, int Date = -1)
{
    public IEnumerable<int> Columns => new[] { Column, Date }.Where(column => column >= 0);

    /// <summary>Alertmanager ends an alert that is still firing in the year 1.</summary>
    public bool IsMissingIn(LogRows row) =>
        CellText.IsMissing(row[Column]) || row[Column].StartsWith("0001-01-01") || (Date >= 0 && CellText.IsMissing(row[Date]));

    public string TextIn(LogRows row) => $"{TimeText.WithoutMidnight(Date < 0 ? [] : row[Date])} {row[Column]}".TrimStart();
}

/// <summary>Reads a table's times as ticks. It scans all rows first, since 01/02/2026, 600 or CST alone is ambiguous.</summary>
/// <param name="table">The table.</param>
/// <param name="columns">Columns whose times are compared with each other. The first decides the origin of numeric times.</param>
/// <param name="unit">The unit of numbers that count from the start of a trace, if the user gave one.</param>
internal sealed class TimeReader(LogTable table, IReadOnlyList<TimeColumn> columns, UnitWord? unit)
{
    private const int _months = 12;
    private const int _mostZones = 100;

    /// <summary>If this share of a column has dates, a small number in it is the odd one out.</summary>
    private const double _mostlyDates = 0.6;

    /// <summary>The Cloud Uptime Archive counts seconds from the start of each trace, and does not say so in its files.</summary>
    private static readonly string[] _uptimeArchive = ["start_time", "end_time", "status", "service"];

    private readonly TimeColumn[] _columns = [.. columns];
    private readonly FormatFinder _numbers = new(string.Join(" and ", columns.Select(column => table.NameOf(column.Column))));
    private readonly HashSet<string> _zones = [];
    private readonly TimeZoneInfo? _zone = LocalTimes.Find(table.Choice.Zone);
    private Evidence? _dayFirst, _monthFirst, _smallNumber, _withZone, _withoutZone;

    /// <summary>The first time whose date is like 01/02/2026.</summary>
    private string? _ordered;

    private bool _hasFractions, _areSerialDays = true;

    /// <summary>For each of the two numbers in dates without a year: bit 1 if it was ever below 3, and bit 2 if it was ever not.</summary>
    private int _firstsWithoutYear, _secondsWithoutYear;
    private char _decimalMark = '.';

    /// <summary>The unit of numbers that count from the start of a trace; null if the times are dates.</summary>
    public UnitWord? RelativeUnit { get; private set; }

    /// <summary>Whether 01/02/2026 is in February; null if unknown.</summary>
    public bool? IsDayFirst => _dayFirst is not null || _ordered is null ? true
        : _monthFirst is not null ? false
        : table.Choice.Dates is { } order ? order == ColumnChoice.DayFirst : null;

    /// <summary>Whether all times are as a clock showed them, without a zone.</summary>
    public bool AreLocal => _withZone is null && RelativeUnit is null;

    /// <summary>Whether only some times have a zone. The others are then converted from that of the option.</summary>
    public bool AreMixed => _withZone is not null && _withoutZone is not null;

    public bool HasNoDates { get; } = columns[0].Date < 0 && table.Has(columns[0].Column, LogTable.Most, TimeText.IsTimeOfDay);

    /// <summary>What a time should look like, for messages.</summary>
    public string Example => RelativeUnit is null ? "2026-12-31 23:59:59" : "600.5";

    public void LookAt(LogRows row)
    {
        foreach (var column in _columns)
        {
            var cell = TimeText.WithoutBrackets(row[column.Column]);
            LookAtZone(cell, row.LineNumber);
            if (TimeText.IsNumber(cell) || IsSmallWithExponent(cell))
            {
                LookAtNumber(cell, row.LineNumber, isFirst: column == _columns[0]);
                continue;
            }

            LookAtOrder(column.Date < 0 ? cell : row[column.Date], row.LineNumber);
        }
    }

    /// <summary>Decides how to read the times, unless their formats or their zone are in doubt.</summary>
    public Doubt? Finish() => FinishFormats() ?? (AreMixed && _zone is null ? AskForZone(_withZone!, _withoutZone!) : null);

    /// <summary>Decides on the formats, unless the times contradict each other or their unit is unknown.</summary>
    public Doubt? FinishFormats()
    {
        if (_dayFirst is not null && _monthFirst is not null)
        {
            return _numbers.Contradiction(_dayFirst, _monthFirst, "have day and month in different order; write dates as 2026-12-31");
        }

        // Without years, neither a leap day nor the turn of the year can be told.
        if (IsDayFirst is { } isDayFirst && (isDayFirst ? _secondsWithoutYear : _firstsWithoutYear) == 3)
        {
            return Doubt.Refuse(0, "the dates span New Year or the end of February, so they need their year", _numbers.Name);
        }

        if (ZoneText.FindUnclear(_zones) is { } zone)
        {
            var message = $"time zone {QuotedText.Of(zone)} is ambiguous or unknown; write its offset, such as +05:30";
            return Doubt.Refuse(0, message, _numbers.Name);
        }

        var known = unit ?? UnitInHeader();
        if (_smallNumber is not { } number || (known is null && _areSerialDays && _hasFractions))
        {
            return null;
        }

        if (table.Has(_columns[0].Column, _mostlyDates, cell => CellText.KindOf(cell) == CellKind.Time))
        {
            var message = $"expected a time as in the other rows, found {QuotedText.Of(number.Text)}";
            return Doubt.Refuse(number.LineNumber, message, _numbers.Name);
        }

        if (known is null)
        {
            return Doubt.Confirm(
                number.LineNumber, $"{QuotedText.Of(number.Text)} counts from the start of a trace, but has no unit",
                UnitWord.Alternatives("seconds", "milliseconds", "minutes", "hours", "days"));
        }

        RelativeUnit = known;
        return _numbers.FindDecimalMark(table).TryGet(out _decimalMark, out var doubt) ? null : doubt;
    }

    public bool TryRead(LogRows row, TimeColumn column, bool isDayFirst, out long ticks)
    {
        var cell = TimeText.WithoutBrackets(row[column.Column]);
        if (RelativeUnit is { } relative)
        {
            var isNumber = DurationText.TryParse(cell, new(_decimalMark, true), relative, out var seconds);
            ticks = (long)Math.Round(seconds * TimeSpan.TicksPerSecond);
            return isNumber && ticks <= DateTime.MaxValue.Ticks;
        }

        var text = cell;
        if (column.Date >= 0)
        {
            text = column.TextIn(row);
        }
        else if (HasNoDates)
        {
            text = $"{TimeText.AnyDate} {cell}";
        }

        // Among serial days with a time of day, a whole number is midnight.
        var isTime = TimeText.TryParse(text, isDayFirst, out var time)
            || (_hasFractions && TimeText.IsSerialDay(text) && TimeText.TryParse($"{text}.0", isDayFirst, out time));
        var isLocal = AreMixed && _zone is not null && ZoneOf(cell) is null;
        ticks = isLocal ? LocalTimes.ToUtc(_zone!)(time.Ticks) : time.Ticks;
        return isTime;
    }

    /// <summary>Reads a start and an end. An end that shares the start's date and has an earlier time is on the next day.</summary>
    public bool TryRead(LogRows row, TimeColumn start, TimeColumn end, bool isDayFirst, out (long Start, long End) ticks)
    {
        ticks = default;
        if (!TryRead(row, start, isDayFirst, out ticks.Start) || !TryRead(row, end, isDayFirst, out ticks.End))
        {
            return false;
        }

        var hasOneDate = HasNoDates || (end.Date >= 0 && (end.Date == start.Date || end.Date == start.Column));
        if (hasOneDate && ticks.End < ticks.Start)
        {
            ticks.End += TimeSpan.TicksPerDay;
        }

        return true;
    }

    /// <summary>A date that may be day-first or month-first is quoted as it was typed.</summary>
    public string Spell(long ticks)
    {
        if (RelativeUnit is { } relative)
        {
            return FormattableString.Invariant($"{ticks / (double)TimeSpan.TicksPerSecond / relative.Seconds:0.####} {relative.Name}");
        }

        var time = new DateTime(ticks);
        var text = TimeText.Spell(time, hasNoDate: HasNoDates || IsDayFirst is null);
        var isTypedDay = IsDayFirst is null && TimeText.TryParse(_ordered, isDayFirst: true, out var typed) && typed.Date == time.Date;
        return isTypedDay ? $"{Array.Find(_ordered!.Split(' '), RowShape.HasDigit)!.TrimEnd(',')} {text}" : text;
    }

    public static Doubt AskForOrder(int lineNumber) => Doubt.Ask(
        lineNumber, "the dates could be day-first or month-first",
        [
            new("with the day first", choice => choice with { Dates = ColumnChoice.DayFirst }),
            new("with the month first", choice => choice with { Dates = ColumnChoice.MonthFirst }),
        ]);

    private static int SideOf(int month) => month < 3 ? 1 : 2;

    /// <summary>The name of a time's zone: UTC for an offset or Unix time, and null if it has none.</summary>
    private static string? ZoneOf(ReadOnlySpan<char> cell)
    {
        if (TimeText.HasWords(cell))
        {
            return ZoneText.NameIn(cell.ToString());
        }

        var colon = cell.IndexOf(':');
        var hasOffset = colon > 0 && cell[colon..].ContainsAny('Z', '+', '-');
        var isUnixTime = colon < 0 && TimeText.IsNumber(cell) && TimeText.IsEpoch(cell) && cell.Length is not (12 or 14);
        return hasOffset || isUnixTime ? ZoneText.Utc : null;
    }

    private Doubt AskForZone(Evidence withZone, Evidence without) => Doubt.Ask(
        without.LineNumber,
        $"{QuotedText.Of(without.Text)} has no time zone, but {QuotedText.Of(withZone.Text)} in line {withZone.LineNumber} has one. "
            + $"Give the zone of such times with {table.Choice.Spell("zone", "NAME")}",
        from zone in (string[])[ZoneText.Utc, "Europe/Berlin", "America/New_York"]
        select new Alternative($"with local times in {zone}", choice => choice with { Zone = zone }));

    private void LookAtZone(ReadOnlySpan<char> cell, int lineNumber)
    {
        var zone = ZoneOf(cell);
        ref var first = ref zone is null ? ref _withoutZone : ref _withZone;
        if (first is null && (TimeText.TryParse(cell, isDayFirst: true, out _) || cell.Contains(':')))
        {
            first = new(lineNumber, cell.ToString());
        }

        if (zone is not null && _zones.Count < _mostZones)
        {
            _zones.Add(zone);
        }
    }

    /// <summary>A spreadsheet that writes Unix time as 1.77241E+09 has dropped digits, so such large values are rejected.</summary>
    private static bool IsSmallWithExponent(ReadOnlySpan<char> cell) => cell.ContainsAny('e', 'E')
        && double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number < 1e8;

    private UnitWord? UnitInHeader() => table.Header.SequenceEqual(_uptimeArchive, StringComparer.OrdinalIgnoreCase)
        ? new("s")
        : _columns.Select(column => table.TimeUnitOf(column.Column)).FirstOrDefault(one => one is not null);

    private void LookAtNumber(ReadOnlySpan<char> cell, int lineNumber, bool isFirst)
    {
        if (TimeText.IsNumber(cell) && TimeText.IsEpoch(cell))
        {
            return;
        }

        _numbers.LookAt(cell, lineNumber);
        if (isFirst)
        {
            _smallNumber ??= new(lineNumber, cell.ToString());
            _areSerialDays &= TimeText.IsSerialDay(cell);
        }

        _hasFractions |= cell.ContainsAny('.', ',');
    }

    private void LookAtOrder(ReadOnlySpan<char> cell, int lineNumber)
    {
        if (!TimeText.TryGetOrder(cell, out var first, out var second))
        {
            return;
        }

        _ordered ??= cell.ToString();
        if (TimeText.LacksYear(cell))
        {
            (_firstsWithoutYear, _secondsWithoutYear) = (_firstsWithoutYear | SideOf(first), _secondsWithoutYear | SideOf(second));
        }

        if (first > _months)
        {
            _dayFirst ??= new(lineNumber, cell.ToString());
        }
        else if (second > _months)
        {
            _monthFirst ??= new(lineNumber, cell.ToString());
        }
    }
}
