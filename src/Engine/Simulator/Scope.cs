using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// What can happen in a trial. The simulator is compiled once for each scope, and the compiler leaves out the rules that
/// cannot apply. So each rule is written once, and a simple trial does not pay for failovers.
/// </summary>
/// <remarks>A scenario has the same outcome, to the last bit, in every scope that covers it (ScopeTests).</remarks>
internal interface IScope
{
    /// <summary>Whether only replica 1 can leave sync, never by a latency spike, and the others are enough to commit.</summary>
    static abstract bool OneFaultyReplica { get; }

    /// <summary>Whether it covers faults of the primary, lost disks and lost payloads, with any number of replicas.</summary>
    static abstract bool Failovers { get; }

    /// <summary>Whether it also covers slow replicas, and the other rare faults and settings in <see cref="Scopes.Of"/>.</summary>
    static abstract bool AllRules { get; }

    /// <summary>Whether the trial pauses when its timeline is used up, because more faults may come.</summary>
    static abstract bool Pauses { get; }
}

/// <summary>Outages of one replica, write rate changes, harmless spikes on other replicas, and control outages within a lease.</summary>
internal readonly struct OneFaultyReplicaScope : IScope
{
    public static bool OneFaultyReplica => true;

    public static bool Failovers => false;

    public static bool AllRules => false;

    public static bool Pauses => false;
}

/// <summary>Adds latency spikes, and outages of either replica, for a volume with two replicas.</summary>
internal readonly struct TwoReplicasScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => false;

    public static bool AllRules => false;

    public static bool Pauses => false;
}

/// <summary>Adds faults of the primary, ended leases, lost disks and lost payloads, for any volume.</summary>
internal readonly struct FailoverScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => true;

    public static bool AllRules => false;

    public static bool Pauses => false;
}

/// <summary>Every scenario.</summary>
internal readonly struct FullScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => true;

    public static bool AllRules => true;

    public static bool Pauses => false;
}

/// <summary>Every scenario, for a caller that only asks which <see cref="Promises"/> the trial breaks.</summary>
internal readonly struct JudgedScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => true;

    public static bool AllRules => true;

    public static bool Pauses => false;
}

/// <summary>Every scenario, for a <see cref="PausingTrial"/>.</summary>
internal readonly struct PausingScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => true;

    public static bool AllRules => true;

    public static bool Pauses => true;
}

/// <summary>The scenarios of <see cref="FailoverScope"/>, for a <see cref="SequenceSearch"/>.</summary>
internal readonly struct SearchScope : IScope
{
    public static bool OneFaultyReplica => false;

    public static bool Failovers => true;

    public static bool AllRules => false;

    public static bool Pauses => true;
}

/// <summary>Names the scopes. Up to <see cref="Full"/>, each covers those before it.</summary>
internal enum Scope : byte
{
    OneFaultyReplica,
    TwoReplicas,
    Failover,
    Full,

    /// <summary>As <see cref="Full"/>, without the measures.</summary>
    Judged,
}

/// <summary>Chooses among the scopes.</summary>
internal static class Scopes
{
    /// <summary>The narrowest scope that covers a scenario. A kind of fault that is not named here gets the full one.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="hasLease">False gives the scope for versions without a lease, whose primary needs no control plane.</param>
    public static Scope Of(in Scenario scenario, bool hasLease = true)
    {
        ref readonly var p = ref scenario.Parameters;
        if (p.RebuildTail is RebuildTail.Rolling or RebuildTail.Shared || p.RebuildTarget != RebuildTarget.InPlace
            || p.SyncIntervalS > 0 || p.WalSlowBytes < double.PositiveInfinity || p.ProbeFromRatePerS > 0)
        {
            return Scope.Full;
        }

        // Two sets of bits. Comparing fault by fault would need jumps that the processor cannot predict.
        var outages = Bit(FaultKind.LinkDown) | Bit(FaultKind.LinkUp) | Bit(FaultKind.Crash) | Bit(FaultKind.RestartSameAddress)
            | Bit(FaultKind.RestartNewAddress);
        var spikes = Bit(FaultKind.SpikeStart) | Bit(FaultKind.SpikeEnd);
        var ofVolume = Bit(FaultKind.WriteRate) | Bit(FaultKind.ControlPlaneDown) | Bit(FaultKind.ControlPlaneUp);
        var ofFailovers = Bit(FaultKind.IsolationStart) | Bit(FaultKind.IsolationEnd) | Bit(FaultKind.DiskLoss) | Bit(FaultKind.PayloadLoss)
            | Bit(FaultKind.BaseNewerStart) | Bit(FaultKind.BaseNewerEnd);
        var (kinds, nodes, highest) = (0, 0, p.WriteRatePerS);
        foreach (ref readonly var fault in scenario.Timeline)
        {
            kinds |= Bit(fault.Kind);
            highest = Branchless.Max(highest, fault.Value);
            var namesNode = (ofVolume & Bit(fault.Kind)) == 0;
            nodes |= (namesNode ? 1 : 0) << fault.Node;
        }

        if ((kinds & ~(outages | spikes | ofVolume | ofFailovers)) != 0)
        {
            return Scope.Full;
        }

        // The largest fault value bounds the write rate, so most timelines need no second pass.
        if (((kinds & spikes) != 0 || InFlight.CanFill(in p, highest, extraS: 0)) && InFlight.CanFill(in scenario))
        {
            return Scope.Full;
        }

        const int Primary = 1 << 0, FirstReplica = 1 << 1;
        var mayEndLease = hasLease && (kinds & Bit(FaultKind.ControlPlaneDown)) != 0 && ControlOutageEndsLease(in scenario);
        return (kinds & ofFailovers) != 0 || (nodes & Primary) != 0 || mayEndLease ? Scope.Failover
            : OthersCommit(in p) && (kinds & spikes) == 0 && (nodes & ~FirstReplica) == 0 ? Scope.OneFaultyReplica
            : p.Replicas == 2 ? Scope.TwoReplicas
            : Scope.Failover;
    }

    /// <summary>Whether a scope fills the whole outcome. The others fill only what <see cref="Promises"/> reads of it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool Measures<TScope>() => typeof(TScope) != typeof(SearchScope) && typeof(TScope) != typeof(JudgedScope);

    /// <summary>
    /// Like <see cref="Of"/>, for callers that read only the outcome. A harmless spike changes how far its replica lags, but not
    /// the outcome.
    /// </summary>
    public static Scope ForOutcomeOf(in Scenario scenario, bool hasLease = true)
    {
        var scope = Of(in scenario, hasLease);
        return scope == Scope.TwoReplicas && OthersCommit(in scenario.Parameters) && OthersHaveOnlyHarmlessSpikes(in scenario)
            ? Scope.OneFaultyReplica
            : scope;
    }

    /// <summary>Whether the control plane is down for longer than a lease that it must renew.</summary>
    public static bool ControlOutageEndsLease(in Scenario scenario)
    {
        ref readonly var p = ref scenario.Parameters;
        if (p.LeaseRenewal != LeaseRenewal.Required)
        {
            return false;
        }

        var expiresS = double.PositiveInfinity;
        foreach (ref readonly var fault in scenario.Timeline)
        {
            if (fault.Kind == FaultKind.ControlPlaneDown)
            {
                expiresS = fault.TimeS + p.LeaseTimeoutS;
            }
            else if (fault.Kind == FaultKind.ControlPlaneUp && fault.TimeS > expiresS)
            {
                return true;
            }
            else if (fault.Kind == FaultKind.ControlPlaneUp)
            {
                expiresS = double.PositiveInfinity;
            }
        }

        return expiresS < double.PositiveInfinity;
    }

    /// <summary>Whether writes commit without replica 1.</summary>
    private static bool OthersCommit(in ScenarioParameters p) =>
        p.Durability == Durability.BestEffort || (p.Durability == Durability.SyncQuorum && p.Replicas > 1);

    /// <summary>Whether replica 1 has no spike, and the others only spikes too small to make an acknowledgement overdue.</summary>
    private static bool OthersHaveOnlyHarmlessSpikes(in Scenario scenario)
    {
        ref readonly var p = ref scenario.Parameters;
        var roundTripS = ScenarioParameters.RoundTripS(p.LatencyS, p.FsyncS);
        foreach (ref readonly var fault in scenario.Timeline)
        {
            var isHarmless = fault.Kind is FaultKind.SpikeStart or FaultKind.SpikeEnd
                ? fault.Node > 1 && roundTripS + fault.Value + fault.Value <= p.BarrierTimeoutS
                : fault.Node <= 1;
            if (!isHarmless)
            {
                return false;
            }
        }

        return true;
    }

    private static int Bit(FaultKind kind) => 1 << (int)kind;
}
