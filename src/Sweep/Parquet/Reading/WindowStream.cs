namespace WalSweep.Sweep.Parquet;

/// <summary>Shows Parquet.Net only the bytes of a file that have been checked. Reading any others throws.</summary>
internal sealed class WindowStream : Stream
{
    private ReadOnlyMemory<byte> _bytes;
    private long _offset;

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => _offset + _bytes.Length;

    public override long Position { get; set; }

    public void Show(ReadOnlyMemory<byte> bytes, long offset) => (_bytes, _offset) = (bytes, offset);

    public override int Read(Span<byte> buffer)
    {
        _bytes.Span.Slice(checked((int)(Position - _offset)), buffer.Length).CopyTo(buffer);
        Position += buffer.Length;
        return buffer.Length;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int ReadByte()
    {
        long at = Position;
        Position++;
        return _bytes.Span[checked((int)(at - _offset))];
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) => new(Read(buffer.Span));

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = offset + origin switch { SeekOrigin.Begin => 0, SeekOrigin.Current => Position, _ => Length };

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
