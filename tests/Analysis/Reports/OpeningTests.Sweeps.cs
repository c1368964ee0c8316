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
    [InlineData(false, 10, "V2 recovers worse without the registration of new addresses.")]
    [InlineData(false, 400, "V2 recovers worse without its promotion hold.")]
    [InlineData(true, 10, "V2 needs its promotion hold for safety.")]
    public void A_sweep_of_rules_opens_with_the_one_that_matters_most(bool hasFailover, int worseWithoutHold, string worst)
    {
        const int Count = 1_000;
        var rows = Enumerable.Range(0, Count).SelectMany(index => (RegionRow[])
        [
            _byRule,
            index < 300 ? _byAccident : index < 320 ? _caughtUp : _byRule,
            (index < worseWithoutHold ? _byAccident : _byRule) with { LostEntries = hasFailover && index >= 995 ? 1 : 0 },
        ]);
        var opening = Studied.Answer(Findings(["v2", "v2_no_explicit_reassignment", "v2_no_promotion_hold"], rows, hasFailover));
        Assert.Equal(worst, opening.Sentences[0]);
        MessageAssert.InOrder(TextOf(opening.Table!), "new addresses 30 % 2.0 %");
    }

    [Fact]
    public void Rules_that_change_no_outcome_are_reported_as_such()
    {
        MessageAssert.InOrder(
            Studied.Answer(Findings(["v2", "v2_no_promotion_hold"], Enumerable.Repeat(_caughtUp, 200))).Sentences[0],
            "as well without", "promotion hold");
        MessageAssert.InOrder(
            Answer(["v2", "v2_no_lineage_promotion", "v2_no_promotion_hold"], _ => [Taking(5), Taking(5), Taking(5)]),
            "as well without", "these rules");
    }

    /// <summary>Of 200 scenarios 40 end better without the rule. It is not needed, even if 10 end worse.</summary>
    [Theory]
    [Heavy]
    [InlineData(0)]
    [InlineData(10)]
    public void A_rule_that_does_more_harm_than_good_is_not_called_needed(int worse)
    {
        var rows = Enumerable.Range(0, 200)
            .SelectMany(index => (RegionRow[])(index < 40 ? [_byRule, _caughtUp] : [_byRule, index < 40 + worse ? _byAccident : _byRule]));
        MessageAssert.InOrder(
            Studied.Answer(Findings(["v2", "v2_no_convergence_budget"], rows)).Sentences[0], "better without", "budget");
    }

    /// <summary>The outcomes are alike, but without the rule writes are lost.</summary>
    [Fact]
    public void A_rule_may_matter_for_safety_alone()
    {
        var rows =
            Enumerable.Range(0, 200).SelectMany(index => (RegionRow[])[_caughtUp, _caughtUp with { LostEntries = index < 10 ? 1 : 0 }]);
        var opening = Studied.Answer(Findings(["v2", "v2_no_lineage_promotion"], rows, hasFailover: true));
        MessageAssert.InOrder(opening.Sentences[0], "V2 needs", "lineage", "safety");
        MessageAssert.InOrder(TextOf(opening.Table!), "0 % 0 % 5.0 %");
    }

    [Fact]
    public void A_sweep_of_a_single_ablation_opens_with_its_outcomes() =>
        Assert.Equal("V2 no hold catches up in all scenarios.", Answer(["v2_no_promotion_hold"], _ => [Taking(5)]));

    private static string TextOf(ReportTable table) =>
        string.Join('\n', table.Rows.Select(row => string.Join(' ', row.Cells.Select(cell => cell.Text)))).Replace('\u00a0', ' ');
}
