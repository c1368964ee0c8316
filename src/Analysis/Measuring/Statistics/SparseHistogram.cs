using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// The slots and the error of a <see cref="LogHistogram"/>, in pages that are allocated on first use. Values that span a few doublings
/// take 3 KiB instead of 42, so each of a plot's thousands of cells can have one.
/// </summary>
internal sealed class SparseHistogram
{
    private const int _pageSlots = 64;

    private readonly long[]?[] _pages = new long[(LogHistogram.SlotOf(LogHistogram.Highest) / _pageSlots) + 1][];
    private double _min = double.PositiveInfinity, _max;

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Add(double value)
    {
        var (page, slot) = Math.DivRem(LogHistogram.SlotOf(value), _pageSlots);
        var counts = _pages[page];
        if (counts is null)
        {
            counts = new long[_pageSlots];
            _pages[page] = counts;
        }

        counts[slot]++;
        (_min, _max) = (Branchless.Min(_min, value), Branchless.Max(_max, value));
    }

    /// <summary>Bounds on the <paramref name="rank"/>th smallest number, counted from 1; ∞ if there are fewer.</summary>
    internal Interval BoundsAtRank(long rank)
    {
        for (var page = 0; page < _pages.Length; page++)
        {
            for (var slot = 0; slot < _pages[page]?.Length; slot++)
            {
                rank -= _pages[page]![slot];
                if (rank <= 0)
                {
                    return BoundsOf((page * _pageSlots) + slot);
                }
            }
        }

        return Interval.At(double.PositiveInfinity);
    }

    /// <summary>The first slot has zero, and what is too small to tell from it.</summary>
    private Interval BoundsOf(int slot) => slot == 0
        ? Interval.At(_min)
        : new(Math.Max(LogHistogram.StartOf(slot), _min), Math.Min(LogHistogram.StartOf(slot + 1), _max));
}
