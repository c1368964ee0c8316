using System.Buffers;
using System.IO.Compression;
using Parquet;
using Parquet.Schema;

namespace WalSweep.Sweep.Parquet;

/// <summary>
/// Writes tables other than rows with Parquet.Net, and adds the checksums that <see cref="TableReader"/> needs. A file stays in memory
/// until it ends. The codec is Zstd, because Snappy's bytes depend on the processor.
/// </summary>
internal sealed class CompressedTableWriter(TableSchema schema) : IDisposable
{
    private readonly DataField[] _fields = [.. schema.Columns.Select(FieldOf)];
    private readonly MemoryStream _file = new();
    private readonly List<string> _checksums = [];
    private Dictionary<string, string> _metadata = [];
    private Stream _output = Stream.Null;
    private ParquetWriter _writer = null!;

    private Span<byte> Written => _file.GetBuffer().AsSpan(0, (int)_file.Length);

    public void Begin(Stream output, IReadOnlyList<KeyValuePair<string, string>> metadata)
    {
        (_output, _metadata) = (output, new(metadata));
        _file.SetLength(0);
        _checksums.Clear();

        // This is Zstd's level 1. Parquet.Net's default is the very slow level 19.
        var options = new ParquetOptions { CompressionMethod = CompressionMethod.Zstd, CompressionLevel = CompressionLevel.Fastest };
        foreach (Column column in schema.Columns.Where(column => column.Type == ColumnType.Enumeration))
        {
            options.ColumnEncodingHints[column.Name] = EncodingHint.Dictionary;
        }

        CallingThread.Run(async () => _writer = await ParquetWriter.CreateAsync(new ParquetSchema(_fields), _file, options));
    }

    public void WriteRowGroup(RowGroupBuffer rows)
    {
        if (rows.RowCount == 0)
        {
            return;
        }

        using ParquetRowGroupWriter group = _writer.CreateRowGroup();
        for (int index = 0; index < _fields.Length; index++)
        {
            int start = Written.Length;
            ColumnBuffer column = rows.Columns[index];
            switch (column.Column.Type)
            {
                case ColumnType.Int32:
                    Write(group, rows, index, i => column.Int32s[i]);
                    break;
                case ColumnType.Int64:
                    Write(group, rows, index, i => column.Int64s[i]);
                    break;
                case ColumnType.Double:
                    // Adding zero turns −0 into 0.
                    Write(group, rows, index, i => column.Doubles[i] + 0.0);
                    break;
                case ColumnType.Boolean:
                    Write(group, rows, index, i => column.Bytes[i] != 0);
                    break;
                default:
                    Write(group, rows, index, i => column.Column.Names[column.Bytes[i]].AsMemory());
                    break;
            }

            _checksums.Add(Format.Checksum(Written[start..]));
        }
    }

    public long End()
    {
        _metadata.Add(Format.ChunkChecksumsKey, string.Join(',', _checksums));
        _metadata.Add(Format.FooterChecksumKey, "00000000");
        _writer.CustomMetadata = _metadata;
        int start = Written.Length;
        CallingThread.Run(() => _writer.DisposeAsync().AsTask());
        Span<byte> footer = Written[start..^8];
        Encoding.ASCII.GetBytes(Format.Checksum(footer), FooterCheck.ChecksumDigits(footer));
        _output.Write(Written);
        return Written.Length;
    }

    public void Dispose() => _file.Dispose();

    private static DataField FieldOf(Column column)
    {
        Type type = column.Type switch
        {
            ColumnType.Int32 => typeof(int),
            ColumnType.Int64 => typeof(long),
            ColumnType.Double => typeof(double),
            ColumnType.Boolean => typeof(bool),
            _ => typeof(ReadOnlyMemory<char>),
        };
        return new DataField(column.Name, type, column.IsOptional);
    }

    private void Write<T>(ParquetRowGroupWriter group, RowGroupBuffer rows, int index, Func<int, T> valueAt)
        where T : struct
    {
        var (buffer, column) = (rows.Columns[index], schema.Columns[index]);
        T[] values = ArrayPool<T>.Shared.Rent(rows.RowCount);
        int[] levels = new int[column.IsOptional ? rows.RowCount : 0];
        int count = 0;
        for (int row = 0; row < rows.RowCount; row++)
        {
            int at = column.IsOncePerRun ? row / schema.RunLength : row;
            bool hasValue = column.Type == ColumnType.Double ? !double.IsNaN(buffer.Doubles[at]) : buffer.IsValid(row);
            if (column.IsOptional)
            {
                levels[row] = hasValue ? 1 : 0;
            }
            else if (!hasValue)
            {
                throw new ArgumentException($"column '{column.Name}', row {row} of the row group: NaN cannot be stored");
            }

            if (hasValue)
            {
                values[count++] = valueAt(at);
            }
        }

        var optionalLevels = column.IsOptional ? levels : default(ReadOnlyMemory<int>?);
        CallingThread.Run(() => group.WriteAllPartsAsync<T>(_fields[index], values.AsMemory(0, count), optionalLevels, null, default));
        ArrayPool<T>.Shared.Return(values);
    }
}
