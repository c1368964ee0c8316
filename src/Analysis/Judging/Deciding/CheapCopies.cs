using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Deciding;

/// <summary>
/// A rebuild is a harm only because it takes time. So it is none if the replay that would replace it takes clearly longer. <c>diff</c>
/// asks that of each scenario, and this asks it of two results on the same scenarios.
/// </summary>
internal static class CheapCopies
{
    /// <summary>The mean time of the slowest replica, in the scenarios in which all recover.</summary>
    public static Measure RecoveredS { get; } = Measure.Unweighed("recovered_s_mean", TimeIfRecovered);

    private static Measure RebuiltS { get; } =
        Measure.Unweighed("rebuilt_s_mean", trial => trial.Outcome.Rebuilds > 0 ? TimeIfRecovered(trial) : double.NaN);

    /// <summary>What both results must have measured.</summary>
    public static Measure[] Measures { get; } = [RecoveredS, RebuiltS];

    /// <summary>Whether the first rebuilds more often, and those copies are clearly faster than the replays of the second.</summary>
    public static bool Explain(ExperimentResult copying, ExperimentResult replaying)
    {
        // Stranding the slowest replicas would make any mean look good.
        var extraCopies = copying.SumsOf(RebuiltS).Count - replaying.SumsOf(RebuiltS).Count;
        if (extraCopies <= 0 || copying[Measure.NotRecovered] > replaying[Measure.NotRecovered])
        {
            return false;
        }

        // No single trials are kept, so the whole difference in time is put down to the scenarios that only one side rebuilds.
        var savedS = (replaying[RecoveredS] - copying[RecoveredS]) * copying.SumsOf(RecoveredS).Count;
        var copyS = copying[RebuiltS];
        var replayS = copyS + (savedS / extraCopies);
        return Margins.IsLonger(replayS, copyS);
    }

    /// <summary>Whether time must decide between two results, and not how often they rebuild.</summary>
    public static bool AreBetween(ExperimentResult one, ExperimentResult other) => Explain(one, other) || Explain(other, one);

    public static string MeanIn(ExperimentResult result) => Measure.Mean.Text(result[RecoveredS]);

    private static double TimeIfRecovered(FinishedTrial trial) =>
        trial.OutcomeKind == OutcomeKind.NotRecovered ? double.NaN : trial.SlowestRecoveryS;
}
