using MathNet.Numerics.Distributions;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Questions.Sizing;

/// <summary>
/// Extrapolates the length of rare outages from a log too short to show them. Two distributions are fitted to the excess over the
/// median, since short outages say nothing about long ones. The gap between the two shows the uncertainty.
/// </summary>
internal static class TailGuess
{
    /// <summary>Fewer outages than this are not worth a fit.</summary>
    public const int FewestOutages = 20;

    /// <summary>Guesses the length that a share of all outages do not exceed.</summary>
    public static (double ShorterS, double LongerS)? Of(IReadOnlyList<double> outagesS, double share)
    {
        double[] sorted = [.. outagesS.Order()];
        var half = sorted.Length / 2;
        if (sorted.Length < FewestOutages)
        {
            return null;
        }

        var median = sorted[half - 1];
        double[] beyond = [.. sorted.Skip(half).Select(outageS => outageS - median).Where(excessS => excessS > 0)];
        if (beyond.Distinct().Count() < FewestOutages / 4)
        {
            return null;
        }

        var rare = (1 - share) * sorted.Length / beyond.Length;
        var logNormal = median + LogNormal.Estimate(beyond).InverseCumulativeDistribution(1 - rare);
        var weibull = Weibull.Estimate(beyond);
        var stretched = median + (weibull.Scale * DeterministicMath.Pow(-DeterministicMath.Log(rare), 1 / weibull.Shape));
        return double.IsFinite(logNormal) && double.IsFinite(stretched)
            ? (Math.Min(logNormal, stretched), Math.Max(logNormal, stretched))
            : null;
    }
}
