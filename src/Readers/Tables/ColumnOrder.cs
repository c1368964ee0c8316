namespace WalSweep.Readers;

/// <summary>A logger may append a recording with other columns. Its rows are then put into the order of the table's header.</summary>
internal sealed class ColumnOrder
{
    private static readonly string[] _timeNames = ["time", "timestamp", "epoch"];
    private static readonly StringComparer _anyCase = StringComparer.OrdinalIgnoreCase;

    private readonly int[] _places;

    private ColumnOrder(int[] places) => _places = places;

    public int Width => _places.Length;

    /// <summary>The name of a logger's time column; null if the header is no logger's.</summary>
    public static string? TimeNameOf(string[] header) => Array.Find(header, name => _timeNames.Contains(name, _anyCase));

    /// <summary>Whether a row is the header of a recording. Unlike a legend or a table of totals, it names the time column.</summary>
    public static bool IsHeader(string[] cells, string[] header) => TimeNameOf(header) is { } time && cells.Contains(time, _anyCase)
        && cells.Count(cell => cell.Length > 0) > 1 && Array.TrueForAll(cells, cell => CellText.KindOf(cell) == CellKind.Text);

    /// <summary>Whether two headers have nothing in common but the time.</summary>
    public static bool AreUnrelated(string[] recording, string[] header) => SharedNames(recording, header).Count == 1;

    /// <summary>Null if no column has moved. A column with another name in the same place counts as renamed.</summary>
    /// <exception cref="LogException">A name is not enough to find a column.</exception>
    public static ColumnOrder? Of(string[] recording, int line, string[] header)
    {
        var shared = SharedNames(recording, header);
        if (shared.TrueForAll(name => PlaceIn(recording, name) == PlaceIn(header, name)))
        {
            return null;
        }

        var isAmbiguous = shared.Exists(name => recording.Count(name, _anyCase) > 1 || header.Count(name, _anyCase) > 1);
        return isAmbiguous ? throw Refusal(line) : new(Array.ConvertAll(header, name => PlaceIn(recording, name)));
    }

    public static LogException Refusal(int line) =>
        new(line, "a recording with other columns begins here; put each recording in its own file");

    /// <summary>Where the recording has a column of the header; −1 if it lacks it.</summary>
    public int PlaceOf(int column) => column < Width ? _places[column] : -1;

    public string[] Arrange(string[] cells) => Array.ConvertAll(_places, place => cells.ElementAtOrDefault(place) ?? "");

    private static int PlaceIn(string[] names, string name) =>
        name.Length == 0 ? -1 : Array.FindIndex(names, other => _anyCase.Equals(other, name));

    private static List<string> SharedNames(string[] recording, string[] header) =>
        [.. recording.Intersect(header, _anyCase).Where(name => name.Length > 0)];
}
