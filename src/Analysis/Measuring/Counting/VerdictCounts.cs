using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts how often each version recovers clearly later than each other one. Any two versions can meet in a verdict, and
/// <see cref="TimingCounts"/> covers only the pairs that have maps.
/// </summary>
internal sealed class VerdictCounts(int protocolCount) : CountGroup, IBatchCounts
{
    /// <summary>Scenarios at a time: few enough for the fastest CPU cache, and a whole number of vectors.</summary>
    private const int _blockLength = 128;

    /// <summary>By version, then by rival.</summary>
    private readonly long[] _later = new long[protocolCount * protocolCount];

    /// <summary>The recovery times of a block, by version and scenario; and the times beyond which a rival is clearly later.</summary>
    private readonly double[] _timesS = new double[protocolCount * _blockLength], _limitsS = new double[protocolCount * _blockLength];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_later)];

    internal long LaterOf(int version, int rival) => _later[(version * protocolCount) + rival];

    public void Add(TrialBatch batch)
    {
        for (var first = 0; first < batch.ScenarioCount; first += _blockLength)
        {
            var count = Math.Min(_blockLength, batch.ScenarioCount - first);
            for (var version = 0; version < protocolCount; version++)
            {
                CopyTimes(batch, (first * protocolCount) + version, count, version);
            }

            CountLater();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void CopyTimes(TrialBatch batch, int row, int count, int version)
    {
        var timesS = _timesS.AsSpan(version * _blockLength, _blockLength);
        var limitsS = _limitsS.AsSpan(version * _blockLength, _blockLength);
        for (int scenario = 0, step = protocolCount; scenario < count; scenario++, row += step)
        {
            var timeS = Timings.TimeOf(batch, row);
            (timesS[scenario], limitsS[scenario]) = (timeS, Margins.LimitOf(timeS));
        }

        // A time of 0 is later than nothing, so the rest of a short block counts nowhere.
        timesS[count..].Clear();
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void CountLater()
    {
        for (var version = 0; version < protocolCount; version++)
        {
            var timesS = MemoryMarshal.Cast<double, Vector256<double>>(_timesS.AsSpan(version * _blockLength, _blockLength));
            for (var rival = 0; rival < protocolCount; rival++)
            {
                var limitsS = MemoryMarshal.Cast<double, Vector256<double>>(_limitsS.AsSpan(rival * _blockLength, _blockLength));
                var later = Vector256<long>.Zero;
                for (var at = 0; at < timesS.Length; at++)
                {
                    later -= Vector256.GreaterThan(timesS[at], limitsS[at]).AsInt64();
                }

                _later[(version * protocolCount) + rival] += Vector256.Sum(later);
            }
        }
    }
}
