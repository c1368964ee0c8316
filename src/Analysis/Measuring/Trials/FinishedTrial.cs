namespace WalSweep.Analysis.Trials;

/// <summary>What a study can see of a trial. The object is reused for the next trial, so do not keep it.</summary>
internal sealed class FinishedTrial
{
    private TrialRecord _record;

    /// <summary>Copy this to keep the trial.</summary>
    public ref readonly TrialRecord Record => ref _record;

    public ref readonly Outcome Outcome => ref _record.Outcome;

    public Fate Fate => _record.Fate;

    public Durability Durability => _record.Durability;

    /// <inheritdoc cref="TrialState.CausesSeen"/>
    public ulong CausesSeen => _record.CausesSeen;

    /// <summary>Null if every replica recovered.</summary>
    public Stranding? StrandedBy => _record.StrandedBy;

    /// <summary>The write rate outside bursts.</summary>
    public double WriteRatePerS => _record.WriteRatePerS;

    public double FirstOutageS => _record.FirstOutageS;

    /// <summary>1 if the trial breaks the promise, and otherwise 0. So the mean over trials is a share.</summary>
    public double Breaks(Promise promise) => Promises.Has(_record.BrokenPromises, promise) ? 1 : 0;

    public FinishedTrial Load(in TrialRecord record)
    {
        _record = record;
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
