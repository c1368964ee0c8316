using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Counting;

/// <summary>Why a trial ended without recovery. It has the first cause that applies.</summary>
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
    private static readonly int _noCandidate = Causes.NumberOf(Cause.NoEligibleCandidate);
    private static readonly int _refused = Causes.NumberOf(Cause.ReservationRefused);
    private static readonly int _noAttemptsLeft = Causes.NumberOf(Cause.RebuildAttempts);

    private readonly long[] _counts = new long[protocolCount * _causeCount];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_counts)];

    internal long CountOf(int version, FailureCause cause) => _counts[(version * _causeCount) + (int)cause];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Add(TrialBatch batch, int scenario, in BoundaryRatios ratios)
    {
        for (int version = 0, row = scenario * protocolCount; version < protocolCount; version++, row++)
        {
            if (TrialKind.FateOf(batch.Kinds[row]) == Fate.NotRecovered)
            {
                _counts[(version * _causeCount) + (int)CauseOf(batch.Causes[row], !double.IsNaN(batch.RecoveryS[row]), in ratios)]++;
            }
        }
    }

    /// <summary>A row's reason is about the first recovery, so it explains nothing if that one ended.</summary>
    private static FailureCause CauseOf(int reason, bool recoveredOnce, in BoundaryRatios ratios) =>
        reason == _noCandidate ? FailureCause.NoPrimary
        : ratios.IsReplayTooSlow ? FailureCause.SlowReplay
        : ratios.IsCopyTooLong || (reason == _refused && !recoveredOnce) ? FailureCause.CopyTooLong
        : recoveredOnce ? FailureCause.LaterFault
        : reason == _noAttemptsLeft ? FailureCause.GivenUp
        : FailureCause.OutOfTime;
}

/// <summary>Counts the time without a serving primary, by version and durability mode.</summary>
internal sealed class UnavailableCounts : CountGroup, IAddedCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private readonly LogHistogram[] _timesS;
    private readonly double[] _ofOneMode = new double[TrialBatch.Capacity];

    internal UnavailableCounts(int protocolCount) =>
        _timesS = [.. Enumerable.Range(0, protocolCount * _modeCount).Select(_ => new LogHistogram())];

    public long Scenarios => _timesS.Take(_modeCount).Sum(times => times.Count);

    protected override IReadOnlyList<ICounts> Parts => _timesS;

    internal LogHistogram Of(int version, Durability mode) => _timesS[(version * _modeCount) + (int)mode];

    public bool Reads(int variedIndex) => false;

    public void Add(TrialBatch batch, BatchPlaces found)
    {
        for (var first = 0; first < batch.ScenarioCount; first += _ofOneMode.Length)
        {
            var values = _ofOneMode.AsSpan(0, Math.Min(_ofOneMode.Length, batch.ScenarioCount - first));
            for (var index = 0; index < _timesS.Length; index++)
            {
                var (version, mode) = Math.DivRem(index, _modeCount);
                for (int at = 0, scenario = first; at < values.Length; at++, scenario++)
                {
                    var timeS = batch.UnavailableS[(scenario * batch.ProtocolCount) + version];
                    values[at] = batch.Modes[scenario] == (Durability)mode ? timeS : double.NaN;
                }

                _timesS[index].AddEvery(1, values);
            }
        }
    }
}
