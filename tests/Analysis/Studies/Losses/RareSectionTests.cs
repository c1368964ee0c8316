using WalSweep.Questions.Alternatives;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A sweep keeps the numbers of its failed scenarios, even if it does not store their rows.</summary>
public sealed class RareSectionTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Nightly]
    public void A_sweep_that_stores_few_rows_lists_what_all_its_rows_show()
    {
        string[] sweep =
        [
            "run", "failover", "--count", "3000", "--protocols", "v1,v1_5,v2", "--set", "weather.disk_loss_probability=0.5", "--no-report",
        ];
        TestCli.Expect(ExitCode.Done, [.. sweep, "--set", """rows={"every":100}""", "--out", _folder["few"]]);
        TestCli.Expect(ExitCode.Done, [.. sweep, "--set", "rows=all", "--out", _folder["all"]]);
        var lines = StoredRows.OfCsv(TestCli.Expect(ExitCode.Done, "analyze", _folder["few"], "--table", "rare", "--format", "csv").Output);
        var rows = StoredRows.Of(_folder["all"]).ToLookup(row => (row["protocol"], row["durability"]));
        Assert.Equal(5, lines.Where(line => line["count"] != "0").DistinctBy(line => line["failure"]).Count());
        Assert.Equal(5 * rows.Count, lines.Count);
        foreach (var line in lines)
        {
            var trials = rows[(line["protocol"], line["mode"])].ToList();
            var failed = trials.FindAll(row => SizeOf(line["failure"], row) is not null);
            Assert.Equal((failed.Count, trials.Count), (line.Number("count"), line.Number("trials")));
            Assert.Equal(
                failed.Select(row => row["scenario"]).Concat(["", "", ""]).Take(3),
                [line["scenario"], line["second_scenario"], line["third_scenario"]]);
            Assert.Equal(failed.MaxBy(row => SizeOf(line["failure"], row))?["scenario"] ?? "", line["worst_scenario"]);
        }
    }

    [Fact]
    [Heavy]
    public void The_finding_names_a_rare_failure_and_each_command_replays_one()
    {
        TestCli.Expect(
            ExitCode.Done, "run", "boundaries", "--count", "3000", "--protocols", "v1_5,v2", "--set", "rebuild_tail=held",
            "--set", "sampling=random", "--out", _folder["out"], "--no-slides");
        var findings = FindingsIn(_folder["out"]);
        var section = RareSection.Of(findings);
        var finding = section.Paragraphs[0].Replace('\u00a0', ' ');
        Assert.Equal("V2 was left without a primary in 1 of every 3,000 scenarios where the primary failed too.", finding);
        Assert.Contains(section.Tables[0].Rows, row => row.Cells[^1].Text == "1\u00a0in\u00a03,000");
        var rates = section.Tables[0].Rows.SelectMany(row => row.Cells.Skip(1));
        Assert.All(rates, cell => Assert.Equal(cell.Text != "none", cell.IsBroken));
        Assert.InRange(section.Commands.Count, 5, 20);
        foreach (var (purpose, line) in section.Commands)
        {
            var words = line.Split(' ').Skip(1)
                .Select(word => word.Replace(findings.Commands.Folder, _folder["out"], StringComparison.Ordinal));
            var expected = purpose.Split(' ')[1] switch
            {
                "lost" => @"\nlost_entries +[1-9]",
                "brought" => @"\nleaked_entries +[1-9]",
                "had" => @"\nexposed_s +(?!0\b)\d",
                "was" => @"\nended +unavailable",
                _ => @"\nended +(?!completed)\w",
            };
            Assert.Matches(expected, TestCli.Expect(ExitCode.Done, [.. words]).Output);
        }
    }

    /// <summary>Both replicas drop out briefly and often, during bursts of writes.</summary>
    [Fact]
    [Nightly]
    public void Too_few_copies_under_V2_become_the_finding_and_its_choices_cure_them()
    {
        const int Scenarios = 30_000;
        string[] changes =
        [
            """protocols=["v1_5","v2"]""", """weather.outage={"log_uniform":["100ms","1min"]}""", "weather.outages=16",
            "weather.correlated_probability=1", "weather.burst_probability=1", $"count={Scenarios}", "sampling=random",
            "parameters.reservation_ttl=5min", "parameters.max_rounds=32", "parameters.lease_renewal=assumed",
        ];
        var set = changes.Select(change => change.Split('=')).Select(parts => new ConfigChange("--set", parts[0], parts[1]));
        var config = ConfigReader.LoadChanged(ShippedConfigs.PathOf("boundaries"), [.. set]);
        var sweep = new SimulatedFindings(config, Scenarios);
        var rare = new RareFailures(sweep.Findings.WithSafetyTest());
        var exposed = sweep.Trials.Count(trial => trial.Version == ProtocolVersion.V2 && trial.Outcome.ExposedS > 0);
        var featured = rare.Featured!;
        Assert.Equal((RareFailure.TooFewCopies, false, exposed), (featured.Failure, featured.IsInTest, featured.Cases.Count));

        // The bars are of another, smaller sample, so each count names its own.
        var section = LossSection.Of(sweep.Findings.WithSafety());
        MessageAssert.Names(section.Heading, "of 16,384 failovers");
        var remarks = string.Join(' ', section.Remarks);
        MessageAssert.Names(remarks, $"Without a failover, V2 had too few durable copies in {exposed} of 30,000 scenarios");

        RareRetries Retry(ProtocolVersion variant) => TriedChoices.RetryRareCases(sweep.Findings, ProtocolVersion.V2, variant, default);
        var unchanged = Retry(ProtocolVersion.V2);
        Change[] choices = [RecommendedChanges.Stream, RecommendedChanges.Beside, RecommendedChanges.Establish];
        var chosen = Retry(Design.Of(ProtocolVersion.V2).With(choices).AsVariant());
        Assert.Equal((unchanged.Tried, 0), (unchanged.Failed, chosen.Failed));
    }

    [Fact]
    [Heavy]
    public void A_folder_of_Release_8_says_that_it_lacks_these_counts()
    {
        StoredFolder.Copy("release-8/boundaries", _folder["out"]);
        var section = RareSection.Of(FindingsIn(_folder["out"]));
        MessageAssert.Names(section.Paragraphs[^1], "earlier release", "lacks the counts of rare failures");
        Assert.DoesNotContain(section.Tables, table => table.IsFileOnly);
    }

    [Theory]
    [InlineData(500, 500, 500)]
    [InlineData(20_000_000, 20_000_000, 20_000)]
    [InlineData(250_000_000, 250_000_000, 250_000)]
    [InlineData(3_000_000_000, 50_000_000, 50_000)]
    [InlineData(SweepConfig.MaxCount, SweepConfig.MaxCount, 1_000_000_000)]
    public void A_comparisons_safety_test_takes_one_in_a_thousand_of_the_finished_scenarios(long count, long finished, int tested) =>
        Assert.Equal(tested, ValueComparison.TestSizeFor(SmallSweep.Config(count), finished));

    [Fact]
    public void A_long_sweep_runs_its_larger_safety_test_and_plans_the_time_for_it()
    {
        var night = SmallSweep.Config(3_300_000).With([ProtocolVersion.V2]);
        var test = new Lab(default).Get(new SafetyTestStudy(night))!;
        Assert.Equal(32_768, test.CountsOf(ProtocolVersion.V2, night.Durability.Modes).Scenarios);

        double PlannedS(long count) => SweepReport.EstimateS(night.EndingAt(count), trialsPerS: 100_000, threads: 2);
        Assert.InRange(PlannedS(30_000_000) - PlannedS(1_000_000), 100, 200);
    }

    /// <summary>Null if the row does not have the failure.</summary>
    private static double? SizeOf(string failure, Row row)
    {
        double? IfPositive(string column) => row.Number(column) > 0 ? row.Number(column) : null;
        return failure switch
        {
            "lost_writes" => IfPositive("lost_entries"),
            "returned_writes" => IfPositive("leaked_entries"),
            "too_few_copies" => IfPositive("exposed_s"),
            "no_primary" => row["ended"] == "unavailable" ? row.Number("unavailable_s") : null,
            _ => row["ended"] == "completed" ? null : row.Number("blocked_s") + row.Number("unavailable_s"),
        };
    }

    internal static SweepFindings FindingsIn(string folder)
    {
        var layout = new ResultsLayout(folder);
        var (sweep, counted) = StoredSweep.Count(layout, new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default);
        return new SweepReport(sweep.Config, counted.Scenarios, counted.Counts, Lab.OfReport(layout, default)).Findings;
    }
}
