namespace WalSweep.Tests.Engine;

/// <summary>
/// No recovery beats best_recovery_s, unless writes were held back, or a new primary's copy was newer than snapshot_lag (spec/model.md
/// §11).
/// </summary>
internal sealed class BestRecoveryBound(double snapshotLagEntries) : TrialWatcher
{
    private bool _hasNewerCopy;

    public static bool IsBeaten(in Outcome outcome, TestScenario scenario, ProtocolVersion version) =>
        outcome.RecoveryS < outcome.BestRecoveryS * (1 - 1e-9) && !HoldsBackHead(in outcome, scenario, version);

    /// <summary>A stall in which the head still moves speeds up no recovery. Without correction 9, blocked_s leaves it out.</summary>
    public static bool HoldsBackHead(in Outcome outcome, TestScenario scenario, ProtocolVersion version) => outcome.BlockedS > 0
        && new TestScenario(scenario.Parameters with { HasUncorrectedStall = true }, scenario.Timeline).Run(version).BlockedS > 0;

    public static void Check(in Outcome outcome, TestScenario scenario, ProtocolVersion version)
    {
        if (IsBeaten(in outcome, scenario, version))
        {
            var watcher = new BestRecoveryBound(scenario.Parameters.SnapshotLagBytes / scenario.Parameters.EntryBytes);
            var state = new TrialState();
            watcher.Run(version, scenario.Scenario, ref state);
            Assert.True(watcher._hasNewerCopy, "faster than best_recovery_s");
        }
    }

    protected override void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause) =>
        _hasNewerCopy |= to == ReplicaState.Rebuilding && state.PrimaryTerm > 0
            && Math.Floor(state.TailEntries) > state.HeadEntries - snapshotLagEntries;
}
