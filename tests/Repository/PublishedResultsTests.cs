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

    /// <summary>The page's command names the settings in which the published sweep differs from the shipped config.</summary>
    private static string[] Settings =>
        [.. Regex.Matches(Golden.Read("results/README.md").Split("## The large sweep")[1], @"(?<=--set )\S+").Select(set => set.Value)];

    [Fact]
    public void Published_results_use_their_config_and_the_current_model_version()
    {
        var published = SweepFolder.ReadLocked(new ResultsLayout(Golden.PathOf(Folder)))!;
        var changes = Settings.Select(setting => setting.Split('=')).Select(setting => new ConfigChange("--set", setting[0], setting[1]));
        var shipped = ConfigReader.LoadChanged(Golden.PathOf(Config), [.. changes]);
        Assert.True(ConfigLock.Digest(published) == ConfigLock.Digest(shipped), $"{Config} has changed. {Outdated}");
        Assert.True(published.ModelVersion == Simulation.ModelVersion, $"The model version has changed. {Outdated}");
        Assert.All(Table("summary.csv"), row => Assert.Equal("250000000", row["trials"]));
    }

    [Fact]
    public void The_first_published_scenarios_still_give_the_same_outcomes()
    {
        using var folder = new TemporaryFolder();
        var options = Settings.SelectMany(setting => new[] { "--set", setting });
        TestCli.Expect(ExitCode.Done, ["run", Golden.PathOf(Config), .. options, "--count", "2000", "--out", folder.Path, "--no-report"]);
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
        void AssertSays(string page, FormattableString text) =>
            MessageAssert.Names(Golden.Read(page), FormattableString.Invariant(text).Replace('\u00a0', ' '));

        var (olderS, newerS) = (InSafetyTest("v1_5", "unavailable_s_mean"), InSafetyTest("v2", "unavailable_s_mean"));
        AssertSays("results/README.md", $"a mean of {newerS / MinuteS:0} min, against V1.5's {olderS:0} s");
        (olderS, newerS) = (InSafetyTest("v1_5", "without_writes_s_mean"), InSafetyTest("v2", "without_writes_s_mean"));
        AssertSays("results/README.md", $"Writes stop for {newerS / MinuteS:0} min, against {olderS / MinuteS:0} min");
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static List<Dictionary<string, string>> Table(string name)
    {
        string[][] lines = [.. File.ReadLines(Golden.PathOf($"{Folder}/{name}")).Select(line => line.Split(','))];
        return [.. lines.Skip(1).Select(line => lines[0].Zip(line).ToDictionary(field => field.First, field => field.Second))];
    }
}
