using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Advice;

/// <summary>The further experiments behind the charts of a <see cref="LimitStudy"/>. Without V2, there is only the first.</summary>
internal sealed record LimitEvidence(BreakEvenStudy BreakEven, Chase? Chase, ReplayOrCopy? Forced, List<ProposalExample> Examples)
{
    private const int _leastForced = 10_000;

    /// <summary>The share of V2 recommended's rebuilds that a replay would beat; NaN if it has none.</summary>
    public double NeedlessShare { get; private init; } = double.NaN;

    /// <summary>The scenarios that are forced to replay and to copy.</summary>
    public static ScenarioSet ForcedIn(LimitStudy study) =>
        new ScenarioSet(study.Config, study.Scenarios).Take(Math.Max(_leastForced, study.Scenarios / 2));

    /// <summary>Null if the sweep has neither V2 nor V2 recommended.</summary>
    public static LimitEvidence? Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var (config, version) = (study.Config, study.Version);
        BreakEvenStudy BreakEven() =>
            BreakEvenStudy.For(BreakEvenStudy.SampleOf(study), version, BreakEvenStudy.LimitsOf(study), saved, stop);
        if (!study.HasLimits)
        {
            return config.Protocols.Contains(ProtocolVersion.V2Recommended) ? new(BreakEven(), Chase: null, Forced: null, []) : null;
        }

        var chase = InParallel.Begin(() => Chase.Simulate(study, saved, stop));
        var recommended = RecommendedChanges.MadeBy(version, sweep: []);
        List<ProtocolVersion> judged = [.. study.Replaying.Union([recommended])];
        var forced = ReplayOrCopy.Of(config.EndingAt(ForcedIn(study).Count), Design.Of(version), judged, saved, stop);
        List<ProtocolVersion> generations = [.. config.Shown.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]), version];
        var examples = generations.Contains(ProtocolVersion.V15)
            ? ProposalExample.Find(config.EndingAt(study.Scenarios), generations, recommended, stop)
            : [];
        var own = forced?.Versions[judged.IndexOf(recommended)];
        var ofSweep = forced is null ? null : forced with { Versions = forced.Versions[..study.Replaying.Count] };
        return new(BreakEven(), chase.GetAwaiter().GetResult(), ofSweep, examples)
        {
            NeedlessShare = own is null ? double.NaN : (double)own.Needless.Sum() / own.Rebuilds.Sum(),
        };
    }
}
