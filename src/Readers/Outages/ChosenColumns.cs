namespace WalSweep.Readers;

/// <summary>The columns that provide the values in a log of periods. Length is −1 if start and end give them.</summary>
internal sealed record ChosenColumns(int Length, string Name)
{
    /// <summary>The unit of its bare numbers.</summary>
    public UnitWord? Unit { get; init; }

    /// <summary>The column with each row's own unit, which comes before <see cref="Unit"/>.</summary>
    public int? UnitColumn { get; init; }

    public TimeColumn? Start { get; init; }

    public TimeColumn? End { get; init; }

    /// <summary>The unit of times that count from the start of a trace, if their names do not give it.</summary>
    public UnitWord? TimeUnit { get; init; }

    /// <summary>Whether the user named no column.</summary>
    public bool IsGuess { get; init; }

    /// <summary>Whether the host was up in each period, so that the outages are between them.</summary>
    public bool AreUptimes { get; init; }

    /// <summary>What was assumed.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The doubt if the file names two units.</summary>
    public IReadOnlyList<Doubt> Doubts { get; init; } = [];

    public bool AreTimes => Length < 0;

    public IReadOnlyList<TimeColumn> Times => [.. new[] { Start, End }.OfType<TimeColumn>()];

    public IEnumerable<int> All =>
        Times.SelectMany(time => time.Columns).Concat([Length, UnitColumn ?? -1]).Where(column => column >= 0);

    public UnitWord? UnitIn(LogRows row) => OwnUnitOf(row) ?? Unit;

    public UnitWord? OwnUnitOf(LogRows row) => UnitColumn is { } column && UnitWord.TryParse(row[column], out var own) ? own : null;
}
