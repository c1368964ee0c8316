namespace WalSweep.Analysis.Text;

/// <summary>Fits a table to a terminal. Headings wrap first, then text; columns that still do not fit continue in another block.</summary>
/// <remarks>Numbers are aligned right and never wrap. <paramref name="headings"/> may be empty.</remarks>
internal sealed class TerminalLayout(string[] headings, IReadOnlyList<string[]> rows, bool[] isNumber)
{
    private const string _hanging = "  ";

    /// <summary>A table has room to spare if it needs at most this share of the terminal with all its text wrapped.</summary>
    private const double _roomyShare = 0.75;

    private string Gap { get; init; } = "   ";

    /// <summary>Whether text wraps to a quarter of the terminal if all columns then fit side by side.</summary>
    internal bool PrefersOneBlock { get; init; }

    /// <summary>Whether each block repeats the leading columns of text, even if fewer would tell the rows apart.</summary>
    internal bool RepeatsText { get; init; } = true;

    internal static IEnumerable<string> List(IEnumerable<(string Name, string Text)> items, int width, bool isTerminal = false) =>
        new TerminalLayout([], [.. items.Select(item => (string[])[item.Name, item.Text])], [false, false]).Lines(width, isTerminal);

    /// <summary>Breaks a text at spaces. Later lines keep its indentation and add <paramref name="hanging"/>.</summary>
    internal static List<string> Wrap(string text, int width, string hanging = "")
    {
        var indent = text[..^text.TrimStart(' ').Length];
        var words = text[indent.Length..].Split(' ');
        List<string> lines = [indent + words[0]];
        foreach (var word in words.Skip(1))
        {
            if (lines[^1].Length + 1 + word.Length <= width)
            {
                lines[^1] += $" {word}";
            }
            else if (word.Length > 0)
            {
                lines.Add(indent + hanging + word);
            }
        }

        return lines;
    }

    /// <summary>Like <see cref="Wrap"/>, but a sentence that does not fit its line starts the next one.</summary>
    internal static List<string> WrapSentences(string text, int width)
    {
        List<string> lines = [];
        foreach (var sentence in text.Replace(". ", ".\n", StringComparison.Ordinal).Split('\n'))
        {
            if (lines.Count > 0 && lines[^1].Length + 1 + sentence.Length <= width)
            {
                lines[^1] += $" {sentence}";
            }
            else
            {
                lines.AddRange(Wrap(sentence, width));
            }
        }

        return lines;
    }

    /// <summary>A terminal too narrow for blocks gets a line per cell. Files and pipes keep the columns, for scripts.</summary>
    internal IEnumerable<string> Lines(int width, bool isTerminal = false)
    {
        List<string> lines = [.. Blocks(width)];
        return isTerminal && lines.Exists(line => line.Length > width) ? rows.SelectMany(row => Stacked(row, width)) : lines;
    }

    /// <summary>All columns side by side, closer together if need be. Only headings wrap. Null if that is too wide.</summary>
    internal List<string>? InOneBlock(int width)
    {
        List<int> all = [.. Enumerable.Range(0, isNumber.Length)];
        int[] narrowest = [.. all.Select(column => Width(column, headingLimit: 0, textLimit: int.MaxValue))];
        TerminalLayout[] layouts = [this, new(headings, rows, isNumber) { Gap = "  " }];
        return Array.Find(layouts, layout => layout.Total(narrowest) <= width)?.Block(all, width).ToList();
    }

    /// <summary>A row's first cell, with the others indented below it.</summary>
    private IEnumerable<string> Stacked(string[] row, int width) =>
        row.Index().Where(cell => cell.Item.Length > 0).SelectMany(cell =>
        {
            var indent = cell.Index == 0 ? "" : row[0][..^row[0].TrimStart(' ').Length] + _hanging;
            var heading = headings.ElementAtOrDefault(cell.Index) is { Length: > 0 } name ? $"{name}: " : "";
            return Wrap(indent + heading + cell.Item.TrimEnd(), width, headings.Length == 0 ? "" : _hanging + _hanging);
        });

    private IEnumerable<string> Blocks(int width)
    {
        List<int> all = [.. Enumerable.Range(0, isNumber.Length)];
        int TotalIfWrapped(int textLimit) => Total([.. all.Select(column => Width(column, 0, textLimit))]);
        var fitsWithRoomToSpare = !RepeatsText && TotalIfWrapped(0) <= _roomyShare * width;
        if (PrefersOneBlock && (TotalIfWrapped(width / 4) <= width || fitsWithRoomToSpare))
        {
            return Block(all, width);
        }

        // Each block repeats the first columns, as many as it takes to tell the rows apart.
        var keys = 1;
        bool AreRowsAlike() => rows.DistinctBy(row => string.Join('\n', row[..keys])).Count() < rows.Count;
        int WidthWithNext() => Total([.. Enumerable.Range(0, keys + 1).Select(column => Width(column, 0, 0))]);
        while (keys < isNumber.Length - 1
            && (AreRowsAlike() ? WidthWithNext() <= width : RepeatsText && !isNumber[keys] && WidthWithNext() <= 2L * width / 3))
        {
            keys++;
        }

        // Before a new block begins, text wraps to a third of the terminal.
        List<List<int>> blocks = [[.. Enumerable.Range(0, keys)]];
        for (var column = keys; column < isNumber.Length; column++)
        {
            if (blocks[^1].Count > keys && Total([.. blocks[^1].Append(column).Select(one => Width(one, 0, width / 3))]) > width)
            {
                blocks.Add([.. Enumerable.Range(0, keys)]);
            }

            blocks[^1].Add(column);
        }

        return blocks.SelectMany(block => Block(block, width).Prepend("")).Skip(1);
    }

    private int Total(int[] widths) => widths.Sum() + (Gap.Length * (widths.Length - 1));

    private IEnumerable<string> Block(List<int> columns, int width)
    {
        int[] Widths(int headingLimit, int textLimit) => [.. columns.Select(column => Width(column, headingLimit, textLimit))];
        var headingLimit = headings.Select(heading => heading.Length).DefaultIfEmpty().Max();
        var textLimit = Math.Min(width, Widths(0, width).Max());
        var widths = Widths(headingLimit, textLimit);
        while (Total(widths) > width && textLimit > 0)
        {
            if (headingLimit > 0)
            {
                headingLimit--;
            }
            else
            {
                textLimit--;
            }

            widths = Widths(headingLimit, textLimit);
        }

        var top = headings.Length == 0 ? [] : Row([.. columns.Select((column, place) => Wrap(headings[column], widths[place]))], true);
        return top.Concat(rows.SelectMany(row => Row([.. columns.Select((column, place) => Cell(row, column, widths[place]))], false)));

        IEnumerable<string> Row(List<string>[] cells, bool isHeading)
        {
            var height = cells.Max(cell => cell.Count);
            return Enumerable.Range(0, height).Select(line => string.Join(Gap, cells.Select((cell, place) =>
            {
                var text = cell.ElementAtOrDefault(isHeading ? line - height + cell.Count : line) ?? "";
                return isNumber[columns[place]] ? text.PadLeft(widths[place]) : text.PadRight(widths[place]);
            })).TrimEnd());
        }
    }

    private int Width(int column, int headingLimit, int textLimit) => rows.SelectMany(row => Cell(row, column, textLimit))
        .Concat(Wrap(headings.ElementAtOrDefault(column) ?? "", headingLimit)).Max(line => line.Length);

    private List<string> Cell(string[] row, int column, int width) =>
        isNumber[column] ? [row[column]] : Wrap(row[column], width, headings.Length == 0 ? "" : _hanging);
}
