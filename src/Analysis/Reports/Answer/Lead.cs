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

    /// <summary>
    /// It compares V2 with V1.5 if it can. Otherwise it compares the chosen version with the runner-up, or with the one that differs most.
    /// </summary>
    internal static Lead Of(SweepFindings findings, VersionVerdict verdict)
    {
        var hasBoth = verdict.Covers(ProtocolVersion.V15) && verdict.Covers(ProtocolVersion.V2);
        var (subject, usualRival) = hasBoth ? (ProtocolVersion.V2, ProtocolVersion.V15) : (verdict.Choice, verdict.RunnerUp);
        List<ProtocolVersion> rivals = hasBoth ? [usualRival] : [.. verdict.Rivals.Union([usualRival])];
        foreach (var harm in Harms.In(findings))
        {
            double Gap(ProtocolVersion other) => Harms.ShareOf(findings, harm, other) - Harms.ShareOf(findings, harm, subject);
            var differing = rivals.FindAll(other => Differ(findings, harm, subject, other));
            var rival = differing.Contains(usualRival) ? usualRival : differing.MaxBy(other => Math.Abs(Gap(other)));
            if (rival is not null)
            {
                return Gap(rival) > 0 ? OfGap(findings, harm, subject, rival) : OfGap(findings, harm, rival, subject);
            }
        }

        var labels = findings.Versions.Intersect([subject, .. rivals]).Select(version => version.Label).ToList();
        var who = labels.Count > _mostNamedVersions ? "The versions" : DisplayText.Listed(labels);
        var knowsStops = findings.Versions.TrueForAll(version => Harms.ShareOf(findings, StepMeasures.LongStop, version) >= 0);
        var numbers = $"{who} hardly differ in recovered replicas{(knowsStops ? ", blocked writes" : "")} and rebuilds.";
        return new(numbers, findings.WalkBetween(subject, usualRival));
    }

    private static bool Differ(SweepFindings findings, Measure harm, ProtocolVersion one, ProtocolVersion other)
    {
        if (harm == StepMeasures.Lost)
        {
            return VersionMeasure.Compare(findings, Measure.Lost, one, other).Weight > Weight.None;
        }

        double ShareOf(ProtocolVersion version) => Harms.ShareOf(findings, harm, version);
        double LongerStops(ProtocolVersion version) => findings.FirstTrials.AsSwept(version)[StepMeasures.LongerStop];
        var (better, worse) = ShareOf(one) < ShareOf(other) ? (one, other) : (other, one);
        if (harm == StepMeasures.LongStop && LongerStops(worse) <= LongerStops(better))
        {
            return false;
        }

        // Trials that the simulator cut off might have recovered.
        var low = ShareOf(better);
        var high = ShareOf(worse) - (harm == Measure.NotRecovered ? findings.ShareCutOff(worse) : 0);
        var error = 2 * Math.Sqrt(((low * (1 - low)) + (high * (1 - high))) / Math.Min(findings.Scenarios, WorkBudget.Scenarios));
        var least = harm.ShowsComplement ? StepTable.ClearShareGap : Clearly.InHeadline.LeastGap(low, high);
        return high - low >= Math.Max(error, least);
    }

    private static Lead OfGap(SweepFindings findings, Measure harm, ProtocolVersion better, ProtocolVersion worse)
    {
        var (low, high) = (Harms.ShareOf(findings, harm, better), Harms.ShareOf(findings, harm, worse));
        var (verb, first, second) = harm switch
        {
            _ when harm == StepMeasures.Lost => ("loses writes", low, high),
            _ when harm == StepMeasures.LongStop => ("blocks writes for over a minute", low, high),
            _ when harm == Measure.NotRecovered => ("recovers its replicas", 1 - low, 1 - high),
            _ => (harm == Measure.CaughtUp ? "catches up" : "avoids a rebuild", 1 - low, 1 - high),
        };
        string Percent(double share) => harm == StepMeasures.Lost ? NumberText.RarePercent(share) : NumberText.Percent(share);
        var inFirst = first switch { <= 0 => "no scenario", >= 1 => "every scenario", _ => $"{Percent(first)} of scenarios" };
        var inSecond = second switch { <= 0 => "none", >= 1 => "all", _ => Percent(second) };
        var isOfSomeModes = harm == StepMeasures.Lost && VersionMeasure.LeavesOutBestEffort(findings);
        var modes = isOfSomeModes ? $"Under {VersionMeasure.ModesText(findings)}, " : "";
        var walk = findings.WalkBetween(better, worse);
        return new($"{modes}{better.Label} {verb} in {inFirst}, and {worse.Label} in {inSecond}.", walk)
        {
            Harm = harm,
            Explanation = walk is null ? "" : Explain(walk, harm, worse),
        };
    }

    private static string Explain(StepWalk walk, Measure harm, ProtocolVersion worse)
    {
        var cause = walk.CauseOf(harm, worse) is { } step ? StepWords.Of(walk.Plan, step).Cause : null;

        // The open choices are V2's, but streaming can save any version's replicas.
        var mayBeCured = worse.Origin == ProtocolVersion.V2 || harm == Measure.NotRecovered;
        var cure = mayBeCured ? ThreeChoices.ActionOf(walk.CureOf(harm, worse)) : null;
        return (cause, cure) switch
        {
            (null, null) => "",
            (null, _) => $"{worse.Label} can close the gap by {cure}.",
            (_, null) => $"The gap comes from {cause}.",
            _ => $"The gap comes from {cause}, and {worse.Label} can close it by {cure}.",
        };
    }
}
