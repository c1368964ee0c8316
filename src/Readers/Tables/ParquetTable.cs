using Parquet;
using Parquet.File.Values.Primitives;
using Parquet.Schema;
using ConvertedType = Parquet.Meta.ConvertedType;

namespace WalSweep.Readers;

/// <summary>
/// Presents a Parquet file as text cells, like any other log. Columns are decoded on demand. Row numbers serve as line numbers.
/// </summary>
internal sealed class ParquetTable(ParquetFile file, List<DataField> fields, int sampleGroup)
    : LogTable(new([.. fields.Select(field => field.Name)], 0, 1, fields.Count, []), file)
{
    private const int _mostRowsOfAGroup = 20_000_000;

    /// <summary>The text of a column's cell, which is valid until the next call.</summary>
    private delegate ReadOnlySpan<char> Cells(int row);

    public override int SampleCount => sampleGroup < 0 ? 0 : (int)Math.Min(TableHead.SampleRows, RowCountOf(sampleGroup));

    private int GroupCount => file.Reader.RowGroupCount;

    public static ParquetTable Read(string path)
    {
        var file = new ParquetFile(path);
        return new(file, file.Fields, file.Reader.RowGroups.ToList().FindIndex(group => group.RowCount > 0));
    }

    protected override LogRows OpenRows(IReadOnlyCollection<int> columns) => new Rows(this, columns);

    public override bool MayHaveWords(int column) => fields[column].ClrType == typeof(ReadOnlyMemory<char>);

    /// <summary>An undecodable column looks empty here; the error is reported only if its rows are needed.</summary>
    protected override IReadOnlyList<string> ReadSample(int column)
    {
        try
        {
            var cells = sampleGroup < 0 ? _ => [] : ReadColumn(sampleGroup, column);
            return [.. Enumerable.Range(0, SampleCount).Select(row => cells(row).ToString())];
        }
        catch (LogException)
        {
            return [.. Enumerable.Repeat("", SampleCount)];
        }
    }

    private static Cells Decode(ParquetRowGroupReader group, DataField field) => field switch
    {
        TimeDataField time when time.ClrType == typeof(int) =>
            Decode<int>(group, field, value => TimeSpan.FromMilliseconds(value).ToString()),
        TimeDataField { Precision: var precision } => Decode<long>(
            group, field, value => TimeSpan.FromMicroseconds(precision == TimeUnitPrecision.Nanos ? value / 1e3 : value).ToString()),
        _ when field.ClrType == typeof(ReadOnlyMemory<char>) => Decode<ReadOnlyMemory<char>>(group, field, value => value.Span.Trim()),
        _ when field.ClrType == typeof(Interval) => Decode<Interval>(
            group, field, value => value.Months > 0 ? value.ToString() : FormattableString.Invariant($"{value.Days}d {value.Millis}ms")),
        _ when field.ClrType == typeof(bool) => Decode<bool>(group, field, value => value ? "true" : "false"),
        _ when field.ClrType == typeof(DateTime) && IsUtc(field) => Decode<DateTime>(group, field, "yyyy-MM-dd HH:mm:ss.FFFFFFF'Z'"),
        _ when field.ClrType == typeof(DateTime) => Decode<DateTime>(group, field, "yyyy-MM-dd HH:mm:ss.FFFFFFF"),
        _ when field.ClrType == typeof(DateOnly) => Decode<DateOnly>(group, field, "yyyy-MM-dd"),
        _ when field.ClrType == typeof(double) => Decode<double>(group, field),
        _ when field.ClrType == typeof(float) => Decode<float>(group, field),
        _ when field.ClrType == typeof(decimal) => Decode<decimal>(group, field),
        _ when field.ClrType == typeof(long) => Decode<long>(group, field),
        _ when field.ClrType == typeof(ulong) => Decode<ulong>(group, field),
        _ when field.ClrType == typeof(int) => Decode<int>(group, field),
        _ when field.ClrType == typeof(uint) => Decode<uint>(group, field),
        _ when field.ClrType == typeof(short) => Decode<short>(group, field),
        _ when field.ClrType == typeof(ushort) => Decode<ushort>(group, field),
        _ when field.ClrType == typeof(sbyte) => Decode<sbyte>(group, field),
        _ when field.ClrType == typeof(byte) => Decode<byte>(group, field),
        _ when field.ClrType == typeof(Guid) => Decode<Guid>(group, field),
        _ when field.ClrType == typeof(ReadOnlyMemory<byte>) =>
            Decode<ReadOnlyMemory<byte>>(group, field, value => Encoding.UTF8.GetString(value.Span).Trim()),
        _ => _ => [],
    };

    private static Cells Decode<T>(ParquetRowGroupReader group, DataField field, string? format = null)
        where T : struct, ISpanFormattable
    {
        var text = new char[64];
        ReadOnlySpan<char> Spell(T value) =>
            value.TryFormat(text, out var length, format, CultureInfo.InvariantCulture) ? text.AsSpan(0, length) : [];
        return Decode<T>(group, field, Spell);
    }

    private static Cells Decode<T>(ParquetRowGroupReader group, DataField field, Func<T, ReadOnlySpan<char>> spell)
        where T : struct
    {
        if (!field.IsNullable)
        {
            var values = new T[group.RowCount];
            Complete(group.ReadAsync<T>(field, values.AsMemory()));
            return row => spell(values[row]);
        }

        var cells = new T?[group.RowCount];
        Complete(group.ReadAsync<T>(field, cells.AsMemory()));
        return row => cells[row] is { } value ? spell(value) : [];
    }

    /// <summary>By Parquet's specification, a timestamp that has only the older kind of annotation is UTC.</summary>
    private static bool IsUtc(DataField field) => field.SchemaElement?.LogicalType?.TIMESTAMP?.IsAdjustedToUTC
        ?? field.SchemaElement?.ConvertedType is ConvertedType.TIMESTAMP_MILLIS or ConvertedType.TIMESTAMP_MICROS;

    private static void Complete(ValueTask task) => task.AsTask().GetAwaiter().GetResult();

    private long RowCountOf(int group) => file.Reader.RowGroups[group].RowCount;

    private Cells ReadColumn(int group, int column)
    {
        if (RowCountOf(group) > _mostRowsOfAGroup)
        {
            throw new LogException(
                0, FormattableString.Invariant($"expected row groups of at most {_mostRowsOfAGroup:N0} rows, found more"));
        }

        var message = $"column {Quote(column)} cannot be decoded: it is damaged, or has a value or an encoding that is not supported; "
            + "export the log as CSV";
        return file.Guard(message, () => Decode(file.Reader.OpenRowGroupReader(group), fields[column]));
    }

    private sealed class Rows(ParquetTable table, IReadOnlyCollection<int> columns) : LogRows
    {
        private readonly Cells?[] _cells = new Cells?[table.Width];
        private int _group = -1;
        private int _row;
        private int _rows;
        private int _before;

        public override int LineNumber => _before + _row + 1;

        public override int Count => _cells.Length;

        public override ReadOnlySpan<char> this[int column] => _cells[column] is { } cells ? cells(_row) : [];

        public override bool MoveNext()
        {
            _row++;
            while (_row >= _rows)
            {
                (_before, _row, _rows) = (_before + _rows, 0, 0);
                _group++;
                if (_group >= table.GroupCount)
                {
                    return false;
                }

                Array.Clear(_cells);
                foreach (var column in table.RowCountOf(_group) > 0 ? columns : [])
                {
                    _cells[column] ??= table.ReadColumn(_group, column);
                }

                _rows = (int)table.RowCountOf(_group);
            }

            return true;
        }
    }
}
