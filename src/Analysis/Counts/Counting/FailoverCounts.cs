using System.Numerics;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>The scenarios in which two versions do the same harm. A paired test needs them.</summary>
internal sealed class FailoverCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    /// <summary>By durability mode, version and rival.</summary>
    private readonly long[] _bothLose = new long[_modeCount * protocolCount * protocolCount];
    private readonly long[] _bothLeak = new long[_modeCount * protocolCount * protocolCount];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_bothLose), Counters(_bothLeak)];

    /// <summary>The harm is lost writes, or discarded writes that come back.</summary>
    internal long BothHarm(Measure harm, int version, int rival, IEnumerable<Durability> modes) =>
        modes.Sum(mode => (harm.IsLostWrites ? _bothLose : _bothLeak)[IndexOf(mode, version, rival)]);

    public void Add(TrialBatch batch)
    {
        for (int scenario = 0, row = 0; scenario < batch.ScenarioCount; scenario++)
        {
            var (losing, leaking) = (0UL, 0UL);
            for (var version = 0; version < protocolCount; version++, row++)
            {
                if ((batch.Kinds[row] & TrialKind.Unsafe) != 0)
                {
                    losing |= (ulong)Measure.Lost.Value!.In(batch, row) << version;
                    leaking |= (ulong)Measure.Leaked.Value!.In(batch, row) << version;
                }
            }

            AddPairs(_bothLose, batch.Modes[scenario], losing);
            AddPairs(_bothLeak, batch.Modes[scenario], leaking);
        }
    }

    /// <summary><paramref name="harmed"/> has a bit for each version that does the harm.</summary>
    private void AddPairs(long[] counts, Durability mode, ulong harmed)
    {
        for (var ones = harmed; ones != 0; ones &= ones - 1)
        {
            for (var rivals = harmed; rivals != 0; rivals &= rivals - 1)
            {
                counts[IndexOf(mode, BitOperations.TrailingZeroCount(ones), BitOperations.TrailingZeroCount(rivals))]++;
            }
        }
    }

    private int IndexOf(Durability mode, int version, int rival) => ((((int)mode * protocolCount) + version) * protocolCount) + rival;
}
