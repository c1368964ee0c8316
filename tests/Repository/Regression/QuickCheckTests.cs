using WalSweep.Benchmarks.Probe;
using WalSweep.Benchmarks.Regression;
using Comparison = WalSweep.Benchmarks.Regression.Comparison;

namespace WalSweep.Tests.Repository.Regression;

/// <summary>How the quick check sums up its turns, and when it stops.</summary>
public sealed class QuickCheckTests
{
    private static readonly TimeSpan _early = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _late = TimeSpan.FromMinutes(3);

    [Fact]
    public void Five_pairs_are_enough_to_pass_despite_one_slow_process()
    {
        var result = Result([0.99, 1.01, 1.2, 1, 0.98]);
        Assert.False(result.IsRegression);
        Assert.False(QuickCheck.NeedsMorePairs(result, _early));
        Assert.Equal(0.9375, result.Comparisons[0].Ratio.Confidence);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(7, false)]
    [InlineData(8, true)]
    public void A_slowdown_of_a_tenth_is_measured_until_eight_pairs_prove_it_however_long_that_takes(int pairs, bool isProven)
    {
        var result = Result([.. Enumerable.Range(0, pairs).Select(pair => 1.08 + (0.005 * pair))]);
        Assert.Equal(isProven, result.IsRegression);
        Assert.Equal(!isProven, QuickCheck.NeedsMorePairs(result, _early));
        Assert.Equal(!isProven, QuickCheck.NeedsMorePairs(result, _late));
    }

    [Theory]
    [InlineData(8, 60, true)]
    [InlineData(8, 170, false)]
    [InlineData(16, 60, false)]
    public void A_row_that_stays_in_doubt_gets_more_pairs_until_time_or_pairs_run_out(int pairs, int elapsedS, bool goesOn)
    {
        var result = Result([.. Enumerable.Range(0, pairs).Select(pair => pair % 2 == 0 ? 0.98 : 1.12)]);
        Assert.Equal(Finding.InDoubt, result.Comparisons[0].Finding);
        Assert.False(result.IsRegression);
        Assert.Equal(goesOn, QuickCheck.NeedsMorePairs(result, TimeSpan.FromSeconds(elapsedS)));
    }

    [Fact]
    public void An_allocation_in_a_new_version_fails_without_more_pairs()
    {
        var result = Result([1.1, 1.1, 1.1, 1.1, 1.1]) with { NewVersions = [Trial(100, 24)] };
        Assert.True(result.IsRegression);
        Assert.False(QuickCheck.NeedsMorePairs(result, _early));
    }

    [Fact]
    public void A_disturbed_turn_does_not_move_the_ratio_but_its_allocations_count()
    {
        var (old, current) = QuickCheck.MedianTurn([(Trial(100), Trial(900, 24)), (Trial(500, 8), Trial(100)), (Trial(200), Trial(220))]);
        Assert.Equal(Trial(200, 8), old);
        Assert.Equal(Trial(220, 24), current);
    }

    [Fact]
    public void A_new_version_gets_its_median_time() =>
        Assert.Equal((null, Trial(120)), QuickCheck.MedianTurn([(null, Trial(120)), (null, Trial(900)), (null, Trial(100))]));

    private static CheckResult Result(double[] ratios)
    {
        var options = new CheckOptions("main", null, IsFull: false, null, null, QuickCheck.DefaultTolerance);
        var comparison =
            Comparison.Of([.. ratios.Select(_ => Trial(100))], [.. ratios.Select(ratio => Trial(100 * ratio))], options.Tolerance);
        var revision = RegressionReportTests.CheckoutOf("a1 (first)", "11.0.100", "11.0.0");
        return new CheckResult(options, revision, revision, ratios.Length, [comparison], SameRows: true);
    }

    private static Reading Trial(double timeNs, long allocatedBytes = 0) => new("v2", "trial", timeNs, 12.5, allocatedBytes);
}
