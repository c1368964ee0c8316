namespace WalSweep.Analysis.Counting;

/// <summary>What decided a recovery, in words that need no glossary. Files use the short names of <see cref="Spelling"/>.</summary>
internal static class CauseWords
{
    /// <summary>Why a replica did not recover: the clause, and its name in files.</summary>
    internal static (string Words, string Name) Of(FailureCause cause) => cause switch
    {
        FailureCause.NoPrimary => ("no node could become primary", "no_primary"),
        FailureCause.SlowReplay => ("replay is no faster than writes", "slow_replay"),
        FailureCause.CopyTooLong => ("the WAL written during a copy does not fit", "copy_too_long"),
        FailureCause.LaterFault => ("a later recovery did not end", "later_recovery"),
        FailureCause.GivenUp => ("the rebuild attempts ran out", "given_up"),
        _ => ("the simulated time ran out", "out_of_time"),
    };

    /// <summary>Short enough for a column of a table.</summary>
    internal static string Briefly(Cause cause) => cause switch
    {
        Cause.NotRetained => "the WAL was gone",
        Cause.NotConverging => "replay was too slow",
        Cause.ReservationRefused => "too much WAL to reserve",
        Cause.ReservationExpired => "the reservation expired",
        Cause.ReservationRevoked => "the reservation was full",
        Cause.PayloadLost => "payloads were lost",
        Cause.HistoryLostMidway => "WAL was dropped midway",
        Cause.CopyingFaster => "a copy was faster",
        Cause.BudgetRounds => "too many rounds",
        Cause.BudgetEntries => "too much to replay",
        Cause.BudgetTime => "the catch-up time limit",
        Cause.NoProgress => "replay made no progress",
        Cause.StaleAddress => "an old address was tried",
        Cause.WaitingControlPlane => "no order to recover came",
        Cause.DegradedExcluded => "the replica was excluded",
        Cause.NoEligibleCandidate => "no node could take over",
        Cause.Divergent => "the logs had diverged",
        Cause.BudgetSessions => "too many catch-ups",
        Cause.RebuildAttempts => "too many rebuilds",
        Cause.Horizon => "simulated time ran out",
        _ => Of(cause),
    };

    /// <summary>The clause, to follow "because" or a colon.</summary>
    internal static string Of(Cause cause) => cause switch
    {
        Cause.Recovered => "the replica caught up",
        Cause.NotRetained => "the WAL that the replica needs is no longer kept",
        Cause.NotConverging => "writes come as fast as the replica can replay them",
        Cause.ReservationRefused => "recovery would need more WAL than may be reserved",
        Cause.ReservationExpired => "the reservation ran out of time",
        Cause.ReservationRevoked => "the reservation ran out of space",
        Cause.PayloadLost => "data that the WAL refers to is gone",
        Cause.HistoryLostMidway => "the WAL was dropped while the replica replayed it",
        Cause.CopyingFaster => "copying the volume was faster",
        Cause.BudgetRounds => "the catch-up used up its rounds",
        Cause.BudgetEntries => "the catch-up would replay more entries than it may",
        Cause.BudgetTime => "the catch-up would take longer than it may",
        Cause.NoProgress => "the rounds of the catch-up got no shorter",
        Cause.StaleAddress => "the primary looked for the replica at an old address",
        Cause.WaitingControlPlane => "the control plane had not acted yet",
        Cause.DegradedExcluded => "the replica was excluded without a look at its backlog",
        Cause.NoEligibleCandidate => "no node could become primary",
        Cause.Divergent => "the replica holds writes that the primary never had",
        Cause.BudgetSessions => "the replica used up its attempts to catch up",
        Cause.WalFull => "the WAL device was full",
        Cause.RebuildAttempts => "the replica used up its attempts to rebuild",
        Cause.Horizon => "the simulated time ended first",
        _ => Spelling.Of(cause).Replace('_', ' '),
    };
}
