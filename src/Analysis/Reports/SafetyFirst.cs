namespace WalSweep.Analysis.Reports;

/// <summary>The opening of a sweep that varies settings. Lost writes come before any advice on a setting.</summary>
internal static class SafetyFirst
{
    /// <summary>Null if there is no advice on a setting.</summary>
    internal static Opening? Of(SweepFindings findings)
    {
        if (findings.Settings is not { } settings)
        {
            return null;
        }

        var columns = VersionsOpening.Columns(findings).ConvertAll(line => line.Protocol);
        var versions = columns.Count > 1 && new VersionVerdict(findings, columns) is { IsOfLostWrites: true } found ? found : null;
        if ((RetentionOpening.Of(findings, versions?.Choice) ?? SettingsOpening.Of(findings)) is not { } opening)
        {
            return null;
        }

        var version = versions?.Choice ?? opening.Subject ?? settings.Version;
        opening = opening with { Findings = [.. opening.Findings, .. VersionsOpening.ControlPlane(findings)] };
        if (versions is not null)
        {
            var sentences = versions.Sentences(VersionsOpening.Advice(findings), isOfSafety: true);
            return After([.. sentences, .. VersionsOpening.Flaws(findings, versions)], opening) with
            {
                Question = $"Which version should we build, and {char.ToLowerInvariant(opening.Question[0])}{opening.Question[1..]}",
                VersionsVerdict = versions.Json(),
                DependsOnCutOff = versions.DependsOnCutOff ? true : opening.DependsOnCutOff,
            };
        }

        string[] bestEffort = [.. SafetyRemarks.BestEffort(findings, version)];
        if (SafetyRemarks.LosesOften(findings, version))
        {
            return After([.. SafetyRemarks.Losses(findings, version), .. bestEffort], opening);
        }

        string[] own = findings.Summary.TellsSafety ? [VersionsOpening.Safety(findings, version)] : [];
        return opening with { Cautions = [.. opening.Cautions, .. own, .. bestEffort] };
    }

    /// <summary>Puts the first sentence before the advice. What no longer fits the heading follows it directly.</summary>
    private static Opening After(List<string> sentences, Opening opening) => opening with
    {
        Heading = opening.InTwo is { } parts ? $"{sentences[0]} {parts.Advice}" : sentences[0],
        Cautions = [.. sentences.Skip(1).Prepend(opening.InTwo?.Reason ?? opening.Heading).Union(opening.Cautions)],
    };
}
