using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Advice;

/// <summary>
/// Finds what each limit of a sweep saves and costs. Blocks of scenarios run in parallel and leave only their sums, so a large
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

        // The study's own trials end at the horizon, so they must not decide which limits are compared.
        bool IsWorthRunning(V2Limit limit)
        {
            var expectedToMeetIt = firstBlock.CountMeeting(limit) * starts.Count;
            return !LimitTrials.ChangesEveryTrial(limit) || expectedToMeetIt >= _leastAffected;
        }

        List<V2Limit> limits = [.. V2Limit.All.Where(limit => V2Limit.Groups.Contains(limit) || firstBlock.IsSet(limit))];
        var compared = limits.Where(firstBlock.CanCompare).Where(IsWorthRunning).ToHashSet();
        List<LimitSums> SimulateBlock(int start)
        {
            var block = start == 0 ? firstBlock : BlockAt(start);
            return limits.ConvertAll(limit => compared.Contains(limit) ? block.Compare(limit) : block.Count(limit));
        }

        var blocks = InParallel.Map(starts, SimulateBlock, stop);
        LimitEffect EffectOf(V2Limit limit, int index)
        {
            var sums = blocks.Select(block => block[index]).Aggregate((total, more) => total.Merge(more));
            LimitVerdict? unjudged = sums switch
            {
                { Studied: > 0, Met: 0 } => LimitVerdict.NotReached,
                _ when !firstBlock.CanCompare(limit) => LimitVerdict.NotJudged,
                _ when !compared.Contains(limit) || Math.Min(sums.Met, sums.Affected) < _leastAffected => LimitVerdict.TooRare,
                _ => null,
            };
            return unjudged is { } reason ? LimitEffect.WithoutNumbers(limit, sums, reason) : LimitEffect.Of(limit, sums);
        }

        return [.. limits.Select(EffectOf)];
    }
}
