using System.Numerics;
using MathNet.Numerics;
using MathNet.Numerics.Distributions;

namespace WalSweep.Tests.Analysis.Statistics;

/// <summary>Compares tails with exact integer sums, with MathNet where it is accurate, and with limit laws where it is not.</summary>
public sealed class BinomialTailsTests(ITestOutputHelper output)
{
    private const long Most = 100_000_000_000;

    /// <summary>The shares are exact in binary, so each sum is an integer divided by a power of two.</summary>
    [Theory]
    [InlineData(1, 512)]
    [InlineData(2, 100)]
    [InlineData(30, 512)]
    [InlineData(300, 3)]
    [InlineData(300, 1000)]
    [InlineData(1000, 512)]
    public void Tails_match_exact_sums(int trials, int shareOf1024)
    {
        var share = shareOf1024 / 1024.0;
        var (sum, choices) = (BigInteger.Zero, BigInteger.One);
        for (var successes = 0; successes < trials; successes++)
        {
            var mass = choices * BigInteger.Pow(shareOf1024, successes) * BigInteger.Pow(1024 - shareOf1024, trials - successes);
            sum += mass;
            choices = choices * (trials - successes) / (successes + 1);
            var scale = trials * 10 * Math.Log(2);
            Assert.Equal(BigInteger.Log(mass) - scale, BinomialTails.LogMass(successes, trials, share), 3e-12);
            Assert.Equal(BigInteger.Log(sum) - scale, BinomialTails.LogAtMost(successes, trials, share), 3e-12);
            Assert.Equal(BigInteger.Log((BigInteger.One << (10 * trials)) - sum) - scale,
                BinomialTails.LogAtLeast(successes + 1, trials, share), 3e-12);
        }
    }

    [Fact]
    public void Tails_of_20000_coin_tosses_match_exact_sums()
    {
        const int Trials = 20_000;
        var (sum, choices, worst) = (BigInteger.Zero, BigInteger.One, 0.0);
        for (var successes = 0; successes < Trials * 52 / 100; successes++)
        {
            sum += choices;
            choices = choices * (Trials - successes) / (successes + 1);
            if (successes % 100 == 0)
            {
                worst = Math.Max(
                    worst, Math.Abs(BigInteger.Log(sum) - (Trials * Math.Log(2)) - BinomialTails.LogAtMost(successes, Trials, 0.5)));
            }
        }

        output.WriteLine(FormattableString.Invariant($"logarithms off by at most {worst:E1}"));
        Assert.InRange(worst, 0, 3e-11);
    }

    [Theory]
    [InlineData(100_000, 0.3)]
    [InlineData(1_000_000, 0.001)]
    [InlineData(1_000_000, 0.9)]
    public void Tails_match_MathNet_for_moderate_counts(int trials, double share)
    {
        var deviation = Math.Sqrt(trials * share * (1 - share));
        for (var away = -6; away <= 6; away += 2)
        {
            var successes = (long)((trials * share) + (away * deviation));
            Assert.Equal(Math.Log(SpecialFunctions.BetaRegularized(trials - successes, successes + 1, 1 - share)),
                BinomialTails.LogAtMost(successes, trials, share), 1e-8);
        }
    }

    /// <summary>With few expected successes, the Poisson and binomial distributions differ by at most 10⁻⁹ here.</summary>
    [Fact]
    public void Rare_successes_in_100_billion_trials_follow_the_Poisson_distribution()
    {
        for (var successes = 0; successes <= 40; successes++)
        {
            Assert.Equal(
                new Poisson(12).CumulativeDistribution(successes), Math.Exp(BinomialTails.LogAtMost(successes, Most, 12.0 / Most)), 1e-9);
        }
    }

    /// <summary>With a coin the next term after the normal law is of order z⁴/n: 10⁻⁸ at most here.</summary>
    [Fact]
    public void Tails_of_100_billion_coin_tosses_follow_the_normal_distribution()
    {
        var worst = 0.0;
        for (var away = -8; away <= 8; away++)
        {
            var successes = (Most / 2) + (long)(away * Math.Sqrt(Most) / 2);
            var z = (successes + 0.5 - (Most / 2)) / (Math.Sqrt(Most) / 2);
            worst = Math.Max(
                worst, Math.Abs(Math.Log(SpecialFunctions.Erfc(-z / Math.Sqrt(2)) / 2) - BinomialTails.LogAtMost(successes, Most, 0.5)));
        }

        output.WriteLine(FormattableString.Invariant($"logarithms off by at most {worst:E1}"));
        Assert.InRange(worst, 0, 2e-8);
    }

    [Fact]
    public void Edge_cases_are_exact_and_invalid_arguments_are_rejected()
    {
        Assert.Equal(0, BinomialTails.LogAtMost(0, 0, 0.3));
        Assert.Equal(0, BinomialTails.LogAtMost(7, 7, 0.3));
        Assert.Equal(0, BinomialTails.LogAtLeast(0, 7, 0.3));
        Assert.Equal(0, BinomialTails.LogAtMost(0, 7, 0));
        Assert.Equal(double.NegativeInfinity, BinomialTails.LogAtMost(6, 7, 1));
        Assert.Equal(Most * Math.Log(0.5), BinomialTails.LogAtMost(0, Most, 0.5));
        Assert.Throws<ArgumentOutOfRangeException>(() => BinomialTails.LogAtMost(8, 7, 0.5));
        Assert.Throws<ArgumentOutOfRangeException>(() => BinomialTails.LogAtMost(-1, 7, 0.5));
        Assert.Throws<ArgumentOutOfRangeException>(() => BinomialTails.LogAtMost(1, 7, double.NaN));
    }
}
