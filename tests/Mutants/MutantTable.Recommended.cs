namespace WalSweep.Mutants;

// spec/model.md §25.
internal static partial class MutantTable
{
    private static Mutant[] Recommended() =>
    [
        new("recommended-waits-half-a-copy", "ProtocolV2Recommended.cs", "_patience = 0.25;", "_patience = 0.5;"),
        new("recommended-ignores-a-growing-gap", "ProtocolV2Recommended.cs", "return roomEntries / growsPerS;", "return leftS;"),
        new("recommended-aborts-while-commits-wait", "ProtocolV2Recommended.cs", "if (view.CommitsHaveStopped)", "if (view.ElapsedS < 0)"),
        new("recommended-overwrites-a-needed-replica", "ProtocolV2Recommended.cs", "RebuildTarget.InPlace", "RebuildTarget.Beside"),
        new("recommended-trusts-estimates", "ProtocolV2Recommended.cs", "return view.IsReplayRateMeasured && ", "return "),
        new("recommended-copies-slow-replicas", "ProtocolV2Recommended.cs", " && view.CanFollowWrites", ""),
        new("recommended-lets-the-store-throttle", "ProtocolV2Recommended.cs", "_nearlySlowingShare = 0.75;", "_nearlySlowingShare = 2;"),
        new("recommended-drops-wal-without-control-plane", "Simulator.Wal.cs", "Rules.ReservesToBreakEven && !_s.ControlPlaneDown",
            "Rules.ReservesToBreakEven"),
        new("recommended-forgets-the-old-primary", "Simulator.Failover.cs", "reserved | Only(old)", "reserved"),
        new("recommended-pins-a-divergent-tail", "Simulator.BreakEven.cs", "replica.Position.Value > _s.HeadEntries", "false"),
        new("recommended-reserves-below-its-base", "Simulator.BreakEven.cs", "replica.Position.Value >= ReplicaAt(Primary).BaseLsn",
            "true"),
        new("recommended-misses-resumed-commits", "Simulator.BreakEven.cs", "replica.AskedCommitting != Committing", "false"),
        new("recommended-ignores-a-shared-link", "ScenarioParameters.cs", "RebuildTail == RebuildTail.Shared ? RebuildTail.Shared : ", ""),
    ];
}
