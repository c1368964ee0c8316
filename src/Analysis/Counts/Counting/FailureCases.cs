using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// The scenarios that have one failure: how many, the first few, and the worst. The result does not depend on the order of adding.
/// </summary>
internal sealed class FailureCases : ICounts
{
    internal const int FirstCount = 3;

    /// <summary>Scenarios are kept as ordinals, which count from 1. An empty place sorts last, and is saved as 0.</summary>
    private const long _empty = long.MaxValue;

    private readonly long[] _first = [.. Enumerable.Repeat(_empty, FirstCount)];
    private long _worst = _empty;

    internal long Count { get; private set; }

    /// <summary>The lowest scenario numbers, in ascending order.</summary>
    internal List<long> First => [.. _first.Where(ordinal => ordinal != _empty).Select(ordinal => ordinal - 1)];

    /// <summary>The first scenario that has <see cref="WorstSize"/>; null if there is none.</summary>
    internal long? Worst => _worst == _empty ? null : _worst - 1;

    internal double WorstSize { get; private set; }

    /// <summary>The first scenarios and the worst, each once.</summary>
    internal List<long> Examples => Worst is { } worst ? [.. First.Union([worst])] : [];

    /// <summary>The ordinal is 0 if a program counts its own trials, which have no scenario numbers.</summary>
    internal void Add(long ordinal, double size)
    {
        Count++;
        NoteFirst(ordinal);
        NoteWorst(ordinal, size);
    }

    public void Clear()
    {
        Array.Fill(_first, _empty);
        (Count, _worst, WorstSize) = (0, _empty, 0);
    }

    public void Save(CountWriter writer)
    {
        writer.Write(Count);
        foreach (var ordinal in _first)
        {
            writer.Write(Saved(ordinal));
        }

        writer.Write(Saved(_worst));
        writer.Write(BitConverter.DoubleToInt64Bits(WorstSize));
    }

    public void AddSaved(ref CountReader reader)
    {
        Count += reader.Read();
        for (var place = 0; place < FirstCount; place++)
        {
            NoteFirst(reader.Read());
        }

        var worst = reader.Read();
        var size = BitConverter.Int64BitsToDouble(reader.Read());
        NoteWorst(worst, double.IsNaN(size) ? throw CountReader.Damaged() : size);
    }

    private static long Saved(long ordinal) => ordinal == _empty ? 0 : ordinal;

    private void NoteFirst(long ordinal)
    {
        if (ordinal == 0 || ordinal >= _first[^1])
        {
            return;
        }

        _first[^1] = ordinal;
        for (var place = FirstCount - 1; place > 0 && _first[place] < _first[place - 1]; place--)
        {
            (_first[place - 1], _first[place]) = (_first[place], _first[place - 1]);
        }
    }

    private void NoteWorst(long ordinal, double size)
    {
        var isWorse = size > WorstSize || (size == WorstSize && ordinal < _worst);
        if (ordinal > 0 && isWorse)
        {
            // Adding 0 turns −0 into 0, whose bits are a valid count.
            (_worst, WorstSize) = (ordinal, size + 0.0);
        }
    }
}
