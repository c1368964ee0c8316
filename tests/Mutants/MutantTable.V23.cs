namespace WalSweep.Mutants;

// V2.3, pacing by progress, and estimated rates (spec/model.md §20 and §21).
internal static partial class MutantTable
{
    private const string V23File = "ProtocolV23.cs";
    private const string EstimatesFile = "Simulator.Estimates.cs";

    private static Mutant[] V23() =>
    [
        new("v2_3-reserves-up-to-the-mark", V23File, "_headroom * (limits.WalSlowBytes", "(limits.WalSlowBytes"),
        new("v2_3-limits-rebuilds", V23File, "LimitsRebuildReservations => false;", "LimitsRebuildReservations => true;"),
        new("v2_3-nearly-slows-past-the-share", V23File, ">= _nearlySlowingShare", "> _nearlySlowingShare"),
        new("v2_3-waits-out-bursts-after-a-copy", V23File, "view.ReplayRatePerS) && !view.AfterRebuild", "view.ReplayRatePerS)"),
        new("v2_3-waits-until-writes-are-slowed", V23File, "(nearlySlows || !WaitsOutBurst(in view))", "!WaitsOutBurst(in view)"),
        new("v2_3-aborts-needed-replays", V23File, ">= replayPerS && !view.IsNeeded", ">= replayPerS"),
        new("v2_3-equal-rates-converge", V23File, "view.OfferedRatePerS >= replayPerS", "view.OfferedRatePerS > replayPerS"),
        new("v2_3-copies-needed-replicas", V23File, "!view.IsNeeded && view.CanCopyNow", "view.CanCopyNow"),
        new("v2_3-copies-twice", V23File, "!view.AfterRebuild && !view.IsNeeded", "!view.IsNeeded"),
        new("v2_3-forgets-held-back-writes", V23File, "replayPerS + heldBackPerS", "replayPerS"),
        new("v2_3-lets-writes-wait", V23File, "view.WritesWait || ", ""),
        new("v2_3-copies-what-just-fills-the-device", V23File, "view.CopyS < view.DeviceRoom", "view.CopyS <= view.DeviceRoom"),
        new("v2_3-copies-without-a-turn", V23File, "!view.OthersReplay && ", ""),
        new("v2_3-copies-without-headroom", V23File, "_headroom * view.DeviceRoomEntries", "view.DeviceRoomEntries"),
        new("v2_3-replays-in-order-of-arrival", V23File, "SmallestGapFirst => true;", "SmallestGapFirst => false;"),
        new("need-is-not-watched", "Simulator.Rates.cs", "replica.AskedIsNeeded != AbsentAreNeeded", "false"),
        new("refusals-wake-refusals", "Simulator.Rates.cs", " && !_s.HasJustRefused", ""),
        new("absent-replicas-count-as-ready", "Simulator.Rebuild.cs", "ready += replica.Reachable && ", "ready += "),
        new("budgets-ignore-a-new-copy-rate", "Simulator.Rebuild.cs", "ForgetPace(ref replica);", ""),
        new("pacing-follows-the-estimate", "Simulator.Slowing.cs", "* ReplayPerS(in replica)", "* BelievedPerS(ReplayPerS(in replica))"),
        new("rates-are-watched-for-2-s", EstimatesFile, "_watchS = 1;", "_watchS = 2;"),
        new("learning-wakes-no-refusal", EstimatesFile, "AskAllAgain();", ""),
        new("learning-asks-no-replay", EstimatesFile, "ReplicaAt(node).AskedHeadPerS = double.NaN;", ""),
        new("failed-copies-teach-the-replay-rate", "Simulator.Rebuild.cs", "ofReplay: replica.State == ReplicaState.CatchUpAfterRebuild",
            "ofReplay: true"),
        new("estimates-miss-a-new-copy-rate", "Simulator.Rebuild.cs", "UpdateBeliefs();", ""),
    ];
}
