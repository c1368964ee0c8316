namespace WalSweep.Readers;

/// <summary>
/// Reads a log whose rows each have a value, or a start and an end. It scans for states and formats, reads the rows, and joins those of
/// one outage.
/// </summary>
internal sealed class PeriodReader
{
    /// <summary>If more than this share of rows begin exactly where another ends, it is no coincidence.</summary>
    private const double _mostTouching = 0.2;

    private readonly LogTable _table;
    private readonly LogRequest _request;
    private readonly ChosenColumns _columns;
    private readonly List<StateColumn> _states;
    private readonly RowSelection _selection;
    private readonly HostColumns? _hosts;
    private readonly PeriodCells _cells;
    private readonly int[] _needed;
    private readonly RowRemarks _remarks;
    private readonly RowRepairs _repairs;

    /// <summary>Ongoing outages have no length until all rows are read.</summary>
    private readonly List<Period> _periods = [], _ongoing = [];
    private readonly Dictionary<int, string> _firstTexts = [];
    private int _withoutDuration;

    private PeriodReader(LogTable table, LogRequest request, ChosenColumns columns, List<StateColumn> states, RowSelection selection)
    {
        (_table, _request, _columns, _states, _selection) = (table, request, columns, states, selection);
        int[] used = [.. columns.All, .. states.Where(state => state.Rank > 0).Select(state => state.Column)];
        _hosts = request.AreOutages && columns.Times.Count > 0 ? new(table, used, arePeriods: !columns.AreUptimes) : null;
        (_cells, _remarks) = (new(table, request, columns), new(table));

        // In a large JSON or Parquet file, every column that is read takes time.
        var more = table.AllColumns.Where(column => table.HasTotals || table.SampleCount < TableHead.SampleRows).Where(table.MayHaveWords);
        _needed = [.. used.Union(states.Select(state => state.Column)).Union(selection.Columns).Union(_hosts?.Columns ?? []).Union(more)];
        _repairs = new(table, columns, _needed, _remarks);
    }

    public static OrDoubt<ObservedValues> Read(LogTable table, LogRequest request, ColumnFinder finder, List<StateColumn> candidates)
    {
        if (request.AreOutages)
        {
            NestedListCheck.CheckPeriods(table, request);
        }

        if (!finder.Find().TryGet(out var columns, out var doubt))
        {
            return doubt;
        }

        var (states, choice) = (candidates.FindAll(state => !columns.All.Contains(state.Column)), table.Choice);
        if (choice.Down.Count > 0 && states.Count == 0)
        {
            throw new LogException(0, $"no column has states; name one with {choice.Spell("state", "NAME")}", option: "down");
        }

        var down = choice.Down.Select(text => new RowFilter(table.KeyOf(states[0].Column), RowFilter.Equal, text));
        return RowSelection.Of(table, choice.Where.Concat(down), finder.GivenUnit).Then(selection =>
        {
            var reader = new PeriodReader(table, request, columns, states, selection);
            return reader.Survey() ?? reader.ReadRows() ?? reader.Join().Then<ObservedValues>(outages => reader.Describe(outages));
        });
    }

    private static List<Period> Gaps(List<Period> uptimes)
    {
        var sorted = uptimes.OrderBy(period => period.Host).ThenBy(period => period.StartTicks).ToList();
        return [.. from pair in sorted.Zip(sorted.Skip(1))
                   where pair.First.Host == pair.Second.Host
                   select new Period(Period.SecondsOf(pair.Second.StartTicks - pair.First.EndTicks), pair.First.Order)
                   {
                       Lines = (pair.First.Lines.Last, pair.Second.Lines.First),
                   }];
    }

    private Doubt? Survey()
    {
        foreach (var row in _table.Open(_needed))
        {
            _selection.LookAt(row);
            if (_selection.IsHeader(row))
            {
                continue;
            }

            var isTotal = _selection.IsTotal(row);
            _cells.LookAt(row, isTotal);
            if (!isTotal && _selection.WhyFiltered(row) is null)
            {
                foreach (var state in _states)
                {
                    state.LookAt(row);
                }
            }
        }

        _selection.RequireSome();

        // In some logs the row that says "up again" has the downtime.
        var mayBeUp = !_request.AreOutages || (!_columns.AreTimes && _table.IsNamed(_columns.Length, ColumnFinder.OutageWords));
        var doubts = _states.Skip(_table.Choice.Down.Count > 0 ? 1 : 0)
            .Select(state => state.CheckPeriods(isChosen: _selection.Columns.Contains(state.Column), mayBeUp));
        return doubts.FirstOrDefault(doubt => doubt is not null) ?? _cells.Finish();
    }

    private Doubt? ReadRows()
    {
        var last = _needed.Max();
        foreach (var row in _table.Open(_needed))
        {
            if (!IsLeftOut(row) && _remarks.Admit(row, last) && Read(row) is { } doubt)
            {
                return doubt;
            }
        }

        _remarks.ThrowIfRefused();
        _repairs.RemoveTotals(_periods);
        return _ongoing.Count == 0 ? null : EndOngoing();
    }

    private bool IsLeftOut(LogRows row)
    {
        if (_selection.WhyNoData(row) is { } reason)
        {
            _remarks.LeaveOut(row.LineNumber, reason);
            return true;
        }

        if ((_table.Choice.Down.Count > 0 && !IsDown(row) ? "not down" : _selection.WhyFiltered(row)) is not { } filter)
        {
            return false;
        }

        _remarks.LeaveOut(row.LineNumber, filter);
        if (_repairs.WantsFilteredRows && _cells.TryReadValue(row, out var value))
        {
            _repairs.AddToTotals(row, value, period: -1);
        }

        return true;
    }

    private bool IsDown(LogRows row) => _table.Choice.Down.Any(text => RowSelection.AreEqual(row[_states[0].Column], text));

    private Doubt? Read(LogRows row)
    {
        // A short row that ends before its value merely lacks it. Any other may lack a separator.
        if (_table.HasTotals && row.Count < _table.Width && row.Count > _cells.LastColumn)
        {
            _remarks.RefuseWidth(row);
            return null;
        }

        var hasValue = _cells.HasValue(row);
        if (!hasValue && !_cells.HasStartAndEnd(row))
        {
            SetAside(row);
            return null;
        }

        if (!(hasValue ? _cells.ReadValue(row, _remarks) : _cells.ReadSpan(row, _remarks)).TryGet(out var read, out var doubt))
        {
            return doubt;
        }

        if (read is { LengthS: < 0 } reversed)
        {
            read = _repairs.Swapped(reversed, row.LineNumber);
        }

        if (read is { } period && !(period.Host < 0 && _repairs.IsSkippedRepeat(row, _request.AreOutages)))
        {
            _withoutDuration += hasValue || _columns.AreTimes ? 0 : 1;
            Add(row, period);
        }

        return null;
    }

    /// <summary>A row with a start but no end and no value may be an outage that still goes on.</summary>
    private void SetAside(LogRows row)
    {
        if (_request.AreOutages && !_columns.AreUptimes && _cells.StartOf(row) is { } start)
        {
            _ongoing.Add(Placed(row, new Period(0, 0) { Host = 0, StartTicks = start }));
            LogReader.RequireRoom(_ongoing.Count);
        }
        else
        {
            _remarks.LeaveOutIncomplete(row, WhyIncomplete);
        }
    }

    private string WhyIncomplete => _columns.AreTimes ? "a time is missing" : "no value";

    private void Add(LogRows row, Period period)
    {
        _repairs.AddToTotals(row, period.LengthS, _periods.Count);
        if (_firstTexts.Count < TableHead.SampleRows)
        {
            _firstTexts[_periods.Count] = _cells.TextOf(row);
        }

        _periods.Add(Placed(row, period) with { Order = _periods.Count });
        LogReader.RequireRoom(_periods.Count);
    }

    private Period Placed(LogRows row, Period period)
    {
        var (host, source) = _hosts is not null && period.Host == 0 ? (_hosts.HostOf(row), _hosts.SourceOf(row)) : (-1, -1);
        return period with { Host = host, Source = source, Lines = (row.LineNumber, row.LineNumber) };
    }

    private Doubt? EndOngoing()
    {
        var last = Math.Max(_ongoing.Max(period => period.StartTicks), _periods.Select(period => period.EndTicks).DefaultIfEmpty().Max());
        foreach (var period in _ongoing)
        {
            if (_table.Choice.Ongoing == ColumnChoice.Keep && period.StartTicks < last)
            {
                var order = _periods.Count == 0 ? 0 : _periods[^1].Order + 1;
                _periods.Add(period with { LengthS = Period.SecondsOf(last - period.StartTicks), EndTicks = last, Order = order });
            }
            else
            {
                _repairs.LeaveOutOngoing(period.Lines.First, WhyIncomplete);
            }
        }

        var atEnd = _ongoing.FindAll(period => period.StartTicks == last);
        return atEnd is [] ? null : RowRepairs.AskForLastEnd(atEnd[0].Lines.First, _table.Choice.Ongoing, atEnd.Count < _ongoing.Count);
    }

    private OrDoubt<List<Period>> Join()
    {
        if (_hosts is null)
        {
            return _periods;
        }

        var ofSources = _hosts.IsUnclear ? Period.Join([.. _periods], period => period.Source).Count : 0;
        var joined = Period.Join(_periods, period => period.Host);
        if (_columns.AreUptimes)
        {
            return Gaps(joined);
        }

        if (_hosts.IsUnclear && ofSources != joined.Count)
        {
            return _hosts.Question();
        }

        if (_hosts.HasRowIds)
        {
            var timed = joined.FindAll(period => period.Host >= 0 && period.EndTicks > period.StartTicks);
            var ends = timed.Select(period => period.EndTicks).ToHashSet();
            if (timed.Count(period => ends.Contains(period.StartTicks)) > _mostTouching * timed.Count)
            {
                return _hosts.QuestionOnIds();
            }
        }

        return joined;
    }

    private ObservedValues Describe(List<Period> outages)
    {
        var choice = _table.Choice with { Unit = _cells.UsedUnit?.Name ?? _table.Choice.Unit };
        choice = _columns.AreTimes
            ? choice with { Column = null, Start = _table.KeyOf(_columns.Start!.Column), End = _table.KeyOf(_columns.End!.Column) }
            : choice with { Column = _table.KeyOf(_columns.Length), Start = null, End = null };
        string[] notes =
        [
            .. _columns.Notes, .. NotesOnColumns(), .. _cells.Notes, .. _remarks.AccountFor(_request, _periods.Sum(one => one.Pieces)),
            .. Period.DescribeJoined(outages, "rows", _hosts?.Names ?? ""), .. _remarks.Notes,
        ];
        var first = outages.Take(ObservedValues.Shown).Select(outage => new ObservedValue(SourceOf(outage), outage.LengthS));

        // An unused column may keep apart the rows that were joined.
        var areJoined = outages.Exists(outage => outage.Pieces > 1);
        var hosts = areJoined && choice.Host.Count == 0 ? _hosts!.DoubtsOn([.. _hosts.Unused().Except(_selection.Columns)]) : [];
        int[] read = _columns.AreTimes ? [_columns.Start!.Column, _columns.End!.Column] : [_columns.Length];
        return new(outages.ConvertAll(outage => outage.LengthS), _columns.Name, choice, notes, [.. first])
        {
            Doubts = [.. _columns.Doubts, .. _repairs.Doubts, .. _cells.DoubtsOn(outages), .. hosts],
            Source = _table.Naming(read),
            Periods = outages,
            ReplicaOf = host => _hosts!.ReplicaOf(host),
            LinesOf = index => outages[index].LinesText,
        };
    }

    private IEnumerable<string> NotesOnColumns()
    {
        string Span() => $"from {_table.Quote(_columns.Start!.Column)} to {_table.Quote(_columns.End!.Column)}";
        if (!_columns.AreUptimes && (_columns.IsGuess || !_request.WarnsOfNotes))
        {
            var values = _request.AreDurations ? "durations" : "values";
            yield return _columns.AreTimes
                ? $"An outage lasts {Span()}."
                : $"The {values} are those of column {_table.Quote(_columns.Length)}.";
        }

        if (_withoutDuration > 0)
        {
            var rows = _withoutDuration == 1 ? "row has no duration, so it lasts" : "rows have no duration, so they last";
            yield return FormattableString.Invariant($"{_withoutDuration:N0} {rows} {Span()}.");
        }
    }

    private string SourceOf(Period outage) => outage switch
    {
        _ when _columns.AreUptimes => $"the gap after line {outage.Lines.First}",
        { Pieces: > 1 } => FormattableString.Invariant($"{outage.Pieces:N0} rows from line {outage.Lines.First}"),
        _ => _firstTexts.GetValueOrDefault(outage.Order, outage.LinesText),
    };
}
