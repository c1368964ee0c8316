namespace WalSweep.Sweep.Replay;

/// <summary>A decision by one of the <see cref="PolicyHooks"/>: its one-word verdict, any reason for refusing, and its inputs.</summary>
internal sealed record PolicyDecision(string Hook, int Node, string Verdict, Cause? Cause, IReadOnlyList<Fact> Facts) : TraceStep(Node)
{
    /// <summary>Each candidate's reported facts; only for promotions.</summary>
    public IReadOnlyList<IReadOnlyList<Fact>> Reports { get; init; } = [];

    /// <summary>The verdict with its reason, and any limit that it sets.</summary>
    public string VerdictText =>
        (Cause is { } cause ? $"{Verdict} ({Spelling.Of(cause)})" : Verdict) + (Limit is { } limit ? $" with {limit}" : "");

    /// <summary>The limit on writes or on a reservation that the verdict sets, if any.</summary>
    internal Fact? Limit { get; init; }
}

/// <summary>The hooks' names in traces and pictures (docs/trace.md).</summary>
internal static class PolicyHooks
{
    /// <summary>Whether a replica that is behind may try to catch up.</summary>
    public const string Contact = "can_attempt_catchup";

    /// <summary>How a replay continues.</summary>
    public const string Convergence = "catchup_convergence";

    /// <summary>Whether a gap can be filled from history.</summary>
    public const string Recoverability = "recoverability";

    /// <summary>Whether a rebuild may begin.</summary>
    public const string Rebuild = "grants_rebuild";

    /// <summary>How much WAL is reserved for a replica that has lost contact.</summary>
    internal const string Absence = "reserve_while_away";

    /// <summary>How a restarted process rejoins.</summary>
    public const string Rejoin = "restart_rejoin";

    /// <summary>Who becomes primary.</summary>
    public const string Promotion = "promotion";
}
