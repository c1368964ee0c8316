using Spectre.Console;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Cli;

/// <summary>Prints a table of versions turned, with a column for each. Wide terminals get borders and colours.</summary>
internal static class VersionTable
{
    // As in the charts, red never recovers.
    private static readonly Color[] _outcomeColours = [Color.Blue, Color.Olive, Color.DarkGoldenrod, Color.Red];

    /// <summary>The first column of <paramref name="versions"/> names them.</summary>
    public static void Write(ReportTable versions, Streams streams)
    {
        var (headings, lines, columns) = TableText.Shown(versions with { IsTurned = true });
        var plain = new TerminalLayout(headings, lines, [.. columns.Select(column => column.IsNumber)]) { PrefersOneBlock = true };
        if (streams.OutputIsTerminal && plain.Lines(int.MaxValue).Max(line => line.Length) + 4 <= streams.Width)
        {
            WriteRuled(headings, lines.Zip(versions.ShownColumns().Skip(1), (line, place) => (line, versions.Columns[place])), streams);
        }
        else
        {
            streams.Give(plain.Lines(streams.Width, streams.OutputIsTerminal));
        }
    }

    private static void WriteRuled(string[] headings, IEnumerable<(string[] Cells, ReportColumn Measure)> lines, Streams streams)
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
        foreach (string label in headings.Skip(1))
        {
            table.AddColumn(new TableColumn(new Text(label, new Style(decoration: Decoration.Bold))).RightAligned());
        }

        foreach (var (cells, measure) in lines)
        {
            if (measure.BeginsGroup)
            {
                table.AddEmptyRow();
            }

            var style =
                new Style(measure.HasFailure ? Color.Red : measure.OutcomeKind is { } kind ? _outcomeColours[(int)kind] : Color.Default);
            table.AddRow(cells.Select(cell => new Text(cell, style)));
        }

        console.Write(table);
        streams.GiveLines(drawn.ToString());
    }
}
