using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Every experiment of a report uses the same first scenarios.</summary>
public sealed class OneSampleTests
{
    [Theory]
    [InlineData(300, 300)]
    [InlineData(16_383, 16_383)]
    [InlineData(200_000, 16_384)]
    [InlineData(3_276_799, 16_384)]
    [InlineData(3_276_800, 32_768)]
    [InlineData(20_000_000, 131_072)]
    [InlineData(SweepConfig.MaxCount, 262_144)]
    public void The_sample_is_a_hundredth_of_a_long_sweep_and_a_power_of_two(long swept, int scenarios) =>
        Assert.Equal(scenarios, new DecidingRows(Configs.With("\"seed\": 1").EndingAt(swept), new(default)).Scenarios.Count);

    [Fact]
    [Nightly]
    public void All_studies_have_that_sample_and_one_design_has_one_result()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/boundaries.json")).EndingAt(17_000);
        var findings = TestReport.Of(config, config.Count, new SimulatedFindings(config, (int)config.Count).Findings.Counts).Findings;
        var (table, steps) = (findings.Deciding!, findings.Get(new StepStudy(findings))!.Table);
        var curves = Array.ConvertAll(CurveLab.Limits, limit => findings.CurveOf(limit)!);
        long[] sizes =
        [
            .. table.Rows.Select(row => row.Result.Scenarios), .. curves.Select(curve => curve.Scenarios),
            .. steps.Rows.SelectMany(row => new long[] { row.Results.AsSwept.Scenarios, row.Results.InFailovers.Scenarios }),
            .. findings.LimitEffects.Select(effect => effect.Studied), findings.SafetyTest!.Config.Count,
            findings.Progress!.WithDeadDisk!.Scenarios, findings.RegionMap!.Sample!.Scenarios,
        ];
        Assert.Equal([16_384], sizes.Distinct());

        Assert.Same(table.ResultOf(ProtocolVersion.V15), steps.Start.Results.AsSwept);
        Assert.Same(table.ResultOf(ProtocolVersion.V2Recommended), findings.Choices!.Results.AsSwept);
        var advice = table.Advice!;
        foreach (var measure in LimitCurve.Measures.Intersect(Measure.OfReport))
        {
            Assert.All(curves, curve => Assert.Equal(advice.Result.TextOf(measure), curve.In(advice.Changes).Result.TextOf(measure)));
        }
    }

    /// <summary>Only outages of over a minute stall writes here. They are about one in 200, and the small sample has none.</summary>
    [Fact]
    public void None_in_the_sample_does_not_hide_a_failure_that_the_sweep_found()
    {
        var config = Configs.With("""
            "protocols": ["v2"], "durability": "sync_all", "weather": { "outage": { "uniform": ["1s", "60.5s"] } }
            """).EndingAt(2048);
        var swept = new SimulatedFindings(config, 2048).Findings;
        var stalled = VersionMeasure.Of(swept, Measure.WriteStall, ProtocolVersion.V2).Value;
        var row = new DecidingRows(config.EndingAt(2), new(default)).Simulate(ProtocolVersion.V2, RowRole.AsConfigured);
        Assert.Equal((true, 0), (stalled > 0, row.Result[Measure.WriteStall]));

        var sampled = swept.WithSafetyTest();
        var table = new DecidingStudy(sampled).WithCounts(new(new ScenarioSet(config, 2), [row], ProtocolVersion.V2));
        var section = DecidingSection.Of(sampled.Given<DecidingStudy>(table));
        var cells = section.Tables[0].Columns.Zip(section.Tables[0].Rows[0].Cells).ToDictionary(one => one.First.Name, one => one.Second);
        Assert.Equal($"{Measure.WriteStall.Text(stalled)}†", cells[Measure.WriteStall.Name].Text);
        Assert.Equal("none", cells[Measure.NotRecovered.Name].Text);
        Assert.Equal(Measure.WriteStall.Name, cells["of_whole_sweep"].Value);
        Assert.StartsWith("† marks the whole sweep's share", Assert.Single(section.Remarks), StringComparison.Ordinal);
        var remark = $"Too rare for this sample, but found in the whole sweep: V2, write stall {Measure.WriteStall.Text(stalled)}.";
        Assert.Contains(remark, OutcomeSection.Of(sampled.Given<DecidingStudy>(table))!.Remarks);
        Assert.Equal(stalled, Harm.In(sampled.Given<DecidingStudy>(table))[2].ShareOf(ProtocolVersion.V2));
    }

    [Fact]
    public void The_scorecard_shows_returned_writes_that_only_the_sweep_has()
    {
        var version = ProtocolVersion.V15;
        var config = ConfigReader.Load(Golden.PathOf("configs/failover.json")).EndingAt(512);
        var swept = new SimulatedFindings(config, 512).Findings.WithSafetyTest();
        var returned = VersionMeasure.Of(swept, Measure.Leaked, version).Value;
        var sample = new DecidingRows(config.EndingAt(2), new(default));
        var rows = swept.Versions.ConvertAll(one => sample.Simulate(one, RowRole.AsConfigured));
        var table = new DecidingStudy(swept).WithCounts(new(new ScenarioSet(config, 2), rows, ProtocolVersion.V2));
        Assert.Equal((true, 0), (returned > 0, table.ResultOf(version)![Measure.Leaked]));

        var scorecard = new Scorecard(swept.Given<DecidingStudy>(table));
        var score = scorecard.Rows.Single(row => row.Measure == Measure.Leaked).Of(version);
        Assert.Equal((returned, true), (score.Value, score.IsOfWholeSweep));
    }

    /// <summary>The timer rebuilds after 5.5 % of the outages. That is a clear gain, although a few scenarios often show less.</summary>
    [Fact]
    public void A_search_keeps_a_change_that_only_just_fails_on_the_first_scenarios()
    {
        var wasInDoubt = false;
        for (var seed = 1; seed <= 8; seed++)
        {
            var config = Configs.With($$"""
                "seed": {{seed}}, "sampling": "random", "protocols": ["v1_5"],
                "parameters": { "retention_time": "60s", "retention_bytes": "4GiB" },
                "weather": { "outage": { "choice": { "values": ["20s", "100s"], "weights": [945, 55] } } }
                """).EndingAt(16_384);
            var trials = new SearchTrials(new(config, ProtocolVersion.V15), new(config, 16_384), glanced: 1024, new(default));
            List<Change> lifted = [new SettingChange(VolumeParameters.RetentionTime, double.PositiveInfinity)];
            static bool GainsFivePoints(RowPair pair) => pair.Than[Measure.NoRebuild] - pair.Row[Measure.NoRebuild] >= 0.05;

            wasInDoubt |= !GainsFivePoints(trials.Glance(lifted, []));
            Assert.True(trials.Holds(lifted, [], GainsFivePoints), $"seed {seed}");
        }

        Assert.True(wasInDoubt);
    }
}
