using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Advice;

/// <summary>The further experiments behind the charts of a <see cref="LimitStudy"/>. Without V2, there is only the first.</summary>
internal sealed record LimitEvidence(BreakEvenStudy BreakEven, Chase? Chase, List<ProposalExample> Examples)
{
    /// <summary>The share of V2 recommended's rebuilds that a replay would beat; NaN if it has none.</summary>
    public double NeedlessShare { get; private init; } = double.NaN;

    /// <summary>Null if the sweep has neither V2 nor V2 recommended.</summary>
    public static LimitEvidence? Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var (config, version) = (study.Config, study.Version);
        BreakEvenStudy BreakEven() => BreakEvenStudy.For(config, version, BreakEvenStudy.LimitsOf(study), saved, stop);
        if (!study.HasLimits)
        {
            return config.Protocols.Contains(ProtocolVersion.V2Recommended) ? new(BreakEven(), Chase: null, []) : null;
        }

        var chase = InParallel.Begin(() => Chase.Simulate(study, saved, stop));
        var recommended = RecommendedChanges.MadeBy(version, sweep: []);
        var needlessShare = ReplayOrCopy.NeedlessShare(config, recommended, saved, stop);
        List<ProtocolVersion> generations = [.. config.Shown.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]), version];
        var examples = generations.Contains(ProtocolVersion.V15) ? ProposalExample.Find(config, generations, recommended, stop) : [];
        return new(BreakEven(), chase.GetAwaiter().GetResult(), examples) { NeedlessShare = needlessShare };
    }
}
