using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>The hover texts of a map's cells. Any text is allowed.</summary>
/// <param name="Name">The heading of the texts, such as V2.</param>
/// <param name="X">Horizontal axis, to the right.</param>
/// <param name="Y">Vertical axis, upwards.</param>
/// <param name="Fields">The lines of the text, in order.</param>
/// <param name="ValuesAt">
/// A value for each field, by the column and the row of the cell; null for a cell without data. For an empty value,
/// <see cref="CellField.Otherwise"/> appears.
/// </param>
/// <param name="NothingToTell">The text for a cell without data.</param>
internal sealed record CellGrid(
    string Name,
    Axis X,
    Axis Y,
    IReadOnlyList<CellField> Fields,
    Func<int, int, IReadOnlyList<string>?> ValuesAt,
    string NothingToTell)
{
    /// <summary>
    /// A cell's first values for the tooltips of an SVG file, which have counts or intervals that a page omits; null without data.
    /// </summary>
    internal Func<int, int, IReadOnlyList<string>?>? TooltipAt { get; init; }

    /// <summary>Gives a cell's text in one line, by column and row, for the tooltips of an SVG file.</summary>
    internal Func<int, int, string> Tooltips()
    {
        // A report has many thousands of cells, so the range of each column and row is formatted only once.
        var columns = RangesOf(X);
        var rows = RangesOf(Y);
        return (x, y) => TextOf(Y.CellCount > 1 ? $"{columns[x]}, {rows[y]}" : columns[x], (TooltipAt ?? ValuesAt)(x, y) ?? []);
    }

    private static string[] RangesOf(Axis axis) =>
        [.. Enumerable.Range(0, axis.CellCount).Select(cell => $"{axis.Label} {AxisText.Range(axis, cell)}")];

    private string TextOf(string ranges, IReadOnlyList<string> values)
    {
        const int UsualLength = 200;
        var text = new StringBuilder(ranges, UsualLength).Append(": ");
        var isFirst = true;
        for (var index = 0; index < values.Count; index++)
        {
            if (values[index] is not ("" or "0"))
            {
                var field = Fields[index];
                text.Append(isFirst ? "" : "; ").Append(field.Label).Append(": ").Append(field.Before).Append(values[index])
                    .Append(field.After);
                isFirst = false;
            }
        }

        return text.Append(isFirst ? NothingToTell : "").ToString();
    }
}

/// <summary>A line of a cell's hover text. What all cells share is stored once, which keeps pages small.</summary>
/// <param name="Label">What the value is.</param>
/// <param name="Before">Text before each value.</param>
/// <param name="After">Text after each value.</param>
/// <param name="IsCommand">Whether it is a command, to be shown as code.</param>
/// <param name="Otherwise">Text in place of an empty value; if empty too, the line is left out.</param>
internal sealed record CellField(string Label, string Before = "", string After = "", bool IsCommand = false, string Otherwise = "")
{
    /// <summary>Whether it continues the line before. The first field then continues the heading.</summary>
    internal bool JoinsLine { get; init; }
}

/// <summary>Extra lines for the hover texts of cells.</summary>
/// <param name="Fields">The lines of a panel.</param>
/// <param name="ValuesAt">A value for each line, by panel, column and row; an empty value leaves its line out.</param>
internal sealed record CellNotes(Func<int, IReadOnlyList<CellField>> Fields, Func<int, int, int, IReadOnlyList<string>> ValuesAt);
