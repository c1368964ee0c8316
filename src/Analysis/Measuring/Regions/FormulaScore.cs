using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Regions;

/// <summary>Tests "a replica catches up if outage × write rate fits the retention" on the trials of one picture.</summary>
/// <param name="Fitting">The outcomes of the trials whose missed WAL fits, and whose timer lasts.</param>
/// <param name="Others">The outcomes of the rest.</param>
internal sealed record FormulaScore(OutcomeCounts Fitting, OutcomeCounts Others)
{
    /// <summary>A title states the formula only if it is right this often: in the trials that fit, and in all.</summary>
    private const double _leastRightShare = 0.9;

    internal double RightShare => (double)(Fitting.CaughtUp + Others.Total - Others.CaughtUp) / (Fitting.Total + Others.Total);

    /// <summary>Where most trials do not fit, the formula can be right in nearly all although those that fit fail.</summary>
    internal bool Holds => Fitting.ShareOf(OutcomeKind.CaughtUp) >= _leastRightShare && RightShare >= _leastRightShare && Others.Total > 0;

    internal static FormulaScore Of(List<RegionTrial> trials) => new(
        RegionTrial.Count(trials.Where(trial => trial.FormulaSaysCatchup)),
        RegionTrial.Count(trials.Where(trial => !trial.FormulaSaysCatchup)));
}
