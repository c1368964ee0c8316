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

    /// <summary>The share that counts as "most".</summary>
    private const double _most = 0.7;

    /// <summary>Among irregular rows, a longer pause is a gap even if it repeats, as when a host fails every night.</summary>
    private const long _longestGuessedStep = TimeSpan.TicksPerHour;

    /// <summary>Groups of rows that recur more slowly may as well be outages from a scheduled job.</summary>
    private const long _longestRetriedStep = 15 * TimeSpan.TicksPerMinute;

    private const long _longestRetryStep = 10 * TimeSpan.TicksPerSecond;
    private const int _mostUsualRetries = 4, _mostPossibleRetries = 9;

    /// <summary>Two or three pauses between outages are sometimes equal by chance.</summary>
    private const int _leastConvincingRepeats = 4;

    public static bool IsNear(long pause, long step, double tolerance = _tolerance) => Math.Abs(pause - step) <= tolerance * step;

    /// <summary>The median pause, if most are near it.</summary>
    public static long Regular(List<long> pauses)
    {
        var median = pauses.Order().ElementAt(pauses.Count / 2);
        return CountNear(pauses, median) >= _most * pauses.Count ? median : 0;
    }

    /// <summary>The pause that repeats most often, or 0 if none repeats. The longer pause wins a tie.</summary>
    public static long Commonest(IEnumerable<long> pauses)
    {
        var judged = ShortOnes(pauses);
        var commonest = judged.OrderDescending().DefaultIfEmpty().MaxBy(step => CountNear(judged, step));
        return CountNear(judged, commonest) > 1 ? commonest : 0;
    }

    /// <summary>
    /// Failed checks come in groups. If each group is an outage, the step is the pause within a group. If each is one check with its
    /// retries, it is the pause between groups. If the rows allow both, there is no step, because the sizes would differ many times over.
    /// </summary>
    /// <param name="hosts">The pauses of each host.</param>
    /// <param name="within">The usual pause within a group.</param>
    public static long OfFailedChecks(List<List<long>> hosts, long within)
    {
        if (within == 0)
        {
            return 0;
        }

        List<int> sizes = [.. hosts.SelectMany(pauses => GroupSizes(pauses, within))];
        var retries = sizes.DefaultIfEmpty().Max() - 1;
        var between = hosts.SelectMany(pauses => pauses).Where(pause => pause > GapSteps * within).ToList();
        var candidates = ShortOnes(between);
        if (candidates.Count == 0 || retries > _mostPossibleRetries)
        {
            return within;
        }

        var isQuickEnoughForRetries = within <= _longestRetryStep && retries <= _mostUsualRetries;
        var period = PeriodOf(candidates);
        var repeats = CountNear(candidates, period, _periodTolerance);
        var hasSchedule = period > _longestRetriedStep ? repeats >= _leastConvincingRepeats : period > 0;
        if (!hasSchedule)
        {
            // Outages differ in length, but every failed check has as many retries. Retries that back off have mostly longer pauses.
            var areAlike = sizes.Count(size => size == retries + 1) >= _most * sizes.Count;
            var backsOff = hosts.Sum(pauses => CountNear(pauses, within)) <= candidates.Count;
            return (isQuickEnoughForRetries && areAlike) || backsOff ? 0 : within;
        }

        var isBeyondChance = repeats >= Math.Min(_leastConvincingRepeats, between.Count);
        if (!isQuickEnoughForRetries || !isBeyondChance || period > _longestRetriedStep)
        {
            return 0;
        }

        // A short period may be the pause before a later retry.
        return period > _longestRetryStep ? period : OfFailedChecks(hosts, period);
    }

    private static List<long> ShortOnes(IEnumerable<long> pauses) =>
        [.. pauses.Where(pause => pause <= _longestGuessedStep).Take(JudgedPauses)];

    private static int CountNear(List<long> pauses, long step, double tolerance = _tolerance) =>
        pauses.Count(pause => IsNear(pause, step, tolerance));

    /// <summary>Checks on a schedule are one period apart, or at least two. Returns the pause that repeats in this way, or 0.</summary>
    private static long PeriodOf(List<long> pauses)
    {
        bool IsPeriod(long period)
        {
            var repeats = CountNear(pauses, period, _periodTolerance);
            var belowTwoPeriods = pauses.Count(pause => pause < 2 * (1 - _periodTolerance) * period);
            return repeats > 1 && repeats >= _most * belowTwoPeriods;
        }

        return pauses.Where(IsPeriod).OrderDescending().DefaultIfEmpty().MaxBy(period => CountNear(pauses, period, _periodTolerance));
    }

    /// <summary>The number of rows in each of a host's groups.</summary>
    private static IEnumerable<int> GroupSizes(List<long> pauses, long within)
    {
        var rows = 1;
        foreach (var pause in pauses)
        {
            if (pause > GapSteps * within)
            {
                yield return rows;
                rows = 0;
            }

            rows++;
        }

        yield return rows;
    }
}

/// <summary>How often a whole log's checks run.</summary>
/// <param name="UsualPause">The usual time between rows; 0 if they are events.</param>
/// <param name="Step">The time between checks. It is longer if checks are retried, and 0 if the rows do not tell.</param>
internal readonly record struct LogStep(long UsualPause, long Step);
