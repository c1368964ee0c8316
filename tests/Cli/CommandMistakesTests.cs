using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Cli;

/// <summary>Help, and the answers to what people mistype.</summary>
public sealed class CommandMistakesTests
{
    [Theory]
    [InlineData("run", "walsweep run quickstart", "--threads <n>")]
    [InlineData("run", "walsweep run quickstart", "--verbose")]
    [InlineData("plan", "walsweep plan overnight", "--out <DIR>")]
    [InlineData("status", "walsweep status results/quickstart", "<DIR>")]
    [InlineData("report", "walsweep report results/quickstart", "exits with 3")]
    [InlineData("report", "walsweep report results/quickstart", "--verbose")]
    [InlineData("analyze", "walsweep analyze results/quickstart", "[default: text]")]
    [InlineData("replay", "walsweep replay results/quickstart --scenario 4711", "--scenario <N>")]
    [InlineData("replay", "walsweep replay results/quickstart --scenario 4711", "--json")]
    [InlineData("diff", "walsweep diff results/quickstart --scenario 4711 v1_5 v2", "<VERSION>")]
    [InlineData("compare", "walsweep compare brief_disconnect flapping --out results/compare", "<SCENARIO>")]
    public void EveryVerbHasHelpWithAnExample(string verb, string example, string detail)
    {
        var (exitCode, output, errors) = Run(verb, "--help");
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        Assert.Contains(example, output, StringComparison.Ordinal);
        Assert.Contains(detail, output, StringComparison.Ordinal);
        string ofAll = Run("--help").Output;
        Assert.Contains(example, ofAll, StringComparison.Ordinal);
        Assert.Contains("\n  75  Interrupted.", ofAll, StringComparison.Ordinal);
        Assert.All((output + ofAll).Split('\n'), line => Assert.InRange(line.Length, 0, 80));
    }

    [Theory]
    [InlineData("Unknown command \"rum\". Did you mean run?", "rum")]
    [InlineData("Unknown command \"rum\". Did you mean run?", "rum", "c.json")]
    [InlineData("Unknown command \"c.json\". Expected one of run, plan, ", "c.json")]
    [InlineData("Unknown option --bogus.", "--bogus")]
    [InlineData("Remove the \"--\". It turns \"run\" into a plain argument.\nHelp: walsweep --help\n", "--", "run")]
    [InlineData("Remove the \"--\". It turns \"run\" into", "--", "run", "quickstart", "--count", "5")]
    [InlineData("Remove the \"--\". It turns \"--help\" into", "--", "--help")]
    [InlineData("Remove the \"--\". It turns \"--count\" into", "run", "quickstart", "--", "--count", "5")]
    [InlineData("Unknown command \"rum\". Did you mean run?", "--", "rum")]
    [InlineData("none.json: cannot be read", "run", "--", "none.json")]
    [InlineData("A command is missing.\nExample: walsweep run quickstart\nHelp: walsweep --help\n")]
    [InlineData("CONFIG is missing.\nExample: walsweep run quickstart\nHelp: walsweep run --help\n", "run")]
    [InlineData("Unknown option --thread. Did you mean --threads?\nHelp: ", "run", "c.json", "--thread", "2")]
    [InlineData("Unknown option --thread. Did you mean --threads?\nHelp: ", "run", "--thread", "2", "c.json")]
    [InlineData("Unknown option --output=x. Did you mean --out?\nHelp: ", "run", "c.json", "--output=x")]
    [InlineData("--threads needs a value.\nHelp: ", "run", "c.json", "--threads")]
    [InlineData("Unexpected argument \"d.json\".\nHelp: ", "run", "c.json", "d.json")]
    [InlineData("--threads: expected a whole number from 1 to 1024, found \"0\"", "run", "c.json", "--threads", "0")]
    [InlineData("--threads: expected a whole number from 1 to 1024, found \"1e2\"", "run", "c.json", "--threads", "1e2")]
    [InlineData("c.json: cannot be read", "replay", "c.json")]
    [InlineData(
        "brief_disconect: is neither a file nor a shipped scenario; did you mean \"brief_disconnect\"?", "replay", "brief_disconect")]
    [InlineData("Unknown option --jsn. Did you mean --json?", "replay", "c.json", "--jsn")]
    [InlineData("none.json: cannot be read", "run", "none.json")]
    [InlineData("none.json: cannot be read", "plan", "none.json")]
    [InlineData("none.json: cannot be read", "replay", "none.json", "--scenario", "0")]
    [InlineData("none is not a results folder: it does not exist\n", "status", "none")]
    [InlineData("none is not a results folder: it does not exist\n", "report", "none")]
    [InlineData("DIR: expected a results folder, found \"\"", "report", "")]
    [InlineData("CONFIG: expected a sweep's configuration, found \"\"", "run", "")]
    [InlineData("CONFIG: expected a sweep's configuration, found \"\"", "plan", "")]
    [InlineData("--out: expected a folder for the results, found \"\"", "run", "c.json", "--out", "")]
    [InlineData("--threads: expected a whole number from 1 to 1024, found \"\"", "run", "c.json", "--threads", "")]
    [InlineData("DIR: expected a results folder, found \"\"", "status", "")]
    [InlineData("DIR|CONFIG|SCRIPT: expected a results folder, a sweep's configuration or a scripted scenario, found \"\"", "replay", "",
        "--scenario", "0")]
    [InlineData("Unknown option --bogus.\nHelp: ", "run", "--bogus")]
    [InlineData("Unknown option --bogus.\nHelp: ", "compare", "flapping", "--bogus")]
    [InlineData("SCENARIO: expected the name of a scenario, a file or a folder, found \"\"", "compare", "")]
    [InlineData("--out: expected a folder for the results, found \"\"", "compare", "flapping", "--out", "")]
    [InlineData("VERSION: expected two versions, such as v1_5 v2, found v2", "diff", "flapping", "v2")]
    [InlineData("VERSION is missing.\nExample: walsweep diff results/quickstart --scenario 4711 v1_5 v2\n", "diff", "flapping")]
    [InlineData("VERSION: expected a version of the protocol, found \"\"", "diff", "flapping", "v2", "")]
    [InlineData("\"@words\"", "@words")]
    [InlineData("Unknown command \"ru\". Did you mean run?", "[suggest]", "ru")]
    [InlineData(".: cannot be read: it is a folder", "run", ".")]
    public void WhatCannotBeDoneIsSaid(string expected, params string[] arguments)
    {
        var (exitCode, output, errors) = Run(arguments);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    [Fact]
    public void APathThatIsNearlyRightIsPutRight()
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
        Assert.EndsWith($" it has no config.lock.json\nIt contains: {folder["first"]}\n", Run("report", folder.Path).Errors,
            StringComparison.Ordinal);
        Assert.Contains(" it is a file\n", Run("analyze", folder["storm.json"]).Errors, StringComparison.Ordinal);

        // A results folder in place of its config: the command that resumes it can be typed.
        string resume = Run("run", folder["first"]).Errors.TrimEnd().Split("walsweep ")[1];
        Assert.Equal(ExitCode.Done, Run(resume.Split(' ')).ExitCode);
    }

    [Fact]
    public void AFileWithoutACommandGetsTheOneForIt()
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

    /// <summary>Somebody who has cloned the repository has no walsweep to type.</summary>
    [Fact]
    public void InACloneCommandsBeginWithDotnetRun()
    {
        string clone = Golden.PathOf("");
        string program = Path.Combine(clone, "src", "Cli", "bin", "Release", "net10.0");
        Assert.Equal($"dotnet run -c Release --project {Path.Combine("src", "Cli")} --", CommandText.ProgramIn(program, clone));
        Assert.Equal("walsweep", CommandText.ProgramIn(Path.GetTempPath(), clone));
    }

    private static (int ExitCode, string Output, string Errors) Run(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        int exitCode = CommandLine.Run(arguments, new Streams(output, errors, false, false, 80, true));
        return (exitCode, output.ToString(), errors.ToString());
    }
}
