using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Finds what each limit that a sweep reaches saves and costs. Blocks of scenarios run in parallel and leave only their sums, so a large
/// sample needs no more memory than a small one.
/// </summary>
internal static class LimitEffects
{
    /// <summary>A mean of fewer scenarios would say little.</summary>
    private const int _leastAffected = 10;

    private const int _scenariosPerBlock = ReportSample.Usual / 2;

    public static List<LimitEffect> For(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var key = new SavedKey(Study.EffectsOfLimits, study.Config, study.Scenarios, study.Version);
        return !study.HasLimits ? [] : saved.GetOrSimulate(key, () => Simulate(study, study.Scenarios, stop));
    }

    private static List<LimitEffect> Simulate(LimitStudy study, int scenarios, CancellationToken stop)
    {
        LimitTrials BlockAt(int start) => new(study, start, Math.Min(_scenariosPerBlock, scenarios - start), stop);
        var firstBlock = BlockAt(0);
        List<int> starts = [.. Enumerable.Sequence(0, scenarios - 1, _scenariosPerBlock)];

        // The study's own trials end at the horizon, so they must not decide which limits get a row.
        bool IsWorthRunning(V2Limit limit)
        {
            var expectedToMeetIt = firstBlock.CountMeeting(limit) * starts.Count;
            return !LimitTrials.ChangesEveryTrial(limit) || expectedToMeetIt >= _leastAffected;
        }

        List<V2Limit> limits = [.. V2Limit.All.Where(firstBlock.CanCompare).Where(IsWorthRunning)];
        List<LimitSums> SimulateBlock(int start) => limits.ConvertAll((start == 0 ? firstBlock : BlockAt(start)).Compare);
        var blocks = InParallel.Map(starts, SimulateBlock, stop);

        List<LimitEffect> effects = [];
        foreach (var (index, limit) in limits.Index())
        {
            var sums = blocks.Select(block => block[index]).Aggregate((total, more) => total.Merge(more));
            if (Math.Min(sums.Met, sums.Affected) >= _leastAffected)
            {
                effects.Add(LimitEffect.Of(limit, sums));
            }
        }

        return effects;
    }
}
