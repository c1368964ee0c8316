using System.Text.RegularExpressions;
using WalSweep.Tests.Slides;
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
        var published = SweepFolder.ReadLocked(new ResultsLayout(Golden.PathOf(Folder)))!;
        var shipped = ConfigReader.Load(Golden.PathOf(Config));
        Assert.True(ConfigLock.Digest(published) == ConfigLock.Digest(shipped), $"{Config} has changed. {Outdated}");
        Assert.True(published.ModelVersion == Simulation.ModelVersion, $"The model version has changed. {Outdated}");
        Assert.All(Table("summary.csv"), row => Assert.Equal("250000000", row["trials"]));
    }

    [Fact]
    public void The_first_published_scenarios_still_give_the_same_outcomes()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", Golden.PathOf(Config), "--count", "2000", "--out", folder.Path, "--no-report");
        var today = TestCli.Run("analyze", folder.Path, "--table", "causes", "--format", "csv").Output;
        Assert.True(today == Golden.Read($"{Folder}/causes-of-first-2000.csv"), $"The simulator gives other outcomes. {Outdated}");
    }

    [Fact]
    public void The_folder_is_small_and_holds_exactly_what_its_README_links_to()
    {
        var files = new DirectoryInfo(Golden.PathOf(Folder)).GetFiles("*", SearchOption.AllDirectories);
        Assert.InRange(files.Sum(file => file.Length), 1, 1_000_000);
        var links = Regex.Matches(Golden.Read("results/README.md"), @"\(published/([^)]+)\)").Select(link => link.Groups[1].Value);
        Assert.Equal(links.ToHashSet(), files.Select(file => file.Name).ToHashSet());
    }

    [Fact]
    public void The_results_README_quotes_the_published_numbers()
    {
        string text = Golden.Read("results/README.md");
        string[] shown = ["v1", "v1_5", "v2", "v2_recommended"];
        var summary = Array.ConvertAll(shown, name => Table("summary.csv").Single(row => row["protocol"] == name));
        string[] Shares(OutcomeKind kind) =>
            [.. summary.Select(row => NumberText.Percent(Number(row[OutcomeKinds.Column(kind)]) / Number(row["trials"]))
                .Replace('\u00a0', ' '))];
        foreach (var kind in OutcomeKinds.All)
        {
            Assert.Contains($"| {OutcomeKinds.Label(kind)} | {string.Join(" | ", Shares(kind))} |", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_results_README_quotes_the_published_downtimes()
    {
        const double MinuteS = 60;
        double InSafetyTest(string version, string measure) =>
            Number(Table("steps.csv").Single(row => row["protocol"] == version && row["measure"] == $"test_{measure}")["value"]);

        var (olderS, newerS) = (InSafetyTest("v1_5", "without_writes_s_mean"), InSafetyTest("v2", "without_writes_s_mean"));
        AssertSays("results/README.md", $"a mean of {newerS / MinuteS:0} min under V2, against {olderS / MinuteS:0} min under V1.5");
    }

    [Fact]
    public void The_README_quotes_the_published_scorecard()
    {
        var card = Table("scorecard.csv").ToDictionary(row => row["protocol"]);
        double Of(string version, string column) => Number(card[version][column]);
        string Share(string version, string column) => NumberText.RarePercent(Of(version, column));
        string WithoutPrimary(string version) => NumberText.Duration(Of(version, "unavailable_s_mean"));

        Assert.All(["v1_5_patched", "v2", "v2_recommended"], version => Assert.Equal(0, Of(version, "lost_writes")));
        Assert.Equal(["v1_5_patched", "v2_recommended"], card.Keys.Where(version => Of(version, "safe") == 1));
        Assert.Equal(0, Of("v2", "not_recovered"));
        Assert.Equal(Share("v2", "no_rebuild_restart"), Share("v1_5_patched", "no_rebuild_restart"));
        Assert.Equal(Share("v2", "no_rebuild"), Share("v1_5_patched", "no_rebuild"));
        FormattableString[] sentences =
        [
            $"V1.5 loses writes in {Share("v1_5", "lost_writes")} of the scenarios, and V2 in none",
            $"rises from {WithoutPrimary("v1_5")} to {WithoutPrimary("v2")}",
            $"never recovers in {Share("v1_5", "not_recovered")} of the scenarios under V1.5",
            $"in {Share("v1_5_patched", "not_recovered")} under V1.5 patched, and in none under V2",
            $"V2's share is {Share("v2", "not_recovered_shared")}",
            $"no rebuild in {Share("v2", "no_rebuild")} of the scenarios, and V1.5 in {Share("v1_5", "no_rebuild")}",
            $"none in {Share("v2", "no_rebuild_restart")} of the scenarios, and V1.5 in {Share("v1_5", "no_rebuild_restart")}",
        ];
        Assert.All(sentences, sentence => AssertSays("README.md", sentence));
    }

    [Fact]
    public void The_published_curves_have_their_points_in_a_file()
    {
        var points = Table("v2-chart-points.csv");
        string LateAt(string chart, string line) => NumberText.Percent(Number(points.Single(point =>
            (point["chart"], point["measure"], point["line"]) == (chart, "late", line))["value"]));

        string[] labels =
        [
            $"the rule: {LateAt("retention_bytes", "auto")}", $"best: {LateAt("retention_bytes", "22GiB")}",
            $"without: {LateAt("no_progress_rounds", "none")}",
        ];
        var deck = string.Concat(ReviewTests.PagesOf(File.ReadAllBytes(Golden.PathOf($"{Folder}/review.pdf"))));
        MessageAssert.Names(deck, Array.ConvertAll(labels, ReviewTests.Packed));
    }

    private static void AssertSays(string page, FormattableString text) =>
        MessageAssert.Names(Regex.Replace(Golden.Read(page), @"\s+", " "), FormattableString.Invariant(text).Replace('\u00a0', ' '));

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static List<Dictionary<string, string>> Table(string name)
    {
        string[][] lines = [.. File.ReadLines(Golden.PathOf($"{Folder}/{name}")).Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(line => lines[0].Zip(line).ToDictionary(field => field.First, field => field.Second))];
    }
}
