namespace WalSweep.Tests.Analysis.Counting;

/// <summary>The results of any valid config must fit the counted ranges. Otherwise means and quantiles would be undefined.</summary>
public sealed class LargestCountsTests
{
    /// <summary>
    /// An upper bound on a trial's length: every drawn duration at its maximum, back to back, followed by the longest horizon.
    /// </summary>
    private static double LongestS => RecoveryParameters.Horizon.Max + WeatherParameters.OutageStart.Max
        + (WeatherParameters.MaxOutages * (WeatherParameters.Outage.Max + WeatherParameters.OutageGap.Max))
        + (ScenarioParameters.MaxReplicas * WeatherParameters.CorrelatedDelay.Max)
        + WeatherParameters.PrimaryLossDelay.Max
        + (WeatherParameters.MaxPrimaryLosses * (WeatherParameters.PrimaryLoss.Max + WeatherParameters.PrimaryLossGap.Max))
        + WeatherParameters.BurstDelay.Max + WeatherParameters.BurstDuration.Max;

    [Fact]
    public void The_longest_possible_trial_fits_the_time_range() => Assert.InRange(LongestS, 0, CellTimes.HighestS);

    [Fact]
    public void The_longest_possible_trial_fits_the_histogram() => Assert.InRange(LongestS, 0, LogHistogram.Highest);
}
