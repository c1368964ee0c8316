using WalSweep.Sweep.Results;

namespace WalSweep.Sweep.Running;

/// <summary>How to run a sweep. None of this changes the rows.</summary>
public sealed record RunOptions
{
    /// <summary>The path of the sweep's folder or config, from which a failed trial can be replayed.</summary>
    public required string Origin { get; init; }

    /// <summary>Worker threads, at least 1.</summary>
    public required int Threads { get; init; }

    /// <summary>Whether the simulator checks its own rules after every event.</summary>
    public bool Check { get; init; }

    /// <summary>This process's share of the sweep.</summary>
    internal Shard Shard { get; init; } = Shard.Whole;

    /// <summary>After this long, the sweep ends with the scenarios that it has reached; null to simulate them all.</summary>
    internal TimeSpan? Duration { get; init; }

    /// <summary>Creates the tally of a worker.</summary>
    internal Func<ITally> CreateTally { get; init; } = () => new NoTally();

    /// <summary>Sweeps with more parts bundle their receipts. Tests lower it.</summary>
    internal int MostSingleReceipts { get; init; } = PartPlan.ManyParts;

    /// <summary>For tests: fills reused buffers with values that no row has.</summary>
    internal bool Poison { get; init; }

    /// <summary>For tests: wraps the file stream.</summary>
    internal Func<Stream, Stream>? Interpose { get; init; }
}
