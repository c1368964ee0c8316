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
    string NothingToTell);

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
