using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

/// <summary>The primary's view of a replica (spec/model.md §8).</summary>
public enum ReplicaState : byte
{
    /// <summary>In sync with the primary; the only state that counts for durability.</summary>
    InSync,

    /// <summary>It fell behind, and how it comes back is not decided yet.</summary>
    Lagging,

    /// <summary>Replays the WAL it missed.</summary>
    CatchingUp,

    /// <summary>In sync again, but it does not count yet (V2).</summary>
    PromotionHold,

    /// <summary>Only a rebuild can bring it back; waits for the order.</summary>
    NeedsRebuild,

    /// <summary>The volume is being copied to it.</summary>
    Rebuilding,

    /// <summary>Replays the WAL written since the base of its rebuild.</summary>
    CatchUpAfterRebuild,

    /// <summary>Excluded, as under V1, until the control plane orders its return.</summary>
    Degraded,

    /// <summary>Given up after its last permitted rebuild.</summary>
    Failed,

    /// <summary>It is the primary itself.</summary>
    Primary,
}

/// <summary>The legal transitions between replica states. The simulator checks every one against it.</summary>
internal static class Transitions
{
    private const int _inSyncBit = 1 << (int)ReplicaState.InSync;
    private const int _laggingBit = 1 << (int)ReplicaState.Lagging;
    private const int _catchingUpBit = 1 << (int)ReplicaState.CatchingUp;
    private const int _promotionHoldBit = 1 << (int)ReplicaState.PromotionHold;
    private const int _needsRebuildBit = 1 << (int)ReplicaState.NeedsRebuild;
    private const int _rebuildingBit = 1 << (int)ReplicaState.Rebuilding;
    private const int _catchUpAfterRebuildBit = 1 << (int)ReplicaState.CatchUpAfterRebuild;
    private const int _degradedBit = 1 << (int)ReplicaState.Degraded;
    private const int _primaryBit = 1 << (int)ReplicaState.Primary;

    /// <summary>Whether a replica may go from one state to another.</summary>
    /// <remarks>The simulator passes a constant target state, so the compiler folds the table.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static bool IsLegal(ReplicaState from, ReplicaState to) => (LeftFor(to) >> (int)from & 1) != 0;

    // A bit for each legal source state. Any other transition is a simulator bug.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int LeftFor(ReplicaState to) => to switch
    {
        ReplicaState.InSync => _catchingUpBit | _promotionHoldBit | _catchUpAfterRebuildBit,
        ReplicaState.Lagging => _inSyncBit | _catchingUpBit | _promotionHoldBit | _degradedBit | _primaryBit,
        ReplicaState.CatchingUp => _laggingBit | _degradedBit,
        ReplicaState.PromotionHold => _catchingUpBit | _catchUpAfterRebuildBit,
        ReplicaState.NeedsRebuild => _laggingBit | _catchingUpBit | _rebuildingBit | _catchUpAfterRebuildBit,
        ReplicaState.Rebuilding => _needsRebuildBit | _degradedBit,
        ReplicaState.CatchUpAfterRebuild => _rebuildingBit,
        ReplicaState.Degraded => _inSyncBit | _laggingBit | _catchingUpBit | _promotionHoldBit | _primaryBit,
        ReplicaState.Failed => _rebuildingBit | _catchUpAfterRebuildBit,
        ReplicaState.Primary => _inSyncBit | _laggingBit | _promotionHoldBit | _needsRebuildBit | _degradedBit,
        _ => 0,
    };
}
