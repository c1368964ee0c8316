using Microsoft.Win32.SafeHandles;
using WalSweep.Readers.Files;

namespace WalSweep.Sweep.Parquet;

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
