using WalSweep.Readers.Files;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Rows;

namespace WalSweep.Sweep.Results;

/// <summary>
/// Remembers the rows of a part that a longer one is about to replace. Some of them change if only one of the two has the corrections of
/// spec/model.md §24.
/// </summary>
internal sealed class ShortPart
{
    private readonly RowColumn[] _columns;
    private readonly int[] _hashes;

    private ShortPart(string path, RowReader reader)
    {
        (Path, _columns) = (path, [.. reader.Schema.Columns]);
        _hashes = [.. HashesOf(reader, _columns)];
    }

    public string Path { get; }

    public int RowCount => _hashes.Length;

    /// <summary>The intact parts that need more scenarios.</summary>
    public static List<ShortPart> AllIn(ResultsLayout layout, FolderAudit audit)
    {
        var receipts = audit.Finished.Where(receipt => receipt.Scenarios < audit.Plan[receipt.Part].ScenarioCount);
        return [.. receipts.Select(receipt => Read(layout.RowsPath(receipt.Part), receipt.Sha256)).OfType<ShortPart>()];
    }

    /// <summary>How many of the rows have other values now; 0 if the file cannot be read.</summary>
    public int CountChangedRows()
    {
        try
        {
            using var reader = RowReader.Open(Path);
            var shared = reader.Schema.Columns.Take(_columns.Length).ToArray();
            return _hashes.Zip(HashesOf(reader, shared)).Count(row => row.First != row.Second);
        }
        catch (Exception failure) when (IsUnreadable(failure))
        {
            return 0;
        }
    }

    /// <summary>Null for a damaged file, whose rows would differ for another reason.</summary>
    private static ShortPart? Read(string path, string sha256)
    {
        try
        {
            using var reader = RowReader.Open(path);
            return SharedFile.Sha256Of(path) == sha256 ? new(path, reader) : null;
        }
        catch (Exception failure) when (IsUnreadable(failure))
        {
            return null;
        }
    }

    /// <summary>The comparison only serves a message, so it must not fail a run.</summary>
    private static bool IsUnreadable(Exception failure) => failure is ParquetFormatException or IOException or UnauthorizedAccessException;

    private static IEnumerable<int> HashesOf(RowReader reader, RowColumn[] columns)
    {
        var cursor = reader.Read(columns);
        while (cursor.MoveNext())
        {
            for (int row = 0; row < cursor.RowCount; row++)
            {
                yield return HashOf(cursor, row, columns.Length);
            }
        }
    }

    private static int HashOf(RowCursor cursor, int row, int columnCount)
    {
        var hash = default(HashCode);
        for (int column = 0; column < columnCount; column++)
        {
            hash.Add(cursor.Number(column, row));
        }

        return hash.ToHashCode();
    }
}
