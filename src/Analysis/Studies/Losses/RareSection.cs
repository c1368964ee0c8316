using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The failures that only a long sweep finds, and how to replay them.</summary>
internal static class RareSection
{
    internal const string Id = "rare", OverviewName = "rare-overview";

    private const string _tooFewCopies =
        "“Too few durable copies” means that, for a while, acknowledged writes were on fewer disks than promised.";

    private const string _inTest = " where the primary failed too";

    private const string _notCounted =
        "An earlier release ran this sweep, so it lacks the counts of rare failures: run it again with another --out.";

    /// <summary>If some failure is rare, the first paragraph is the finding, and the remarks are about it.</summary>
    internal static ReportSection Of(SweepFindings findings)
    {
        var rare = new RareFailures(findings);
        var found = rare.Lines.FindAll(line => line.Cases.Count > 0);
        var isCounted = findings.Counts.Find<RareCounts>() is not null;
        List<ReportTable> tables = found.Count == 0 ? [] : [Overview(findings, rare.Lines)];
        if (isCounted)
        {
            tables.Add(FileOf(findings, rare));
        }

        var finding = rare.Featured is { } featured ? Finding(featured, rare.Lines) : "No failure here is rarer than 1 in 1,000.";
        var replayable = found.Where(line => line.Version.IsBuiltIn && line.Cases.Worst is not null).OrderBy(line => !line.IsRare);
        List<string> paragraphs = isCounted ? [finding] : rare.Featured is null ? [_notCounted] : [finding, _notCounted];
        List<string> remarks = [.. Remarks(findings, rare)];
        return new(Id, "Rare failures")
        {
            Paragraphs = paragraphs,
            Tables = tables,
            Remarks = remarks,
            Guide = [Origin(findings)],
            Commands = [.. replayable.Select(line => Replay(findings, line))],
        };
    }

    internal static string Origin(SweepFindings findings)
    {
        var test = findings.SafetyTest is { Obstacle: null } ran
            ? $" *\u00a0In {NumberText.Count(ran.Config.Count)} more, {SafetyTestConfig.Fault}."
            : "";
        var modes = VersionMeasure.LeavesOutBestEffort(findings) ? " Lost and returned writes leave out best_effort." : "";
        return $"{findings.Config.Name}: {NumberText.Counted(findings.Scenarios, "scenario")}.{test}{modes}";
    }

    private static string Finding(FailureLine featured, List<FailureLine> lines)
    {
        var spared = lines.FindAll(line => (line.IsInTest, line.Failure, line.Cases.Count) == (featured.IsInTest, featured.Failure, 0));

        // V2 amended is only a fallback. And streaming saves replicas in any version, so that is no merit of one design.
        spared.RemoveAll(line => VariantText.IsAmended(line.Version));
        spared.RemoveAll(line => line is { Failure: RareFailure.NoRecovery, Version.CopiesLive: true });
        var rival = spared.Find(line => line.Version == ProtocolVersion.V2Recommended) ?? spared.LastOrDefault();
        var finding = $"{WhatFailed(featured)} in 1\u00a0of\u00a0every\u00a0{OneIn(featured)}";
        if (featured.IsInTest)
        {
            return $"{finding} scenarios{_inTest}.";
        }

        return rival is null ? $"{finding} scenarios." : $"{finding} scenarios, and {rival.Version.Label} in none.";
    }

    /// <summary>How many scenarios there are for each failure. The title and the table both give this number.</summary>
    private static string OneIn(FailureLine line) => NumberText.Count((long)NumberText.TwoDigits(1 / line.Share));

    private static string WhatFailed(FailureLine line) => $"{line.Version.Label} {WordsOf(line.Failure).Verb}";

    private static IEnumerable<string> Remarks(SweepFindings findings, RareFailures rare)
    {
        if (rare.Featured is null)
        {
            yield break;
        }

        var hasTooFewCopies = rare.Lines.Exists(line => line is { Failure: RareFailure.TooFewCopies, Cases.Count: > 0 });
        yield return hasTooFewCopies ? _tooFewCopies : "Orange marks any failure.";
        if (findings.Choices is { RareRetries: { Tried: > 0 } retries } choices)
        {
            var name = choices.Version.Label;
            var failed = retries.Failed == 0 ? "none" : NumberText.Count(retries.Failed);
            yield return $"We ran {retries.Tried} of the rare cases of {name} again, and {choices.Recommended.Label} failed in {failed}.";
        }
    }

    /// <summary>A row for each failure that some version has, and a column for each version.</summary>
    private static ReportTable Overview(SweepFindings findings, List<FailureLine> lines)
    {
        static string Name(FailureLine line) => DisplayText.Capital(WordsOf(line.Failure).Noun) + (line.IsInTest ? "*" : "");
        var columns = new TableColumns<List<FailureLine>>
        {
            { new ReportColumn("failure", "Failure", IsNumber: false), row => ReportCell.Of(Name(row[0])) },
        };
        foreach (var version in findings.Versions)
        {
            columns.Add(
                new ReportColumn(version.Name, version.Label, Version: version.Name),
                row => Rate(row.Find(line => line.Version == version)));
        }

        var caption = "How often each version fails" + (lines.Exists(line => line.IsInTest) ? $" (* if {SafetyTestConfig.Fault})" : "");
        var rows = lines.GroupBy(Name, (_, same) => same.ToList());
        var table = columns.Of(OverviewName, caption, rows.Where(row => row.Exists(line => line.Cases.Count > 0)));
        return table with { IsOfPageOnly = true, IsStackedOnPhones = true };
    }

    private static ReportCell Rate(FailureLine? line)
    {
        if (line is not { Cases.Count: > 0 })
        {
            return ReportCell.Of(line is null ? "not tested" : "none");
        }

        if (!line.IsRare)
        {
            return ReportCell.Of(NumberText.Percent(line.Share)) with { IsBroken = true };
        }

        return new($"1\u00a0in\u00a0{OneIn(line)}", "")
        {
            IsBroken = true,
            Detail = $"{NumberText.Counted(line.Cases.Count, "scenario")}. In the worst, it {WorstOf(line)}.",
        };
    }

    private static ReportCommand Replay(SweepFindings findings, FailureLine line)
    {
        var commands = findings.Commands;
        var source = line.IsInTest ? commands.InReport($"{SafetyTestSection.Id}.json") : commands.Folder;
        var scenarios = NumberText.Counted(line.Cases.Count, "scenario") + (line.IsInTest ? _inTest : "");
        var first = string.Join(", ", line.Cases.First) + (line.Cases.Count > FailureCases.FirstCount ? ", …" : "");
        return commands.Of(
            $"{WhatFailed(line)} in {scenarios} ({first}). In the worst, it {WorstOf(line)}",
            "replay", source, "--scenario", FormattableString.Invariant($"{line.Cases.Worst}"), "--protocol", line.Version.Name);
    }

    /// <summary>It leaves out the safety test, whose scenario numbers are replayed from another config.</summary>
    private static ReportTable FileOf(SweepFindings findings, RareFailures rare)
    {
        static ReportColumn Words(string name) => new(name, name, IsNumber: false);
        static ReportCell Number(long? scenario) => ReportCell.Of(scenario?.ToString(CultureInfo.InvariantCulture) ?? "");
        static ReportCell First(FailureLine line, int place) => Number(place < line.Cases.First.Count ? line.Cases.First[place] : null);
        static ReportCell Size(FailureLine line) =>
            line.Cases.Worst is null ? new("", "") : TableCells.Number(line.Cases.WorstSize, WorstOf(line));
        var columns = new TableColumns<FileRow>
        {
            { Words("protocol"), row => TableCells.Version(row.Line.Version) },
            { Words("failure"), row => ReportCell.Of(Spelling.Of(row.Line.Failure)) },
            { "count", "count", row => TableCells.Count(row.Line.Cases.Count) },
            { "scenario", "first", row => First(row.Line, 0) },
            { "second_scenario", "second", row => First(row.Line, 1) },
            { "third_scenario", "third", row => First(row.Line, 2) },
            { "worst_scenario", "worst", row => Number(row.Line.Cases.Worst) },
            { "worst_size", "its size", row => Size(row.Line) },
            { "trials", "scenarios", row => TableCells.Count(row.Line.Scenarios) },
            { Words("mode"), row => ReportCell.Of(Spelling.Of(row.Mode)) },
        };
        List<FileRow> rows = [];
        foreach (var mode in findings.Config.Durability.Modes)
        {
            var lines = rare.LinesOf(findings.Config.Protocols, [mode]).Where(line => !line.IsInTest);
            rows.AddRange(lines.Select(line => new FileRow(mode, line)));
        }

        return columns.Of(Id, "The sweep's failures, by durability mode", rows) with { IsFileOnly = true };
    }

    /// <summary>What the version did in its worst scenario.</summary>
    private static string WorstOf(FailureLine line)
    {
        var size = line.Cases.WorstSize;
        return line.Failure switch
        {
            RareFailure.LostWrites => $"lost {NumberText.Counted((long)size, "write")}",
            RareFailure.ReturnedWrites => $"brought {NumberText.Counted((long)size, "write")} back",
            RareFailure.TooFewCopies => $"had too few copies for {NumberText.Duration(size)}",
            RareFailure.NoPrimary => $"had no primary for {NumberText.Duration(size)}, until the trial ended",
            _ => size > 0 ? $"stopped writes for {NumberText.Duration(size)}" : "did not stop writes",
        };
    }

    private static (string Noun, string Verb) WordsOf(RareFailure failure) => failure switch
    {
        RareFailure.LostWrites => (Measure.Lost.Heading, "lost acknowledged writes"),
        RareFailure.ReturnedWrites => (Measure.Leaked.Heading, "brought discarded writes back"),
        RareFailure.TooFewCopies => ("too few durable copies", "had too few durable copies"),
        RareFailure.NoPrimary => ("no primary at the end", "was left without a primary"),
        _ => (Measure.NotRecovered.Heading, "left a replica unrecovered"),
    };

    private sealed record FileRow(Durability Mode, FailureLine Line);
}
