using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Why;

/// <summary>A factor's total effect: the share of the variance that would be left if all other factors were known.</summary>
internal sealed record Effect(string Name, double Total, Interval Interval);

/// <summary>Measures total effects (Sobol) from pairs of scenarios that differ in the random numbers of one factor (Jansen).</summary>
internal static class Effects
{
    private const int _pairs = 2500;

    /// <summary>First scenario number for redrawn factors, far beyond the survey's.</summary>
    private const long _otherScenarios = 1L << 38;

    /// <summary>The effects, the largest first; none if the result never varies.</summary>
    public static List<Effect> Of(Survey survey, Question question, ParallelOptions options)
    {
        var factors = survey.Factors;
        var effects = question.IsOfTime ? OnTime(survey, question, factors, options) : OnEvent(survey, question, factors, options);
        return [.. effects.OrderByDescending(effect => effect.Total)];
    }

    /// <summary>
    /// For a binary result, the total effect is the chance that the rarer result flips, divided by the share of the other. So only
    /// scenarios with the rarer result are needed.
    /// </summary>
    private static IEnumerable<Effect> OnEvent(Survey survey, Question question, List<Factor> factors, ParallelOptions options)
    {
        var isCase = survey.CasesOf(question);
        var share = (double)isCase.Count(one => one) / isCase.Length;
        var isRarer = share <= 0.5;
        int[] starts = [.. Enumerable.Range(0, isCase.Length).Where(index => isCase[index] == isRarer).Take(_pairs)];
        if (starts.Length == 0)
        {
            return [];
        }

        var flips = Vary(survey, question, factors, starts, options, trials => (question.SeverityOf(trials) > 0) != isRarer ? 1 : 0);
        var rest = Math.Max(share, 1 - share);
        return factors.Select((factor, index) =>
        {
            var count = (long)flips.Sum(row => row[index]);
            var interval = Proportion.Of(count, starts.Length);
            return new Effect(factor.Name, Math.Min(1, count / rest / starts.Length),
                new(Math.Min(1, interval.Low / rest), Math.Min(1, interval.High / rest)));
        });
    }

    private static IEnumerable<Effect> OnTime(Survey survey, Question question, List<Factor> factors, ParallelOptions options)
    {
        const double Z95 = 1.96;
        var (mean, squares) = (survey.LogRatios.Average(), survey.LogRatios.Average(value => value * value));
        var variance = squares - (mean * mean);
        if (variance < 1e-12)
        {
            return [];
        }

        var varied = Vary(survey, question, factors, [.. Enumerable.Range(0, _pairs)], options, trials => Question.LogRatioOf(trials));
        return factors.Select((factor, index) =>
        {
            double[] terms =
                [.. varied.Select((row, start) => row[index] - survey.LogRatios[start]).Select(step => step * step / (2 * variance))];
            var total = terms.Average();
            var error = Z95 * Math.Sqrt(terms.Average(term => (term - total) * (term - total)) / terms.Length);
            return new Effect(factor.Name, Math.Min(1, total), new(Math.Clamp(total - error, 0, 1), Math.Min(1, total + error)));
        });
    }

    /// <summary>For each starting scenario, the result with each factor redrawn.</summary>
    private static double[][] Vary(
        Survey survey, Question question, List<Factor> factors, int[] starts, ParallelOptions options, Func<TrialPair, double> resultOf)
    {
        var results = new double[starts.Length][];
        ScenarioMixer.For(starts.Length, survey.Config, options, (mixer, index) => results[index] =
        [
            .. factors.Select(factor =>
            {
                mixer.Begin(starts[index]).Replace(factor, _otherScenarios + starts[index]);
                return resultOf(mixer.Run(question));
            }),
        ]);
        return results;
    }
}
