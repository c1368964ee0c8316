using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Encodes counts compactly, since most are 0 and the rest are small. A positive count is a ULEB128 number. A run of n zeros is a 0
/// byte followed by n as ULEB128.
/// </summary>
internal sealed class CountWriter
{
    private const int _mostVarintBytes = 10;

    private readonly ArrayBufferWriter<byte> _bytes = new(1024);
    private ulong _zeros;

    /// <summary>Appends one count, at least 0.</summary>
    public void Write(long count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        if (count == 0)
        {
            _zeros++;
            return;
        }

        EndRun();
        WriteVarint((ulong)count);
    }

    /// <summary>Appends counts, each at least 0.</summary>
    public void Write(ReadOnlySpan<long> counts) => WriteAll(counts);

    /// <summary>Appends counts, each at least 0.</summary>
    public void Write(ReadOnlySpan<int> counts) => WriteAll(counts);

    internal void WriteZeros(int count) => _zeros += (ulong)count;

    /// <summary>Appends the number of bytes, and then the bytes as they are.</summary>
    internal void WriteBytes(ReadOnlySpan<byte> bytes)
    {
        EndRun();
        WriteVarint((ulong)bytes.Length);
        _bytes.Write(bytes);
    }

    /// <summary>Appends a number beyond 63 bits as three counts, the lowest first.</summary>
    internal void WriteBig(UInt128 number)
    {
        Write((long)(number & long.MaxValue));
        Write((long)((number >> 63) & long.MaxValue));
        Write((long)(number >> 126));
    }

    /// <summary>Appends a double, bit for bit.</summary>
    public void WriteDouble(double value)
    {
        EndRun();
        BinaryPrimitives.WriteDoubleLittleEndian(_bytes.GetSpan(sizeof(double)), value);
        _bytes.Advance(sizeof(double));
    }

    /// <summary>Appends the CRC-32 of everything written so far.</summary>
    public void WriteChecksum()
    {
        EndRun();
        var checksum = Crc32.HashToUInt32(_bytes.WrittenSpan);
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.GetSpan(sizeof(uint)), checksum);
        _bytes.Advance(sizeof(uint));
    }

    public byte[] ToArray() => Written().ToArray();

    /// <summary>Everything written, valid until the next change.</summary>
    internal ReadOnlySpan<byte> Written()
    {
        EndRun();
        return _bytes.WrittenSpan;
    }

    /// <summary>Starts again, in the same buffer.</summary>
    internal void Clear()
    {
        _bytes.ResetWrittenCount();
        _zeros = 0;
    }

    /// <summary>Skips long runs of zeros with vector instructions, and encodes the rest in blocks without a call per count.</summary>
    private void WriteAll<T>(ReadOnlySpan<T> counts)
        where T : struct, IBinaryInteger<T>
    {
        const int BlockLength = 32;
        var zeros = _zeros;
        for (int next; (next = counts.IndexOfAnyExcept(T.Zero)) >= 0;)
        {
            zeros += (ulong)next;
            var block = counts.Slice(next, Math.Min(BlockLength, counts.Length - next));
            counts = counts[(next + block.Length)..];
            var room = _bytes.GetSpan(BlockLength * (1 + (2 * _mostVarintBytes)));
            var length = 0;
            foreach (var count in block)
            {
                if (T.IsZero(count))
                {
                    zeros++;
                    continue;
                }

                ArgumentOutOfRangeException.ThrowIfNegative(count);
                if (zeros > 0)
                {
                    room[length] = 0;
                    (length, zeros) = (PutVarint(room, length + 1, zeros), 0);
                }

                length = PutVarint(room, length, ulong.CreateTruncating(count));
            }

            _bytes.Advance(length);
        }

        _zeros = zeros + (ulong)counts.Length;
    }

    private void EndRun()
    {
        if (_zeros > 0)
        {
            WriteVarint(0);
            WriteVarint(_zeros);
            _zeros = 0;
        }
    }

    private void WriteVarint(ulong value) => _bytes.Advance(PutVarint(_bytes.GetSpan(_mostVarintBytes), 0, value));

    /// <summary>Returns the position after the number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int PutVarint(Span<byte> room, int at, ulong value)
    {
        for (; value > 0x7F; value >>= 7)
        {
            room[at++] = (byte)(value | 0x80);
        }

        room[at] = (byte)value;
        return at + 1;
    }
}
