using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Slides.ReviewTests;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A quantity has one value for each design and set of scenarios: in the terminal, the page, the deck and the files.</summary>
public sealed class OneNumberTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>With the smaller count, the first scenarios are the whole sweep.</summary>
    [Theory]
    [Heavy]
    [Sampled]
    [InlineData(3_000, "3,000")]
    [NightlyData(17_000, "16,384")]
    public void Every_output_has_the_values_of_the_files(int count, string first)
    {
        var terminal = Run("boundaries", "--count", $"{count}", "--protocols", "v1_5,v2,v2_recommended");
        var page = Packed(WebUtility.HtmlDecode(Regex.Replace(File.ReadAllText(_folder["out/report/index.html"]), "<[^>]*>", "")));
        var slides = PagesOf(File.ReadAllBytes(_folder["out/report/review.pdf"]));
        string[] versions = ["v1_5", "v2", "v2_recommended"];

        // The five measures agree with the table and the steps, and with the totals if the sample is the whole sweep.
        double Stranded(string version) => Of("deciding", version).Number("not_recovered");
        string Cells(Func<string, double> shareOf) => string.Concat(versions.Select(shareOf).Select(NumberText.Percent));
        AssertIn([page], "Does recovery complete?" + Cells(version => 1 - Stranded(version)));
        AssertIn([page], "Catch-up in the first recovery?" + Cells(version => Step(version, "caught_up")));
        Assert.All(versions, version => Assert.Equal(Stranded(version), Step(version, "not_recovered")));
        var isWholeSweep = count <= ReportSample.Usual;
        Assert.Equal(isWholeSweep, Of("summary", "v1_5").Number("not_recovered") / count == Stranded("v1_5"));
        Assert.Equal(!isWholeSweep, page.Contains(Packed("These are the totals of the whole sweep"), StringComparison.Ordinal));
        foreach (var row in Table("deciding")
            .Where(row => row["advised"] == "true" || (row["change"] == "" && versions.Contains(row["protocol"]))))
        {
            var shares = Measure.NoRebuild.Format(row.Number("no_rebuild"))
                + Measure.NotRecovered.Format(row.Number("not_recovered"));
            AssertIn([terminal, page], shares + Measure.WriteStall.Format(row.Number("no_writes_over_a_minute")));
        }

        // The questions and the scorecard have the same shares.
        var stranded = NumberText.RarePercent(Stranded("v1_5"));
        var questions = slides.Single(slide => slide.Contains(Packed("committed lineage"), StringComparison.Ordinal));
        AssertIn([questions], stranded);
        Assert.All(versions, version =>
            Assert.Equal(Of("deciding", version).Number("no_rebuild"), Of("scorecard", version).Number("no_rebuild"), tolerance: 1e-12));
        foreach (var version in versions[..2])
        {
            Assert.Equal(Step(version, "caught_up"), Of("questions", version).Number("caught_up"), tolerance: 1e-12);
            Assert.Equal(Step(version, "rebuilt_by_accident"), Of("questions", version).Number("rebuilt_by_accident"));
        }

        // The safety test.
        var lost = Of("safety-test", "v1_5").Number("loss_share");
        Assert.Equal(lost, Step("v1_5", "test_losses"));
        Assert.Equal(lost, Of("scorecard", "v1_5").Number("lost_writes"));
        Assert.Equal(Step("v2", "test_unavailable_s_mean"), Of("scorecard", "v2").Number("unavailable_s_mean"));
        Assert.Equal(lost, Of("losses", "v1_5").Number("lost_writes"));
        AssertIn([questions, slides[slides.IndexOf(questions) + 1]], Measure.Lost.Format(lost));
        AssertIn([page], $"lost if the primary fails too{Measure.Lost.Text(lost)}");

        // The first scenarios: the table of changes ends where the steps do.
        AssertIn([page], $"The first {first} scenarios. We assume");
        AssertIn([page], $"→ {Measure.CompletedRecovery.Text(Step("v2_recommended", "recovered_s_mean"))}");
    }

    [Fact]
    [Nightly]
    public void Lost_writes_have_the_share_of_the_table_if_the_sweep_has_failovers()
    {
        var terminal = Run("failover", "--count", "17000", "--protocols", "v1_5", "--set", "durability=sync_quorum", "--no-slides");
        var lost = Measure.Lost.Format(Of("deciding", "v1_5").Number("losses"));
        AssertIn([terminal], $"and loses writes in {lost}");
        AssertIn([Page()], "of 16,384");
    }

    [Fact]
    [Heavy]
    public void Every_output_advises_the_same_retention()
    {
        var terminal = Run("my-cluster", "--count", "2000", "--no-slides");
        var retention = Assert.Single(Advised()).Split('=')[1];

        Assert.Equal("raise", Table("limits").Single(limit => limit["limit"] == "retention_bytes")["advice"]);
        AssertIn([terminal, Page()], $"retention_bytes={retention}");
        AssertIn([Page()], $"A retention of {retention} is enough");
        AssertIn([Page()], $"beyond {retention} of missed WAL");
    }

    private List<string> Advised() =>
        [.. JsonNode.Parse(File.ReadAllText(_folder["out/report/verdict.json"]))!["advised"]!.AsArray().GetValues<string>()];

    private string Page() => Packed(WebUtility.HtmlDecode(File.ReadAllText(_folder["out/report/index.html"])));

    private static void AssertIn(string[] outputs, string text) =>
        Assert.All(outputs, output => Assert.Contains(Packed(text), output, StringComparison.Ordinal));

    private string Run(params string[] arguments) =>
        Packed(TestCli.Expect(ExitCode.Done, ["run", .. arguments, "--out", _folder["out"]]).Output);

    private List<Row> Table(string name) => StoredRows.OfCsv(File.ReadAllText(_folder[$"out/report/{name}.csv"]));

    private Row Of(string table, string version) => Table(table).First(row => row["protocol"] == version);

    private double Step(string version, string measure) =>
        Table("steps").Single(row => row["protocol"] == version && row["measure"] == measure).Number("value");
}
