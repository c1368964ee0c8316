using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Trials;

/// <summary>The WAL that a primary keeps for an absent replica. Every chart that compares missed WAL with the retention uses it.</summary>
internal static class RetainedWal
{
    /// <summary>False for V1 and V2 recommended, which ignore <c>retention_bytes</c>.</summary>
    internal static bool FollowsSetting(ProtocolVersion version) =>
        version.Retention != RetentionRule.CheckpointOnly && !version.ReservesToBreakEven;

    /// <summary>The retention, but at least the checkpoint window, and at most the WAL device.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double Bytes(double retentionBytes, double windowBytes, double deviceBytes) =>
        Branchless.Min(Branchless.Max(windowBytes, retentionBytes), deviceBytes);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double Bytes(in ScenarioParameters p) => Bytes(p.RetentionBytes, p.CheckpointWindowBytes, p.WalCapacityBytes);

    /// <summary>V1 ignores the retention, and keeps only the checkpoint window.</summary>
    internal static double Bytes(ProtocolVersion version, double retentionBytes, double windowBytes, double deviceBytes) =>
        Bytes(version.Retention == RetentionRule.CheckpointOnly ? 0 : retentionBytes, windowBytes, deviceBytes);

    /// <summary>A variant with a retention of its own does not.</summary>
    internal static bool UsesSweptRetention(ProtocolVersion version) => FollowsSetting(version)
        && !(version is Variant variant && variant.Settings.ContainsKey(VolumeParameters.RetentionBytes));
}
