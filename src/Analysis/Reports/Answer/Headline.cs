using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Deciding;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The first sentences of an answer. Each names the versions that it is about.</summary>
internal static class Headline
{
    private const double _leastSharedHarm = 0.05;


    /// <summary>Null unless the sweep is too small, or its trials too short, to advise anything.</summary>
    internal static string? IfUntrustworthy(SweepFindings findings)
    {
        if (findings.Scenarios < Sample.Least)
        {
            return $"Too few scenarios to tell: run at least {Sample.Least}.";
        }

        // A trial that outlasts the horizon is slow in any case. One that uses up its events might have been the fastest.
        var advised = DecidingStudy.AdvisedIn(findings.Config);
        double UnknownShare(ProtocolVersion version) => Math.Max(
            VersionMeasure.HiddenInTest(findings, version),
            version.Equals(advised) ? findings.ShareCutOff(version) : findings.ShareOutOfEvents(version));

        var isCutOff = findings.Versions.Exists(version => UnknownShare(version) >= CutOffTrials.ManyShare);
        return isCutOff ? $"Raise {DisplayText.Listed(AnswerWarnings.SettingsToRaise(findings))} before you trust this sweep." : null;
    }

    /// <summary>The worst harm in which the two versions differ, and how often they catch up.</summary>
    internal static List<string> Of(SweepFindings findings, HeadlinePair? pair)
    {
        var all = VerdictText.Either(findings.Versions.Select(version => version.Label));
        var totals = findings.Versions.ConvertAll(findings.TotalsOf);
        var (harms, rebuilds) = (Harm.In(findings), Harm.Rebuilds(findings));
        var differsInSafety = pair?.Harm?.Measure == harms[0].Measure;
        if (!differsInSafety && totals.TrueForAll(one => one.CountOf(OutcomeKind.NotRecovered) == one.TrialCount))
        {
            return [$"No replica recovers under {all}."];
        }

        if (!differsInSafety && findings.Versions.TrueForAll(findings.IsCalm))
        {
            return [$"No replica falls behind under {all}."];
        }

        if (pair is null)
        {
            return [OfOneVersion(findings, findings.Versions[0], harms)];
        }

        // What tells the two apart comes first. A severe harm that they share is named too.
        var shared = Array.Find(harms[..^1], harm => harm.ShareOf(pair.Subject) >= _leastSharedHarm);
        Harm?[] named = pair.Harm?.Column == rebuilds.Column ? [rebuilds, shared] : [pair.Harm ?? shared, rebuilds];
        return [.. named.OfType<Harm>().Select((harm, place) => harm.SayShares(pair.Subject, pair.Rival, namesScenarios: place == 0))];
    }

    /// <summary>How often it catches up, and its worst other harm.</summary>
    private static string OfOneVersion(SweepFindings findings, ProtocolVersion version, Harm[] harms)
    {
        var noun = $"{findings.Noun}s";
        var catchesUp = $"{version.Label} {harms[^1].Verb} in {harms[^1].TextOf(version)} of {noun}";
        var worst = Array.Find(harms[..^1], harm => harm.ShareOf(version) > 0);
        if (worst?.Column == harms[0].Column && findings.LossesOfV15 is { IsOfSafetyTest: false } losses)
        {
            return $"{losses.Say(noun)} {catchesUp}.";
        }

        return worst is null ? $"{catchesUp}." : $"{catchesUp}, and {worst.Verb} in {worst.TextOf(version)}.";
    }
}
