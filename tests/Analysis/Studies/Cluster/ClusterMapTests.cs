using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The regions and the named edges of the map of one cluster.</summary>
public sealed class ClusterMapTests(ITestOutputHelper output)
{
    private const double _gib = 1 << 30, _entry = 4096, _replay = 40_000, _copyS = 256 * 1024 / 400.0;

    /// <summary>A cluster that has most kinds of edges. It probes often, so that no wait adds to the outage.</summary>
    private static readonly SweepConfig _cluster = Configs.Parse("""
        { "name": "edges", "count": 1,
          "protocols": ["v1_5", "v2", "v2_3", { "name": "patient", "of": "v1_5", "parameters": { "retention_time": "20min" } }],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "40k/s", "retention_bytes": "1GiB",
            "wal_capacity_bytes": "64GiB", "volume_bytes": "256GiB", "rebuild_rate": "400MiB/s", "reconnect_interval": "10ms",
            "rebuild_tail": "held" },
          "weather": { "outage": { "log_uniform": ["1s", "8h"] } } }
        """);

    public static TheoryData<string> Sweeps =>
    [
        .. TestSample.Cases(
            ShippedConfigs.Names(ShippedConfigs.Sweeps).Except([ShippedConfigs.Server]), name => name is "regions" or "boundaries"),
    ];

    /// <summary>The formula is outage ^ <paramref name="outages"/> × write rate ^ <paramref name="rates"/> = a constant.</summary>
    [Theory]
    [InlineData("v1_5", "missed WAL = retention", 1, 1, _gib / _entry)]
    [InlineData("v1_5", "WAL kept 5 min", 1, 0, 300)]
    [InlineData("patient", "WAL kept 20 min", 1, 0, 1200)]
    [InlineData("v1_5", "writes = replay rate", 0, 1, _replay)]
    [InlineData("v2", "missed WAL = retention", 1, 1, _gib / _entry)]
    [InlineData("v2", "copy's WAL = device", 0, 1, 64 * _gib / _entry / _copyS)]
    [InlineData("v2_3", "missed WAL = device", 1, 1, 64 * _gib / _entry)]
    [InlineData("v2_3", "writes = 90 % of replay", 0, 1, 0.9 * _replay)]
    [InlineData("v2_3", "copy's WAL = 7/8 of device", 0, 1, 56 * _gib / _entry / _copyS)]
    public void An_edge_lies_within_a_pixel_of_its_formula_and_has_its_name(string name, string label, int outages, int rates, double equal)
    {
        var map = MapOf(_cluster);
        var panel = map.Trace([ProtocolVersion.Find(name, _cluster.Protocols)!], ClusterMap.FinestCells, default)[0];
        var points = panel.NamedEdges.Where(edge => edge.Words.Label.Replace('\u00a0', ' ') == label)
            .SelectMany(edge => edge.Points).ToList();
        Assert.InRange(points.Count, 4, 1000);
        var (across, up) = (outages * Math.Log(8 * 3600), rates * Math.Log(500));
        Assert.All(points, point => Assert.InRange(
            260 * ((across * point.X) + (up * point.Y) + (rates * Math.Log(100)) - Math.Log(equal)) / double.Hypot(across, up), -1, 1));
    }

    /// <summary>The checkpoint window happens to last as long as retention_time, which V2 ignores.</summary>
    [Fact]
    public void A_formula_names_no_edge_that_its_setting_does_not_move()
    {
        var config = Configs.Parse("""
            { "name": "chance", "count": 1, "protocols": ["v2"], "map": { "up": "latency" },
              "parameters": { "write_rate": "1024/s", "retention_bytes": "4MiB", "checkpoint_window": "1200MiB" },
              "weather": { "outage": { "log_uniform": ["1s", "8h"] } } }
            """);
        var map = MapOf(config);
        var panel = map.Trace(config.Protocols, ClusterMap.FinestCells, default)[0];
        Assert.Equal(300, map.Across.ValueAt(Assert.Single(panel.Outlines.Edges).Points[0].X), tolerance: 5);
        Assert.Equal("missed WAL = checkpoint", Assert.Single(panel.NamedEdges).Words.Label);
    }

    [Fact]
    public void Another_programs_protocol_has_named_edges_too()
    {
        var own = ProtocolVersion.Create<Sweep.Results.OwnProtocolTests.Copy>("copy", "Copy");
        var panel = MapOf(_cluster).Trace([own], ClusterMap.FinestCells, default)[0];
        Assert.Contains(panel.NamedEdges, edge => edge.Words.Label.StartsWith("missed WAL = ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("""{ "at": { "restart_probability": 1 } }""", "given", "A replica restarts")]
    [InlineData("""{ "up": "burst_factor" }""", "burst", "writes burst to")]
    public void A_map_that_implies_its_fault_has_that_fault(string choice, string fault, string words)
    {
        var config = Configs.Parse($$"""{ "name": "own", "count": 1, "protocols": ["v2"], "map": {{choice}} }""");
        var map = new Lab(default).Get(new ClusterStudy(config)).Map!;
        Assert.Equal(fault, map.Fault.Name);
        Assert.Contains(words, map.Description, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Sweeps))]
    [Heavy]
    [Sampled]
    public void Random_points_of_a_shipped_map_have_the_outcome_of_their_region(string name)
    {
        var view = new Lab(default).Get(new ClusterStudy(ConfigReader.Load(ShippedConfigs.PathOf(name))));
        var map = view.Map!;
        var random = new Random(1);
        var (fewestRight, mostTrials) = (int.MaxValue, view.Panels.Max(panel => panel.Trials));
        foreach (var panel in view.Panels)
        {
            var trials = map.TrialsOf(panel.Version, default);
            var right = Enumerable.Range(0, 10_000).Select(_ => (X: random.NextDouble(), Y: random.NextDouble()))
                .Count(at => panel.Outlines.KindAt(at.X, at.Y) == PointKind.Of(trials.Run(map.Across.ValueAt(at.X), map.Up.ValueAt(at.Y))));
            fewestRight = Math.Min(fewestRight, right);
            Assert.Equal(ClusterMap.FinestCells, panel.Outlines.Cells);
        }

        output.WriteLine($"{name}: at least {fewestRight} of 10,000 points are right, and a panel takes at most {mostTrials} trials");
        Assert.InRange(fewestRight, 9_950, 10_000);
        Assert.InRange(mostTrials, 1, 0.03 * 1000 * 1000);
    }

    /// <summary>With WALSWEEP_MAPS set to a folder, the pictures are saved there.</summary>
    [Fact]
    [Heavy]
    [Sampled]
    public void On_random_configs_labels_stay_apart_and_points_equal_their_replay()
    {
        foreach (var seed in Enumerable.Range(0, TestSample.Size(small: 4, full: 20)))
        {
            var config = Configs.Parse(new PlausibleConfigs(seed).Next(count: 1).ToJsonString());
            var map = MapOf(config, seed % MapFault.All.Count);
            var panels = map.Trace(config.Protocols, ClusterMap.FinestCells, default);
            var figure = MapRowFigure.Of(ClusterRow.Of(map, panels, "map"));
            foreach (var labels in Charts.Drawn.MapLabelsOf(figure))
            {
                Assert.NotEmpty(labels);
                var gapsPx = from one in labels
                             from other in labels.Except([one])
                             from at in Polyline.Spaced([one.Spine.From, one.Spine.To], 2)
                             from to in Polyline.Spaced([other.Spine.From, other.Spine.To], 2)
                             select double.Hypot(at.X - to.X, at.Y - to.Y);
                Assert.DoesNotContain(gapsPx, gapPx => gapPx < MapLabel.UsualPx);
            }

            var (across, up) = (map.Across.ValueAt(0.8), map.Up.ValueAt(seed / 20.0));
            Assert.All(config.Protocols, version => Assert.Equal(
                SweepReplay.OfPoint(map.ScenarioAt(across, up), "").Row(version)[RowColumns.RecoveryS],
                map.TrialsOf(version, default).Run(across, up).RecoveryS));
            if (Environment.GetEnvironmentVariable("WALSWEEP_MAPS") is { } folder)
            {
                File.WriteAllBytes(Path.Combine(folder, $"{seed}.svg"), SvgWriter.ToBytes(figure));
            }
        }
    }

    private static ClusterMap MapOf(SweepConfig config, int fault = 0) =>
        new(config, new(config.Specs, config.Protocols, config.Map), MapFault.All[fault]);
}
