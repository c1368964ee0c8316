namespace WalSweep.Readers;

/// <summary>Finds the time between checks, the step, from the pauses between rows. All times are in ticks, and 0 means no step.</summary>
internal static class CheckSteps
{
    /// <summary>A pause longer than this many steps is a gap in the checks.</summary>
    public const int GapSteps = 3;

    public const int JudgedPauses = 1000;

    private const double _tolerance = 0.2;

    /// <summary>Tighter, because the pauses between a few outages are often within a fifth of each other by chance.</summary>
    private const double _periodTolerance = 0.05;

    private const double _leastRegularShare = 0.7, _leastDominantShare = 0.5;

    /// <summary>Among irregular rows, a longer pause is a gap even if it repeats, as when a host fails every night.</summary>
    private const long _longestGuessedStep = TimeSpan.TicksPerHour;

    private const long _longestRetryStep = 10 * TimeSpan.TicksPerSecond;
    private const int _mostUsualRetries = 4, _mostPossibleRetries = 9;

    public static bool IsNear(long pause, long step, double tolerance = _tolerance) => Math.Abs(pause - step) <= tolerance * step;

    /// <summary>The median pause, if most are near it.</summary>
    public static long Regular(List<long> pauses)
    {
        var median = pauses.Order().ElementAt(pauses.Count / 2);
        return CountNear(pauses, median) >= _leastRegularShare * pauses.Count ? median : 0;
    }

    /// <summary>The step of failed checks whose pauses are mostly gaps or retries.</summary>
    public static long Guess(IEnumerable<long> pauses)
    {
        List<long> all = [.. pauses];
        return BeyondRetries(all, Commonest(ShortOnes(all), _tolerance));
    }

    /// <summary>
    /// The step of failed checks, given their usual pause. They come in groups. Each group is an outage, or one check with its retries.
    /// If the pauses allow both, there is no step, because the sizes would differ many times over.
    /// </summary>
    public static long BeyondRetries(List<long> pauses, long usual)
    {
        if (usual == 0)
        {
            return 0;
        }

        var betweenGroups = ShortOnes(pauses.Where(pause => pause > GapSteps * usual));
        var retries = LongestRun(pauses, GapSteps * usual);
        if (betweenGroups.Count == 0 || retries > _mostPossibleRetries)
        {
            return usual;
        }

        var period = Commonest(betweenGroups, _periodTolerance);
        var groupsRecur = CountNear(betweenGroups, period, _periodTolerance) >= _leastDominantShare * betweenGroups.Count;
        if (usual > _longestRetryStep || retries > _mostUsualRetries)
        {
            // Retries that back off have more long pauses than usual ones.
            var areOutages = !groupsRecur && CountNear(pauses, usual) > betweenGroups.Count;
            return areOutages ? usual : 0;
        }

        if (!groupsRecur)
        {
            return 0;
        }

        // A short period may be the pause before a later retry.
        return period > _longestRetryStep ? period : BeyondRetries(pauses, period);
    }

    private static List<long> ShortOnes(IEnumerable<long> pauses) =>
        [.. pauses.Where(pause => pause <= _longestGuessedStep).Take(JudgedPauses)];

    private static int CountNear(List<long> pauses, long step, double tolerance = _tolerance) =>
        pauses.Count(pause => IsNear(pause, step, tolerance));

    /// <summary>The longer pause wins a tie. 0 if no pause repeats.</summary>
    private static long Commonest(List<long> pauses, double tolerance)
    {
        var commonest = pauses.OrderDescending().DefaultIfEmpty().MaxBy(step => CountNear(pauses, step, tolerance));
        return CountNear(pauses, commonest, tolerance) > 1 ? commonest : 0;
    }

    /// <summary>The most consecutive pauses that stay within the limit.</summary>
    private static int LongestRun(List<long> pauses, long limit)
    {
        var (run, longest) = (0, 0);
        foreach (var pause in pauses)
        {
            run = pause <= limit ? run + 1 : 0;
            longest = Math.Max(longest, run);
        }

        return longest;
    }
}
