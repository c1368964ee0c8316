using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

// How the report begins if the sweep varies rules or the retention.
public sealed partial class OpeningTests
{
    /// <summary>
    /// Of 1,000 scenarios, 300 end worse and 20 better without the first rule. The case gives how many end worse without PromotionHold.
    /// With failover, PromotionHold also keeps 5 scenarios safe.
    /// </summary>
    [Theory]
    [InlineData(false, 10, "registration of new addresses most")]
    [InlineData(false, 290, "registration of new addresses and PromotionHold most")]
    [InlineData(true, 10, "registration of new addresses most")]
    public void A_sweep_of_rules_opens_with_the_one_that_matters_most(bool hasFailover, int worseWithoutHold, string worst)
    {
        const int Count = 1_000;
        var rows = Enumerable.Range(0, Count).SelectMany(index => (RegionRow[])
        [
            _byRule,
            index < 300 ? _byAccident : index < 320 ? _caughtUp : _byRule,
            (index < worseWithoutHold ? _byAccident : _byRule) with { LostEntries = hasFailover && index >= 995 ? 1 : 0 },
        ]);
        var opening = Opening.Of(Findings(["v2", "v2_no_explicit_reassignment", "v2_no_promotion_hold"], rows, hasFailover));
        MessageAssert.InOrder(opening.Heading, "V2 needs", worst, worseWithoutHold == 290 ? "up to 30 %" : "30 %", "worse");
        Assert.Equal(("30\u00a0%", "2.0\u00a0%"),
            (Cell(opening, "v2_no_explicit_reassignment", "worse").Text, Cell(opening, "v2_no_explicit_reassignment", "better").Text));
        Assert.StartsWith(
            hasFailover ? "For safety it needs PromotionHold most, under sync_quorum." : "No primary fails in this sweep.",
            Assert.Single(opening.Findings),
            StringComparison.Ordinal);
        Assert.Equal("ablations", opening.NextSection);
    }

    /// <summary>Under V2 half catch up with the default and all with the largest retention; under V1 none does.</summary>
    [Fact]
    public void A_sweep_of_the_retention_opens_with_how_many_catch_up()
    {
        var config =
            Configs.Parse(
                """
                { "name": "wal", "count": 8000, "protocols": ["v1", "v2"],
                  "parameters": { "retention_bytes": { "log_uniform": ["16MiB", "4GiB"] } }, "weather": { "outage": "10s" } }
                """);
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < 8_000; index++)
        {
            var bytes = (16 << 20) * Math.Pow(256, (index + 0.5) / 8_000);
            counts.Add([bytes], 10, Durability.SyncQuorum,
                [_byAccident.Outcome, (bytes < 1 << 30 && index % 2 == 0 ? _byRule : _caughtUp).Outcome]);
        }

        var opening = Opening.Of(new SweepFindings(config, 8_000, counts.Summarize(config.Protocols, hasFailover: false), counts));
        MessageAssert.InOrder(opening.Heading, "V2", "loses acknowledged writes less often than V1", "V2", "keep 1 GiB – 2 GiB");
        MessageAssert.InOrder(Assert.Single(opening.Cautions), "1 GiB – 2 GiB", "64 MiB – 128 MiB", "100 %", "50 %");
        Assert.Equal(["V1", .. Enumerable.Repeat("0\u00a0%", 5)], opening.Numbers!.Rows[0].Cells.SkipLast(1).Select(cell => cell.Text));
        Assert.Equal("knobs", opening.NextSection);

        // No version loses writes in these counts, so the retention is the whole answer.
        var withFailover = Opening.Of(new SweepFindings(config, 8_000, counts.Summarize(config.Protocols, hasFailover: true), counts));
        MessageAssert.InOrder(withFailover.Heading, "For V2, keep 1 GiB – 2 GiB", "64 MiB – 128 MiB", "100 %", "50 %");
        MessageAssert.InOrder(Assert.Single(withFailover.Cautions), "V2 loses no acknowledged write", "no disk is lost");
    }

    [Fact]
    public void Rules_that_change_no_outcome_are_reported_as_such()
    {
        MessageAssert.InOrder(
            Opening.Of(Findings(["v2", "v2_no_promotion_hold"], Enumerable.Repeat(_caughtUp, 200))).Heading,
            "same outcome", "PromotionHold");
        MessageAssert.InOrder(
            Opening.Of(Findings(["v2", "v2_no_lineage_promotion", "v2_no_promotion_hold"], Enumerable.Repeat(_caughtUp, 300))).Heading,
            "same outcome", "these rules");
    }

    /// <summary>Of 200 scenarios 40 end better without the rule. It is not needed, even if 10 end worse.</summary>
    [Theory]
    [InlineData(0, "none")]
    [InlineData(10, "5.0\u00a0%")]
    public void A_rule_that_does_more_harm_than_good_is_not_called_needed(int worse, string share)
    {
        var rows = Enumerable.Range(0, 200)
            .SelectMany(index => (RegionRow[])(index < 40 ? [_byRule, _caughtUp] : [_byRule, index < 40 + worse ? _byAccident : _byRule]));
        MessageAssert.InOrder(
            Opening.Of(Findings(["v2", "v2_no_convergence_budget"], rows)).Heading, "Without", "budget", "20 %", "better", share, "worse");
    }

    /// <summary>The outcomes are alike, but without the rule writes are lost.</summary>
    [Fact]
    public void A_rule_may_matter_for_safety_alone()
    {
        var rows =
            Enumerable.Range(0, 200).SelectMany(index => (RegionRow[])[_caughtUp, _caughtUp with { LostEntries = index < 10 ? 1 : 0 }]);
        var opening = Opening.Of(Findings(["v2", "v2_no_lineage_promotion"], rows, hasFailover: true));
        MessageAssert.InOrder(opening.Heading, "V2 needs", "lineage", "safety", "5.0 %");
        Assert.Empty(opening.Findings);
    }

    [Fact]
    public void A_sweep_of_a_single_ablation_opens_with_its_outcomes() =>
        Assert.Equal("V2 no hold always catches up.", Opening.Of(Findings(["v2_no_promotion_hold"], [_caughtUp])).Heading);
}
