using System.Numerics;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// What a <see cref="SafetyTest"/> knows of its trials, for a sweep in which primaries fail or lose their lease: the time without
/// writes, and the scenarios in which two versions do the same harm. So a report and the run of its safety test come to the same result.
/// </summary>
internal sealed class FailoverCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    /// <summary>By version and durability mode.</summary>
    private readonly ExactMean[] _withoutWritesS = [.. Enumerable.Range(0, protocolCount * _modeCount).Select(_ => ExactMean.OfSeconds())];

    /// <summary>By durability mode, version and rival.</summary>
    private readonly long[] _bothLose = new long[_modeCount * protocolCount * protocolCount];
    private readonly long[] _bothLeak = new long[_modeCount * protocolCount * protocolCount];

    protected override IReadOnlyList<ICounts> Parts => [.. _withoutWritesS, Counters(_bothLose), Counters(_bothLeak)];

    /// <summary>The mean time without a primary or with blocked writes.</summary>
    internal Measured WithoutWritesSOf(int version, IEnumerable<Durability> modes)
    {
        var sum = ExactMean.OfSeconds();
        foreach (var mode in modes)
        {
            sum.Merge(_withoutWritesS[(version * _modeCount) + (int)mode]);
        }

        return sum.Measured;
    }

    /// <summary>The scenarios in which two versions both lose writes, or both bring discarded ones back.</summary>
    internal long BothHarm(bool isLoss, int version, int rival, IEnumerable<Durability> modes) =>
        modes.Sum(mode => (isLoss ? _bothLose : _bothLeak)[IndexOf(mode, version, rival)]);

    public void Add(TrialBatch batch)
    {
        for (int scenario = 0, row = 0; scenario < batch.ScenarioCount; scenario++)
        {
            var (mode, losing, leaking) = (batch.Modes[scenario], 0UL, 0UL);
            for (var version = 0; version < protocolCount; version++, row++)
            {
                _withoutWritesS[(version * _modeCount) + (int)mode].Add(batch.UnavailableS[row] + batch.BlockedS[row]);
                losing |= (batch.LostEntries[row] > 0 ? 1UL : 0) << version;
                leaking |= (batch.LeakedEntries[row] > 0 ? 1UL : 0) << version;
            }

            AddPairs(_bothLose, mode, losing);
            AddPairs(_bothLeak, mode, leaking);
        }
    }

    /// <summary><paramref name="versions"/> has a bit for each version that does the harm.</summary>
    private void AddPairs(long[] counts, Durability mode, ulong versions)
    {
        for (var ones = versions; ones != 0; ones &= ones - 1)
        {
            for (var rivals = versions; rivals != 0; rivals &= rivals - 1)
            {
                counts[IndexOf(mode, BitOperations.TrailingZeroCount(ones), BitOperations.TrailingZeroCount(rivals))]++;
            }
        }
    }

    private int IndexOf(Durability mode, int version, int rival) => ((((int)mode * protocolCount) + version) * protocolCount) + rival;
}
