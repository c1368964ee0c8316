namespace WalSweep.Readers;

/// <summary>
/// Columns aligned with spaces, as kubectl and lvs print them. Cells may be empty or contain spaces, so a column can end only at a
/// gutter: a place between two words of the header that is blank in every line of the file.
/// </summary>
internal static partial class AlignedTable
{
    private static readonly char[] _borders = ['┊', '│', '┃', '║'];

    /// <summary>A rule, or a footer such as "(80 rows)".</summary>
    [GeneratedRegex(@"^\s*([-+|]*(---|===)[-+=| ]*|\([0-9]+ rows?\))\s*$")]
    public static partial Regex Decoration();

    /// <summary>A row between borders, as LINSTOR draws them.</summary>
    [GeneratedRegex(@"^ *[┊│┃║].+[┊│┃║]\s*$", RegexOptions.Multiline)]
    public static partial Regex BoxedRow();

    /// <summary>Reads the rows between borders, without a terminal's colours.</summary>
    public static LogTable ReadBoxed(IEnumerable<(int LineNumber, string Text)> lines, ColumnChoice choice)
    {
        static bool HasBorder(string line) => _borders.Contains(line.TrimStart()[0]);
        var rows = from line in lines
                   where HasBorder(line.Text)
                   let cells = Regex.Replace(line.Text, @"\e\[[0-9;]*m", "").Trim().Trim(_borders)
                   select (line.LineNumber, cells.Split(_borders, StringSplitOptions.TrimEntries));
        var table = new ListedTable(rows, TableHead.Of([.. rows.Take(TableHead.SampleRows)], choice.Names)) { HasTotals = true };
        var strayRows = lines.Where(line => !HasBorder(line.Text) && RowShape.SplitsOf([line.Text]).Any(table.Head.Shape.IsRow));
        foreach (var (lineNumber, _) in strayRows.Take(1))
        {
            choice.RefuseUnread(lineNumber, "this line looks like a row, but is outside the borders");
        }

        return table;
    }

    /// <summary>How many lines are above the line of names that gives the most columns; null if none gives two.</summary>
    public static int? CountTitles(List<(int LineNumber, string Text)> sample, bool mayHaveTitles)
    {
        bool HasOnlyNames(int index) =>
            !Decoration().IsMatch(sample[index].Text) && !SpacedTable.Split(sample[index].Text).Any(TableHead.IsValue);
        var most = mayHaveTitles ? Math.Min(HeaderFinder.MostTitleRows, sample.Count - 1) : 0;
        var tables = from count in Enumerable.Range(0, most + 1)
                     where count == 0 || HasOnlyNames(count)
                     let table = TryRead(sample.Skip(count), titles: 0)
                     where table is not null
                     orderby table.Width descending
                     select (int?)count;
        return tables.FirstOrDefault();
    }

    /// <summary>Null unless the lines below the titles have two or more columns that can be told apart.</summary>
    public static LogTable? TryRead(IEnumerable<(int LineNumber, string Text)> lines, int titles)
    {
        var body = lines.Skip(titles).Where(line => !Decoration().IsMatch(line.Text));
        ListedTable? TableOf(IEnumerable<(int LineNumber, string[] Cells)>? rows)
        {
            if (rows is null)
            {
                return null;
            }

            var above = lines.Take(titles).Select(line => (line.LineNumber, new[] { line.Text.Trim() }));
            var table = new ListedTable(rows, TableHead.Of([.. above, .. rows.Take(TableHead.SampleRows)], [])) { HasTotals = true };
            return table.Columns.Count(column => table.Has(column, 1, _ => true)) > 1 ? table : null;
        }

        return body.Skip(1).Any() ? TableOf(TrySplit(body)) ?? TableOf(SpacedTable.TrySplit(body)) : null;
    }

    private static IEnumerable<(int LineNumber, string[] Cells)>? TrySplit(IEnumerable<(int LineNumber, string Text)> lines)
    {
        var filled = lines.Skip(1).SelectMany(line => Enumerable.Range(0, line.Text.Length).Where(at => line.Text[at] != ' ')).ToHashSet();
        string[] sample = [.. lines.Take(TableHead.SampleRows).Select(line => line.Text)];
        return FindCuts(sample[0], sample[1..], filled) is { } cuts
            ? lines.Select(line => (line.LineNumber, cuts.Zip(cuts.Skip(1), (from, to) => Cell(line.Text, from, to)).ToArray()))
            : null;
    }

    /// <summary>Where each column begins, and the last one ends. Null if a cell runs under the next name, or could belong to it.</summary>
    private static List<int>? FindCuts(string header, string[] rows, HashSet<int> filled)
    {
        var places = header.PadRight(filled.Max() + 2).Select((letter, at) => filled.Contains(at) ? '#' : letter);
        var (gutters, words) = (Spaces().Matches(string.Concat(places) + " "), Word().Matches(header));
        var gaps = words.Zip(words.Skip(1), (left, right) => new Gap(
            right, right.Index > End(left) + 1, [.. gutters.Where(gutter => gutter.Index > left.Index && gutter.Index < right.Index)]))
            .ToList();

        // kubectl leaves three spaces between columns, so ACCESS MODES is one name. lvs leaves one, so Pool and Origin are two.
        var isRoomy = gaps.Where(gap => gap.IsWide).Min(gap => gap.Gutters.Max(gutter => (int?)gutter.Length)) > 1;
        List<int> cuts = [0];
        foreach (var gap in gaps.Where(gap => gap.IsWide || gap.Gutters.Count > 0))
        {
            var (from, to) = (cuts[^1], gutters.First(gutter => gutter.Index > gap.Next.Index).Index);
            List<(string, string)> CutAt(int at) => [.. rows.Select(row => (Cell(row, from, at), Cell(row, at, to)))];
            if ((gap.IsWide ? CutsOfWide(gap, CutAt) : CutsOfNarrow(gap.Next, CutAt(gap.Next.Index), isRoomy)) is not { } found)
            {
                return null;
            }

            cuts.AddRange(found);
        }

        return [.. cuts, int.MaxValue];
    }

    /// <summary>A wide gap always ends a column, at its best gutter. Null if there is no single best one.</summary>
    private static int[]? CutsOfWide(Gap gap, Func<int, List<(string Left, string Right)>> cutAt)
    {
        // The widest gutter wins, then the one that keeps times and durations whole, then the one that the next name starts at.
        static int Whole(string cell) => CellText.KindOf(cell) == CellKind.Text ? 0 : cell.Length;
        (int, int, bool) Merit(Match gutter) =>
            (gutter.Length, cutAt(gutter.Index).Sum(pair => Whole(pair.Left) + Whole(pair.Right)), End(gutter) == gap.Next.Index);
        return gap.Gutters.GroupBy(Merit).MaxBy(equals => equals.Key)?.ToList() is [var best] ? [best.Index] : null;
    }

    /// <summary>A single space may be within a name, which gives no cut. Null if the cells below it leave that open.</summary>
    private static int[]? CutsOfNarrow(Match next, List<(string Left, string Right)> cells, bool isRoomy)
    {
        var areOneValue = cells.Where(pair => pair.Left != "" && pair.Right != "").Select(pair => IsOneValue(pair.Left, pair.Right));
        var hasEmptySide = cells.TrueForAll(pair => pair.Left == "") || cells.TrueForAll(pair => pair.Right == "");
        return areOneValue.Distinct().ToList() switch
        {
            [] when hasEmptySide && (isRoomy || IsUnit(next.Value)) => [],
            [true] => [],
            [] or [false] => [next.Index],
            _ => null,
        };
    }

    /// <summary>Whether two texts with a space between them are one cell; null if they could be either, like 1h and 5m.</summary>
    private static bool? IsOneValue(string left, string right) => (CellText.KindOf(left), CellText.KindOf($"{left} {right}")) switch
    {
        (CellKind.Number, _) when CellText.KindOf(right) != CellKind.Text => false,
        (CellKind.Duration, CellKind.Duration) => null,
        (var first, var both) => both != CellKind.Text || (first == CellKind.Number && IsUnit(right)),
    };

    private static bool IsUnit(string word) => word[0] is '(' or '[' || ByteUnit.Parse(word) is not null || UnitWord.TryParse(word, out _);

    private static string Cell(string line, int from, int to) => line[Math.Min(from, line.Length)..Math.Min(to, line.Length)].Trim();

    private static int End(Match match) => match.Index + match.Length;

    [GeneratedRegex(" +")]
    private static partial Regex Spaces();

    [GeneratedRegex("[^ ]+")]
    private static partial Regex Word();

    /// <summary>The place between two words of the header. It is wide if it has more than one space.</summary>
    private sealed record Gap(Match Next, bool IsWide, List<Match> Gutters);
}
