using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Experiments;

/// <summary>What experiments measure besides <see cref="Measure.All"/>. No verdict weighs the measures declared here.</summary>
internal static class TrialMeasures
{
    private const double _longerStopS = 70;

    /// <summary>Counts lost writes as a sweep's rows do, so that a sweep of the steps gives the same number.</summary>
    public static Measure Lost { get; } =
        Measure.Lost with { Id = "losses_in_rows", InTrial = trial => OneIf(trial.Outcome.LostEntries > 0) };

    /// <summary>The time without writes, in the scenarios in which a primary fails. Writes that never resume count as longest.</summary>
    public static Measure WritePause { get; } =
        Pause("write", trial => trial.HeldBackAtEnd > 0 ? double.PositiveInfinity : trial.WithoutWritesS);

    /// <summary>The same for the time without a primary, in which reads wait too.</summary>
    public static Measure ReadPause { get; } =
        Pause("read", trial => trial.StrandedBy == Stranding.NoPrimary ? double.PositiveInfinity : trial.Outcome.UnavailableS);

    /// <summary>The mean recovery time from a histogram, as a sweep counts it. Next to the sweep's mean, it rounds alike.</summary>
    public static Measure CountedMean { get; } =
        Measure.Mean with { Id = "recovery_s_mean_as_counted", InTrial = null, InHistogram = Measure.Mean.InTrial };

    public static Measure Slowest { get; } = Measure.Unweighed("slowest_s_mean", trial => trial.SlowestRecoveryS);

    /// <summary>Unlike the other quantiles, it is exact.</summary>
    public static Measure SlowestTail { get; } = Measure.Tail with { Name = "slowest_s_p99" };

    /// <summary>A share of the scenarios in which a primary fails.</summary>
    public static Measure NeverResumes { get; } =
        Share("never_resumes", "writes never resume", trial => trial.LosesPrimary ? OneIf(trial.HeldBackAtEnd == 1) : double.NaN) with
        { IsOfFailovers = true };

    /// <summary>Like <see cref="Measure.CaughtUp"/>, but a later rebuild counts against it too.</summary>
    public static Measure NoRebuild { get; } = Measure.CaughtUp with
    {
        Name = "no_rebuild",
        Heading = "no rebuild",
        InTrial = trial => OneIf(trial.Outcome.Rebuilds > 0 || trial.Outcome.Ended != Ending.Completed),
    };

    public static Measure ByAccident { get; } =
        Share("rebuilt_by_accident", "rebuilt by accident", trial => OneIf(trial.OutcomeKind == OutcomeKind.RebuiltByAccident));

    public static Measure LongStop { get; } =
        Share("no_writes_over_a_minute", "no writes for over a minute", trial => OneIf(FinishedTrial.StopsLong(in trial.Outcome)));

    /// <summary>Confirms a gap in <see cref="LongStop"/>, which may be only a few seconds on either side of the minute.</summary>
    public static Measure LongerStop { get; } =
        Share("no_writes_over_70_s", "no writes for over 70 s", trial => OneIf(trial.WithoutWritesS >= _longerStopS));

    public static Measure NotExplicit { get; } = Share("not_explicit", "not explicit", trial => OneIf(!trial.Outcome.Explicit));

    /// <summary>The volume ends without a primary, although a node has every acknowledged write.</summary>
    public static Measure LeftWithoutPrimary { get; } =
        Share("no_primary", "left without a primary", trial => trial.Breaks(Promise.NoPrimary)) with { IsOfFailovers = true };

    /// <summary>The measures in steps.csv. Each can be counted from a sweep's rows.</summary>
    public static List<Measure> OfSteps { get; } =
    [
        Lost, Measure.Leaked, Measure.WithoutWrites, Measure.WithoutPrimary, Measure.CaughtUp, NoRebuild, ByAccident, NotExplicit,
        LongStop, Measure.NotRecovered, Measure.WalKept, Measure.Mean,
    ];

    /// <summary>Everything that a report asks about a design, so that all its parts can use one result.</summary>
    public static Measure[] OfReport { get; } =
    [
        .. OfSteps.Union(Measure.OfTrials), LongerStop, LeftWithoutPrimary, NeverResumes, Measure.Sent, WritePause, ReadPause, CountedMean,
    ];

    private static Measure Pause(string what, Func<FinishedTrial, double> pauseS) => Measure.Median with
    {
        Name = $"{what}_pause_s_median",
        Heading = $"{what} pause, median",
        IsOfFailovers = true,
        InHistogram = trial => trial.LosesPrimary ? pauseS(trial) : double.NaN,
    };

    private static Measure Share(string name, string heading, Func<FinishedTrial, double> inTrial) =>
        Measure.NotRecovered with { Name = name, Heading = heading, InTrial = inTrial };

    private static double OneIf(bool happens) => happens ? 1 : 0;
}
