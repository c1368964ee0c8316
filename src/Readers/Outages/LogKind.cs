namespace WalSweep.Readers;

/// <summary>Finds out whether the rows of an outage log are periods, or checks and events.</summary>
internal sealed class LogKind(LogTable table, ColumnFinder columns, List<StateColumn> states)
{
    private const string _doubt = "cannot tell whether the rows are checks or outages";
    private const TimeColumn? _periods = null;

    private readonly TimeFinder _times = new(table);

    private List<TimeColumn> Dated => [.. _times.Dated.Select(_times.At).Distinct()];

    /// <summary>The time of each check or event; null if the rows are periods.</summary>
    public OrDoubt<TimeColumn?> FindTimeOfSeries()
    {
        var choice = table.Choice;
        if (choice.Time is { } given)
        {
            return !choice.NamesPeriods
                ? _times.At(table.Require(given, "time"))
                : throw new LogException(0, "time is for checks and events, and does not go with column, start or end", option: "time");
        }

        if (choice.NamesPeriods || choice.State == ColumnChoice.None || _times.Pairs.Count > 0)
        {
            return _periods;
        }

        // Rows with a duration need no time.
        var moments = _times.Moments();
        moments.RemoveAll(moment => _times.IsUnreadable(moment.Column) && columns.PossibleLengths().Any());
        if (moments.Count == 0)
        {
            return _periods;
        }

        var used = moments.SelectMany(moment => moment.Columns).Concat(StateFinder.ColumnsOfHosts(table));
        var lengths = table.SampleColumn is null ? columns.PossibleLengths().Except(used).ToList() : [];

        // Error messages such as "timeout" look like states, but none says up.
        var hasOnlyErrors = lengths.Count > 0 && choice.State is null && states.TrueForAll(one => StateFinder.HasErrors(table, one.Column));
        return (hasOnlyErrors ? 0 : states.Count, lengths.Count) switch
        {
            (0, 0) => _periods,
            (0, _) => WithoutStates(moments[0], lengths[0]),
            (_, 0) => WithoutLengths(moments),
            _ => WithStatesAndLengths(moments[0], lengths[0]),
        };
    }

    /// <summary>Outages do not come at regular times. Checks do, and then the duration is the time that a check took.</summary>
    private OrDoubt<TimeColumn?> WithoutStates(TimeColumn time, int length)
    {
        var steps = SampleSteps.Of(table, state: null, time, length);
        if (!steps.AreRegular || steps.AgreeWithDurations)
        {
            return _periods;
        }

        Alternative AsChecks(int state) => ColumnOffers.Time(table, time.Column).And(ColumnOffers.State(table, state));
        var others = table.Columns.Except([.. time.Columns, length]).ToList();
        var likely = others.FindAll(column => StateFinder.HasErrors(table, column)
            || (steps.AreChecks && StateFinder.HasStates(table, column) && table.Repeats(column)));
        if (likely.Count > 0)
        {
            return Doubt.Ask(table.HeaderLine, _doubt, [.. likely.Select(AsChecks), ColumnOffers.Length(table, length)]);
        }

        if (!steps.AreFrequentChecks)
        {
            return _periods;
        }

        var message = $"the rows come at regular times, so they seem to be checks, and {table.Quote(length)} the time that each took. "
            + $"Name the column that says up or down with {table.Choice.Spell("state", "NAME")}, or export it too";
        var possible = others.Except(new HostColumns(table, [.. time.Columns, length]).Columns)
            .Where(column => table.Repeats(column) && table.CountValues(column) <= 4 && !table.HasMeasurements(column));
        return Doubt.Confirm(table.HeaderLine, message, [.. possible.Select(AsChecks), ColumnOffers.Length(table, length)]);
    }

    /// <summary>A second time may be the end of each outage.</summary>
    private OrDoubt<TimeColumn?> WithoutLengths(List<TimeColumn> moments)
    {
        var spans = Dated.Count > 1 ? LikelySpans(moments[0]) : [];
        if (moments is [var only] && spans.Count == 0)
        {
            return SeriesOrPeriods(only);
        }

        var message = spans.Count > 0
            ? _doubt
            : $"{string.Join(" and ", moments.Select(moment => table.Quote(moment.Column)))} can be the time of a check or event";
        var series = moments.Select(moment => ColumnOffers.Time(table, moment.Column));
        return Doubt.Ask(table.HeaderLine, message, [.. spans, .. series, .. spans.Count > 0 ? [] : Periods()]);
    }

    private OrDoubt<TimeColumn?> SeriesOrPeriods(TimeColumn time) => Periods() is [_, ..] periods
        ? Doubt.Ask(table.HeaderLine, _doubt, [ColumnOffers.Time(table, time.Column), .. periods])
        : time;

    /// <summary>The readings from a start to an end that are offered before those as checks or events.</summary>
    private List<Alternative> LikelySpans(TimeColumn time)
    {
        var steps = SampleSteps.Of(table, states[0], time, null);
        if (!states[0].ShowsWhatIsUp && !steps.AreChecks)
        {
            // A column that never says "up" may be no state at all.
            return [.. ColumnOffers.Spans(table, Dated).Select(span => span.And(StateColumn.EveryRow))];
        }

        var areStatesClear =
            table.Choice.Down.Count > 0 || table.Has(states[0].Column, 1, cell => StateWords.IsState(cell) || StateWords.IsBit(cell));
        var isPlainSeries = areStatesClear && (steps.Alternate || (steps.AreChecks && steps.RepeatUp));
        return isPlainSeries ? [] : Periods();
    }

    private List<Alternative> Periods() => [.. ColumnOffers.Periods(table, Dated).Take(Doubt.MostColumns)];

    /// <summary>Rows with a duration may still be checks or events. It may be the time that a check took, or a delay.</summary>
    private OrDoubt<TimeColumn?> WithStatesAndLengths(TimeColumn time, int length)
    {
        var steps = SampleSteps.Of(table, states[0], time, length);
        if (steps.AgreeWithDurations || !(steps.RepeatUp || steps.Alternate || steps.AreFrequentChecks))
        {
            return steps.RepeatUp ? SeriesOrPeriods(time) : _periods;
        }

        var measuresSomethingElse = !table.IsNamed(length, [.. ColumnFinder.DurationWords, .. ColumnFinder.OutageWords])
            && table.TimeUnitOf(length) is not null && table.WordsOf(length).Count > 1;
        if (measuresSomethingElse && !steps.AreFrequentChecks && table.Choice.Where.Count == 0)
        {
            return SeriesOrPeriods(time);
        }

        Alternative[] all = [ColumnOffers.Time(table, time.Column), ColumnOffers.Length(table, length), .. Periods()];
        return Doubt.Ask(table.HeaderLine, _doubt, all);
    }
}
