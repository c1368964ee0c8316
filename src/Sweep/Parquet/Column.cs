namespace WalSweep.Sweep.Parquet;

/// <summary>One column of a flat table.</summary>
public sealed class Column
{
    /// <summary>An enumeration's name limit: an index is one byte.</summary>
    public const int MaxNames = 256;

    /// <summary>Declares a column. Only an enumeration takes <paramref name="names"/>: 1 to 256 distinct ones.</summary>
    /// <exception cref="ArgumentException">A name is missing or duplicated, or the combination is unsupported.</exception>
    public Column(string name, ColumnType type, bool isOptional = false, bool isOncePerRun = false, IReadOnlyList<string>? names = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if ((type == ColumnType.Enumeration) != (names is not null))
        {
            throw new ArgumentException($"column '{name}': an enumeration needs names, and other types take none");
        }

        if (names is not null && (names.Count is 0 or > MaxNames || names.Distinct(StringComparer.Ordinal).Count() != names.Count))
        {
            throw new ArgumentException($"column '{name}': an enumeration has 1 to {MaxNames} different names, not {names.Count}");
        }

        if (isOptional && isOncePerRun)
        {
            throw new ArgumentException($"column '{name}': a value given once per run cannot be NULL");
        }

        (Name, Type, IsOptional, IsOncePerRun, Names) = (name, type, isOptional, isOncePerRun, names ?? []);
        NameBytes = [.. Names.Select(Encoding.UTF8.GetBytes)];
        NamesInOrder = [.. Enumerable.Range(0, NameBytes.Length)];
        Array.Sort(NamesInOrder, (a, b) => NameBytes[a].AsSpan().SequenceCompareTo(NameBytes[b]));
    }

    private Column(string name, bool isOptional)
    {
        (Name, Type, IsOptional, Names, NameBytes, NamesInOrder) = (name, ColumnType.Enumeration, isOptional, [], [], []);
    }

    /// <summary>Its name.</summary>
    public string Name { get; }

    /// <summary>Its type.</summary>
    public ColumnType Type { get; }

    /// <summary>Whether a value can be NULL.</summary>
    public bool IsOptional { get; }

    /// <summary>Whether buffers store one value per run (see <see cref="TableSchema.RunLength"/>) instead of one per row.</summary>
    public bool IsOncePerRun { get; }

    /// <summary>The names of an enumeration by index; empty for every other type.</summary>
    public IReadOnlyList<string> Names { get; }

    internal byte[][] NameBytes { get; }

    /// <summary>Name indices in Parquet's string order, which is bytewise.</summary>
    internal int[] NamesInOrder { get; }

    /// <summary>An enumeration being read, whose names come with the data.</summary>
    internal static Column OfUnknownNames(string name, bool isOptional) => new(name, isOptional);

    /// <inheritdoc/>
    public override string ToString() => $"{Name} {Type}{(IsOptional ? "?" : "")}";
}

/// <summary>A column's type, which determines its physical type.</summary>
public enum ColumnType : byte
{
    /// <summary>INT32.</summary>
    Int32,

    /// <summary>INT64.</summary>
    Int64,

    /// <summary>DOUBLE. NaN is NULL in optional columns and rejected in others. Negative zero is stored as zero.</summary>
    Double,

    /// <summary>BOOLEAN, one bit.</summary>
    Boolean,

    /// <summary>A dictionary-encoded STRING from a short list; in memory, the name's index.</summary>
    Enumeration,
}

/// <summary>A flat table's columns, in file order.</summary>
public sealed class TableSchema
{
    private readonly Dictionary<string, int> _indices = new(StringComparer.Ordinal);

    /// <summary>Creates a schema. The run length must be at least 1.</summary>
    /// <exception cref="ArgumentException">There is no column, or two have the same name.</exception>
    public TableSchema(IEnumerable<Column> columns, int runLength = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(runLength, 1);
        Columns = [.. columns];
        RunLength = runLength;
        if (Columns.Count == 0)
        {
            throw new ArgumentException("a table needs at least one column");
        }

        for (int index = 0; index < Columns.Count; index++)
        {
            Column column = Columns[index];
            if (!_indices.TryAdd(column.Name, index))
            {
                throw new ArgumentException($"two columns are named '{column.Name}'");
            }
        }
    }

    /// <summary>The columns.</summary>
    public IReadOnlyList<Column> Columns { get; }

    /// <summary>Rows per run: consecutive rows that share some values, counted from the row group's start.</summary>
    public int RunLength { get; }

    /// <summary>The index of the column with this name, or -1.</summary>
    public int IndexOf(string name) => _indices.GetValueOrDefault(name, -1);

    /// <summary>Values needed for this many rows. The last run may be shorter.</summary>
    internal int ValueCount(Column column, int rows) => column.IsOncePerRun ? (rows + RunLength - 1) / RunLength : rows;
}
