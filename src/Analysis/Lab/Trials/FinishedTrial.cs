namespace WalSweep.Analysis.Trials;

/// <summary>What a study can see of a trial. The object is reused for the next trial, so do not keep it.</summary>
internal sealed class FinishedTrial
{
    /// <summary>Faults often last exactly a minute, so a write stall starts a little later.</summary>
    public const double LongStopS = 60.5;

    private readonly TrialRecord[] _held = new TrialRecord[1];
    private TrialRecord[] _records = [];
    private int _index;

    /// <summary>Copy this to keep the trial.</summary>
    public ref readonly TrialRecord Record => ref _records[_index];

    public ref readonly Outcome Outcome => ref Record.Outcome;

    public OutcomeKind OutcomeKind => Record.OutcomeKind;

    public Durability Durability => Record.Durability;

    /// <inheritdoc cref="TrialState.CausesSeen"/>
    public ulong CausesSeen => Record.CausesSeen;

    /// <summary>Null if every replica recovered.</summary>
    public Stranding? StrandedBy => Record.StrandedBy;

    /// <summary>The write rate outside bursts.</summary>
    public double WriteRatePerS => Record.WriteRatePerS;

    public double FirstOutageS => Record.FirstOutageS;

    public bool LosesDisk => Record.LosesDisk;

    public bool LosesPrimary => Record.LosesPrimary;

    /// <summary>Whether there are several replicas, and the outages hit all of them.</summary>
    public bool HitsAllReplicas => Record.HitsAllReplicas;

    /// <summary>
    /// What replicas that fail one after the other add to the slowest recovery, until none recovers any more. Each is taken to be as slow.
    /// </summary>
    public double LaterRecoveriesS =>
        Outcome.WorstRecoveryS > 0 ? (Record.Replicas - 1) * Math.Min(Record.StaggerS, Outcome.WorstRecoveryS) : 0;

    /// <summary>The share of the writes that are still refused at the end, from 0 to 1.</summary>
    public double HeldBackAtEnd => Record.HeldBackAtEnd;

    /// <summary>
    /// Whether the trial's times and bytes are final, so that a longer horizon would not add to them. A replica whose copy is refused
    /// waits until the horizon, but that costs nothing unless writes wait too.
    /// </summary>
    public bool IsSettled => StrandedBy is null or Stranding.GivenUp || (StrandedBy == Stranding.Refused && HeldBackAtEnd == 0);

    public bool Breaks(Promise promise) => Promises.Has(Record.BrokenPromises, promise);

    /// <summary>The record is not copied, so it must not change while this trial is in use.</summary>
    public FinishedTrial PointAt(TrialRecord[] records, int index)
    {
        _records = records;
        _index = index;
        return this;
    }

    /// <summary>Points at a copy of a single record.</summary>
    public FinishedTrial Hold(in TrialRecord record)
    {
        _held[0] = record;
        return PointAt(_held, index: 0);
    }

    /// <summary>Whether a trial went without writes for over a minute.</summary>
    public static bool StopsLong(in Outcome outcome) => outcome.WithoutWritesS >= LongStopS;

    /// <summary>See <see cref="HeldBackAtEnd"/>. A trial that ran out of events stopped at a random moment, so it gets 0.</summary>
    public static double HeldBackIn(in TrialState trial)
    {
        if (trial.Result.Ended is Ending.Completed or Ending.EventBudget)
        {
            return 0;
        }

        if (!trial.IsServing || !trial.IsCommitting)
        {
            return 1;
        }

        return trial.AdmittedPerS < trial.OfferedRatePerS ? 1 - (trial.AdmittedPerS / trial.OfferedRatePerS) : 0;
    }

    public static Stranding StrandingOf(in TrialState trial)
    {
        var isRefused = false;
        for (var node = 0; node <= trial.ReplicaCount; node++)
        {
            isRefused |= trial.ReplicaOf(node) is { State: ReplicaState.NeedsRebuild, RefusedAtS: >= 0 };
        }

        return trial.Result.Ended switch
        {
            Ending.EventBudget => Stranding.CutOff,
            Ending.Failed => Stranding.GivenUp,
            Ending.Unavailable => Stranding.NoPrimary,
            _ => isRefused ? Stranding.Refused : Stranding.Stalled,
        };
    }
}

/// <summary>The contents of a <see cref="FinishedTrial"/>. A struct, because 100,000 objects would slow garbage collection.</summary>
internal readonly struct TrialRecord(in TrialState state, in WeatherSummary weather, ReadOnlySpan<Fault> faults)
{
    public readonly Outcome Outcome = state.Result;
    public readonly ulong CausesSeen = state.CausesSeen;
    public readonly double WriteRatePerS = state.Parameters.WriteRatePerS;
    public readonly double FirstOutageS = weather.FirstOutageS;
    public readonly float HeldBackAtEnd = (float)FinishedTrial.HeldBackIn(in state);
    public readonly float StaggerS = weather.Correlated ? (float)(FirstFailureS(faults, node: 2) - FirstFailureS(faults, node: 1)) : 0;
    public readonly byte Replicas = (byte)state.ReplicaCount;
    public readonly bool LosesPrimary = weather.PrimaryLosses > 0;
    public readonly bool HitsAllReplicas = weather.Correlated;
    public readonly Stranding? StrandedBy = state.Result.Ended == Ending.Completed ? null : FinishedTrial.StrandingOf(in state);
    public readonly int BrokenPromises = Promises.BrokenIn(in state);
    public readonly Durability Durability = state.Parameters.Durability;
    public readonly OutcomeKind OutcomeKind = OutcomeKinds.Of(state.Result.Ended, state.Result.Path, state.Result.Explicit);
    public readonly bool LosesDisk = weather.PrimaryLosses > 0 && HasDiskLoss(faults);

    public static bool HasDiskLoss(ReadOnlySpan<Fault> faults)
    {
        foreach (ref readonly var fault in faults)
        {
            if (fault.Kind == FaultKind.DiskLoss)
            {
                return true;
            }
        }

        return false;
    }

    private static double FirstFailureS(ReadOnlySpan<Fault> faults, int node)
    {
        foreach (ref readonly var fault in faults)
        {
            if (fault.Node == node && fault.Kind is FaultKind.LinkDown or FaultKind.Crash or FaultKind.DiskLoss)
            {
                return fault.TimeS;
            }
        }

        return 0;
    }
}

/// <summary>How a trial ends without recovery. Giving up and refusing a copy are decisions by a rule; stalling is not.</summary>
internal enum Stranding
{
    Stalled,
    GivenUp,
    Refused,
    NoPrimary,
    CutOff,
}
