using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>Counts the time without a serving primary, by version and durability mode.</summary>
internal sealed class UnavailableCounts(int protocolCount) : CountGroup, IBatchCounts
{
    private static readonly int _modeCount = Enum.GetValues<Durability>().Length;

    private readonly LogHistogram[] _timesS = [.. Enumerable.Range(0, protocolCount * _modeCount).Select(_ => new LogHistogram())];
    private readonly double[] _ofOneMode = new double[TrialBatch.Capacity];

    protected override IReadOnlyList<ICounts> Parts => _timesS;

    internal LogHistogram Of(int version, Durability mode) => _timesS[(version * _modeCount) + (int)mode];

    public void Add(TrialBatch batch)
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
