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

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void Add(double value)
    {
        var (page, slot) = Math.DivRem(LogHistogram.SlotOf(value), _pageSlots);
        (_pages[page] ??= new long[_pageSlots])[slot]++;
        (_min, _max) = (Branchless.Min(_min, value), Branchless.Max(_max, value));
    }

    internal void Merge(SparseHistogram other)
    {
        for (var page = 0; page < _pages.Length; page++)
        {
            for (var slot = 0; slot < other._pages[page]?.Length; slot++)
            {
                (_pages[page] ??= new long[_pageSlots])[slot] += other._pages[page]![slot];
            }
        }

        (_min, _max) = (Math.Min(_min, other._min), Math.Max(_max, other._max));
    }

    /// <summary>The <paramref name="rank"/>th smallest number, counted from 1, and its bounds. There must be that many.</summary>
    internal Measured AtRank(long rank)
    {
        foreach (var (slot, count) in FilledSlots())
        {
            rank -= count;
            if (rank <= 0)
            {
                return In(slot);
            }
        }

        throw new ArgumentOutOfRangeException(nameof(rank));
    }

    /// <summary>The middle of each slot that has numbers, and how many it has. They ascend.</summary>
    internal IEnumerable<(double Value, long Count)> Spread() => FilledSlots().Select(filled => (In(filled.Slot).Value, filled.Count));

    private IEnumerable<(int Slot, long Count)> FilledSlots()
    {
        for (var page = 0; page < _pages.Length; page++)
        {
            for (var slot = 0; slot < _pages[page]?.Length; slot++)
            {
                if (_pages[page]![slot] > 0)
                {
                    yield return ((page * _pageSlots) + slot, _pages[page]![slot]);
                }
            }
        }
    }

    /// <summary>The first slot has zero, and what is too small to tell from it.</summary>
    private Measured In(int slot)
    {
        var (start, end) = slot == 0 ? (0, 0) : (LogHistogram.StartOf(slot), LogHistogram.StartOf(slot + 1));
        return new(Math.Clamp((start + end) / 2, _min, _max), new(Math.Clamp(start, _min, _max), Math.Clamp(end, _min, _max)));
    }
}
