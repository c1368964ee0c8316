using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// A trial that gets its faults one by one and pauses between them, so that several trials can share a clock. Its outcome equals that of
/// the same faults in one timeline, except that the best recovery uses only the starting rates. Parameters and faults must be valid.
/// </summary>
internal sealed class PausingTrial
{
    private ProtocolVersion _version = ProtocolVersion.V2;
    private TrialState _state;

    public ref TrialState State => ref _state;

    /// <summary>Whether it has ended, so that <see cref="TrialState.Outcome"/> is complete.</summary>
    public bool IsOver => !_state.IsPaused;

    /// <summary>The time of the next event, unless a fault comes first; +∞ if there is none.</summary>
    public double NextEventS { get; private set; }

    public void Start(ProtocolVersion version, in ScenarioParameters parameters)
    {
        (_version, NextEventS) = (version, 0);
        version.Start(in parameters, ref _state);
    }

    /// <summary>Continues from where another trial has paused, which stays as it is.</summary>
    public void CopyFrom(PausingTrial other)
    {
        (_version, NextEventS) = (other._version, other.NextEventS);
        _state.CopyFrom(in other._state);
    }

    /// <summary>Holds back the orders to rebuild from now on, or lets them through again. The next step applies that.</summary>
    public void HoldCopies(bool holds, double nowS)
    {
        _state.HoldsCopies = holds;
        for (var node = 0; node <= _state.ReplicaCount; node++)
        {
            ref var replica = ref _state.Replicas[node];
            if (replica.State is ReplicaState.NeedsRebuild or ReplicaState.Degraded)
            {
                replica.NotBeforeS = Math.Max(replica.NotBeforeS, nowS);
                _state.DirtyNodes |= 1 << node;
            }
        }
    }

    /// <summary>Applies faults, and all events up to a time. With +∞ it runs to the end.</summary>
    public void Continue(ReadOnlySpan<Fault> faults, double throughS)
    {
        if (!IsOver)
        {
            Continue(_version, faults, Math.BitIncrement(throughS), ref _state);
            NextEventS = _state.AwaitsFault ? double.PositiveInfinity : _state.NextEventS;
        }
    }

    /// <summary>Applies faults, and all events before a time, to a trial that has been started. Does nothing once it is over.</summary>
    public static void Continue(ProtocolVersion version, ReadOnlySpan<Fault> faults, double pauseS, ref TrialState state)
    {
        if (state.IsPaused)
        {
            state.PauseS = pauseS;
            version.Continue(faults, ref state);
        }
    }
}

// The event loop treats a pause as one more fault at the end of the timeline, and returns before it.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    public static void Start(in ScenarioParameters parameters, ref TrialState state)
    {
        state.Begin(in parameters);
        Unsafe.As<TrialState, Simulator<TRules, TScope, NoObserver>>(ref state).Begin([]);
        state.IsPaused = true;
        state.HasSearchScope = state.HoldsCopies = false;
    }

    public static void Continue(ReadOnlySpan<Fault> faults, ref TrialState state)
    {
        ref var simulator = ref Unsafe.As<TrialState, Simulator<TRules, TScope, NoObserver>>(ref state);
        state.IsPaused = state.AwaitsFault = false;
        simulator.SeekFault(0, faults);
        simulator.RunToEnd(faults);
        if (!state.IsPaused)
        {
            simulator.Finish();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryPause(double nextOfNodesS, ReadOnlySpan<Fault> timeline)
    {
        // A trial that runs out of terms moves NextFaultS to now. That must end it, not pause it.
        if (_s.NextFault < timeline.Length || _s.NextFaultS != _s.PauseS || _s.PauseS == double.PositiveInfinity)
        {
            return false;
        }

        // Without another fault a settled trial ends here, so it must not run on to a volume event or the horizon.
        _s.AwaitsFault = nextOfNodesS == double.PositiveInfinity && IsSettled;
        _s.IsPaused = _s.AwaitsFault || _s.PauseS <= Branchless.Min(Branchless.Min(nextOfNodesS, _s.VolumeAtS), _s.Parameters.HorizonS);
        return _s.IsPaused;
    }

    // The compiler inlines only so much into the event loop, and it counts this call even in scopes that drop it.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private Due DueAfterPause() => ScheduleNodes();
}
