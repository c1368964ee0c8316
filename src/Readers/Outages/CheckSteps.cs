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

    /// <summary>Rows that are closer together than this are more likely retries than checks.</summary>
    private const long _shortestUsualStep = 4 * TimeSpan.TicksPerSecond;

    /// <summary>Rows that repeat more slowly than this may be outages from a scheduled job.</summary>
    private const long _longestUsualStep = 15 * TimeSpan.TicksPerMinute;

    private const long _longestRetryStep = 10 * TimeSpan.TicksPerSecond;
    private const int _mostUsualRetries = 4, _mostPossibleRetries = 9;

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
    /// retries, it is the time from one group to the next. If the rows allow both, there is no step: the sizes would differ too much.
    /// </summary>
    /// <param name="hosts">The pauses of each host.</param>
    /// <param name="within">The usual pause within a group.</param>
    public static long OfFailedChecks(List<List<long>> hosts, long within)
    {
        if (within == 0)
        {
            return 0;
        }

        var groups = new Groups(hosts, within);
        if (groups.MustBeOutages)
        {
            return within;
        }

        var period = PeriodOf(groups.Intervals, _periodTolerance);
        var isBeyondChance = groups.RepeatBeyondChance(period);
        var hasSchedule = period > _longestUsualStep ? isBeyondChance : period > 0;
        if (!hasSchedule)
        {
            return groups.SeemToBackOff || groups.LookLikeRetries || groups.HaveRoughSchedule ? 0 : within;
        }

        if (!groups.MayBeRetries || !isBeyondChance || period > _longestUsualStep)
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

    /// <summary>Scheduled checks are one period apart, or two or more if some passed. Returns that period, or 0.</summary>
    private static long PeriodOf(List<long> intervals, double tolerance)
    {
        List<long> pauses = [.. intervals.Where(interval => interval <= 2 * _longestGuessedStep).Take(JudgedPauses)];
        bool IsPeriod(long period)
        {
            var repeats = CountNear(pauses, period, tolerance);
            var belowTwoPeriods = pauses.Count(pause => pause < 2 * (1 - tolerance) * period);
            return repeats > 1 && repeats >= _most * belowTwoPeriods;
        }

        var periods = ShortOnes(pauses).Where(IsPeriod);
        return periods.OrderDescending().DefaultIfEmpty().MaxBy(period => CountNear(pauses, period, tolerance));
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

    /// <summary>The signs that tell whether a log's groups of rows are outages, or checks with their retries.</summary>
    private sealed class Groups
    {
        private readonly long _usualPause;
        private readonly int _mostRetries;
        private readonly List<long> _shortIntervals;

        /// <summary>Outages differ in length, but failed checks usually have the same number of retries.</summary>
        private readonly bool _areAlike;

        public Groups(List<List<long>> hosts, long within)
        {
            List<Group> groups = [.. hosts.SelectMany(pauses => GroupsOf(pauses, within))];
            Intervals = [.. groups.Select(group => group.UntilNext).OfType<long>()];
            _usualPause = within;
            _shortIntervals = ShortOnes(Intervals);
            _mostRetries = groups.Select(group => group.Rows).DefaultIfEmpty().Max() - 1;
            _areAlike = groups.Count(group => group.Rows == _mostRetries + 1) >= _most * groups.Count;
            SeemToBackOff = hosts.Sum(pauses => CountNear(pauses, within)) <= _shortIntervals.Count;
        }

        /// <summary>The times from the start of each group to the start of the next.</summary>
        public List<long> Intervals { get; }

        /// <summary>Whether most pauses are longer than the usual one, as with retries that back off.</summary>
        public bool SeemToBackOff { get; }

        /// <summary>Whether the groups are too far apart to be checks, or one has too many rows to be retries.</summary>
        public bool MustBeOutages => _shortIntervals.Count == 0 || _mostRetries > _mostPossibleRetries;

        public bool MayBeRetries => _usualPause <= _longestRetryStep && _mostRetries <= _mostUsualRetries;

        public bool LookLikeRetries => MayBeRetries && _areAlike && _usualPause < _shortestUsualStep;

        /// <summary>Checks that start late keep their schedule only roughly.</summary>
        public bool HaveRoughSchedule => (_usualPause <= _longestRetryStep || _areAlike)
            && CountNear(_shortIntervals, PeriodOf(Intervals, _tolerance)) >= _leastRoughRepeats;

        public bool RepeatBeyondChance(long period)
        {
            var repeats = CountNear(_shortIntervals, period, _periodTolerance);
            return repeats >= _leastConvincingRepeats || (repeats == Intervals.Count && _areAlike);
        }
    }
}

/// <summary>How often a whole log's checks run.</summary>
/// <param name="UsualPause">The usual time between rows; 0 if they are events.</param>
/// <param name="Step">The time between checks. It is longer if checks are retried, and 0 if the rows do not tell.</param>
internal readonly record struct LogStep(long UsualPause, long Step);
