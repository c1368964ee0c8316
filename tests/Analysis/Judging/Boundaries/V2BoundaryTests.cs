using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>Each of V2's boundaries lies where arithmetic puts it, and its verdict says what the trials did.</summary>
[Heavy]
public sealed class V2BoundaryTests
{
    private const string LongOutages = """ "outage": { "log_uniform": ["1s", "5min"] } """;
    private const string ShortReservation = """ "retention_bytes": "8GiB", "reservation_ttl": "20s", "volume_bytes": "1GiB" """;
    private const string AnyLoad = """ "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [0.8, 2.5] } } """;

    /// <summary>At 1,000 writes a second and 200 MiB/s, a copy of 819 GiB takes 16 GiB of WAL.</summary>
    private const string AnyVolume = """ "volume_bytes": { "log_uniform": ["100GiB", "4TiB"] } """;

    /// <summary>The retention lasts for 16.384 s of writes, and the last probe before that comes 15.5 s into the outage.</summary>
    [Fact]
    public void No_version_catches_up_beyond_the_retention()
    {
        var verdict = Assert.Single(Sweep(""" "retention_bytes": "64MiB" """, LongOutages).Verdicts);
        Assert.Equal(BoundaryKind.Retention, verdict.Boundary.Kind);
        Assert.True(verdict.Boundary.Limit?.Interval.Contains(15.5 / 16.384), verdict.Effect);
        Assert.Matches("catches up .*9[25].% of the retention", verdict.Title);
        Assert.All(verdict.Versions, version => Assert.Equal(0, Beyond(verdict, version).Outcomes.CaughtUp));
        Assert.Matches(@"V2 catches up in 0.%.* \d+.% just inside", verdict.Effect);
    }

    /// <summary>
    /// Each round multiplies the backlog by the ratio, and 64 entries must be left after the last. An outage of 6 s and the
    /// wait for the next probe leave 6,500 entries. The WAL to replay after a copy is longer, so a rebuild fails too.
    /// </summary>
    [Theory]
    [InlineData(16)]
    [InlineData(32)]
    [InlineData(64)]
    public void V2_stops_recovering_where_its_rounds_run_out(int rounds)
    {
        var verdict = Assert.Single(Sweep($"{AnyLoad}, \"max_rounds\": {rounds}", """ "outage": "6s" """).Verdicts);
        Assert.Equal(BoundaryKind.ReplayRate, verdict.Boundary.Kind);
        Assert.Equal(Math.Pow(64.0 / 6500, 1.0 / rounds), verdict.Boundary.Limit!.Value.Value, tolerance: 0.025);
        Assert.Matches(@"0\.\d+ and 1, V2 fails to recover in \S+.%.*V1\.5: .*V2\.1: ", verdict.Costs[0]);
        Assert.Matches(@"outpace replay, V2 blocks writes for 0.s.*V1\.5: ", verdict.Gains[0]);
    }

    [Fact]
    public void A_replay_that_outlasts_its_reservation_ends_in_a_copy()
    {
        var findings = Sweep(ShortReservation, LongOutages);
        var verdict = Assert.Single(findings.Verdicts);
        Assert.Equal((BoundaryKind.ReservationTime, 1), (verdict.Boundary.Kind, verdict.Boundary.Limit?.Value));
        Assert.Equal(0, Beyond(verdict, verdict.Boundary.Main).Outcomes.CaughtUp);
        MessageAssert.InOrder(verdict.Costs[0], "reservation", "V2", "median recovery time", "V2.1");
    }

    /// <summary>V2 refuses a copy whose WAL exceeds the rebuild reservation, which is the device unless a config says otherwise.</summary>
    [Theory]
    [InlineData("auto", 1, "fills the device", "wal_capacity_bytes")]
    [NightlyData("8GiB", 0.5, "fills 50\u00a0% of the device", "rebuild_reservation_bytes")]
    [Sampled]
    public void V2_refuses_a_copy_whose_WAL_does_not_fit(string reservation, double limit, string words, string setting)
    {
        var findings = Sweep($"{AnyVolume}, \"rebuild_reservation_bytes\": \"{reservation}\"", """ "outage": "2h" """);
        var verdict = Assert.Single(findings.Verdicts);
        Assert.Equal((BoundaryKind.WalDevice, limit), (verdict.Boundary.Kind, verdict.Boundary.Limit?.Value));
        Assert.Contains(setting, findings.LimitStudy!.SettingChanges.Concat(findings.LimitStudy.Cure ?? [])
            .Select(change => change.Setting.Key));
        Assert.EndsWith(words, verdict.Title, StringComparison.Ordinal);
        MessageAssert.InOrder(verdict.Costs[0], "does not fit", "V2 fails to recover", "100 %", "V1.5: 0 %");
        MessageAssert.InOrder(verdict.Gains[0], "does not fit", "V2 blocks writes", "0 s", "V1.5");
        Assert.Equal(
            findings.TotalsOf(ProtocolVersion.V2)
                .CountOf(OutcomeKind.NotRecovered), findings.Failures!.CountOf(1, FailureCause.CopyTooLong));
    }

    [Fact]
    public void Streaming_removes_the_WAL_device_boundary()
    {
        var verdict = Assert.Single(Sweep($"{AnyVolume}, \"rebuild_tail\": \"streamed\"", """ "outage": "1min" """).Verdicts);
        Assert.Null(verdict.Boundary.Limit);
        Assert.Equal(0, Beyond(verdict, verdict.Boundary.Main).Outcomes.NotRecovered);
        MessageAssert.InOrder(verdict.Title, "V2", "no sharp boundary");
    }

    [Fact]
    public void A_boundary_that_streaming_removes_is_only_in_the_tables()
    {
        var section = BoundarySection.Build(Sweep($"{AnyVolume}, \"rebuild_tail\": \"streamed\"", """ "outage": "1min" """));
        Assert.DoesNotContain(section.Verdicts, one => one.Chart.Wide.Name is "boundary-wal-device" or "boundary-rebuild-grant");

        using var file = new StringWriter();
        section.Tables[1].WriteCsv(file);
        Assert.Contains(",lies_at,", file.ToString(), StringComparison.Ordinal);
        Assert.Equal(
            ["ratio", "scenarios"],
            TableWriter.Write(section.Tables[1]).Descendants().Where(cell => cell.Attribute("scope")?.Value == "col")
                .Select(cell => cell.Value));
    }

    [Fact]
    public void With_streaming_V2_stops_catching_up_at_the_replay_rate_but_still_recovers()
    {
        var findings = Sweep($"{AnyLoad}, \"rebuild_tail\": \"streamed\"", """ "outage": "6s" """);
        MessageAssert.InOrder(Assert.Single(findings.Verdicts).Title, "V2 stops catching up", "writes");
        Assert.Equal(0, findings.TotalsOf(ProtocolVersion.V2).CountOf(OutcomeKind.NotRecovered));
        MessageAssert.InOrder(Assert.Single(UnworkableClusters.Warnings(findings.Config)), "write_rate exceeds catchup_rate", "throttle");
    }

    /// <summary>V2.2 stops where a copy is faster, which more retention would not change.</summary>
    [Fact]
    public void V22_has_no_boundary_at_the_retention()
    {
        var verdict = Assert.Single(Sweep(""" "volume_bytes": "1GiB" """, LongOutages, "\"v2_2\"").Verdicts);
        MessageAssert.InOrder(verdict.Title, "V2.2", "no sharp boundary", "retention");
    }

    [Fact]
    public void V2_is_compared_with_its_predecessor_and_its_newest_successor()
    {
        var findings = Sweep(""" "retention_bytes": "64MiB" """, LongOutages, """ "v1_5", "v2", "v2_1", "v2_2" """);
        Assert.Equal(["v1_5", "v2", "v2_2"], Assert.Single(findings.Verdicts).Versions.Select(at => findings.Config.Protocols[at].Name));
    }

    [Fact]
    public void Beyond_the_replay_rate_V2_is_compared_with_V15()
    {
        var verdict = Assert.Single(Sweep(AnyLoad, """ "outage": "6s" """, """ "v1_5", "v2", "v2_2" """).Verdicts);
        Assert.Matches(@"0\.\d+ and 1, V2 fails to recover in \S+.%.*\(V1\.5: [^,]+\)", verdict.Effect);
    }

    [Fact]
    public void Warnings_about_slow_replay_mention_pacing_only_where_it_helps()
    {
        static string OfConfig(string version) => Assert.Single(UnworkableClusters.Warnings(
            Configs.With($$""" "protocols": ["{{version}}"], "parameters": { "write_rate": "1k/s", "catchup_rate": "800/s" } """)));
        Assert.Contains("almost no replica recovers. ", OfConfig("v2"), StringComparison.Ordinal);
        Assert.Contains("recovers unless writes are slowed", OfConfig("v2_2"), StringComparison.Ordinal);

        static string OfScenario(double replayPerS) => Assert.Single(
            ScenarioWarnings.Find(new ScenarioParameters { WriteRatePerS = 1000, CatchupRatePerS = replayPerS }, [])).Rule;
        Assert.EndsWith("only pacing writes (V2.3) can help", OfScenario(800), StringComparison.Ordinal);
        Assert.EndsWith("clients write 1000/s", OfScenario(200), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v1")]
    [InlineData("v1_5")]
    [InlineData("v2_1")]
    public void Only_V2_has_a_boundary_at_the_reservation_time(string version)
    {
        var findings = Sweep(ShortReservation, LongOutages, $"\"{version}\"");
        Assert.Null(Assert.Single(findings.Verdicts).Boundary.Limit);
    }

    /// <summary>No scenario of these sweeps has one outage and lies well inside the other boundaries, yet a ratio crosses 1.</summary>
    [Theory]
    [InlineData(""" "catchup_rate": { "of": "write_rate", "times": 1.5 } """, LongOutages)]
    [InlineData(""" "replicas": 2 """, $"{LongOutages}, \"outages\": 2")]
    public void A_chart_falls_back_to_all_scenarios_inside_the_other_boundaries(string parameters, string weather)
    {
        var findings = Sweep(parameters, weather);
        Assert.False(Assert.Single(findings.Verdicts).Boundary.IsStrict);
        var section = BoundarySection.Build(findings);
        Assert.DoesNotContain("one outage", string.Concat(section.Paragraphs), StringComparison.Ordinal);
        Assert.Contains(section.Guide, sentence => sentence.StartsWith("Too few scenarios have one outage", StringComparison.Ordinal));
    }

    /// <summary>With few rounds, half of the scenarios end in a copy at any ratio. That does not move the boundary.</summary>
    [Fact]
    public void Failures_far_inside_a_boundary_do_not_move_it()
    {
        var verdict = Assert.Single(Sweep(""" "max_rounds": { "choice": [1, 32] }, "volume_bytes": "1MiB" """, LongOutages).Verdicts);
        Assert.InRange(verdict.Boundary.Limit!.Value.Value, 0.9, 1);
    }

    /// <summary>Few of its clusters lie near the catch-up rate, and a small sweep must still show that V2 gives up before it.</summary>
    [Fact]
    [Nightly]
    public void A_small_fleet_sweep_finds_all_four_boundaries()
    {
        var findings = new SimulatedFindings(ConfigReader.Load(ShippedConfigs.PathOf("fleet")), 70_000).Findings.WithLimits();
        Assert.Collection(
            findings.Verdicts.Select(verdict => verdict.Boundary.Limit!.Value.Value),
            retention => Assert.Equal(1, retention),
            replayRate => Assert.InRange(replayRate, 0.82, 0.92),
            reservationTime => Assert.Equal(1, reservationTime),
            walDevice => Assert.Equal(1, walDevice));
    }

    [Fact]
    public void A_sweep_that_crosses_no_boundary_says_that_no_limit_is_reached()
    {
        var section = BoundarySection.Build(Sweep(""" "replicas": 2 """, """ "outage": { "uniform": ["1s", "5s"] } """));
        Assert.Equal(V2Limit.All.Count, section.Tables[0].Rows.Count(row => row.Cells.Any(cell => cell.Value == "not_reached")));
        Assert.Empty(section.Verdicts.Select(one => one.Chart.Wide.Name).Except(["boundary-examples", "boundary-replay-or-copy"]));
    }

    [Fact]
    public void A_ratio_on_an_edge_belongs_to_the_range_above()
    {
        foreach (var range in Enumerable.Range(1, BoundaryCounts.RangeCount - 1))
        {
            Assert.Equal(range, BoundaryCounts.RangeOf(BoundaryCounts.StartOf(range)));
            Assert.Equal(range - 1, BoundaryCounts.RangeOf(Math.BitDecrement(BoundaryCounts.StartOf(range))));
        }

        Assert.Equal(BoundaryCounts.RangeCount - 1, BoundaryCounts.RangeOf(double.PositiveInfinity));
    }

    private static BoundarySample Beyond(BoundaryVerdict verdict, int version) =>
        verdict.Boundary.SampleOf(version, BoundaryCounts.FirstBeyond..);

    private static SweepFindings Sweep(string parameters, string weather, string versions = """ "v1_5", "v2", "v2_1" """)
    {
        const int Scenarios = 8000;
        var config = Configs.Parse($$"""
            {
              "name": "x", "count": {{Scenarios}}, "protocols": [{{versions}}],
              "parameters": { {{parameters}} }, "weather": { {{weather}} }
            }
            """);
        return new SimulatedFindings(config, Scenarios).Findings.WithLimits();
    }
}
