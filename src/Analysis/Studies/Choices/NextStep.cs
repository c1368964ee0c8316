using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>What the changes of V2 recommended add to V2 with its advised settings. Every "before" is that same design.</summary>
/// <param name="Baseline">Its name in a sentence, such as "V2 as advised".</param>
/// <param name="OfAll">V2 recommended, on the sample.</param>
/// <param name="OfDeadDisks">Only the two changes for dead disks, when the primary fails.</param>
/// <param name="OfStream">Only streaming, on the sample. Null if the baseline streams already.</param>
internal sealed record NextStep(string Baseline, BeforeAndAfter OfAll, BeforeAndAfter OfDeadDisks, BeforeAndAfter? OfStream)
{
    /// <summary>Whether the advice already keeps the old data during a copy, so that this change adds nothing.</summary>
    internal bool KeepsOldData { get; init; }
}

/// <summary>A setting is cheaper than a new rule, so both sides of each comparison get the advised settings.</summary>
internal sealed record NextStepStudy(SweepFindings Findings) : IStudy<NextStep?>
{
    /// <summary>V2 recommended ignores these limits. Without them, it is a design that the report has simulated already.</summary>
    private static readonly ParameterDefinition[] _replacedLimits =
        [VolumeParameters.RetentionBytes, VolumeParameters.RetentionTime, RecoveryParameters.NoProgressRounds];

    public NextStep? Run(Lab lab)
    {
        if (Findings.Choices is not { } choices)
        {
            return null;
        }

        var tuned = Findings.Deciding?.Tuned(choices.Version);
        var advised = tuned?.Changes ?? [];
        var baseline = Design.Of(choices.Version).With(advised);
        BeforeAndAfter Compare(Design changed, ScenarioSet scenarios) =>
            new(lab.ResultOf(baseline, scenarios), lab.ResultOf(changed, scenarios));

        var recommended = Design.Of(choices.Recommended).With(advised.Where(change => !_replacedLimits.Any(change.Sets)));
        var streams = Findings.Config.Specs.Streams(baseline.AsVariant());
        return new(
            advised.Count == 0 ? choices.Version.Label : Findings.Deciding!.NameOf(tuned!),
            OfAll: Compare(recommended, Findings.First),
            OfDeadDisks: Compare(baseline.With(RecommendedChanges.Beside, RecommendedChanges.Establish), Findings.Failovers),
            OfStream: streams ? null : Compare(baseline.With(RecommendedChanges.Stream), Findings.First))
        {
            KeepsOldData = advised.Exists(change => change.Sets(RecommendedChanges.Beside.Setting)),
        };
    }
}

internal static class NextStepFindings
{
    extension(SweepFindings findings)
    {
        /// <summary>Null unless V2's design leaves choices open.</summary>
        internal NextStep? NextStep => findings.Get(new NextStepStudy(findings));

        /// <summary>Whether a version is V2 recommended itself, or what the report made of it for the sweep's variant of V2.</summary>
        internal bool IsNextStep(ProtocolVersion version) => version == ProtocolVersion.V2Recommended
            || (version.Origin == ProtocolVersion.V2Recommended && !findings.Versions.Contains(version));
    }
}
