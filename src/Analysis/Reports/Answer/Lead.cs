using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>How an answer opens: the worst <see cref="Reports.Harm"/> in which two versions clearly differ, and the cause.</summary>
/// <param name="Numbers">A sentence with both versions' numbers.</param>
/// <param name="Plan">The steps that the report shows; null if a program defines one of the two versions.</param>
internal sealed record Lead(string Numbers, StepPlan? Plan)
{
    private const int _mostNamedVersions = 3;

    /// <summary>Null if the versions hardly differ, or only in their recovery time.</summary>
    internal Harm? Harm { get; private init; }

    /// <summary>A sentence on the step that makes the gap; empty if no single step does.</summary>
    internal string Explanation { get; private init; } = "";

    internal string Text => $"{Numbers} {Explanation}".TrimEnd();

    /// <summary>Compares the best V2 with the best V1.5 if the verdict has both, and otherwise its choice with the rivals.</summary>
    internal static Lead Find(SweepFindings findings, VersionVerdict verdict, ExperimentRunner runner)
    {
        if (verdict.BestVariantOf(ProtocolVersion.V15) is { } older && verdict.BestVariantOf(ProtocolVersion.V2) is { } newer)
        {
            // Scripts expect the steps between the two plain versions, whatever variants the sweep has besides.
            var lead = FindWorstGap(findings, runner, newer, usualRival: older, rivals: [older]);
            var hasBoth = verdict.Covers(ProtocolVersion.V15) && verdict.Covers(ProtocolVersion.V2);
            return hasBoth ? lead with { Plan = PlanBetween(findings, ProtocolVersion.V15, ProtocolVersion.V2) } : lead;
        }

        var runnerUp = verdict.RunnerUp;
        return FindWorstGap(findings, runner, verdict.Choice, usualRival: runnerUp, rivals: [.. verdict.Rivals.Union([runnerUp])]);
    }

    /// <summary>
    /// Takes the first harm in which any rival clearly differs from the subject. It names the usual rival if that is one of them, and
    /// otherwise the one that differs most.
    /// </summary>
    private static Lead FindWorstGap(
        SweepFindings findings, ExperimentRunner runner, ProtocolVersion subject, ProtocolVersion usualRival, List<ProtocolVersion> rivals)
    {
        foreach (var harm in Harm.In(findings))
        {
            double ExcessOf(ProtocolVersion rival) => harm.ShareOf(rival) - harm.ShareOf(subject);
            var differing = rivals.FindAll(rival => harm.IsClearGap(subject, rival) || harm.IsClearGap(rival, subject));
            if (differing.Count == 0)
            {
                continue;
            }

            var named = differing.Contains(usualRival) ? usualRival : differing.MaxBy(rival => Math.Abs(ExcessOf(rival)))!;
            var isSubjectBetter = ExcessOf(named) > 0;
            return isSubjectBetter
                ? DescribeGap(findings, runner, harm, better: subject, worse: named)
                : DescribeGap(findings, runner, harm, better: named, worse: subject);
        }

        var differingInTime = rivals.FindAll(rival => DifferInRecoveryTime(findings, subject, rival));
        if (differingInTime.Count > 0)
        {
            var named = differingInTime.Contains(usualRival) ? usualRival : differingInTime[0];
            return new(SayBothTimes(findings, subject, named), PlanBetween(findings, subject, usualRival));
        }

        var noGap = SayNoGap(findings, [subject, .. rivals]);
        return new(noGap, PlanBetween(findings, subject, usualRival));
    }

    /// <summary>A mean leaves out the trials that the simulator cut off, so it cannot show that their version is faster.</summary>
    private static bool DifferInRecoveryTime(SweepFindings findings, ProtocolVersion version, ProtocolVersion rival)
    {
        var contrast = VersionMeasure.Compare(findings, Measure.Mean, version, rival);
        var faster = contrast.IsGain ? version : rival;
        return contrast.Weight > Weight.None && !findings.IsCutOff(faster);
    }

    private static string SayBothTimes(SweepFindings findings, ProtocolVersion version, ProtocolVersion rival)
    {
        double MeanS(ProtocolVersion side) => VersionMeasure.Of(findings, Measure.Mean, side).Value;
        string TimeOf(ProtocolVersion side) => Measure.Mean.Text(MeanS(side));
        var (faster, slower) = MeanS(version) < MeanS(rival) ? (version, rival) : (rival, version);
        return $"{faster.Label} recovers in {TimeOf(faster)} on average, and {slower.Label} in {TimeOf(slower)}.";
    }

    private static string SayNoGap(SweepFindings findings, List<ProtocolVersion> compared)
    {
        var labels = findings.Versions.Intersect(compared).Select(version => version.Label).ToList();
        var who = labels.Count > _mostNamedVersions ? "The versions" : DisplayText.Listed(labels);
        var knowsStops = findings.Versions.TrueForAll(version => !double.IsNaN(Harm.LongStops(findings).ShareOf(version)));
        return knowsStops
            ? $"{who} hardly differ in recovered replicas, blocked writes and rebuilds."
            : $"{who} hardly differ in recovered replicas and rebuilds.";
    }

    private static Lead DescribeGap(
        SweepFindings findings, ExperimentRunner runner, Harm harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var plan = PlanBetween(findings, better, worse);
        var step = plan is null ? null : new StepWalk(plan, findings.First, runner).FindCause(harm.Measure, worse);
        var explanation = step is null ? "" : $"The difference comes from {StepWords.For(plan!, step).Cause}.";
        return new(SayBothShares(harm, better, worse), plan) { Harm = harm, Explanation = explanation };
    }

    /// <summary>The steps from the older of two versions to the newer.</summary>
    private static StepPlan? PlanBetween(SweepFindings findings, ProtocolVersion one, ProtocolVersion other)
    {
        var pair = findings.Versions.Intersect([one, other]).ToList();
        return StepPlan.Between(findings.Config, pair[0], pair[1]);
    }

    /// <summary>For example, "V2 catches up in 60 % of scenarios, and V1.5 in 40 %."</summary>
    private static string SayBothShares(Harm harm, ProtocolVersion better, ProtocolVersion worse)
    {
        double ShownShare(ProtocolVersion version) => harm.NamesSuccess ? 1 - harm.ShareOf(version) : harm.ShareOf(version);
        var inBetter = ShownShare(better) switch
        {
            <= 0 => "no scenario",
            >= 1 => "every scenario",
            var share => $"{harm.Percent(share)} of scenarios",
        };
        var inWorse = ShownShare(worse) switch
        {
            <= 0 => "none",
            >= 1 => "all",
            var share => harm.Percent(share),
        };
        return $"{harm.Scope}{better.Label} {harm.Verb} in {inBetter}, and {worse.Label} in {inWorse}.";
    }
}
