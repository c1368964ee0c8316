namespace WalSweep.Analysis.Maps;

/// <summary>The parameters that an operator chooses. A sweep counts maps of those that it varies, for <c>cells/</c>.</summary>
internal static class OperatorSetting
{
    /// <summary>The first five are counted in every sweep, the rest only in sweeps of a single version.</summary>
    internal const int OfEverySweep = 5;

    /// <summary>Receipts depend on this order.</summary>
    internal static IReadOnlyList<ParameterDefinition> All { get; } =
    [
        VolumeParameters.RetentionBytes,
        RecoveryParameters.ReservationTtl,
        RecoveryParameters.ReservationBytes,
        RecoveryParameters.MaxRounds,
        RecoveryParameters.PromotionHold,

        RecoveryParameters.NoProgressRounds,
        RecoveryParameters.MaxSessions,
        RecoveryParameters.MaxCatchupEntries,
        RecoveryParameters.MaxCatchupTime,
        RecoveryParameters.ReconnectInterval,
        RecoveryParameters.ProbeFromRate,
        RecoveryParameters.RebuildReservationTtl,
        RecoveryParameters.RebuildReservationBytes,
        RecoveryParameters.RebuildAttempts,
        RecoveryParameters.RebuildBackoff,
        RecoveryParameters.ControlCycle,
        RecoveryParameters.HeartbeatDelay,
        RecoveryParameters.RegistrationDelay,
        RecoveryParameters.PlanDelay,
        RecoveryParameters.LeaseTimeout,
        VolumeParameters.BarrierInterval,
        VolumeParameters.BarrierTimeout,
        VolumeParameters.BarrierEntries,
        VolumeParameters.InflightEntries,
        VolumeParameters.CheckpointWindow,
        VolumeParameters.RetentionTime,
        VolumeParameters.WalCapacityBytes,
    ];
}
