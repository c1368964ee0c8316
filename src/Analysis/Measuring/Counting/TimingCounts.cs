using System.Runtime.CompilerServices;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts the scenarios in which the second version of a pair recovers clearly sooner or clearly later. Verdicts use it for sweeps that
/// began in format 11, which lacks <see cref="VerdictCounts"/>.
/// </summary>
internal sealed class TimingCounts(IReadOnlyList<ProtocolPair> pairs) : CountGroup, IBatchCounts
{
    /// <summary>By pair: sooner, then later.</summary>
    private readonly long[] _counts = new long[2 * pairs.Count];

    protected override IReadOnlyList<ICounts> Parts => [Counters(_counts)];

    internal (long Sooner, long Later) Of(int pair) => (_counts[2 * pair], _counts[(2 * pair) + 1]);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(TrialBatch batch)
    {
        for (var pair = 0; pair < pairs.Count; pair++)
        {
            var (first, second) = pairs[pair];
            var (sooner, later) = (0, 0);
            for (int row = 0, end = batch.TrialCount; row < end; row += batch.ProtocolCount)
            {
                var (firstS, secondS) = (Timings.TimeOf(batch, row + first), Timings.TimeOf(batch, row + second));
                sooner += Margins.IsLonger(firstS, secondS) ? 1 : 0;
                later += Margins.IsLonger(secondS, firstS) ? 1 : 0;
            }

            _counts[2 * pair] += sooner;
            _counts[(2 * pair) + 1] += later;
        }
    }
}
