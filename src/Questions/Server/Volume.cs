namespace WalSweep.Questions.Server;

/// <summary>What a volume does with the server's link.</summary>
internal enum Activity
{
    Waiting,
    CatchingUp,
    Copying,
    Whole,
}

/// <summary>A volume's activity and rate, from a time on.</summary>
internal readonly record struct VolumeStep(double AtS, Activity Activity, double BytesPerS);

/// <summary>One volume of a server: its trial, and the rates that the link allows it.</summary>
internal sealed class Volume
{
    /// <summary>Extra event budget per rate change, which is an event itself and can trigger new decisions.</summary>
    private const int _eventsPerRateChange = 4;

    private readonly PausingTrial _trial = new();
    private double _ownReplayPerS;
    private double _ownCopyBytesPerS;

    /// <summary>Set to a list to record the volume's steps.</summary>
    public List<VolumeStep>? Steps { get; set; }

    /// <summary>When it got its turn; +∞ if it did not.</summary>
    public double TurnS { get; private set; }

    public ref readonly Outcome Outcome => ref _trial.State.Outcome;

    /// <summary>When it was back in sync; +∞ if never.</summary>
    public double WholeS => double.IsInfinity(TurnS) || Outcome.Ended != Ending.Completed ? double.PositiveInfinity
        : TurnS + (double.IsNaN(Outcome.RecoveryS) ? 0 : Outcome.RecoveryS);

    public bool WasCopied => double.IsFinite(TurnS) && Outcome.Rebuilds > 0;

    /// <summary>For how long its writes were blocked. Slowed writes count in proportion.</summary>
    public double BlockedS => double.IsFinite(TurnS) ? Outcome.BlockedS : 0;

    public double NextEventS => _trial.NextEventS;

    public Activity Activity { get; private set; }

    /// <summary>How much of the link it can use now.</summary>
    public double WantedBytesPerS { get; private set; }

    /// <summary>The largest share of the link that it was last offered.</summary>
    public double LimitBytesPerS { get; private set; }

    /// <summary>
    /// Whether it needs no more of the link: it has caught up, or it was given up. A volume keeps its turn while it waits for the control
    /// plane or for more of the link, and while V2.3 retries a failed rebuild, which it does without end.
    /// </summary>
    public bool IsDone =>
        _trial.IsOver || Replica.Live || Replica.State == ReplicaState.Failed || (IsStuck && LimitBytesPerS >= _ownCopyBytesPerS);

    /// <summary>Whether its copy was refused. That can change if it is offered more of the link.</summary>
    public bool IsStuck => Activity == Activity.Waiting && double.IsInfinity(NextEventS);

    private ref readonly Replica Replica => ref _trial.State.Replicas[1];

    public void Wait() => (TurnS, WantedBytesPerS) = (double.PositiveInfinity, 0);

    /// <summary>Simulates its outage, which lasts until its turn.</summary>
    public void Begin(ProtocolVersion version, in ScenarioParameters parameters, Fault down, Fault back, double limitBytesPerS)
    {
        (TurnS, _ownReplayPerS, _ownCopyBytesPerS) = (back.TimeS, parameters.CatchupRatePerS, parameters.RebuildRateBytesPerS);
        _trial.Start(version, in parameters);
        _trial.Continue([down], Math.BitDecrement(TurnS));
        Continue(TurnS, limitBytesPerS, back);
    }

    /// <summary>Sets its rates to a share of the link, and applies all its events up to now.</summary>
    public void Continue(double nowS, double limitBytesPerS, Fault? back = null)
    {
        ref var parameters = ref _trial.State.Parameters;
        var replayPerS = Math.Min(_ownReplayPerS, limitBytesPerS / parameters.EntryBytes);
        var copyBytesPerS = Math.Min(_ownCopyBytesPerS, limitBytesPerS);
        Span<Fault> faults = stackalloc Fault[3];
        var count = 0;
        if (replayPerS != parameters.CatchupRatePerS)
        {
            faults[count++] = new(nowS, FaultKind.CatchupRate, Value: replayPerS);
        }

        if (copyBytesPerS != parameters.WholeRebuildBytesPerS)
        {
            faults[count++] = new(nowS, FaultKind.RebuildRate, Value: copyBytesPerS);
        }

        parameters.EventBudget = (int)Math.Min(int.MaxValue, parameters.EventBudget + ((long)count * _eventsPerRateChange));
        if (back is { } fault)
        {
            faults[count++] = fault;
        }

        _trial.Continue(faults[..count], nowS);
        (Activity, WantedBytesPerS, var usedBytesPerS) = (_trial.IsOver ? SessionStage.None : Replica.Stage) switch
        {
            SessionStage.Copy => (Activity.Copying, _ownCopyBytesPerS, copyBytesPerS),
            SessionStage.Chase or SessionStage.Round =>
                (Activity.CatchingUp, _ownReplayPerS * parameters.EntryBytes, replayPerS * parameters.EntryBytes),
            _ => (Activity.Waiting, 0, 0),
        };
        LimitBytesPerS = limitBytesPerS;
        Steps?.Add(new(nowS, Activity, usedBytesPerS));
    }

    /// <summary>Runs the rest of its trial.</summary>
    public void Finish()
    {
        _trial.Continue([], double.PositiveInfinity);
        if (double.IsFinite(WholeS))
        {
            Steps?.Add(new(WholeS, Activity.Whole, 0));
        }
    }
}
