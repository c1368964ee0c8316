using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Counting;

/// <summary>What the answer needs and stored counts lack, from a version's first scenarios. Without scenarios, all is NaN.</summary>
/// <param name="Scenarios">How many ran.</param>
/// <param name="CatchupS">The median time of a first recovery by replay.</param>
/// <param name="RebuildS">The same by a copy.</param>
/// <param name="RebuiltLater">Of the scenarios that catch up at first, the share that have a rebuild later.</param>
/// <param name="Refused">Of those that rows do not call explicit, the share in which a rule refused the copy.</param>
/// <param name="LongWithoutWrites">The share that go without writes for over <see cref="LongS"/>, with a primary or without.</param>
/// <param name="LongerWithoutWrites">The same for <see cref="LongerS"/>.</param>
internal readonly record struct RecoverySample(
    int Scenarios, double CatchupS, double RebuildS, double RebuiltLater, double Refused, double LongWithoutWrites,
    double LongerWithoutWrites)
{
    /// <summary>Faults often last exactly a minute, so this is the next edge of the stored histograms.</summary>
    internal const double LongS = 60.5;

    internal const double LongerS = 70;

    /// <summary>It is empty for a version that this program cannot simulate.</summary>
    internal static RecoverySample Of(SweepConfig config, ProtocolVersion version, SavedTrials saved, CancellationToken stop) =>
        version.Record is not null || config.ModelVersion != Simulation.ModelVersion
            ? new(0, double.NaN, double.NaN, double.NaN, double.NaN, double.NaN, double.NaN)
            : saved.Of(
                "the times of catch-ups and rebuilds", config, $"{version.Name} {Math.Min(config.Count, SafetyTest.MostScenarios)}",
                writer => writer.WriteAll([Simulate(config, version, stop)]), reader => reader.ReadAll<RecoverySample>()[0]);

    private static RecoverySample Simulate(SweepConfig config, ProtocolVersion version, CancellationToken stop)
    {
        var (trials, count) =
            (new VersionTrials(config, version, stop), WorkBudget.ScenariosOf(config, SafetyTest.MostScenarios, stop: stop));
        var (catchupsS, rebuildsS) = (new List<double>(), new List<double>());
        var (caughtUp, rebuiltLater, unexplained, refused, stopped, longer) = (0, 0.0, 0, 0.0, 0.0, 0.0);
        for (var scenario = 0; scenario < count; scenario++)
        {
            ref readonly var trial = ref trials.Run(scenario);
            ref readonly var outcome = ref trial.Result;
            if (outcome is { RecoveryS: >= 0, Path: not RecoveryPath.NoGap })
            {
                (outcome.Path == RecoveryPath.Catchup ? catchupsS : rebuildsS).Add(outcome.RecoveryS);
            }

            var isCaughtUp = Fates.Of(outcome.Ended, outcome.Path, outcome.Explicit) == Fate.CaughtUp;
            caughtUp += isCaughtUp ? 1 : 0;
            rebuiltLater += isCaughtUp && outcome.Rebuilds > 0 ? 1 : 0;
            unexplained += outcome.Explicit ? 0 : 1;
            refused += !outcome.Explicit && IsOnlyRefused(in trial) ? 1 : 0;
            stopped += outcome.BlockedS + outcome.UnavailableS >= LongS ? 1 : 0;
            longer += outcome.BlockedS + outcome.UnavailableS >= LongerS ? 1 : 0;
        }

        return new(
            count, Median(catchupsS), Median(rebuildsS), rebuiltLater / Math.Max(1, caughtUp), refused / Math.Max(1, unexplained),
            stopped / count, longer / count);
    }

    private static bool IsOnlyRefused(in TrialState trial) => CutOffTrials.StrandingOf(in trial) == Stranding.Refused
        && trial.Result is { LostEntries: 0, LeakedEntries: 0 } && Causes.AllExplicit(trial.CausesSeen & ~(1UL << (int)Cause.Horizon));

    private static double Median(List<double> timesS)
    {
        timesS.Sort();
        return timesS.Count == 0 ? double.NaN : timesS[(timesS.Count - 1) / 2];
    }
}
