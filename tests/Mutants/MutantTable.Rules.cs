namespace WalSweep.Mutants;

// spec/model.md §22 and §23.
internal static partial class MutantTable
{
    private static Mutant[] Rules() =>
    [
        new("mix-ignores-divergent-tails", "MixedRules.cs", "_rebuildsDivergent && view.DivergentEntries > 0", "false"),
        new("mix-checks-reservations-it-lacks", "MixedRules.cs", "Reserves => Retention >= RetentionRule.WindowAndReservations;",
            "Reserves => true;"),
        new("lag-limit-promotes-rebuilding-nodes", "Promotions.cs", "isBetter && report.HasValidDisk &&", "isBetter &&"),
        new("lag-limit-has-no-limit", "Promotions.cs", "report.DurableLsn + view.LagLimitEntries >= view.HeartbeatLsn", "true"),
        new("heartbeats-without-control-plane", "TrialState.Terms.cs", "Role.IsLost || ControlPlaneDown", "Role.IsLost"),
        new("established-forgets-epochs-under-best-effort", "ProtocolV2.cs", "view.Durability == Durability.BestEffort ? view.Epoch : 0",
            "0"),
        new("established-serves-one-replica-early", "Simulator.Epochs.cs", "_s.PromisedCopies - 1 &&", "_s.PromisedCopies - 2 &&"),
        new("established-serves-while-fenced", "Simulator.Epochs.cs", " && !_s.Role.IsFenced)", ")"),
        new("always-kept-keeps-only-the-checkpoint", "Simulator.Wal.cs", "Reserves || Rules.AlwaysKeepsRetention;", "Reserves;"),
        new("always-kept-has-a-timer", "Simulator.Wal.cs", "Rules.AlwaysKeepsRetention ? double.PositiveInfinity : ", ""),
        new("later-term-forgets-two-primaries", "Simulator.Epochs.cs", "_s.HadTwoPrimaries |=", "_s.HadTwoPrimaries ="),
    ];
}
