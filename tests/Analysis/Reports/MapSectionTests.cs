using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>What the map sections say when there is no map.</summary>
public sealed class MapSectionTests
{
    private const string NoMap = "no two quantities vary";
    private const string TooFew = "100 scenarios";

    [Theory]
    [InlineData("", NoMap)]
    [InlineData(""" "parameters": { "latency": { "uniform": ["1ms", "2ms"] } } """, NoMap)]
    [InlineData(
        """
        "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "latency": { "uniform": ["1ms", "2ms"] }, "catchup_rate": "10k/s" }
        """,
        NoMap)]
    [InlineData(
        """
        "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] }, "catchup_rate": "10k/s" },
        "weather": { "outage": { "uniform": ["1s", "9s"] } }
        """,
        TooFew)]
    [InlineData(
        """ "parameters": { "write_rate": { "uniform": ["1k/s", "2k/s"] } }, "weather": { "outage": { "uniform": ["1s", "9s"] } } """,
        TooFew)]
    public void A_missing_map_is_explained_with_the_right_reason(string members, string regions)
    {
        var config =
            Configs.Parse($$"""{ "name": "few", "count": 40, "protocols": ["v2"]{{(members.Length == 0 ? "" : ",")}} {{members}} }""");
        var counts = SweepTally.CountsOf(config);
        counts.Add(new double[config.Specs.Varied.Count], 1, Durability.SyncQuorum,
            [new RegionRow(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5).Outcome]);
        var findings = SimulatedFindings.In(counts, config, 1, hasFailover: false).WithMaps();
        MessageAssert.InOrder(RegionSection.Of(findings).Missing?.Lack, regions);
    }
}
