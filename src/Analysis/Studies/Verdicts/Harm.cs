using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// What a headline can be about. Its shares are those of the answer's table, or of the counts if the report has no table.
/// </summary>
/// <param name="Findings">The sweep.</param>
/// <param name="Measure">Its column in that table.</param>
/// <param name="Verb">What a version does in the share that the column shows.</param>
/// <param name="Plural">The same for two versions.</param>
internal sealed record Harm(SweepFindings Findings, Measure Measure, string Verb, string Plural)
{
    internal bool IsOfLosses => Measure == Measure.Lost;

    /// <summary>What a version does that never has the harm, and how a second one joins that sentence. Null for rebuilds.</summary>
    internal (string Words, string Likewise)? Absence { get; private init; }

    /// <summary>The worst first.</summary>
    internal static Harm[] In(SweepFindings findings) =>
    [
        new(findings, Measure.Lost, "loses writes", "lose writes") { Absence = ("loses none", "neither does") },
        new(findings, Measure.NotRecovered, "never recovers", "never recover") { Absence = ("always recovers", "so does") },
        new(findings, Measure.WriteStall, "stalls writes for over a minute", "stall writes for over a minute")
        { Absence = ("never does", "neither does") },
        findings.RebuildMeasure == Measure.NoRebuild
            ? new(findings, Measure.NoRebuild, "needs no rebuild", "need no rebuild")
            : new(findings, Measure.CaughtUp, "catches up", "catch up"),
    ];

    /// <summary>The share of scenarios that have the harm; NaN if that is unknown.</summary>
    internal double ShareOf(ProtocolVersion version) =>
        Findings.Deciding?.ShareOf(version, Measure) ?? VersionMeasure.Of(Findings, Measure, version).Value;

    internal string TextOf(ProtocolVersion version) => Measure.Text(ShareOf(version));

    /// <summary>Such as "never recovers in 3 %" or "always recovers". It must follow a sentence that names the harm.</summary>
    internal string SayOf(ProtocolVersion version) =>
        ShareOf(version) == 0 && Absence is { } absence ? absence.Words : $"{Verb} in {TextOf(version)}";

    internal bool Separates(ProtocolVersion one, ProtocolVersion other) =>
        SayCheapCopies(one, other) is null && (IsClearGap(one, other) || IsClearGap(other, one));

    /// <summary>Null unless this is about rebuilds, and one version's copies are clearly faster than the other's replays.</summary>
    internal string? SayCheapCopies(ProtocolVersion one, ProtocolVersion other)
    {
        string? Say(ProtocolVersion copying, ProtocolVersion replaying)
        {
            var (faster, slower) = (Findings.Deciding?.ResultOf(copying), Findings.Deciding?.ResultOf(replaying));
            if (faster is null || slower is null || !CheapCopies.Explain(faster, slower) || !IsClearGap(replaying, copying))
            {
                return null;
            }

            // A few cheap copies can vanish in a mean of long recoveries. The shares then say more.
            var (sooner, later) = (CheapCopies.MeanIn(faster), CheapCopies.MeanIn(slower));
            var sentence = $"{copying.Label} rebuilds more often than {replaying.Label}, but recovers sooner: ";
            return sooner == later ? null : $"{sentence}in a mean of {sooner}, against {later}.";
        }

        return Measure == Measure.NoRebuild ? Say(one, other) ?? Say(other, one) : null;
    }

    /// <summary>A design's cost, as in "But it stalls writes for over a minute in 42 %, and V2 as advised in 23 %."</summary>
    internal string SayBeside(ExperimentResult design, ExperimentResult other, string nameOfOther) =>
        $"But it {Verb} in {design.TextOf(Measure)}, and {nameOfOther} in {other.TextOf(Measure)}.";

    /// <summary>The larger share comes first, as in "V2 needs no rebuild in 60 % of outages, and V1.5 in 40 %."</summary>
    internal string SayShares(ProtocolVersion one, ProtocolVersion other, bool namesScenarios = true)
    {
        string ShareText(ProtocolVersion version) => namesScenarios ? $"{TextOf(version)} of {Findings.Noun}s" : TextOf(version);
        var (first, second) = Measure.Shown(ShareOf(other)) > Measure.Shown(ShareOf(one)) ? (other, one) : (one, other);
        if (Measure.IsMoreBetter && Measure.Shown(ShareOf(first)) == 0)
        {
            var neither = namesScenarios ? $"Neither {first.Label} nor {second.Label}" : "Neither";
            return $"{neither} {(Measure == Measure.NoRebuild ? "recovers without a rebuild" : Verb)}.";
        }

        // Two numbers would suggest a difference. But stalls can begin after the horizon, so one as small as this means nothing.
        var isClose = ShareOf(one) != ShareOf(other) && Between(ShareOf(first), ShareOf(second)).Standing == Standing.Same;
        if (Measure == Measure.WriteStall && isClose && !Separates(one, other))
        {
            return $"{one.Label} {Verb} in {ShareText(one)}, about as often as {other.Label}.";
        }

        var both = namesScenarios ? $"{first.Label} and {second.Label} both" : "Both";
        return TextOf(first) == TextOf(second)
            ? $"{both} {Plural} in {ShareText(first)}."
            : $"{first.Label} {Verb} in {ShareText(first)}, and {second.Label} in {TextOf(second)}.";
    }

    private Contrast Between(double share, double rival) =>
        Contrast.OfValues(Measure, share, rival, Math.Min(Findings.Scenarios, ReportSample.Usual));

    /// <summary>Whether the second version is worse than the first, by a gap that shows in two rounded percentages.</summary>
    private bool IsClearGap(ProtocolVersion better, ProtocolVersion worse)
    {
        var (low, high) = (ShareOf(better), ShareOf(worse));
        if (IsOfLosses)
        {
            // A rare loss matters too, so losses are weighed as in a verdict.
            return high > low && VersionContrast.Of(Findings, Measure.Lost, better, worse).Weight > Weight.None;
        }

        // Stalls may differ by only a few seconds around the minute. The gap counts only if the longer stalls do not contradict it.
        double? LongerStalls(ProtocolVersion version) => Findings.Deciding?.ResultOf(version)?[Measure.LongerStop];
        if (Measure == Measure.WriteStall && LongerStalls(worse) <= LongerStalls(better))
        {
            return false;
        }

        // Trials that the simulator cut off might have recovered.
        high -= Measure == Measure.NotRecovered ? Findings.ShareCutOff(worse) : 0;
        return high - low >= Margins.Point && Between(high, low).IsWorse;
    }
}
