using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>The words of the first slide. Its table is the <see cref="ShortTable"/>.</summary>
internal sealed class ShortAnswer(SweepFindings findings, SweepAnswer answer)
{
    internal const string NoLimitReached = "This sweep reaches none of V2's limits.";

    private const int _usualSentences = 2;

    private const string _ifPrimaryFails = $"If {SafetyTest.Fault}, ";

    /// <summary>The first clear difference, with both numbers: in lost writes, recovered replicas, stopped writes or catch-ups.</summary>
    internal string Title => answer.HeadlinePair is { } lead ? TitleOf(lead) : TitleWithoutRival();

    /// <summary>Warnings on safety or stopped writes, and definitions, always appear. Other sentences only fill the room left.</summary>
    internal List<string> Caption
    {
        get
        {
            // The page has the advice on stopped writes, and the table has the lead's shares.
            var onStops = SentencesIn([answer.StoppedWrites]);
            var needed = SentencesIn([onStops.FirstOrDefault(), .. AnswerWarnings.OnSafety(findings), OnLimits, OnRecommended]);
            var leftOut = SentencesIn([Title, .. onStops, .. answer.HeadlinePair?.Sentences(findings) ?? []]);
            var rival = answer.HeadlinePair?.Rival.Label;
            var colours = rival is null ? null : $"Green is clearly better than {rival}, and orange is worse or unsafe.";
            var further = SentencesIn([.. answer.Sentences, .. answer.Warnings, colours]).Except(leftOut);
            return [.. needed.Union(further).Take(Math.Max(_usualSentences, needed.Count))];
        }
    }

    private string? OnLimits
    {
        get
        {
            if (findings.LimitStudy is not { Findings: [_, ..] } study)
            {
                return null;
            }

            // Some limits cannot be lifted in a config, so the studies alone may miss one.
            var totals = findings.TotalsOf(study.Version);
            var isAnyMet = V2Limit.All.SelectMany(limit => limit.Causes).Any(cause => totals.CountOf(cause, isExplicit: true) > 0);
            var isAnyJudged = findings.LimitEffects.Count > 0 || study.Findings.Exists(limit => limit.Advice != LimitAdvice.NotReached);
            return isAnyMet || isAnyJudged ? null : NoLimitReached;
        }
    }

    /// <summary>Null unless the table has that design.</summary>
    private string? OnRecommended
    {
        get
        {
            var label = (findings.Choices?.Recommended ?? ProtocolVersion.V2Recommended).Label;
            var isShown = answer.Table!.Rows.Any(row => row.Cells[0].Text == label);
            return isShown ? $"{label} keeps the WAL that a replica misses, streams writes during a copy, and has two safety fixes." : null;
        }
    }

    private static List<string> SentencesIn(IEnumerable<string?> texts) =>
        [.. texts.OfType<string>().SelectMany(text => text.Split(". ")).Select(text => $"{text.TrimEnd('.')}.")];

    private string TitleOf(HeadlinePair lead)
    {
        // A lead weighs only the sweep's own losses and long stops, but the slide also shows those of the safety test.
        var isOnlyRebuilds = lead.Harm is null || lead.Harm.IsOfRebuilds;
        var mayQuoteStuck = isOnlyRebuilds && ShortTable.ShowsStuckWrites(findings, lead);
        return SayIfClear(lead, Measure.LostInTest, "loses writes")
            ?? (mayQuoteStuck ? SayIfClear(lead, VersionFlaws.StuckWrites(findings), "leaves writes stuck") : null)
            ?? lead.Harm?.SayShares(lead.Subject, lead.Rival)
            ?? $"No clear winner: {Harm.Rebuilds(findings).SayShares(lead.Subject, lead.Rival)}";
    }

    /// <summary>Both versions' shares of a harm, the worse one first. Null unless they clearly differ.</summary>
    private string? SayIfClear(HeadlinePair lead, Measure harm, string verb)
    {
        var contrast = VersionMeasure.Compare(findings, harm, lead.Subject, lead.Rival);
        if (contrast.Weight == Weight.None)
        {
            return null;
        }

        var (worse, better) = contrast.IsGain ? (lead.Rival, lead.Subject) : (lead.Subject, lead.Rival);
        return $"{(harm.IsOfSafetyTest ? _ifPrimaryFails : "")}{worse.Label} {verb} in {ShareOf(harm, worse)} of scenarios, "
            + $"and {better.Label} in {ShareOf(harm, better)}.";
    }

    /// <summary>The page's headline about a single version has no number, so the slide gives the share behind it.</summary>
    private string TitleWithoutRival()
    {
        var headline = answer.Sentences[0];
        if (findings.Versions is not [var version] || headline != Headline.OfOneVersion(findings, version).Text)
        {
            return headline;
        }

        var lost = findings.Summary.TellsSafety ? Measure.Lost : Measure.LostInTest;
        if (findings.Keeps(version, Promise.Lost) == Kept.No && VersionMeasure.Of(findings, lost, version).Value > 0)
        {
            return $"{(lost.IsOfSafetyTest ? _ifPrimaryFails : "")}{version.Label} loses writes in {ShareOf(lost, version)} of scenarios.";
        }

        var caughtUp = Measure.CaughtUp.Text(VersionMeasure.Of(findings, Measure.CaughtUp, version).Value);
        var recovered = NumberText.Percent(1 - VersionMeasure.Of(findings, Measure.NotRecovered, version).Value);
        return $"{version.Label} catches up in {caughtUp} of scenarios, and recovers its replicas in {recovered}.";
    }

    private string ShareOf(Measure harm, ProtocolVersion version)
    {
        var share = VersionMeasure.Of(findings, harm, version).Value;
        return share == 0 ? "none" : harm.Text(share);
    }
}
