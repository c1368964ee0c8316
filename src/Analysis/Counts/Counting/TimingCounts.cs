using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pairs;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// Counts the scenarios in which the second version of a pair recovers clearly sooner or clearly later. Verdicts use it for sweeps that
/// began in format 11, which lacks <see cref="VerdictCounts"/>.
/// </summary>
internal sealed class TimingCounts(IReadOnlyList<ProtocolPair> pairs) : CountGroup, IBatchCounts
{
    /// <summary>By pair: sooner, then later.</summary>
    private readonly long[] _counts = new long[2 * pairs.Count];
    private readonly BatchBlock _ofFirst = new(), _ofSecond = new();

    protected override IReadOnlyList<ICounts> Parts => [Counters(_counts)];

    internal (long Sooner, long Later) Of(int pair) => (_counts[2 * pair], _counts[(2 * pair) + 1]);

    public void Add(TrialBatch batch)
    {
        for (var first = 0; first < batch.ScenarioCount; first += BatchBlock.Capacity)
        {
            for (var pair = 0; pair < pairs.Count; pair++)
            {
                _ofFirst.MoveTo(batch, pairs[pair].First, first);
                _ofSecond.MoveTo(batch, pairs[pair].Second, first);
                Add(pair, _ofFirst[Measure.FirstTime.Value!], _ofSecond[Measure.FirstTime.Value!]);
            }
        }
    }

    private void Add(int pair, ReadOnlySpan<double> firstS, ReadOnlySpan<double> secondS)
    {
        for (var scenario = 0; scenario < firstS.Length; scenario++)
        {
            _counts[2 * pair] += Margins.IsLonger(firstS[scenario], secondS[scenario]) ? 1 : 0;
            _counts[(2 * pair) + 1] += Margins.IsLonger(secondS[scenario], firstS[scenario]) ? 1 : 0;
        }
    }
}
