namespace WalSweep.Readers;

internal enum CellKind
{
    Text,
    Number,
    Duration,
    Time,
}

/// <summary>Distinguishes data from names and notes.</summary>
internal static class CellText
{
    private static readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _missing =
        Words("-", "--", "–", "—", "?", "n/a", "na", "#n/a", "nan", "null", "none", "nil", "unknown", "unbekannt", "ongoing", "active",
            "open", "laufend");

    private static readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _totals = Words(
        "total", "totals", "grand total", "sum", "summe", "gesamt", "gesamtsumme", "insgesamt", "total general", "somme", "suma",
        "subtotal", "zwischensumme");

    private static readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _averages = Words(
        "average", "avg", "mean", "durchschnitt", "mittelwert", "moyenne", "median", "minimum", "maximum");

    public static bool IsMissing(ReadOnlySpan<char> cell) => cell.IsEmpty || _missing.Contains(cell);

    /// <summary>Whether a spreadsheet wrote #REF!, #NAME? or ######## in place of a value.</summary>
    public static bool IsSpreadsheetError(ReadOnlySpan<char> cell) => cell is ['#', .., '!' or '?' or '#'] && !cell.Contains(' ');

    /// <summary>Whether a row's first cell labels it as a total, as in "Total:" or Ceph's &lt;TOTAL&gt;.</summary>
    public static bool IsTotal(ReadOnlySpan<char> cell) => _totals.Contains(cell.Trim(" :<>[]()*"));

    /// <summary>Whether a cell names a statistic such as "mean". Only reliable below a table: inside one, it may be a severity.</summary>
    public static bool IsAverage(ReadOnlySpan<char> cell) => _averages.Contains(cell.TrimEnd(" :"));

    /// <summary>Whether a cell is an IPv4 address. 192.168.100.101 is also a number with separators.</summary>
    public static bool IsAddress(string cell) => cell.Split('.') is { Length: 4 } parts && parts.All(part => byte.TryParse(part, out _));

    /// <summary>Classifies a cell regardless of its column's number and date format.</summary>
    public static CellKind KindOf(string cell)
    {
        cell = cell.TrimStart('-', '−');
        if (PlainNumber.TryToPlain(cell, '.', out _) || PlainNumber.TryToPlain(cell, ',', out _))
        {
            return CellKind.Number;
        }

        if (DurationText.TryParseAny(cell, null, out _))
        {
            return CellKind.Duration;
        }

        return TimeText.IsTime(cell) ? CellKind.Time : CellKind.Text;
    }

    /// <summary>A number with either decimal mark; NaN if the cell is none.</summary>
    public static double NumberOf(string cell) =>
        double.TryParse(cell.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;

    public static HashSet<string>.AlternateLookup<ReadOnlySpan<char>> Words(params string[] words) =>
        new HashSet<string>(words, StringComparer.OrdinalIgnoreCase).GetAlternateLookup<ReadOnlySpan<char>>();
}
