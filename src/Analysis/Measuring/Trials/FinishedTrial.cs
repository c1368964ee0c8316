namespace WalSweep.Analysis.Trials;

/// <summary>What a study can see of a trial. The object is reused for the next trial, so do not keep it.</summary>
internal sealed class FinishedTrial
{
    private TrialRecord[] _records = [];
    private int _index;

    /// <summary>Copy this to keep the trial.</summary>
    public ref readonly TrialRecord Record => ref _records[_index];

    public ref readonly Outcome Outcome => ref Record.Outcome;

    public Fate Fate => Record.Fate;

    public Durability Durability => Record.Durability;

    /// <inheritdoc cref="TrialState.CausesSeen"/>
    public ulong CausesSeen => Record.CausesSeen;

    /// <summary>Null if every replica recovered.</summary>
    public Stranding? StrandedBy => Record.StrandedBy;

    /// <summary>The write rate outside bursts.</summary>
    public double WriteRatePerS => Record.WriteRatePerS;

    public double FirstOutageS => Record.FirstOutageS;

    /// <summary>1 if the trial breaks the promise, and otherwise 0. So the mean over trials is a share.</summary>
    public double Breaks(Promise promise) => Promises.Has(Record.BrokenPromises, promise) ? 1 : 0;

    /// <summary>The record is not copied, so it must not change while this trial is in use.</summary>
    public FinishedTrial PointAt(TrialRecord[] records, int index)
    {
        _records = records;
        _index = index;
        return this;
    }

    /// <summary>Why a trial ended without recovery.</summary>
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
internal readonly struct TrialRecord(in TrialState state, double firstOutageS)
{
    public readonly Outcome Outcome = state.Result;
    public readonly ulong CausesSeen = state.CausesSeen;
    public readonly double WriteRatePerS = state.Parameters.WriteRatePerS;
    public readonly double FirstOutageS = firstOutageS;
    public readonly Stranding? StrandedBy = state.Result.Ended == Ending.Completed ? null : FinishedTrial.StrandingOf(in state);
    public readonly int BrokenPromises = Promises.BrokenIn(in state);
    public readonly Durability Durability = state.Parameters.Durability;
    public readonly Fate Fate = Fates.Of(state.Result.Ended, state.Result.Path, state.Result.Explicit);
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
