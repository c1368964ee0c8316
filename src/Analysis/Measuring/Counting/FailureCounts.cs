using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>Why a trial ended without recovery. The first matching cause applies.</summary>
internal enum FailureCause
{
    /// <summary>No node could be promoted.</summary>
    NoPrimary,

    /// <summary>Writes come at least as fast as a replica can replay them.</summary>
    SlowReplay,

    /// <summary>The WAL written during a copy does not fit the device, or V2 refused to reserve it.</summary>
    CopyTooLong,

    /// <summary>The first recovery ended, but a later one did not.</summary>
    LaterFault,

    /// <summary>The replica used up its attempts to rebuild.</summary>
    GivenUp,

    /// <summary>The trial reached its horizon or its event budget.</summary>
    OutOfTime,
}

/// <summary>Counts the trials that ended without recovery, by version and cause.</summary>
internal sealed class FailureCounts(int protocolCount) : CountGroup
{
    private static readonly int _causeCount = Enum.GetValues<FailureCause>().Length;

    /// <summary>A lookup table for <see cref="CauseOf"/>, to avoid branches.</summary>
    private static readonly byte[] _causes =
    [
        .. from reason in Causes.Reasons.OrderBy(Causes.NumberOf)
           from bits in Enumerable.Range(0, 8)
           select (byte)CauseOf(reason, isReplayTooSlow: (bits & 4) != 0, isCopyTooLong: (bits & 2) != 0, recoveredOnce: (bits & 1) != 0),
    ];

    private readonly long[] _counts = new long[protocolCount * _causeCount];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_counts)];

    internal long CountOf(int version, FailureCause cause) => _counts[(version * _causeCount) + (int)cause];

    /// <summary>A scenario's flaws: replay is too slow, or a copy takes too long. They are two bits of the lookup table's index.</summary>
    internal static byte FlawsOf(in BoundaryRatios ratios) =>
        (byte)((4 * (ratios.IsReplayTooSlow ? 1 : 0)) + (2 * (ratios.IsCopyTooLong ? 1 : 0)));

    /// <summary>Counts one version's trials in consecutive scenarios, given <see cref="FlawsOf"/> for each scenario.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Add(TrialBatch batch, int firstScenario, ReadOnlySpan<byte> flaws, int version)
    {
        var (reasons, kinds, recoveryS, causes) = (batch.Causes, batch.Kinds, batch.RecoveryS, _causes);
        var counts = _counts.AsSpan(version * _causeCount, _causeCount);
        var row = (firstScenario * protocolCount) + version;
        foreach (var flawBits in flaws)
        {
            var cause = causes[(8 * reasons[row]) + flawBits + (recoveryS[row] >= 0 ? 1 : 0)];
            counts[cause] += TrialKind.OutcomeOf(kinds[row]) == OutcomeKind.NotRecovered ? 1 : 0;
            row += protocolCount;
        }
    }

    /// <summary>A row's reason is about the first recovery, so it explains nothing if that one ended.</summary>
    private static FailureCause CauseOf(Cause reason, bool isReplayTooSlow, bool isCopyTooLong, bool recoveredOnce) =>
        reason == Cause.NoEligibleCandidate ? FailureCause.NoPrimary
        : isReplayTooSlow ? FailureCause.SlowReplay
        : isCopyTooLong || (reason == Cause.ReservationRefused && !recoveredOnce) ? FailureCause.CopyTooLong
        : recoveredOnce ? FailureCause.LaterFault
        : reason == Cause.RebuildAttempts ? FailureCause.GivenUp
        : FailureCause.OutOfTime;
}
