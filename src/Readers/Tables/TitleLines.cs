namespace WalSweep.Readers;

/// <summary>The lines above a table's header that have values. They are not read.</summary>
/// <param name="Numbers">Their line numbers.</param>
/// <param name="MayBeData">Whether they look like rows of the table. Otherwise they are part of its title.</param>
internal sealed record TitleLines(IReadOnlyList<int> Numbers, bool MayBeData)
{
    public static TitleLines None { get; } = new([], MayBeData: false);

    public IEnumerable<string> Notes => (Numbers, MayBeData) switch
    {
        ([var only], true) => [$"Warning: line {only} was not read, because it has other columns."],
        ([var first, .., var last], true) =>
            [$"Warning: lines {first} to {last} were not read, because they have other columns. To read them, put them in their own file."],
        ([var first, .., var last], false) => [$"Lines {first} to {last} are skipped as part of the title."],
        _ => [],
    };

    /// <summary>Refuses lines that clearly are data. A table that the user chose by its columns may follow another.</summary>
    public static TitleLines Above(TableHead head, IEnumerable<(int LineNumber, string[] Cells)> rows, bool isChosen)
    {
        var above = rows.Where(row => row.LineNumber < head.DataLine && row.LineNumber != head.HeaderLine).ToList();
        var ownHeader = above.Find(row => SplitsOf(row.Cells).Any(cells => IsHeaderLike(cells, head.Header))).LineNumber;
        bool HasOwnHeader(int line) => ownHeader > 0 && line > ownHeader;
        above.RemoveAll(row => RowShape.IsComment(row.Cells));

        var separated = above.FindAll(row => head.Shape.OtherSeparatorOf(row.Cells) is not (null or RowShape.Spaces));
        if (separated is [var first, ..] && (separated.Count > 1 || head.Shape.HasSeveralValues || HasOwnHeader(first.LineNumber)))
        {
            Delimiter.RequireSame(head, first.LineNumber, first.Cells);
        }

        var usual = head.Rows.FirstOrDefault(cells => cells.Any(TableHead.IsValue));
        var complete = above.FindAll(row => SplitsOf(row.Cells).Any(head.Shape.HasUsualValues));
        var alike = above.FindAll(row => (usual is not null && SplitsOf(row.Cells).Any(cells => IsLike(cells, usual)))
            || (complete.Contains(row) && (head.Shape.HasSeveralValues || HasOwnHeader(row.LineNumber))));
        if (alike.Count >= Recordings.LeastRows && !isChosen)
        {
            throw new LogException(
                alike[0].LineNumber,
                $"lines {alike[0].LineNumber} to {alike[^1].LineNumber} look like data, but do not fit the columns of the table "
                    + "below them; put each table in its own file");
        }

        // A single line without a header may be a title with a date.
        var headed = above.Where(row => HasOwnHeader(row.LineNumber) && head.Shape.MayBeData(row.Cells) && row.Cells.Any(HasDigit));
        var many = complete.Count >= Recordings.LeastRows ? complete : [];
        var data = headed.Union(many).Union(alike.Count > 1 ? alike : []).Select(row => row.LineNumber).Order().ToList();
        return data.Count > 0
            ? new(data, MayBeData: true)
            : new([.. above.Where(row => RowShape.HasValue(row.Cells)).Select(row => row.LineNumber)], MayBeData: false);
    }

    private static bool HasDigit(string cell) => cell.Any(char.IsAsciiDigit);

    private static IEnumerable<string[]> SplitsOf(string[] cells) =>
        [cells is [var line] ? SpacedTable.Split(line) : cells, .. RowShape.OtherSplits(cells).Select(split => split.Cells)];

    /// <summary>Whether a line may be the header of an earlier part of the table.</summary>
    private static bool IsHeaderLike(string[] cells, string[] header) => Recordings.AreRelated(cells, header)
        || (Recordings.IsLoggerHeader(cells) && Recordings.NamesTime(cells[0]))
        || (header.Length > 0 && string.Join(' ', cells) == string.Join(' ', header));

    /// <summary>Whether a row has the same kind of first value in the same column as a row of data, and more values.</summary>
    private static bool IsLike(string[] cells, string[] data)
    {
        var column = Array.FindIndex(data, TableHead.IsValue);
        return cells.Skip(column + 1).Any(TableHead.IsValue) && CellText.KindOf(cells[column]) == CellText.KindOf(data[column]);
    }
}
