using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Reports;

/// <summary>What decided first recoveries, and whether it was decided explicitly.</summary>
internal static class CauseSection
{
    /// <summary>A second reason with a smaller share is not worth mentioning.</summary>
    private const double _leastShareOfReason = 0.2;

    internal static ReportSection Build(SweepFindings findings)
    {
        var columns = new TableColumns<Cause>
        {
            { new ReportColumn("reason", "cause", IsNumber: false), cause => new(CauseWords.Of(cause), Spelling.Of(cause)) },
        };
        foreach (var version in findings.Config.Protocols)
        {
            var totals = findings.TotalsOf(version);
            var isShown = !ControlPlaneShare.IsInOpening(findings, version);

            // If all scenarios followed rules, or none did, the column would only repeat the total or be 0.
            var isMixed = Causes.Reasons.Any(cause => totals.CountOf(cause, isExplicit: true) > 0)
                && Causes.Reasons.Any(cause => totals.CountOf(cause, isExplicit: false) > 0);
            columns.Add(new ReportColumn(version.Name, isShown ? version.Label : null, BeginsGroup: true, Version: version.Name),
                cause => TableCells.Count(CountOf(totals, cause)));
            columns.Add(new ReportColumn($"{version.Name}_explicit", isShown && isMixed ? "by rule" : null, Version: version.Name), cause =>
                TableCells.Count(totals.CountOf(cause, isExplicit: true)));
        }

        bool Occurs(Cause cause) => findings.Config.Protocols.Any(version => CountOf(findings.TotalsOf(version), cause) > 0);
        var causes = Causes.Reasons.Where(Occurs);
        return new ReportSection("causes", "Why replicas rebuild or fail")
        {
            Paragraphs =
            [
                .. findings.Versions.Select(version => findings.Summary.Protocols[findings.IndexOf(version)])
                    .SelectMany(line => Reasons(findings, line).Concat(FailureColumns.Sentence(findings, line))),
            ],
            Guide =
            [
                "By rule: scenarios in which every step followed a rule. Under a version without this column that is so in all "
                    + "scenarios, or in none.",
            ],
            Tables = [columns.Of("causes", "Scenarios by what decided their first recovery", causes)],
        };
    }

    /// <summary>Up to two reasons for a version's more frequent kind of rebuild. None if rebuilds are few.</summary>
    private static IEnumerable<string> Reasons(SweepFindings findings, ProtocolSummary line)
    {
        var totals = findings.TotalsOf(line.Protocol);
        var byRule = line.Fates.RebuiltByDecision > line.Fates.RebuiltByAccident;
        List<Reason> reasons = [];
        foreach (var cause in Causes.Reasons)
        {
            if (IsOfRebuild(cause))
            {
                reasons.Add(new(cause, totals.CountOf(cause, byRule)));
            }
        }

        var all = reasons.Sum(reason => reason.Count);

        // These causes also count scenarios that never recover. If those are many, they would dominate the shares.
        var rebuilt = line.Fates[byRule ? Fate.RebuiltByDecision : Fate.RebuiltByAccident];
        if (rebuilt < Sample.Least || 2 * rebuilt < all)
        {
            return [];
        }

        var commonestFirst = reasons.OrderByDescending(reason => reason.Count).ToList();
        var main = commonestFirst.Take(2).Where((reason, index) => index == 0 || reason.Count >= _leastShareOfReason * all)
            .Select(reason => $"{Words(reason.Cause)} ({NumberText.Percent((double)reason.Count / all)})");
        string Words(Cause cause) =>
            !byRule && cause == Cause.NotRetained ? "the WAL was gone before the primary found the replica again" : CauseWords.Of(cause);
        return [$"Why {line.Protocol.Label} rebuilds {(byRule ? "by a rule" : "by accident")}: {string.Join(", or ", main)}."];
    }

    /// <summary>Whether a cause can explain a rebuild; the others belong to replicas that caught up or never recovered.</summary>
    private static bool IsOfRebuild(Cause cause) =>
        cause is not (Cause.Recovered or Cause.Horizon or Cause.RebuildAttempts or Cause.NoEligibleCandidate);

    private static long CountOf(ProtocolTotals totals, Cause cause) =>
        totals.CountOf(cause, isExplicit: true) + totals.CountOf(cause, isExplicit: false);

    private sealed record Reason(Cause Cause, long Count);
}
