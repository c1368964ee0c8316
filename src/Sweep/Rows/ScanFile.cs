using WalSweep.Sweep.Parquet;

namespace WalSweep.Sweep.Rows;

/// <summary>
/// Reads one scan thread's files, reusing its buffers. Checks that they belong to one sweep and contain whole, ascending scenarios with
/// the versions in order.
/// </summary>
internal sealed class ScanFile
{
    private readonly RowScan _scan;
    private readonly IReadOnlyList<string> _protocols;
    private readonly RowColumn[] _columns;
    private readonly int _scenarioIndex;
    private readonly int _protocolIndex;
    private readonly int _batchRows;
    private readonly byte[] _protocolOfRow;
    private RowCursor? _cursor;

    /// <summary>Adds the scenario and version columns if <paramref name="asked"/> lacks them.</summary>
    public ScanFile(RowScan scan, RowColumn[] asked)
    {
        (_scan, _protocols) = (scan, scan.Schema.Protocols);
        _columns =
            [.. asked, .. new[] { RowColumns.Scenario, scan.Schema.Protocol }.Where(column => asked.All(one => one.Name != column.Name))];
        _scenarioIndex = Array.FindIndex(_columns, column => column.Name == RowColumns.Scenario.Name);
        _protocolIndex = Array.FindIndex(_columns, column => column.Name == scan.Schema.Protocol.Name);
        _batchRows = BatchRowsOf(_protocols.Count);
        _protocolOfRow = [.. Enumerable.Range(0, _batchRows).Select(row => (byte)(row % _protocols.Count))];
    }

    /// <summary>Whether damage counts even in a column that is not read.</summary>
    public bool ChecksAllColumns { get; init; }

    /// <summary>The largest batch of whole scenarios.</summary>
    public static int BatchRowsOf(int protocols) => TableCursor.BatchRows / protocols * protocols;

    /// <summary>
    /// Feeds a file to a sink and returns its scenarios, or none if <paramref name="isWanted"/> turns false before a batch.
    /// </summary>
    /// <exception cref="ParquetFormatException">The file is damaged, or does not fit.</exception>
    public ScenarioRange Read(int file, IRowSink sink, Func<bool> isWanted)
    {
        using RowReader reader = _scan.OpenFile(file);
        SameSweep.Check(_scan, reader);
        CheckRowGroups(reader);
        if (ChecksAllColumns)
        {
            reader.CheckAllExcept(_columns);
        }

        _cursor ??= reader.Read(_columns, _batchRows);
        reader.Continue(_cursor);
        var range = new ScenarioRange(-1, -1, 0);
        while (isWanted())
        {
            if (!_cursor.MoveNext())
            {
                return range;
            }

            ReadOnlySpan<long> scenarios = _cursor[_scenarioIndex].Int64s.AsSpan(0, _cursor.RowCount);
            ReadOnlySpan<byte> protocols = _cursor[_protocolIndex].Bytes.AsSpan(0, _cursor.RowCount);
            if (!protocols.SequenceEqual(_protocolOfRow.AsSpan(0, protocols.Length)) || !Ascend(scenarios, range.Last))
            {
                throw OutOfOrder(scenarios, protocols, range.Last);
            }

            range = new(range.Rows == 0 ? scenarios[0] : range.First, scenarios[^1], range.Rows + scenarios.Length);
            sink.Take(_cursor);
        }

        return default;
    }

    private void CheckRowGroups(RowReader reader)
    {
        for (int group = 0; group < reader.File.RowGroups.Count; group++)
        {
            long rows = reader.File.RowGroups[group].RowCount;
            if (rows % _protocols.Count != 0)
            {
                throw new ParquetFormatException(FormattableString.Invariant(
                    $"{reader.Name}: row group {group}: expected whole scenarios of {_protocols.Count} rows each, found {rows} rows"));
            }
        }
    }

    /// <summary>Whether each scenario's rows share one number, greater than the previous scenario's.</summary>
    private bool Ascend(ReadOnlySpan<long> scenarios, long last)
    {
        int count = _protocols.Count;
        bool isLater = true;
        long differences = 0;
        for (; scenarios.Length >= count; scenarios = scenarios[count..])
        {
            long scenario = scenarios[0];
            isLater &= scenario > last;
            foreach (long other in scenarios[..count])
            {
                differences |= other ^ scenario;
            }

            last = scenario;
        }

        return isLater && differences == 0;
    }

    private ParquetFormatException OutOfOrder(ReadOnlySpan<long> scenarios, ReadOnlySpan<byte> protocols, long last)
    {
        for (int row = 0; ; row++)
        {
            string place = FormattableString.Invariant($"{_cursor!.File}: row {_cursor.FirstRow + row}");
            int expected = _protocolOfRow[row];
            if (protocols[row] != expected)
            {
                return new ParquetFormatException(
                    $"{place}: expected protocol '{_protocols[expected]}' (in the order {string.Join(", ", _protocols)}), "
                        + $"found '{_protocols[protocols[row]]}'");
            }

            if (expected == 0 ? scenarios[row] <= last : scenarios[row] != last)
            {
                string wanted = expected == 0 ? "a scenario after" : "another row of scenario";
                return new ParquetFormatException(
                    FormattableString.Invariant($"{place}: expected {wanted} {last}, found scenario {scenarios[row]}"));
            }

            last = scenarios[row];
        }
    }
}

/// <summary>A file's first and last scenario numbers; empty if <paramref name="Rows"/> is 0.</summary>
internal readonly record struct ScenarioRange(long First, long Last, long Rows)
{
    /// <exception cref="ParquetFormatException">The ranges of two files overlap.</exception>
    public static void CheckDisjoint(ScenarioRange[] ranges, IReadOnlyList<string> files)
    {
        (int File, ScenarioRange Range)[] ordered = [.. ranges.Index().Where(one => one.Item.Rows > 0).OrderBy(one => one.Item.First)];
        foreach (var (before, after) in ordered.Zip(ordered.Skip(1)))
        {
            if (after.Range.First <= before.Range.Last)
            {
                var (one, other) = before.File < after.File ? (before, after) : (after, before);
                throw new ParquetFormatException(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{files[other.File]}: expected other scenarios than {one.Range.First} to {one.Range.Last}, which are in "
                        + $"{files[one.File]}, found {other.Range.First} to {other.Range.Last}"));
            }
        }
    }
}

internal static class SameSweep
{
    private const int _mostCharacters = 80;

    /// <summary>Compares a file's metadata and columns with the first file's, ignoring explanations.</summary>
    /// <exception cref="ParquetFormatException">They differ.</exception>
    public static void Check(RowScan scan, RowReader reader)
    {
        IReadOnlyList<KeyValuePair<string, string>> expected = scan.Metadata, found = reader.File.Metadata;
        for (int i = 0; i < expected.Count; i++)
        {
            (string key, string value) = expected[i];
            string? other = i < found.Count && found[i].Key == key ? found[i].Value : reader.File[key];
            if (other != value && (other is null || !IsExplanation(key)))
            {
                throw Error(scan, reader, $"{key} '{Short(value)}'", other is null ? "none" : $"'{Short(other)}'");
            }
        }

        if (found.Count != expected.Count)
        {
            throw Error(scan, reader, $"{expected.Count} metadata keys", $"{found.Count}");
        }

        IReadOnlyList<Column> columns = scan.First.Schema.Columns, others = reader.File.Schema.Columns;
        for (int i = 0; i < Math.Max(columns.Count, others.Count); i++)
        {
            string column = i < columns.Count ? $"column {columns[i]}" : "no other column";
            string other = i < others.Count ? $"column {others[i]}" : "no other column";
            if (column != other)
            {
                throw Error(scan, reader, Short(column), Short(other));
            }
        }
    }

    /// <summary>Explanatory text may differ within a sweep, because a later release that resumes or extends it may reword it.</summary>
    internal static bool IsExplanation(string key) =>
        key.StartsWith(RowColumn.MetadataKeyPrefix, StringComparison.Ordinal)
        || key.StartsWith(RowColumn.RuleKeyPrefix, StringComparison.Ordinal);

    private static ParquetFormatException Error(RowScan scan, RowReader reader, string expected, string found) =>
        new($"{reader.Name}: footer: expected rows of the same sweep as {scan.Files[0]}, with {expected}, found {found}");

    private static string Short(string text)
    {
        if (text.Length <= _mostCharacters)
        {
            return text;
        }

        // Do not split a surrogate pair.
        return text[..(char.IsHighSurrogate(text[_mostCharacters - 1]) ? _mostCharacters - 1 : _mostCharacters)] + "…";
    }
}
