using Line = (int LineNumber, string[] Cells);

namespace WalSweep.Readers;

/// <summary>The lines above a table's header that have values. They are not read.</summary>
/// <param name="Numbers">Their line numbers.</param>
/// <param name="MayBeData">Whether they look like rows of the table. Otherwise they are part of its title.</param>
internal sealed record TitleLines(IReadOnlyList<int> Numbers, bool MayBeData)
{
    public static TitleLines None { get; } = new([], MayBeData: false);

    public IEnumerable<string> Notes => Numbers switch
    {
        [var only] when MayBeData => [$"Line {only} is skipped as part of the title."],
        [var first, .., var last] => [$"Lines {first} to {last} are skipped as part of the title."],
        _ => [],
    };

    /// <summary>Refuses a line with another separator.</summary>
    public static TitleLines Check(TableHead head, IEnumerable<Line> rows)
    {
        var above = rows.Where(row => row.LineNumber < head.DataLine && row.LineNumber != head.HeaderLine).ToList();
        var underOwnHeader = above.SkipWhile(row => !IsHeaderLike(row.Cells, head.Header)).Skip(1).ToList();
        above.RemoveAll(row => RowShape.IsComment(row.Cells));
        RequireOneSeparator(head, above, underOwnHeader);

        var inOtherTables = RowsOfOtherTables(above).ToList();
        var alike = above.FindAll(row => (inOtherTables.Contains(row) && row.Cells.Length == head.Width)
            || RowShape.SplitsOf(row.Cells).Any(cells => IsLikeData(cells, head.Shape, underOwnHeader.Contains(row))));

        // A single line of another width and without a header may be a title with a date.
        var withValues = above.FindAll(row => RowShape.SplitsOf(row.Cells).Any(RowShape.HasValue));
        var fitting = above.Where(row => row.Cells.Length > 1 && head.Shape.Fits(row.Cells)).Union(alike).ToList();
        var data = withValues.Intersect(underOwnHeader).Where(row => head.Shape.MayBeData(row.Cells))
            .Union(fitting.Where(row => fitting.Count > 1 || row.Cells.Count(cell => cell.Length > 0) == head.Width));
        List<int> numbers = [.. data.Union(inOtherTables).Select(row => row.LineNumber).Union(EndsOfRuns(above)).Order()];
        return numbers.Count > 0
            ? new(numbers, MayBeData: true)
            : new([.. above.Where(row => RowShape.HasValue(row.Cells)).Select(row => row.LineNumber)], MayBeData: false);
    }

    /// <summary>One line with one value may be a title such as "Outages, 2026". Spaces do not count, since all titles have them.</summary>
    private static void RequireOneSeparator(TableHead head, List<Line> above, List<Line> underOwnHeader)
    {
        var separated = above.FindAll(row => head.Shape.OtherSeparatorOf(row.Cells) is not (null or RowShape.Spaces));
        if (separated is [var first, ..] && (separated.Count > 1 || head.Shape.HasSeveralValues || underOwnHeader.Contains(first)))
        {
            Delimiter.RequireSame(head, first.LineNumber, first.Cells);
        }
    }

    private static IEnumerable<int> EndsOfRuns(List<Line> above)
    {
        var run = new SimilarLines();
        foreach (var (number, cells) in above)
        {
            if (run.Add(number, cells) is { } first)
            {
                yield return first;
                yield return number;
            }
        }
    }

    /// <summary>The rows that stand under their own line of names, however unlike the table's rows they are.</summary>
    private static IEnumerable<Line> RowsOfOtherTables(List<Line> above)
    {
        string[]? names = null;
        foreach (var (before, row) in above.Zip(above.Skip(1)))
        {
            var splits = RowShape.SplitsOf(row.Cells).Where(cells => cells.Any(RowShape.LooksLikeValue)).ToList();
            if (!splits.Exists(cells => cells.Length == names?.Length))
            {
                bool NamesRow(string[] line) => splits.Exists(cells => HeaderFinder.NamesValuesOf(line, cells));
                names = RowShape.SplitsOf(before.Cells).FirstOrDefault(NamesRow);
            }

            if (names is not null)
            {
                yield return row;
            }
        }
    }

    /// <summary>Whether a line may be the header of an earlier part of the table.</summary>
    private static bool IsHeaderLike(string[] line, string[] header) => RowShape.SplitsOf(line).Any(cells =>
        Recordings.AreRelated(cells, header)
        || (Recordings.IsLoggerHeader(cells) && Recordings.NamesTime(cells[0]))
        || (header.Length > 0 && string.Join(' ', cells) == string.Join(' ', header)));

    /// <summary>Whether a row has all the usual values, or else the first one in its usual column and more after it.</summary>
    private static bool IsLikeData(string[] cells, RowShape shape, bool isUnderOwnHeader)
    {
        if (shape.HasUsualValues(cells) && (shape.HasSeveralValues || isUnderOwnHeader))
        {
            return true;
        }

        var column = Array.FindIndex(shape.Example, TableHead.IsValue);
        return column >= 0 && cells.Skip(column + 1).Any(TableHead.IsValue)
            && CellText.KindOf(cells[column]) == CellText.KindOf(shape.Example[column]);
    }
}
