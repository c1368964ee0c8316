namespace WalSweep.Readers;

/// <summary>Where the columns of a table are in one of its <see cref="Recordings"/>.</summary>
internal sealed class ColumnOrder
{
    private const int _missing = -1;

    private static readonly StringComparer _anyCase = StringComparer.OrdinalIgnoreCase;

    private readonly int[] _places;
    private readonly int _ownWidth;
    private readonly string?[] _newNames;

    private ColumnOrder(string[] recording, string[] header)
    {
        var (inRecording, inHeader) = (PlacesByName(recording), PlacesByName(header));

        // A name that occurs twice, as with two disks, finds its columns only if they have kept their places.
        int Find(string name, int column) => (inHeader[name].Count(), inRecording[name].Count()) switch
        {
            (1, 1) when HaveOtherUnits(name, recording[inRecording[name].First()]) => _missing,
            (1, 1) => inRecording[name].First(),
            (1, 0) when Recordings.NamesTime(name) && Recordings.NamesTime(recording.ElementAtOrDefault(column)) => column,
            _ => inHeader[name].SequenceEqual(inRecording[name]) ? column : _missing,
        };

        _places = [.. header.Select(Find)];
        _ownWidth = recording.Length;
        _newNames = recording.Length == header.Length ? [.. recording.Select(name => inHeader.Contains(name) ? null : name)] : [];
        OtherPlaces = [.. Enumerable.Range(0, recording.Length).Except(_places).Where(place => recording[place].Length > 0)];
    }

    /// <summary>The recording's columns that match none of the table's. One of them may be a renamed column.</summary>
    public IReadOnlyList<int> OtherPlaces { get; }

    /// <summary>Null if the recording has the table's own header.</summary>
    public static ColumnOrder? Of(string[] recording, string[] header) => recording.SequenceEqual(header) ? null : new(recording, header);

    public bool Lacks(int column) => PlaceOf(column) == _missing;

    /// <summary>The name in a column's place; null if the table has that name too, or has another number of columns.</summary>
    public string? NewNameAt(int column) => _newNames.ElementAtOrDefault(column);

    /// <summary>Reads a column from its usual place, whatever the recording calls it.</summary>
    public void KeepInPlace(int column) => _places[column] = column;

    /// <summary>Negative if the recording lacks the column. Fields beyond its own header come after the table's columns.</summary>
    public int PlaceOf(int column) => column < _places.Length ? _places[column] : _ownWidth + column - _places.Length;

    /// <summary>How many columns a row has that has this many fields in the file.</summary>
    public int CountOf(int fields) => _places.Length + Math.Max(0, fields - _ownWidth);

    public string[] Arrange(string[] cells) => Array.ConvertAll(_places, place => cells.ElementAtOrDefault(place) ?? "");

    /// <summary>Case can change a unit, as from MBps to Mbps, or make it unclear, as from MB/s to Mb/s.</summary>
    private static bool HaveOtherUnits(string name, string other)
    {
        if (name == other)
        {
            return false;
        }

        var onlyOneIsClear = ByteUnit.IsScaled(name) != ByteUnit.IsScaled(other);
        return onlyOneIsClear || (ByteUnit.InName(name) is { } unit && ByteUnit.InName(other) is { } otherUnit && unit != otherUnit);
    }

    private static ILookup<string, int> PlacesByName(string[] names) => names.Index().ToLookup(one => one.Item, one => one.Index, _anyCase);
}
