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

    [Theory]
    [InlineData(900, 0, "clearly sooner")]
    [InlineData(0, 0, "about the same")]
    [InlineData(0, 900, "clearly later")]
    public void A_rebuild_in_place_of_a_catch_up_is_judged_by_its_time(long sooner, long later, string shown)
    {
        static bool IsRebuiltInstead(OutcomeKind first, OutcomeKind second) =>
            (first, second) == (OutcomeKind.CaughtUp, OutcomeKind.RebuiltByDecision);
        var cell = Changes.Of(
            (first, second) => IsRebuiltInstead(first, second) ? 1000 : 0,
            (timing, first, second) => !IsRebuiltInstead(first, second) ? 0 : timing == Timing.ClearlySooner ? sooner : later);
        Assert.Equal((shown, 1000L), (cell.Label(cell.Shown.Kind), cell.Total));
    }

    [Theory]
    [InlineData(300_000, 0, 200_001, 0, 499_999, "about the same", 0)] // Significant, but small.
    [InlineData(300_000, 0, 200_000, 0, 500_000, "clearly sooner", 100_000)]
    [InlineData(5, 0, 0, 0, 0, "about the same", 0)] // Large, but it may be chance.
    [InlineData(0, 0, 60, 50, 890, "clearly later", 110)]
    [InlineData(500, 20, 0, 120, 360, "does not recover", 100)] // Faster recoveries do not make up for lost replicas.
    [InlineData(0, 150, 150, 0, 700, "recovers instead", 150)]
    public void A_cell_shows_a_change_that_is_both_sizeable_and_significant(
        long sooner, long recovers, long later, long lost, long same, string shown, long net)
    {
        var cell = new Changes([sooner, recovers, later, lost, same], AreOfTimes: true);
        Assert.Equal((shown, net), (cell.Label(cell.Shown.Kind), cell.Shown.Net));
    }
}
