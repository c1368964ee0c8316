namespace WalSweep.Engine;

/// <summary>The sequences of faults that can be tried on one cluster under one version, at the <see cref="StepTimes"/>.</summary>
internal sealed class SequenceSpace
{
    public const int MostSteps = 12;

    /// <summary>The parameters must be valid, and the version must not be a variant.</summary>
    public SequenceSpace(ProtocolVersion version, in ScenarioParameters parameters, StepKinds kinds, int mostLostDisks)
    {
        (Version, Parameters, Kinds, MostLostDisks) = (version, parameters, kinds, mostLostDisks);
        WaitS = parameters.ControlCycleS * (Math.Ceiling(parameters.LeaseTimeoutS / parameters.ControlCycleS) + 2);
        StartS = FirstStepS(in parameters);
    }

    public readonly ScenarioParameters Parameters;

    public ProtocolVersion Version { get; }

    public StepKinds Kinds { get; }

    /// <summary>A check allows one by default, since no protocol survives the loss of every copy.</summary>
    public int MostLostDisks { get; }

    /// <summary>Whether a step may hit only the node that is primary at its time, or the control plane.</summary>
    public bool SparesReplicas { get; init; }

    /// <summary>The time of the first step.</summary>
    public double StartS { get; }

    /// <summary>Long enough for a failover and for the cycle after it.</summary>
    public double WaitS { get; }

    /// <summary>
    /// The first round time that leaves at least <see cref="WaitS"/>. Sequences that differ only in a time that does not matter then meet
    /// in the same state, and are simulated once from there.
    /// </summary>
    public double AfterWaitS(double timeS) => Periodic.FirstAtOrAfter(StartS, 2 * WaitS, timeS + WaitS);

    /// <summary>A sequence together with its repairs. They come all at once, and nodes restart at their old addresses.</summary>
    public Fault[] TimelineOf(ReadOnlySpan<Fault> sequence)
    {
        Span<Fault> repairs = stackalloc Fault[OpenFaults.MostSteps];
        return [.. sequence, .. repairs[..OpenFaults.After(sequence).Repairs(AfterWaitS(sequence[^1].TimeS), repairs)]];
    }

    /// <summary>Simulates one sequence from the start, and returns what <see cref="Promises.BrokenIn"/> says of it.</summary>
    public int BrokenBy(ReadOnlySpan<Fault> sequence)
    {
        var state = default(TrialState);
        Version.Run(new Scenario(in Parameters, TimelineOf(sequence)), Scope.Judged, ref state);
        return Promises.BrokenIn(in state);
    }

    /// <summary>Adds the sequence to the message of a failure.</summary>
    public ModelViolationException After(ReadOnlySpan<Fault> sequence, ModelViolationException violation)
    {
        var steps = sequence.ToArray().Select(step => FormattableString.Invariant($"{step.Kind} {step.Node} at {step.TimeS} s"));
        return new($"{violation.Message}, under {Version} after {string.Join(", ", steps)}");
    }

    /// <summary>
    /// 1 s, if a write has been acknowledged by then. Where the primary's disk is slower than the link, the step also needs a write that
    /// the replicas have and that disk lacks. With few writes, that is so only just after one.
    /// </summary>
    private static double FirstStepS(in ScenarioParameters p)
    {
        var writeS = p.WriteRatePerS > 0 ? Math.Max(2, Math.Ceiling(p.WriteRatePerS)) / p.WriteRatePerS : 1;
        var mayMissWrite = p.FsyncS > p.LatencyS && p.WriteRatePerS * (p.FsyncS - p.LatencyS) < 1;
        return mayMissWrite ? StepTimes.MiddleS(writeS + p.LatencyS, writeS + p.FsyncS) : p.WriteRatePerS < 2 ? writeS : 1;
    }
}
