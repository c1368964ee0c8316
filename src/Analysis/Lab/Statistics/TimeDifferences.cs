using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>Differences between two versions' times in the same scenarios: their signs and their mean, to the microsecond.</summary>
internal sealed class TimeDifferences : ICounts
{
    private const double _stepsPerS = 1e6;

    private readonly long[] _chunk = new long[512];
    private ExactSum _sum;
    private long _below, _above;

    public long Count => _sum.Count;

    public long Equal => Count - _below - _above;

    public Measured MeanS => _sum.Estimate(_stepsPerS);

    /// <summary>Adds column <paramref name="one"/> minus <paramref name="other"/> of a row-major table, except where one is NaN.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<double> timesS, int columns, int one, int other)
    {
        var chunk = _chunk;
        for (var row = 0; row < timesS.Length;)
        {
            var (pairs, differing, below) = (0, 0, 0);
            for (; row < timesS.Length && differing < chunk.Length; row += columns)
            {
                var steps = Math.Round((timesS[row + one] - timesS[row + other]) * _stepsPerS);
                chunk[differing] = double.ConvertToIntegerNative<long>(steps);
                differing += Math.Abs(steps) > 0 ? 1 : 0;
                below += steps < 0 ? 1 : 0;
                pairs += double.IsNaN(steps) ? 0 : 1;
            }

            _sum.Add(chunk.AsSpan(0, differing));
            _sum.AddZeros(pairs - differing);
            _below += below;
            _above += differing - below;
        }
    }

    public void Merge(TimeDifferences other) => Merge(other._sum, other._below, other._above);

    public void Clear() => (_sum, _below, _above) = (default, 0, 0);

    public void Save(CountWriter writer)
    {
        writer.Write([_below, Equal, _above, _sum.Sum < 0 ? 1 : 0]);
        _sum.Save(writer);
    }

    public void AddSaved(ref CountReader reader)
    {
        var (below, equal, above, sign) = (reader.Read(), reader.Read(), reader.Read(), reader.Read());
        var isPossible = sign <= 1 && (Int128)below + equal + above <= long.MaxValue;
        var sum = isPossible ? ExactSum.Read(ref reader, below + equal + above, isNegative: sign == 1) : throw CountReader.Damaged();
        Merge(sum, below, above);
    }

    private void Merge(in ExactSum sum, long below, long above)
    {
        _sum.Merge(sum);
        _below += below;
        _above += above;
    }
}
