namespace WalSweep.Tests.Analysis.Pairs;

/// <summary>Which changes between two versions matter.</summary>
public sealed class ChangesTests
{
    private const double Never = double.PositiveInfinity;

    [Theory]
    [InlineData(100, 111.9, "AboutTheSame")]
    [InlineData(100, 112.1, "ClearlyLater")]
    [InlineData(112.1, 100, "ClearlySooner")]
    [InlineData(0, 2, "AboutTheSame")]
    [InlineData(1e6, Never, "ClearlyLater")]
    [InlineData(Never, 1e6, "ClearlySooner")]
    [InlineData(Never, Never, "AboutTheSame")]
    public void A_recovery_differs_clearly_beyond_a_tenth_plus_two_seconds(double firstS, double secondS, string timing) =>
        Assert.Equal(timing, Timings.Of(firstS, secondS).ToString());

    [Fact]
    public void A_trial_that_needed_no_recovery_is_not_mistaken_for_one_that_never_recovers() =>
        Assert.Equal((0, Never), (Timings.TimeOf(double.NaN, OutcomeKind.CaughtUp), Timings.TimeOf(double.NaN, OutcomeKind.NotRecovered)));
}
