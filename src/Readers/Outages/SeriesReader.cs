namespace WalSweep.Readers;

/// <summary>
/// Reads a log in which each row has a time and a state: checks, or events. An outage lasts from the first row that says down
/// to the next that says up. Rows may be in any order.
/// </summary>
/// <remarks><paramref name="states"/> is the column with the state, or one for each host.</remarks>
internal sealed class SeriesReader(
    LogTable table, LogRequest request, TimeColumn time, StateColumn[] states, List<string> down, RowSelection selection)
{
    private readonly TimeReader _times = new(table, [time], UnitWord.OfOption(table.Choice.Unit));
    private readonly HostColumns _hosts = new(table, [.. time.Columns, .. states.Select(state => state.Column)]);
    private readonly RowRemarks _remarks = new(table);
    private readonly List<Doubt> _doubts = [];

    /// <summary>One for each source and state column; null if it has no rows.</summary>
    private readonly List<StateTrack?> _tracks = [];
    private long _rowCount;
    private bool _areChecks;

    private int[] Needed => [.. time.Columns.Union(states.Select(state => state.Column)).Union(selection.Columns).Union(_hosts.Columns)];

    private bool HasOnlyFailures => !Array.Exists(states, state => state.HasBothStates) && states[0].DownValues.Length > 0;

    private string Name => table.NameOf(time.Column);

    /// <summary>Reads all rows. <paramref name="candidates"/> are the columns that may have the state.</summary>
    public static OrDoubt<SeriesReader> Read(LogTable table, LogRequest request, TimeColumn time, List<StateColumn> candidates)
    {
        candidates = candidates.FindAll(state => !time.Columns.Contains(state.Column));
        if (!ChooseStates(table, time, candidates).TryGet(out var states, out var doubt))
        {
            return doubt;
        }

        // A filter on the state defines what is down. Dropping the other rows would leave outages without an end.
        var choice = table.Choice;
        var onState = choice.Where.Where(filter => states is [var state] && table.Require(filter.Column, "where") == state.Column).ToList();
        if (onState.Exists(filter => filter.Operator != RowFilter.Equal))
        {
            var message =
                $"the rows are checks or events, so all states are needed; replace the filter on {table.Quote(states[0].Column)} "
                + $"by the states that mean down, with {choice.Spell("down", "STATE")}";
            throw new LogException(0, message, option: "where");
        }

        if (!RowSelection.Of(table, choice.Where.Except(onState), UnitWord.OfOption(choice.Unit)).TryGet(out var selection, out doubt))
        {
            return doubt;
        }

        var reader = new SeriesReader(table, request, time, states, [.. choice.Down, .. onState.Select(one => one.Text.Trim())], selection);
        reader.Survey();
        doubt = reader.DecideOnStates() ?? reader.FinishTimes() ?? reader.CheckUnusedColumns() ?? reader.ReadRows() ?? reader.PutInOrder();
        return doubt is null ? reader : doubt;
    }

    /// <param name="gaps">What a gap in the checks counts as. By default, the state before it lasts.</param>
    /// <param name="checkEvery">The time between checks; null to guess it.</param>
    public OrDoubt<ObservedValues> Outages(string? gaps, string? checkEvery)
    {
        var tracks = _tracks.OfType<StateTrack>().ToList();
        var found = new TrackFindings(tracks.Max(track => (long?)track.LastTicks) ?? 0, table.Choice, HasOnlyFailures);
        var given = ColumnChoice.ParseInterval(checkEvery);
        var log = given > 0 ? new LogStep(given, given, IsGiven: true) : StateTrack.StepOfLog(tracks, HasOnlyFailures);

        if (HasOnlyFailures && (gaps is null || (log.Step == 0 && gaps == ColumnChoice.AsUp)))
        {
            return AskForEnds(log);
        }

        if (gaps == ColumnChoice.AsUp && log.RetryPeriod > 0)
        {
            Alternative[] both = [Every(log.Step, "an outage"), Every(log.RetryPeriod, "one check and its retries")];
            return Doubt.Ask(0, "the failed checks come in groups, and each may be an outage or one check with its retries", both);
        }

        tracks.ForEach(track => track.FindOutages(found, gaps, log));
        if ((found.MixedAt is { } mixed ? AskForHosts(mixed) : found.AskForLastEnd()) is { } doubt)
        {
            return doubt;
        }

        var outages = Period.Join(found.Outages, outage => outage.Host).OrderBy(outage => outage.StartTicks).ToList();
        string[] notes =
        [
            Rule(), .. DescribeStep(log), .. _remarks.AccountFor(request, _rowCount - _remarks.LeftOut),
            .. Period.DescribeJoined(outages, "outages", _hosts.Names), .. found.Notes(_times, gaps), .. _remarks.Notes,
        ];
        var first = outages.Take(ObservedValues.Shown).Select(outage => new ObservedValue(_times.Spell(outage.StartTicks), outage.LengthS));
        var choice = table.Choice with { Time = table.KeyOf(time.Column), Gaps = gaps, CheckEvery = checkEvery };
        var changes = choice.Zone is null && _times.AreLocal ? Period.ClockChanges(outages) : [];
        var sources = outages.Exists(outage => outage.Pieces > 1) ? _hosts.DoubtsOnServices() : [];
        return new ObservedValues(outages.ConvertAll(outage => outage.LengthS), Name, choice, notes, [.. first])
        {
            Doubts = [.. changes, .. found.Doubts(_times, choice), .. _doubts, .. sources],
            Source = table.Naming([.. states.Take(1).Select(state => state.Column).Prepend(time.Column)]),
            Periods = outages,
            ReplicaOf = host => (_hosts.ReplicaOf(host / states.Length) * states.Length) + (host % states.Length),
            LinesOf = index => outages[index].LinesText,
        };
    }

    private static Alternative Every(long ticks, string group)
    {
        var step = LogStep.Rounded(ticks);
        var typed = step.Replace(" ", "", StringComparison.Ordinal);
        return new($"with a check every {step}, and each group as {group}", choice => choice with { CheckEvery = typed });
    }

    private static OrDoubt<StateColumn[]> ChooseStates(LogTable table, TimeColumn time, List<StateColumn> candidates)
    {
        var best = candidates.FindAll(state => state.Rank == candidates[0].Rank);

        // A column "up" beside a column "planned" is one host.
        string[] plain = ["is", .. StateWords.Names, .. StateWords.LooseNames, .. StateWords.UpNames, .. StateWords.DownNames];
        if (StateFinder.ColumnsOfHosts(table).Count > 1 && (best.Count > 1 || table.WordsOf(best[0].Column).Except(plain).Any()))
        {
            return candidates.OrderBy(state => state.Column).ToArray();
        }

        const string Message = "cannot tell which column says up or down";
        var others = table.AllColumns.Except(time.Columns).Where(table.Repeats);
        return best.Count switch
        {
            0 => Doubt.Confirm(table.HeaderLine, Message, others.Select(column => ColumnOffers.State(table, column))),
            1 => best.ToArray(),
            _ => Doubt.Ask(table.HeaderLine, Message, best.Select(state => ColumnOffers.State(table, state.Column))),
        };
    }

    private string Rule()
    {
        var state = states is [var only] ? only.Rule : $"one of {states.Length} columns says down";
        var hosts = _hosts.Names.Length > 0 ? $", for each {_hosts.Names}" : "";
        var rule = $"The rows are checks or events, timed by {table.Quote(time.Column)}. "
            + $"An outage lasts from the first row in which {state} to the next that is up{hosts}.";
        if (_times.RelativeUnit is { } unit)
        {
            return $"{rule} The times count from the start of the trace, in {unit.Name}.";
        }

        return table.Choice.Zone is not null && _times.AreLocal ? $"{rule} The times below are in UTC." : rule;
    }

    private void Survey()
    {
        if (states is [var only] && down.Count == 0 && StateFinder.HasErrors(table, only.Column))
        {
            only.IsEmptyUp = table.Choice.State is not null || SampleSteps.Of(table, only, time, null).AreRegular;
        }

        foreach (var row in table.Open(Needed))
        {
            if (WhyLeftOut(row) is not null)
            {
                continue;
            }

            _times.LookAt(row);
            foreach (var state in states)
            {
                state.LookAt(row);
            }
        }

        selection.RequireSome();
    }

    private Doubt? DecideOnStates()
    {
        _areChecks = table.SampleColumn is not null || SampleSteps.Of(table, states[0], time, null).AreRegular;
        var doubt = StateColumn.DecideForSeries(states, down, _areChecks);
        if (doubt is null && table.Choice.Down.Count == 0 && down.Count > 0)
        {
            doubt = states[0].CheckFilter();
        }

        if (doubt is not null || Array.Exists(states, state => state.HasBothStates) || HasOnlyFailures || table.Choice.Gaps is not null)
        {
            return doubt;
        }

        var found = $"no row is down, so there are no outages in it; column {table.Quote(states[0].Column)} has {states[0].Values}";
        return Doubt.Refuse(0, $"the rows are checks or events, and {found}", "");
    }

    /// <summary>A log of failed checks never has a row that is up. Its outages end where the checks pause.</summary>
    private Doubt AskForEnds(LogStep log)
    {
        var message = $"the rows are checks or events, and every row is down ({states[0].DownValues}), so no outage has an end";
        var hint = $"Give the interval with {table.Choice.Spell("check-every", "TIME")}, or export the rows that are up too.";
        return log.Step > 0
            ? Doubt.Confirm(0, message, [Alternative.Gaps(ColumnChoice.AsUp, "as a list of only the failed checks")])
            : Doubt.Refuse(0, $"{message}. Their times do not show how often the checks run. {hint}", "");
    }

    /// <summary>The step decides where an outage ends, so the user must see it.</summary>
    private IEnumerable<string> DescribeStep(LogStep log)
    {
        if (HasOnlyFailures && log is { Step: > 0, IsGiven: false })
        {
            var retries = log.Step > log.UsualPause ? $" Rows that are {LogStep.Rounded(log.UsualPause)} apart count as retries." : "";
            yield return $"The log has only failed checks. Checks run every {LogStep.Rounded(log.Step)}.{retries}";
        }
    }

    private Doubt? FinishTimes()
    {
        const string NoDates = "the checks or events have times of day but no dates; export them with their dates";
        return _times.Finish() ?? (_times.HasNoDates ? Doubt.Refuse(0, NoDates, Name) : null);
    }

    /// <summary>An unused column may name the host if its values take turns, or have orderly series, or explain a flapping state.</summary>
    private Doubt? CheckUnusedColumns()
    {
        SampleSteps StepsBy(int? column) => SampleSteps.Of(table, states[0], time, null, column);
        var merged = StepsBy(null);
        bool MayNameHost(int column)
        {
            // A column that only mirrors the state leaves no changes.
            var (apart, hasFewValues) = (StepsBy(column), 3 * table.CountValues(column) <= table.SampleCount);
            var keepsChanges = apart.Changes > 0 || merged.Changes == 0;
            return apart.AreOrderly || (keepsChanges && (table.TakesTurns(column) || (hasFewValues && apart.Changes < merged.Changes)));
        }

        var splitting = _hosts.Unused().Except(selection.Columns).Where(MayNameHost).ToList();
        if (splitting.Count > 0 && table.Choice.Host.Count == 0)
        {
            return _hosts.Question(splitting);
        }

        // Hosts that the user has named are doubted only on strong evidence.
        _doubts.AddRange(merged.AreOrderly ? [] : _hosts.DoubtsOn(splitting));
        return null;
    }

    /// <summary>Fast path: a row whose time starts with a digit is neither a header nor a total.</summary>
    private string? WhyLeftOut(LogRows row) =>
        (row[time.Column] is [>= '0' and <= '9', ..] ? null : selection.WhyNoData(row)) ?? selection.WhyFiltered(row)
        ?? (_hosts.LacksHost(row) && StateWords.MayBeMarker(row[states[0].Column].ToString()) ? "a marker without a host" : null);

    private Doubt? ReadRows()
    {
        if (_times.IsDayFirst is not { } isDayFirst)
        {
            return TimeReader.AskForOrder(0);
        }

        var last = Needed.Max();
        foreach (var row in table.Open(Needed))
        {
            _rowCount++;
            if (WhyLeftOut(row) is { } reason)
            {
                _remarks.LeaveOut(row.LineNumber, reason);
            }
            else if (_remarks.Admit(row, last) && ReadTime(row, isDayFirst) is { } ticks && Add(row, ticks) is { } doubt)
            {
                return doubt;
            }
        }

        _remarks.ThrowIfRefused();
        return null;
    }

    private Doubt? PutInOrder() =>
        StateTrack.PutInOrder([.. _tracks.OfType<StateTrack>()], _times.AreLocal, LocalTimes.Find(table.Choice.Zone));

    private Doubt AskForHosts(long mixedTicks)
    {
        var message =
            $"many rows say both up and down at the same time, such as {_times.Spell(mixedTicks)}, so they are about several hosts";
        var others = table.AllColumns.Except(Needed).Where(column => table.Repeats(column) && !table.HasMeasurements(column));
        return table.Choice.Host.Count > 0
            ? Doubt.RuleOut(message)
            : Doubt.Confirm(0, message, others.Select(column => ColumnOffers.Hosts(table, [.. _hosts.Columns, column])));
    }

    private long? ReadTime(LogRows row, bool isDayFirst)
    {
        if (_times.TryRead(row, time, isDayFirst, out var ticks))
        {
            return ticks;
        }

        var hasNoState = Array.TrueForAll(states, state => state.IsDown(row) is null);
        if (hasNoState || time.IsMissingIn(row))
        {
            _remarks.LeaveOutIncomplete(row, "no time", isHarmless: hasNoState && _areChecks && !table.HasTotals);
        }
        else
        {
            _remarks.Refuse(row, Name, $"expected a time such as {_times.Example}", QuotedText.Of(time.TextIn(row)));
        }

        return null;
    }

    private Doubt? Add(LogRows row, long ticks)
    {
        var first = _hosts.SourceOf(row) * states.Length;
        while (_tracks.Count < first + states.Length)
        {
            _tracks.Add(null);
        }

        for (var index = 0; index < states.Length; index++)
        {
            if (states[index].IsDown(row) is not { } isDown)
            {
                if (states.Length == 1)
                {
                    _remarks.LeaveOut(row.LineNumber, "no state");
                }

                // A check without a result is a gap in the checks. An event without its state may have begun an outage.
                var isCutOff = table.HasTotals && row.Count <= states[index].Column;
                if (isCutOff || (!_areChecks && states is [var only] && CellText.IsMissing(row[only.Column])))
                {
                    table.Choice.RefuseUnread(row.LineNumber, "this row has no state, and may be the start of an outage");
                }

                continue;
            }

            if (_tracks[first + index] is null)
            {
                var countsFaults = states[index].HasNestedFaults && table.Choice.Repeats != ColumnChoice.Skip;
                _tracks[first + index] = new((_hosts.HostOf(row) * states.Length) + index, countsFaults);
                if (_hosts.IsUnclear)
                {
                    return _hosts.Question();
                }
            }

            _tracks[first + index]!.Add(ticks, isDown, row.LineNumber);
        }

        return null;
    }
}
