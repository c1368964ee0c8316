namespace WalSweep.Analysis.Statistics;

/// <summary>Finds where a test begins to fail, between a value that passes and one that fails. Neither of those two is tested.</summary>
internal static class Bisection
{
    /// <summary>A search towards 0 never reaches a relative precision, so the steps are limited too.</summary>
    private const int _mostSteps = 60;

    private const double _precision = 1e-4;

    /// <summary>The last value that passed. <paramref name="between"/> gets that and the last that failed, and says null to stop.</summary>
    public static double Narrow(
        double passing, double failing, Predicate<double> passes, Func<double, double, double?> between, int mostSteps = int.MaxValue)
    {
        for (var step = 0; step < mostSteps && between(passing, failing) is { } next; step++)
        {
            (passing, failing) = passes(next) ? (next, failing) : (passing, next);
        }

        return passing;
    }

    /// <summary>A passing whole number whose neighbour fails.</summary>
    public static long Whole(long passing, long failing, Predicate<long> passes)
    {
        static double? Between(double one, double other) => Math.Abs(one - other) > 1 ? Math.Floor((one + other) / 2) : null;
        return (long)Narrow(passing, failing, number => passes((long)number), Between);
    }

    /// <summary>The largest number in a range that passes, to four digits; the first if none does.</summary>
    public static double Largest(double first, double last, Predicate<double> passes)
    {
        static double? Between(double low, double high) => high - low > _precision * Math.Abs(low) ? (low + high) / 2 : null;
        return Narrow(first, last, passes, Between, _mostSteps);
    }

    /// <summary>The smallest number in a range that passes, to four digits; the last if none does.</summary>
    public static double Least(double first, double last, Predicate<double> passes) => -Largest(-last, -first, number => passes(-number));
}
