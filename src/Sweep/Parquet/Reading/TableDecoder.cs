using Parquet;
using Parquet.Schema;

namespace WalSweep.Sweep.Parquet;

/// <summary>A file opened in Parquet.Net. Cursors on several threads may share it.</summary>
internal sealed class TableDecoder : IDisposable
{
    private readonly WindowStream _window = new();
    private readonly Lock _gate = new();
    private ParquetReader _reader = null!;

    public TableDecoder(ByteSource source)
    {
        Source = source;
        var place = new Place(source.Name, "footer");
        _window.Show(FooterCheck.Read(source, place, out long start), 0);
        try
        {
            CallingThread.Run(async () => _reader = await ParquetReader.CreateAsync(_window));
            File = new FooterReader(_reader.Metadata!, start, place).Read();
        }
        catch (Exception error) when (IsDamage(error))
        {
            throw place.Error(start, $"it cannot be decoded: {error.Message}");
        }
    }

    public ByteSource Source { get; }

    public FileMetadata File { get; }

    /// <summary>Malformed bytes can make Parquet.Net throw almost anything.</summary>
    public static bool IsDamage(Exception error) =>
        error is not (ParquetFormatException or OutOfMemoryException or FileNotFoundException or FileLoadException);

    /// <summary>Decodes a checked chunk into its non-NULL values. An optional column also gets a level per row: 1 for a value.</summary>
    public void Decode<T>(int group, int index, ReadOnlyMemory<byte> chunk, Memory<T> values, Memory<int>? levels)
        where T : struct
    {
        // Parquet.Net accepts a field only as part of a schema.
        DataField field = new ParquetSchema(new DataField(File.Schema.Columns[index].Name, typeof(T), levels.HasValue)).DataFields[0];
        lock (_gate)
        {
            _window.Show(chunk, File.RowGroups[group].Columns[index].Offset);
            CallingThread.Run(() => _reader.RowGroups[group].ReadRawAsync(field, values, levels, null).AsTask());
        }
    }

    public void Dispose() => _window.Dispose();
}
