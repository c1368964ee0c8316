using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A built-in protocol gets the same words under another name.</summary>
public sealed class TwinWordsTests
{
    private const int _scenarios = 2000;

    private static readonly ProtocolVersion _twinOfV1 = ProtocolVersion.Create<ProtocolV1>("twin", "Twin");

    private static readonly SweepConfig _outages = Configs.Parse($$"""
        { "name": "outages", "count": {{_scenarios}},
          "parameters": { "write_rate": { "log_uniform": ["100/s", "5k/s"] }, "catchup_rate": "50k/s", "retention_bytes": "256MiB" },
          "weather": { "outage": { "log_uniform": ["10s", "10min"] }, "restart_probability": 0 } }
        """);

    [Fact]
    public void No_title_asks_where_a_twin_of_V1_should_stop_catching_up()
    {
        var findings = new SimulatedFindings(_outages.With([_twinOfV1]), 100).Findings;
        Assert.NotNull(LimitSection.Of(findings.WithLimits()).Missing);
    }

    [Fact]
    public void The_title_of_a_clusters_map_leaves_out_a_twin_of_V1()
    {
        var brief = Configs.With("""
            "parameters": { "write_rate": { "log_uniform": ["100/s", "200/s"] }, "retention_bytes": "1GiB" },
            "weather": { "outage": { "log_uniform": ["10s", "20s"] }, "restart_probability": 0 }
            """);
        string TitleWith(ProtocolVersion version)
        {
            var config = brief.With([version, ProtocolVersion.V15, ProtocolVersion.V2]);
            return ClusterRow.Of(new Lab(default).Get(new ClusterStudy(config)))!.Title;
        }

        var title = TitleWith(_twinOfV1);
        MessageAssert.Names(title, "V1.5 and V2 agree");
        Assert.Equal(TitleWith(ProtocolVersion.V1), title);
    }

    [Fact]
    public void Size_says_that_a_twin_of_V1_always_copies()
    {
        var config = _outages.With([_twinOfV1]);
        var lines = new ConfigAnswer(config, target: 0.99, isDecimal: false, scenarios: 50).Lines(perMonth: null);
        MessageAssert.Names(string.Join('\n', lines), "Twin rebuilds after every outage");
    }
}
