using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>Tables and help fit the terminal, and lose no number.</summary>
public sealed partial class TerminalWidthTests
{
    private const int Wide = 10_000;

    [Theory]
    [InlineData(80)]
    [NightlyData(120)]
    [Heavy]
    [Sampled]
    public void Every_table_fits_the_width_and_keeps_its_numbers(int width)
    {
        using var folder = new TemporaryFolder();
        string[] run = ["run", "ablations", "--count", "200", "--no-slides", "--out", folder["out"]];
        string[][] commands =
        [
            run, ["status", folder["out"]], ["analyze", folder["out"]], ["analyze", folder["out"], "--table"], ["configs"],
            ["diff", folder["out"], folder["out"]],
            ["compare", "flapping", "--protocols", string.Join(',', ProtocolVersion.All)], ["server", "server", "--count", "2"],
        ];
        Assert.All(commands, command =>
        {
            var (exitCode, output, _) = TestCli.RunAt(width, command);
            Assert.Equal(ExitCode.Done, exitCode);

            // Sentences and commands are left to the terminal to wrap.
            var lines = output.Split('\n').Where(line => !line.StartsWith("    walsweep ", StringComparison.Ordinal));
            Assert.DoesNotContain(lines, line => line.Length > width && line.Contains("  ", StringComparison.Ordinal));
            var shown = Numbers(output);
            Assert.All(Numbers(TestCli.RunAt(Wide, command).Output), number => Assert.True(shown[number.Key] >= number.Value, number.Key));
        });
        Assert.All((string[])["csv", "json", "md"], format => Assert.Equal(
            TestCli.RunAt(Wide, "analyze", folder["out"], "--format", format),
            TestCli.RunAt(width, "analyze", folder["out"], "--format", format)));
    }

    [Theory]
    [InlineData(80)]
    [InlineData(120)]
    public void A_diff_of_two_versions_fits_the_width(int width)
    {
        string output = TestCli.RunAt(width, "diff", "writes_outrun_catchup", "v1_5", "v2").Output;
        Assert.All(output.Split("The versions differ")[1].Split('\n'), line => Assert.InRange(line.Length, 0, width));
    }

    [Theory]
    [InlineData("replay", "flapping", "--protocol", "v2")]
    [InlineData("diff", "flapping", "v2", "v2_1")]
    public void A_trace_fits_a_terminal_and_keeps_its_numbers(params string[] command)
    {
        using var output = new StringWriter { NewLine = "\n" };
        Assert.Equal(ExitCode.Done, CommandLine.Run(command, new Streams(output, TextWriter.Null, true, false, 80, true)));
        string trace = output.ToString().Split(NarrowTrace.Heading)[1].Split("\n\n")[0];
        Assert.All(trace.Split('\n'), line => Assert.InRange(line.Length, 0, 80));

        string table = TestCli.RunAt(80, command).Output.Split(TextTrace.Heading(replicas: 2))[1].Split("\n\n")[0];
        var shown = Numbers(trace.Replace(",", "", StringComparison.Ordinal));
        Assert.All(Numbers(table.Replace(",", "", StringComparison.Ordinal)), number => Assert.True(shown[number.Key] >= number.Value));
    }

    [Theory]
    [Heavy]
    [InlineData("configs")]
    [InlineData("compare", "flapping")]
    [InlineData("server", "server", "--count", "2")]
    [InlineData("diff", "flapping", "v1_5", "v2")]
    public void Tables_fit_a_narrow_terminal_and_keep_their_numbers(params string[] command)
    {
        string On(int width)
        {
            using var output = new StringWriter { NewLine = "\n" };
            Assert.Equal(ExitCode.Done, CommandLine.Run(command, new Streams(output, TextWriter.Null, true, false, width, true)));
            return output.ToString();
        }

        var numbers = Numbers(On(80)).Keys;
        Assert.All((int[])[44, 60], width =>
        {
            string text = On(width);
            Assert.DoesNotContain(text.Split('\n'), line => line.Length > width && line.Contains("  ", StringComparison.Ordinal));
            Assert.All(numbers, number => Assert.Contains(number, text, StringComparison.Ordinal));
        });
    }

    [Fact]
    public void A_table_that_is_too_wide_gets_a_line_per_cell_only_on_a_terminal()
    {
        var table = new TerminalLayout(["version", "recovery"], [["V2", "12.5 s (10 – 14)"]], [false, true]);
        Assert.Equal(["version: V2", "  recovery: 12.5 s", "      (10 – 14)"], table.Lines(20, isTerminal: true));
        Assert.Equal(["version           recovery", "V2        12.5 s (10 – 14)"], table.Lines(20));
        Assert.Equal(table.Lines(26), table.Lines(26, isTerminal: true));
    }

    [Fact]
    public void Every_block_of_a_split_table_repeats_all_columns_that_identify_a_row()
    {
        string[][] rows = [["V2", "1 GiB", "1 s", "11", "12"], ["V2", "1 GiB", "5 s", "21", "22"]];
        var table = new TerminalLayout(["version", "retention", "reconnect", "up", "down"], rows, [false, true, true, true, true]);
        Assert.Equal(
            [
                "version   retention   reconnect   up",
                "V2            1 GiB         1 s   11",
                "V2            1 GiB         5 s   21",
                "",
                "version   retention   reconnect   down",
                "V2            1 GiB         1 s     12",
                "V2            1 GiB         5 s     22",
            ],
            table.Lines(40));
    }

    [Fact]
    public void Extra_columns_continue_in_a_second_block_that_repeats_the_row_names()
    {
        string[][] rows =
            [["V2", "1 s", "874 ms (874 ms – 874 ms)", "5.8 s (5.6 s – 6 s)"], ["V2", "5 s", "1 s (990 ms – 1.1 s)", "0 s"]];
        ReportColumn[] columns =
            [new("a", "version", IsNumber: false), new("b", "probe"), new("c", "recovery"), new("d", "writes blocked")];
        var table = new ReportTable("t", "Caption", columns, [.. rows.Select(row => new ReportRow([.. row.Select(ReportCell.Of)]))]);
        Assert.Equal(
            [
                "Caption",
                "version   probe               recovery",
                "V2          1 s                 874 ms",
                "V2          5 s   1 s (990 ms – 1.1 s)",
                "",
                "version   probe    writes blocked",
                "V2          1 s   5.8 s (5.6 – 6)",
                "V2          5 s               0 s",
            ],
            TableText.Aligned(table, 40));
    }

    [Fact]
    public void Headings_wrap_before_cells_do()
    {
        var table = new TerminalLayout(["cause", "rebuilds a month"], [["WAL ran out", "12"]], [false, true]);
        Assert.Equal(["              rebuilds", "cause          a month", "WAL ran out         12"], table.Lines(22));
        Assert.Equal(["          rebuilds", "cause      a month", "WAL ran         12", "  out"], table.Lines(18));
    }

    [Theory]
    [InlineData("90", 200, 90)]
    [InlineData(null, 200, 200)]
    [InlineData("wide", 200, 200)]
    [InlineData("0", 0, 120)]
    public void The_width_comes_from_COLUMNS_or_else_from_the_console(string? columns, int console, int expected) =>
        Assert.Equal(expected, Streams.WidthOf(columns, console));

    [Fact]
    public void The_help_lists_all_commands_in_groups_and_fits_80_columns()
    {
        string help = TestCli.RunAt(80, "help").Output;
        Assert.Contains("V2 recommended", help.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.Contains("\nAnswer a question:\n  check ", help, StringComparison.Ordinal);
        Assert.All(CommandLine.Verbs, verb =>
        {
            Assert.Contains($"\n  {verb.Name} ", help, StringComparison.Ordinal);
            string own = TestCli.RunAt(80, verb.Name, "--help").Output;
            Assert.DoesNotContain((help + own).Split('\n'), line => line.TrimEnd().Length > 80);
        });
    }

    private static Dictionary<string, int> Numbers(string text) => Number().Matches(text).CountBy(match => match.Value).ToDictionary();

    [GeneratedRegex(@"\d[\d.,]*")]
    private static partial Regex Number();
}
