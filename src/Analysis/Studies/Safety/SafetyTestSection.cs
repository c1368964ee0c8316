using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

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
        return section with { Tables = [Table(findings, test) with { IsFileOnly = true }], Configs = file is null ? [] : [file] };
    }

    private static ReportTable Table(SweepFindings findings, SafetyTest test)
    {
        static ReportCell Example(FailureCases found) => found.First is [var first, ..] ? TableCells.Count(first) : new("", "");
        static (double, Interval) Mean(Total total) => (total.Estimate.Value, total.Estimate.Interval);
        static ReportCell Share((long Count, long Trials) harm) => SafetySection.Share(harm.Count, harm.Trials);

        // Every trial that was cut short might have done the harm.
        static ReportCell UpperLimit(SafetyCounts counts, Measure harm) =>
            SafetySection.UpperLimit(counts[harm].Count + counts.Hiding(harm), counts.Scenarios);
        static string Time(Line line, double timeS) => NumberText.Duration(timeS);
        var withoutWrites = Measure.WithoutWrites;
        var withoutPrimary = Measure.WithoutPrimary;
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
            { SafetySection.Group(withoutWrites.Name, withoutWrites), line => Mean(line.TotalOf(withoutWrites)), Time },
            { withoutPrimary.Name, withoutPrimary.Heading, line => TableCells.Time(line.TotalOf(withoutPrimary).Estimate.Value) },
            { "first_loss_scenario", null, line => Example(line.Counts.Failures[RareFailure.LostWrites]) },
            { "first_leak_scenario", null, line => Example(line.Counts.Failures[RareFailure.ReturnedWrites]) },
        };
        var lines = from mode in test.Config.Durability.Modes
                    from version in findings.Config.Protocols.Where(test.Covers)
                    select new Line(mode, version, test.CountsOf(version, mode), measure => TimeOf(findings, version, mode, measure));
        return columns.Of(Id, "Scenarios with lost or returning writes, if the primary fails too", lines, line => line.Version.Name);
    }

    /// <summary>Counts cannot tell which trials never settle, so a time comes from an experiment, as in the scorecard.</summary>
    private static Total TimeOf(SweepFindings findings, ProtocolVersion version, Durability mode, Measure time)
    {
        var modes = findings.Config.Durability.Modes;
        if (modes.Count == 1)
        {
            return findings.Get(new Experiment(version, findings.Failovers, Measure.OfReport)).TotalOf(time);
        }

        static Measure Under(Durability mode, Measure measure) =>
            measure.OnlyIf(TrialValues.Mode.Is((int)mode)) with { Key = $"{measure.Key}_{Spelling.Of(mode)}" };
        List<Measure> times = [.. modes.SelectMany(one => new[] { Under(one, Measure.WithoutWrites), Under(one, Measure.WithoutPrimary) })];
        var everyMode = findings.Failovers with { SkipsBestEffort = false };
        return findings.Get(new Experiment(version, everyMode, times)).TotalOf(Under(mode, time));
    }

    private sealed record Line(Durability Mode, ProtocolVersion Version, SafetyCounts Counts, Func<Measure, Total> TotalOf);
}
