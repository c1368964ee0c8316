using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>What decided first recoveries, and whether it was decided explicitly.</summary>
internal static class CauseSection
{
    internal static ReportSection Of(SweepFindings findings)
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
            var explicitHeading = isShown && isMixed ? "of which by a rule" : null;
            columns.Add(new ReportColumn($"{version.Name}_explicit", explicitHeading, Version: version.Name),
                cause => TableCells.Count(totals.CountOf(cause, isExplicit: true)));
        }

        bool Occurs(Cause cause) => findings.Config.Protocols.Any(version => CountOf(findings.TotalsOf(version), cause) > 0);
        var causes = Causes.Reasons.Where(Occurs);
        return new ReportSection("causes", "Why replicas rebuild or fail")
        {
            Tables = [columns.Of("causes", "What decided the first recovery (number of scenarios)", causes)],
        };
    }

    private static long CountOf(ProtocolTotals totals, Cause cause) =>
        totals.CountOf(cause, isExplicit: true) + totals.CountOf(cause, isExplicit: false);
}
