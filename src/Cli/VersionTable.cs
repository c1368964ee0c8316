using Spectre.Console;

namespace WalSweep.Cli;

/// <summary>
/// A table with one column per version and one line per measure. On a terminal that is wide enough it has rules and colours. Otherwise it is plain text in aligned columns.
/// </summary>
internal static class VersionTable
{
    private const int _columnGap = 3;

    /// <summary>Writes the table.</summary>
    /// <param name="labels">The versions.</param>
    /// <param name="lines">The measures.</param>
    /// <param name="streams">Where it is printed.</param>
    public static void Write(IReadOnlyList<string> labels, List<VersionLine> lines, Streams streams)
    {
        if (streams.OutputIsTerminal && PlainWidth(labels, lines) + 4 <= streams.Width)
        {
            WriteRuled(labels, lines, streams);
        }
        else
        {
            WritePlain(labels, lines, streams);
        }
    }

    private static void WriteRuled(IReadOnlyList<string> labels, List<VersionLine> lines, Streams streams)
    {
        using var drawn = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Ansi = AnsiSupport.Yes,
            ColorSystem = streams.NoColour ? ColorSystemSupport.NoColors : ColorSystemSupport.Standard,
            Interactive = InteractionSupport.No,
            Out = new AnsiConsoleOutput(drawn),
        });
        console.Profile.Width = streams.Width;
        console.Profile.Capabilities.Unicode = true;
        var table = new Table().Border(TableBorder.Simple);
        table.AddColumn(new TableColumn(new Text("")));
        foreach (string label in labels)
        {
            table.AddColumn(new TableColumn(new Text(label, new Style(decoration: Decoration.Bold))).RightAligned());
        }

        foreach (VersionLine line in lines)
        {
            if (line.BeginsGroup)
            {
                table.AddEmptyRow();
            }

            var style = new Style(line.Colour);
            table.AddRow([new Text(line.Name, style), .. line.Values.Select(value => new Text(value, style))]);
        }

        console.Write(table);
        streams.GiveLines(drawn.ToString());
    }

    private static void WritePlain(IReadOnlyList<string> labels, List<VersionLine> lines, Streams streams)
    {
        int nameWidth = lines.Max(line => line.Name.Length);
        List<int> widths = ValueWidths(labels, lines);
        WriteRow("", labels);
        foreach (VersionLine line in lines)
        {
            WriteRow(line.Name, line.Values);
        }

        void WriteRow(string name, IEnumerable<string> values)
        {
            IEnumerable<string> padded = values.Select((value, index) => value.PadLeft(widths[index] + _columnGap));
            streams.Give((name.PadRight(nameWidth) + string.Concat(padded)).TrimEnd());
        }
    }

    private static int PlainWidth(IReadOnlyList<string> labels, List<VersionLine> lines) =>
        lines.Max(line => line.Name.Length) + ValueWidths(labels, lines).Sum(valueWidth => valueWidth + _columnGap);

    private static List<int> ValueWidths(IReadOnlyList<string> labels, List<VersionLine> lines) =>
        [.. labels.Select((label, index) => Math.Max(label.Length, lines.Max(line => line.Values[index].Length)))];
}

/// <summary>A line of the table: a measure and its value under each version.</summary>
/// <param name="Name">The measure.</param>
/// <param name="Values">One per version.</param>
/// <param name="Colour">Its colour on a terminal.</param>
/// <param name="BeginsGroup">Whether an empty line comes before it.</param>
internal sealed record VersionLine(string Name, IReadOnlyList<string> Values, Color Colour, bool BeginsGroup);

/// <summary>The table that <c>run</c> prints: the report's summary, with a column for each version.</summary>
internal static class SummaryTable
{
    // The last is black in charts. Here it is the terminal's own colour, which can be read on any background.
    private static readonly Color[] _fateColours = [Color.Blue, Color.Olive, Color.Red, Color.Default];

    /// <summary>Writes the table.</summary>
    /// <param name="totals">The report's table; its first column names the versions.</param>
    /// <param name="streams">Where it is printed.</param>
    public static void Write(ReportTable totals, Streams streams) =>
        VersionTable.Write(
            [.. totals.Rows.Select(version => version.Cells[0].Text)],
            [.. totals.ShownColumns().Skip(1).Select(column => Line(totals, column))],
            streams);

    private static VersionLine Line(ReportTable totals, int index)
    {
        var column = totals.Columns[index];
        return new VersionLine(column.Heading!, [.. totals.Rows.Select(version => version.Cells[index].Text)], column.Fate is { } fate ? _fateColours[(int)fate] : Color.Default, column.BeginsGroup);
    }
}
