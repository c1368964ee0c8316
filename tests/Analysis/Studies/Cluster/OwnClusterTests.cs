using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The map of one cluster opens on what the config contains.</summary>
public sealed class OwnClusterTests
{
    private const string _writes = """ "write_rate": { "log_uniform": ["200/s", "8k/s"] }, "catchup_rate": "30k/s", """;

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 0)]
    [InlineData(1, 1)]
    [Heavy]
    public void The_opening_map_agrees_with_the_rows(int restarts, int moves)
    {
        using var folder = new TemporaryFolder();
        var json = Json(_writes + """ "retention_bytes": "1GiB" """, "40min",
            $""", "restart_probability": {restarts}, "address_change_probability": {moves} """);
        File.WriteAllText(folder["own.json"], json);
        TestCli.Expect(ExitCode.Done, "run", folder["own.json"], "--out", folder["out"], "--no-report");
        var map = ClusterRow.Of(new Lab(default).Get(new ClusterStudy(Configs.Parse(json))))!;
        var rows = StoredRows.Of(folder["out"]);
        var agreeing = rows.Count(row =>
        {
            var panel = map.Panels.Single(one => one.WithTwins.Any(twin => twin.Version.Name == row["protocol"]));
            var kind = panel.Outlines.KindAt(map.X.FractionOf(row.Number(map.X.Column)), map.Y.FractionOf(row.Number(map.Y.Column)));
            var stored = row["ended"] != "completed" ? OutcomeKind.NotRecovered
                : row["path"] is "catchup" or "no_gap" ? OutcomeKind.CaughtUp
                : row["explicit"] == "true" ? OutcomeKind.RebuiltByDecision : OutcomeKind.RebuiltByAccident;
            return PointKind.OutcomeOf(kind) == stored;
        });

        // The wait for the control plane varies in the rows, but not on the map. It matters only at a new address.
        Assert.InRange((double)agreeing / rows.Count, moves == 1 ? 0.95 : 0.99, 1);
    }

    /// <summary>A retention of 1 GiB holds 262,144 entries. V2 finds the replica up to a second after the outage.</summary>
    [Fact]
    public void The_edge_of_V2_is_where_the_missed_WAL_fills_the_retention()
    {
        const double RetainedEntries = 262_144;
        var config = Configs.Parse(Json(_writes + """ "retention_bytes": "1GiB" """, "40min", """, "restart_probability": 0 """));
        var map = ClusterRow.Of(new Lab(default).Get(new ClusterStudy(config)))!;
        var panel = map.Panels.Single(one => one.WithTwins.Any(twin => twin.Version == ProtocolVersion.V2));
        OutcomeKind OutcomeAt(double outageS, double writesPerS) =>
            PointKind.OutcomeOf(panel.Outlines.KindAt(map.X.FractionOf(outageS), map.Y.FractionOf(writesPerS)));

        Assert.All([250, 700, 2_000, 6_000], writesPerS =>
        {
            var edgeS = RetainedEntries / writesPerS;
            Assert.Equal(OutcomeKind.CaughtUp, OutcomeAt((0.96 * edgeS) - 1, writesPerS));
            Assert.Equal(OutcomeKind.RebuiltByDecision, OutcomeAt(1.04 * edgeS, writesPerS));
        });
    }

    [Theory]
    [InlineData("0", "1", "disconnect")]
    [InlineData("0.6", "0.5", "disconnect")]
    [InlineData("1", "0", "restart_same_address")]
    [InlineData("""{ "uniform": [0.6, 1] }""", "0.9", "restart")]
    public void The_most_frequent_fault_comes_first(string restarts, string moves, string fault)
    {
        var config = Configs.Parse(Json("", "1min", $""", "restart_probability": {restarts}, "address_change_probability": {moves} """));
        Assert.Equal(fault, new OwnValues(config).Fault().Name);
    }

    [Fact]
    [Heavy]
    public void If_nothing_differs_the_title_says_so_and_the_page_has_a_sentence_instead_of_a_map()
    {
        var config = Configs.Parse(Json(_writes + """ "retention_bytes": "3GiB" """, "20s"));
        var findings = new SimulatedFindings(config, 1).Findings;
        var section = ClusterSection.Of(findings);
        MessageAssert.InOrder(ClusterRow.Of(findings.ClusterView)!.Title, "V1.5 and V2 agree", "always catches up");
        Assert.Empty(section.Figures);
        MessageAssert.InOrder(section.Paragraphs[0], "V1.5 and V2: always caught up.", "The map would have no edges.");
    }

    [Fact]
    [Heavy]
    public void With_a_fixed_write_rate_the_title_names_the_edge_at_that_rate()
    {
        const string Settings = """ "write_rate": "2k/s", "catchup_rate": "4k/s", "retention_bytes": "8GiB", "reservation_ttl": "2min" """;
        var map = ClusterRow.Of(new Lab(default).Get(new ClusterStudy(Configs.Parse(Json(Settings, "15min")))))!;
        MessageAssert.InOrder(map.Title, "At write rate 7.81 MiB/s", "the replay outlasts its 2 min reservation");
        Assert.Equal(map.Y.FractionOf(2000), Assert.Single(map.Marks)[0].Y);
    }

    /// <summary>A copy takes 512 s, and the retention holds every outage.</summary>
    [Fact]
    public void The_default_time_for_a_replay_is_named_after_the_copy()
    {
        const string Settings = """
            "write_rate": { "log_uniform": ["1k/s", "15k/s"] }, "catchup_rate": "20k/s", "volume_bytes": "100GiB",
            "retention_bytes": "900GiB", "wal_capacity_bytes": "1TiB"
            """;
        var panel = new Lab(default).Get(new ClusterStudy(Configs.Parse(Json(Settings, "1h")))).Panels[^1];
        Assert.Contains(panel.NamedEdges, edge => edge.EndsCatchup && edge.Words.Label == "replay outlasts a copy");
    }

    /// <summary>At that edge, a copy's WAL fills over 80 % of the device, so a smaller device would move it too.</summary>
    [Fact]
    public void An_edge_near_two_limits_is_named_after_the_one_that_helps_when_raised()
    {
        const string Settings = """
            "write_rate": { "log_uniform": ["1k/s", "19k/s"] }, "catchup_rate": "20k/s", "volume_bytes": "54GiB",
            "rebuild_rate": "200MiB/s", "rebuild_tail": "held", "max_rounds": 32
            """;
        var panel = new Lab(default).Get(new ClusterStudy(Configs.Parse(Json(Settings, "15min")))).Panels[^1];
        Assert.Contains(panel.NamedEdges, edge => !edge.EndsCatchup && edge.Words.Label == "replay takes 32 rounds");
    }

    [Fact]
    [Heavy]
    public void The_map_says_if_the_device_caps_its_retention()
    {
        var config = Configs.Parse(Json(_writes + """ "retention_bytes": "24GiB" """, "40min"));
        var map = ClusterRow.Of(new Lab(default).Get(new ClusterStudy(config)))!;
        MessageAssert.Names(MapRowFigure.Of(map).Picture.Description, "caps the retention at 16\u00a0GiB");
    }

    [Theory]
    [InlineData("\"8GiB\"", false)]
    [InlineData("\"9GiB\"", true)]
    [InlineData("""{ "of": "wal_capacity_bytes", "times": 0.9 }""", false)]
    public void Only_a_retention_above_its_device_is_capped(string retention, bool isCapped)
    {
        var json = Json($$""" "wal_capacity_bytes": { "choice": ["8GiB", "80GiB"] }, "retention_bytes": {{retention}} """, "1min");
        Assert.Equal(isCapped, OwnValues.CapOf(Configs.Parse(json).Specs) is not null);
    }

    [Fact]
    public void A_map_says_that_the_checkpoint_window_overrules_a_smaller_retention() => MessageAssert.InOrder(
        OwnValues.CapOf(Configs.Parse("""{ "name": "a", "count": 1, "parameters": { "checkpoint_window": "1GiB" } }""").Specs)!,
        "The checkpoint window keeps at least 1 GiB");

    [Fact]
    public void Frequent_faults_that_the_map_lacks_are_named()
    {
        var config = Configs.Parse(Json("", "1min", """, "outages": 3, "burst_probability": 1, "spike_probability": 0.1 """));
        Assert.Equal(["outages", "burst_probability"], new OwnValues(config).LeftOut());
    }

    private static string Json(string parameters, string longest, string weather = "") => $$"""
        { "name": "own", "count": 2000, "protocols": ["v1_5", "v2"], "parameters": { {{parameters}} },
          "weather": { "outage": { "log_uniform": ["2s", "{{longest}}"] } {{weather}} } }
        """;
}
