namespace WalSweep.Sweep.Rows;

/// <summary>
/// Descriptions that were corrected after their release. People read the corrected text. Parquet footers keep the released text,
/// because a part must have the same bytes whichever release wrote it.
/// </summary>
/// <remarks>To reword a column, a parameter or an "auto" rule, add its new and its released text here.</remarks>
internal static class CorrectedMeanings
{
    public const string BestRecovery = "The fastest possible first recovery, by catch-up or rebuild, with the WAL that this version kept. "
        + "Keeping more WAL or pacing writes can beat it.";

    public const string Blocked = "Time in which clients offered writes, and the primary could not commit them. "
        + "If it held back half of them, half of the time counts.";

    public const string NeedlessRebuild = "The first recovery copied the volume, although the missed WAL fitted the retention and a "
        + "replay was faster. This holds even if V1, a timer or a small WAL device had already dropped that WAL.";

    public const string WalPinned = "WAL kept beyond the checkpoint window, integrated over time. Includes what V2 always keeps.";

    public const string WalPinnedInCell = "WAL kept beyond the checkpoint window, integrated over time and summed over all trials.";

    private static readonly Dictionary<string, string> _released = new()
    {
        [BestRecovery] = "The shortest time in which any protocol could have made the first recovery, by catching up or by a rebuild.",
        [Blocked] = "Time in which writes were blocked. If half of them were, half of the time counts.",
        [NeedlessRebuild] =
            "Rebuilt although catching up was faster: the first recovery copied the volume although the missed WAL was still kept.",
        [WalPinned] = "WAL kept for recovering replicas beyond what is kept anyway, summed over time.",
        [WalPinnedInCell] = "WAL kept for recovering replicas beyond what is kept anyway, summed over time and over all trials.",
        [Space.VolumeParameters.CatchupRate.Meaning] =
            "Entries that a replica replays per second to catch up. Replicas that replay at the same time share this rate.",
        [Space.RecoveryParameters.MinWriteShare.Meaning] =
            "The least share of the offered writes that V2.3 admits while it slows them down for a recovery. At 1 it never slows them.",
        [Space.RecoveryParameters.RebuildAttempts.Meaning] =
            "Failed rebuilds after which a replica is given up. Rebuilds that a fault cuts off do not count.",
        [Space.RecoveryParameters.RebuildReservationTtl.Meaning] =
            "How long V2 reserves WAL for one rebuild. A rebuild that takes longer has failed.",
        [Space.RecoveryParameters.RebuildTail.Meaning] =
            "What happens to WAL that is written while a volume is copied. \"held\" keeps it for the replica. "
            + "\"rolling\" keeps only the retention under V1 and V1.5, so a copy that takes too long must start again. "
            + "\"streamed\" sends it to the replica beside the copy, so none is kept.",
    };

    /// <summary>These were released with "in step" for "in sync". The last is a column of the cell files.</summary>
    private static readonly string[] _onceInStep =
    [
        Space.VolumeParameters.SyncInterval.Meaning, Space.RecoveryParameters.MaxSessions.Meaning,
        Space.RecoveryParameters.PromotionHold.Meaning,
        "Trials with this outcome: the replica was given up, or was not in sync at the end.",
    ];

    /// <summary>The text that Parquet footers store for a description.</summary>
    public static string Stored(string meaning) => _onceInStep.Contains(meaning)
        ? meaning.Replace("in sync", "in step", StringComparison.Ordinal)
        : _released.GetValueOrDefault(meaning, meaning);
}
