namespace WalSweep.Analysis.Trials;

/// <summary>
/// What a study can see of a trial. <see cref="VersionTrials"/> reuses these objects for later trials, so call <see cref="Copy"/> to keep
/// one.
/// </summary>
internal sealed class FinishedTrial
{
    private Outcome _outcome;

    /// <summary>A set of <see cref="Promises"/>.</summary>
    private int _broken;

    public ref readonly Outcome Outcome => ref _outcome;

    public Fate Fate { get; private set; }

    public Durability Durability { get; private set; }

    /// <inheritdoc cref="TrialState.CausesSeen"/>
    public ulong CausesSeen { get; private set; }

    /// <summary>Null if every replica recovered.</summary>
    public Stranding? StrandedBy { get; private set; }

    /// <summary>The write rate outside bursts.</summary>
    public double WriteRatePerS { get; private set; }

    public double FirstOutageS { get; private set; }

    /// <summary>1 if the trial breaks the promise, and otherwise 0. So the mean over trials is a share.</summary>
    public double Breaks(Promise promise) => Promises.Has(_broken, promise) ? 1 : 0;

    public FinishedTrial Copy() => (FinishedTrial)MemberwiseClone();

    /// <summary>Replaces its contents with those of a trial that has just ended.</summary>
    public void Record(in TrialState state, double firstOutageS)
    {
        _outcome = state.Result;
        _broken = Promises.BrokenIn(in state);
        Fate = Fates.Of(_outcome.Ended, _outcome.Path, _outcome.Explicit);
        Durability = state.Parameters.Durability;
        CausesSeen = state.CausesSeen;
        StrandedBy = _outcome.Ended == Ending.Completed ? null : StrandingOf(in state);
        WriteRatePerS = state.Parameters.WriteRatePerS;
        FirstOutageS = firstOutageS;
    }

    /// <summary>How a trial ended that did not complete.</summary>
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

/// <summary>How a trial ends without recovery. Giving up and refusing a copy are decisions by a rule; stalling is not.</summary>
internal enum Stranding
{
    Stalled,
    GivenUp,
    Refused,
    NoPrimary,
    CutOff,
}
