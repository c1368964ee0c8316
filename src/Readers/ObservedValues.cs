namespace WalSweep.Readers;

/// <summary>What the caller wants from a log. The options of the user are in a <see cref="ColumnChoice"/>.</summary>
internal sealed record LogRequest(LogSubject Subject)
{
    /// <summary>How to read values that are not durations; null for durations.</summary>
    public NumberSyntax? Numbers { get; init; }

    /// <summary>Whether the caller shows each note as a warning, as a config does. It then gets no notes on what is as expected.</summary>
    public bool WarnsOfNotes { get; init; }

    /// <summary>Says why the values of a reading are impossible, which rules it out; null if they are possible.</summary>
    public Func<ObservedValues, string?> WhyImpossible { get; init; } = _ => null;

    public bool AreOutages => Subject == LogSubject.Outages;

    public bool AreDurations => Numbers is null;
}

/// <summary>How the caller reads values such as sizes and rates.</summary>
/// <param name="Parse">Takes a number and its unit, or a text with both and null. Returns null if the value is invalid.</param>
/// <param name="AreWhole">Whether values must be whole.</param>
internal sealed record NumberSyntax(Func<string, string?, double?> Parse, bool AreWhole);

internal enum LogSubject
{
    /// <summary>Each row is a value.</summary>
    Values,

    /// <summary>Each row is a value, such as a gap between outages, but uptime and downtime must not be mixed.</summary>
    Weather,

    /// <summary>Lengths of outages. Rows are joined, checks and events are paired, and a host that never failed has none.</summary>
    Outages,
}

/// <summary>The values of a log.</summary>
/// <param name="Values">In base units, in the order of the file.</param>
/// <param name="Column">The column that they were taken from, or both columns as "start and end".</param>
/// <param name="Choice">The choice that reproduces these values, for a config.</param>
/// <param name="Notes">A sentence each: what was assumed, joined and left out.</param>
/// <param name="First">The first three, so that the user can check how they were read.</param>
internal sealed record ObservedValues(
    List<double> Values, string Column, ColumnChoice Choice, IReadOnlyList<string> Notes, IReadOnlyList<ObservedValue> First)
    : IReading
{
    public const int Shown = 3, MaxValues = 2_000_000;

    public IReadOnlyList<Doubt> Doubts { get; init; } = [];

    public required Alternative Source { get; init; }

    /// <summary>The host and the times of each value; empty if the log has none.</summary>
    public IReadOnlyList<Period> Periods { get; init; } = [];

    /// <summary>Maps a host to its replica. Hosts that differ only in an incident or a row's ID are one replica.</summary>
    public Func<int, int> ReplicaOf { get; init; } = host => host;

    /// <summary>Where the value at an index comes from, such as "line 7" or "lines 7 to 9"; null if unknown.</summary>
    public Func<int, string?> LinesOf { get; init; } = _ => null;

    /// <summary>A copy in which an amount is added to the values at some places. None falls below 0.</summary>
    public ObservedValues Shifted(IReadOnlyList<int> places, double amount)
    {
        List<double> shifted = [.. Values];
        foreach (var place in places)
        {
            shifted[place] = Math.Max(0, shifted[place] + amount);
        }

        return this with { Values = shifted };
    }
}

/// <summary>One value of a log in base units, and where it comes from: its cell in quotes, or its rows.</summary>
internal readonly record struct ObservedValue(string Source, double Value);
