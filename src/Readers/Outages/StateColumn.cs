namespace WalSweep.Readers;

/// <summary>A column that may say whether a host is up. After scanning all rows, it interprets each value or asks the user.</summary>
internal sealed class StateColumn
{
    private const int _mostValues = 50;
    private const int _mostNamed = 6;

    /// <summary>Hosts are up in most checks. With a smaller share of ones, 1 might mean down, as in Nagios.</summary>
    private const double _leastUpShare = 2 / 3.0;

    private static readonly string[] _latestNames = ["latest", "last", "recent", "current", "final"];
    private static readonly string[] _causeNames = ["cause", "reason", "title", "description", "summary", "comment", "note", "notes"];

    private readonly LogTable _table;
    private readonly Dictionary<string, Value> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, Value>.AlternateLookup<ReadOnlySpan<char>> _bySpan;

    /// <summary>Whether 1 means up; null if unknown. At first it comes from the header and the sample alone.</summary>
    private bool? _isOneUp;

    public StateColumn(LogTable table, int column)
    {
        (_table, Column, _bySpan) = (table, column, _values.GetAlternateLookup<ReadOnlySpan<char>>());
        var (isUp, isDown) = (table.IsNamed(column, StateWords.UpNames), table.IsNamed(column, StateWords.DownNames));
        _isOneUp = isUp != isDown ? isUp != table.IsNamed(column, ["not"]) : InferUpFromLatency();
    }

    public static Alternative EveryRow { get; } = new("with every row as an outage", choice => choice with { State = ColumnChoice.None });

    public int Column { get; }

    /// <summary>Whether the cells are error messages, so that an empty one means up and any other down. Set it before any row.</summary>
    public bool IsEmptyUp { get; set; }

    /// <summary>Whether faults are opened and closed by name, so that several can be open at once.</summary>
    public bool HasNestedFaults => _values.Values.All(value => value.Word is StateWord.Opened or StateWord.Closed);

    /// <summary>The values that mean down, in quotes.</summary>
    public string DownValues => Quote(_values.Values.Where(value => value.IsDown));

    /// <summary>A clause that says when a row is down.</summary>
    public string Rule => $"{Name} is {(IsEmptyUp ? "not empty" : DownValues)}";

    public string Values => _values.Count == 0 ? "no values" : Quote(_values.Values);

    public bool HasBothStates => _values.Values.DistinctBy(value => value.IsDown).Count() == 2;

    /// <summary>Higher for a likelier state column: one with a filter, then bits under a name such as "up", then words.</summary>
    public int Rank => (IsNamed, HasBits, HasWords) switch
    {
        (true, _, _) when _table.Choice.Where.Any(filter => _table.Require(filter.Column, "where") == Column) => 5,
        (true, true, _) when IsNamedUpOrDown => 4,
        (true, true, _) => 2,
        (false, true, _) => 0,
        (true, _, true) when HasUpWord => 4,
        (_, _, true) when IsNamed || HasUpWord => 3,
        (_, _, true) => 2,
        (true, _, _) => 1,
        _ => 0,
    };

    /// <summary>Whether its name or its words show which rows are up. Otherwise it may be any flag.</summary>
    public bool ShowsWhatIsUp => HasUpWord || (HasBits && IsNamedUpOrDown);

    /// <summary>A column of causes has only words for faults.</summary>
    private bool HasUpWord => _table.SampleOf(Column).Any(cell => StateWords.Of(cell) is StateWord.Up or StateWord.Closed);

    private bool IsNamed => _table.IsNamed(Column, [.. StateWords.Names, .. StateWords.UpNames, .. StateWords.DownNames]);

    private bool IsNamedUpOrDown => _table.IsNamed(Column, [.. StateWords.UpNames, .. StateWords.DownNames]);

    private bool HasBits => _table.Has(Column, LogTable.Most, StateWords.IsBit);

    private bool HasWords => _table.Has(Column, 0.5, StateWords.IsState);

    private string Name => _table.Quote(Column);

    /// <summary>Whether a row of the sample may say that its host is up.</summary>
    public bool MayBeUp(LogRows row) => StateWords.BitOf(TextIn(row).ToString()) switch
    {
        null => StateWords.Of(TextIn(row).ToString()) == StateWord.Up,
        var bit => _isOneUp is { } isOneUp ? bit == isOneUp : _table.CountValues(Column) > 1,
    };

    public void LookAt(LogRows row)
    {
        var cell = TextIn(row);
        if (_bySpan.TryGetValue(cell, out var value))
        {
            value.Count++;
        }
        else if (_values.Count <= _mostValues && (!CellText.IsMissing(cell) || cell.Equals("unknown", StringComparison.OrdinalIgnoreCase)))
        {
            _bySpan[cell] = new(cell.ToString(), row.LineNumber);
        }
    }

    /// <summary>Whether a row's host is down; null if it has no state. Valid after <see cref="DecideForSeries"/>.</summary>
    public bool? IsDown(LogRows row) => _bySpan.TryGetValue(TextIn(row), out var value) ? value.IsDown : null;

    /// <summary>Decides which values mean down in a series of checks or events.</summary>
    /// <param name="all">The column with the state, or one for each host. Together they show what 1 means.</param>
    /// <param name="down">The values that the user named.</param>
    /// <param name="areChecks">Whether the rows come at regular times, so that most of them say up.</param>
    public static Doubt? DecideForSeries(StateColumn[] all, IReadOnlyList<string> down, bool areChecks)
    {
        var bits = all.SelectMany(state => state._values.Values).Where(value => value.Bit is not null).ToList();
        var areMostOnes = bits.Sum(value => value.Bit == true ? value.Count : 0) >= _leastUpShare * bits.Sum(value => value.Count);

        // A host's name may contain a state word by chance: "online-shop".
        var byName = all.Select(state => state._isOneUp).Distinct().ToList() is [var same] ? same : null;
        var isOneUp = byName ?? (areChecks && areMostOnes ? true : null);
        return all.Select(state => state.Decide(down, isOneUp)).FirstOrDefault(doubt => doubt is not null);
    }

    private Doubt? Decide(IReadOnlyList<string> down, bool? isOneUp)
    {
        if (_values.Count > _mostValues)
        {
            var message = $"column {Name} has more than {_mostValues} different values, too many for states; "
                + $"name the state column with {_table.Choice.Spell("state", "NAME")}";
            throw new LogException(_table.HeaderLine, message, option: "state");
        }

        _isOneUp = isOneUp;
        foreach (var value in _values.Values)
        {
            value.IsDown = down.Count > 0 ? down.Any(text => RowSelection.AreEqual(value.Text, text)) : IsSurelyDown(value);
        }

        var unclear = _values.Values.Where(value => !IsSurelyDown(value) && !IsSurelyUp(value) && value.Word != StateWord.Closed).ToList();
        return down.Count == 0 && unclear.Count > 0 ? AskWhichAreDown(unclear, isSeries: true) : null;
    }

    /// <summary>Objects if a filter takes a state that plainly means up.</summary>
    public Doubt? CheckFilter()
    {
        if (_values.Values.FirstOrDefault(value => value.IsDown && (IsSurelyUp(value) || value.Word == StateWord.Closed)) is not { } up)
        {
            return null;
        }

        Alternative[] both = [new("without that filter", WithoutFilter), AsDown([up])];
        return Doubt.Confirm(up.LineNumber, $"{Quote([up])} in column {Name} is not an outage", both);
    }

    /// <summary>Checks that the rows taken from a log of periods do not mix working and failed hosts.</summary>
    /// <param name="isChosen">Whether the user chose the rows by this column.</param>
    /// <param name="mayBeUp">Whether the values of rows that say "up" are wanted.</param>
    public Doubt? CheckPeriods(bool isChosen, bool mayBeUp)
    {
        var (all, up) = (_values.Values.ToList(), _values.Values.Where(IsSurelyUp).ToList());
        var areCodes = all.TrueForAll(value => value.Bit is not null || double.IsInteger(CellText.NumberOf(value.Text)));
        var down = all.FindAll(IsSurelyDown);
        var isNamed = IsNamed || (_table.IsNamed(Column, StateWords.LooseNames) && (HasWords || areCodes));

        // "Running backup" may be the cause of an outage.
        var areWords = down.Count > 0 && HasWords
            && up.Exists(value => LogTable.Words(value.Text).Count == 1 || !_table.IsNamed(Column, _causeNames));
        if (up.Count > 0 && up.Count < all.Count && (isNamed || areWords) && !(isChosen && mayBeUp))
        {
            // A status page gives each incident its latest state, so the finished ones say "up".
            List<Value>[] sets = [down, [.. all.Except(up)], mayBeUp ? up : []];
            var some = sets.Where(set => set.Count > 0).Select(Only);
            var offers = _table.IsNamed(Column, _latestNames) ? some.Prepend(EveryRow) : some.Append(EveryRow);
            return Doubt.Ask(up[0].LineNumber, $"column {Name} has {Quote(up)}, which is not an outage", offers);
        }

        if (up.Count > 0 && isNamed && !mayBeUp)
        {
            var doubt = $"every row taken has {Quote(up)} in column {Name}, which is not an outage";
            return Doubt.Confirm(up[0].LineNumber, doubt, [EveryRow]);
        }

        // Fractions are severities.
        var unclear = all.FindAll(value => value.Word == StateWord.Unknown && !IsSurelyDown(value) && !IsSurelyUp(value));
        var areStages = all.Exists(value => value.Word is StateWord.Stage or StateWord.Closed);
        var areStates = isNamed && (areCodes || (IsNamed && !areStages) || down.Exists(value => StateWords.IsPlainlyDown(value.Text)))
            && all.Count is > 1 and <= _mostValues && !all.Exists(value => CellText.NumberOf(value.Text) % 1 is > 0 or < 0);
        var hasReduced = (isNamed || down.Count > 0) && all.Count is > 1 and <= _mostValues && !_table.IsNamed(Column, _causeNames)
            && unclear.Exists(value => StateWords.IsReduced(value.Text));
        return !isChosen && (areStates || hasReduced) && unclear.Count > 0 ? AskWhichAreDown(unclear, isSeries: false) : null;
    }

    private static string Quote(IEnumerable<Value> values) =>
        string.Join(", ", values.Take(_mostNamed).Select(value => QuotedText.Of(value.Text)));

    private ReadOnlySpan<char> TextIn(LogRows row) => !IsEmptyUp ? row[Column] : CellText.IsMissing(row[Column]) ? "up" : "down";

    private bool IsSurelyUp(Value value) => value.Bit is { } bit ? bit == _isOneUp : value.Word == StateWord.Up;

    private bool IsSurelyDown(Value value) => value.Bit is { } bit ? !bit == _isOneUp : value.Word is StateWord.Down or StateWord.Opened;

    private Doubt AskWhichAreDown(List<Value> unclear, bool isSeries)
    {
        // In a list of outages, the stages of an incident count as down.
        bool IsStage(Value value) => !isSeries && value.Word is StateWord.Stage or StateWord.Closed;
        var sure = _values.Values.Where(value => IsSurelyDown(value) || IsStage(value)).ToList();
        var hasUp = _values.Values.Any(value => IsSurelyUp(value) || value.Word == StateWord.Closed);
        var sorted = unclear.OrderBy(value => value.Bit).ThenBy(value => value.Count).ToList();

        // Checks need a state that means up.
        var (each, most) = (sorted.Take(_mostNamed).Select(value => new[] { value }), hasUp || !isSeries ? sorted : sorted.SkipLast(1));
        IEnumerable<Value>[] sets = (sure.Count > 0 || hasUp, isSeries) switch
        {
            (true, _) => [[], most, .. each],
            (false, true) => [.. each, most],
            (false, false) => [most, .. each],
        };
        var offers = from set in sets
                     let down = sure.Concat(sorted.Intersect(set)).ToList()
                     where down.Count > 0
                     select isSeries ? AsDown(down) : Only(down);
        return Doubt.Ask(unclear[0].LineNumber, $"cannot tell whether {Quote(unclear)} in column {Name} means down", offers);
    }

    private Alternative AsDown(List<Value> values) =>
        new($"with {Quote(values)} as down", choice => WithoutFilter(choice) with { Down = [.. values.Select(value => value.Text)] });

    private Alternative Only(List<Value> values) => new(
        $"only the rows with {Quote(values)} in column {Name}",
        choice => values.Aggregate(WithoutFilter(choice), (sofar, value) => sofar.With(_table.KeyOf(Column), value.Text)));

    private ColumnChoice WithoutFilter(ColumnChoice choice) =>
        choice with { Where = [.. choice.Where.Where(filter => _table.Require(filter.Column, "where") != Column)] };

    /// <summary>Only a host that is up has a response time. Uptime Kuma's heartbeats show the meaning of their status that way.</summary>
    private bool? InferUpFromLatency()
    {
        foreach (var column in _table.Named("ping", "latency", "response", "rtt"))
        {
            var rows = _table.SampleOf(Column).Select(StateWords.BitOf).Zip(_table.SampleOf(column)).Where(row => row.First is not null)
                .Select(row => (Bit: row.First, HasAnswer: CellText.NumberOf(row.Second) > 0)).Distinct().ToList();
            if (rows.Exists(row => !row.HasAnswer) && rows.Where(row => row.HasAnswer).ToList() is [var answered]
                && rows.Exists(row => row.Bit != answered.Bit))
            {
                return answered.Bit;
            }
        }

        return _table.Has(Column, LogTable.Most, cell => bool.TryParse(cell, out _)) && _table.IsNamed(Column, StateWords.Names)
            ? true
            : null;
    }

    private sealed class Value(string text, int lineNumber)
    {
        public string Text => text;

        /// <summary>Where it first occurs.</summary>
        public int LineNumber => lineNumber;

        public StateWord Word { get; } = StateWords.Of(text);

        public bool? Bit { get; } = StateWords.BitOf(text);

        public long Count { get; set; } = 1;

        public bool IsDown { get; set; }
    }
}
