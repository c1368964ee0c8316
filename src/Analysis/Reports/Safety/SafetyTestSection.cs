using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="SafetyTest"/> in the report.</summary>
internal static class SafetyTestSection
{
    internal const string Id = "safety-test";

    /// <summary>The section; null if primaries fail in the sweep itself.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.SafetyTest is not { } test)
        {
            return null;
        }

        var section = new ReportSection(Id, "What is lost if the primary fails too?");
        if (test.Obstacle is not null)
        {
            return section with { Paragraphs = [$"Safety is not tested: {test.Obstacle}."] };
        }

        var file = ReportConfig.Of(Id, test.Config);
        return section with { Tables = [Table(test)], Configs = file is null ? [] : [file] };
    }

    private static ReportTable Table(SafetyTest test)
    {
        static ReportCell Example(FailureCases found) => found.First is [var first, ..] ? TableCells.Count(first) : new("", "");
        static (double, Interval) Mean(SafetyCounts counts) => (counts.MeanWithoutWritesS, counts.WithoutWritesS.Measured.Interval);
        static ReportCell Share((long Count, long Trials) harm) => SafetySection.Share(harm.Count, harm.Trials);

        // Every trial that was cut short might have done the harm.
        static ReportCell UpperLimit(SafetyCounts counts, FailureCases harm) =>
            SafetySection.UpperLimit(harm.Count + counts.Hiding(harm), counts.Scenarios);
        static string Time(Line line, double timeS) => NumberText.Duration(timeS);
        var columns = new TableColumns<Line>
        {
            { new ReportColumn("mode", "durability", IsNumber: false), line => ReportCell.Of(Spelling.Of(line.Mode)) },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "trials", "scenarios", line => TableCells.Count(line.Counts.Scenarios) },
            { new ReportColumn("losses", "writes lost", BeginsGroup: true), line => TableCells.Count(line.Counts.Losses.Count) },
            { "loss_share", "share", line => Share(line.Counts.ShareOf(line.Counts.Losses)) },
            { "loss_high", "at most", line => UpperLimit(line.Counts, line.Counts.Losses) },
            { new ReportColumn("leaks", "writes return", BeginsGroup: true), line => TableCells.Count(line.Counts.Leaks.Count) },
            { "leak_share", "share", line => Share(line.Counts.ShareOf(line.Counts.Leaks)) },
            { "leak_high", null, line => UpperLimit(line.Counts, line.Counts.Leaks) },
            { new ReportColumn("without_writes_s_mean", "no writes, mean", BeginsGroup: true), line => Mean(line.Counts), Time },
            { "unavailable_s_mean", "no primary, mean", line => TableCells.Time(line.Counts.MeanWithoutPrimaryS) },
            { "first_loss_scenario", null, line => Example(line.Counts.Losses) },
            { "first_leak_scenario", null, line => Example(line.Counts.Leaks) },
        };
        List<Line> lines = [];
        foreach (var mode in test.Config.Durability.Modes)
        {
            lines.AddRange(test.Config.Protocols.Select(version => new Line(mode, version, test.CountsOf(version, mode))));
        }

        return columns.Of(Id, "Scenarios with lost or returning writes, if the primary fails too", lines, line => line.Version.Name);
    }

    private sealed record Line(Durability Mode, ProtocolVersion Version, SafetyCounts Counts);
}
