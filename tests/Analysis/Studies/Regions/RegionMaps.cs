using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Sweeps for the tests of the report's map.</summary>
internal static class RegionMaps
{
    internal const string Outages = """{ "log_uniform": ["5s", "1h"] }""", ThreeVersions = """ "v1", "v1_5", "v2" """;

    private static readonly Lazy<SweepFindings> _proposal = new(() => new SimulatedFindings(ProposalConfig, 24_000).Findings.WithMaps());

    /// <summary>The proposal's three examples: writes of 1 to 391 MiB/s, a replay of 200 MiB/s, and a timer of 5 min.</summary>
    private static SweepConfig ProposalConfig => Configs.Parse("""
        {
          "name": "proposal", "seed": 5, "count": 24000, "protocols": ["v1", "v1_5", "v2"],
          "parameters": {
            "write_rate": { "log_uniform": ["256/s", "100k/s"] }, "retention_bytes": { "choice": ["64MiB", "1GiB", "16GiB"] },
            "catchup_rate": "200MiB/s", "rebuild_rate": "800MiB/s", "volume_bytes": "1TiB", "wal_capacity_bytes": "64GiB"
          },
          "weather": { "outage": { "log_uniform": ["1s", "2h"] } }
        }
        """);

    internal static SweepFindings Proposal => _proposal.Value;

    /// <summary>A small sweep with writes of 2 to 78 MiB/s.</summary>
    internal static SweepFindings FindingsOf(string parameters, string versions = ThreeVersions, string outage = Outages, string more = "")
    {
        var config = Configs.Parse($$"""
            {
              "name": "calm", "count": 3000, "protocols": [{{versions}}], "weather": { "outage": {{outage}} }, {{more}}
              "parameters": { "write_rate": { "log_uniform": ["500/s", "20k/s"] }, {{parameters}} }
            }
            """);
        return new SimulatedFindings(config, 3000).Findings.WithMaps();
    }

    internal static RegionPanel Of(this RetentionRow row, ProtocolVersion version) => row.Panels.Single(panel => panel.Version == version);

    /// <summary>The values of the two axes along a panel's edges of one name.</summary>
    internal static List<(double X, double Y)> Along(this RegionPanel panel, string label) =>
    [
        .. panel.Edges.Where(edge => edge.Label.Replace('\u00a0', ' ') == label).SelectMany(edge => edge.Points)
            .Select(at => (panel.Cells.X.CutEvenly(1).ValueAt(at.X), panel.Cells.Y.CutEvenly(1).ValueAt(at.Y))),
    ];

    internal static string TextOf(Figure figure) => string.Join(
        ' ', XDocument.Parse(Drawn.Alone(figure)).Descendants().Where(one => one.Name.LocalName == "text").Select(one => one.Value))
        .Replace('\u00a0', ' ');
}
