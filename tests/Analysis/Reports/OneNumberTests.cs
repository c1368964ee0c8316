using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Slides.ReviewTests;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>A quantity has one value for each design and set of scenarios: in the terminal, the page, the deck and the files.</summary>
public sealed class OneNumberTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>With the smaller count, the first scenarios are the whole sweep.</summary>
    [Theory]
    [Heavy]
    [InlineData(3_000, "3,000")]
    [InlineData(24_000, "20,000")]
    public void Every_output_has_the_values_of_the_files(int count, string first)
    {
        var terminal = Run("boundaries", "--count", $"{count}", "--protocols", "v1_5,v2,v2_recommended");
        var page = Packed(WebUtility.HtmlDecode(Regex.Replace(File.ReadAllText(_folder["out/report/index.html"]), "<[^>]*>", "")));
        string[] pageAndDeck = [page, string.Concat(PagesOf(File.ReadAllBytes(_folder["out/report/review.pdf"])))];
        string[] versions = ["v1_5", "v2", "v2_recommended"];

        // The whole sweep.
        void AssertRow(string heading, Func<string, string> cellOf) =>
            AssertIn([terminal, .. pageAndDeck], heading + string.Concat(versions.Select(cellOf)));
        double Share(string version, string column) => Of("summary", version).Number(column) / count;
        AssertRow("Does recovery complete?", version => NumberText.Percent(1 - Share(version, "not_recovered")));
        AssertRow("Catch-up instead of a rebuild?", version => NumberText.Percent(Share(version, "caught_up")));

        // The safety test.
        var tested = Of("safety-test", "v1_5");
        Assert.Equal(tested.Number("loss_share"), Step("v1_5", "test_losses"));
        AssertIn([terminal, .. pageAndDeck], $"lost if the primary fails too {Measure.Lost.Text(tested.Number("loss_share"))}");
        AssertIn(pageAndDeck, $"V1.5 loses writes in {Measure.Lost.Text(tested.Number("loss_share"))} of {first} scenarios");
        AssertIn(pageAndDeck, $"V2 cuts lost writes* from {Measure.Lost.Text(tested.Number("loss_share"))} to none");

        // The first scenarios: the table of choices repeats the steps.
        AssertIn(pageAndDeck, $"Not recovered {NumberText.Percent(Step("v2", "not_recovered"))} → 0 %");
        AssertIn(pageAndDeck, $"The first {first} scenarios. We assume");
        var mean = Regex.Match(page, @"Withstreaming:meanrecoverytime[^→]*→([\d.]+min)").Groups[1].Value;
        AssertIn(pageAndDeck, $"{NumberText.Percent(Step("v2_recommended", "caught_up"))} none {mean}");
        Assert.Equal(Step("v2_recommended", "recovery_s_mean") / 60, double.Parse(mean[..^3], CultureInfo.InvariantCulture), 0.01);
        if (count < WorkBudget.Scenarios)
        {
            Assert.All(versions, version => Assert.Equal(Share(version, "not_recovered"), Step(version, "not_recovered")));
        }

        // The price of a shared link is that of a sweep of V2 recommended.
        ConfigChange[] shared = [new("--set", "parameters.rebuild_tail", "shared")];
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("boundaries"), shared).With([ProtocolVersion.V2Recommended]);
        var trials = new SimulatedFindings(config, Math.Min(count, WorkBudget.Scenarios)).Trials;
        var stranded = trials.Average(trial => trial.Outcome.Ended == Ending.Completed ? 0 : 1);
        AssertIn([page], $"the copy's link: not recovered 0 % → {NumberText.Percent(stranded)}");
    }

    /// <summary>It takes about 34 s, and every other design over two minutes.</summary>
    [Fact]
    [Heavy]
    public void A_design_that_the_sweep_lacks_has_one_recovery_time()
    {
        var terminal = Run("regions", "--count", "30000");
        var pages = PagesOf(File.ReadAllBytes(_folder["out/report/review.pdf"]));
        var withMeans = pages.Append(terminal).Where(text => text.Contains("mean", StringComparison.OrdinalIgnoreCase))
            .Where(text => !text.Contains(Packed("that its limit affects"), StringComparison.Ordinal));
        var times = withMeans.SelectMany(text => Regex.Matches(text, @"(?<![\d.])3[2-5](\.\d)?s")).Select(time => time.Value).ToList();

        // In the terminal, and on the slides of the answer, the steps and the choices.
        Assert.Equal(5, times.Count);
        Assert.Single(times.Distinct());
        AssertIn([pages[0]], "V2 recommended ran the first 20,000 scenarios.");
    }

    /// <summary>The advised retention is none of the listed ones.</summary>
    [Fact]
    [Heavy]
    public void Every_output_advises_the_same_retention()
    {
        var terminal = Run("regions", "--count", "2000", "--no-slides");
        var retention = Assert.Single(Advised()).Split('=')[1];

        Assert.Equal("raise", Table("limits").Single(limit => limit["limit"] == "retention_bytes")["advice"]);
        AssertIn([terminal, Page()], $"the retention to {retention}");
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
