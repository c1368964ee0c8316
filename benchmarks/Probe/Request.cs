namespace WalSweep.Benchmarks.Probe;

/// <summary>What the quick check asks of the probe.</summary>
internal static class Request
{
    /// <summary>An argument: print the names of the revision's versions, and <see cref="Check"/> if it has that.</summary>
    public const string Rows = "--rows";

    /// <summary>An argument, followed by two configs and a results folder: answer the lines of the input.</summary>
    public const string TakeTurns = "--turns";

    /// <summary>A line, with the names of the passes: do some work, and print the share of its time that went into compiling.</summary>
    public const string WarmUp = "warm-up";

    /// <summary>A line: print the reading of one pass of drawing. A version's name asks for one pass of its trials.</summary>
    public const string Draw = "draw";

    /// <summary>A line: print the reading of one pass of V2's trials that have a failover.</summary>
    public const string Failover = "failover";

    /// <summary>A line: print the reading of one short check.</summary>
    public const string Check = "check";

    /// <summary>A line: print the reading of one short sweep.</summary>
    public const string Sweep = "sweep";

    /// <summary>A line: the same for the second config, in which every scenario loses its primary.</summary>
    public const string FailoverSweep = "failover_sweep";
}
