namespace WalSweep.Tests.Analysis.Measures;

/// <summary>The margins of docs/statistics.md, and that each use of the judge sees the same gap.</summary>
public sealed class JudgeTests
{
    private const int _many = 1_000_000;
    private const double _mib = 1 << 20;

    [Theory]
    [InlineData("lost_writes", 0.001, 0.00109, 0.00111)]
    [InlineData("not_recovered", 0, 0.0009, 0.001)]
    [InlineData("not_recovered", 0.1, 0.109, 0.111)]
    [InlineData("write_stall", 0.05, 0.059, 0.06)]
    [InlineData("no_rebuild", 0.5, 0.519, 0.52)]
    [InlineData("no_rebuild", 0.95, 0.959, 0.96)]
    [InlineData("recovery_mean", 100, 111.9, 112.1)]
    [InlineData("recovery_p99", 100, 151.9, 152.1)]
    [InlineData("peak_wal", 100 * _mib, 125 * _mib, 127 * _mib)]
    public void A_value_is_worse_only_beyond_the_margin_of_its_measure(string key, double value, double within, double beyond)
    {
        var measure = Measure.Named.Single(one => one.Key == key);
        Standing StandingOf(double own, double rival) => new Contrast(measure, own, rival, IsSignificant: true).Standing;
        Assert.Equal([Standing.Same, Standing.Same], [StandingOf(within, value), StandingOf(value, within)]);
        Assert.Equal([Standing.Worse, Standing.Better], [StandingOf(beyond, value), StandingOf(value, beyond)]);
    }

    [Theory]
    [InlineData(500, false)]
    [InlineData(_many, true)]
    public void A_rise_that_may_be_chance_is_not_claimed_but_counts_against_advice(int scenarios, bool isClaimed)
    {
        var (before, after) = (Losing(0.3, scenarios), Losing(0.35, scenarios));
        Assert.Equal(isClaimed ? Standing.Worse : Standing.Unclear, after.Against(before, Measure.Lost).Standing);
        Assert.Equal(isClaimed, after.IsWorseThan(before, Measure.Lost));
        Assert.Equal(isClaimed, RowRules.IsClear(before, after, Measure.Lost));
        Assert.True(RowRules.DoesHarm(after, before, Measure.Lost));
    }

    [Fact]
    public void A_sure_rise_in_lost_writes_counts_against_advice_even_within_the_margin()
    {
        var contrast = Losing(0.105, _many).Against(Losing(0.1, _many), Measure.Lost);
        Assert.Equal((Standing.Same, true), (contrast.Standing, contrast.MayBeWorse));
    }

    /// <summary>If one side has the harm in every scenario, all 150 differences go the same way.</summary>
    [Fact]
    public void Shares_near_all_differ_as_surely_as_those_near_none() =>
        Assert.True(Contrast.OfValues(Measure.NoRebuild, 1, 0.97, scenarios: 5000).IsWorse);

    [Fact]
    public void One_loss_is_worse_than_none_but_one_stall_is_not()
    {
        Assert.True(Contrast.OfCounts(Measure.Lost, count: 1, rivalCount: 0, _many).IsWorse);
        Assert.False(Contrast.OfCounts(Measure.WriteStall, count: 1, rivalCount: 0, scenarios: 10).IsWorse);
    }

    [Theory]
    [InlineData(0.009, 0.018, false)]
    [InlineData(0.01, 0.02, true)]
    [InlineData(0.4, 0.449, false)]
    [InlineData(0.4, 0.45, true)]
    public void A_large_gap_doubles_a_share_or_has_five_points(double less, double more, bool isLarge) =>
        Assert.Equal(isLarge, Contrast.OfValues(Measure.NotRecovered, more, less, _many).IsLarge);

    [Fact]
    public void Never_is_worse_than_any_time_and_an_unmeasured_value_differs_from_none()
    {
        Assert.True(Contrast.OfValues(Measure.RecoveryP99, double.PositiveInfinity, 1e9, _many).IsWorse);
        Assert.All(
            [Measure.RecoveryP99, Measure.Lost],
            measure => Assert.Equal(Standing.Same, Contrast.OfValues(measure, double.NaN, 0, _many).Standing));
    }

    private static ExperimentResult Losing(double share, int scenarios) =>
        new(scenarios, [Measure.Lost.Key], [Total.OfShare((long)Math.Round(share * scenarios), scenarios)]);
}
