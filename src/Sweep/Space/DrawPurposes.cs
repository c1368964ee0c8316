using WalSweep.Sweep.Sampling;

namespace WalSweep.Sweep.Space;

/// <summary>
/// The purposes of draws that belong to no parameter. They share a range with <see cref="ParameterDefinition.Purpose"/>, and changing one
/// would change every sweep's scenarios. Those of <see cref="Always"/> are drawn for every scenario, the others on demand.
/// </summary>
internal static class DrawPurposes
{
    public const int First = Restart;
    public const int Count = CounterRandomBatch.Width;

    public const int Restart = 65; // Outages are crashes, not link failures.
    public const int AddressChange = 66; // The ordinal is that of the restart.
    public const int Correlated = 67;
    public const int Burst = 68;
    public const int Spike = 69;
    public const int ControlOutage = 70;
    public const int ControlPhase = 71; // The control plane's phase at the start.

    // Which node a primary loss after the first hits. The ordinal is that of the loss, as in the next three.
    public const int LossNode = 81;
    public const int Isolation = 82;
    public const int Partition = 83;
    public const int LossAddressChange = 84;
    public const int PayloadLoss = 85;
    public const int BaseNewer = 86;
    public const int Durability = 87;
    public const int DiskLoss = 95; // The ordinal is that of the primary loss.
    public const int OutageDiskLoss = 102;

    /// <summary>The durability comes last. Each of the others is at its distance from <see cref="First"/>.</summary>
    public static ReadOnlySpan<uint> Always => [Restart, AddressChange, Correlated, Burst, Spike, ControlOutage, ControlPhase, Durability];
}
