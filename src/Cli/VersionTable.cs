using Spectre.Console;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Cli;

/// <summary>A column per version and a line per measure. Wide terminals get borders and colours.</summary>
internal static class VersionTable
{
    public static void Write(IReadOnlyList<string> labels, List<VersionLine> lines, Streams streams)
    {
        var plain = new TerminalTable(
            ["", .. labels], [.. lines.Select(line => (string[])[line.Name, .. line.Values])], [false, .. labels.Select(_ => true)])
        { PrefersOneBlock = true };
        if (streams.OutputIsTerminal && plain.Lines(int.MaxValue).Max(line => line.Length) + 4 <= streams.Width)
        {
            WriteRuled(labels, lines, streams);
        }
        else
        {
            streams.Give(plain.Lines(streams.Width, streams.OutputIsTerminal));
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
}

internal sealed record VersionLine(string Name, IReadOnlyList<string> Values, Color Colour, bool BeginsGroup);

/// <summary>The table that <c>run</c> prints: the one on the report's first screen.</summary>
internal static class SummaryTable
{
    // Charts use black for the last outcome. The terminal's default colour is readable on any background.
    private static readonly Color[] _outcomeColours = [Color.Blue, Color.Olive, Color.Red, Color.Default];

    /// <summary>The first column of <paramref name="totals"/> names the versions.</summary>
    public static void Write(ReportTable totals, Streams streams) =>
        VersionTable.Write(
            [.. totals.Rows.Select(version => version.Cells[0].Text)],
            [.. totals.ShownColumns().Skip(1).Select(column => Line(totals, column))],
            streams);

    private static VersionLine Line(ReportTable totals, int index)
    {
        var column = totals.Columns[index];
        return new VersionLine(column.Heading!, [.. totals.Rows.Select(version => version.Cells[index].Text)],
            column.Fate is { } outcome ? _outcomeColours[(int)outcome] : Color.Default, column.BeginsGroup);
    }
}
