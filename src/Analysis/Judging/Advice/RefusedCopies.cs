using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Advice;

/// <summary>The worst cost of the rule that a copy must fit: commits wait for a replica whose copy is refused.</summary>
/// <param name="Version">V2, or its variant.</param>
/// <param name="Scenarios">How many were simulated.</param>
/// <param name="Stalled">How many end with a refused copy and blocked writes.</param>
/// <param name="Cured">How many of those end with writes flowing if the rule is lifted.</param>
/// <param name="IsOfSafetyTest">Whether the primary's failure was added to the sweep's scenarios.</param>
internal sealed record RefusedCopies(ProtocolVersion Version, long Scenarios, int Stalled, int Cured, bool IsOfSafetyTest)
{
    public string Text
    {
        get
        {
            var condition = IsOfSafetyTest ? "If the primary fails during an outage, " : "";
            var cured = Cured == Stalled ? "all" : NumberText.Count(Cured);
            return $"{Version.Label} can refuse the copy that commits wait for. {condition}{NumberText.Count(Stalled)} of "
                + $"{NumberText.Counted(Scenarios, "scenario")} stall with writes blocked; "
                + $"without the rule, {cured} of them resume.";
        }
    }

    /// <summary>A study's findings, with this cost added to the rule if the sweep reaches it.</summary>
    public static List<LimitFinding> AddTo(LimitStudy study, SafetyTest? safetyTest, SavedTrials saved, CancellationToken stop)
    {
        var sample = study.Config.EndingAt(study.Scenarios);
        return study.Findings.ConvertAll(found => found.Limit == V2Limit.Grant && found.Advice != LimitAdvice.NotReached
            ? found with { Stalls = Count(sample, study.Version, safetyTest, saved, stop) }
            : found);
    }

    /// <summary>Null unless lifting the rule ends a stall.</summary>
    private static RefusedCopies? Count(
        SweepConfig sample, ProtocolVersion version, SafetyTest? test, SavedTrials saved, CancellationToken stop)
    {
        var tested = test?.Covers(version) == true ? test.Config : null;
        var config = tested ?? sample;
        var count = Math.Min(config.Count, WorkBudget.Scenarios);
        var own = config.Protocols.First(version.Equals);
        bool[] Simulate()
        {
            var with = new VersionTrials(config, own, stop);
            var without = new VersionTrials(config, Design.Of(own).With(V2Limit.Grant.Lift).AsVariant(), stop);
            List<bool> resumes = [];
            foreach (var (scenario, trial) in saved.Shared.First(count, config, own, stop).Index())
            {
                if (trial.StrandedBy == Stranding.Refused && with.Run(scenario).IsBlocked)
                {
                    resumes.Add(without.Run(scenario) is { IsBlocked: false, IsServing: true });
                }
            }

            return [.. resumes];
        }

        var stalls = saved.GetOrSimulate(new(Study.RefusedCopies, config, count, version), Simulate);
        var cured = stalls.Count(resumes => resumes);
        return cured == 0 ? null : new(version, count, stalls.Length, cured, IsOfSafetyTest: tested is not null);
    }
}
