using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary><c>check</c>: its files, exit codes and refusals.</summary>
[Heavy]
public sealed class CheckVerbTests
{
    [Fact]
    public void A_config_without_versions_is_checked_under_those_of_its_report()
    {
        var (_, output, _) = TestCli.Run("check", "my-cluster", "--faults", "1", "--random", "0", "--json");
        var names = JsonNode.Parse(output)!["results"]!.AsArray().Select(result => (string?)result!["protocol"]);
        Assert.Equal(["v1", "v1_5", "v2", "v2_recommended"], names);
    }

    [Fact]
    public void Any_thread_count_gives_the_same_answer()
    {
        string[] answers =
            [.. ((string[])["1", "7"]).Select(threads => TestCli.Run("check", "--faults", "3", "--json", "--threads", threads).Output)];
        Assert.Equal(answers[0], answers[1]);
        var v2 = JsonNode.Parse(answers[0])!["results"]![2]!;
        Assert.Equal(
            ["lost broken", "came_back holds", "no_primary broken", "not_recovered holds", "two_primaries holds"],
            v2["promises"]!.AsObject().Select(promise => $"{promise.Key} {promise.Value!["result"]}"));
        Assert.Equal(2, (int)v2["promises"]!["no_primary"]!["shortest"]!["faults"]!);
    }

    [Fact]
    public void An_example_whose_repairs_come_after_the_horizon_is_still_a_valid_file()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(
            ExitCode.Unequal, "check", "--protocols", "v1", "--faults", "1", "--set", "parameters.horizon=1min", "--out", folder.Path);
        TestCli.Expect(ExitCode.Done, "compare", folder["v1-lost.json"]);
    }

    [Fact]
    public void Each_file_breaks_its_promise_when_compare_runs_it()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["my.json"], """
            { "protocols": ["v2",
              { "name": "tuned", "of": "v1_5", "parameters": { "retention_bytes": { "of": "volume_bytes", "times": 0.1 } } }] }
            """);
        TestCli.Expect(ExitCode.Unequal, "check", folder["my.json"], "--faults", "3", "--out", folder["found"]);
        string[] names = ["tuned-came_back", "tuned-lost", "tuned-two_primaries", "v2-lost", "v2-no_primary"];
        Assert.Equal(
            names.SelectMany(name => (string[])[$"{name}.json", $"{name}.svg"]),
            Directory.GetFiles(folder["found"]).Where(path => Path.GetFileName(path) != AnswerFolder.ListName)
                .Select(Path.GetFileName).Order(StringComparer.Ordinal));
        var compared = TestCli.Expect(ExitCode.Done, "compare", folder["found"]).Output;
        Assert.Contains("All 6 expectations hold", compared, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Done, "replay", folder["found/tuned-lost.json"], "--protocol", "tuned");

        var (_, errors) =
            TestCli.Expect(ExitCode.Unequal, "check", folder["my.json"], "--faults", "2", "--random", "0", "--out", folder["found"]);
        Assert.Contains("belong to an earlier answer: tuned-lost.json", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Several_modes_get_a_table_and_a_folder_each()
    {
        using var folder = new TemporaryFolder();
        var (output, _) = TestCli.Expect(
            ExitCode.Unequal,
            "check", "--faults", "2", "--protocols", "v2_3", "--durability", "sync_all,best_effort", "--out", folder["out"]);
        Assert.StartsWith("Under best_effort, V2.3 breaks a promise.", output, StringComparison.Ordinal);
        Assert.Single(output.ReplaceLineEndings(" ").Split("the mode itself allows losses")[1..]);
        Assert.True(File.Exists(folder["out/best_effort/v2_3-lost.json"]) && File.Exists(folder["out/sync_all/v2_3-no_primary.json"]));
    }

    [Theory]
    [InlineData(ExitCode.Unequal, "V2.3 breaks a promise", "--lost-disks", "0", "--set", "parameters.min_write_share=1")]
    [InlineData(ExitCode.Done, "V2.3 keeps all five promises", "--lost-disks", "0")]
    [InlineData(ExitCode.Done, "A step starts or ends a fault: a cut link, a crash.", "--kinds", "link,crash")]
    [InlineData(ExitCode.Unequal, "ran out of events", "--kinds", "link", "--set", "parameters.event_budget=12")]
    [InlineData(ExitCode.Unequal, "reached the horizon", "--kinds", "link", "--set", "parameters.horizon=5min")]
    public void Strict_fails_unless_every_promise_holds(int exitCode, string expected, params string[] more)
    {
        string[] arguments = ["check", "--faults", "2", "--random", "0", "--protocols", "v2_3", .. more];
        Assert.Contains(expected, TestCli.Expect(exitCode, [.. arguments, "--strict"]).Output, StringComparison.Ordinal);
        TestCli.Expect(ExitCode.Done, arguments);
    }

    [Theory]
    [InlineData("v1_5", ExitCode.Unequal)]
    [InlineData("v2_3", ExitCode.Unequal)]
    [InlineData("v2_recommended", ExitCode.Done)]
    public void A_broken_safety_promise_fails_without_strict(string version, int exitCode) =>
        TestCli.Expect(exitCode, "check", "--faults", "2", "--random", "0", "--protocols", version);

    [Theory]
    [Sampled]
    [InlineData("v1_5", ExitCode.Unequal)]
    [NightlyData("v2_recommended", ExitCode.Interrupted)]
    public void An_interrupted_search_still_fails_if_it_has_broken_a_safety_promise(string version, int exitCode)
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []), [ProtocolVersion.Find(version)!]);
        using var stop = new CancellationTokenSource();
        var options = new ParallelOptions { MaxDegreeOfParallelism = 2, CancellationToken = stop.Token };

        // The estimate comes only if a length is still to be tried.
        var result = new SafetyJudge(plan with { Faults = plan.Faults + 1 }, options) { Announce = _ => stop.Cancel() }.Run();

        Assert.True(result.IsInterrupted);
        Assert.Equal(
            exitCode, CheckVerb.ExitCodeOf(result, isStrict: false, new(TextWriter.Null, TextWriter.Null, false, false, 80, true)));
    }

    [Theory]
    [NightlyData("The most that fits in a day is ", "--faults", "9", "--threads", "1")]
    [InlineData("a whole number from 1 to 12", "--faults", "0")]
    [InlineData("one of link, crash, isolation, control, disk", "--kinds", "links")]
    [InlineData("one of best_effort, sync_quorum, sync_all", "--durability", "sync")]
    [InlineData("leaves no fault to try", "--kinds", "disk", "--lost-disks", "0")]
    [InlineData("extent_fraction above 0", "--kinds", "payload")]
    [InlineData("such as 200k or 10M", "--random", "1.5")]
    [InlineData("is a scripted scenario", "flapping")]
    [Sampled]
    public void Mistakes_are_named(string expected, params string[] arguments) =>
        Assert.Contains(expected, TestCli.Expect(ExitCode.Usage, ["check", .. arguments]).Errors, StringComparison.Ordinal);

    [Theory]
    [InlineData(60)]
    [InlineData(100)]
    public void The_answer_fits_the_terminal(int width) =>
        Assert.All(TestCli.RunAt(width, "check", "--faults", "2").Output.Split('\n'), line => Assert.InRange(line.Length, 0, width));

    [Fact]
    [Nightly]
    public void Progress_comes_with_an_estimate_that_is_near_the_truth()
    {
        var (plan, progress) = (CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", [])), new LastProgress());
        plan = plan with { Kinds = StepKinds.Link, Faults = 6, Versions = [ProtocolVersion.V1] };
        var found = new SafetyJudge(plan, new() { MaxDegreeOfParallelism = 2 }) { Progress = progress }.Run();
        Assert.Equal(found.Versions[0].Counts.Sequences, progress.Last.Done);
        Assert.InRange(progress.First.Count, progress.Last.Done / 2, 2 * progress.Last.Done);
    }

    [Fact]
    public void An_interrupted_search_reports_the_length_that_it_finished()
    {
        var plan = CheckPlan.Of(ConfigReader.ParseChanged(CheckPlan.DefaultConfig, "check", []));
        using var stop = new CancellationTokenSource();
        var options = new ParallelOptions { MaxDegreeOfParallelism = 2, CancellationToken = stop.Token };
        var interrupted = new SafetyJudge(plan, options) { Announce = _ => stop.Cancel() }.Run();
        var shorter = new SafetyJudge(plan with { Faults = 3, Random = 0 }, new() { MaxDegreeOfParallelism = 2 }).Run();
        Assert.Equal(3, interrupted.Faults);
        Assert.Equal(CheckText.Lines(shorter, 120), CheckText.Lines(interrupted, 120));
        Assert.Contains("\"interrupted\": true", CheckJson.Text(interrupted), StringComparison.Ordinal);
    }

    private sealed class LastProgress : IProgressSink
    {
        public RunProgress First { get; private set; }

        public RunProgress Last { get; private set; }

        public TimeSpan Interval => TimeSpan.Zero;

        public void Report(in RunProgress progress) => (First, Last) = (First.Count == 0 ? progress : First, progress);
    }
}
