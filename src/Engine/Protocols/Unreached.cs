using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>
/// Tells from one version's outcome that a scenario never reaches what another version does differently. The other version then has the
/// same outcome, to the last bit, and need not be simulated. In doubt, the answer is no. ShortcutTests compares this with plain runs.
/// </summary>
internal static class Unreached
{
    /// <summary>A limit counts as reached from this share on, so that rounding cannot matter.</summary>
    private const double _margin = 0.99;

    /// <summary>The same design with V2's rules for failovers. Only scopes with failovers read those.</summary>
    public static RuleSet WithoutFailover(RuleSet rules) => rules.With(Rule.Promotion, Behaviour.V2).With(Rule.Fencing, Behaviour.V2)
        .With(Rule.EpochOnRestart, Behaviour.V2).With(Rule.Truncation, Behaviour.V2);

    /// <summary>For a version that pins WAL as V1.5 does: whether no pin reaches the size or the time of either retention.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool Retentions(in Scenario scenario, Scope scope, in ScenarioParameters other, in Outcome outcome)
    {
        ref readonly var own = ref scenario.Parameters;
        return scope < Scope.Failover && OnlyCatchesUp(in outcome) && own.HorizonS == other.HorizonS && !scenario.Timeline.IsEmpty
            && outcome.WalPeakBytes < _margin * Branchless.Min(own.RetentionBytes, other.RetentionBytes)
            && outcome.EndS - scenario.Timeline[0].TimeS < _margin * Branchless.Min(own.RetentionTimeS, other.RetentionTimeS);
    }

    /// <summary>Whether V2.3 has this outcome of V2.2: one replica is out, writes are slow enough, and no copy could be faster.</summary>
    public static bool RulesOfV23(in Scenario scenario, Scope scope, in Outcome outcome)
    {
        ref readonly var p = ref scenario.Parameters;
        if (scope != Scope.OneFaultyReplica || p.Replicas == 1 || !OnlyCatchesUp(in outcome))
        {
            return false;
        }

        var writesPerS = p.WriteRatePerS;
        foreach (ref readonly var fault in scenario.Timeline)
        {
            writesPerS = Branchless.Max(writesPerS, fault.Kind == FaultKind.WriteRate ? fault.Value : 0);
        }

        // The slowest replay and the fastest copy that a hook can believe in.
        var replayPerS = p.CatchupRatePerS * Branchless.Min(1, p.RateEstimate);
        var copyBytes = p.CopyBytesAfter(0) / Branchless.Max(1, p.RateEstimate);
        return writesPerS < _margin * ProtocolV22.OutrunningShare * replayPerS
            && outcome.WalPeakBytes < _margin * p.EntryBytes * ProtocolV21.BreakEvenEntries(replayPerS, writesPerS, copyBytes, in p);
    }

    /// <summary>Whether V2.2 has this outcome of V2.1. For that, gaps must also stay in the window, and the control plane up.</summary>
    public static bool RulesOfV22(in Scenario scenario, Scope scope, in Outcome outcome)
    {
        ref readonly var p = ref scenario.Parameters;
        var windowBytes = Branchless.Min(Branchless.Max(p.CheckpointWindowBytes, p.RetentionBytes), p.WalCapacityBytes);
        if (outcome.WalPeakBytes != windowBytes / p.EntryBytes * p.EntryBytes || !RulesOfV23(in scenario, scope, in outcome))
        {
            return false;
        }

        foreach (ref readonly var fault in scenario.Timeline)
        {
            if (fault.Kind == FaultKind.ControlPlaneDown)
            {
                return false;
            }
        }

        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool OnlyCatchesUp(in Outcome outcome) => outcome.Ended == Ending.Completed & (outcome.Rebuilds | outcome.Aborts) == 0;
}
