namespace WalSweep.Analysis.Measures;

/// <summary>
/// How far two values of a measure must lie apart to differ, and to differ by much. With many scenarios any gap is significant, so chance
/// alone cannot say that. Only <see cref="Contrast"/> applies a margin.
/// </summary>
/// <param name="Least">No smaller gap matters. It is a share, seconds or bytes.</param>
/// <param name="Large">No smaller gap is large.</param>
internal readonly record struct Margin(double Least, double Large)
{
    /// <summary>A gap between shares that is this wide matters, however large the shares are.</summary>
    private const double _widestForShare = 0.02;

    /// <summary>A gap is large if it doubles the value. Between shares, a few times <see cref="Large"/> does as well.</summary>
    private const double _timesForLarge = 2, _largeGapsForShare = 5;

    /// <summary>Far below one scenario's share. It only keeps rounding from deciding a gap of exactly the margin.</summary>
    private const int _digitsOfShare = 9;

    /// <summary>Any loss of writes matters. One in a thousand scenarios outweighs every gain in time.</summary>
    internal static Margin OfSafety { get; } = new(Least: 0, Large: 0.001);

    /// <summary>A failure that needs an operator matters from one in a thousand.</summary>
    internal static Margin OfFailure { get; } = new(Least: 0.001, Large: Margins.Point);

    /// <summary>A rebuild, a stall or a late recovery ends by itself.</summary>
    internal static Margin OfDelay { get; } = new(Least: Margins.Point, Large: Margins.Point);

    /// <summary>Being later than a rival in a few scenarios is normal for any design.</summary>
    internal static Margin OfLaterShare { get; } = new(Least: 0.05, Large: 0.25);

    internal static Margin OfTime { get; } = new(Least: Margins.LeastS, Large: 10);

    /// <summary>A p99 rests on a few scenarios, and any change reorders those.</summary>
    internal static Margin OfTail { get; } = OfTime with { Large = 60, Part = 0.5 };

    /// <summary>Nobody notices a few MiB on a WAL device. A GiB can decide its size.</summary>
    internal static Margin OfBytes { get; } = new(Least: 16 << 20, Large: 1 << 30);

    /// <summary>The part of a value by which another must exceed it.</summary>
    private double Part { get; init; } = Margins.Part;

    /// <summary>"Never" is +∞: it exceeds any finite value, and nothing exceeds it.</summary>
    internal bool Separates(double less, double more) => more > less + (Part * less) + Least;

    /// <summary>Near 100 %, the scenarios without the harm are the smaller side, and so the one that people compare.</summary>
    internal bool SeparatesShares(double less, double more)
    {
        var ofSmallerSide = Part * Math.Min(less, 1 - more);
        return more > less && GapOfShares(less, more) >= Math.Max(Least, Math.Min(ofSmallerSide, _widestForShare));
    }

    internal bool IsLarge(double less, double more) => more - less >= Large && more >= _timesForLarge * less;

    internal bool IsLargeInShares(double less, double more)
    {
        var gap = GapOfShares(less, more);
        return gap >= _largeGapsForShare * Large || (gap >= Large && more >= _timesForLarge * less);
    }

    private static double GapOfShares(double less, double more) => Math.Round(more - less, _digitsOfShare);
}
