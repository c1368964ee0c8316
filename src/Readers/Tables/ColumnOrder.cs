namespace WalSweep.Readers;

/// <summary>A logger may append a recording with other columns. Its rows are then put into the order of the table's header.</summary>
internal sealed class ColumnOrder
{
    /// <summary>A row that shares only one name with the header may be a title, or a host called "time".</summary>
    private const int _leastSharedNames = 2;

    private readonly int[] _places;

    private ColumnOrder(int[] places) => _places = places;

    /// <summary>Whether a row without any value is the header of a recording.</summary>
    public static bool IsHeader(string[] cells, string[] header) =>
        cells.Intersect(header).Count(name => name.Length > 0) >= _leastSharedNames
        && Array.TrueForAll(cells, cell => CellText.KindOf(cell) == CellKind.Text);

    /// <summary>Null if the columns are in the header's order, apart from more or fewer at the end.</summary>
    /// <exception cref="LogException">A name is not enough to find a column.</exception>
    public static ColumnOrder? Of(string[] recording, int line, string[] header)
    {
        if (recording.Zip(header).All(names => names.First == names.Second || names.First == "" || names.Second == ""))
        {
            return null;
        }

        bool IsAmbiguous(string name) => name != "" && (recording.Count(name) > 1 || header.Count(name) > 1);
        return recording.Intersect(header).Any(IsAmbiguous)
            ? throw new LogException(line, "a recording with other columns begins here; put each recording in its own file")
            : new(Array.ConvertAll(header, name => name == "" ? -1 : Array.IndexOf(recording, name)));
    }

    public int Width => _places.Length;

    /// <summary>Where the recording has a column of the header; −1 if it lacks it.</summary>
    public int PlaceOf(int column) => _places[column];

    public string[] Arrange(string[] cells) => Array.ConvertAll(_places, place => cells.ElementAtOrDefault(place) ?? "");
}
