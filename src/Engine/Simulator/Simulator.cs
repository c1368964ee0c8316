using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Runs one scenario under one protocol, from event to event (spec/model.md). The protocol decides through its hooks;
/// this type applies the decisions. It allocates nothing, and its speed depends on the number of instructions per
/// event.
/// </summary>
/// <typeparam name="TRules">The protocol: a compiled version, or any mix of rules.</typeparam>
/// <typeparam name="TScope">What can happen in the scenario.</typeparam>
/// <typeparam name="TObserver">Who watches; <see cref="NoObserver"/> for nobody.</typeparam>
internal partial struct Simulator<TRules, TScope, TObserver>
    where TRules : struct, IRules
    where TScope : struct, IScope
    where TObserver : struct, ITrialObserver
{
    // The state comes first, so that a trial without an observer can run in the worker's buffer itself; a reference would cost a load for
    // nearly every field. The observer then lies outside that buffer, so it may be used only if it is watching (TrialMemoryTests).
    private TrialState _s;
    private TObserver _observer;

    /// <summary>A mix finds its answers in the state. A compiled version has no fields, so it never reads them.</summary>
    [UnscopedRef]
    private readonly ref TRules Rules
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => ref Unsafe.As<MixedRules, TRules>(ref Unsafe.AsRef(in _s.Mix));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double HeadAt(double timeS) => _s.HeadAt(timeS);

    private double HeadRatePerS
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _s.HeadMotion.RatePerS;
    }

    /// <summary>
    /// Runs a valid scenario without an observer, in the worker's own state. The cast works because the state is the first field.
    /// </summary>
    /// <exception cref="ModelViolationException">A bug: the simulator broke its own rules.</exception>
    public static void Run(in Scenario scenario, ref TrialState state) =>
        Unsafe.As<TrialState, Simulator<TRules, TScope, NoObserver>>(ref state).RunTrial(in scenario);

    /// <summary>Runs with an observer, in a copy of the state. Both are copied back, even after an exception.</summary>
    /// <inheritdoc cref="Run(in Scenario, ref TrialState)"/>
    public static void Run(in Scenario scenario, ref TrialState state, scoped ref TObserver observer)
    {
        var simulator = new Simulator<TRules, TScope, TObserver> { _observer = observer };
        simulator._s.Mix = state.Mix;
        try
        {
            simulator.RunTrial(in scenario);
        }
        finally
        {
            state = simulator._s;
            observer = simulator._observer;
        }
    }

    // The caller has a call for each scope. Inlining them all would use up the JIT's budget, and leave small getters as calls.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RunTrial(in Scenario scenario)
    {
        _s.Begin(in scenario.Parameters);
        Begin(scenario.Timeline);
        RunToEnd(scenario.Timeline);
        if (TObserver.IsWatching)
        {
            _s.WatchedCommitted = CommittedNow();
            _observer.OnEnd(in _s);
        }

        Finish();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Begin(ReadOnlySpan<Fault> timeline)
    {
        var replicas = _s.ReplicaCount;
        _s.DirtyNodes = 0;
        _s.VolumeDirty = _s.CommitDirty = false;
        _s.TracksOnlyFirstReplica = TScope.OneFaultyReplica;
        OverruleSettings();
        BeginPrimary();
        if (TScope.AllRules)
        {
            BeginCopyRate(timeline);
        }

        BeginEstimates();
        for (var node = 1; node <= LastNode; node++)
        {
            ReplicaAt(node).Begin();
            DueOf(node).AtS = double.PositiveInfinity;
        }

        // Due.Earliest reads the slots of absent nodes too.
        for (var node = LastNode + 1; TScope.Failovers && node <= ScenarioParameters.MaxReplicas; node++)
        {
            DueOf(node).AtS = double.PositiveInfinity;
        }

        _s.Outcome = default;
        _s.Best.Reset();
        _s.NowS = _s.HeadEntries = 0;
        SeekFault(0, timeline);
        _s.ControlPlaneDown = false;
        _s.ControlPlaneSinceS = double.NegativeInfinity;
        _s.ClientsPerS = _s.OfferedPerS = _s.UnpacedPerS = _s.Parameters.WriteRatePerS;
        _s.Commit.Begin();
        _s.HighestCatchupPerS = _s.Parameters.CatchupRatePerS;
        if (TScope.AllRules)
        {
            _s.HighestCatchupPerS = HighestRate(FaultKind.CatchupRate, _s.Parameters.CatchupRatePerS, timeline);
        }

        _s.AlwaysKept = KeepsWindow
            ? Branchless.Min(_s.KeepEntries, _s.CapacityEntries)
            : _s.Parameters.CheckpointWindowBytes / _s.Parameters.EntryBytes;
        _s.Wal.Begin(ref _s, _s.Parameters.WriteRatePerS);
        _s.PacingNodes = 0;
        _s.Full = _s.Slowed = _s.HadSlowSpike = false;
        if (Rules.WatchesForNeed)
        {
            _s.AbsentAreNeeded = _s.HasJustRefused = false;
        }

        _s.VolumeAtS = _s.NextSyncS = SyncsAtTimes ? 0 : double.PositiveInfinity;
        _s.VolumeRank = EventOrder.VolumeRank(EventKind.Synced);
        _s.InSync = _s.LiveInSync = _s.Live = replicas;
        _s.FailedReplicas = _s.Replaying = _s.Copying = 0;
        _s.CausesSeen = 0;
        _s.FirstReplica = -1;
        _s.FirstIsOver = _s.FirstCaughtUp = _s.FirstRebuilt = _s.FirstHasRebuildCause = _s.NeedlessIfRebuilt = false;
        _s.Outcome.BacklogEntries = _s.Outcome.RecoveryS = _s.Outcome.HoldS = _s.Outcome.WorstRecoveryS = double.NaN;
        _s.InFlight.Begin(in _s.Parameters);
        if (TScope.AllRules)
        {
            BeginInFlight();
        }
    }

    // Not inlined, because this loop uses much of the JIT's inlining budget. Once that is used up, the JIT calls even the smallest
    // methods, and a trial takes up to 25 % longer. To see that, set DOTNET_JitDisasm=RunToEnd and look for calls of getters.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void RunToEnd(ReadOnlySpan<Fault> timeline)
    {
        // Read first, because the budget may be used up by the end of the loop.
        var isWatched = TObserver.IsWatching;
        var nextOfNodes = TScope.Pauses ? DueAfterPause() : Due.Never;
        while (true)
        {
            if (TScope.Pauses && TryPause(nextOfNodes.AtS, timeline))
            {
                return;
            }

            // On a tie, a fault comes first.
            var (atS, rank) = (_s.NextFaultS, EventOrder.Fault);
            Consider(nextOfNodes.AtS, nextOfNodes.Rank, ref atS, ref rank);

            // For most events, this one comparison rules out the end, an event of the volume and the horizon.
            if (atS >= Branchless.Min(_s.VolumeAtS, _s.Parameters.HorizonS))
            {
                if (atS >= double.PositiveInfinity && IsSettled)
                {
                    // Nothing is pending: the primary serves with its lease, and every replica is in sync or given up.
                    _s.Outcome.Ended = _s.FailedReplicas > 0 ? Ending.Failed : Ending.Completed;
                    return;
                }

                if (_s.VolumeAtS <= atS && (_s.VolumeAtS < atS || _s.VolumeRank < rank))
                {
                    atS = _s.VolumeAtS;
                    rank = _s.VolumeRank;
                }

                if (atS > _s.Parameters.HorizonS)
                {
                    Advance(_s.Parameters.HorizonS);
                    _s.Outcome.Ended = !Serves ? Ending.Unavailable : AnyDegraded() ? Ending.Degraded : Ending.Stalled;
                    return;
                }

                if (atS >= double.PositiveInfinity)
                {
                    throw ScenarioGuard.Refusal("HorizonS must be finite for this scenario, because the trial never ends by itself");
                }
            }

            if (!TryBeginEvent(atS, out _))
            {
                _s.Outcome.Ended = Ending.EventBudget;
                return;
            }

            rank = isWatched ? RankAfterTies(rank) : rank;
            Apply(rank, timeline);
            Settle();
            nextOfNodes = ScheduleNodes();
            if (isWatched)
            {
                ShowEvent(rank, timeline);
            }
        }
    }

    /// <summary>Counts an event and moves the trial to its time, unless the events are used up.</summary>
    /// <param name="atS">The time of the event.</param>
    /// <param name="head">The head's new position. <see cref="EndRounds"/> is faster if it need not read it back from the state.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TryBeginEvent(double atS, out double head)
    {
        if (_s.Outcome.Events >= _s.Parameters.EventBudget)
        {
            head = _s.HeadEntries;
            return false;
        }

        _s.Outcome.Events++;
        head = Advance(atS);
        return true;
    }

    /// <summary>
    /// When anything but this node's events next needs the event loop. An observer, a full device, pacing and a refused rebuild that
    /// any event may wake need it after every event.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double OthersDueS(int node)
    {
        var atS = Branchless.Min(Branchless.Min(_s.NextFaultS, _s.VolumeAtS), _s.Parameters.HorizonS);
        for (var others = AllReplicas & ~Only(node); others != 0; others = RestOf(others))
        {
            atS = Branchless.Min(atS, DueOf(FirstOf(others)).AtS);
        }

        return TObserver.IsWatching || DeviceIsFull || Rules.PacesWrites || Rules.WatchesForNeed ? _s.NowS : atS;
    }

    /// <summary>Updates what depends on the event: the commit, the device, the head, and what is due next for the volume.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Settle()
    {
        if (TScope.Failovers && Rules.EstablishesEpochs && _s.Role.IsEstablishing)
        {
            Establish();
        }

        if (_s.CommitDirty)
        {
            UpdateCommitting();
        }

        if (TScope.AllRules && WatchesInFlight)
        {
            UpdateInFlightLimit();
        }

        if (DeviceIsFull)
        {
            UpdateFull();
        }

        if (Blocked || DeviceIsFull || IsThrottled || PacingNodes != 0 || (TScope.AllRules && _s.InFlight.IsLimited))
        {
            Admit();
        }

        if (Rules.WatchesForNeed)
        {
            WatchForNeed();
        }

        if (CommitsCanRest && Rules.ReplaysToBreakEven && _s.Replaying != 0)
        {
            WatchCommits();
        }

        if (_s.Estimates && Work != _s.WatchedWork)
        {
            WatchProgress();
        }

        if (TScope.Failovers && (_s.DirtyNodes & Only(Primary)) != 0)
        {
            SchedulePrimary();
        }

        if (_s.VolumeDirty)
        {
            ScheduleVolume();
        }
        else if (TScope.AllRules && WatchesInFlight)
        {
            ScheduleInFlight();
        }
    }

    /// <summary>Schedules the nodes that the event has touched, and clears all dirty flags.</summary>
    /// <returns>What is due first for any node. Reading it back from the state would make every event wait for memory.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Due ScheduleNodes()
    {
        var first = Due.Never;

        // Constant node numbers give the compiler constant addresses. It drops a branch on typeof before it inlines anything, but
        // one on a property of the scope only afterwards, when the dead copies of Schedule have used up its budget.
        if (typeof(TScope) == typeof(OneFaultyReplicaScope))
        {
            first = ScheduleIfTouched(1);
        }
        else if (typeof(TScope) == typeof(TwoReplicasScope))
        {
            first = Due.Earlier(ScheduleIfTouched(1), ScheduleIfTouched(2));
        }
        else
        {
            for (var touched = _s.DirtyNodes; touched != 0; touched = RestOf(touched))
            {
                var node = FirstOf(touched);
                DueOf(node) = Schedule(node, ref ReplicaAt(node));
            }

            first = Due.Earliest(_s.DueTimes.All);
        }

        _s.DirtyNodes = 0;
        _s.VolumeDirty = _s.CommitDirty = false;
        return first;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Due ScheduleIfTouched(int node)
    {
        if ((_s.DirtyNodes & Only(node)) == 0)
        {
            return DueOf(node);
        }

        return DueOf(node) = Schedule(node, ref ReplicaAt(node));
    }

    /// <summary>Moves the trial to a time not before now, and adds up what accumulates over time.</summary>
    /// <returns>The head's position then.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double Advance(double untilS)
    {
        if (!(untilS > _s.NowS))
        {
            return _s.HeadEntries;
        }

        var lengthS = untilS - _s.NowS;
        if (Scopes.Measures<TScope>() && CanStayThrottled && (IsThrottled || !Committing) && _s.OfferedPerS > 0)
        {
            // Without commits the head may still move, but no client gets an answer.
            var servedPerS = Committing || _s.Parameters.HasUncorrectedStall ? HeadRatePerS : 0;
            _s.Outcome.BlockedS += (1 - (servedPerS / _s.OfferedPerS)) * lengthS;
        }

        if (Scopes.Measures<TScope>() && CommitsCanRest && _s.Live + PrimaryCopies < _s.PromisedCopies)
        {
            _s.Outcome.ExposedS += Committing ? lengthS : ExposedSeconds(lengthS);
        }

        if (Scopes.Measures<TScope>() && TScope.AllRules)
        {
            MeasureInFlight(untilS);
        }

        _s.NowS = untilS;
        return _s.HeadEntries = _s.HeadMotion.At(untilS);
    }
}
