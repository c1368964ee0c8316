using System.Reflection;
using Parquet;
using Parquet.Meta;
using Parquet.Schema;

namespace WalSweep.Readers;

/// <summary>Wraps Parquet.Net so that a damaged file produces a clear error.</summary>
internal sealed class ParquetFile : IDisposable
{
    private const int _tailBytes = 8;

    private static readonly TimeSpan _timeLimit = TimeSpan.FromSeconds(30);

    private readonly GuardedFile _file;

    public ParquetFile(string path)
    {
        _file = new GuardedFile(path, _timeLimit);
        try
        {
            (Reader, Fields) = Guard("the Parquet file is damaged or of a kind that cannot be read; export it again", () =>
            {
                CheckFooter(_file);
                var reader = ParquetReader.CreateAsync(_file).GetAwaiter().GetResult();
                return (reader, FieldsOf(reader));
            });
        }
        catch
        {
            _file.Dispose();
            throw;
        }
    }

    public ParquetReader Reader { get; }

    /// <summary>The scalar columns, without lists and structs.</summary>
    public List<DataField> Fields { get; }

    public T Guard<T>(string message, Func<T> read)
    {
        try
        {
            _file.RestartClock();
            return read();
        }
        catch (TimeoutException)
        {
            throw new LogException(0, $"the Parquet file could not be read within {_timeLimit.TotalSeconds} s; export it again");
        }
        catch (Exception refusal) when (refusal is not (LogException or UnauthorizedAccessException))
        {
            // Damaged input can make the library throw any exception, even out-of-memory.
            throw new LogException(0, message);
        }
    }

    public void Dispose() => _file.Dispose();

    /// <summary>
    /// Parquet.Net rejects a whole schema over one unsupported map, list or 16-bit float. These are never read here, so they are
    /// downgraded to plain structs and bytes.
    /// </summary>
    private static List<DataField> FieldsOf(ParquetReader reader)
    {
        var halves = reader.Metadata!.Schema.FindAll(element => element.LogicalType?.FLOAT16 is not null);
        foreach (var element in reader.Metadata.Schema.Skip(1).Where(element => element.NumChildren > 0).Concat(halves))
        {
            (element.ConvertedType, element.LogicalType, element.RepetitionType) = (null, null, FieldRepetitionType.OPTIONAL);
        }

        return [.. reader.Schema.Fields.OfType<DataField>()
            .Where(field => !field.IsArray && !halves.Exists(half => half.Name == field.Name))];
    }

    /// <summary>
    /// Parquet.Net parses the footer from memory and loops forever if it is truncated, treating end-of-stream (−1) as another varint
    /// byte. So its parser is first run on the guarded file, which throws instead.
    /// </summary>
    private static void CheckFooter(GuardedFile file)
    {
        Span<byte> tail = stackalloc byte[_tailBytes];
        file.Seek(-_tailBytes, SeekOrigin.End);
        file.ReadExactly(tail);
        file.End = file.Length - _tailBytes;
        file.Seek(file.End - BitConverter.ToInt32(tail), SeekOrigin.Begin);
        var protocol = typeof(FileMetaData).Assembly.GetType("Parquet.Meta.Proto.ThriftCompactProtocolReader", throwOnError: true)!;
        var read = typeof(FileMetaData).GetMethod("Read", BindingFlags.Static | BindingFlags.NonPublic, [protocol])!;
        read.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [Activator.CreateInstance(protocol, file)], null);
        file.End = file.Length;
    }
}

/// <summary>
/// A stream that throws at its end or after a time limit, so that a damaged length or offset cannot hang the reader. All reads complete
/// synchronously, on the caller's thread.
/// </summary>
internal sealed class GuardedFile(string path, TimeSpan timeLimit) : FileStream(SharedFile.OpenHandle(path), FileAccess.Read)
{
    private long _deadline = Environment.TickCount64 + (long)timeLimit.TotalMilliseconds;

    /// <summary>The position at which reads start to throw.</summary>
    public long End { get; set; } = new FileInfo(path).Length;

    public void RestartClock() => _deadline = Environment.TickCount64 + (long)timeLimit.TotalMilliseconds;

    public override int ReadByte()
    {
        Check(mostPosition: End - 1);
        return base.ReadByte();
    }

    public override int Read(byte[] buffer, int offset, int count)
    {
        Check(mostPosition: count == 0 ? End : End - 1);
        return base.Read(buffer, offset, count);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        Task.FromResult(Read(buffer, offset, count));

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) => new(Read(buffer.Span));

    public override long Seek(long offset, SeekOrigin origin)
    {
        Check(mostPosition: long.MaxValue);
        return base.Seek(offset, origin);
    }

    private void Check(long mostPosition)
    {
        if (Environment.TickCount64 > _deadline)
        {
            throw new TimeoutException();
        }

        if (Position > mostPosition)
        {
            throw new EndOfStreamException();
        }
    }
}
