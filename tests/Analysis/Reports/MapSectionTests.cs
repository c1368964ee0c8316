using System.Xml.Linq;
using WalSweep.Tests.Analysis.Charts;
using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>What the map sections say when there is no map.</summary>
public sealed class MapSectionTests
{
    private const string NoPlane = "write rate that varies";
    private const string NoMap = "no two quantities vary";
    private const string TooFew = "100 scenarios";

    [Theory]
    [InlineData("", NoMap, NoPlane)]
    [InlineData(""" "parameters": { "latency": { "uniform": ["1ms", "2ms"] } } """, NoMap, NoPlane)]
    [InlineData(
        """
        "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "latency": { "uniform": ["1ms", "2ms"] }, "catchup_rate": "10k/s" }
        """,
        NoMap,
        TooFew)]
    [InlineData(
        """
        "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "catchup_rate": "10k/s" },
        "weather": { "outage": { "uniform": ["1s", "9s"] } }
        """,
        TooFew, TooFew)]
    [InlineData(
        """ "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] } }, "weather": { "outage": { "uniform": ["1s", "9s"] } } """,
        TooFew, NoPlane)]
    public void A_missing_map_is_explained_with_the_right_reason(string members, string regions, string plane)
    {
        var config =
            Configs.Parse($$"""{ "name": "few", "count": 40, "protocols": ["v2"]{{(members.Length == 0 ? "" : ",")}} {{members}} }""");
        var counts = SweepTally.CountsOf(config);
        counts.Add(new double[config.Specs.Varied.Count], 1, Durability.SyncQuorum,
            [new RegionRow(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5).Outcome]);
        var findings = SimulatedFindings.In(counts, config, 1, hasFailover: false).WithMaps();
        MessageAssert.InOrder(RegionSection.Build(findings).Missing?.Lack, regions);
        MessageAssert.InOrder(PlaneSection.Build(findings).Missing?.Lack, plane);
    }

    /// <summary>
    /// Bars, tables and dashed lines need a horizontal axis that measures the gap. The lines also need writes to continue during the
    /// outage.
    /// </summary>
    [Theory]
    [InlineData(
        """
        "parameters": { "entry_bytes": { "uniform": ["1KiB", "64KiB"] }, "latency": { "uniform": ["1ms", "9ms"] } },
        "weather": { "outage": "30s" }
        """,
        false, false)]
    [InlineData(
        """
        "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } }, "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
        """,
        true, true)]
    [InlineData(
        """
        "durability": "sync_all", "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] } },
        "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
        """,
        true, false)]
    public void Catch_up_limits_and_calculated_limits_are_shown_only_where_they_apply(string members, bool hasBars, bool hasLimits)
    {
        var findings =
            Swept(Configs.Parse($$"""{ "name": "swept", "seed": 3, "count": 400, "protocols": ["v1", "v1_5", "v2"], {{members}} }"""));
        var section = RegionSection.Build(findings);
        section = section with { Figures = [.. section.Figures.Where(figure => figure.Wide is not CliffFigure)] };
        Assert.Equal([("regions", false), ("regions-detail", true)], section.Figures.Select(figure => (figure.Wide.Name, figure.IsFolded)));
        Assert.Equal(hasLimits, Drawn.Alone(section.Figures[1].Wide).Contains("backlog = retention", StringComparison.Ordinal));
        var drawn = XDocument.Parse(Drawn.Alone(section.Figures[1].Wide)).Descendants().ToList();
        bool Draws(string style) =>
            drawn.Exists(element => ((string?)element.Attribute("class") ?? "").StartsWith(style, StringComparison.Ordinal));
        Assert.Equal((hasBars, hasLimits), (Draws("boundary"), Draws("curve")));
        Assert.Equal(hasBars ? ["boundaries-outage-write-rate", "boundary-rows-outage-write-rate"] : [],
            section.Tables.Select(table => table.Name).Except(["regions-cells", "regions-ratio"]));
        Assert.Equal(hasLimits, ChartedScenarios.For(findings.Config, findings.Counts, new(), default)!.Verdicts.Count > 0);
    }

    private static SweepFindings Swept(SweepConfig config)
    {
        var counts = SweepTally.CountsOf(config);
        var source = config.CreateSource();
        var (timeline, varied, state) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount], new TrialState());
        for (var index = 0; index < config.Count; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out var weather);
            var scenario = new Scenario(in parameters, timeline.AsSpan(0, faults));
            var outcomes = new Outcome[config.Protocols.Count];
            for (var version = 0; version < outcomes.Length; version++)
            {
                outcomes[version] = Simulation.Run(config.Protocols[version], in scenario, ref state);
            }

            counts.Add(varied, weather.FirstOutageS, parameters.Durability, outcomes);
        }

        return SimulatedFindings.In(counts, config, config.Count, hasFailover: false).WithMaps();
    }
}
