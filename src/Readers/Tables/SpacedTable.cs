namespace WalSweep.Readers;

/// <summary>Rows with a time, whose cells are separated by spaces but not aligned. Each row must have one cell for each name.</summary>
internal static partial class SpacedTable
{
    public static string[] Split(string line) => [.. Cell().Matches(line).Select(cell => cell.Value)];

    /// <summary>The rows, beginning with the header in the first line; null if any of them has another number of cells.</summary>
    public static IEnumerable<(int LineNumber, string[] Cells)>? TrySplit(IEnumerable<(int LineNumber, string Text)> lines)
    {
        var (headerLine, header) = lines.First();
        var rows = lines.Skip(1).Select(line => (line.LineNumber, Cells: Split(line.Text)));
        if (rows.FirstOrDefault().Cells is not { } first || !first.Any(TimeText.IsTime))
        {
            return null;
        }

        // "time MB/s" has two names, and so has "time write MB/s".
        var words = header.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var names = words.Length == first.Length ? words : Split(header);
        return rows.All(row => row.Cells.Length == names.Length) ? rows.Prepend((headerLine, names)) : null;
    }

    /// <summary>A text in brackets, a date with its time, or a word with the unit of bytes that follows it.</summary>
    [GeneratedRegex("""
        \[[^\[\]]*\](?!\S)
        | [0-9]+[-/.][0-9]+[-/.][0-9]+\ [0-9]+:\S+(\ (UTC|[AP]M)\b)?
        | \S+(\ [(\[]?[kKMGT]i?B(/s)?[)\]]?(?!\S))?
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Cell();
}
