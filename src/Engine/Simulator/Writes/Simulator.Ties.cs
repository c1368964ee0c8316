using System.Runtime.CompilerServices;

namespace WalSweep.Engine;

// spec/model.md §2: if two settings are equal, the head stops exactly at a limit. Rounding must not decide that it has passed it.
// Positions keep their rounding errors, because removing those would change the last bits of rows that are right.
internal partial struct Simulator<TRules, TScope, TObserver>
{
    /// <summary>About 64 ulps.</summary>
    private const double _roundingShare = 1.0 / (1L << 46);

    /// <summary>Whether a distance from the head is within the rounding of positions, and of rate × time.</summary>
    private readonly bool IsRoundingError(double entries) => !_s.Parameters.IsUncorrected && Math.Abs(entries)
        <= _roundingShare * (Math.Abs(_s.HeadEntries) + (Branchless.Max(_s.ClientsPerS, _s.Parameters.WriteRatePerS) * _s.NowS));

    /// <summary>A distance, or the limit if a blocked head exceeds that only by rounding.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly double WithoutOvershoot(double entries, double limit) =>
        Blocked && entries > limit && IsRoundingError(entries - limit) ? limit : entries;

    /// <summary>Whether the head is blocked at this very moment, which comes before a full device and the limits of a replica.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool HeadBlocksFirst() =>
        !Committing && !Blocked && HeadRatePerS > 0 && IsRoundingError(_s.Commit.Lsn + _s.UncommittedEntries - _s.HeadEntries);

    /// <summary>The event of the volume that is due at this very moment, and so comes before a replica's limit; else None.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private EventKind TiedVolumeEvent()
    {
        if (HeadBlocksFirst())
        {
            return EventKind.HeadBlocked;
        }

        var slowsNext = MaySlowWrites && !_s.Slowed && _s.VolumeRank == EventOrder.VolumeRank(EventKind.WalSlow) && HeadRatePerS > 0;
        return slowsNext && IsRoundingError((_s.VolumeAtS - _s.NowS) * HeadRatePerS) ? EventKind.WalSlow : EventKind.None;
    }

    /// <summary>The event that really happens, so that an observer is shown the right one.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private int RankAfterTies(int rank) => EventOrder.KindOf(rank) switch
    {
        EventKind.WalFull when HeadBlocksFirst() => EventOrder.VolumeRank(EventKind.HeadBlocked),
        EventKind.PinLimit or EventKind.HistoryLost when TiedVolumeEvent() is not EventKind.None and var tied => YieldTo(tied, rank),
        _ => rank,
    };

    private int YieldTo(EventKind tied, int rank)
    {
        Touch(Only(EventOrder.NodeOf(rank)));
        return EventOrder.VolumeRank(tied);
    }

    /// <summary>When a pin reaches a limit at which blocked or slowed writes, or a full device, may stop it.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private double TiedLimitS(double limit, double lag, double growsPerS)
    {
        var isStopped = Blocked || (_s.Slowed && growsPerS <= 0) || (!Reserves && limit == _s.CapacityEntries);
        return isStopped && IsRoundingError(Branchless.Max(0, lag - limit)) ? double.PositiveInfinity : CrossingS(limit - lag, growsPerS);
    }
}
