using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>Columns that the advice makes clearly worse, and which of its changes does that.</summary>
/// <param name="Columns">In the order of the table.</param>
/// <param name="Cause">The change without which they recover most.</param>
/// <param name="WithoutCause">The rest of the advice, on the same scenarios.</param>
internal sealed record AdviceCost(List<Measure> Columns, Change Cause, ExperimentResult WithoutCause);

/// <summary>Finds the costs of the advice. It names a cause by simulating the advice without each of its changes.</summary>
internal static class AdviceCosts
{
    internal static List<AdviceCost> Find(DecidingRows rows, DecidingRow advice, ExperimentResult asConfigured)
    {
        List<Measure> worse = [.. Measure.OfAnswer.Where(column => advice.Result.Against(asConfigured, column).MayBeWorse)];

        // That more retention alone takes more WAL needs no explanation.
        var dropsCheck = advice.Tuning is { DropsCheck: true };
        var forRecovery = advice.Changes.FindAll(change => !(dropsCheck && change.Sets(V2Limit.Progress.Setting)));
        var isOnlyRetention = forRecovery is [var only] && only.Sets(VolumeParameters.RetentionBytes);
        worse.RemoveAll(column => isOnlyRetention && column == Measure.PeakWal);
        if (worse.Count == 0)
        {
            return [];
        }

        Dictionary<Change, ExperimentResult> without = [];
        foreach (var change in advice.Changes)
        {
            // If the other changes are invalid without this one, they go with it.
            var others = advice.Changes.FindAll(other => other != change);
            without[change] = rows.TrySimulate(advice.Version, others) ?? asConfigured;
        }

        Change CauseOf(Measure column) => without.MinBy(rest => rest.Value[column]).Key;
        return [.. worse.GroupBy(CauseOf).Select(same => new AdviceCost([.. same], same.Key, without[same.Key]))];
    }
}
