namespace WalSweep.Sweep.Replay;

/// <summary>An event, its consequences in order, and the resulting state. Node is −1 if none is involved.</summary>
public sealed record TraceEvent(EventKind Kind, int Node, Fault Fault, IReadOnlyList<TraceStep> Steps, TraceState After)
{
    /// <summary>Its name in snake_case.</summary>
    public string Name => Kind == EventKind.Fault ? Spelling.Of(Fault.Kind) : Spelling.Of(Kind);

    /// <summary>
    /// The nodes whose logs are shown: all when a term begins, then those that lost entries or got a term's first entries.
    /// </summary>
    public IReadOnlyList<int> TellsLogsOf { get; init; } = [];

    /// <summary>The replica whose reservation this event drops while it has no session, if any.</summary>
    internal int? DropsReservationOf { get; init; }
}
