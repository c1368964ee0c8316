using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>What a headline can be about, the worst first. Unlike a mean time, none grows with the horizon.</summary>
internal enum Harm
{
    LostWrites,
    NotRecovered,
    BlockedWrites,
    Rebuild,
}

/// <summary>Finds a harm in a sweep's counts and in single trials, and says what caused it.</summary>
internal static class Harms
{
    /// <summary>NaN if it is unknown. A replica that never recovers has not avoided a rebuild.</summary>
    internal static double ShareOf(this Harm harm, SweepFindings findings, ProtocolVersion version) => harm switch
    {
        Harm.LostWrites => VersionMeasure.Of(findings, Measure.Lost, version).Value,
        Harm.NotRecovered => VersionMeasure.Of(findings, Measure.NotRecovered, version).Value,
        Harm.BlockedWrites when findings.Summary.TellsSafety => findings.RecoveriesOf(version).LongWithoutWrites,
        Harm.BlockedWrites => (double)findings.TotalsOf(version).BlockedS.Walk().Where(slot => slot.Start >= RecoverySample.LongS)
            .Sum(slot => slot.Count) / findings.Scenarios,
        _ => 1 - (CaughtUp(findings, version) * (1 - double.MaxNumber(0, findings.RecoveriesOf(version).RebuiltLater))),
    };

    /// <summary>Whether first recoveries hide enough rebuilds to change a number in the answer.</summary>
    internal static bool HasLaterRebuilds(SweepFindings findings) =>
        findings.Versions.Exists(version => CaughtUp(findings, version) * findings.RecoveriesOf(version).RebuiltLater >= 0.01);

    internal static bool IsIn(this Harm harm, in Outcome outcome) => harm switch
    {
        Harm.LostWrites => outcome.LostEntries > 0,
        Harm.NotRecovered => outcome.Ended != Ending.Completed,
        Harm.BlockedWrites => outcome.BlockedS + outcome.UnavailableS >= RecoverySample.LongS,
        _ => outcome.Rebuilds > 0 || outcome.Ended != Ending.Completed,
    };

    /// <summary>What happened in a trial that has the harm, as a clause about its version; null if the trial does not tell.</summary>
    internal static string? CauseIn(this Harm harm, ProtocolVersion version, VersionTrials trials, long scenario)
    {
        ref readonly var trial = ref trials.Run(scenario);
        var (seen, outcome) = (trial.CausesSeen | (1UL << (int)trial.Result.Reason), trial.Result);
        bool Saw(Cause cause) => (seen >> (int)cause & 1) != 0;
        bool KeepsWritesBeside() =>
            SettingFix.Keeps(
                SettingFix.RebuildBeside.BrokenIn(version.Base, trials.Parameters, trials.Drawn.Faults), Promises.Only(Promise.Lost));
        return harm switch
        {
            Harm.LostWrites when outcome.Rebuilds > 0 && KeepsWritesBeside() => "its rebuilds overwrite the last copies",
            Harm.LostWrites => outcome.Promotions > 0 ? "it promotes a replica that lacks them" : null,
            Harm.BlockedWrites when outcome.UnavailableS > outcome.BlockedS => "it waits for a primary",
            Harm.BlockedWrites => Saw(Cause.WalFull) ? "its WAL device fills up" : "its writes wait for a recovery",
            _ when outcome.Ended == Ending.Unavailable => "it is left without a primary",
            _ when outcome.Ended == Ending.EventBudget => null,
            _ when CutOffTrials.StrandingOf(in trial) == Stranding.Refused && Saw(Cause.ReservationRefused) =>
                "it refuses copies that cannot fit",
            Harm.NotRecovered when outcome.Reason == Cause.StaleAddress => Words(Cause.StaleAddress),
            Harm.NotRecovered when trial.Parameters.WriteRatePerS >= trial.Parameters.CatchupRatePerS => Words(Cause.NotConverging),
            Harm.NotRecovered when outcome.Rebuilds > 1 && trial.Parameters.RebuildTail == RebuildTail.Rolling
                && version.Retention < RetentionRule.WindowAndReservations => "its WAL is dropped during the copy",
            Harm.NotRecovered => Causes.Reasons.Where(Saw).Select(Abort).LastOrDefault(words => words is not null),
            _ => Causes.Reasons.Where(Saw).Prepend(outcome.Reason).Select(Words).FirstOrDefault(words => words is not null),
        };
    }

    private static double CaughtUp(SweepFindings findings, ProtocolVersion version) =>
        (double)findings.TotalsOf(version).CountOf(Fate.CaughtUp) / findings.Scenarios;

    private static string? Words(Cause cause) => cause switch
    {
        Cause.NotRetained => "it has dropped the missed WAL",
        Cause.HistoryLostMidway => "it drops WAL during the replay",
        Cause.PayloadLost => "it notices that payloads are lost",
        Cause.StaleAddress => "it keeps trying the old address",
        Cause.DegradedExcluded => "it never tries a replay",
        Cause.CopyingFaster => "it copies where that is faster",
        Cause.Divergent => "it rebuilds replicas whose logs have diverged",
        Cause.BudgetSessions => "it runs out of catch-up attempts",
        _ => Abort(cause),
    };

    /// <summary>The causes that can also end a rebuild.</summary>
    private static string? Abort(Cause cause) => cause switch
    {
        Cause.NotConverging => "writes outrun its replay",
        Cause.NoProgress => "its replay makes no progress",
        Cause.BudgetRounds => "its replay runs out of rounds",
        Cause.BudgetTime => "its replay exceeds the time limit",
        Cause.BudgetEntries => "its replay exceeds the size limit",
        Cause.ReservationExpired => "its reservation expires",
        Cause.ReservationRevoked => "its reservation runs out of space",
        _ => null,
    };
}
