using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The slide on what V2 recommended adds, once V2 runs with its advised limits.</summary>
internal static class ChangeSection
{
    internal const string Id = "build";

    /// <summary>What the two changes for dead disks prevent, the worst first.</summary>
    private static readonly (Measure Harm, string Noun)[] _harmsOfDeadDisks =
        [(Measure.Lost, "lost writes"), (Measure.LeftWithoutPrimary, "endless failovers")];

    /// <summary>Where the numbers come from, and what they assume.</summary>
    private static string Origin(SweepFindings findings)
    {
        var (first, failovers) = (findings.First, findings.Failovers);
        var forReads = failovers.Count == first.Count || failovers.Count == 0 ? "" : $"; for dead disks, {failovers.Name}";
        return $"{DisplayText.Capital(first.Name)}{forReads}. We assume that the catch-up rate is a throttle on replay, not on the stream.";
    }

    /// <summary>Null if V2 needs no choice.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Choices is not { } choices)
        {
            return null;
        }

        var recommended = choices.Recommended;
        string[] search = [.. recommended.IsVariant ? [] : new[] { "--protocols", recommended.Name }, "--random", "400k"];
        var versions = ProtocolList.InOrder([.. new[] { choices.WithNeeded, choices.Version }.DistinctBy(version => version.Name)]);
        var file =
            new ReportConfig(
                "v2-choices.json", findings.Config.Sibling("-choices", "Is V2 safe?", findings.Limits!.Scenarios, versions));
        var step = findings.NextStep!;
        var isUntuned = step.Baseline == choices.Version.Label;
        var baseline = isUntuned ? MixedChoices.BaselineOf(findings.Config, choices.Version) : step.Baseline;
        string[] headings = [$"Change of {recommended.Label}", $"Gain over {baseline}", "Cost"];
        var words = new ChangeRows(findings, choices, step);
        var rows = words.All();
        var table = new WordTable(["change", isUntuned ? "gain" : "gain over tuned V2", "cost"], rows.ConvertAll(row => row.OnSlide));
        var line = findings.RecommendsChoices && choices.IsSound ? SayDeadDisks(findings, step) : SayObjection(findings, choices);
        return ReportSection.Of(Id, new(Id, TitleOf(findings, choices, words), table, line)) with
        {
            Tables = [TableOf(headings, rows.Select(row => row.OnPage))],
            Remarks = [.. Remarks(findings, choices, step)],
            Configs = [file],
            Commands = [findings.Commands.Of("Search longer for a flaw", "check", findings.Commands.InReport(file.FileName), search)],
        };
    }

    /// <summary>The slide's numbers: all changes on the sample, and only the two for dead disks in failovers.</summary>
    internal static IEnumerable<ChartNumbers> NumbersOf(SweepFindings findings)
    {
        if (findings.NextStep is not { } step)
        {
            return [];
        }

        var advised = string.Join(' ', findings.Deciding?.Tuned(findings.Choices!.Version).Changes ?? []);
        ChartNumbers Of(string chart, string changed, BeforeAndAfter effect, params Measure[] measures)
        {
            ChartRow RowOf(string line, ExperimentResult result) =>
                new(line, double.NaN, line, result.Scenarios, [.. measures.Select(one => new ChartValue(one, result.Shown(one)))]);
            return new(chart, "design", advised, [RowOf("tuned", effect.Before), RowOf(changed, effect.After)]);
        }

        return
        [
            Of("next_step", "all_changes", step.OfAll, Measure.CompletedRecovery, Measure.MeanPeakWal, Measure.PeakWal),
            Of("next_step_failovers", "disk_changes", step.OfDeadDisks, Measure.WithoutPrimary, Measure.Lost, Measure.LeftWithoutPrimary),
        ];
    }

    private static string Outcome(OpenChoices choices)
    {
        var (name, search) = (choices.Recommended.Label, choices.Search);
        var harms = DisplayText.Listed(Promises.In(search.Broken).Select(CheckText.Harm));
        if (choices.IsSound)
        {
            return $"The design survived all {NumberText.Counted(search.Decided, "fault sequence")} with up to one dead disk.";
        }

        return harms.Length > 0 ? $"{name} can still {harms}." : $"Our trials do not show that {name} survives every fault.";
    }

    private static string TitleOf(SweepFindings findings, OpenChoices choices, ChangeRows rows)
    {
        var name = choices.Recommended.Label;
        if (!findings.RecommendsChoices)
        {
            return $"{name} is not advised here";
        }

        var addsOldData = choices.Needed.Contains(RecommendedChanges.Beside) && !findings.NextStep!.KeepsOldData;
        var survivesDisk = addsOldData || choices.Needed.Contains(RecommendedChanges.Establish);
        var (before, after) = findings.NextStep!.OfAll;
        var gain = rows.Gains is [var main, ..]
            ? $"cuts {ChangeRows.NameOf(main)} from {before.TextOf(main)} to {after.TextOf(main)}"
            : "needs no tuning";
        return $"A later step, “{name}”, {gain}{(survivesDisk ? ", and survives disk loss" : "")}";
    }

    /// <summary>The search aims at a flaw, so only the sample can tell how often the two changes for dead disks matter.</summary>
    private static string SayDeadDisks(SweepFindings findings, NextStep step)
    {
        var (before, after) = step.OfDeadDisks;
        var trials = before.TotalOf(Measure.Lost).Trials;
        if (trials == 0)
        {
            return "Only our search has tested the last two.";
        }

        var failovers = NumberText.Counted(trials, findings.SafetyTest is null ? "scenario" : "failover");
        var (harm, noun) = Array.Find(_harmsOfDeadDisks, one => after[one.Harm] < before[one.Harm]);
        if (harm is not null)
        {
            return $"In {failovers}, the last two cut {noun} from {before.TextOf(harm)} to {after.TextOf(harm)}.";
        }

        return findings.SafetyTest is null && !findings.Config.CanLoseDisk
            ? "The last two matter only if disks die, and here none does."
            : $"The last two are for such moments, and saved nothing in {failovers}.";
    }

    private static IEnumerable<string> Remarks(SweepFindings findings, OpenChoices choices, NextStep step)
    {
        yield return $"This is the step after building {step.Baseline}. Both sides of every row have the same settings.";
        yield return RecommendedChanges.Condition;
        yield return Outcome(choices);
        if (choices.Losses is { Tried: > 1 } losses)
        {
            yield return $"With the config's own limits, keeping the old data prevents {losses.Removed} of {losses.Tried} losses "
                + "of writes after a disk died.";
        }

        yield return "How often a disk dies at such a moment depends on your fleet. walsweep fleet gives the losses per year.";
        yield return Origin(findings);
    }

    private static string SayObjection(SweepFindings findings, OpenChoices choices) => Promises.In(choices.Search.Broken).ToList() switch
    {
        [var worst, ..] => $"{choices.Recommended.Label} can still {CheckText.Harm(worst)}.",
        _ when !choices.IsSound => "The safety of these changes is not shown here.",
        _ when findings.Scenarios < Sample.Least => "This sweep is too small to judge.",
        _ => "These changes gain nothing here, or do harm.",
    };

    private static ReportTable TableOf(string[] headings, IEnumerable<string[]> rows)
    {
        var columns = headings.Select(heading => new ReportColumn(heading, heading, IsNumber: false));
        var cells = rows.Select(row => new ReportRow([.. row.Select(ReportCell.Of)]));
        return new("changes", "The choices", [.. columns], [.. cells]) { IsOfPageOnly = true, IsStackedOnPhones = true };
    }
}
