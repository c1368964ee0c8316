using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Advice;

/// <summary>The further experiments behind the charts of a <see cref="LimitStudy"/>. Without V2, there is only the first.</summary>
internal sealed record LimitEvidence(BreakEvenStudy BreakEven, RatioCurves? Curves, ReplayOrCopy? Forced, List<ProposalExample> Examples)
{
    private const int _leastForced = 10_000;

    /// <summary>The scenarios that are forced to replay and to copy.</summary>
    public static ScenarioSet ForcedIn(LimitStudy study) =>
        new ScenarioSet(study.Config, study.Scenarios).Take(Math.Max(_leastForced, study.Scenarios / 2));

    /// <summary>Null if the sweep has neither V2 nor V2 recommended.</summary>
    public static LimitEvidence? Simulate(LimitStudy study, SavedTrials saved, CancellationToken stop)
    {
        var (config, version) = (study.Config, study.Version);
        BreakEvenStudy BreakEven() => BreakEvenStudy.For(BreakEvenStudy.SampleOf(study), version, saved, stop);
        if (study.Findings.Count == 0)
        {
            return config.Protocols.Contains(ProtocolVersion.V2Recommended) ? new(BreakEven(), Curves: null, Forced: null, []) : null;
        }

        var curves = InParallel.Begin(() => RatioCurves.Simulate(study, saved, stop));
        var forced = ReplayOrCopy.Of(config.EndingAt(ForcedIn(study).Count), Design.Of(version), study.Replaying, saved, stop);
        List<ProtocolVersion> generations = [.. config.Shown.Intersect([ProtocolVersion.V1, ProtocolVersion.V15]), version];
        var examples = generations.Contains(ProtocolVersion.V15)
            ? ProposalExample.Find(config.EndingAt(study.Scenarios), generations, FourChoices.MadeBy(version, sweep: []), stop)
            : [];
        return new(BreakEven(), curves.GetAwaiter().GetResult(), forced, examples);
    }
}
