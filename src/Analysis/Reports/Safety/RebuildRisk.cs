using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The risk of a rebuild in place compared with a catch-up, for sweeps that lose disks.</summary>
internal static class RebuildRisk
{
    /// <summary>The answer for one version; null if the sweep loses no disk, or has too few rebuilds or catch-ups.</summary>
    internal static string? Sentence(SweepFindings findings, ProtocolVersion version)
    {
        if (findings.Counts.Find<RebuildRiskCounts>() is not { } counts)
        {
            return null;
        }

        var (rebuild, catchup) = (counts.AfterRebuild(findings.IndexOf(version)), counts.AfterCatchup(findings.IndexOf(version)));
        static string Share((long Lost, long Trials) count) =>
            count.Lost == 0 ? "none" : NumberText.RarePercent((double)count.Lost / count.Trials);

        // If this version loses nothing either way, what the other versions lose matters more.
        var isMoot = rebuild.Lost + catchup.Lost == 0 && findings.Config.Protocols.Count > 1;
        return isMoot || Math.Min(rebuild.Trials, catchup.Trials) < Sample.Least ? null
            : $"When disks die, {version.Label} loses acknowledged writes in {Share(rebuild)} of the scenarios with a rebuild, "
                + $"and in {Share(catchup)} of those with a catch-up ({VersionMeasure.ModesText(findings)}).";
    }

    /// <summary>The counts behind these shares, for the safety section.</summary>
    internal static IEnumerable<ReportTable> Tables(SweepFindings findings)
    {
        if (findings.Counts.Find<RebuildRiskCounts>() is not { } counts || !HasSynchronousMode(findings))
        {
            yield break;
        }

        var columns = new TableColumns<(ProtocolVersion Version, string Way, (long Lost, long Trials) Count)>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { new ReportColumn("recovery", "first recovery", IsNumber: false), line => ReportCell.Of(line.Way) },
            { "trials", "scenarios", line => TableCells.Count(line.Count.Trials) },
            { "losses", "writes lost", line => TableCells.Count(line.Count.Lost) },
            { "loss_share", "share", line => SafetySection.Share(line.Count.Lost, line.Count.Trials) },
            { "loss_high", "at most", line => SafetySection.UpperLimit(line.Count.Lost, line.Count.Trials) },
        };
        var lines = findings.Config.Protocols.SelectMany((version, index) =>
            new[] { (version, "rebuild", counts.AfterRebuild(index)), (version, "catch-up", counts.AfterCatchup(index)) });
        const string Title = "Lost writes with a rebuild and with a catch-up, under synchronous durability";
        yield return columns.Of("rebuild-risk", Title, lines, line => line.Version.Name);
    }

    private static bool HasSynchronousMode(SweepFindings findings) =>
        findings.Config.Durability.Modes.Any(mode => mode != Durability.BestEffort);
}
