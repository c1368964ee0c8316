using System.Numerics;
using System.Runtime.CompilerServices;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Maps;

/// <summary>
/// Sums pinned WAL per cell. Sums are integers in <see cref="UnitByteS"/> with a carry, so they are exact in any order, for any number
/// of trials.
/// </summary>
internal sealed class CellPinned(int cellCount) : ICounts
{
    /// <summary>The unit of the sums: 64 KiB for one second.</summary>
    public const double UnitByteS = 65536;

    private const long _carryAt = 1L << 62;

    private readonly long[] _sums = new long[cellCount];
    private readonly long[] _carries = new long[cellCount];

    /// <summary>Rounds non-negative byte·s to units.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void FindUnits(ReadOnlySpan<double> pinnedByteS, Span<long> units)
    {
        units = units[..pinnedByteS.Length];
        for (var trial = 0; trial < pinnedByteS.Length; trial++)
        {
            units[trial] = double.ConvertToIntegerNative<long>(
                Math.Round(Branchless.Min(Branchless.Max(pinnedByteS[trial] / UnitByteS, 0), _carryAt)));
        }
    }

    /// <summary>Adds each trial's units, from <see cref="FindUnits"/>, to its cell.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(ReadOnlySpan<int> cells, ReadOnlySpan<long> units)
    {
        var sums = _sums;
        units = units[..cells.Length];
        for (var trial = 0; trial < cells.Length; trial++)
        {
            ref var sum = ref sums[cells[trial]];
            sum += units[trial];
            if (sum >= _carryAt)
            {
                sum -= _carryAt;
                _carries[cells[trial]]++;
            }
        }
    }

    public double ByteSIn(int cell) => (double)(((BigInteger)_carries[cell] * _carryAt) + _sums[cell]) * UnitByteS;

    public void Clear()
    {
        Array.Clear(_sums);
        Array.Clear(_carries);
    }

    public void Save(CountWriter writer)
    {
        writer.Write(_sums);
        writer.Write(_carries);
    }

    public void AddSaved(ref CountReader reader)
    {
        for (var cell = 0; cell < _sums.Length; cell++)
        {
            var saved = reader.Read();
            if (saved >= _carryAt)
            {
                throw new InvalidDataException("the saved sums of pinned WAL are damaged");
            }

            _sums[cell] += saved;
            _carries[cell] += _sums[cell] >= _carryAt ? 1 : 0;
            _sums[cell] &= _carryAt - 1;
        }

        reader.AddTo(_carries);
    }
}
