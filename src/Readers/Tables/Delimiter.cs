namespace WalSweep.Readers;

/// <summary>Detects a file's field delimiter.</summary>
internal static partial class Delimiter
{
    private const string _directive = "sep=";

    // Ties go to the earlier one. The comma is last because decimals and text contain commas too.
    private static readonly char[] _known = ['\t', ';', '|', ','];

    /// <summary>Whether a cell is Excel's first line, such as "sep=;".</summary>
    public static bool IsDirective(string cell) => cell.StartsWith(_directive, StringComparison.OrdinalIgnoreCase);

    /// <summary>Candidate delimiters, ranked by how many lines contain them the same number of times.</summary>
    public static IReadOnlyList<char> Rank(string head)
    {
        if (IsDirective(head) && head.Length > _directive.Length && Array.IndexOf(_known, head[_directive.Length]) >= 0)
        {
            return [head[_directive.Length]];
        }

        // Tabs that all stand beside another delimiter only pad the fields.
        var bare = Quoted().Replace(head, "");
        var lines = (Padding().Count(bare) == bare.AsSpan().Count('\t') ? Padding().Replace(bare, "") : bare).Split(['\r', '\n']);
        var sample = lines.Where(line => line.Length > 0).Take(TableHead.SampleRows).ToArray();
        char[] ranked =
        [
            .. _known.Where(mark => MostAlike(lines, mark) > 0)
                .OrderByDescending(mark => (MostAlike(sample, mark), MostAlike(lines, mark))),
        ];
        return ranked switch
        {
            [] => [','],
            [','] when AreCommasInValues(head) => [';'],
            _ => ranked,
        };
    }

    /// <summary>Refuses a row with another separator than the table's. It is not read, because its decimal mark may differ too.</summary>
    public static void RequireSame(TableHead head, int lineNumber, string[] cells)
    {
        if (head.Shape.OtherSeparatorOf(cells) is { } separator)
        {
            throw new LogException(
                lineNumber, $"this row is separated by {separator}, but other rows are not; use one separator in the whole file");
        }
    }

    private static int MostAlike(string[] lines, char mark) =>
        lines.CountBy(line => line.AsSpan().Count(mark)).Where(same => same.Key > 0).Select(same => same.Value).DefaultIfEmpty().Max();

    /// <summary>Whether the file is one named column of values such as 31,5 or "2 hrs, 5 mins".</summary>
    private static bool AreCommasInValues(string head)
    {
        string[] lines = [.. head.Split(['\r', '\n']).Where(line => !string.IsNullOrWhiteSpace(line))];
        static bool IsOneValue(string line) => DecimalComma().IsMatch(line) || CellText.KindOf(line.Trim()) == CellKind.Duration;
        return !lines[0].Contains(',') && lines.All(line => !line.Contains(',') || IsOneValue(line))
            && !lines.Skip(1).Any(line => line.Contains('.') && TimeText.IsNumber(line.Trim()));
    }

    [GeneratedRegex("\"[^\"]*(\"|$)")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"(?<=[;|,][ \t]{0,8})\t|\t(?=[ \t]{0,8}[;|,])")]
    private static partial Regex Padding();

    [GeneratedRegex(@"^\s*[0-9]*,[0-9]*\s*$")]
    private static partial Regex DecimalComma();
}
