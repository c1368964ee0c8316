using System.Text.Json;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;
using WalSweep.Tests.Sweep.Space;

namespace WalSweep.Tests.Sweep.Replay;

/// <summary>The arguments and output of the <c>replay</c> command.</summary>
public sealed class ReplayVerbTests
{
    private const string OneTrial = """
        {"name": "one", "count": 3, "protocols": ["v2"], "weather": {"outage": "3s", "burst_probability": 0}}
        """;

    [Fact]
    public void Replaying_a_script_prints_its_decisions_and_its_row()
    {
        var (exitCode, output, errors) = TestCli.Run("replay", Golden.PathOf(Scripts.PathOf("brief_disconnect")), "--protocol", "v2");
        Assert.Equal((ExitCode.Done, ""), (exitCode, errors));
        Golden.Check("tests/Sweep/Replay/golden/brief_disconnect-v2.txt", output);
        Assert.Contains("\nscenario brief_disconnect under v2: The link to a replica is down for 2 s\n", output, StringComparison.Ordinal);
        Assert.Contains(
            "node 1: recoverability decides recoverable; facts: gap_entries 2503, history_kept true,", output, StringComparison.Ordinal);
        Assert.Matches(@"recovery_s +2\.13 s\n", output);
        Assert.DoesNotContain("write_rate_per_s", output, StringComparison.Ordinal);
        Assert.DoesNotContain("stored row", output, StringComparison.Ordinal);
    }

    /// <summary>The page replaces the last columns and some facts with an ellipsis.</summary>
    [Fact]
    public void The_trace_on_the_replay_page_matches_the_real_output()
    {
        static string Narrow(string line) => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        string printed = string.Join('\n', Golden.Read("tests/Sweep/Replay/golden/brief_disconnect-v2.txt").Split('\n').Select(Narrow));
        string explained = Golden.Read("docs/replay.md").Split("```text\n")[1].Split("```")[0];
        Assert.All(explained.TrimEnd().Split('\n'), line =>
            Assert.Contains("\n" + Narrow(line.Replace("...", "", StringComparison.Ordinal)), printed, StringComparison.Ordinal));
    }

    [Fact]
    public void A_script_is_replayed_under_the_three_generations_by_default()
    {
        var (exitCode, output, _) = TestCli.Run("replay", Golden.PathOf(Scripts.PathOf("jitter_only")));
        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Equal(
            ["v1", "v1_5", "v2"],
            output.Split('\n').Where(line => line.StartsWith("scenario jitter_only under ", StringComparison.Ordinal))
                .Select(line => line.Split(' ')[3].TrimEnd(':')));
    }

    [Fact]
    public void Invalid_replay_arguments_are_rejected_and_named()
    {
        using var folder = new TemporaryFolder();
        string script = Golden.PathOf(Scripts.PathOf("flapping"));
        string config = ConfigFiles.Stormy(folder, 100);
        MessageAssert.Fits($"--scenario: …{script}…\n", Refused("replay", script, "--scenario", "3"));
        MessageAssert.Fits($"{config} …--scenario…0 to 99\n", Refused("replay", config));
        MessageAssert.Fits(
            $"--protocol: …{string.Join(", ", ProtocolVersion.All)}…\"v3\"\n", Refused("replay", script, "--protocol", "v3"));
        MessageAssert.Fits($"{folder.Path} …config.lock.json\n", Refused("replay", folder.Path));
        File.WriteAllText(folder["broken.json"], "{\"timeline\": [], \"titel\": \"x\"}");
        MessageAssert.Names(Refused("replay", folder["broken.json"]), $"{folder["broken.json"]}:1:18: ", "\"titel\"", "\"title\"");
    }

    [Fact]
    public void The_svg_option_draws_one_version_and_rejects_unusable_paths()
    {
        using var folder = new TemporaryFolder();
        string script = Golden.PathOf(Scripts.PathOf("brief_disconnect"));
        var (exitCode, output, errors) = TestCli.Run("replay", script, "--protocol", "v2", "--svg", folder["a.svg"]);
        Assert.Equal((ExitCode.Done, $"wrote {folder["a.svg"]}\n"), (exitCode, errors));
        Assert.Equal(TestCli.Run("replay", script, "--protocol", "v2").Output, output);
        Assert.Equal(Golden.Read("docs/gallery/timeline-brief_disconnect-v2.svg"), File.ReadAllText(folder["a.svg"]));

        MessageAssert.Fits("--svg …--protocol…v1, v1_5, v2…\n", Refused("replay", script, "--svg", folder["b.svg"]));
        MessageAssert.Names(Refused("replay", script, "--protocol", "v2", "--svg", ""), "--svg: ", "\"\"");
        MessageAssert.Fits($"{folder.Path}: …a folder\n", Refused("replay", script, "--protocol", "v2", "--svg", folder.Path));
        Assert.False(File.Exists(folder["b.svg"]));
        MessageAssert.Fits(
            $"{folder["none/c.svg"]}: …{folder["none"]}\n", Refused("replay", script, "--protocol", "v2", "--svg", folder["none/c.svg"]));

        // A sweep with only one version needs no --protocol.
        string config = ConfigFiles.Write(folder, OneTrial);
        Assert.Equal(ExitCode.Done, TestCli.Run("replay", config, "--scenario", "0", "--json", "--svg", folder["d.svg"]).ExitCode);
        Assert.StartsWith("<svg", File.ReadAllText(folder["d.svg"]), StringComparison.Ordinal);
    }

    /// <summary>The stored row differs only in the last bit of one value.</summary>
    [Fact]
    public void A_row_that_was_tampered_with_gives_exit_code_4()
    {
        using var folder = new TemporaryFolder();
        string config = ConfigFiles.Write(folder, OneTrial);
        Assert.Equal(ExitCode.Done, TestCli.Run("run", config, "--out", folder["out"], "--no-report").ExitCode);
        Assert.Contains(
            "\nEqual to the stored row.\n", TestCli.Run("replay", folder["out"], "--scenario", "1").Output, StringComparison.Ordinal);

        var (honest, tampered) = Tamper(config, new ResultsLayout(folder["out"]).RowsPath(0));
        string difference = FormattableString.Invariant($"recovery_s: stored {tampered:R}, replayed {honest:R}");
        var text = TestCli.Run("replay", folder["out"], "--scenario", "1");
        Assert.Equal(ExitCode.Unequal, text.ExitCode);
        Assert.EndsWith($"\nDiffers from the stored row:\n  {difference}\n", text.Output, StringComparison.Ordinal);
        MessageAssert.Names(text.Errors, "remove ");

        var json = TestCli.Run("replay", folder["out"], "--scenario", "1", "--json");
        Assert.Equal(ExitCode.Unequal, json.ExitCode);
        using var last = JsonDocument.Parse(json.Output.TrimEnd().Split('\n')[^1]);
        Assert.Equal(("comparison", "different"),
            (last.RootElement.GetProperty("line").GetString(), last.RootElement.GetProperty("stored").GetString()));
        var column = last.RootElement.GetProperty("differences").EnumerateArray().Single();
        Assert.Equal(("recovery_s", tampered, honest), (column.GetProperty("column").GetString(), column.GetProperty("stored").GetDouble(),
            column.GetProperty("replayed").GetDouble()));
        Assert.Equal(ExitCode.Done, TestCli.Run("replay", folder["out"], "--scenario", "0").ExitCode);
    }

    /// <summary>Rewrites the part with one bit changed in scenario 1. Returns the original and the changed value.</summary>
    private static (double Honest, double Tampered) Tamper(string configPath, string rowsPath)
    {
        var config = ConfigReader.Load(configPath);
        var job = new SweepJob(config, new RunOptions { Origin = configPath, Threads = 1 }, config.RowsEvery);
        var rows = new RowBuffer(job.Schema, scenarioCapacity: 3);
        var scene = new Scene(config);
        var honest = double.NaN;
        for (int scenario = 0; scenario < 3; scenario++)
        {
            scene.Draw(scenario);
            var parameters = scene.Parameters;
            var outcome = Simulation.Run(ProtocolVersion.V2, new Scenario(in parameters, scene.Timeline));
            if (scenario == 1)
            {
                honest = outcome.RecoveryS;
                outcome.RecoveryS = Math.BitIncrement(honest);
            }

            rows.Begin(scenario, scene.Varied, scene.Weather);
            rows.Add(0, outcome);
        }

        using var file = new MemoryStream();
        var writer = new ParquetTableWriter(job.Schema.Table);
        writer.Begin(file, job.Metadata);
        writer.WriteRowGroup(rows.Rows);
        writer.End();
        File.WriteAllBytes(rowsPath, file.ToArray());
        Assert.False(double.IsNaN(honest));
        return (honest, Math.BitIncrement(honest));
    }

    private static string Refused(params string[] arguments)
    {
        var (exitCode, output, errors) = TestCli.Run(arguments);
        Assert.Equal((ExitCode.Usage, ""), (exitCode, output));
        return errors;
    }
}
