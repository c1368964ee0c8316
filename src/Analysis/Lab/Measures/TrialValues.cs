using WalSweep.Sweep.Rows;
using static WalSweep.Analysis.Measures.TrialValue;

namespace WalSweep.Analysis.Measures;

/// <summary>The numbers of a trial from which measures are made.</summary>
internal static class TrialValues
{
    private const double _never = double.PositiveInfinity;

    /// <summary>Even slowed writes mostly exceed this time, because the default horizon is 8 h or more.</summary>
    private const double _stuckAfterS = 600;

    public static readonly TrialValue
        Ended = Stored(RowColumns.Ended, trial => (int)trial.Outcome.Ended),
        Route = Stored(RowColumns.Path, trial => (int)trial.Outcome.Path),
        Reason = Stored(RowColumns.Reason, trial => Causes.NumberOf(trial.Outcome.Reason)),
        IsExplicit = Stored(RowColumns.Explicit, trial => trial.Outcome.Explicit ? 1 : 0),
        Rebuilds = Stored(RowColumns.Rebuilds, trial => trial.Outcome.Rebuilds),
        Failovers = Stored(RowColumns.Promotions, trial => trial.Outcome.Promotions),
        LostEntries = Stored(RowColumns.LostEntries, trial => trial.Outcome.LostEntries),
        LeakedEntries = Stored(RowColumns.LeakedEntries, trial => trial.Outcome.LeakedEntries),
        FirstRecoveryS = Stored(RowColumns.RecoveryS, trial => trial.Outcome.RecoveryS),
        WorstRecoveryS = Stored(RowColumns.WorstRecoveryS, trial => trial.Outcome.WorstRecoveryS),
        BlockedS = Stored(RowColumns.BlockedS, trial => trial.Outcome.BlockedS),
        UnavailableS = Stored(RowColumns.UnavailableS, trial => trial.Outcome.UnavailableS),
        WalPeakBytes = Stored(RowColumns.WalPeakBytes, trial => trial.Outcome.WalPeakBytes),
        SentBytes = Stored(RowColumns.TransferredBytes, trial => trial.Outcome.TransferredBytes);

    public static readonly TrialValue
        Mode = Simulated(trial => (int)trial.Durability),
        IsBestEffort = Mode.Is((int)Durability.BestEffort),
        LosesPrimary = Simulated(trial => trial.LosesPrimary),
        HitsAllReplicas = Simulated(trial => trial.HitsAllReplicas);

    /// <summary>Whether every replica is in sync at the end.</summary>
    public static readonly TrialValue Recovers = EndsAs(Ending.Completed);

    /// <summary>The paths that involve no copy come first.</summary>
    public static readonly TrialValue CopiesFirst = Route.Exceeds((int)RecoveryPath.Catchup);

    public static readonly TrialValue HasRebuild = Rebuilds.Exceeds(0);

    public static readonly TrialValue WithoutWritesS = UnavailableS + BlockedS;

    /// <summary>Whether writes are still blocked or slowed at the end.</summary>
    public static readonly TrialValue IsStuck = Simulated(
        trial => trial.HeldBackAtEnd > 0,
        inRows: EndsAs(Ending.Unavailable) | ((EndsAs(Ending.Stalled) | EndsAs(Ending.Degraded)) & WithoutWritesS.Exceeds(_stuckAfterS)));

    /// <summary>Whether a longer horizon would add nothing to the trial's times and bytes.</summary>
    public static readonly TrialValue IsSettled = Simulated(
        trial => trial.IsSettled,
        inRows: Recovers | EndsAs(Ending.Failed) | (Reason.Is(Causes.NumberOf(Cause.ReservationRefused)) & !IsStuck));

    /// <summary>The longest recovery of any replica. It is 0 if none fell behind, and never if one does not recover.</summary>
    public static readonly TrialValue SlowestS = If(Recovers, If(WorstRecoveryS.Exceeds(0), WorstRecoveryS, 0), _never);

    /// <summary>The first recovery; never if it did not end, and no value if there was nothing to recover from.</summary>
    public static readonly TrialValue FirstOrNeverS = If(FirstRecoveryS.IsMissing & !Recovers, _never, FirstRecoveryS);

    public static TrialValue EndsAs(Ending ending) => Ended.Is((int)ending);

    public static TrialValue Takes(RecoveryPath path) => Route.Is((int)path);
}
