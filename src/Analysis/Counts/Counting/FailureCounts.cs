using System.Runtime.CompilerServices;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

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
internal sealed class FailureCounts(SweepConfig config) : CountGroup, IBatchCounts
{
    private static readonly int _causeCount = Enum.GetValues<FailureCause>().Length;
    private static readonly Cause[] _reasons = [.. Causes.Reasons.OrderBy(Causes.NumberOf)];

    private readonly long[] _counts = new long[config.Protocols.Count * _causeCount];
    private readonly BatchRatios _ratios = new(config);

    /// <summary>All versions use the missed WAL of this one's trial.</summary>
    private readonly int _main = ProtocolPair.ReferenceOf(config.Protocols);

    /// <summary>A streamed copy needs neither a fast replay nor room on the WAL device, so neither is blamed for its failures.</summary>
    private readonly bool[] _streams = [.. config.Protocols.Select(config.Specs.Streams)];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_counts)];

    internal long CountOf(int version, FailureCause cause) => _counts[(version * _causeCount) + (int)cause];

    public bool Reads(int variedIndex) => _ratios.Reads(variedIndex);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch)
    {
        var kinds = batch.Kinds.AsSpan(0, batch.TrialCount);
        for (var row = 0; row < kinds.Length; row++)
        {
            if (TrialKind.OutcomeOf(kinds[row]) == OutcomeKind.NotRecovered)
            {
                AddUnrecovered(batch, row);
            }
        }
    }

    private void AddUnrecovered(TrialBatch batch, int row)
    {
        var (scenario, version) = Math.DivRem(row, batch.ProtocolCount);
        var backlogEntries = batch.BacklogEntries[row - version + _main];
        var ratios = _streams[version] ? default : _ratios.Of(batch, scenario, version, backlogEntries);
        var cause = CauseOf(_reasons[batch.Causes[row]], ratios.IsReplayTooSlow, ratios.IsCopyTooLong, batch.RecoveryS[row] >= 0);
        _counts[(version * _causeCount) + (int)cause]++;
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
