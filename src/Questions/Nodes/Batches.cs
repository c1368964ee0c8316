using WalSweep.Analysis.Statistics;

namespace WalSweep.Questions.Nodes;

/// <summary>
/// Finds errors from the scatter between batches of consecutive scenarios. The volumes of a node share their weather, so a formula for
/// independent trials would not hold.
/// </summary>
internal static class Batches
{
    private const int _most = 16;

    /// <summary>Student's t for 95 % and 15 degrees of freedom. Only the rough samples of a search have fewer batches.</summary>
    private const double _errorsIn95 = 2.131;

    /// <summary>The start and the length of each batch of so many scenarios.</summary>
    public static List<(int Start, int Count)> Of(int scenarios)
    {
        var length = (scenarios + _most - 1) / _most;
        return [.. Enumerable.Sequence(0, scenarios - 1, length).Select(start => (start, Math.Min(length, scenarios - start)))];
    }

    /// <summary>The half width of the 95 % interval of their mean; +∞ for a single batch.</summary>
    public static double ErrorOf(IReadOnlyList<double> batchValues)
    {
        var mean = batchValues.Average();
        var squares = batchValues.Sum(value => (value - mean) * (value - mean));
        var count = batchValues.Count;
        return count == 1 ? double.PositiveInfinity : _errorsIn95 * Math.Sqrt(squares / (count - 1) / count);
    }

    public static Measured MeanOf<T>(T[] scenarios, Func<T, double> valueOf)
    {
        var mean = scenarios.Average(valueOf);
        if (double.IsInfinity(mean))
        {
            return new(mean, Interval.At(mean));
        }

        var error = ErrorOf(Of(scenarios.Length).ConvertAll(batch => scenarios.Skip(batch.Start).Take(batch.Count).Average(valueOf)));
        return new(mean, new(Math.Max(0, mean - error), mean + error));
    }
}
