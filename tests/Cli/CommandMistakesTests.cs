using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>Help texts, and errors for mistyped commands.</summary>
public sealed class CommandMistakesTests
{
    [Fact]
    public void Two_swapped_letters_count_as_one_typo() => Assert.Equal("run", NearestWord.To("rnu", ["plan", "run"]));

    [Theory]
    [InlineData("run", "walsweep run regions", "--threads <n>")]
    [InlineData("run", "walsweep run regions", "--verbose")]
    [InlineData("plan", "walsweep plan boundaries", "--out <DIR>")]
    [InlineData("status", "walsweep status results/regions", "<DIR>")]
    [InlineData("report", "walsweep report results/regions", "exits with 3")]
    [InlineData("report", "walsweep report results/regions", "--verbose")]
    [InlineData("analyze", "walsweep analyze results/regions", "[default: text]")]
    [InlineData("replay", "walsweep replay results/regions --scenario 4711", "--scenario <N>")]
    [InlineData("replay", "walsweep replay results/regions --scenario 4711", "--json")]
    [InlineData("diff", "walsweep diff results/regions --scenario 4711 v1_5 v2", "<VERSION>")]
    [InlineData("compare", "walsweep compare brief_disconnect flapping --out results/compare", "<SCENARIO>")]
    public void A_commands_help_has_an_example_and_fits_80_columns(string verb, string example, string detail)
    {
        var (exitCode, output, errors) = RunAt(80, verb, "--help");
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        Assert.Contains(example, output, StringComparison.Ordinal);
        Assert.Contains(detail, output, StringComparison.Ordinal);
        string mainHelp = RunAt(80, "--help").Output;
        Assert.Contains(example, mainHelp, StringComparison.Ordinal);
        Assert.Contains("\n  75  Interrupted.", mainHelp, StringComparison.Ordinal);
        Assert.All((output + mainHelp).Split('\n'), line => Assert.InRange(line.Length, 0, 80));
    }

    [Theory]
    [InlineData("command \"rum\"…run?", "rum")]
    [InlineData("command \"rum\"…run?", "rum", "c.json")]
    [InlineData("command \"c.json\". …run, plan, ", "c.json")]
    [InlineData("option --bogus.", "--bogus")]
    [InlineData("Remove…\"--\"…\"run\"…\nHelp: walsweep --help\n", "--", "run")]
    [InlineData("Remove…\"--\"…\"run\"", "--", "run", "regions", "--count", "5")]
    [InlineData("Remove…\"--\"…\"--help\"", "--", "--help")]
    [InlineData("Remove…\"--\"…\"--count\"", "run", "regions", "--", "--count", "5")]
    [InlineData("command \"rum\"…run?", "--", "rum")]
    [InlineData("none.json: cannot be read", "run", "--", "none.json")]
    [InlineData("A command is missing.\nExample: walsweep run regions\nHelp: walsweep --help\n")]
    [InlineData("CONFIG is missing.\nExample: walsweep run regions\nHelp: walsweep run --help\n", "run")]
    [InlineData("option --thread…--threads?\nHelp: ", "run", "c.json", "--thread", "2")]
    [InlineData("option --thread…--threads?\nHelp: ", "run", "--thread", "2", "c.json")]
    [InlineData("option --output=x…--out?\nHelp: ", "run", "c.json", "--output=x")]
    [InlineData("--threads needs a value.\nHelp: ", "run", "c.json", "--threads")]
    [InlineData("argument \"d.json\".\nHelp: ", "run", "c.json", "d.json")]
    [InlineData("--threads: …whole number… 1 to 1024…found \"0\"", "run", "c.json", "--threads", "0")]
    [InlineData("--threads: …whole number… 1 to 1024…found \"1e2\"", "run", "c.json", "--threads", "1e2")]
    [InlineData("c.json: cannot be read", "replay", "c.json")]
    [InlineData(
        "brief_disconect: …did you mean \"brief_disconnect\"?", "replay", "brief_disconect")]
    [InlineData("option --jsn…--json?", "replay", "c.json", "--jsn")]
    [InlineData("none.json: cannot be read", "run", "none.json")]
    [InlineData("none.json: cannot be read", "plan", "none.json")]
    [InlineData("none.json: cannot be read", "replay", "none.json", "--scenario", "0")]
    [InlineData("none…results folder…not exist\n", "status", "none")]
    [InlineData("none…results folder…not exist\n", "report", "none")]
    [InlineData("DIR: …a results folder…found \"\"", "report", "")]
    [InlineData("CONFIG: …config…found \"\"", "run", "")]
    [InlineData("CONFIG: …config…found \"\"", "plan", "")]
    [InlineData("--out: …folder…found \"\"", "run", "c.json", "--out", "")]
    [InlineData("--threads: …whole number… 1 to 1024…found \"\"", "run", "c.json", "--threads", "")]
    [InlineData("DIR: …a results folder…found \"\"", "status", "")]
    [InlineData("DIR|CONFIG|SCRIPT: …folder…config…scenario…found \"\"", "replay", "",
        "--scenario", "0")]
    [InlineData("option --bogus.\nHelp: ", "run", "--bogus")]
    [InlineData("option --bogus.\nHelp: ", "compare", "flapping", "--bogus")]
    [InlineData("SCENARIO: …scenario…found \"\"", "compare", "")]
    [InlineData("--out: …folder…found \"\"", "compare", "flapping", "--out", "")]
    [InlineData("VERSION: …two versions…found v2", "diff", "flapping", "v2")]
    [InlineData("VERSION is missing.\nExample: walsweep diff results/regions --scenario 4711 v1_5 v2\n", "diff", "flapping")]
    [InlineData("VERSION: …version…found \"\"", "diff", "flapping", "v2", "")]
    [InlineData("\"@words\"", "@words")]
    [InlineData("command \"ru\"…run?", "[suggest]", "ru")]
    [InlineData(".: cannot be read: it is a folder", "run", ".")]
    public void A_wrong_command_line_is_a_usage_error_that_names_the_mistake(string expected, params string[] arguments)
    {
        var (exitCode, output, errors) = Run(arguments);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        MessageAssert.Has(expected, errors);
    }

    [Fact]
    [Heavy]
    public void A_mistyped_path_gets_a_suggestion()
    {
        using var folder = new TemporaryFolder();
        File.Move(ConfigFiles.Stormy(folder, 100), folder["storm.json"]);
        File.WriteAllText(folder["storm.schema.json"], "{}");
        foreach (string verb in (string[])["run", "plan"])
        {
            Assert.EndsWith($"\nDid you mean {folder["storm.json"]}?\n", Run(verb, folder["strom.json"]).Errors, StringComparison.Ordinal);
            Assert.EndsWith($"\nIt contains: {folder["storm.json"]}\n", Run(verb, folder.Path).Errors, StringComparison.Ordinal);
        }

        Assert.Equal(ExitCode.Done, Run("run", folder["storm.json"], "--out", folder["first"], "--no-report").ExitCode);
        Assert.EndsWith($"\nDid you mean {folder["first"]}?\n", Run("status", folder["frst"]).Errors, StringComparison.Ordinal);
        MessageAssert.Names(Run("diff", folder["frst"], "v1_5", "v2").Errors, $"Did you mean {folder["first"]}?");
        Assert.EndsWith($" it has no config.lock.json\nIt contains: {folder["first"]}\n", Run("report", folder.Path).Errors,
            StringComparison.Ordinal);
        Assert.Contains(" it is a file\n", Run("analyze", folder["storm.json"]).Errors, StringComparison.Ordinal);

        // A results folder in place of its config: the command that resumes it can be typed.
        string resume = Run("run", folder["first"]).Errors.TrimEnd().Split("walsweep ")[1];
        Assert.Equal(ExitCode.Done, Run(resume.Split(' ')).ExitCode);
    }

    [Fact]
    public void A_file_given_without_a_command_gets_a_suggested_command()
    {
        using var folder = new TemporaryFolder();
        File.Move(ConfigFiles.Stormy(folder, 100), folder["storm.json"]);
        File.WriteAllText(folder["log.csv"], "seconds\n5\n");
        File.Copy(Golden.PathOf(Scripts.PathOf("flapping")), folder["flapping.json"]);
        Assert.Equal(ExitCode.Done, Run("run", folder["storm.json"], "--out", folder["out"], "--no-report").ExitCode);
        Assert.Equal($"walsweep run {folder["storm.json"]} --count 5", CommandFor(folder["storm.json"], "--count", "5"));
        Assert.Equal($"walsweep run {folder["storm.json"]}", CommandFor(folder["storm"]));
        Assert.Equal($"walsweep compare {folder["flapping.json"]}", CommandFor(folder["flapping.json"]));
        Assert.Equal($"walsweep report {folder["out"]} --open", CommandFor(folder["out"], "--open"));
        Assert.Equal(["size", "--outages", folder["log.csv"]], PathSuggestion.CommandFor(folder["log.csv"])!);
        Assert.EndsWith($"\nFor an outage log: walsweep size --outages {folder["log.csv"]}\n", Run("run", folder["log.csv"]).Errors,
            StringComparison.Ordinal);

        static string CommandFor(params string[] words)
        {
            var (exitCode, _, errors) = Run(words);
            Assert.Equal(ExitCode.Usage, exitCode);
            Assert.StartsWith($"Unknown command \"{words[0]}\". Did you mean this?\n", errors, StringComparison.Ordinal);
            return errors.Split('\n')[1];
        }
    }

    /// <summary>A fresh clone has no walsweep on the PATH.</summary>
    [Fact]
    public void In_a_clone_suggested_commands_start_with_dotnet_run()
    {
        string clone = Golden.PathOf("");
        string program = Path.Combine(clone, "src", "Cli", "bin", "Release", "net11.0");
        Assert.Equal($"dotnet run -c Release --project {Path.Combine("src", "Cli")} --", CommandText.ProgramIn(program, clone));
        Assert.Equal("walsweep", CommandText.ProgramIn(Path.GetTempPath(), clone));
    }
}
