namespace WalSweep.Sweep.Parquet;

/// <summary>A file's footer, in file order. The schema lacks enumeration names, which come with the data.</summary>
public sealed record FileMetadata(
    TableSchema Schema, long RowCount, IReadOnlyList<RowGroupInfo> RowGroups, IReadOnlyList<KeyValuePair<string, string>> Metadata)
{
    /// <summary>The value of a metadata key, or null.</summary>
    public string? this[string key] => Metadata.FirstOrDefault(pair => pair.Key == key).Value;
}

/// <summary>A row group, with its chunks in schema order. <paramref name="FirstRow"/> is 0-based within the file.</summary>
public sealed record RowGroupInfo(long FirstRow, long RowCount, IReadOnlyList<ChunkInfo> Columns);

/// <summary>A column chunk's statistics and size in the file.</summary>
public sealed record ChunkInfo(ChunkStatistics Statistics, long StoredBytes)
{
    internal long Offset { get; init; }

    /// <summary>Null if each page has its own checksum instead, as uncompressed pages do.</summary>
    internal string? Checksum { get; init; }

    internal bool IsCompressed => Checksum is not null;
}

/// <summary>
/// A chunk's statistics. Min and Max are <see cref="int"/>, <see cref="long"/>, <see cref="double"/>, <see cref="bool"/> or
/// <see cref="string"/>, depending on the column; null if all rows are NULL.
/// </summary>
public sealed record ChunkStatistics(long NullCount, object? Min, object? Max);
