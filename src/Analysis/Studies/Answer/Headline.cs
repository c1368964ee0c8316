namespace WalSweep.Analysis.Studies;

/// <summary>The first sentences of an answer. Each names the versions that it is about.</summary>
internal static class Headline
{
    /// <summary>A sentence for each of <see cref="HeadlinePair.Named"/>, unless there is nothing to compare.</summary>
    internal static List<string> Of(SweepFindings findings, HeadlinePair? pair)
    {
        var all = VerdictText.Either(findings.Versions.Select(version => version.Label));
        var totals = findings.Versions.ConvertAll(findings.TotalsOf);
        var harms = Harm.In(findings);
        var namesLosses = pair is null ? harms[0].ShareOf(findings.Versions[0]) > 0 : pair.Named(findings)[0].IsOfLosses;
        if (!namesLosses && totals.TrueForAll(one => one.CountOf(OutcomeKind.NotRecovered) == one.TrialCount))
        {
            return [$"No replica recovers under {all}."];
        }

        if (!namesLosses && findings.Versions.TrueForAll(findings.IsCalm))
        {
            return [$"No replica falls behind under {all}."];
        }

        if (pair is null)
        {
            return [OfOneVersion(findings, findings.Versions[0], harms)];
        }

        string Say(Harm harm, int place) => harm.SayCheapCopies(pair.Subject, pair.Rival)
            ?? (place == 0 ? Lead(harm, pair) : harm.SayShares(pair.Subject, pair.Rival, namesScenarios: false));
        return [.. pair.Named(findings).Select(Say)];
    }

    /// <summary>The first line. If a patch of V1.5 achieves much the same, it says so at once.</summary>
    private static string Lead(Harm harm, HeadlinePair pair)
    {
        const string Patch = "a patched V1.5";
        var patched = pair.IsMadeUpByPatch(harm) ? harm.Findings.Patched : null;
        var (better, worse) = harm.ShareOf(pair.Subject) == 0 ? (pair.Subject, pair.Rival) : (pair.Rival, pair.Subject);
        var isOneSpared = harm.ShareOf(better) == 0 && harm.ShareOf(worse) > 0;
        if (!isOneSpared || harm.Absence is not var (absence, likewise))
        {
            var shares = harm.SayShares(pair.Subject, pair.Rival);
            return patched is null ? shares : $"{shares} {DisplayText.Capital(Patch)} {harm.SayOf(patched)}.";
        }

        var ofWorse = $"{worse.Label} {harm.SayOf(worse)} of {harm.Findings.Noun}s";
        if (patched is null)
        {
            return $"{ofWorse}. {better.Label} {absence}.";
        }

        return harm.ShareOf(patched) == 0
            ? $"{ofWorse}. {better.Label} {absence}, and {likewise} {Patch}."
            : $"{ofWorse}, and {Patch} in {harm.TextOf(patched)}. {better.Label} {absence}.";
    }

    /// <summary>How often it needs no rebuild, and its worst other harm.</summary>
    private static string OfOneVersion(SweepFindings findings, ProtocolVersion version, Harm[] harms)
    {
        var noRebuild = $"{version.Label} {harms[^1].Verb} in {harms[^1].TextOf(version)} of {findings.Noun}s";
        var worst = Array.Find(harms[..^1], harm => harm.ShareOf(version) > 0);
        return worst is null ? $"{noRebuild}." : $"{noRebuild}, and {worst.Verb} in {worst.TextOf(version)}.";
    }
}
