using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.CellTables;

/// <summary>
/// Writes each map's counts as three tables, or two if no versions are compared. They cover all scenarios, even if only every k-th has
/// rows.
/// </summary>
internal static class CellFiles
{
    /// <summary>Goes up when a column is added, removed or changes its meaning.</summary>
    public const int Version = 1;

    public const string RecoverySuffix = "-recovery";

    public const string PairsSuffix = "-pairs";

    private const string _extension = ".parquet";

    /// <summary>
    /// Writes the files, and removes those of maps that the sweep no longer has. Unchanged files are left alone, so a repeated report
    /// does not flush them again. Cancellation takes effect between files.
    /// </summary>
    /// <returns>The paths of the files; none for a sweep without maps.</returns>
    /// <exception cref="StorageException">A file could not be written.</exception>
    /// <exception cref="OperationCanceledException">A stop was requested.</exception>
    public static IReadOnlyList<string> Write(
        string folder, SweepConfig config, SweepAccumulator counts, long scenarios, CancellationToken stop = default) =>
        Write(folder, config, counts, scenarios, threads: 1, stop);

    /// <summary>Encodes the tables on several threads, each of which needs memory for a row group.</summary>
    /// <inheritdoc cref="Write(string, SweepConfig, SweepAccumulator, long, CancellationToken)"/>
    internal static IReadOnlyList<string> Write(
        string folder, SweepConfig config, SweepAccumulator counts, long scenarios, int threads, CancellationToken stop)
    {
        List<MapFile> tables = [];
        foreach (var map in counts.Maps)
        {
            foreach (var (suffix, table) in TablesOf(config, counts, map))
            {
                tables.Add(new(map.Map.Name + suffix + _extension, map, table));
            }
        }

        var files = OwnFiles.Begin(folder, tables.Select(table => table.Name));
        var contents = new byte[tables.Count][];
        InParallel.For(
            tables.Count, new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = stop }, () => new List<CellRow>(),
            (group, index) => contents[index] = tables[index].Table.ToParquet(MetadataOf(config, tables[index].Map, scenarios), group));
        for (var index = 0; index < tables.Count; index++)
        {
            stop.ThrowIfCancellationRequested();
            files.Write(tables[index].Name, contents[index]);
        }

        files.RemoveOthers();
        return [.. tables.Select(table => files.PathOf(table.Name))];
    }

    /// <summary>A map's tables, with their file name suffixes.</summary>
    internal static IEnumerable<(string Suffix, CellTable Table)> TablesOf(SweepConfig config, SweepAccumulator counts, MapCounts map)
    {
        var tables = new MapTables(map, [.. config.Protocols.Select(version => version.Name)], counts.Pairs);
        yield return ("", tables.Cells());
        yield return (RecoverySuffix, tables.Recoveries());
        if (counts.Pairs.Count > 0)
        {
            yield return (PairsSuffix, tables.Pairs());
        }
    }

    /// <summary>File-level metadata. It omits which scenarios have rows, because all are counted.</summary>
    internal static List<KeyValuePair<string, string>> MetadataOf(SweepConfig config, MapCounts map, long scenarios)
    {
        List<KeyValuePair<string, string>> metadata =
        [
            .. SweepMetadata.Identity(config),
            .. SweepMetadata.Settled(config),
            Of("cells_version", Version),
            Of("protocols", string.Join(',', config.Protocols.Select(version => version.Name))),
            Of("count", config.Count),
            Of("scenarios", scenarios),
            Of("complete", scenarios == config.Count ? "true" : "false"),
            Of("map", map.Map.Name),
            .. AxisOf("x", map.Map.X.Axis),
            .. AxisOf("y", map.Map.Y.Axis),
        ];
        for (var index = 0; index < config.Protocols.Count; index++)
        {
            metadata.Add(Of($"outside.{config.Protocols[index].Name}", map.Kinds.OutsideCount(index)));
        }

        return metadata;
    }

    private static KeyValuePair<string, string>[] AxisOf(string key, Axis axis) =>
    [
        Of($"{key}.column", axis.Column),
        Of($"{key}.label", axis.Label),
        Of($"{key}.scale", axis.HasListedValues ? "choice" : axis.Scale == AxisScale.Logarithmic ? "logarithmic" : "linear"),
        Of($"{key}.cells", axis.CellCount),
    ];

    private static KeyValuePair<string, string> Of(string key, string value) => new(SweepMetadata.KeyPrefix + key, value);

    private static KeyValuePair<string, string> Of(string key, long value) => Of(key, value.ToString(CultureInfo.InvariantCulture));

    private sealed record MapFile(string Name, MapCounts Map, CellTable Table);
}
