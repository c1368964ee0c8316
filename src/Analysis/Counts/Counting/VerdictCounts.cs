using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>Counts how often each version recovers clearly later than each other one. Any two can meet in a verdict.</summary>
internal sealed class VerdictCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private const int _blockLength = BatchBlock.Capacity;

    private readonly BatchBlock _block = new();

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
            for (var version = 0; version < protocolCount; version++)
            {
                _block.MoveTo(batch, version, first);
                CopyTimes(_block[Measure.FirstTime.Value!], version);
            }

            CountLater();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void CopyTimes(ReadOnlySpan<double> firstS, int version)
    {
        var timesS = _timesS.AsSpan(version * _blockLength, _blockLength);
        var limitsS = _limitsS.AsSpan(version * _blockLength, _blockLength);
        for (var scenario = 0; scenario < firstS.Length; scenario++)
        {
            (timesS[scenario], limitsS[scenario]) = (firstS[scenario], Margins.LimitOf(firstS[scenario]));
        }

        // A time of 0 is later than nothing, so the rest of a short block counts nowhere.
        timesS[firstS.Length..].Clear();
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
