namespace WalSweep.Mutants;

// Rules that only a setting switches on: live WAL beside copies, changed blocks, unnoticed restarts, idle volumes, syncs
// now and then, slowed writes.
internal static partial class MutantTable
{
    private static Mutant[] Options() =>
    [
        OfDefaultTail("auto-always-holds", "Simulator.BreakEven.cs", "Rules.StreamsByDefault ?", "false ?"),
        OfDefaultTail("auto-always-streams", "Simulator.BreakEven.cs", "Rules.StreamsByDefault ?", "true ?"),
        OfDefaultTail("v2-holds-by-default", "ProtocolV2.cs", "StreamsByDefault => true", "StreamsByDefault => false"),
        OfDefaultTail("v2_1-streams-by-default", "ProtocolV21.cs", "RecoversInTurn => true;",
            "RecoversInTurn => true; public static bool StreamsByDefault => true;"),
        OfDefaultTail("retention-decides-streaming", "MixedRules.cs", "= grant.StreamsByDefault", "= retention.StreamsByDefault"),
        new("auto-overrules-held", "Simulator.BreakEven.cs", "p.RebuildTail == RebuildTail.Auto",
            "p.RebuildTail is RebuildTail.Auto or RebuildTail.Held"),
        new("streamed-wal-is-reserved", "RebuildView.cs", "isStreamed ? 0 : lagEntries", "lagEntries"),
        new("streamed-wal-is-pinned", "Simulator.Rebuild.cs", "if (!StreamsBesideCopy)", "if (true)"),
        new("streamed-wal-is-replayed", "Simulator.Rebuild.cs", "if (StreamsBesideCopy)", "if (false)"),
        new("streamed-payloads-are-lost", "Simulator.Payload.cs", "(replica.Stage == SessionStage.Copy && !StreamsBesideCopy)",
            "replica.Stage == SessionStage.Copy"),
        new("v2_1-replays-streamed-wal-too", "ProtocolV21.cs", "(replayPerS - writesPerS) * untilCopiedS", "replayPerS * untilCopiedS"),
        new("new-primaries-know-changed-blocks", "Simulator.Failover.cs", "ReplicaAt(node).MissesFromLsn = double.NegativeInfinity;", ""),
        new("crashes-change-no-blocks", "Simulator.Faults.cs",
            "replica.MissesFromLsn = Branchless.Min(replica.MissesFromLsn, position);", ""),
        new("copies-of-less-than-nothing", "Simulator.FirstRecovery.cs", "Branchless.Max(0, head - replica.MissesFromLsn)",
            "head - replica.MissesFromLsn"),
        new("quick-restarts-are-noticed", "Simulator.Contact.cs", "replica.RestartUnnoticed ? double.PositiveInfinity : ", ""),
        new("noticed-restarts-are-forgotten", "Simulator.Faults.cs", "(replica.Known || replica.RestartUnnoticed) && ", ""),
        new("idle-volumes-are-probed", "Simulator.Contact.cs", "_s.OfferedPerS >= _s.Parameters.ProbeFromRatePerS ||", "true ||"),
        new("what-arrived-is-synced", "Simulator.Syncs.cs", "_s.NowS - _s.Parameters.FsyncS", "_s.NowS"),
        new("syncs-forget-who-came-back", "Simulator.Catchup.cs", "if (SyncsAtTimes)", "if (SyncsAtTimes && _s.NowS == 0)"),
        new("slowed-writes-ease-at-the-mark", "Simulator.Slowing.cs", "_easedShare = 0.875", "_easedShare = 1"),
    ];

    private static Mutant OfDefaultTail(string name, string file, string original, string replacement) =>
        new(name, file, original, replacement) { Tests = ["WalSweep.Tests.Engine.Naive.DefaultTailAgreementTests"] };
}
