using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// A histogram of non-negative numbers that gives quantiles of any amount of data in 42 KiB. Each doubling has 64 equal slots, found
/// from the double's bits. Histograms merge exactly, in any order.
/// <para>Between <see cref="Lowest"/> and <see cref="Highest"/> a quantile is off by at most <see cref="RelativeError"/>. Larger
/// numbers share one slot, and a quantile or mean that depends on them is ∞.</para>
/// </summary>
internal sealed class LogHistogram : ICounts
{
    /// <summary>The largest relative error of a quantile: half a slot at the start of a doubling.</summary>
    public const double RelativeError = 1.0 / 128;

    /// <summary>Lower end of the accurate range: 2⁻²⁰, about a microsecond.</summary>
    public const double Lowest = 1.0 / (1 << 20);

    /// <summary>Upper end of the accurate range: 2⁶⁴. Empty slots take no space in receipts.</summary>
    public const double Highest = 4294967296.0 * 4294967296.0;

    private const double _inFirstSlot = Lowest * (1 - RelativeError);
    private const int _partBits = 6;
    private const int _shift = 52 - _partBits;
    private const long _lowestPrefix = (1023L - 20) << _partBits;
    private const int _slotCount = ((64 + 20) << _partBits) + 2;

    /// <summary>Slot 0 has the numbers below <see cref="Lowest"/>, the last slot those from <see cref="Highest"/> on.</summary>
    private readonly long[] _slots = new long[_slotCount];

    public long Count { get; private set; }

    /// <summary>The smallest number added, or NaN.</summary>
    public double Min { get; private set; } = double.NaN;

    /// <summary>The largest number added, or NaN.</summary>
    public double Max { get; private set; } = double.NaN;

    /// <summary>
    /// Adds every <paramref name="step"/>th number, starting with the first, at 1–2 ns each. Numbers must be at least 0; NaN is
    /// skipped.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddEvery(int step, ReadOnlySpan<double> values)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(step, 1);
        if (!values.IsEmpty && AreAllZero(values))
        {
            var zeros = ((values.Length - 1) / step) + 1;
            (_slots[0], Count, Min, Max) = (_slots[0] + zeros, Count + zeros, 0, Branchless.Max(Max, 0));
            return;
        }

        // NaN is counted in the first slot and subtracted afterwards, to avoid a mispredicted branch.
        var slots = _slots;
        var (mins, maxes, counts) = (Vector256.Create(double.PositiveInfinity), Vector256<double>.Zero, Vector256<long>.Zero);
        var all = 0L;
        for (long index = 0; index < values.Length; index += 4L * step, all += 4)
        {
            var four = Vector256.Abs(FourValues.OfColumn(values, index, step));
            counts += FourValues.OneIfPresent(four);
            mins = FourValues.Min(four, mins);
            maxes = FourValues.Max(four, maxes);
            var places = SlotsOf(four);
            slots[places[0]]++;
            slots[places[1]]++;
            slots[places[2]]++;
            slots[places[3]]++;
        }

        var added = Vector256.Sum(counts);
        slots[0] -= all - added;
        Count += added;
        for (var lane = 0; added > 0 && lane < Vector256<double>.Count; lane++)
        {
            (Min, Max) = (Branchless.Min(Min, mins[lane]), Branchless.Max(Max, maxes[lane]));
        }
    }

    /// <summary>All zeros are common (writes often never block), and much faster to detect than to count.</summary>
    private static bool AreAllZero(ReadOnlySpan<double> values) => !MemoryMarshal.AsBytes(values).ContainsAnyExcept((byte)0);

    public void Merge(LogHistogram other)
    {
        for (int i = 0; i < _slots.Length; i++)
        {
            _slots[i] += other._slots[i];
        }

        Include(other.Count, other.Min, other.Max);
    }

    public void Clear()
    {
        Array.Clear(_slots);
        (Count, Min, Max) = (0, double.NaN, double.NaN);
    }

    public void Save(CountWriter writer)
    {
        writer.Write(_slots);
        writer.WriteDouble(Min);
        writer.WriteDouble(Max);
    }

    public void AddSaved(ref CountReader reader)
    {
        // A copy of the reader checks everything first, so that damaged bytes add nothing.
        var ahead = reader;
        var (count, first, last) = (0L, _slotCount, -1);
        for (var slot = ahead.SkipZeros(_slotCount); slot < _slotCount; slot += 1 + ahead.SkipZeros(_slotCount - slot - 1))
        {
            var inSlot = ahead.Read();
            if (inSlot > long.MaxValue - Count - count)
            {
                throw new InvalidDataException("the saved histogram has more numbers than can be counted");
            }

            if (inSlot > 0)
            {
                (count, first, last) = (count + inSlot, Math.Min(first, slot), slot);
            }
        }

        var (min, max) = (ahead.ReadDouble(), ahead.ReadDouble());
        var isRangeValid = count == 0
            ? double.IsNaN(min) && double.IsNaN(max)
            : min >= 0 && min <= max && double.IsFinite(max) && SlotOf(min) == first && SlotOf(max) == last;
        if (!isRangeValid)
        {
            throw new InvalidDataException("the saved histogram has ends that its numbers cannot have");
        }

        reader.AddTo(_slots);
        reader = ahead;
        Include(count, min, max);
    }

    /// <summary>
    /// The smallest number that at least <paramref name="perMille"/> thousandths of all numbers do not exceed, within
    /// the stated error (nearest rank, no interpolation). ∞ from <see cref="Highest"/> on; NaN without numbers.
    /// </summary>
    /// <param name="perMille">1…1000: 500 is the median. An integer keeps the rank exact.</param>
    public double Quantile(int perMille)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(perMille, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(perMille, 1000);
        if (Count == 0)
        {
            return double.NaN;
        }

        return ValueAtRank(QuantileRanks.Nearest(Count, perMille));
    }

    /// <summary>
    /// The mean, within <see cref="RelativeError"/>. ∞ if any number is at or above <see cref="Highest"/>; NaN without
    /// numbers.
    /// </summary>
    public double Mean => Max >= Highest
        ? double.PositiveInfinity
        : Walk().Aggregate(0.0, (sum, slot) => sum + (slot.Count * ((slot.Start + slot.End) / 2))) / Count;

    /// <summary>
    /// The normal confidence interval of the mean, including the slot width. Skewed data needs a larger sample. NaN with fewer than two
    /// numbers; from minimum to maximum if the mean is ∞.
    /// </summary>
    /// <param name="confidence">Between 0 and 1.</param>
    public Interval MeanInterval(double confidence = Interval.DefaultConfidence)
    {
        var standardErrors = Interval.StandardErrors(confidence);
        if (Count < 2)
        {
            return Interval.Unbounded;
        }

        // Use the end of each slot that is farther from the mean, so the deviation is never underestimated.
        var (mean, lowest, highest, squares) = (Mean, 0.0, 0.0, 0.0);
        foreach (var slot in Walk())
        {
            var deviation = Math.Max(Math.Abs(slot.Start - mean), Math.Abs(slot.End - mean));
            (lowest, highest, squares) =
                (lowest + (slot.Count * slot.Start), highest + (slot.Count * slot.End), squares + (slot.Count * deviation * deviation));
        }

        var reach = standardErrors * Math.Sqrt(squares / (Count - 1) / Count);
        return new Interval(Math.Max(Min, (lowest / Count) - reach), Math.Min(Max, (highest / Count) + reach));
    }

    /// <summary>The <paramref name="rank"/>th smallest number, within the stated error; ∞ from <see cref="Highest"/> on.</summary>
    /// <param name="rank">1…<see cref="Count"/>.</param>
    public double ValueAtRank(long rank)
    {
        var slot = SlotAtRank(rank);
        return slot == _slotCount - 1 ? double.PositiveInfinity : Math.Clamp(MiddleOf(slot), Min, Max);
    }

    /// <summary>Bounds on the <paramref name="rank"/>th smallest number: its slot, narrowed to the minimum and maximum.</summary>
    /// <param name="rank">1…<see cref="Count"/>.</param>
    public Interval BoundsAtRank(long rank)
    {
        var slot = SlotAtRank(rank);
        return new Interval(Math.Max(slot == 0 ? 0 : StartOf(slot), Min), Math.Min(slot == _slotCount - 1 ? Max : StartOf(slot + 1), Max));
    }

    /// <summary>
    /// The non-empty slots, ascending, with exact counts beyond each end. Slots exclude their upper end, except for the maximum.
    /// </summary>
    public IEnumerable<HistogramSlot> Walk()
    {
        var beyond = Count;
        for (var slot = 0; slot < _slots.Length && beyond > 0; slot++)
        {
            if (_slots[slot] != 0)
            {
                beyond -= _slots[slot];
                yield return new HistogramSlot(
                    slot == 0 ? 0 : StartOf(slot), slot == _slotCount - 1 || beyond == 0 ? Max : StartOf(slot + 1), _slots[slot], beyond);
            }
        }
    }

    /// <summary>Updates Count, Min and Max for numbers that were added to the slots.</summary>
    private void Include(long count, double min, double max)
    {
        if (count > 0)
        {
            (Count, Min, Max) = (Count + count, Min <= min ? Min : min, Max >= max ? Max : max);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static int SlotOf(double value) =>
        (int)((BitConverter.DoubleToInt64Bits(Branchless.Min(Branchless.Max(value, _inFirstSlot), Highest)) >> _shift) - _lowestPrefix + 1);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<long> SlotsOf(Vector256<double> values)
    {
        var inRange = FourValues.Min(FourValues.Max(values, Vector256.Create(_inFirstSlot)), Vector256.Create(Highest));
        return (inRange.AsInt64() >>> _shift) - Vector256.Create(_lowestPrefix - 1);
    }

    private int SlotAtRank(long rank)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(rank, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(rank, Count);
        var slot = 0;
        for (var seen = _slots[0]; seen < rank; seen += _slots[slot])
        {
            slot++;
        }

        return slot;
    }

    internal static double StartOf(int slot) => BitConverter.Int64BitsToDouble((_lowestPrefix + slot - 1) << _shift);

    private static double MiddleOf(int slot) => slot == 0 ? 0 : (StartOf(slot) + StartOf(slot + 1)) / 2;
}

/// <summary>A non-empty slot of a histogram.</summary>
/// <param name="Start">Its lower end.</param>
/// <param name="End">Its upper end; for the last slot, the largest number.</param>
/// <param name="Count">How many numbers it has.</param>
/// <param name="Beyond">How many numbers lie beyond its upper end.</param>
internal readonly record struct HistogramSlot(double Start, double End, long Count, long Beyond);

/// <summary>
/// The share of numbers above t, as a function of t, with a confidence interval at each point. The curve stops where fewer than
/// <see cref="FewestBeyond"/> numbers remain. Points lie at slot ends, where counts are exact.
/// </summary>
/// <param name="Count">The sample size.</param>
/// <param name="Points">By ascending t. None if there are too few numbers, or if nearly all are in one slot.</param>
internal sealed record SurvivalCurve(long Count, IReadOnlyList<SurvivalPoint> Points)
{
    /// <summary>The fewest numbers that lie beyond any point of a curve.</summary>
    public const long FewestBeyond = 10;

    public static SurvivalCurve Of(LogHistogram histogram)
    {
        var points = new List<SurvivalPoint>();
        var beyond = histogram.Count;
        foreach (var slot in histogram.Walk())
        {
            // Empty slots leave a gap, across which the curve is flat.
            if (beyond >= FewestBeyond && (points.Count == 0 || points[^1].At < slot.Start))
            {
                points.Add(PointAt(slot.Start, beyond, histogram.Count));
            }

            beyond = slot.Beyond;
            if (beyond < FewestBeyond)
            {
                break;
            }

            points.Add(PointAt(slot.End, beyond, histogram.Count));
        }

        return new SurvivalCurve(histogram.Count, points.Count > 1 ? points : []);
    }

    private static SurvivalPoint PointAt(double at, long beyond, long count) =>
        new(at, beyond, (double)beyond / count, Proportion.Of(beyond, count));
}

/// <summary>A point of a survival curve.</summary>
/// <param name="At">t.</param>
/// <param name="Beyond">How many numbers lie beyond.</param>
/// <param name="Share">Their share.</param>
/// <param name="Band">The 95 % interval of that share, for this point alone.</param>
internal readonly record struct SurvivalPoint(double At, long Beyond, double Share, Interval Band);
