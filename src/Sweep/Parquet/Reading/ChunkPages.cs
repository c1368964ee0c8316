using System.Numerics;
using Microsoft.Win32.SafeHandles;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Parquet;

/// <summary>Reads and checks the pages of a column chunk, one at a time.</summary>
internal sealed class ChunkPages
{
    // Pages are read in pieces small enough to be checksummed while still in the CPU cache.
    private const int _pieceBytes = 1 << 16;

    private readonly System.IO.Hashing.Crc32 _checksum = new();
    private ByteSource _source = null!;
    private Place _place = null!;
    private byte[] _bytes = new byte[Format.MaxPageHeaderBytes];
    private int _length;
    private long _end;

    public bool IsDictionary { get; private set; }

    /// <summary>Values including NULLs, or dictionary entries.</summary>
    public int ValueCount { get; private set; }

    public PageEncoding Encoding { get; private set; }

    public ReadOnlySpan<byte> Content => _bytes.AsSpan(0, _length);

    /// <summary>The content, followed by at least <see cref="HybridDecoder.Padding"/> bytes.</summary>
    public byte[] PaddedContent => _bytes;

    /// <summary>The content's file offset.</summary>
    public long ContentOffset { get; private set; }

    /// <summary>The next page's offset, or the chunk's end.</summary>
    public long Position { get; private set; }

    public bool IsAtEnd => Position == _end;

    public void Begin(ByteSource source, ChunkInfo chunk, Place place)
    {
        (_source, _place) = (source, place);
        (Position, _end) = (chunk.Offset, chunk.Offset + chunk.StoredBytes);
    }

    public void Next()
    {
        if (Position >= _end)
        {
            throw _place.Error(Position, "expected another page, but the column's pages end here");
        }

        uint expected = ReadHeader();
        Reserve(_length + HybridDecoder.Padding);
        _checksum.Reset();
        for (int at = 0; at < _length; at += _pieceBytes)
        {
            Span<byte> piece = _bytes.AsSpan(at, Math.Min(_pieceBytes, _length - at));
            _source.Read(ContentOffset + at, piece, _place);
            _checksum.Append(piece);
        }

        uint found = _checksum.GetCurrentHashAsUInt32();
        if (expected != found)
        {
            throw _place.Error(ContentOffset, $"the page is damaged: its checksum is {found:x8} instead of {expected:x8}");
        }

        Position = ContentOffset + _length;
    }

    /// <returns>The checksum of the content.</returns>
    private uint ReadHeader()
    {
        Span<byte> window = _bytes.AsSpan(0, (int)Math.Min(Format.MaxPageHeaderBytes, _end - Position));
        _source.Read(Position, window, _place);
        var thrift = new ThriftReader(window, Position, _place);
        int outermost = thrift.BeginElement(), kind = thrift.Int32(1), unpackedLength = thrift.Int32(2);
        _length = thrift.Int32(3);
        if ((PageKind)kind is not (PageKind.Data or PageKind.Dictionary) || _length < 0 || _length != unpackedLength)
        {
            throw _place.Error(Position, "expected the header of an uncompressed dictionary page, or of a data page of the first version");
        }

        uint checksum = (uint)thrift.Int32(4);
        IsDictionary = (PageKind)kind == PageKind.Dictionary;
        int outer = thrift.BeginStruct(IsDictionary ? 7 : 5);
        ValueCount = thrift.Int32(1);
        Encoding = (PageEncoding)thrift.Int32(2);
        thrift.EndStruct(outer);
        thrift.EndStruct(outermost);
        ContentOffset = Position + thrift.Position;
        long most = Math.Min(_end - ContentOffset, Format.MaxPageBytes);
        return ValueCount >= 0 && _length <= most ? checksum
            : throw _place.Error(Position, $"expected a page of at most {most} bytes, found one of {_length} with {ValueCount} values");
    }

    /// <summary>Grows by powers of two, to avoid reallocating for every page.</summary>
    private void Reserve(int bytes)
    {
        if (_bytes.Length < bytes)
        {
            _bytes = new byte[Math.Min((int)BitOperations.RoundUpToPowerOf2((uint)bytes), Format.MaxPageBytes + HybridDecoder.Padding)];
        }
    }
}

/// <summary>Random access to a file or memory.</summary>
internal sealed class ByteSource : IDisposable
{
    private readonly SafeFileHandle? _handle;
    private readonly ReadOnlyMemory<byte> _memory;

    public ByteSource(string path)
    {
        Name = path;
        if (BoundedFile.HasNoLength(path))
        {
            return; // Treated as an empty file, which it may be.
        }

        _handle = SharedFile.OpenHandle(path);
        Length = RandomAccess.GetLength(_handle);
    }

    public ByteSource(ReadOnlyMemory<byte> memory, string name) => (_memory, Name, Length) = (memory, name, memory.Length);

    public string Name { get; }

    /// <summary>The length when opened.</summary>
    public long Length { get; }

    /// <summary>The caller must check the range.</summary>
    public void Read(long offset, Span<byte> target, Place place)
    {
        if (_handle is null)
        {
            _memory.Span.Slice((int)offset, target.Length).CopyTo(target);
            return;
        }

        while (!target.IsEmpty)
        {
            int read = RandomAccess.Read(_handle, target, offset);
            if (read == 0)
            {
                throw place.Error(offset, "the file was truncated while it was being read");
            }

            target = target[read..];
            offset += read;
        }
    }

    public void Dispose() => _handle?.Dispose();
}
