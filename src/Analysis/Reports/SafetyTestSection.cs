using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The <see cref="SafetyTest"/> in the report: its rows and remarks on the first screen, and its own section.</summary>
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
            return section with { Paragraphs = [NotRun(test)] };
        }

        var (file, modes) = (ReportConfig.Of(Id, test.Config), test.Config.Durability.Modes);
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
                .. test.Config.Count < Math.Min(findings.Config.Count, SafetyTest.MostScenarios)
                    ? ["Its trials take many events, so further scenarios are left out. To run more, repeat the test with --count."]
                    : Array.Empty<string>(),
                "These trials count in no other figure. The shares say nothing about losses per year, which depend on how often the two "
                    + "failures come together.",
                .. findings.Config.Protocols.Select(version => (version.Label, CutShort: test.CountsOf(version, modes).CutShort.Count))
                    .Where(one => one.CutShort > 0).Select(one =>
                        $"Under {one.Label}, {NumberText.Counted(one.CutShort, "trial")} ran out of events, and so can hide a loss."),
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

    /// <summary>Adds the test to an opening: as rows if its table compares versions, otherwise as a sentence.</summary>
    internal static Opening AddTo(Opening opening, SweepFindings findings)
    {
        if (findings.SafetyTest is not { } test)
        {
            return opening;
        }

        if (test.Obstacle is not null)
        {
            return opening with { Cautions = [.. opening.Cautions, NotRun(test)] };
        }

        var versions = opening.Numbers?.Rows
            .Select(row => findings.Config.Protocols.FirstOrDefault(one => one.Name == row.Version)).ToList();
        if (versions is null || versions.Contains(null))
        {
            var losses = findings.Settings is { } settings ? SafetyRemarks.Losses(findings, settings.Version) : [];
            return opening with { Cautions = [.. opening.Cautions.Union(losses.Where(sentence => sentence != opening.Heading))] };
        }

        (ReportColumn Column, Func<ProtocolVersion, ReportCell> Of)[] all =
        [
            VersionMeasure.Row(findings, Measure.LostInTest), .. SafetyRemarks.BestEffortRow(findings),
            VersionMeasure.Row(findings, Measure.LeakedInTest), VersionMeasure.Row(findings, Measure.WithoutWritesInTest),
        ];
        var room = opening.HasLongTable ? all.Length : Opening.MostRows - (opening.Numbers!.ShownColumns().Length - 1);
        var rows = all.Take(room).ToList();
        ReportRow Extended(ReportRow row, ProtocolVersion? version) =>
            row with { Cells = [.. row.Cells, .. rows.Select(added => added.Of(version!))] };
        return opening with
        {
            Numbers = opening.Numbers! with
            {
                Columns = [.. opening.Numbers.Columns, .. rows.Select(added => added.Column)],
                Rows = [.. opening.Numbers.Rows.Zip(versions, Extended)],
            },
            Cautions = [.. opening.Cautions, .. CannotSeparate(findings)],
            Findings =
            [
                .. opening.Findings,
                $"No primary fails in this sweep. To test safety, {NumberText.Counted(test.Config.Count, "scenario")} ran again with one "
                    + "that does.",
            ],
        };
    }

    private static string NotRun(SafetyTest test) => $"Safety is {_notTested}: {test.Obstacle}.";

    /// <summary>While one replica stays in sync, every version has a complete node to promote, and V2's rule for that is idle.</summary>
    private static IEnumerable<string> CannotSeparate(SweepFindings findings)
    {
        var (specs, versions) = (findings.Config.Specs, findings.Config.Shown);
        var (older, newer) = (versions.FirstOrDefault(one => one.Base == ProtocolVersion.V15), versions.FirstOrDefault(IsV2OrLater));
        bool IsSafer(Measure measure) =>
            VersionMeasure.Compare(findings, measure, newer!, older!) is { IsGain: true, Weight: > Weight.None };
        static bool IsV2OrLater(ProtocolVersion one) => one.Origin == ProtocolVersion.V2 || one.Origin.ComparedWith == ProtocolVersion.V2;
        if (older is not null && newer is not null && specs.Support(VolumeParameters.Replicas).Min > 1
            && specs.Support(WeatherParameters.CorrelatedProbability).Max == 0 && findings.Scenarios >= Sample.Least
            && !VersionsOpening.IsCalm(findings) && !IsSafer(Measure.LostInTest) && !IsSafer(Measure.LeakedInTest))
        {
            yield return $"The safety test cannot separate {older.Label} from {newer.Label} here, because only one replica drops out. "
                + $"To let the others fail too, set {WeatherParameters.CorrelatedProbability.Key}.";
        }
    }

    private static ReportTable Table(SafetyTest test)
    {
        static ReportCell Example(Occurrences found) => found.First is { } first ? TableCells.Count(first) : new("", "");
        static (double, Interval) Mean(SafetyCounts counts) => (counts.MeanWithoutWritesS, counts.WithoutWritesS.Measured.Interval);
        static ReportCell Share((long Count, long Trials) harm) => SafetySection.Share(harm.Count, harm.Trials);

        // Every trial that was cut short might have done the harm.
        static ReportCell UpperLimit(SafetyCounts counts, Occurrences harm) =>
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
        var lines = from mode in test.Config.Durability.Modes
                    from version in test.Config.Protocols
                    select new Line(mode, version, test.CountsOf(version, mode));
        return columns.Of(Id, "Scenarios with lost or returning writes, if the primary fails too", lines, line => line.Version.Name);
    }

    /// <summary>The command for the whole test, and one for an example of each loss. Best effort has the example only if it must.</summary>
    private static IEnumerable<ReportCommand> Commands(SafetyTest test, ReportConfig file, string path)
    {
        yield return new("Repeat the test as a sweep of its own", $"walsweep run {path}");
        (string Harm, Func<SafetyCounts, Occurrences> Of)[] harms =
            [("loses acknowledged writes", counts => counts.Losses), ("brings discarded writes back", counts => counts.Leaks)];
        foreach (var (version, (harm, of)) in file.Sweep.Shown.SelectMany(version => harms.Select(harm => (version, harm))))
        {
            var examples = test.Config.Durability.Modes.OrderBy(mode => mode == Durability.BestEffort)
                .Select(mode => of(test.CountsOf(version, mode)).First);
            if (examples.FirstOrDefault(example => example is not null) is { } scenario)
            {
                yield return new(
                    $"See how {version.Label} {harm}",
                    FormattableString.Invariant($"walsweep replay {path} --scenario {scenario} --protocol {version.Name}"));
            }
        }
    }

    private sealed record Line(Durability Mode, ProtocolVersion Version, SafetyCounts Counts);
}
