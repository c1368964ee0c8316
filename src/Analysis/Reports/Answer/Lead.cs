using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>How an answer opens: the worst of the <see cref="Harms"/> in which two versions clearly differ, and the cause.</summary>
/// <param name="Numbers">A sentence with both versions' numbers.</param>
/// <param name="Walk">The steps between the two; null if a program defines one of them.</param>
internal sealed record Lead(string Numbers, StepWalk? Walk)
{
    private const int _mostNamedVersions = 3;

    /// <summary>Null if the versions hardly differ.</summary>
    internal Measure? Harm { get; private init; }

    /// <summary>A sentence on the step that makes the gap, and on the open choice that closes it. Empty if there is neither.</summary>
    internal string Explanation { get; private init; } = "";

    internal string Text => $"{Numbers} {Explanation}".TrimEnd();

    /// <summary>Compares V2 with V1.5 if the verdict has both. Otherwise it compares the chosen version with its rivals.</summary>
    internal static Lead Find(SweepFindings findings, VersionVerdict verdict)
    {
        // Simulate now, so that the conditions below only read results. The choice of harms looks at every version.
        foreach (var version in findings.Versions)
        {
            findings.FirstTrials.AsSwept(version);
        }

        if (verdict.Covers(ProtocolVersion.V15) && verdict.Covers(ProtocolVersion.V2))
        {
            return FindWorstGap(findings, ProtocolVersion.V2, usualRival: ProtocolVersion.V15, rivals: [ProtocolVersion.V15]);
        }

        var runnerUp = verdict.RunnerUp;
        return FindWorstGap(findings, verdict.Choice, usualRival: runnerUp, rivals: [.. verdict.Rivals.Union([runnerUp])]);
    }

    /// <summary>
    /// Takes the first harm in which any rival clearly differs from the subject. It names the usual rival if that is one of them, and
    /// otherwise the one that differs most.
    /// </summary>
    private static Lead FindWorstGap(
        SweepFindings findings, ProtocolVersion subject, ProtocolVersion usualRival, List<ProtocolVersion> rivals)
    {
        foreach (var harm in Harms.In(findings))
        {
            var differing = rivals.FindAll(rival => ClearlyDiffer(findings, harm, subject, rival));
            if (differing.Count == 0)
            {
                continue;
            }

            double ExcessOf(ProtocolVersion rival) => Harms.ShareOf(findings, harm, rival) - Harms.ShareOf(findings, harm, subject);
            var named = differing.Contains(usualRival) ? usualRival : differing.MaxBy(rival => Math.Abs(ExcessOf(rival)))!;
            var isSubjectBetter = ExcessOf(named) > 0;
            return isSubjectBetter
                ? DescribeGap(findings, harm, better: subject, worse: named)
                : DescribeGap(findings, harm, better: named, worse: subject);
        }

        var noGap = SayNoGap(findings, [subject, .. rivals]);
        return new(noGap, findings.WalkBetween(subject, usualRival));
    }

    /// <summary>Whether the gap between two versions is more than chance, and large enough to report.</summary>
    private static bool ClearlyDiffer(SweepFindings findings, Measure harm, ProtocolVersion subject, ProtocolVersion rival)
    {
        // A rare loss of writes matters too, so losses are weighed as in a verdict.
        if (harm == StepMeasures.Lost)
        {
            return VersionMeasure.Compare(findings, Measure.Lost, subject, rival).Weight > Weight.None;
        }

        var isSubjectBetter = Harms.ShareOf(findings, harm, subject) < Harms.ShareOf(findings, harm, rival);
        var better = isSubjectBetter ? subject : rival;
        var worse = isSubjectBetter ? rival : subject;

        // Stops may differ by only a few seconds around the minute. The gap counts only if the longer stops confirm it.
        if (harm == StepMeasures.LongStop)
        {
            var longerStopsOfWorse = findings.FirstTrials.AsSwept(worse)[StepMeasures.LongerStop];
            var longerStopsOfBetter = findings.FirstTrials.AsSwept(better)[StepMeasures.LongerStop];
            if (longerStopsOfWorse <= longerStopsOfBetter)
            {
                return false;
            }
        }

        var low = Harms.ShareOf(findings, harm, better);
        var high = Harms.ShareOf(findings, harm, worse);
        if (harm == Measure.NotRecovered)
        {
            // Trials that the simulator cut off might have recovered.
            high -= findings.ShareCutOff(worse);
        }

        var scenarios = Math.Min(findings.Scenarios, WorkBudget.Scenarios);
        var standardError = Math.Sqrt(((low * (1 - low)) + (high * (1 - high))) / scenarios);
        var isAboutRebuilds = harm == Measure.CaughtUp || harm == StepMeasures.NoRebuild;
        var leastGap = isAboutRebuilds ? Clearly.InLead.WideGap : Clearly.InLead.LeastGap(low, high);
        return high - low >= Math.Max(Clearly.InLead.LeastStandardErrors * standardError, leastGap);
    }

    private static string SayNoGap(SweepFindings findings, List<ProtocolVersion> compared)
    {
        var labels = findings.Versions.Intersect(compared).Select(version => version.Label).ToList();
        var who = labels.Count > _mostNamedVersions ? "The versions" : DisplayText.Listed(labels);
        var knowsStops = findings.Versions.TrueForAll(version => !double.IsNaN(Harms.ShareOf(findings, StepMeasures.LongStop, version)));
        return knowsStops
            ? $"{who} hardly differ in recovered replicas, blocked writes and rebuilds."
            : $"{who} hardly differ in recovered replicas and rebuilds.";
    }

    private static Lead DescribeGap(SweepFindings findings, Measure harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var numbers = SayBothShares(findings, harm, better, worse);
        var walk = findings.WalkBetween(better, worse);
        var explanation = walk is null ? "" : Explain(walk, harm, worse);
        return new(numbers, walk) { Harm = harm, Explanation = explanation };
    }

    /// <summary>For example, "V2 catches up in 60 % of scenarios, and V1.5 in 40 %."</summary>
    private static string SayBothShares(SweepFindings findings, Measure harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var (verb, countsSuccesses) = WordingOf(harm);
        double ShownShare(ProtocolVersion version)
        {
            var harmed = Harms.ShareOf(findings, harm, version);
            return countsSuccesses ? 1 - harmed : harmed;
        }

        string Percent(double share) => harm == StepMeasures.Lost ? NumberText.RarePercent(share) : NumberText.Percent(share);
        var inBetter = ShownShare(better) switch
        {
            <= 0 => "no scenario",
            >= 1 => "every scenario",
            var share => $"{Percent(share)} of scenarios",
        };
        var inWorse = ShownShare(worse) switch
        {
            <= 0 => "none",
            >= 1 => "all",
            var share => Percent(share),
        };

        var coversOnlySomeModes = harm == StepMeasures.Lost && VersionMeasure.LeavesOutBestEffort(findings);
        var modes = coversOnlySomeModes ? $"Under {VersionMeasure.ModesText(findings)}, " : "";
        return $"{modes}{better.Label} {verb} in {inBetter}, and {worse.Label} in {inWorse}.";
    }

    /// <summary>Some verbs describe the scenarios that have the harm, and others those that do not.</summary>
    private static (string Verb, bool CountsSuccesses) WordingOf(Measure harm) => harm switch
    {
        _ when harm == StepMeasures.Lost => ("loses writes", false),
        _ when harm == StepMeasures.LongStop => ("blocks writes for over a minute", false),
        _ when harm == Measure.NotRecovered => ("recovers its replicas", true),
        _ when harm == Measure.CaughtUp => ("catches up", true),
        _ => ("avoids a rebuild", true),
    };

    private static string Explain(StepWalk walk, Measure harm, ProtocolVersion worse)
    {
        var step = walk.FindCause(harm, worse);
        var cause = step is null ? null : StepWords.For(walk.Plan, step).Cause;

        // The open choices are V2's, but streaming can save any version's replicas.
        var mayBeCured = worse.Origin == ProtocolVersion.V2 || harm == Measure.NotRecovered;
        var cure = mayBeCured ? FourChoices.ActionOf(walk.FindCure(harm, worse)) : null;
        return (cause, cure) switch
        {
            (null, null) => "",
            (null, _) => $"{worse.Label} can close the gap by {cure}.",
            (_, null) => $"The gap comes from {cause}.",
            _ => $"The gap comes from {cause}, and {worse.Label} can close it by {cure}.",
        };
    }
}
