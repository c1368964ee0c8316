using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Studies;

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
        return section with { Tables = [Table(test) with { IsFileOnly = true }], Configs = file is null ? [] : [file] };
    }

    private static ReportTable Table(SafetyTest test)
    {
        static ReportCell Example(FailureCases found) => found.First is [var first, ..] ? TableCells.Count(first) : new("", "");
        static (double, Interval) Mean(Total total) => (total.Estimate.Value, total.Estimate.Interval);
        static ReportCell Share((long Count, long Trials) harm) => SafetySection.Share(harm.Count, harm.Trials);

        // Every trial that was cut short might have done the harm.
        static ReportCell UpperLimit(SafetyCounts counts, Measure harm) =>
            SafetySection.UpperLimit(counts[harm].Count + counts.Hiding(harm), counts.Scenarios);
        static string Time(Line line, double timeS) => NumberText.Duration(timeS);
        var unavailable = Measure.MeanUnavailable;
        var columns = new TableColumns<Line>
        {
            { new ReportColumn("mode", "durability", IsNumber: false), line => ReportCell.Of(Spelling.Of(line.Mode)) },
            { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
            { "trials", "scenarios", line => TableCells.Count(line.Counts.Scenarios) },
            { SafetySection.Group("losses", Measure.Lost), line => TableCells.Count(line.Counts[Measure.Lost].Count) },
            { "loss_share", "share", line => Share(line.Counts.ShareOf(Measure.Lost)) },
            { "loss_high", "at most", line => UpperLimit(line.Counts, Measure.Lost) },
            { SafetySection.Group("leaks", Measure.Leaked), line => TableCells.Count(line.Counts[Measure.Leaked].Count) },
            { "leak_share", "share", line => Share(line.Counts.ShareOf(Measure.Leaked)) },
            { "leak_high", null, line => UpperLimit(line.Counts, Measure.Leaked) },
            { SafetySection.Group("without_writes_s_mean", Measure.MeanStall), line => Mean(line.Counts[Measure.MeanStall]), Time },
            { "unavailable_s_mean", unavailable.Heading, line => TableCells.Time(line.Counts[unavailable].Estimate.Value) },
            { "first_loss_scenario", null, line => Example(line.Counts.Failures[RareFailure.LostWrites]) },
            { "first_leak_scenario", null, line => Example(line.Counts.Failures[RareFailure.ReturnedWrites]) },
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
