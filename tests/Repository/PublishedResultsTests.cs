using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Repository;

/// <summary>results/published is still valid for its config and today's model.</summary>
public sealed class PublishedResultsTests
{
    private const string Folder = "results/published";
    private const string Config = "configs/boundaries.json";
    private const string Outdated =
        "The published results are out of date. Run the sweep in results/README.md again, then results/publish.";

    [Fact]
    public void Published_results_use_their_config_and_the_current_model_version()
    {
        var config = ConfigReader.Load(Golden.PathOf(Config));
        var facts = Table("sweep.csv").ToDictionary(row => row["fact"], row => row["value"]);
        Assert.True(facts["config_sha256"] == ConfigLock.Digest(config), $"{Config} has changed. {Outdated}");
        Assert.True(facts["model_version"] == $"{Simulation.ModelVersion}", $"The model version has changed. {Outdated}");
        Assert.InRange(Number(facts["scenarios"]) * config.Protocols.Count, 1e9, double.MaxValue);
    }

    [Fact]
    public void The_first_published_scenarios_still_give_the_same_outcomes()
    {
        using var folder = new TemporaryFolder();
        Assert.Equal(
            ExitCode.Done, TestCli.Run("run", Golden.PathOf(Config), "--count", "2000", "--out", folder.Path, "--no-report").ExitCode);
        var today = TestCli.Run("analyze", folder.Path, "--table", "causes", "--format", "csv").Output;
        Assert.True(today == Golden.Read($"{Folder}/causes-of-first-2000.csv"), $"The simulator gives other outcomes. {Outdated}");
    }

    [Fact]
    public void Published_results_are_small_and_their_page_has_no_broken_links()
    {
        var files = new DirectoryInfo(Golden.PathOf(Folder)).GetFiles("*", SearchOption.AllDirectories);
        Assert.InRange(files.Sum(file => file.Length), 1, 3_000_000);
        Assert.DoesNotContain(files, file => file.Extension == ".parquet");
        var links = Regex.Matches(Golden.Read($"{Folder}/index.html"), "href=\"([^\"#]+)\"").Select(link => link.Groups[1].Value).ToList();
        Assert.Contains("v2-boundaries.csv", links);
        Assert.Empty(links.Except(files.Select(file => file.Name)));
    }

    [Fact]
    public void The_results_README_quotes_the_published_numbers()
    {
        string text = Golden.Read("results/README.md");
        string[] shown = ["v1", "v1_5", "v2", "v2_amended", "v2_recommended"];
        var summary = Array.ConvertAll(shown, name => Table("summary.csv").Single(row => row["protocol"] == name));
        string[] Shares(OutcomeKind kind) =>
            [.. summary.Select(row => NumberText.Percent(Number(row[OutcomeKinds.Column(kind)]) / Number(row["trials"]))
                .Replace('\u00a0', ' '))];
        foreach (var kind in OutcomeKinds.All)
        {
            Assert.Contains($"| {OutcomeKinds.Label(kind)} | {string.Join(" | ", Shares(kind))} |", text, StringComparison.Ordinal);
        }

        var advised = Table("v2-limits.csv").Where(row => row["advice"] is "raise" or "lower");
        Assert.NotEmpty(advised);
        foreach (var change in advised.Select(row => new SettingChange(ParameterSpace.Find(row["limit"])!, Number(row["value"]))))
        {
            Assert.Contains($"`{change.Setting.Key}` | {LimitText.ValueOf(change)}".Replace('\u00a0', ' '), text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_front_pages_quote_the_published_shares_and_downtimes()
    {
        const double MinuteS = 60;
        string Share(string version, OutcomeKind kind)
        {
            var row = Table("summary.csv").Single(one => one["protocol"] == version);
            return NumberText.Percent(Number(row[OutcomeKinds.Column(kind)]) / Number(row["trials"]));
        }

        double InSafetyTest(string version, string measure) =>
            Number(Table("steps.csv").Single(row => row["protocol"] == version && row["measure"] == $"test_{measure}")["value"]);
        void AssertSays(string page, FormattableString text) =>
            MessageAssert.Names(Golden.Read(page), FormattableString.Invariant(text).Replace('\u00a0', ' '));

        AssertSays("README.md", $"V1.5 loses some in {NumberText.Percent(InSafetyTest("v1_5", "losses"))} of");
        AssertSays("README.md",
            $"catches up in {Share("v2", OutcomeKind.CaughtUp)} of outages, against V1.5's {Share("v1_5", OutcomeKind.CaughtUp)}");
        AssertSays("README.md",
            $"{Share("v2", OutcomeKind.NotRecovered)} never recover, against V1.5's {Share("v1_5", OutcomeKind.NotRecovered)}");

        var (olderS, newerS) = (InSafetyTest("v1_5", "unavailable_s_mean"), InSafetyTest("v2", "unavailable_s_mean"));
        AssertSays("results/README.md", $"a mean of {newerS / MinuteS:0} min, against V1.5's {olderS:0} s");
        (olderS, newerS) = (InSafetyTest("v1_5", "without_writes_s_mean"), InSafetyTest("v2", "without_writes_s_mean"));
        AssertSays("results/README.md", $"Writes stop for {newerS / MinuteS:0} min, against {olderS / MinuteS:0} min");
    }

    /// <summary>Rows name only the first cause of the first recovery, so these shares need an observer.</summary>
    [Theory]
    [InlineData("v1_5")]
    [InlineData("v2")]
    [Nightly]
    public void WAL_runs_out_during_a_session_as_often_as_the_results_README_says(string version)
    {
        const int Scenarios = 100_000;
        var source = ConfigReader.Load(Golden.PathOf(Config)).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var (state, count) = (new TrialState(), 0);
        for (var index = 0; index < Scenarios; index++)
        {
            var (faults, watch) = (source.Draw(index, out var parameters, timeline, varied, out _), default(RunningOut));
            Simulation.Run(ProtocolVersion.Find(version)!, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state, ref watch);
            count += watch.Happened ? 1 : 0;
        }

        Assert.Contains(
            FormattableString.Invariant($"{100.0 * count / Scenarios:0.0} % under {ProtocolVersion.Find(version)!.Label}"),
            Golden.Read("results/README.md"), StringComparison.Ordinal);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static List<Dictionary<string, string>> Table(string name)
    {
        string[][] lines = [.. File.ReadLines(Golden.PathOf($"{Folder}/{name}")).Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(line => lines[0].Zip(line).ToDictionary(field => field.First, field => field.Second))];
    }

    private struct RunningOut : ITrialObserver
    {
        public bool Happened { get; private set; }

        public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause) =>
            Happened |= cause is Cause.HistoryLostMidway or Cause.ReservationExpired or Cause.ReservationRevoked;
    }
}
