namespace WalSweep.Readers;

/// <summary>Finds the duration columns: those the user named, or the only plausible ones.</summary>
internal sealed class ColumnFinder(LogTable table, LogRequest request)
{
    private const double _half = 0.5;
    private const double _mostOff = 4;
    private const double _roughly = 1.25;

    private static readonly UnitWord[] _usualUnits = [new("us", 1e-3), new("us"), new("ms"), new("s"), new("min"), new("h"), new("d")];

    /// <summary>Names of figures that sum up several outages.</summary>
    private static readonly string[] _summaryWords =
        ["avg", "average", "mean", "median", "sum", "cumulative", "daily", "weekly", "monthly", "mttr"];

    private readonly TimeFinder _times = new(table);

    public static string[] DurationWords { get; } =
        ["duration", "durations", "downtime", "dauer", "ausfallzeit", "ausfalldauer", "length", "period", "elapsed", "durée", "duree",
         "duración", "duracion", "ttr"];

    /// <summary>More specific than "duration", which could refer to anything.</summary>
    public static string[] OutageWords { get; } = ["outage", "downtime", "ausfall", "ausfallzeit", "ausfalldauer", "panne"];

    /// <summary>Monitors log these times beside outages.</summary>
    public static string[] OtherTimeWords { get; } =
        ["check", "interval", "timeout", "response", "latency", "ping", "rtt", "scrape", "probe", "poll", "polling", "uptime", "up", "ack",
         "acknowledge", "detect", "grace", "retry", "threshold", "sla", "between", "tbf", "mtbf", "gap"];

    /// <summary>The unit of time that the user gave.</summary>
    public UnitWord? GivenUnit { get; } = request.AreDurations ? UnitWord.OfOption(table.Choice.Unit) : null;

    public OrDoubt<ChosenColumns> Find()
    {
        var choice = table.Choice;
        if ((choice.Start ?? choice.End) is not null && choice is not { Start: not null, End: not null, Column: null })
        {
            throw new LogException(0, "give both start and end, or give column", option: choice.Start is null ? "end" : "start");
        }

        if (choice.Column is { } column)
        {
            return At(table.Require(column, "column"));
        }

        if (request.AreOutages && _times.Boots() is { } boots)
        {
            var note = "Each row is a boot, so an outage lasts from the last entry of one boot to the first entry of the next.";
            return Between(boots) with { AreUptimes = true, Notes = [note] };
        }

        if (choice is { Start: { } start, End: { } end })
        {
            return Between(new(_times.At(table.Require(start, "start")), _times.At(table.Require(end, "end"))));
        }

        return Guess().Then(Confirmed);
    }

    /// <summary>Candidate outage-length columns, those named like one first.</summary>
    public IEnumerable<int> PossibleLengths() => NamedLengths().Concat(UnnamedLengths());

    public void RefuseTotals()
    {
        bool IsShareOfUptime(int column) => table.IsNamed(column, ["up", "uptime", "availability"])
            && (table.Header[column].Contains('%', StringComparison.Ordinal) || table.IsNamed(column, ["percent", "availability"]))
            && !table.IsNamed(column, ["zone"]) && table.Choice.Time is null;
        if (table.Columns.Any(IsShareOfUptime) && table.Choice.Start is null
            && !_times.Pairs.Exists(pair => !_times.IsDate(pair.Start.Column)))
        {
            var message = "this is a report of availability: its rows are totals of a host or a day, not single outages; "
                + "export the single events or alerts instead";
            throw new LogException(table.HeaderLine, message);
        }
    }

    private OrDoubt<ChosenColumns> Guess()
    {
        if (table.Header.Length == 0)
        {
            return ColumnOffers.AskByCells(table, request);
        }

        if (table.SampleCount == 0)
        {
            throw new LogException(table.HeaderLine, "there are no rows below the names of the columns");
        }

        var (named, unnamed, pairs) = (NamedLengths(), UnnamedLengths().ToList(), _times.Pairs);
        if (named.Count > 0)
        {
            return OnlyOf(named.FindAll(column => table.IsNamed(column, OutageWords)) is [_, ..] best ? best : named);
        }

        if (pairs is [var pair, ..] && !(unnamed.Count > 0 && IsUnreadable(pair)))
        {
            // A column with a unit may be more precise than the times, but may also measure something else.
            var agreeing = table.Columns.Where(column => HasUnit(column) && HasLengths(column)).Select(At).FirstOrDefault(Agrees);
            return agreeing ?? OnlyOf(pairs);
        }

        if (unnamed.Count == 0)
        {
            unnamed.AddRange(table.Columns.Where(column => !IsOtherTime(column) && IsBareNumber(column)));
        }

        var isClear = unnamed switch
        {
            [] => false,
            [var only] => MayBeOnlyLength(only),
            _ => unnamed.TrueForAll(HasUnit),
        };
        return isClear ? OnlyOf(unnamed) : ColumnOffers.AskByCells(table, request);
    }

    /// <summary>Zeros and ones are states. Beside times, nothing says that a column without a name or a unit is the duration.</summary>
    private bool MayBeOnlyLength(int column)
    {
        var areBits = !HasUnit(column) && table.Has(column, 1, cell => cell is "0" or "1");
        var isAnyNumber = At(column) is { Unit: null, UnitColumn: null } && !HasDurationTexts(column) && _times.Dated.Count > 0;
        return !areBits && !isAnyNumber;
    }

    private OrDoubt<ChosenColumns> Confirmed(ChosenColumns guessed)
    {
        if (!request.AreOutages || guessed.AreTimes || table.WordsOf(guessed.Length).Find(_summaryWords.Contains) is not { } word)
        {
            return guessed with { IsGuess = true };
        }

        var message = $"column {table.Quote(guessed.Length)} seems to sum up several outages, because its name says {QuotedText.Of(word)}. "
            + "Export the single outages if you can";
        return Doubt.Confirm(table.HeaderLine, message, [ColumnOffers.Length(table, guessed.Length)]);
    }

    /// <summary>Picks among several columns if they all agree, or if only one matches start and end.</summary>
    private OrDoubt<ChosenColumns> OnlyOf(List<int> candidates)
    {
        var all = candidates.OrderByDescending(column => HasUnit(column) || HasDurationTexts(column)).Take(Doubt.MostColumns)
            .Select(At).ToList();
        var chosen = all.Find(Agrees) ?? all[0];
        if (Agrees(chosen) || all.Find(other => other != chosen && !SayTheSame(chosen, other)) is not { } rival)
        {
            return chosen;
        }

        var message = $"{table.Quote(chosen.Length)} and {table.Quote(rival.Length)} can both be the duration";
        return Doubt.Ask(table.HeaderLine, message, all.Select(one => ColumnOffers.Length(table, one.Length)));
    }

    private OrDoubt<ChosenColumns> OnlyOf(List<TimePair> pairs)
    {
        var best = pairs.FindAll(pair => pair.Rank == pairs[0].Rank);
        var each = best.Select(pair => ColumnOffers.Span(table, pair.Start.Column, pair.End.Column));
        return best is [var only] ? Between(only) : Doubt.Ask(table.HeaderLine, "more than one column can be the start or the end", each);
    }

    private ChosenColumns Between(TimePair pair) => new(-1, $"{table.NameOf(pair.Start.Column)} and {table.NameOf(pair.End.Column)}")
    {
        Start = pair.Start,
        End = pair.End,
        TimeUnit = GivenUnit,
    };

    /// <summary>A column of values, with the times that say when each outage was.</summary>
    private ChosenColumns At(int column)
    {
        if (!request.AreDurations)
        {
            return new(column, table.NameOf(column));
        }

        // If the column's name does not say that it is the duration, any two times may contradict it.
        var (chosen, pairs) = (WithUnit(column), _times.Pairs.FindAll(pair => !IsUnreadable(pair)));
        if (pairs.Count == 0 && !table.IsNamed(column, [.. DurationWords, .. OutageWords])
            && _times.Dated.FindAll(other => other != column) is [var first, var second])
        {
            var pair = new TimePair(new(first), new(second));
            if (!ColumnOffers.AreOneMoment(table, pair.Start, pair.End) || (WithPair(chosen, pair) is { } both && Agrees(both)))
            {
                pairs.Add(pair);
            }
        }

        var timed = pairs.Where(pair => pair.Start.Column != column && pair.End.Column != column)
            .Select(pair => WithPair(chosen, pair)).OfType<ChosenColumns>().ToList();
        return timed.Find(Agrees) ?? timed.FirstOrDefault() ?? WithMoment(chosen);
    }

    /// <summary>The unit may be in an option, in the column's name, or in a column of its own.</summary>
    private ChosenColumns WithUnit(int column)
    {
        var (name, quoted, typed) = (table.NameOf(column), table.Quote(column), table.Choice.Unit);
        var chosen = new ChosenColumns(column, name) { Unit = GivenUnit ?? UnitWord.InName(name) };
        var units = UnitsOf(column);
        if (units is { IsMixed: false } && GivenUnit is null && chosen.Unit is { } inName)
        {
            var both = UnitWord.Alternatives(inName.Name, table.SampleOf(units.Column).First(IsUnit));
            var message = $"the name {quoted} and column {table.Quote(units.Column)} give different units";
            return chosen with { Doubts = [Doubt.Ask(table.HeaderLine, message, both)] };
        }

        if (units is not null && (GivenUnit is null || units.IsMixed))
        {
            return chosen with { UnitColumn = units.Column, Notes = [$"The unit of each row is in column {table.Quote(units.Column)}."] };
        }

        var (source, stated) = units is null || UnitWord.InName(name) is not null
            ? ("its name", UnitWord.InName(name))
            : ($"column {table.Quote(units.Column)}", UnitWord.OfOption(table.SampleOf(units.Column).First(IsUnit)));
        return GivenUnit is null || stated is null || stated == GivenUnit
            ? chosen
            : chosen with { Notes = [$"{quoted} is read as {typed}, as you said, although {source} says {stated.Value.Name}."] };
    }

    private UnitColumn? UnitsOf(int column) =>
        UnitColumn.Find(table, column, IsUnit, table.TimeUnitOf(column) is not null) is { } found
            && table.Has(found.Column, _half, IsUnit) ? found : null;

    private static bool IsUnit(string cell) => UnitWord.TryParse(cell, out _);

    /// <summary>Null if the pair is unreadable. Bare numbers count as times only if some unit makes them match the durations.</summary>
    private ChosenColumns? WithPair(ChosenColumns chosen, TimePair pair)
    {
        chosen = chosen with { Start = pair.Start, End = pair.End };
        if (TimeFinder.ReaderOfSample(table, chosen.Times, null) is null && !_times.HasDates(pair.Start.Column))
        {
            return _usualUnits.Select(unit => chosen with { TimeUnit = unit }).FirstOrDefault(Agrees);
        }

        if (chosen is not { Unit: null, UnitColumn: null } || HasDurationTexts(chosen.Length) || FindUnit(chosen) is not { } found)
        {
            return chosen;
        }

        var note = $"{table.Quote(chosen.Length)} has no unit; it is read as {found.Name}, "
            + $"which agrees with {table.Quote(pair.Start.Column)} and {table.Quote(pair.End.Column)}.";
        return chosen with { Unit = found, Notes = [note] };
    }

    /// <summary>A date alone does not show whether two outages overlap.</summary>
    private ChosenColumns WithMoment(ChosenColumns chosen)
    {
        var moment = _times.Moments().OrderBy(time => _times.SideOf(time.Column) != -1)
            .FirstOrDefault(time => time.Column != chosen.Length && !_times.IsDate(time.Column) && !_times.IsUnreadable(time.Column));
        if (!request.AreOutages || moment is null || TimeFinder.ReaderOfSample(table, [moment], null) is null or { HasNoDates: true })
        {
            return chosen;
        }

        return _times.SideOf(moment.Column) > 0 ? chosen with { End = moment } : chosen with { Start = moment };
    }

    private List<int> NamedLengths() =>
    [
        .. table.Columns.Where(column => !IsOtherTime(column)
            && (table.IsNamed(column, DurationWords) || (table.IsNamed(column, OutageWords) && HasUnit(column)))
            && HasLengths(column) && !IsStartOrEnd(column)),
    ];

    /// <summary>Columns with a unit in their name or their cells.</summary>
    private IEnumerable<int> UnnamedLengths() =>
        table.Columns.Where(column => !IsOtherTime(column) && (HasUnit(column) ? HasLengths(column) : HasDurationTexts(column))
            && !(_times.SideOf(column) != 0 && table.Has(column, LogTable.Most, TimeText.IsTimeOfDay) && !table.IsNamed(column, ["down"])));

    private bool IsUnreadable(TimePair pair) => _times.IsUnreadable(pair.Start.Column) || _times.IsUnreadable(pair.End.Column);

    private bool IsStartOrEnd(int column) => _times.Pairs.Exists(pair => pair.Start.Column == column || pair.End.Column == column);

    private bool IsOtherTime(int column) => table.IsNamed(column, OtherTimeWords) && !table.IsNamed(column, OutageWords);

    private bool HasUnit(int column) => UnitWord.InName(table.Header[column]) is not null;

    private bool HasLengths(int column) => table.Has(column, _half, CellKind.Number, CellKind.Duration);

    private bool HasDurationTexts(int column) => table.Has(column, LogTable.Most, CellKind.Duration);

    private bool IsBareNumber(int column) => table.Has(column, LogTable.Most, CellKind.Number) && !_times.HasDates(column)
        && !table.IsNamed(column, ["id", "status", "state", "code", "count", "number"]);

    private static double LengthIn(LogRows row, ChosenColumns columns) =>
        DurationText.TryParseAny(row[columns.Length], columns.UnitIn(row), out var seconds) ? seconds : double.NaN;

    private bool SayTheSame(ChosenColumns one, ChosenColumns other) => table.OpenSample().All(row =>
    {
        var (first, second) = (LengthIn(row, one), LengthIn(row, other));
        return Period.AreAlike(first, second) || Period.AreAlike(second, first)
            || CellText.IsMissing(row[one.Length]) || CellText.IsMissing(row[other.Length]);
    });

    /// <summary>Whether most durations of the sample are the time from start to end.</summary>
    private bool Agrees(ChosenColumns columns) => Compare(columns) is { Count: > 0 } rows
        && rows.Count(row => Period.AreAlike(row.LengthS, row.SpanS)) >= LogTable.Most * rows.Count;

    /// <summary>The unit in which a typical duration is nearest to the time from start to end; null if none is near.</summary>
    private UnitWord? FindUnit(ChosenColumns columns)
    {
        double[] ratios =
            [.. Compare(columns with { Unit = new("s") }).Select(row => row.SpanS / row.LengthS).Where(double.IsNormal).Order()];
        bool IsWithin(UnitWord unit, double most)
        {
            var off = unit.Seconds / ratios[ratios.Length / 2];
            return Math.Max(off, 1 / off) <= most;
        }

        bool Fits(UnitWord unit) => IsWithin(unit, _roughly) || (IsWithin(unit, _mostOff) && Agrees(columns with { Unit = unit }));
        return ratios.Length == 0 ? null : _usualUnits.Where(Fits).Cast<UnitWord?>().FirstOrDefault();
    }

    /// <summary>The rows of the sample that have a duration, a start and an end.</summary>
    private List<(double LengthS, double SpanS)> Compare(ChosenColumns columns)
    {
        var rows = new List<(double, double)>();
        if (columns is not { Start: { } start, End: { } end }
            || TimeFinder.ReaderOfSample(table, columns.Times, columns.TimeUnit) is not { } times)
        {
            return rows;
        }

        foreach (var row in table.OpenSample())
        {
            var lengthS = LengthIn(row, columns);
            if (lengthS >= 0 && times.TryRead(row, start, end, times.IsDayFirst ?? true, out var ticks) && ticks.End >= ticks.Start)
            {
                var isExact = Period.SpansClockChange(lengthS, ticks.Start, ticks.End) && times.AreLocal;
                rows.Add((lengthS, isExact ? lengthS : Period.SecondsOf(ticks.End - ticks.Start)));
            }
        }

        return rows;
    }
}
