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

    /// <summary>Rows that repeat more slowly than this may be outages from a scheduled job.</summary>
    private const long _longestUsualStep = 15 * TimeSpan.TicksPerMinute;

    /// <summary>A group of this many rows at most, this close together, with a quick period, is a check and its retries.</summary>
    private const long _longestRetryStep = 10 * TimeSpan.TicksPerSecond;
    private const int _mostTries = 5;

    private const long _longestQuickPeriod = 2 * TimeSpan.TicksPerMinute;

    /// <summary>Two or three pauses between outages are sometimes equal by chance.</summary>
    private const int _leastConvincingRepeats = 4;

    /// <summary>Pauses that are only roughly equal need more repeats to rule out chance.</summary>
    private const int _leastRoughRepeats = 8;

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
        bool Repeats(long pause) => pause > _longestUsualStep
            ? CountNear(judged, pause, _periodTolerance) >= _leastConvincingRepeats
            : CountNear(judged, pause) > 1;
        return judged.Where(Repeats).OrderDescending().DefaultIfEmpty().MaxBy(pause => CountNear(judged, pause));
    }

    /// <summary>
    /// Failed checks come in groups. If each group is an outage, the step is the pause within a group. If each is one check with its
    /// retries, it is the period of the groups. Retries are a few rows in quick succession, at a regular period.
    /// </summary>
    /// <param name="hosts">The pauses of each host.</param>
    /// <param name="within">The usual pause within a group.</param>
    public static LogStep OfFailedChecks(List<List<long>> hosts, long within)
    {
        if (within == 0)
        {
            return default;
        }

        List<Group> groups = [.. hosts.SelectMany(pauses => GroupsOf(pauses, within))];
        List<long> intervals = [.. groups.Select(group => group.UntilNext).OfType<long>()];
        var areSmall = groups.TrueForAll(group => group.Rows <= _mostTries);
        var areQuick = areSmall && within <= _longestRetryStep;

        var judged = intervals.Take(JudgedPauses).ToList();
        var period = PeriodOf(judged, _periodTolerance, Math.Min(_leastConvincingRepeats, judged.Count))
            ?? PeriodOf(judged, _tolerance, _leastRoughRepeats);
        if (period is { } regular && areQuick && regular <= _longestQuickPeriod)
        {
            // A short period may be the pause before a later retry.
            return new(within, regular > _longestRetryStep ? regular : OfFailedChecks(hosts, regular).Step);
        }

        // If most pauses are longer than the usual one, as with retries that back off, the rows show no step.
        var isUsualPauseRare = hosts.Sum(pauses => CountNear(pauses, within)) <= ShortOnes(intervals).Count;
        if (period is null && areSmall && isUsualPauseRare)
        {
            return new(within, Step: 0);
        }

        // Checks that start late, or only a few in a row, do not show their period.
        var areClose = 2 * intervals.Count(interval => interval <= _longestQuickPeriod) >= intervals.Count;
        var mayHidePeriod = areQuick && (areClose || intervals.Count < _leastConvincingRepeats);
        return new(within, within, RetryPeriod: period ?? (mayHidePeriod ? intervals.DefaultIfEmpty().Min() : 0));
    }

    private static List<long> ShortOnes(IEnumerable<long> pauses) =>
        [.. pauses.Where(pause => pause <= _longestGuessedStep).Take(JudgedPauses)];

    private static int CountNear(List<long> pauses, long step, double tolerance = _tolerance) =>
        pauses.Count(pause => IsNear(pause, step, tolerance));

    /// <summary>Scheduled checks are one period apart, or two or more if some passed. Returns that period, if there is one.</summary>
    private static long? PeriodOf(List<long> intervals, double tolerance, int leastRepeats)
    {
        bool IsPeriod(long period)
        {
            var repeats = CountNear(intervals, period, tolerance);
            var belowTwoPeriods = intervals.Count(interval => interval < 2 * (1 - tolerance) * period);
            return repeats > 1 && repeats >= leastRepeats && repeats >= _most * belowTwoPeriods;
        }

        var periods = intervals.Where(IsPeriod).OrderDescending().ToList();
        return periods.Count == 0 ? null : periods.MaxBy(period => CountNear(intervals, period, tolerance));
    }

    private static IEnumerable<Group> GroupsOf(List<long> pauses, long within)
    {
        var (rows, length) = (1, 0L);
        foreach (var pause in pauses)
        {
            length += pause;
            if (pause > GapSteps * within)
            {
                yield return new(rows, length);
                (rows, length) = (0, 0);
            }

            rows++;
        }

        yield return new(rows, UntilNext: null);
    }

    /// <summary>One host's rows between two gaps, and the time from their start to the start of the next group.</summary>
    private readonly record struct Group(int Rows, long? UntilNext);
}

/// <summary>How often a whole log's checks run.</summary>
/// <param name="UsualPause">The usual time between rows; 0 if they are events.</param>
/// <param name="Step">The time between checks. It is longer if checks are retried, and 0 if the rows do not tell.</param>
/// <param name="RetryPeriod">The step if each group of rows is one check and its retries; 0 if that is not in doubt.</param>
/// <param name="IsGiven">Whether the user gave the step.</param>
internal readonly record struct LogStep(long UsualPause, long Step, long RetryPeriod = 0, bool IsGiven = false)
{
    /// <summary>A longer time is written in minutes.</summary>
    private const double _longestInSeconds = 120;

    public static string Rounded(long ticks) => Period.SecondsOf(ticks) switch
    {
        < 1 and var seconds => FormattableString.Invariant($"{1000 * seconds:0} ms"),
        < _longestInSeconds and var seconds => FormattableString.Invariant($"{seconds:0} s"),
        var seconds => FormattableString.Invariant($"{seconds / 60:0.#} min"),
    };
}
