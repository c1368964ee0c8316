namespace WalSweep.Tests.Analysis.Studies;

/// <summary>What the steps, the choices and the rare failures say about a primary that fails.</summary>
public sealed class FailingPrimaryTests
{
    private const int _scenarios = 600;

    [Fact]
    public void The_write_pause_is_the_median_of_the_scenarios_that_have_a_failover()
    {
        const string OneInTen = """{ "choice": { "values": [0, 1], "weights": [9, 1] } }""";
        var config = Load("regions", new ConfigChange("--set", "weather.primary_losses", OneInTen));
        var failovers = Trials(config).FindAll(trial => trial.LosesPrimary);
        var pausesS = failovers.Select(trial => trial.Outcome.BlockedS + trial.Outcome.UnavailableS).Order().ToList();
        var chart = ChartOf(config);
        var result = chart.Table.Rows[^1].Results.InFailovers;

        Assert.Equal(1, result[Measure.WritePause] / pausesS[(pausesS.Count - 1) / 2], LogHistogram.RelativeError);
        Assert.Equal(failovers.Count, result.TotalOf(Measure.NeverResumes).Trials);
        MessageAssert.Names(chart.Caption, "Only scenarios with a failover");
    }

    [Fact]
    public void The_steps_name_the_safety_test_and_show_the_share_whose_writes_never_resume()
    {
        var config = Load("boundaries", new("--set", "parameters.horizon", "100d"), new("--set", "parameters.rebuild_tail", "held"));
        var chart = ChartOf(config);
        var outcomes = Trials(SafetyTestConfig.Of(config)).Select(trial => trial.Outcome);
        var stopped = outcomes.Count(outcome => outcome.BlockedS + outcome.UnavailableS > 99 * 86_400);

        Assert.True(stopped > 0);
        Assert.Equal(stopped, chart.Table.Rows[^1].Results.InFailovers.TotalOf(Measure.NeverResumes).Count);
        Assert.Equal([Measure.WritePause, Measure.NeverResumes], chart.Columns[4..].Select(column => column.Measure));
        MessageAssert.Names(chart.Caption, "the primary fails soon after a replica");
    }

    [Fact]
    public void Too_few_copies_beside_dead_disks_are_only_in_the_file()
    {
        var findings = new SimulatedFindings(Load("boundaries"), _scenarios).Findings.WithSafetyTest();
        var trials = Trials(findings.SafetyTest!.Config);
        static (long, long) Counted(List<Trial> some) => (some.Count(trial => trial.Outcome.ExposedS > 0), some.Count);
        static (long, long) Listed(List<FailureLine> lines) =>
            lines.Where(line => line is { IsInTest: true, Failure: RareFailure.TooFewCopies })
                .Select(line => (line.Cases.Count, line.Scenarios)).Single();

        var rare = new RareFailures(findings);
        Assert.DoesNotContain(rare.Lines, line => line is { IsInTest: true, Failure: RareFailure.TooFewCopies });
        Assert.Equal(Counted(trials), Listed(rare.LinesOf(findings.Versions, findings.Config.Durability.Modes)));
    }

    [Fact]
    [Heavy]
    public void A_new_primary_that_waits_for_replicas_makes_reads_wait()
    {
        var findings = new SimulatedFindings(Load("boundaries"), _scenarios).Findings.WithChoices();
        var rows = ChangeSection.Of(findings)!.Tables[0].Rows;
        var established = findings.NextStep!.OfDeadDisks.After;
        var (readsS, writesS) = (established[Measure.ReadPause], established[Measure.WritePause]);
        MessageAssert.Has($"→ {Measure.ReadPause.Text(readsS)}. The mean time without a primary rises", rows[^1].Cells[2].Text);
        Assert.InRange(readsS, 0, writesS);
        MessageAssert.InOrder(rows[^1].Cells[2].Text, "Reads wait longer if the primary fails soon after a replica", "median");
    }

    private static SweepConfig Load(string name, params ConfigChange[] changes) =>
        ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [new("--count", "count", $"{_scenarios}"), .. changes])
            .With([ProtocolVersion.V2]);

    private static StepChart ChartOf(SweepConfig config) => new(Studied.StepsOf(config), Headline: null);

    private static List<Trial> Trials(SweepConfig config)
    {
        var trials = new VersionTrials(config, ProtocolVersion.V2, default);
        Trial Run(int scenario) => new(trials.Run(scenario).Result, trials.Drawn.Weather.PrimaryLosses > 0, trials.LosesDisk);
        return [.. Enumerable.Range(0, _scenarios).Select(Run)];
    }

    private sealed record Trial(Outcome Outcome, bool LosesPrimary, bool LosesDisk);
}
