using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide of the <see cref="ProposalQuestions"/>. Its title tests the claim that V2 never rebuilds by accident.</summary>
internal static class QuestionSection
{
    internal const string Id = "questions";

    private const int _mostColumns = 5;

    /// <summary>Null if no replica ever falls behind.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Versions.TrueForAll(version => findings.IsCalm(version)))
        {
            return null;
        }

        var questions = new ProposalQuestions(findings);
        var versions = VersionsOf(findings);
        var rival = RivalOf(findings, questions, versions);
        var byImportance = versions.OrderBy(version => !version.Equals(findings.MainVersion))
            .ThenBy(version => !version.Equals(rival))
            .ThenByDescending(version => questions.Losses.Of(version).Value > 0)
            .ThenBy(version => !version.Equals(findings.Patched));
        var onSlide = versions.Intersect(byImportance.Take(_mostColumns)).ToList();
        var main = findings.MainVersion;
        var lead = rival is not null && questions.WinsAll(main, rival) ? $"{main.Label} beats {rival.Label} on all five questions: " : "";
        var title = lead + TitleOf(findings, questions.Accidents, rival);
        var slide = new DeckSlide(Id, title, questions.PictureOf(onSlide), LineOf(findings, questions, onSlide));
        var onPage = slide with { Picture = questions.PictureOf(versions), Line = LineOf(findings, questions, versions) };
        return ReportSection.Of(Id, slide, onPage.Figure) with
        {
            Remarks = [.. Remarks(findings, versions)],
            Tables = [Scorecard.FileOf(Id, "The proposal's five questions", questions.Rows, versions)],
        };
    }

    /// <summary>V2 recommended has its own slide, so it is here only if the sweep is about it, or has no other rival.</summary>
    private static List<ProtocolVersion> VersionsOf(SweepFindings findings)
    {
        var others = findings.Compared.FindAll(version => version.Equals(findings.MainVersion) || !findings.IsNextStep(version));
        return others.Count > 1 ? others : findings.Versions;
    }

    /// <summary>V1.5, or else the version that differs most from the main one. Null if there is no other.</summary>
    private static ProtocolVersion? RivalOf(SweepFindings findings, ProposalQuestions questions, List<ProtocolVersion> versions)
    {
        double ShareOf(ProtocolVersion version) => questions.Accidents.Of(version).Value;
        var others = versions.FindAll(version => !version.Equals(findings.MainVersion));
        return others.Find(version => version == ProtocolVersion.V15)
            ?? others.MaxBy(version => Math.Abs(ShareOf(version) - ShareOf(findings.MainVersion)));
    }

    /// <summary>The version with more accidents comes first.</summary>
    private static string TitleOf(SweepFindings findings, ScoreRow accidents, ProtocolVersion? rival)
    {
        var named = new[] { rival, findings.MainVersion }.OfType<ProtocolVersion>()
            .OrderByDescending(version => accidents.Of(version).Value).ToList();
        var (worse, better) = (named[0], named.ElementAtOrDefault(1));
        var share = ProposalShares.Of(findings, worse, Measure.ByAccident);
        var scenarios = NumberText.Counted(share.Scenarios, findings.Noun);
        if (share.Count == 0 && better is not null)
        {
            return $"Neither {worse.Label} nor {better.Label} rebuilds by accident in {scenarios}";
        }

        var ofBetter = better is null ? "" : $", and {better.Label} in {accidents.TextOf(better)}";
        return $"{worse.Label} rebuilds by accident in {Measure.ByAccident.Text(share.Value)} of {scenarios}{ofBetter}";
    }

    private static string LineOf(SweepFindings findings, ProposalQuestions questions, List<ProtocolVersion> versions)
    {
        var hasRareShare = questions.Rows.Exists(row => versions.Exists(version => row.Of(version).IsOfWholeSweep));
        var assumesFasterControl = findings.MainVersion.Origin == ProtocolVersion.V2 && ControlPlaneShare.Assumption(findings) is not null;
        var settings = Scorecard.HaveOwnSettings(findings, versions) ? "Variants have their own settings" : "Equal settings";
        string?[] clauses =
        [
            assumesFasterControl ? $"{settings}, but V2 assumes faster restarts" : settings,
            VersionMeasure.LeavesOutBestEffort(findings) ? "failovers omit best effort" : null,
            versions.Exists(questions.HidesLoss) ? $"*\u00a0{SayOtherLosses(findings, versions.FindAll(questions.HidesLoss))}" : null,
            hasRareShare ? "†\u00a0of the whole sweep" : null,
        ];
        return $"{string.Join("; ", clauses.OfType<string>())}.";
    }

    private static string SayOtherLosses(SweepFindings findings, List<ProtocolVersion> starred) =>
        starred.TrueForAll(version => findings.Scores.ByVersion[version].KeepsWrites == Kept.UnlessDiskDies)
            ? "a dead disk can still lose writes"
            : "other faults can lose writes";

    private static IEnumerable<string> Remarks(SweepFindings findings, List<ProtocolVersion> versions)
    {
        var source = findings.Deciding is { } table ? DisplayText.Capital(table.Scenarios.Name) : "The whole sweep";
        var failovers = findings.SafetyTest is null ? "" : $" In a failover, {SafetyTestConfig.Fault}.";
        yield return $"{source}.{failovers} The scorecard below has more rows, and says how the costs are measured.";
        yield return $"A rebuild is an accident if {OutcomeKinds.Meaning(OutcomeKind.RebuiltByAccident)}. "
            + "So is one in a scenario that loses or leaks writes. This row and the catch-ups count only the first recovery.";

        string SayAccidents(ProtocolVersion version) =>
            $"{Measure.NotExplicit.Text(ProposalShares.Of(findings, version, Measure.NotExplicit).Value)} under {version.Label}";
        yield return "An outcome can be an accident without a rebuild, such as a stall. "
            + $"With those, it is accidental in {DisplayText.Listed(versions.Select(SayAccidents))}.";
        if (findings.Patched is not null)
        {
            yield return PatchedV15.Definition;
        }
    }
}
