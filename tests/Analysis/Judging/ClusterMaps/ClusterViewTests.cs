using System.Text.Json.Nodes;
using System.Xml.Linq;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.ClusterMaps;

/// <summary>Which view the map of one cluster opens on, and which panels it draws and simulates.</summary>
public sealed class ClusterViewTests
{
    [Fact]
    [Heavy]
    public void A_bursty_sweep_opens_on_its_retention_and_its_most_frequent_fault()
    {
        var row = new ClusterRows(ClusterViews.Simulate(ConfigReader.Load(ShippedConfigs.PathOf("bursty")), new(), default)).First!;
        MessageAssert.InOrder(row.Subtitle, "64 MiB retention", "new address");
        MessageAssert.InOrder(row.Title, "V2 stops catching up when the missed WAL exceeds the retention", "% of this map");
        Assert.Equal(["V1.5", "V1.5 hardened", "V2", "V2.3"], row.Panels.Select(map => map.Heading));
        Assert.Equal(["V1: always rebuilt by accident."], row.Notes);
    }

    [Fact]
    public void The_configs_own_fault_and_retention_win_and_the_table_keeps_every_version()
    {
        var config = Small(""" "v1", "v1_5", "v1_5_built" """, """ "restart_probability": 0, "retention_bytes": "1GiB" """);
        var section = ClusterSection.Build(new SimulatedFindings(config, 1).Findings.With(all => [all.MapOfCluster]));
        var svg = Drawn.ForPage(section.Figures[0].Wide);
        MessageAssert.InOrder(svg, "1 GiB retention", "is disconnected", "v1_5|v1_5_built", "V1.5, V1.5 as built", "V1: always rebuilt");
        using var csv = new StringWriter();
        section.Tables[0].WriteCsv(csv);
        MessageAssert.Names(csv.ToString(), ",v1,", ",v1_5,", ",v1_5_built,");
    }

    [Fact]
    public void A_map_without_edges_is_a_sentence()
    {
        var findings = new SimulatedFindings(Small(""" "v1" """, """ "restart_probability": 0 """), 1).Findings;
        var section = ClusterSection.Build(findings.With(all => [all.MapOfCluster]));
        Assert.Empty(section.Figures);
        Assert.True(MapSlide.OfCluster(findings)!.IsBlank);
        MessageAssert.Names(section.Paragraphs[0], "V1: always rebuilt by accident");
        Assert.Single(section.Tables);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(""" "primary_losses": 1 """, false)]
    [InlineData(""" "control_outage_probability": 1 """, false)]
    public void Rules_of_failover_share_their_trials_only_if_no_primary_can_be_replaced(string at, bool isShared)
    {
        var config = Small(""" "v1_5", "v1_5_built" """, at);
        var map = new ClusterMap(config, new(config.Specs, config.Protocols, config.Map), MapFault.All[0]);
        var panels = map.Trace(config.Protocols, 64, default);
        Assert.Equal(isShared, ReferenceEquals(panels[0].Outlines, panels[1].Outlines));
    }

    [Fact]
    [Heavy]
    public void Panels_that_are_simulated_once_have_the_same_outcomes_at_random_points()
    {
        var (random, shared) = (new Random(1), 0);
        var configs = Enumerable.Range(0, 12).Select(seed => new PlausibleConfigs(seed).Next(count: 1)).Select(json =>
        {
            json["protocols"] = JsonNode.Parse("""
                ["v1", "v1_5", "v1_5_built", "v2", "v2_3",
                 { "name": "a", "of": "v1", "rules": { "promotion": "v2", "fencing": "v2", "epoch_on_restart": "v2", "truncation": "v2" } },
                 { "name": "b", "of": "v2", "rules": { "promotion": "v1", "fencing": "v1", "epoch_on_restart": "v1", "truncation": "v1" } },
                 { "name": "c", "of": "v2_3", "rules": { "promotion": "established" } }]
                """);
            return Configs.Parse(json.ToJsonString());
        });
        foreach (var config in configs.Append(ConfigReader.Load(ShippedConfigs.PathOf("fleet"))))
        {
            var cluster = new OneCluster(config.Specs, config.Protocols, config.Map);
            var all = from fault in MapFault.All
                      from bytes in cluster.Retentions()
                      let map = new ClusterMap(config, cluster, fault, bytes)
                      from version in config.Protocols
                      let trials = map.TrialsOf(version, default)
                      group (Map: map, Trials: trials) by (fault, trials.Identity());
            foreach (var same in all.Where(same => same.Count() > 1).SelectMany(same => Enumerable.Repeat(same, 50)))
            {
                var (x, y) = (same.First().Map.Across.ValueAt(random.NextDouble()), same.First().Map.Up.ValueAt(random.NextDouble()));
                Assert.Single(same.Select(one => one.Trials.Run(x, y)).DistinctBy(outcome =>
                    (PointKind.Of(in outcome), outcome.Reason, outcome.RecoveryS, outcome.BlockedS, outcome.BacklogEntries)));
                shared++;
            }
        }

        Assert.InRange(shared, 10_000, 1_000_000);
    }

    [Theory]
    [InlineData("bursty")]
    [InlineData("fleet")]
    [InlineData("extremes")]
    [Heavy]
    public void Every_edge_has_a_name_on_its_map_or_a_number_in_the_legend(string name)
    {
        foreach (var (map, panels) in ClusterViews.Simulate(ConfigReader.Load(ShippedConfigs.PathOf(name)), new(), default).Views)
        {
            foreach (var (panel, edge) in panels.SelectMany(panel => panel.Outlines.Edges, (panel, edge) => (panel, edge)))
            {
                var isNamed = panel.NamedEdges.Exists(named => named.Points.TrueForAll(point =>
                    edge.Points.Zip(edge.Points.Skip(1)).Any(piece => Polyline.Distance((point, point), piece) < 0.002)));
                Assert.True(isNamed || VisibleLength(panel.Outlines, edge) < 0.07, $"{panel.Version}: {map.Description}");
            }

            var row = ClusterRows.Of(map, panels, "map").WithoutFlatMaps().Merged();
            foreach (var figure in Enum.GetValues<FigureShape>().Select(shape => new MapRowFigure(row, shape)))
            {
                var legend = DrawnLabel.Of(XElement.Parse(Drawn.Alone(figure)))
                    .Where(label => label.Style == "detail").Select(label => label.Text).ToList();
                foreach (var (panel, labels) in row.Panels.Zip(figure.Layout.Pictures.Select(picture => picture.Value.Labels)))
                {
                    var written = string.Join(' ', labels.Select(label =>
                        legend.Find(line => line.StartsWith($"{label.Text} ", StringComparison.Ordinal) && line[0] == '(') ?? label.Text));
                    Assert.All(
                        panel.EdgeNames.Where(edge => Polyline.Length(edge.Points) >= Outlines.ShortestNamedEdge),
                        edge => Assert.Contains(edge.Text, written, StringComparison.Ordinal));
                }
            }
        }
    }

    /// <summary>The length along which both regions are at least a pixel wide.</summary>
    private static double VisibleLength(Outlines outlines, Edge edge)
    {
        List<PointPx> line = [.. Polyline.Spaced(edge.Points, 0.01)];
        int KindAt(PointPx at) => outlines.KindAt(at.X, at.Y);
        int Beside(PointPx from, PointPx to, double off) => KindAt(from.Moved(from.DirectionTo(to).Turned, off));
        return line.Zip(line.Skip(1), (from, to) =>
            (Beside(from, to, 0.004), Beside(from, to, -0.004)) == (edge.Left, edge.Right) ? Polyline.Distance(from, to) : 0).Sum();
    }

    private static SweepConfig Small(string versions, string at) => Configs.Parse($$"""
        { "name": "small", "count": 1, "protocols": [{{versions}}], "map": { "at": { {{at}} } },
          "parameters": { "write_rate": { "log_uniform": ["100/s", "5k/s"] } }, "weather": { "outage": { "log_uniform": ["10s", "1h"] } } }
        """);
}
