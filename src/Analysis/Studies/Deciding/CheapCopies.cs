using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// A rebuild is a harm only because it takes time. So it is none if the replay that would replace it takes clearly longer. <c>diff</c>
/// asks that of each scenario, and this asks it of two results on the same scenarios.
/// </summary>
internal static class CheapCopies
{
    /// <summary>What both results must have measured.</summary>
    public static Measure[] Measures { get; } = [Measure.CompletedRecovery, Measure.RebuiltRecovery];

    /// <summary>Whether the first rebuilds more often, and those copies are clearly faster than the replays of the second.</summary>
    public static bool Explain(ExperimentResult copying, ExperimentResult replaying)
    {
        // Stranding the slowest replicas would make any mean look good.
        var extraCopies = copying.TotalOf(Measure.RebuiltRecovery).Trials - replaying.TotalOf(Measure.RebuiltRecovery).Trials;
        if (extraCopies <= 0 || copying[Measure.NotRecovered] > replaying[Measure.NotRecovered])
        {
            return false;
        }

        // No single trials are kept, so the whole difference in time is put down to the scenarios that only one side rebuilds.
        var recovered = copying.TotalOf(Measure.CompletedRecovery);
        var savedS = (replaying[Measure.CompletedRecovery] - recovered.Estimate.Value) * recovered.Trials;
        var copyS = copying[Measure.RebuiltRecovery];
        var replayS = copyS + (savedS / extraCopies);
        return Margins.IsLonger(replayS, copyS);
    }

    /// <summary>Whether time must decide between two results, and not how often they rebuild.</summary>
    public static bool AreBetween(ExperimentResult one, ExperimentResult other) => Explain(one, other) || Explain(other, one);

    public static string MeanIn(ExperimentResult result) => result.TextOf(Measure.CompletedRecovery);
}
