namespace WalSweep.Mutants;

// V2.2, pacing, and reservations without a session (spec/model.md §19).
internal static partial class MutantTable
{
    private const string V22File = "ProtocolV22.cs";

    private static Mutant[] V22() =>
    [
        new("v2_2-paces-from-80-percent", V22File, "writesPerS > OutrunningShare", "writesPerS > 0.8"),
        new("v2_2-paces-at-90-percent", V22File, "writesPerS > OutrunningShare", "writesPerS >= OutrunningShare"),
        new("v2_2-paces-to-a-quarter", V22File, "_pacedShare = 0.5;", "_pacedShare = 0.25;"),
        new("v2_2-paces-at-3-s-of-work", V22File, "view.RemainderEntries < _nearlyDoneS", "view.RemainderEntries <= _nearlyDoneS"),
        new("v2_2-waits-out-usual-writes", V22File, "Outruns(view.UsualRatePerS, replayPerS) || ", ""),
        new("v2_2-paces-for-slow-replicas", V22File, " && view.CanFollowWrites", ""),
        new("v2_2-paces-in-vain", V22File, "Outruns(limitPerS, replayPerS) ? 0 : limitPerS", "limitPerS"),
        new("v2_2-forgets-held-back-writes", V22File, "ReplayRatePerS = replayPerS + heldBackPerS", "ReplayRatePerS = replayPerS"),
        new("v2_2-copies-that-cannot-start", V22File, "view.CanCopyNow && ", ""),
        new("v2_2-copies-that-are-refused", V22File, " && rules.GrantsRebuild(view.Rebuild).Granted", ""),
        new("v2_2-does-not-watch-for-a-copy", V22File, "WatchesForCopy => true;", "WatchesForCopy => false;"),
        new("v2_2-paces-copies-that-just-fit", V22File, "view.OfferedRatePerS <= view.Fitting", "view.OfferedRatePerS < view.Fitting"),
        new("v2_2-copies-at-the-least-share", V22File, "FittingRatePerS > view.LeastRatePerS", "FittingRatePerS >= view.LeastRatePerS"),
        new("v2_2-paces-doomed-copies", V22File, " && !view.OutlastsReservation", ""),
        new("v2_2-copies-without-headroom", V22File, "_headroom * view.FittingRatePerS", "view.FittingRatePerS"),
        new("v2_2-reserves-up-to-the-mark", V22File, "_headroom * (limits.WalSlowBytes", "(limits.WalSlowBytes"),
        new("v2_2-reserves-as-if-unpaced", V22File, "BreakEvenEntries(replayPerS + heldBackPerS,", "BreakEvenEntries(replayPerS,"),
        new("v2_2-gives-up", V22File, "GivesUpReplicas => false;", "GivesUpReplicas => true;"),
        new("v2_2-only-registers", V22File, "=> RejoinRoute.RegistrationOrProbe;", "=> RejoinRoute.Registration;"),
        new("pacing-ignores-the-least-share", "Simulator.Slowing.cs", "_s.Parameters.MinWriteShare * _s.OfferedPerS", "0"),
        new("waiting-replicas-pace", "Simulator.Slowing.cs", "replica.Position.RatePerS > 0)", "replica.Position.RatePerS >= 0)"),
        new("pacing-hides-rate-changes", "Simulator.Slowing.cs", "Touch(ratePerS != _s.UnpacedPerS ? AllReplicas : 0);", ""),
        new("pacing-outlasts-its-stage", "Simulator.Catchup.cs", "Pace(node, ref replica, 0);", ""),
        new("cut-sessions-lose-their-wal", "Simulator.Catchup.cs", "HoldFor(node, ref replica);", ""),
        new("copies-ignore-the-device", "RebuildView.cs", "Branchless.Min(p.RebuildReservationBytes, p.WalCapacityBytes)",
            "p.RebuildReservationBytes"),
        new("copies-start-on-newer-bases", "Simulator.Rebuild.cs", " & !_s.BaseNewer & ", " & "),
        new("copies-start-beside-others", "Simulator.Rebuild.cs", " & (!Rules.RecoversInTurn | (_s.Copying == 0))", ""),
        new("retries-skip-the-backoff", "Simulator.Rebuild.cs", "cause, _s.NowS + _s.Parameters.RebuildBackoffS",
            "cause, _s.NowS + PlanningS"),
        new("early-reservations-limit-sessions", "Simulator.Wal.cs", "replica.HasSession ? double.PositiveInfinity : ", ""),
        new("reservations-within-the-window", "Simulator.Wal.cs", "Branchless.Max(_s.AlwaysKept, _s.HeadEntries - replica.Position.Value)",
            "_s.HeadEntries - replica.Position.Value"),
        new("probes-find-moved-processes", "Simulator.Faults.cs",
            " || (!replica.Known && replica.Route != RejoinRoute.RegistrationOrProbe)", ""),
        new("probes-do-not-wait-for-registrations", "Simulator.Contact.cs", " && _s.ControlPlaneDown);", ");"),
    ];
}
