using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Checking;

/// <summary>Tries every short sequence of faults, and random longer ones, on a version, as <c>walsweep check</c> does.</summary>
public static class SafetyCheck
{
    /// <summary>Checks a version on all processors. Four faults take seconds, and each further one about 30 times as long.</summary>
    /// <param name="version">A built-in version, one of your own (<see cref="ProtocolVersion.Create"/>), or a config's variant.</param>
    /// <param name="faults">The most steps in a sequence, 1 to 12. At most one of them is a lost disk.</param>
    /// <param name="durability">The durability mode.</param>
    /// <param name="config">The clusters keep to its values and ranges, and its first scenarios are tried too.</param>
    /// <param name="stop">Cancels the search.</param>
    /// <returns>One result for each <see cref="Promise"/>, in that order.</returns>
    /// <exception cref="ArgumentException">An argument is out of range, or the search would take more than a day.</exception>
    /// <exception cref="ModelViolationException">A hook gave an illegal answer. The message has the sequence.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static IReadOnlyList<PromiseResult> Run(
        ProtocolVersion version, int faults = CheckPlan.DefaultFaults, Durability durability = Durability.SyncQuorum,
        SweepConfig? config = null, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(version);
        ArgumentOutOfRangeException.ThrowIfLessThan(faults, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(faults, SequenceSpace.MostSteps);
        if (!Enum.IsDefined(durability))
        {
            throw new ArgumentOutOfRangeException(nameof(durability), durability, "no such mode");
        }

        var limits = config ?? ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []);
        var plan = CheckPlan.Of(limits, [version]) with { Faults = faults, Modes = [durability], Sweep = config };
        var options = new ParallelOptions { MaxDegreeOfParallelism = InParallel.Threads, CancellationToken = stop };
        var check = new SafetyJudge(plan, options).Run();

        // After an interruption, the judge returns what it has found so far.
        stop.ThrowIfCancellationRequested();
        return [.. Enum.GetValues<Promise>().Select(promise => new PromiseResult(check.Versions[0], promise))];
    }
}

/// <summary>Whether a version kept a promise, and if not, a short sequence that breaks it.</summary>
public sealed class PromiseResult
{
    private readonly string _text;

    internal PromiseResult(VersionResult result, Promise promise)
    {
        var shortest = result.Shortest[(int)promise];
        Promise = promise;
        Sequences = result.Counts.Sequences;
        Undecided = result.Counts.Undecided;
        Timeline = shortest?.Timeline ?? [];
        Parameters = shortest?.Space.Parameters;
        _text = CheckText.Cell(result, promise);
    }

    /// <summary>The promise.</summary>
    public Promise Promise { get; }

    /// <summary>Whether any sequence broke it.</summary>
    public bool IsBroken => Timeline.Count > 0;

    /// <summary>How many sequences the exhaustive search tried, on all clusters together.</summary>
    public long Sequences { get; }

    /// <summary>How many of them ended at one of the simulator's limits, and so show nothing.</summary>
    public long Undecided { get; }

    /// <summary>The shortest sequence that was found to break it, followed by the repairs. Empty if there is none.</summary>
    public IReadOnlyList<Fault> Timeline { get; }

    /// <summary>The cluster on which that sequence breaks it; null if there is none.</summary>
    public ScenarioParameters? Parameters { get; }

    /// <summary>The promise and its cell in the table of <c>walsweep check</c>.</summary>
    public override string ToString() => $"{CheckText.Wording(Promise)}: {_text}";
}
