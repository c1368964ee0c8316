using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// A time histogram per cell, in 588 bytes each. Each doubling between 8 ms and 17 years has four slots, so a quantile is off by at
/// most <see cref="RelativeError"/>. Shorter, longer and missing times have one slot each.
/// </summary>
internal sealed class CellTimes(int cellCount) : CountGroup
{
    /// <summary>The largest relative error of a quantile: half a slot at the start of a doubling.</summary>
    public const double RelativeError = 1.0 / 8;

    /// <summary>Lower end of the accurate range: 2⁻⁷ s.</summary>
    public const double LowestS = 1.0 / 128;

    /// <summary>
    /// Upper end of the accurate range: 2²⁹ s. No trial lasts longer: its last fault comes within 4 years, and its horizon within 10
    /// more.
    /// </summary>
    public const double HighestS = 1 << 29;

    /// <summary>Slots per cell, including the two for times out of range.</summary>
    public const int SlotCount = ((29 + 7) << _partBits) + 2;

    public const int NoTimeSlot = SlotCount;

    private const double _inFirstSlotS = LowestS * (1 - RelativeError);
    private const int _partBits = 2;
    private const int _shift = 52 - _partBits;
    private const long _lowestPrefix = (1023L - 7) << _partBits;

    private const int _slotsPerCell = SlotCount + 1;

    private readonly CountTable _slots = new(cellCount * _slotsPerCell);

    protected override IReadOnlyList<ICounts> Parts => [_slots];

    /// <summary>Finds the slot of each time. Times are at least 0, or NaN if missing.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void FindSlots(ReadOnlySpan<double> timesS, Span<byte> slots)
    {
        slots = slots[..timesS.Length];
        for (var trial = 0; trial < timesS.Length; trial++)
        {
            // NaN lands in the first slot, and is moved without a branch.
            var timeS = Branchless.Min(Branchless.Max(timesS[trial], _inFirstSlotS), HighestS);
            var slot = (BitConverter.DoubleToInt64Bits(timeS) >> _shift) - _lowestPrefix + 1;
            slots[trial] = (byte)(slot + (NoTimeSlot * (double.IsNaN(timesS[trial]) ? 1 : 0)));
        }
    }

    /// <summary>Counts each trial in its cell and slot.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<int> cells, ReadOnlySpan<byte> slots)
    {
        var counts = _slots.ForAdding(cells.Length);
        for (var trial = 0; trial < cells.Length; trial++)
        {
            counts[(cells[trial] * _slotsPerCell) + slots[trial]]++;
        }
    }

    public long CountIn(int cell)
    {
        long count = 0;
        for (var slot = 0; slot < SlotCount; slot++)
        {
            count += CountIn(cell, slot);
        }

        return count;
    }

    /// <summary>
    /// The smallest time that at least <paramref name="perMille"/> thousandths of a cell's times do not exceed, within
    /// the stated error. 0 below <see cref="LowestS"/>, ∞ beyond <see cref="HighestS"/>, NaN in an empty cell.
    /// </summary>
    /// <param name="cell">Which cell.</param>
    /// <param name="perMille">1…1000.</param>
    public double Quantile(int cell, int perMille)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(perMille, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(perMille, 1000);
        var slot = SlotAtRank(cell, QuantileRanks.Nearest(CountIn(cell), perMille));
        return slot < 0 ? double.NaN : slot == 0 ? 0 : slot >= SlotCount - 1 ? double.PositiveInfinity : MiddleOf(slot);
    }

    /// <summary>A quantile over all trials of a cell; ∞ means never recovered.</summary>
    internal double QuantileOrNever(int cell, OutcomeCounts kinds, int perMille)
    {
        double TimeAtRank(long rank)
        {
            var slot = SlotAtRank(cell, rank);
            return slot > 0 ? MiddleOf(slot) : 0;
        }

        return new AllRecoveries(CountIn(cell), kinds.NotRecovered, kinds.Total).Quantile(perMille, TimeAtRank);
    }

    /// <summary>The slot at a rank, counted from 1: −1 for rank 0, <see cref="NoTimeSlot"/> beyond the last time.</summary>
    private int SlotAtRank(int cell, long rank)
    {
        var slot = -1;
        for (long seen = 0; seen < rank;)
        {
            slot++;
            if (slot == NoTimeSlot)
            {
                break;
            }

            seen += CountIn(cell, slot);
        }

        return slot;
    }

    /// <summary>The start of a slot in seconds; ∞ for the one after the last.</summary>
    public static double SlotBeginS(int slot) =>
        slot == 0 ? 0 : slot == SlotCount ? double.PositiveInfinity : BitConverter.Int64BitsToDouble((_lowestPrefix + slot - 1) << _shift);

    public long CountIn(int cell, int slot) => _slots[(cell * _slotsPerCell) + slot];

    private static double MiddleOf(int slot) =>
        BitConverter.Int64BitsToDouble(((_lowestPrefix + slot - 1) << _shift) + (1L << (_shift - 1)));
}
