using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// A sweep's columns: <c>scenario</c>, <c>protocol</c>, varying parameters, weather and outcome. Each scenario has one row per version,
/// in order.
/// </summary>
public sealed class RowSchema
{
    /// <summary>Metadata key of the schema version.</summary>
    public const string VersionKey = "walsweep.schema_version";

    /// <summary>Metadata key of the comma-separated protocol versions.</summary>
    public const string ProtocolsKey = "walsweep.protocols";

    private const string _namesKeyPrefix = "walsweep.names.";

    /// <summary>Takes 1 to 256 version names in row order, and the varying parameters in column order.</summary>
    /// <exception cref="ArgumentException">A name is missing or duplicated.</exception>
    public RowSchema(IReadOnlyList<string> protocols, IReadOnlyList<VariedColumn> varied)
        : this(protocols, varied, RowColumns.Outcome.Count)
    {
    }

    private RowSchema(IReadOnlyList<string> protocols, IReadOnlyList<VariedColumn> varied, int outcomeCount)
    {
        Protocols = [.. protocols];
        Varied = [.. varied];
        Protocol = RowColumns.Protocol(Protocols);
        Columns =
        [
            RowColumns.Scenario, Protocol, .. Varied.Select(v => v.ToRowColumn()), .. RowColumns.Weather,
            .. RowColumns.Outcome.Take(outcomeCount),
        ];
        Table = new TableSchema(Columns.Select(c => c.ToColumn()), Protocols.Count);
        Metadata =
        [
            new(VersionKey, RowColumns.SchemaVersion.ToString(CultureInfo.InvariantCulture)),
            new(ProtocolsKey, string.Join(',', Protocols)),
            .. Varied.Where(v => v.Names is not null)
                .Select(v => new KeyValuePair<string, string>(_namesKeyPrefix + v.Name, string.Join(',', v.Names!))),
            .. Columns.Select(c => c.Metadata),
        ];
    }

    /// <summary>The names of the versions.</summary>
    public IReadOnlyList<string> Protocols { get; }

    /// <summary>The parameters that vary.</summary>
    public IReadOnlyList<VariedColumn> Varied { get; }

    /// <summary>The column with the versions.</summary>
    public RowColumn Protocol { get; }

    /// <summary>All columns in order.</summary>
    public IReadOnlyList<RowColumn> Columns { get; }

    /// <summary>The Parquet-level schema, in the same order.</summary>
    public TableSchema Table { get; }

    /// <summary>File metadata: schema version, protocol versions, and each column's meaning.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Metadata { get; }

    /// <summary>The index of a column.</summary>
    /// <exception cref="ArgumentException">The rows have no such column.</exception>
    public int IndexOf(RowColumn column)
    {
        int index = Table.IndexOf(column.Name);
        return index >= 0 ? index : throw new ArgumentException($"the rows have no column '{column.Name}'");
    }

    /// <summary>Rebuilds the schema from a footer, except for the bounds of varying parameters.</summary>
    /// <exception cref="ParquetFormatException">
    /// The schema is unsupported, or has fewer than <paramref name="fewest"/> outcome columns.
    /// </exception>
    internal static RowSchema Of(FileMetadata file, string name, int fewest = RowColumns.ReleasedOutcomeCount)
    {
        if (file[VersionKey] != RowColumns.SchemaVersion.ToString(CultureInfo.InvariantCulture)
            || file[ProtocolsKey] is not string protocols)
        {
            string other = file[VersionKey] is string version ? "version " + version : "another table";
            throw new ParquetFormatException($"{name}: footer: expected rows of schema version {RowColumns.SchemaVersion}, found {other}");
        }

        int variedCount = file.Schema.Columns.TakeWhile(column => column.Name != RowColumns.Weather[0].Name).Count() - 2;
        int outcomeCount = file.Schema.Columns.Count - 2 - variedCount - RowColumns.Weather.Count;
        string[] names = protocols.Split(',');
        if (variedCount < 0 || outcomeCount < fewest || outcomeCount > RowColumns.Outcome.Count || names.Length > Column.MaxNames
            || names.Distinct(StringComparer.Ordinal).Count() != names.Length)
        {
            throw new ParquetFormatException(
                $"{name}: footer: expected a sweep's columns and distinct protocols, found {file.Schema.Columns.Count} and '{protocols}'");
        }

        var schema =
            new RowSchema(names, [.. file.Schema.Columns.Skip(2).Take(variedCount).Select(c => Varied(file, c, name))], outcomeCount);
        for (int i = 0; i < schema.Columns.Count; i++)
        {
            Column expected = schema.Table.Columns[i], found = file.Schema.Columns[i];
            if (expected.Name != found.Name || expected.Type != found.Type || expected.IsOptional != found.IsOptional)
            {
                throw new ParquetFormatException($"{name}: footer: expected column {expected} at index {i}, found {found}");
            }
        }

        return schema;

        static VariedColumn Varied(FileMetadata file, Column column, string name)
        {
            string said = file[RowColumn.MetadataKeyPrefix + column.Name] ?? "";
            int close = said.StartsWith('[') ? said.IndexOf("] ", StringComparison.Ordinal) : -1;
            string[]? names = column.Type == ColumnType.Enumeration ? file[_namesKeyPrefix + column.Name]?.Split(',') : null;
            if (names?.Length > Column.MaxNames || names?.Distinct(StringComparer.Ordinal).Count() != names?.Length)
            {
                throw new ParquetFormatException(
                    $"{name}: footer: expected distinct names for column '{column.Name}', found '{string.Join(',', names!)}'");
            }

            return new(column.Name, close < 0 ? "" : said[1..close], close < 0 ? said : said[(close + 2)..],
                column.Type == ColumnType.Int64, Names: names);
        }
    }
}
