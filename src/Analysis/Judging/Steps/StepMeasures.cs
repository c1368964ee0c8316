using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Steps;

/// <summary>What the steps and the answer measure in a sweep's first scenarios. No verdict weighs the measures declared here.</summary>
internal static class StepMeasures
{
    /// <summary>Faults often last exactly a minute, so a long stop starts at the next edge of the stored histograms.</summary>
    public const double LongStopS = 60.5;

    private const double _longerStopS = 70;

    /// <summary>Counts lost writes as a sweep's rows do, so that a sweep of the steps gives the same number.</summary>
    public static Measure Lost { get; } = Measure.Lost with { InTrial = trial => OneIf(trial.Outcome.LostEntries > 0) };

    /// <summary>The time without writes, in the scenarios in which a primary fails. Writes that never resume count as longest.</summary>
    public static Measure WritePause { get; } = Measure.Median with { Name = "write_pause_s_median", Heading = "write pause, median" };

    /// <summary>The same for the time without a primary, in which reads wait too.</summary>
    public static Measure ReadPause { get; } = Measure.Median with { Name = "read_pause_s_median", Heading = "read pause, median" };

    public static Measure DowntimeInFailover { get; } =
        Measure.WithoutWrites with { InTrial = trial => trial.LosesPrimary && trial.IsSettled ? trial.WithoutWritesS : double.NaN };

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
        Share("rebuilt_by_accident", "rebuilt by accident", trial => OneIf(trial.Fate == Fate.RebuiltByAccident));

    public static Measure LongStop { get; } =
        Share("no_writes_over_a_minute", "no writes for over a minute", trial => OneIf(trial.WithoutWritesS >= LongStopS));

    /// <summary>Confirms a gap in <see cref="LongStop"/>, which may be only a few seconds on either side of the minute.</summary>
    public static Measure LongerStop { get; } =
        Share("no_writes_over_70_s", "no writes for over 70 s", trial => OneIf(trial.WithoutWritesS >= _longerStopS));

    public static Measure NotExplicit { get; } = Share("not_explicit", "not explicit", trial => OneIf(!trial.Outcome.Explicit));

    /// <summary>The volume ends without a primary, although a node has every acknowledged write.</summary>
    public static Measure LeftWithoutPrimary { get; } =
        Share("no_primary", "left without a primary", trial => trial.Breaks(Promise.NoPrimary)) with { IsOfFailovers = true };

    /// <summary>These measures need a failing primary. Best effort promises nothing, so it counts only as the sole mode.</summary>
    public static List<Measure> OfFailovers { get; } =
        [Lost, Measure.Leaked, Measure.WithoutWrites, Measure.WithoutPrimary, LeftWithoutPrimary, WritePause, NeverResumes];

    /// <summary>The measures in steps.csv. Each can be counted from a sweep's rows.</summary>
    public static List<Measure> InFile { get; } =
    [
        Lost, Measure.Leaked, Measure.WithoutWrites, Measure.WithoutPrimary, Measure.CaughtUp, NoRebuild, ByAccident, NotExplicit,
        LongStop, Measure.NotRecovered, Measure.WalKept, Measure.Mean,
    ];

    public static List<Measure> All { get; } = [.. InFile, LongerStop, LeftWithoutPrimary, DowntimeInFailover];

    private static Measure Share(string name, string heading, Func<FinishedTrial, double> inTrial) =>
        Measure.NotRecovered with { Name = name, Heading = heading, InTrial = inTrial };

    private static double OneIf(bool happens) => happens ? 1 : 0;
}
