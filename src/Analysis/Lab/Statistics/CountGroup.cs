using WalSweep.Sweep.Rows;

namespace WalSweep.Analysis.Statistics;

/// <summary>A group of counts that are cleared, saved and added together. Counting itself bypasses the interface, for speed.</summary>
internal abstract class CountGroup : ICounts
{
    /// <summary>The group's counts, in saved order.</summary>
    protected abstract IReadOnlyList<ICounts> Parts { get; }

    public void Clear()
    {
        foreach (var part in Parts)
        {
            part.Clear();
        }
    }

    public void Save(CountWriter writer)
    {
        foreach (var part in Parts)
        {
            part.Save(writer);
        }
    }

    /// <summary>Saves all counts, followed by a CRC-32: a damaged byte would otherwise read as a valid count.</summary>
    public byte[] Save() => SaveReusing(new CountWriter());

    /// <inheritdoc cref="Save()"/>
    internal byte[] SaveReusing(CountWriter writer)
    {
        writer.Clear();
        Save(writer);
        writer.WriteChecksum();
        return writer.ToArray();
    }

    public void AddSaved(ref CountReader reader)
    {
        foreach (var part in Parts)
        {
            part.AddSaved(ref reader);
        }
    }

    /// <summary>Adds saved counts of the same shape. If the checksum is wrong, it adds nothing.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged, or have another shape.</exception>
    public void AddSaved(ReadOnlySpan<byte> saved)
    {
        var reader = CountReader.OfChecked(saved);
        AddSaved(ref reader);
        reader.End();
    }

    protected static ICounts Counters(long[] counters) => new CounterArray(counters);

    protected static ICounts Joined(IEnumerable<ICounts> parts) => new JoinedCounts([.. parts]);

    private sealed class JoinedCounts(ICounts[] parts) : CountGroup
    {
        protected override IReadOnlyList<ICounts> Parts => parts;
    }

    private sealed class CounterArray(long[] counters) : ICounts
    {
        public void Clear() => Array.Clear(counters);

        public void Save(CountWriter writer) => writer.Write(counters);

        public void AddSaved(ref CountReader reader) => reader.AddTo(counters);
    }
}

/// <summary>Counts that can be saved and added to those of other trials, in any order.</summary>
internal interface ICounts
{
    void Clear();

    /// <summary>Saves all counts, to be added elsewhere.</summary>
    void Save(CountWriter writer);

    /// <summary>Adds saved counts of the same shape.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    void AddSaved(ref CountReader reader);
}

/// <summary>
/// A table of counters. They use 32 bits, so twice as many fit in the CPU caches, and move to 64 bits before one could overflow. Sums do
/// not depend on the order.
/// </summary>
internal sealed class CountTable(int length) : ICounts
{
    private readonly int[] _beingAdded = new int[length];
    private long[] _added = [];
    private int _room = int.MaxValue;

    public int Length => _beingAdded.Length;

    public long this[int index] => _beingAdded[index] + (_added.Length == 0 ? 0 : _added[index]);

    /// <summary>The counters to increment, at most <paramref name="most"/> times before the next call.</summary>
    public Span<int> ForAdding(int most)
    {
        if (most > _room)
        {
            Widen();
        }

        _room -= most;
        return _beingAdded;
    }

    public void Clear()
    {
        Array.Clear(_beingAdded);
        (_added, _room) = ([], int.MaxValue);
    }

    public void Save(CountWriter writer)
    {
        if (_added.Length > 0)
        {
            Widen();
            writer.Write(_added);
        }
        else
        {
            writer.Write(_beingAdded);
        }
    }

    public void AddSaved(ref CountReader reader)
    {
        // A table is larger than the caches, and the processor cannot guess which of its counters comes next.
        const int BlockLength = 1024;
        for (var start = 0; start < _beingAdded.Length; start += BlockLength)
        {
            var block = _beingAdded.AsSpan(start, Math.Min(BlockLength, _beingAdded.Length - start));
            Prefetch.NextBlock<int>(block);
            for (var at = reader.SkipZeros(block.Length); at < block.Length; at += 1 + reader.SkipZeros(block.Length - at - 1))
            {
                var count = reader.Read();
                if (count <= _room)
                {
                    block[at] += (int)count;
                    _room -= (int)count;
                }
                else
                {
                    Widen();
                    _added[start + at] += count;
                }
            }
        }
    }

    /// <summary>Moves the new counts into the 64-bit counters.</summary>
    private void Widen()
    {
        _added = _added.Length == 0 ? new long[_beingAdded.Length] : _added;
        for (var at = 0; at < _beingAdded.Length && _room < int.MaxValue; at++)
        {
            _added[at] += _beingAdded[at];
            _beingAdded[at] = 0;
        }

        _room = int.MaxValue;
    }
}
