using System.Numerics;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>The scenarios in which two versions do the same harm. A paired test needs them.</summary>
internal sealed class FailoverCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private readonly BatchBlock _block = new();

    /// <summary>By durability mode, version and rival.</summary>
    private readonly long[] _bothLose = new long[_modeCount * protocolCount * protocolCount];
    private readonly long[] _bothLeak = new long[_modeCount * protocolCount * protocolCount];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_bothLose), Counters(_bothLeak)];

    /// <summary>The harm is lost writes, or discarded writes that come back.</summary>
    internal long BothHarm(Measure harm, int version, int rival, IEnumerable<Durability> modes) =>
        modes.Sum(mode => (harm.IsLostWrites ? _bothLose : _bothLeak)[IndexOf(mode, version, rival)]);

    public void Add(TrialBatch batch)
    {
        var most = BatchBlock.Capacity / protocolCount;
        for (var first = 0; first < batch.ScenarioCount; first += most)
        {
            var modes = batch.Modes.AsSpan(first, Math.Min(most, batch.ScenarioCount - first));
            _block.MoveTo(batch, first * protocolCount, step: 1, modes.Length * protocolCount);
            AddPairs(_bothLose, modes, _block[Measure.Lost.Value!]);
            AddPairs(_bothLeak, modes, _block[Measure.Leaked.Value!]);
        }
    }

    private void AddPairs(long[] counts, ReadOnlySpan<Durability> modes, ReadOnlySpan<double> isHarmed)
    {
        for (int scenario = 0, row = 0; scenario < modes.Length; scenario++)
        {
            var harmed = 0UL;
            for (var version = 0; version < protocolCount; version++, row++)
            {
                harmed |= (isHarmed[row] > 0 ? 1UL : 0) << version;
            }

            for (var ones = harmed; ones != 0; ones &= ones - 1)
            {
                for (var rivals = harmed; rivals != 0; rivals &= rivals - 1)
                {
                    counts[IndexOf(modes[scenario], BitOperations.TrailingZeroCount(ones), BitOperations.TrailingZeroCount(rivals))]++;
                }
            }
        }
    }

    private int IndexOf(Durability mode, int version, int rival) => ((((int)mode * protocolCount) + version) * protocolCount) + rival;
}
