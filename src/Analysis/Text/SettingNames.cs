using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Text;

/// <summary>Settings in the words of the field, for readers who have never seen a config.</summary>
internal static class SettingNames
{
    private static readonly Dictionary<ParameterDefinition, string> _names = new()
    {
        [RetentionBytes] = "retention",
        [WalCapacityBytes] = "WAL device",
        [VolumeBytes] = "volume",
        [CatchupRate] = "catch-up rate",
        [ReservationTtl] = "reservation time",
        [ReservationBytes] = "reservation size",
        [MaxRounds] = "round limit",
        [NoProgressRounds] = "rounds without progress",
        [MaxSessions] = "limit on catch-up attempts",
        [RebuildAttempts] = "limit on rebuild attempts",
        [MaxCatchupEntries] = "catch-up size limit",
        [MaxCatchupTime] = "catch-up time limit",
        [RebuildReservationTtl] = "rebuild time limit",
        [RebuildReservationBytes] = "rebuild reservation size",
    };

    internal static string Of(ParameterDefinition setting) => _names.GetValueOrDefault(setting, setting.Key.Replace('_', ' '));
}
