using System.Text.RegularExpressions;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>What people see does not depend on the horizon, as long as it cuts off no recovery.</summary>
public sealed class TwoHorizonsTests : IDisposable
{
    private const int _scenarios = 400;
    private const string _short = "2d", _long = "60d";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Each_mean_leaves_out_the_trials_that_grow_with_the_horizon(int primaryLosses)
    {
        List<Measure> partial = [];
        Measure[] measures = [.. Measure.OfTrials, Measure.Sent];
        foreach (var version in ProtocolVersion.Generations)
        {
            ExperimentResult Run(string horizon) => new Lab(default)
                .Get(new Experiment(version, new(ConfigReader.Load(Write(horizon, primaryLosses)), _scenarios), measures).Paired());
            var (first, second) = (Run(_short), Run(_long));
            Assert.All(measures, measure => Assert.Equal(first.TotalOf(measure), second.TotalOf(measure)));
            partial.AddRange(measures.Where(second.Omits));
        }

        Assert.All([Measure.Blocked, Measure.WithoutWrites, Measure.Sent], measure => Assert.Contains(measure, partial));
    }

    [Fact]
    [Heavy]
    public void A_report_shows_the_same() => AssertSame(horizon => ShownInReport(Write(horizon, primaryLosses: 0)));

    [Fact]
    [Nightly]
    public void A_report_on_failovers_shows_the_same() => AssertSame(horizon => ShownInReport(Write(horizon, primaryLosses: 1)));

    [Fact]
    [Nightly]
    public void Rules_prints_the_same() =>
        AssertSame(horizon => Printed("rules", Write(horizon, primaryLosses: 0), "--faults", "3"));

    private static void AssertSame(Func<string, List<string>> textsAt)
    {
        var (first, second) = (textsAt(_short), textsAt(_long));
        Assert.True(first.SequenceEqual(second), string.Join('\n', [.. first.Except(second), "but then", .. second.Except(first)]));
    }

    private static List<string> ShownInReport(string path)
    {
        var config = ConfigReader.Load(path);
        var report = TestReport.Of(config, _scenarios, new SimulatedFindings(config, _scenarios).Findings.Counts);

        var verdict = report.Answer().Json();
        List<string> texts = [.. new TerminalAnswer(report.Answer(), 300, isTerminal: false).Lines(), verdict.ToJsonString()];
        string[] story =
            [ExampleSection.Id, RegionSection.Id, StepSection.Id, PromiseSection.Id, LimitSection.Id, ChangeSection.Id, RareSection.Id];
        foreach (var section in report.Page().Sections.Where(section => story.Contains(section.Id)))
        {
            var figures = section.Figures;
            var rows = section.Tables.Where(table => table.IsOfPageOnly).SelectMany(table => table.Rows);
            texts.AddRange([.. section.Paragraphs, .. section.Remarks]);
            texts.AddRange(figures.Select(figure => $"{figure.Wide.Title} {figure.Wide.Picture.Description}"));
            texts.AddRange(rows.Select(row => string.Join(" | ", row.Cells.Select(cell => cell.Text))));
        }

        var slides = ReviewTests.SlidesOf(report);
        return [.. texts, .. ReviewTests.PagesOf(Slide.ToPdf("", slides)).Select(page => Regex.Replace(page, "config[0-9a-f]{12}", ""))];
    }

    private static List<string> Printed(params string[] command) => [.. TestCli.Expect(ExitCode.Done, command).Output.Split('\n')];

    /// <summary>Writes can outrun the replay, a copy's WAL may not fit, and commits can depend on a stranded replica.</summary>
    private string Write(string horizon, int primaryLosses)
    {
        File.WriteAllText(_folder["endless.json"], $$"""
            {
              "name": "endless", "count": {{_scenarios}}, "protocols": ["v1_5", "v2"], "durability": "sync_quorum",
              "parameters": {
                "horizon": "{{horizon}}", "replicas": 2, "write_rate": { "choice": ["1k/s", "5k/s", "14k/s"] }, "catchup_rate": "10k/s",
                "retention_bytes": { "choice": ["64MiB", "1GiB"] }, "wal_capacity_bytes": "4GiB",
                "volume_bytes": { "log_uniform": ["1GiB", "200GiB"] }
              },
              "weather": { "outage": { "log_uniform": ["1s", "9min"] }, "correlated_probability": 0.3, "primary_losses": {{primaryLosses}} }
            }
            """);
        return _folder["endless.json"];
    }
}
