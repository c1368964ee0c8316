using static WalSweep.Tests.Analysis.Studies.RegionMaps;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Compares the edges of the report's map with arithmetic.</summary>
public sealed class RegionEdgeTests
{
    private const string _retention = "missed WAL = retention", _timer = "WAL kept 5 min", _replay = "writes = replay rate";
    private const double _entryBytes = 4096, _mib = 1 << 20, _gib = 1 << 30;

    private static RetentionRow Top => Proposal.RegionMap!.Rows[0];

    [Fact]
    public void Each_version_has_only_the_edges_that_its_rules_give_it()
    {
        static string NamesOf(RegionPanel panel) => string.Join(", ", panel.Edges.Select(edge => edge.Label.Replace('\u00a0', ' ')));
        Assert.Equal([_replay, $"{_retention}, {_timer}, {_replay}", $"{_retention}, {_replay}"], Top.Panels.Select(NamesOf));

        // Even the slowest writes fill 64 MiB in a minute, and the fastest in under a second.
        Assert.Equal([_replay, $"{_retention}, {_replay}", _retention], Proposal.RegionMap!.Rows[^1].Panels.Select(NamesOf));
        Assert.True(Proposal.RegionMap!.ShowsReplayEdge);
    }

    [Fact]
    public void The_edges_lie_on_their_formulas()
    {
        foreach (var row in Proposal.RegionMap!.Rows)
        {
            Assert.All(row.Panels.SelectMany(panel => panel.Along(_retention)), at =>
                Assert.Equal(1, at.X * at.Y * _entryBytes / row.Retention!.ToBytes, 0.001));
            Assert.All(row.Panels.SelectMany(panel => panel.Along(_timer)), at => Assert.Equal(300, at.X, 0.1));
            Assert.All(row.Panels.SelectMany(panel => panel.Along(_replay)), at => Assert.Equal(200, at.Y * _entryBytes / _mib, 0.1));
        }
    }

    /// <summary>At 200 MiB/s, 16 GiB last 82 s. In 5 min, they fill at 54.6 MiB/s. A cell here spans a factor of 1.45.</summary>
    [Fact]
    public void An_edge_ends_where_it_meets_another()
    {
        var (v15, v2) = (Top.Of(ProtocolVersion.V15), Top.Of(ProtocolVersion.V2));
        Assert.InRange(v15.Along(_retention).Max(at => at.X), 280, 300);
        Assert.InRange(v15.Along(_timer).Max(at => at.Y) * _entryBytes / _mib, 50, 54.7);
        Assert.InRange(v15.Along(_replay).Max(at => at.X), 7000, 7201);
        Assert.InRange(v2.Along(_replay).Max(at => at.X), 82 / 1.5, 82 * 2);
        Assert.InRange(v2.Along(_retention).Max(at => at.Y) * _entryBytes / _mib, 200 / 1.5, 200 * 1.5);
    }

    [Theory]
    [InlineData("\"2min\"", "WAL kept 2 min")]
    [InlineData("""{ "uniform": ["110s", "130s"] }""", null)]
    [InlineData("\"none\"", null)]
    public void Only_a_fixed_timer_has_a_line(string timer, string? label)
    {
        var row = FindingsOf($""" "retention_bytes": "8GiB", "retention_time": {timer} """).RegionMap!.OnSlide;
        var labels = row.Panels.SelectMany(panel => panel.Edges).Select(edge => edge.Label.Replace('\u00a0', ' '));
        Assert.Equal(label, labels.SingleOrDefault(one => one.StartsWith("WAL kept", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_sweep_that_is_too_small_has_no_lines_and_says_that_its_map_is_coarse()
    {
        var findings = new SimulatedFindings(Proposal.Config.EndingAt(600), 600).Findings.WithMaps();

        Assert.Empty(findings.RegionMap!.Panels.SelectMany(panel => panel.Edges));
        MessageAssert.Names(string.Join(' ', TerminalMap.Lines(findings, 200, hasColour: false)), "coarse: raise --count");
        MessageAssert.Names(string.Join(' ', RegionSection.Of(findings)!.Remarks), "the cells are coarse");
        Assert.False(Proposal.RegionMap!.IsCoarse);
    }

    [Fact]
    public void V1_5_patched_has_no_timer_and_the_edge_of_V2()
    {
        var row = FindingsOf(""" "retention_bytes": "8GiB" """, """ "v1_5_patched", "v2" """).RegionMap!.OnSlide;

        Assert.All(row.Panels, panel => Assert.Equal([_retention], panel.Edges.Select(edge => edge.Label)));
        Assert.All(row.Panels, panel => Assert.InRange(panel.Along(_retention).Max(at => at.X), 2500, 3601));
    }

    [Theory]
    [InlineData("\"5k/s\"", true)]
    [InlineData("\"1M/s\"", false)]
    [InlineData("""{ "uniform": ["4k/s", "6k/s"] }""", false)]
    public void Only_one_replay_rate_within_the_map_has_a_line(string rate, bool hasLine) =>
        Assert.Equal(hasLine, FindingsOf($""" "retention_bytes": "1GiB", "catchup_rate": {rate} """).RegionMap!.ShowsReplayEdge);

    [Theory]
    [InlineData(""" "retention_bytes": "64MiB", "checkpoint_window": "1GiB" """, "missed WAL = checkpoint")]
    [InlineData(""" "retention_bytes": "16GiB", "wal_capacity_bytes": "1GiB", "volume_bytes": "1GiB" """, "missed WAL = device")]
    public void The_line_follows_the_WAL_that_is_really_kept(string parameters, string label)
    {
        var panel = FindingsOf(parameters, "\"v2\"").RegionMap!.OnSlide.Panels.Single();
        Assert.Equal(label, panel.Edges.Single().Label);
        Assert.All(panel.Along(label), at => Assert.Equal(1, at.X * at.Y * _entryBytes / _gib, 0.001));
    }

    [Fact]
    public void A_version_that_ignores_the_retention_has_no_line_for_it()
    {
        var row = FindingsOf(""" "retention_bytes": "256MiB" """, """ "v2", "v2_recommended" """).RegionMap!.OnSlide;
        Assert.NotEmpty(row.Of(ProtocolVersion.V2).Along(_retention));
        Assert.Empty(row.Of(ProtocolVersion.V2Recommended).Along(_retention));
    }

    [Fact]
    public void A_config_with_other_axes_gets_the_two_that_decide_and_their_edge()
    {
        const string Parameters = """
            "latency": { "uniform": ["1ms", "2ms"] }, "catchup_rate": { "log_uniform": ["1k/s", "50k/s"] }, "retention_bytes": "16GiB"
            """;
        var map = FindingsOf(Parameters, outage: "\"1min\"").RegionMap!;
        Assert.Equal(("write rate", "catchup rate", 3), (map.X.Label, map.Y.Label, map.OnSlide.Panels.Count));
        var edge = map.OnSlide.Of(ProtocolVersion.V15).Along(_replay);
        Assert.NotEmpty(edge);
        Assert.All(edge, at => Assert.Equal(1, at.X / at.Y, 0.001));
    }
}
