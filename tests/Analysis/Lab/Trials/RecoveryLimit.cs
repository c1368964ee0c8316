namespace WalSweep.Tests.Analysis.Trials;

/// <summary>
/// The fastest recovery from one outage that the WAL device and the rates allow without slowing writes (spec/model.md §11). It is
/// calculated, so it depends on no version, retention or control plane.
/// </summary>
/// <param name="LagS">The least time for which the replica is reachable but behind; +∞ if it cannot recover by the horizon.</param>
/// <param name="UnnoticedS">How long the replica is back before its acknowledgement is overdue. That time does not count.</param>
internal readonly record struct RecoveryLimit(double LagS, double UnnoticedS)
{
    /// <summary>A sweep's scenarios have at most three write rates in turn.</summary>
    private const int _mostPhases = 8;

    /// <summary>Keeps a rounding error from costing the replica a whole entry.</summary>
    private const double _roundingEntries = 1e-6;

    /// <summary>A trial's time, to compare with <see cref="LagS"/>; +∞ if the replica did not recover.</summary>
    /// <remarks>
    /// <c>walsweep why</c> measures the same time, unless the replica is back before it leaves InSync. There, a registration or
    /// stopped writes can move its start.
    /// </remarks>
    internal double LagOf(OutcomeKind kind, double recoveryWithoutHoldS) =>
        kind == OutcomeKind.NotRecovered ? double.PositiveInfinity : Math.Max(0, recoveryWithoutHoldS - UnnoticedS);

    /// <summary>The limit for one version, with the kind of copy that it makes.</summary>
    internal static RecoveryLimit? Of(in Scenario scenario, ProtocolVersion version)
    {
        var parameters = scenario.Parameters.Under(version);
        return Of(new Scenario(in parameters, scenario.Timeline));
    }

    /// <summary>The limit of a scenario; null unless it has one outage of one replica, and writes can go on without that replica.</summary>
    internal static RecoveryLimit? Of(in Scenario scenario)
    {
        ref readonly var p = ref scenario.Parameters;
        var needsEveryReplica = p.Durability == Durability.SyncAll || (p.Durability == Durability.SyncQuorum && p.Replicas == 1);
        if (needsEveryReplica || Scopes.ControlOutageEndsLease(in scenario) || OnlyOutage(scenario.Timeline) is not var (down, backS))
        {
            return null;
        }

        Span<Phase> phases = stackalloc Phase[_mostPhases];
        var writes = new Writes(in p, phases[..Phase.Fill(in scenario, phases)]);
        var isCrash = down.Kind == FaultKind.Crash;
        var position = Math.Floor(writes.HeadAt(down.TimeS - p.LatencyS - (isCrash ? p.FsyncS : 0)) + _roundingEntries);
        var roundTripS = ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS);
        var noticedS = Math.Max(backS, writes.FirstMessageS(down.TimeS - roundTripS) + p.BarrierTimeoutS);

        // A restarted process can announce itself. A broken link shows only when an acknowledgement is overdue.
        var endS = writes.EarliestBarrierS(isCrash ? backS : noticedS, position) + roundTripS;
        return new(endS <= p.HorizonS ? Math.Max(0, endS - noticedS) : double.PositiveInfinity, noticedS - backS);
    }

    /// <summary>Null if there is any other fault than changes of the write rate and outages of the control plane.</summary>
    private static (Fault Down, double BackS)? OnlyOutage(ReadOnlySpan<Fault> timeline)
    {
        var (down, backS, phases) = (default(Fault?), double.NaN, 1);
        foreach (ref readonly var fault in timeline)
        {
            switch (fault.Kind)
            {
                case FaultKind.LinkDown or FaultKind.Crash when down is null && fault.Node > 0:
                    down = fault;
                    break;
                case FaultKind.LinkUp or FaultKind.RestartSameAddress or FaultKind.RestartNewAddress:
                    backS = fault.TimeS;
                    break;
                case FaultKind.WriteRate when phases < _mostPhases:
                    phases++;
                    break;
                case FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp:
                    break;
                default:
                    return null;
            }
        }

        return down is { } only && backS >= 0 ? (only, backS) : null;
    }

    /// <summary>A period with one write rate. <c>RoomEntries</c> is how far a recovery may lag in it without slowing writes.</summary>
    private readonly record struct Phase(double FromS, double ToS, double FirstHead, double RatePerS, double RoomEntries)
    {
        internal Linear HeadAt(Linear timeS) => FirstHead + (RatePerS * (timeS - FromS));

        /// <returns>The number of phases.</returns>
        internal static int Fill(in Scenario scenario, Span<Phase> phases)
        {
            phases[0] = From(in scenario.Parameters, 0, 0, scenario.Parameters.WriteRatePerS);
            var count = 1;
            foreach (ref readonly var fault in scenario.Timeline)
            {
                if (fault.Kind == FaultKind.WriteRate)
                {
                    var before = phases[count - 1] with { ToS = fault.TimeS };
                    phases[count - 1] = before;
                    phases[count++] = From(in scenario.Parameters, fault.TimeS, before.HeadAt(fault.TimeS).AtZero, fault.Value);
                }
            }

            return count;
        }

        private static Phase From(in ScenarioParameters p, double fromS, double head, double ratePerS)
        {
            // The checkpoint window needs no pin, so it slows nothing. WAL is kept in whole entries, which can add one.
            var unslowedBytes = ratePerS > p.WalSlowRatePerS ? Math.Max(p.WalSlowBytes, p.CheckpointWindowBytes) : p.WalCapacityBytes;
            var roomEntries = (Math.Min(p.WalCapacityBytes, unslowedBytes) / p.EntryBytes) + 1;
            return new(fromS, Math.Max(fromS, p.HorizonS), head, ratePerS, roomEntries);
        }
    }

    /// <summary>
    /// Recoveries against a head that is never slowed. Given the phases in which a recovery starts, ends its copy and ends its replay,
    /// all times and lags are linear in the start. So the best start is at one end of the range of starts whose WAL fits.
    /// </summary>
    private readonly ref struct Writes(ref readonly ScenarioParameters parameters, ReadOnlySpan<Phase> phases)
    {
        private readonly ref readonly ScenarioParameters _p = ref parameters;
        private readonly ReadOnlySpan<Phase> _phases = phases;

        internal double HeadAt(double timeS) => _phases[PhaseAt(timeS)].HeadAt(timeS).AtZero;

        /// <summary>The primary sends a message with every write, and at every barrier_interval.</summary>
        internal double FirstMessageS(double fromS)
        {
            var barrierS = Math.Ceiling(fromS / _p.BarrierIntervalS) * _p.BarrierIntervalS;
            for (var index = PhaseAt(fromS); index < _phases.Length; index++)
            {
                if (_phases[index].RatePerS > 0)
                {
                    return Math.Min(barrierS, index == 0 ? fromS : Math.Max(fromS, _phases[index].FromS));
                }
            }

            return barrierS;
        }

        /// <summary>The earliest final barrier of a catch-up or a copy that starts at <paramref name="fromS"/> or later.</summary>
        internal double EarliestBarrierS(double fromS, double position)
        {
            var isStreamed = _p.StreamsBesideCopy;
            var bestS = isStreamed ? StreamedCopyEndsS(fromS, position) : double.PositiveInfinity;
            for (var first = PhaseAt(fromS); first < _phases.Length && _phases[first].FromS < bestS; first++)
            {
                var starts = new StartRange(Math.Max(fromS, _phases[first].FromS), _phases[first].ToS);
                var head = _phases[first].HeadAt(Linear.Start);
                bestS = Math.Min(bestS, AfterReplayS(first, starts, Linear.Start, head - position));
                if (_p.RebuildTail == RebuildTail.Shared)
                {
                    // A copy that waits for the end of a burst need not send that burst.
                    bestS = Math.Min(bestS, StreamedCopyEndsS(Math.Max(fromS, _phases[first].FromS), position));
                }

                if (isStreamed)
                {
                    continue;
                }

                // A copy moves the volume or the changed blocks, whichever is less. Trying both is safe: the longer one never wins.
                var snapshot = head - (_p.SnapshotLagBytes / _p.EntryBytes);
                bestS = Math.Min(bestS, AfterCopyS(first, starts, snapshot, _p.VolumeBytes / _p.CopyBytesPerS));
                if (_p.ChangedFraction < double.PositiveInfinity)
                {
                    var copyS = _p.ChangedFraction * _p.EntryBytes / _p.CopyBytesPerS * (head - position);
                    bestS = Math.Min(bestS, AfterCopyS(first, starts, snapshot, copyS));
                }
            }

            return bestS;
        }

        /// <summary>On a shared link, the writes of each phase slow the copy down, or set it back (spec/model.md §26).</summary>
        private double StreamedCopyEndsS(double startS, double position)
        {
            var leftBytes = _p.CopyBytesAfter(Math.Max(0, HeadAt(startS) - position));
            if (_p.RebuildTail != RebuildTail.Shared || leftBytes == 0)
            {
                return startS + (leftBytes / _p.RebuildRateBytesPerS);
            }

            foreach (ref readonly var phase in _phases[PhaseAt(startS)..])
            {
                var fromS = Math.Max(startS, phase.FromS);
                var bytesPerS = _p.LeftOf(_p.RebuildRateBytesPerS, phase.RatePerS);
                var phaseBytes = bytesPerS * (phase.ToS - fromS);
                if (bytesPerS > 0 && phaseBytes >= leftBytes)
                {
                    return fromS + (leftBytes / bytesPerS);
                }

                leftBytes -= phaseBytes;
            }

            return double.PositiveInfinity;
        }

        private int PhaseAt(double timeS)
        {
            var index = _phases.Length - 1;
            while (index > 0 && _phases[index].FromS > timeS)
            {
                index--;
            }

            return index;
        }

        /// <summary>The earliest final barrier after a copy that starts in the phase <paramref name="first"/>.</summary>
        private double AfterCopyS(int first, StartRange starts, Linear snapshot, Linear copyS)
        {
            var (copiedS, bestS) = (Linear.Start + copyS, double.PositiveInfinity);
            for (var index = first; index < _phases.Length && !starts.IsEmpty; index++)
            {
                ref readonly var phase = ref _phases[index];
                var endingHere = starts.Where(phase.FromS, atMost: copiedS).Where(copiedS, atMost: phase.ToS);
                bestS = Math.Min(bestS, AfterReplayS(index, endingHere, copiedS, phase.HeadAt(copiedS) - snapshot));
                starts = starts.Where(phase.HeadAt(phase.ToS) - snapshot, atMost: phase.RoomEntries);
            }

            return bestS;
        }

        /// <summary>The earliest final barrier of a replay that begins in the phase <paramref name="first"/>.</summary>
        private double AfterReplayS(int first, StartRange starts, Linear timeS, Linear lag)
        {
            var bestS = double.PositiveInfinity;
            for (var index = first; index < _phases.Length && !starts.IsEmpty; index++)
            {
                ref readonly var phase = ref _phases[index];
                var barrier = Math.Max(_p.BarrierEntries, phase.RatePerS * ScenarioParameters.RoundTripS(_p.LatencyS, _p.FsyncS));
                var gainPerS = _p.CatchupRatePerS - phase.RatePerS;
                starts = starts.Where(lag, atMost: phase.RoomEntries);
                bestS = Math.Min(bestS, starts.Where(lag, atMost: barrier).Least(timeS));
                if (gainPerS > 0)
                {
                    var doneS = timeS + (1 / gainPerS * (lag - barrier));
                    bestS = Math.Min(bestS, starts.Where(barrier, atMost: lag).Where(doneS, atMost: phase.ToS).Least(doneS));
                }

                (lag, timeS) = (lag - (gainPerS * (phase.ToS - timeS)), phase.ToS);
                starts = starts.Where(lag, atMost: phase.RoomEntries);
            }

            return bestS;
        }
    }
}
