using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §8: how a replica that is out of sync is found, made known, and given an order. Periodic times are
// computed here when they are needed.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>Whether a restarted process can be unknown at its new address.</summary>
    private readonly bool MayHaveStaleAddress
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get =>
            Rules.RestartRejoinPolicy(new RestartView(NewAddress: true)) == RejoinRoute.AddressRefresh
            || Rules.RestartRejoinPolicy(new RestartView(NewAddress: false)) == RejoinRoute.AddressRefresh;
    }

    /// <summary>Whether a probe can find a restarted process that has not registered.</summary>
    private readonly bool ProbesOldAddress
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.RestartRejoinPolicy(new RestartView(NewAddress: false)) == RejoinRoute.RegistrationOrProbe;
    }

    /// <summary>The control plane knows every address, so its orders carry one. An orchestrator has to be told.</summary>
    private readonly bool OrderCarriesAddress
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Rules.OrdersRebuilds == RebuildOrders.ControlPlaneCycle;
    }

    /// <summary>Finds what is due next for a replica, from its state alone.</summary>
    /// <remarks>
    /// No timer is stored or cancelled: this runs for each replica that an event touched. So each scheduling rule is in one place, and one
    /// slot per node replaces a queue.
    /// </remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Due Schedule(int node, ref Replica replica)
    {
        if (replica.Live)
        {
            if (IsTooSlow(in replica))
            {
                return new(_s.NowS, EventOrder.DataRank(EventKind.TooSlow, node));
            }

            return Rules.HoldsBeforePromotion && replica.HoldOverAtS <= replica.OverdueAtS
                ? new(replica.HoldOverAtS, EventOrder.TimerRank(EventKind.HoldOver, node))
                : new(replica.OverdueAtS, EventOrder.TimerRank(EventKind.AcknowledgementOverdue, node));
        }

        if (Scopes.Measures<TScope>() && MayHaveStaleAddress && replica.Stage == SessionStage.None)
        {
            CountStaleProbes(node, ref replica);
        }

        // In rank order, so that the first wins a tie.
        var atS = LimitS(in replica, out var limitKind);
        var rank = EventOrder.DataRank(limitKind, node);
        Consider(replica.OverdueAtS, EventOrder.TimerRank(EventKind.AcknowledgementOverdue, node), ref atS, ref rank);
        if (Rules.Retention != RetentionRule.CheckpointOnly)
        {
            Consider(replica.PinExpiresS, EventOrder.TimerRank(EventKind.Expiry, node), ref atS, ref rank);
        }

        if (replica.Stage == SessionStage.None)
        {
            if (replica.Present)
            {
                var contactS = ContactS(in replica, out var contactKind);
                Consider(contactS, EventOrder.TimerRank(contactKind, node), ref atS, ref rank);
            }

            return new(atS, rank);
        }

        var interrupt = replica.Interrupt = new(atS, rank);
        return Due.Earlier(new(EndOfStageS(in replica), EventOrder.RankOfEnd(replica.Stage, node)), interrupt);
    }

    private static void Consider(double candidateS, int candidateRank, ref double atS, ref int rank)
    {
        if (candidateS < atS)
        {
            atS = candidateS;
            rank = candidateRank;
        }
    }

    /// <summary>Whether clients write enough for replicas to be probed, or the primary waits for them to join it.</summary>
    private bool Probes
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => !TScope.AllRules || _s.OfferedPerS >= _s.Parameters.ProbeFromRatePerS || (Rules.EstablishesEpochs && _s.Role.IsEstablishing);
    }

    /// <summary>The next probe, registration, address refresh or rebuild order for a replica without a session.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double ContactS(in Replica replica, out EventKind kind)
    {
        kind = EventKind.None;

        // With ||, the compiler would add two branches.
        var waitsForOrder = (replica.State == ReplicaState.NeedsRebuild) | (replica.State == ReplicaState.Degraded);
        if (!IsAtKnownAddress(in replica) && replica.State != ReplicaState.Failed
            && !(waitsForOrder && OrderCarriesAddress && replica.Route == RejoinRoute.AddressRefresh))
        {
            kind = replica.Route == RejoinRoute.AddressRefresh ? EventKind.AddressRefresh : EventKind.Registration;
            return RejoinS(in replica);
        }

        if (replica.Is(Hindrances.Slow))
        {
            return double.PositiveInfinity;
        }

        // The compiler drops a branch on typeof before it inlines anything, so this costs the other scopes nothing.
        if (typeof(TScope) == typeof(PausingScope) && waitsForOrder && _s.HoldsCopies)
        {
            return double.PositiveInfinity;
        }

        if (waitsForOrder)
        {
            kind = EventKind.RebuildOrder;
            return Rules.RecoversInTurn && _s.Copying != 0 ? double.PositiveInfinity
                : Rules.OrdersRebuilds == RebuildOrders.ControlPlaneCycle ? CycleOrderS(in replica) : OrchestratorOrderS(in replica);
        }

        if (replica.State == ReplicaState.Lagging && Probes
            && Rules.CanAttemptCatchup(ViewContact(in replica)) != LaggingTreatment.Wait)
        {
            kind = EventKind.Probe;
            return Periodic.FirstTick(replica.AnchorS, _s.Parameters.ReconnectIntervalS, _s.NowS, replica.SessionEndedS);
        }

        return double.PositiveInfinity;
    }

    /// <summary>Whether a probe would find the process: it is known, or it has kept its address and cannot register.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly bool IsAtKnownAddress(in Replica replica) =>
        replica.Known || (ProbesOldAddress && replica.Route == RejoinRoute.RegistrationOrProbe && _s.ControlPlaneDown);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly ContactView ViewContact(in Replica replica) => new(Answers: replica.Reachable && IsAtKnownAddress(in replica));

    private double RejoinS(in Replica replica)
    {
        if (replica.Route != RejoinRoute.AddressRefresh)
        {
            return _s.ControlPlaneDown
                ? double.PositiveInfinity
                : Branchless.Max(replica.PresentSinceS + _s.Parameters.RegistrationDelayS, _s.ControlPlaneSinceS);
        }

        return replica.RestartUnnoticed ? double.PositiveInfinity : FirstCycleS(replica.PresentSinceS + _s.Parameters.HeartbeatDelayS);
    }

    /// <summary>The first control-plane cycle at or after a time that is not lost to an outage; never during one.</summary>
    private double FirstCycleS(double fromS) => _s.ControlPlaneDown
        ? double.PositiveInfinity
        : Periodic.FirstAtOrAfter(_s.Parameters.ControlPhaseS, _s.Parameters.ControlCycleS, Branchless.Max(fromS, _s.ControlPlaneSinceS));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double CycleOrderS(in Replica replica)
    {
        var fromS = Branchless.Max(replica.NotBeforeS, replica.ReachableSinceS + _s.Parameters.HeartbeatDelayS);

        // A replica that had to wait for its turn may have missed cycles.
        return FirstCycleS(Rules.RecoversInTurn ? Branchless.Max(fromS, _s.NowS) : fromS);
    }

    /// <summary>
    /// When the orchestrator may order a rebuild. It learns of a process by its registration or new address, and
    /// otherwise by the next probe.
    /// </summary>
    private double OrchestratorOrderS(in Replica replica)
    {
        if (_s.ControlPlaneDown)
        {
            return double.PositiveInfinity;
        }

        var contactS = replica.RegisteredAtS >= replica.ReachableSinceS
            ? replica.RegisteredAtS
            : Periodic.FirstTick(replica.AnchorS, _s.Parameters.ReconnectIntervalS, replica.ReachableSinceS, double.NegativeInfinity);
        return Branchless.Max(Branchless.Max(replica.NotBeforeS, contactS), Branchless.Max(_s.ControlPlaneSinceS, _s.NowS));
    }

    /// <summary>Counts the probes sent to an old address, once they stop.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CountStaleProbes(int node, ref Replica replica)
    {
        if (replica.State == ReplicaState.Lagging && Probes && replica.Reachable && !replica.Known
            && replica.Route == RejoinRoute.AddressRefresh)
        {
            // Probes come strictly after the end of the last session, as with a known address.
            var sinceS = _s.NowS > replica.SessionEndedS ? _s.NowS : Math.BitIncrement(_s.NowS);
            replica.StaleSinceS = double.IsNaN(replica.StaleSinceS) ? sinceS : replica.StaleSinceS;
        }
        else if (!double.IsNaN(replica.StaleSinceS))
        {
            CloseStaleProbes(node, ref replica, _s.NowS);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CloseStaleProbes(int node, ref Replica replica, double untilS)
    {
        var probes = Periodic.CountTicks(replica.AnchorS, _s.Parameters.ReconnectIntervalS, replica.StaleSinceS, untilS);
        replica.StaleSinceS = double.NaN;
        if (probes > 0)
        {
            replica.StaleRetries += probes;
            _s.Outcome.StaleAddressRetries += probes;
            Note(node, Cause.StaleAddress);
        }
    }

    /// <summary>Hook 1 allowed this probe when it was planned. Any change of the hook's inputs reschedules it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Probe(int node, ref Replica replica)
    {
        if (ProbesOldAddress)
        {
            replica.Known = true;
        }

        // Only a replica that answers is probed. With this constant, the compiler knows the decision.
        var view = new ContactView(Answers: true);
        if ((TObserver.IsWatching ? TreatmentOf(node, view) : Rules.CanAttemptCatchup(in view)) == LaggingTreatment.Exclude)
        {
            ExcludeLagging(node, ref replica);
        }
        else
        {
            BeginHandshake(ref replica);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void ExcludeLagging(int node, ref Replica replica)
    {
        Enter(node, ref replica, ReplicaState.Degraded, Cause.DegradedExcluded);
        PlanOrder(ref replica);
        NoteRebuildCause(node, Cause.DegradedExcluded);
    }

    /// <summary>The restarted process registers. Its old session is over, and a handshake begins at once.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Register(int node, ref Replica replica)
    {
        replica.Known = true;
        replica.RegisteredAtS = _s.NowS;
        if (OrderCarriesAddress)
        {
            // Cycles before the registration could not reach it.
            replica.NotBeforeS = Branchless.Max(replica.NotBeforeS, _s.NowS);
        }

        if (replica.State is ReplicaState.InSync or ReplicaState.PromotionHold)
        {
            var wasInSync = replica.State == ReplicaState.InSync;
            if (CommitsCanRest && Committing)
            {
                // Other replicas may not have acknowledged as much as this one yet, and the commit must not go back.
                NoteCommit();
            }

            ExpectNothing(ref replica);
            Enter(node, ref replica, ReplicaState.Lagging, Cause.Registered);
            replica.SessionEndedS = _s.NowS;
            if (wasInSync)
            {
                BeginEpisode(node, ref replica);
            }
        }

        if (replica.State == ReplicaState.Lagging && replica.Reachable)
        {
            BeginHandshake(ref replica);
        }
    }

    private bool AnyDegraded()
    {
        for (var node = FirstNode; node <= LastNode; node++)
        {
            if (ReplicaAt(node).State == ReplicaState.Degraded)
            {
                return true;
            }
        }

        return false;
    }
}
