namespace WalSweep.Readers;

/// <summary>
/// The parts of a reading that options have settled; the file must give evidence for the rest. Columns are named, or numbered from 1.
/// </summary>
internal sealed record ColumnChoice
{
    /// <summary>In place of a column: the file has no such column.</summary>
    public const string None = "none";

    public const string DayFirst = "day-first", MonthFirst = "month-first", Point = "point", Comma = "comma", Keep = "keep", Skip = "skip";
    public const string Idle = "idle", Held = "held", AsUp = "up", AsDown = "down", Spread = "spread", Swap = "swap", Refuse = "refuse";

    /// <summary>The sheet of a workbook, or the list in a JSON file.</summary>
    public string? Sheet { get; init; }

    /// <summary>The column with the values.</summary>
    public string? Column { get; init; }

    /// <summary>What the values of a write history are, such as "counter".</summary>
    public string? Are { get; init; }

    /// <summary>The unit of its bare numbers, or of an outage log's times that count from the start of a trace.</summary>
    public string? Unit { get; init; }

    /// <summary>In a list of volumes, the column with the write rates.</summary>
    public string? Rate { get; init; }

    public string? RateUnit { get; init; }

    /// <summary>The outage's start column. Used with <see cref="End"/> instead of <see cref="Column"/>.</summary>
    public string? Start { get; init; }

    public string? End { get; init; }

    /// <summary>The column with the time of each check, event or sample.</summary>
    public string? Time { get; init; }

    /// <summary>The unit of a write history's times that count from its start.</summary>
    public string? TimeUnit { get; init; }

    /// <summary>The zone of times that name none, such as Europe/Berlin.</summary>
    public string? Zone { get; init; }

    /// <summary><see cref="DayFirst"/> or <see cref="MonthFirst"/>.</summary>
    public string? Dates { get; init; }

    /// <summary><see cref="Point"/> or <see cref="Comma"/>.</summary>
    public string? Decimal { get; init; }

    /// <summary>Whether to <see cref="Keep"/> or <see cref="Skip"/> rows that are the sum of others.</summary>
    public string? Totals { get; init; }

    /// <summary>Whether to <see cref="Keep"/> or <see cref="Skip"/> rows that repeat another.</summary>
    public string? Repeats { get; init; }

    /// <summary>
    /// What a gap between rows counts as: <see cref="Idle"/>, <see cref="Held"/> or <see cref="Skip"/> among writes;
    /// <see cref="AsUp"/>, <see cref="AsDown"/> or <see cref="Held"/> among checks.
    /// </summary>
    public string? Gaps { get; init; }

    /// <summary>The state after rows of one time in an unknown order: <see cref="AsUp"/>, <see cref="AsDown"/> or as before.</summary>
    public string? Ties { get; init; }

    /// <summary>The time between checks, such as 60s.</summary>
    public string? CheckEvery { get; init; }

    /// <summary>Whether to <see cref="Keep"/> or <see cref="Skip"/> the rows in which a counter jumps and comes back.</summary>
    public string? Jumps { get; init; }

    /// <summary>Whether to <see cref="Keep"/> the steps of a rounded counter, or <see cref="Spread"/> them over time.</summary>
    public string? Rounding { get; init; }

    /// <summary>The column that says how much time each row of a write history covers.</summary>
    public string? Interval { get; init; }

    /// <summary>Whether to <see cref="Keep"/> or <see cref="Skip"/> outages without an end.</summary>
    public string? Ongoing { get; init; }

    /// <summary>Whether to <see cref="Skip"/> rows that end before they start, or <see cref="Swap"/> their times.</summary>
    public string? Reversed { get; init; }

    /// <summary>Whether to <see cref="Keep"/> or <see cref="Skip"/> the snapshots and partitions in a list of volumes.</summary>
    public string? Nested { get; init; }

    /// <summary>Whether to <see cref="Skip"/> the fields beyond the header, or <see cref="Refuse"/> their rows.</summary>
    public string? Extra { get; init; }

    /// <summary>Whether to <see cref="Skip"/> data that are damaged or cannot be read, or to <see cref="Refuse"/> the file.</summary>
    public string? Unread { get; init; }

    /// <summary>The size of a WAL segment. It comes from the cluster, so it is none of the <see cref="Options"/>.</summary>
    public double SegmentBytes { get; init; } = 16 << 20;

    /// <summary>The column that says whether the host is up.</summary>
    public string? State { get; init; }

    /// <summary>The states that mean down. All others then mean up.</summary>
    public IReadOnlyList<string> Down { get; init; } = [];

    /// <summary>The columns that tell hosts apart.</summary>
    public IReadOnlyList<string> Host { get; init; } = [];

    /// <summary>A row must pass all filters, but equality filters on one column are alternatives.</summary>
    public IReadOnlyList<RowFilter> Where { get; init; } = [];

    /// <summary>Spells an option and its value for a message, as the user would type them on the command line or in a config.</summary>
    public Func<string, string, string> Spell { get; init; } = (option, value) => $"{option} {value}";

    /// <summary>All columns that were named.</summary>
    public IReadOnlyList<string> Names =>
    [
        .. new[] { Column, Start, End, Time }.Concat(Host.Concat([State, Rate, Interval]).Where(name => name != None)).OfType<string>(),
        .. Where.Select(filter => filter.Column),
    ];

    /// <summary>The options that make this choice. One with several values is repeated.</summary>
    public IEnumerable<(string Name, string Value)> Options =>
        from option in (IEnumerable<(string Name, string? Value)>)
        [
            ("sheet", Sheet), ("column", Column), ("are", Are), ("start", Start), ("end", End), ("time", Time), ("unit", Unit),
            ("time-unit", TimeUnit), ("zone", Zone), ("dates", Dates), ("decimal", Decimal), ("totals", Totals), ("repeats", Repeats),
            ("gaps", Gaps), ("jumps", Jumps), ("rounding", Rounding), ("interval", Interval), ("ongoing", Ongoing), ("reversed", Reversed),
            ("rate", Rate), ("rate-unit", RateUnit), ("nested", Nested), ("extra", Extra), ("unread", Unread), ("check-every", CheckEvery),
            ("ties", Ties), ("state", State), .. Down.Select(text => ("down", text)), .. Host.Select(name => ("host", name)),
            .. Where.Select(filter => ("where", filter.Column + filter.Operator + filter.Text)),
        ]
        where option.Value is not null
        select (option.Name, option.Value!);

    /// <summary>The same text for the same options.</summary>
    public string Key => string.Join('\n', Options);

    /// <summary>Whether the user named the column with the values, or a start or an end.</summary>
    public bool NamesPeriods => (Column ?? Start ?? End) is not null;

    /// <summary>Also keeps the rows that have this text in a column.</summary>
    public ColumnChoice With(string column, string text) => this with { Where = [.. Where, new(column, RowFilter.Equal, text)] };

    /// <summary>Data that are damaged or unread may be those that decide the answer, so the user must agree to skip them.</summary>
    public void RefuseUnread(int line, string cause)
    {
        if (Unread != Skip)
        {
            Alternative skip = new("without the unreadable data", other => other with { Unread = Skip });
            throw new LogException(line, cause) { Repair = Unread is null ? skip : null };
        }
    }

    /// <summary>The ticks of a <see cref="CheckEvery"/>; 0 if the text is no duration.</summary>
    public static long ParseInterval(string? text) =>
        DurationText.TryParseAny(text.AsSpan().Trim(), unit: null, out var seconds) ? (long)(seconds * TimeSpan.TicksPerSecond) : 0;
}

/// <summary>A condition on rows, such as Event=Down or duration&gt;5min.</summary>
internal sealed record RowFilter(string Column, string Operator, string Text)
{
    public const string Equal = "=";
    public const string NotEqual = "!=";

    /// <summary>The longer ones first.</summary>
    public static IReadOnlyList<string> Operators { get; } = [NotEqual, "<=", ">=", "<", ">", Equal];

    /// <summary>Null if the text has no column or no operator.</summary>
    public static RowFilter? Parse(string text) =>
        (from at in Enumerable.Range(1, Math.Max(0, text.Length - 1))
         from sign in Operators
         where text.AsSpan(at).StartsWith(sign)
         select new RowFilter(text[..at], sign, text[(at + sign.Length)..])).FirstOrDefault();
}
