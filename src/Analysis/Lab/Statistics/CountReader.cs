using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>Reads what <see cref="CountWriter"/> wrote, in the same order. The bytes need not be trusted.</summary>
internal ref struct CountReader(ReadOnlySpan<byte> bytes)
{
    private ReadOnlySpan<byte> _rest = bytes;
    private ulong _zeros;

    /// <summary>Reads bytes that end with <see cref="CountWriter.WriteChecksum"/>.</summary>
    /// <exception cref="InvalidDataException">The checksum is wrong.</exception>
    internal static CountReader OfChecked(ReadOnlySpan<byte> saved)
    {
        var isIntact = saved.Length >= sizeof(uint)
            && BinaryPrimitives.ReadUInt32LittleEndian(saved[^sizeof(uint)..]) == Crc32.HashToUInt32(saved[..^sizeof(uint)]);
        return isIntact ? new(saved[..^sizeof(uint)]) : throw Damaged();
    }

    /// <summary>Reads one count.</summary>
    /// <exception cref="InvalidDataException">The bytes end too early, or a count is too large.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Read()
    {
        if (_zeros == 0)
        {
            ulong count = ReadVarint();
            if (count > 0)
            {
                return count <= long.MaxValue ? (long)count : throw Damaged();
            }

            _zeros = ReadVarint();
        }

        if (_zeros == 0)
        {
            throw Damaged();
        }

        _zeros--;
        return 0;
    }

    /// <summary>Reads what <see cref="CountWriter.WriteBig"/> wrote.</summary>
    internal UInt128 ReadBig()
    {
        var (low, middle, high) = ((UInt128)Read(), (UInt128)Read(), Read());
        return high <= 3 ? low | (middle << 63) | ((UInt128)high << 126) : throw Damaged();
    }

    /// <summary>Adds one saved count to each element of <paramref name="counts"/>.</summary>
    /// <exception cref="InvalidDataException">As for <see cref="Read"/>.</exception>
    public void AddTo(Span<long> counts)
    {
        for (int at = SkipZeros(counts.Length); at < counts.Length; at += SkipZeros(counts.Length - at))
        {
            counts[at] += Read();
            at++;
        }
    }

    internal void Skip(int count) => Copy(count, writer: null);

    /// <summary>Reads so many counts, and passes them to the writer if there is one.</summary>
    internal void Copy(int count, CountWriter? writer)
    {
        while (count > 0)
        {
            var zeros = SkipZeros(count);
            writer?.WriteZeros(zeros);
            count -= zeros;
            if (count > 0)
            {
                var next = Read();
                writer?.Write(next);
                count--;
            }
        }
    }

    /// <summary>Reads what <see cref="CountWriter.WriteBytes"/> wrote.</summary>
    internal ReadOnlySpan<byte> ReadBytes()
    {
        var length = ReadVarint();
        if (_zeros > 0 || length > (ulong)_rest.Length)
        {
            throw Damaged();
        }

        var read = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return read;
    }

    /// <summary>Skips the rest of the current run of zeros, up to <paramref name="most"/>, and returns how many those were.</summary>
    internal int SkipZeros(int most)
    {
        int skipped = (int)Math.Min(_zeros, (ulong)most);
        _zeros -= (ulong)skipped;
        return skipped;
    }

    /// <summary>Reads a double.</summary>
    /// <exception cref="InvalidDataException">The bytes end too early, or a count comes next.</exception>
    public double ReadDouble()
    {
        if (_zeros > 0 || _rest.Length < sizeof(double))
        {
            throw Damaged();
        }

        double value = BinaryPrimitives.ReadDoubleLittleEndian(_rest);
        _rest = _rest[sizeof(double)..];
        return value;
    }

    internal readonly bool IsAtEnd => _zeros == 0 && _rest.IsEmpty;

    /// <summary>Checks that nothing is left.</summary>
    /// <exception cref="InvalidDataException">Unread data remains.</exception>
    public readonly void End()
    {
        if (!IsAtEnd)
        {
            throw Damaged();
        }
    }

    /// <summary>Most numbers take one byte.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong ReadVarint()
    {
        if (_rest is not [< 0x80 and var small, ..])
        {
            return ReadLongVarint();
        }

        _rest = _rest[1..];
        return small;
    }

    private ulong ReadLongVarint()
    {
        ulong value = 0;
        for (int shift = 0; shift < 63; shift += 7)
        {
            if (_rest.IsEmpty)
            {
                throw Damaged();
            }

            byte next = _rest[0];
            _rest = _rest[1..];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        throw Damaged();
    }

    internal static InvalidDataException Damaged() => new("the saved counts are damaged");
}
