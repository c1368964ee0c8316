using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Sizing;

/// <summary>The share of outages that a version survives without a rebuild, as a function of the retention.</summary>
internal sealed class RetentionCurve
{
    private readonly double[] _sizes;

    internal RetentionCurve(ProtocolVersion version, double[] sizes, IReadOnlyDictionary<Cause, int> obstacles)
    {
        (Version, Obstacles) = (version, obstacles);
        Array.Sort(sizes);
        _sizes = sizes;
    }

    public ProtocolVersion Version { get; }

    /// <inheritdoc cref="LeastRetention.SizesDevice"/>
    public bool SizesDevice => LeastRetention.SizesDevice(Version);

    /// <summary>The end of a sentence about what no size can change.</summary>
    public string AtAnySize => SizesDevice ? "however large the WAL device is" : "however much WAL you keep";

    /// <summary>The least retention for each outage in bytes, ascending; +∞ where no retention helps.</summary>
    public IReadOnlyList<double> Sizes => _sizes;

    /// <summary>Why retention does not help, and in how many outages.</summary>
    public IReadOnlyDictionary<Cause, int> Obstacles { get; }

    /// <summary>How many outages were too long to simulate.</summary>
    public int TooLong { get; init; }

    /// <summary>The share covered by unlimited retention.</summary>
    public double MostShare => ShareWithin(double.MaxValue);

    public int Within(double retentionBytes) => _sizes.Count(size => size <= retentionBytes);

    public double ShareWithin(double retentionBytes) => (double)Within(retentionBytes) / _sizes.Length;

    /// <summary>The least retention for a share of the outages; +∞ if none is enough.</summary>
    public double SizeFor(double share) => _sizes[Rank(share) - 1];

    /// <summary>The 95 % interval of that size, for randomly drawn outages.</summary>
    public Interval IntervalFor(double share)
    {
        var ranks = QuantileRanks.Of(_sizes.Length, share);
        return new(
            ranks.Low < 1 ? 0 : _sizes[ranks.Low - 1], ranks.High > _sizes.Length ? double.PositiveInfinity : _sizes[ranks.High - 1]);
    }

    // 0.99 × 100 slightly exceeds 99 in floating point, which must not add an outage.
    private int Rank(double share) => Math.Clamp((int)Math.Ceiling((share * _sizes.Length) - 1e-6), 1, _sizes.Length);
}
