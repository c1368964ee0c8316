using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Slides;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Which view the map of one cluster opens on, and which panels it draws and simulates.</summary>
public sealed class ClusterViewTests
{
    [Fact]
    [Heavy]
    public void A_bursty_sweep_opens_on_its_retention_and_its_most_frequent_fault()
    {
        var row = ClusterRow.Of(new Lab(default).Get(new ClusterStudy(ConfigReader.Load(ShippedConfigs.PathOf("bursty")))))!;
        MessageAssert.InOrder(row.Subtitle, "64 MiB retention", "new address");
        MessageAssert.InOrder(row.Title, "V2 stops catching up when the missed WAL exceeds the retention", "% of this map");
        Assert.Equal(["V1.5", "V1.5 hardened", "V2", "V2.3"], row.Panels.Select(map => map.Heading));
        Assert.Equal(["V1: always rebuilt by accident."], row.Notes);
    }

    [Fact]
    public void The_configs_own_fault_and_retention_win()
    {
        var config = Small(""" "v1", "v1_5", "v1_5_built" """, """ "restart_probability": 0, "retention_bytes": "1GiB" """);
        var section = ClusterSection.Of(new SimulatedFindings(config, 1).Findings.WithMaps());
        var svg = Drawn.ForPage(section.Figures[0].Wide);
        MessageAssert.InOrder(
            svg, "1 GiB retention", "is disconnected", "v1_5|v1_5_built", "V1.5, V1.5 with a lag limit", "V1: always rebuilt");
    }

    [Fact]
    public void A_map_without_edges_is_a_sentence()
    {
        var findings = new SimulatedFindings(Small(""" "v1" """, """ "restart_probability": 0 """), 1).Findings;
        var section = ClusterSection.Of(findings);
        Assert.Empty(section.Figures);
        MessageAssert.Names(section.Paragraphs[0], "V1: always rebuilt by accident");
    }

    [Theory]
    [InlineData("bursty")]
    [InlineData("fleet")]
    [InlineData("extremes")]
    [Heavy]
    public void Every_edge_has_a_name_on_its_map_or_a_number_in_the_legend(string name)
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf(name));
        foreach (var fault in MapFault.All)
        {
            var map = new ClusterMap(config, new(config.Specs, config.Protocols, config.Map), fault);
            var panels = map.Trace(config.Protocols, ClusterMap.FinestCells, default);
            foreach (var (panel, edge) in panels.SelectMany(panel => panel.Outlines.Edges, (panel, edge) => (panel, edge)))
            {
                var isNamed = panel.NamedEdges.Exists(named => named.Points.TrueForAll(point =>
                    edge.Points.Zip(edge.Points.Skip(1)).Any(piece => Polyline.Distance((point, point), piece) < 0.002)));
                Assert.True(isNamed || VisibleLength(panel.Outlines, edge) < 0.07, $"{panel.Version}: {map.Description}");
            }

            var row = ClusterRow.Of(map, panels, "map").WithoutFlatMaps().Merged();
            foreach (var figure in new ReportFigure(MapRowFigure.Of(row)).Shapes)
            {
                var legend = DrawnLabel.Of(XElement.Parse(Drawn.Alone(figure)))
                    .Where(label => label.Style == "detail").Select(label => label.Text).ToList();
                foreach (var (panel, labels) in row.Panels.Zip(Drawn.MapLabelsOf(figure)))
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
