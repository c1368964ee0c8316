namespace WalSweep.Analysis.Statistics;

/// <summary>The exact 99th percentile of a known number of values. It keeps at most about two in a hundred of them.</summary>
internal sealed class ExactP99(int count)
{
    private const int _perMille = 990;

    private readonly QuantileRanks _ends = QuantileRanks.Of(count, _perMille);
    private readonly List<double> _largest = [];

    /// <summary>Enough values are at least this large, so a smaller one cannot matter.</summary>
    private double _floor = double.NegativeInfinity;

    private int Needed => (int)(count + 1 - Math.Max(1, _ends.Low));

    /// <summary>The value may be infinite, but not NaN.</summary>
    public void Add(double value)
    {
        if (value > _floor)
        {
            _largest.Add(value);
            if (_largest.Count == 2 * Needed)
            {
                DropSmallest();
            }
        }
    }

    /// <summary>Adds the values that another thread collected.</summary>
    public void Merge(ExactP99 other) => other._largest.ForEach(Add);

    /// <summary>Call it once all values are added. An end of the interval is NaN if there are too few.</summary>
    public Measured Finish()
    {
        DropSmallest();
        return new(ValueAt(QuantileRanks.Nearest(count, _perMille)), new(ValueAt(_ends.Low), ValueAt(_ends.High)));
    }

    private double ValueAt(long rank) => rank < 1 || rank > count ? double.NaN : _largest[^(int)(count + 1 - rank)];

    private void DropSmallest()
    {
        _largest.Sort();
        _largest.RemoveRange(0, _largest.Count - Needed);
        _floor = _largest[0];
    }
}
