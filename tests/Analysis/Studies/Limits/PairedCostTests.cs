namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Which of a limit's costs are steady, and which are clear.</summary>
public sealed class PairedCostTests
{
    private const int _scenarios = 100;

    [Theory]
    [InlineData(124, false)]
    [InlineData(126, true)]
    public void A_mean_is_unsteady_if_the_halves_of_the_sample_differ_by_over_a_quarter(double inOddScenarios, bool isUnsteady)
    {
        var cost = CostOf(Measure.MeanStall, limited: _ => 10, without: scenario => scenario % 2 == 0 ? 100 : inOddScenarios);
        Assert.Equal((Impact.Better, isUnsteady), (cost.Impact, cost.IsUnsteady));
    }

    [Fact]
    public void A_share_is_always_steady() =>
        Assert.False(CostOf(Measure.NotRecovered, limited: _ => 1, without: scenario => scenario == 0 ? 1 : 0).IsUnsteady);

    [Fact]
    public void A_cost_without_an_end_on_both_sides_is_not_comparable()
    {
        var cost = CostOf(Measure.MeanSent, limited: _ => double.PositiveInfinity, without: _ => double.PositiveInfinity);
        Assert.Equal(Impact.NotComparable, cost.Impact);
    }

    [Fact]
    public void A_small_mean_beside_a_steady_large_one_is_steady() =>
        Assert.False(CostOf(Measure.MeanStall, limited: scenario => scenario == 0 ? 100 : 0, without: _ => 3000).IsUnsteady);

    [Fact]
    public void A_saving_that_one_scenario_makes_is_unclear() =>
        Assert.Equal(Impact.Unclear, CostOf(Measure.MeanStall, limited: _ => 10, without: scenario => scenario == 0 ? 1e6 : 10).Impact);

    private static PairedCost CostOf(Measure measure, Func<int, double> limited, Func<int, double> without)
    {
        var sums = new PairedTally(measure, groups: 2);
        for (var scenario = 0; scenario < _scenarios; scenario++)
        {
            sums.Add([limited(scenario)], [without(scenario)], [scenario % 2]);
        }

        return PairedCost.Of(measure, sums);
    }
}
