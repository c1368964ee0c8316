using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="SafetyTest"/> in the report.</summary>
internal static class SafetyTestSection
{
    internal const string Id = "safety-test";

    private const string _notTested = "not tested";

    /// <summary>The section; null if primaries fail in the sweep itself.</summary>
    internal static ReportSection? Build(SweepFindings findings)
    {
        if (findings.SafetyTest is not { } test)
        {
            return null;
        }

        var section = new ReportSection(Id, "What is lost if the primary fails too?");
        if (test.Obstacle is not null)
        {
            return section with { Paragraphs = [$"Safety is {_notTested}: {test.Obstacle}."] };
        }

        var file = ReportConfig.Of(Id, test.Config);
        return section with
        {
            Paragraphs =
            [
                $"No primary fails in this sweep, so the report runs {NumberText.Counted(test.Config.Count, "scenario")} of it again. "
                    + $"In each, the primary {SafetyTest.Failure}. It crashes, loses its disk, is cut off from the control plane, or "
                    + "is cut off from everything, each in a quarter of the scenarios.",
                .. SafetyTest.Staggers(findings.Config)
                    ? ["Here, correlated outages start up to a minute apart. A correlated_delay of 0 would hide losses."]
                    : Array.Empty<string>(),
                .. test.Config.Count < SafetyTest.SizeFor(findings.Config, findings.Scenarios)
                    ? ["Its trials take many events, so further scenarios are left out. To run more, repeat the test with --count."]
                    : Array.Empty<string>(),
                "These trials are not part of the sweep's totals. The shares say nothing about losses per year, which depend on how often "
                    + "the two failures come together.",
                .. CutShort(findings, test),
                .. findings.Config.Protocols.Where(version => !test.Covers(version)).Select(version =>
                    $"{version.Label} is {_notTested}, because only the program that defines it can simulate it."),
            ],
            Guide =
            [
                "Lost: scenarios in which an acknowledged write is gone at the end. Come back: scenarios in which a write reappears "
                    + "that a new primary had discarded.",
                "The upper limit is exact (Clopper-Pearson): even where none was seen, the true share is below it with 97.5 % confidence.",
                "No writes: the time without a primary (unavailable_s), plus the time in which a primary blocks writes (blocked_s). "
                    + "Compare versions by this, because a new primary may be unable to commit.",
                $"The commands assume that the results are in {findings.UsualFolder}. If they are not, change that path.",
            ],
            Tables = [Table(test)],
            Configs = file is null ? [] : [file],
            Commands = file is null ? [] : [.. Commands(test, file, findings.UsualPathOf(file))],
        };
    }

    private static IEnumerable<string> CutShort(SweepFindings findings, SafetyTest test)
    {
        foreach (var version in findings.Config.Protocols)
        {
            var trials = test.CountsOf(version, test.Config.Durability.Modes).CutShort;
            if (trials > 0)
            {
                yield return $"Under {version.Label}, {NumberText.Counted(trials, "trial")} ran out of events, and so can hide a loss.";
            }
        }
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
            { new ReportColumn("losses", "lost", BeginsGroup: true), line => TableCells.Count(line.Counts.Losses.Count) },
            { "loss_share", "share", line => Share(line.Counts.ShareOf(line.Counts.Losses)) },
            { "loss_high", "upper limit", line => UpperLimit(line.Counts, line.Counts.Losses) },
            { new ReportColumn("leaks", "come back", BeginsGroup: true), line => TableCells.Count(line.Counts.Leaks.Count) },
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

    /// <summary>The command for the whole test, and one for an example of each loss.</summary>
    private static IEnumerable<ReportCommand> Commands(SafetyTest test, ReportConfig file, string path)
    {
        yield return new("Repeat the test as a sweep of its own", $"walsweep run {path}");
        (string Harm, Func<SafetyCounts, FailureCases> Of)[] harms =
            [("loses acknowledged writes", counts => counts.Losses), ("brings discarded writes back", counts => counts.Leaks)];
        foreach (var version in file.Sweep.Shown)
        {
            foreach (var (harm, of) in harms)
            {
                if (FindExample(test, version, of) is { } scenario)
                {
                    yield return new(
                        $"See how {version.Label} {harm}",
                        FormattableString.Invariant($"walsweep replay {path} --scenario {scenario} --protocol {version.Name}"));
                }
            }
        }
    }

    /// <summary>The first scenario with a harm; null if there is none. It is from best effort only if no other mode has one.</summary>
    private static long? FindExample(SafetyTest test, ProtocolVersion version, Func<SafetyCounts, FailureCases> harmOf)
    {
        long? underBestEffort = null;
        foreach (var mode in test.Config.Durability.Modes)
        {
            if (harmOf(test.CountsOf(version, mode)).First is not [var scenario, ..])
            {
                continue;
            }

            if (mode != Durability.BestEffort)
            {
                return scenario;
            }

            underBestEffort ??= scenario;
        }

        return underBestEffort;
    }

    private sealed record Line(Durability Mode, ProtocolVersion Version, SafetyCounts Counts);
}
