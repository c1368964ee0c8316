using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>diff</c> of two results folders.</summary>
public sealed class SweepDiffTests
{
    [Fact]
    [Heavy]
    public void Diff_compares_paired_and_unpaired_sweeps_and_refuses_wrong_arguments()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Stormy(folder, 600);
        string[] run = ["run", config, "--no-report", "--set", "protocols=[\"v1_5\",\"v2\"]"];
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--out", folder["a"]]).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--out", folder["b"], "--set", "parameters.retention_bytes=4GiB"]).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--out", folder["c"], "--set", "seed=2"]).ExitCode);

        string paired = Diff("a", "b");
        MessageAssert.Names(paired, "Paired: ", " 600 scenarios", "parameters.retention_bytes was 64MiB and is now 4GiB\n\nV1.5\n");
        Assert.Contains("\n\nV2\n", paired, StringComparison.Ordinal);
        Assert.Matches(@"\ncaught up +\d+ % +\d+ % +\+\d+ pp \(\+\d+ – \+\d+\)\n", paired);
        Assert.Matches(@"\nfirst recovery, by pair +−", paired);
        Assert.Matches(@"(?s)^V1.5: identical.*\ncaught up [^\n]* identical\n.*\nfirst recovery, by pair +equal\n", Diff("a", "a"));

        var narrow = TestCli.RunWith(streams => streams with { OutputIsTerminal = true, Width = 80 }, "diff", folder["a"], folder["b"]);
        Assert.Matches(@"\n +before +after +difference", narrow.Output);

        string apart = Diff("a", "c");
        Assert.StartsWith("Not paired: ", apart, StringComparison.Ordinal);
        Assert.Contains("\n  seed was 1 and is now 2\n", apart, StringComparison.Ordinal);
        Assert.DoesNotContain("same scenario", apart, StringComparison.Ordinal);
        Assert.Matches(@"\nmedian first recovery .*\(−[^–]+ – \+[^–]+\)\n", apart);

        Refuse($"Did you mean {folder["a"]}?", folder["aa"], folder["b"]);
        Refuse($"Did you mean {folder["a"]}?", folder["b"], folder["aa"]);
        Refuse("VERSION: expected two versions, such as v1_5 v2, found v2", folder["b"], "v2");
        Refuse("--scenario: compares versions", folder["a"], folder["b"], "--scenario", "3");

        Directory.Delete(Path.Combine(folder["b"], "receipts"), recursive: true);
        foreach (string other in new[] { "a", "c" })
        {
            Assert.Equal((ExitCode.Incomplete, "", "Nothing to compare yet: no scenario is finished in both sweeps.\n"),
                TestCli.Run("diff", folder[other], folder["b"]));
        }

        string Diff(string first, string second)
        {
            var (exitCode, output, errors) = TestCli.RunAt(500, "diff", folder[first], folder[second]);
            Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
            return output;
        }
    }

    [Fact]
    [Heavy]
    public void The_documented_diff_example_matches_the_output()
    {
        using var folder = new TemporaryFolder();
        string[] run = ["run", Golden.PathOf("configs/regions.json"), "--count", "10k", "--no-report", "--set", "protocols=[\"v2\"]"];
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--out", folder["before"]]).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run([.. run, "--out", folder["after"], "--set", "parameters.retention_bytes=16GiB"]).ExitCode);
        string printed = TestCli.RunAt(500, "diff", folder["before"], folder["after"]).Output.Split("\n\n")[^2]
            .Replace(folder.Path, "results", StringComparison.Ordinal);
        Assert.Equal(
            Words(Golden.Read("docs/replay.md").Split("walsweep diff results/before results/after\n\n```text\n")[1].Split("```")[0]),
            Words(printed));

        // The folders have longer names here, so the columns are wider.
        static string[] Words(string text) => text.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
    }

    private static void Refuse(string message, params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(["diff", .. arguments]);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(message, errors, StringComparison.Ordinal);
    }
}
