using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>One row as numbers, from a replay or from a file.</summary>
public sealed class TrialRow
{
    private readonly double[] _values;

    private TrialRow(RowSchema schema, double[] values) => (Schema, _values) = (schema, values);

    /// <summary>The columns.</summary>
    public RowSchema Schema { get; }

    /// <summary>Whether two primaries served at once. No column has this, so only a scripted scenario's row knows it.</summary>
    internal bool HadTwoPrimaries { get; set; }

    /// <summary>A column's value: a number, a name index, or 0 or 1 for a flag. NULL is NaN.</summary>
    /// <exception cref="ArgumentException">The row has no such column.</exception>
    public double this[RowColumn column] => _values[Schema.IndexOf(column)];

    /// <summary>Reads one row of a file, by its 0-based number.</summary>
    /// <exception cref="ParquetFormatException">The file is damaged, or has no such row.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static TrialRow Read(RowReader reader, long row)
    {
        var cursor = reader.Read([.. reader.Schema.Columns], group => row >= group.FirstRow && row < group.FirstRow + group.RowCount);
        while (cursor.MoveNext())
        {
            long inBatch = row - cursor.FirstRow;
            if (inBatch >= 0 && inBatch < cursor.RowCount)
            {
                return new TrialRow(reader.Schema,
                    [.. Enumerable.Range(0, reader.Schema.Columns.Count).Select(column => cursor.Number(column, (int)inBatch))]);
            }
        }

        throw new ParquetFormatException(string.Create(CultureInfo.InvariantCulture,
            $"{reader.Name}: expected a row {row}, found {reader.File.RowCount} rows"));
    }

    /// <summary>Formats a column's value at full precision.</summary>
    /// <exception cref="ArgumentException">The row has no such column.</exception>
    public string Text(RowColumn column) => Schema.Columns[Schema.IndexOf(column)].Text(this[column]);

    /// <summary>A line for each column: name, value and unit.</summary>
    public IEnumerable<string> Lines(IReadOnlyList<RowColumn> columns)
    {
        int width = columns.Max(column => column.Name.Length);
        return columns.Select(column => $"{column.Name.PadRight(width)}  {Text(column)} {column.Unit}".TrimEnd());
    }

    /// <summary>The shared columns whose values differ, even by one bit.</summary>
    /// <param name="other">A row with the same columns; one from an earlier release may lack the last ones.</param>
    /// <exception cref="ArgumentException">The other row has other columns.</exception>
    public IReadOnlyList<RowColumn> DifferencesFrom(TrialRow other)
    {
        var shared = Schema.Columns.Zip(other.Schema.Columns).ToList();
        if (shared.Exists(column => column.First.Name != column.Second.Name))
        {
            throw new ArgumentException("the rows have different columns", nameof(other));
        }

        return [.. shared.Where((_, index) => !_values[index].Equals(other._values[index])).Select(column => column.First)];
    }
}
