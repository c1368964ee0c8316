using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Reports;

/// <summary>How often each version is clearly behind the recovery limit. Everything here is empty if no scenario has a limit.</summary>
internal static class RecoveryLimitShares
{
    internal static IEnumerable<ReportTable> Tables(SweepFindings findings)
    {
        if (findings.RecoveryLimit is not { } limit)
        {
            yield break;
        }

        var columns = new TableColumns<Line>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "sampled", null, _ => TableCells.Count(limit.Sampled) },
            { "with_limit", "sampled scenarios with one outage", _ => TableCells.Count(limit.WithLimit) },
            { "unrecoverable", null, line => TableCells.Count(line.Unrecoverable) },
            { "behind", null, line => TableCells.Count(line.Behind) },
            { "behind_share", "clearly slower", line => TableCells.Percent((double)line.Behind / limit.WithLimit) },
            { "behind_share_low", null, line => TableCells.Percent(Proportion.Of(line.Behind, limit.WithLimit).Low) },
            { "behind_share_high", null, line => TableCells.Percent(Proportion.Of(line.Behind, limit.WithLimit).High) },
        };
        var lines = findings.Config.Protocols
            .Select((version, index) => new Line(version, limit.BehindOf(index), limit.UnrecoverableOf(index)));
        const string Title = "How often recovery is slower than the hardware allows";
        yield return columns.Of("recovery-limit", Title, lines, line => line.Version.Name);
    }

    private sealed record Line(ProtocolVersion Version, long Behind, long Unrecoverable);
}
