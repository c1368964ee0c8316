using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

/// <summary>The last slide: what V2's design leaves open, and what to choose.</summary>
internal static class ChangeSection
{
    internal const string Id = "build";

    /// <summary>Where the numbers come from, and what they assume.</summary>
    private static string Origin(SweepFindings findings)
    {
        var (first, failovers) = (findings.First, findings.Failovers);
        var forReads = failovers.Count == first.Count || failovers.Count == 0 ? "" : $"; for reads, {failovers.Name}";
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
        var baseline = MixedChoices.BaselineOf(findings.Config, choices.Version);
        string[] headings = [$"Choice of {recommended.Label}", $"Effect on {baseline}", $"Cost for {recommended.Label}"];
        var rows = RowsOf(findings);
        return ReportSection.Of(Id, SlideOf(findings, choices, rows)) with
        {
            Tables = [TableOf(headings, rows.Select(row => row.OnPage))],
            Remarks = [RecommendedChanges.Condition, Outcome(choices), Origin(findings)],
            Configs = [file],
            Commands = [findings.Commands.Of("Search longer for a flaw", "check", findings.Commands.InReport(file.FileName), search)],
        };
    }

    internal static string Outcome(OpenChoices choices)
    {
        var (name, search) = (choices.Recommended.Label, choices.Search);
        var harms = DisplayText.Listed(Promises.In(search.Broken).Select(CheckText.Harm));
        if (choices.IsSound)
        {
            return $"The design survived all {NumberText.Counted(search.Decided, "fault sequence")} with up to one dead disk.";
        }

        return harms.Length > 0 ? $"{name} can still {harms}." : $"Our trials do not show that {name} survives every fault.";
    }

    private static DeckSlide SlideOf(SweepFindings findings, OpenChoices choices, Row[] rows)
    {
        var table = new WordTable([choices.Recommended.Label, "gain", "cost"], [.. rows.Select(row => row.OnSlide)]);
        if (!findings.RecommendsChoices)
        {
            return new(Id, $"{DisplayText.Capital(choices.Changes)} to V2, not advised here", table, SayObjection(findings, choices));
        }

        var isFaster = Tuned(findings).Result.IsWorseThan(choices.OfBreakEven.After, Measure.CompletedRecovery);
        var survivesDisk = choices.Needed.Contains(RecommendedChanges.Beside) && choices.Needed.Contains(RecommendedChanges.Establish);
        var purpose = survivesDisk && isFaster && choices.WithStreaming is null ? ": two for dead disks, one for speed" : "";
        return new(Id, choices.Advice + purpose, table, choices.IsSound ? SayAdvice(findings) : SayObjection(findings, choices));
    }

    /// <summary>A setting is cheaper than a new rule, so the gain in time is that against V2 with its best settings.</summary>
    private static (ExperimentResult Result, string Limit) Tuned(SweepFindings findings)
    {
        var choices = findings.Choices!;
        return findings.Deciding?.Tuned(choices.Version) is { Changes: [_, ..] } tuned
            ? (tuned.Result, $", not at {DecidingFindings.RetentionIn(tuned) ?? "tuned limits"}")
            : (choices.OfBreakEven.Before, "");
    }

    private static string SayObjection(SweepFindings findings, OpenChoices choices) => Promises.In(choices.Search.Broken).ToList() switch
    {
        [var worst, ..] => $"{choices.Recommended.Label} can still {CheckText.Harm(worst)}.",
        _ when !choices.IsSound => "Their safety is not shown here.",
        _ when findings.Scenarios < Sample.Least => "This sweep is too small to judge.",
        _ => "They gain nothing here, or do harm.",
    };

    private static string SayAdvice(SweepFindings findings)
    {
        var needsHardware = findings.Deciding?.Advice is { Kind: RowRole.Hardware };
        if (needsHardware || findings.Limits!.ChangesOf(V2Limit.Retention) is not [var retention])
        {
            return "A rebuild's link must be faster than the writes.";
        }

        var otherLimits = findings.Limits!.SettingChanges.Count > 1 ? ", and raise limits" : "";
        var needsOwnLink = findings.Deciding?.StrandingOnSharedLink?.Version.Base == ProtocolVersion.V2;
        var first = needsOwnLink ? "Give rebuilds their own link. " : "";
        return $"{first}For now, retain {LimitText.ValueOf(retention)}{otherLimits}.";
    }

    private static Row[] RowsOf(SweepFindings findings)
    {
        var choices = findings.Choices!;
        Row[] ofRecommended = [Beside(choices), Establish(choices, findings), BreakEven(choices, findings)];
        return choices.WithStreaming is null ? ofRecommended : [Stream(choices), .. ofRecommended];
    }

    private static ReportTable TableOf(string[] headings, IEnumerable<string[]> rows)
    {
        var columns = headings.Select(heading => new ReportColumn(heading, heading, IsNumber: false));
        var cells = rows.Select(row => new ReportRow([.. row.Select(ReportCell.Of)]));
        return new("changes", "The choices", [.. columns], [.. cells]) { IsOfPageOnly = true, IsStackedOnPhones = true };
    }

    private static Row Stream(OpenChoices choices)
    {
        var gain = choices.OfStream is { } effect
            ? Sentence(effect, [Measure.NotRecovered])
            : IfNeeded(choices, RecommendedChanges.Stream, "Completes a rebuild that failed in our search.");
        var briefly = choices.OfStream is var (before, after)
            ? $"stranded: {before.TextOf(Measure.NotRecovered)} → {after.TextOf(Measure.NotRecovered)}"
            : Briefly(choices, RecommendedChanges.Stream, "no failed rebuild");
        return new(
            OnPage: ["Stream new writes to the replica during a copy", gain, "Bandwidth for the stream."],
            OnSlide: ["Stream writes during a copy", briefly, "bandwidth"]);
    }

    private static Row Beside(OpenChoices choices)
    {
        var gain = choices.Losses is { Tried: > 1 } many
            ? $"Prevents {many.Removed} of {many.Tried} losses of writes after a disk died."
            : IfNeeded(choices, RecommendedChanges.Beside, "Prevents a loss of writes when the primary's disk dies during rebuilds.");
        const string Choice = "Keep the replica's old data during a copy (we assumed that V2 overwrites it)";
        return new(
            OnPage: [Choice, gain, "Disk space for a second copy of the volume."],
            OnSlide:
            [
                "Keep old data during rebuilds", Briefly(choices, RecommendedChanges.Beside, "dead disk: no lost writes"),
                "room for two copies",
            ]);
    }

    private static Row Establish(OpenChoices choices, SweepFindings findings)
    {
        var pause = Measure.ReadPause;
        var beforeS = choices.OfEstablishing.Before[pause];
        var afterS = choices.OfEstablishing.After[pause];
        var when = findings.SafetyTest is null ? "in a failover" : $"if {SafetyTestConfig.Fault}";
        var price = afterS > beforeS
            ? $"Reads wait longer {when}: median {pause.Text(beforeS)} → {pause.Text(afterS)}."
            : $"Reads wait for the replicas. The median wait stays {pause.Text(afterS)} {when}.";

        // A few very long waits make most of the cost, so the slide has the mean, as the scorecard does.
        string? ExtraIn(ExperimentResult changed)
        {
            var extraS = changed[Measure.WithoutPrimary] - choices.OfEstablishing.Before[Measure.WithoutPrimary];
            return extraS > 0 ? NumberText.RoughDuration(extraS) : null;
        }

        var (alone, together) = (ExtraIn(choices.OfEstablishing.After), ExtraIn(choices.Results.InFailovers));
        var withAll = together is null || together == alone ? "" : $"; {together} with all changes";
        var inMean = alone is null ? "" : $" The mean time without a primary grows by {alone}{withAll}.";
        return new(
            OnPage:
            [
                "Let a new primary serve only once replicas have recorded its takeover",
                IfNeeded(
                    choices, RecommendedChanges.Establish, "If the new primary's disk dies at once, another node can still take over."),
                double.IsNaN(afterS) ? "Not measured." : price + inMean,
            ],
            OnSlide:
            [
                "Replicas confirm a new primary",
                Briefly(choices, RecommendedChanges.Establish, "dead disk: no endless failover"),
                alone is null ? "reads wait for the replicas" : $"no primary: mean {alone} longer{withAll}",
            ]);
    }

    /// <summary>What the boundary adds to the other changes.</summary>
    private static Row BreakEven(OpenChoices choices, SweepFindings findings)
    {
        const string NoGain = "No large gain in this sweep.";
        var (before, after) = choices.OfBreakEven;
        List<Measure> measures =
            [Measure.NotRecovered, Measure.CompletedRecovery, Measure.Sent, Measure.Blocked, Measure.WithoutWrites, Measure.MeanPeakWal];
        var ifBothStream = choices.WithStreaming is null ? "" : "if both stream, ";
        string Say(List<Measure> changed) => $"{DisplayText.Capital(ifBothStream + choices.OfBreakEven.TextOf(changed))}.";

        var prices = measures.FindAll(measure => after.IsWorseThan(before, measure));
        var gain = measures.Find(measure => before.IsWorseThan(after, measure));
        return new(
            OnPage:
            [
                "Keep the WAL that a replica misses, and copy only if that is faster",
                gain is null
                    ? NoGain
                    : $"Replaces the untuned limits. {Say([gain])} "
                        + $"Keeping the WAL alone gives {gain.Text(choices.WithWalKept[gain])}.",
                $"Disk space for that WAL.{(prices.Count == 0 ? "" : $" {Say(prices)}")}",
            ],
            OnSlide: AgainstTuned(findings, after));
    }

    /// <summary>The clear gains in time and WAL, and the visible costs. The worst peak of WAL can rise while the mean falls.</summary>
    private static string[] AgainstTuned(SweepFindings findings, ExperimentResult recommended)
    {
        var (tuned, limit) = Tuned(findings);
        bool IsGain(Measure measure) => tuned.IsWorseThan(recommended, measure);
        bool IsCost(Measure measure) => recommended[measure] > tuned[measure] && recommended.TextOf(measure) != tuned.TextOf(measure);
        static string Unbroken(string text) => text.Replace(' ', '\u00a0');
        string? Say(Measure? measure, string name) =>
            measure is null ? null : $"{Unbroken(name)} {Unbroken(NumberText.FromTo(tuned.TextOf(measure), recommended.TextOf(measure)))}";
        string? SayAll(Predicate<Measure> applies)
        {
            var time = applies(Measure.CompletedRecovery) ? Measure.CompletedRecovery : null;
            var wal = Array.Find([Measure.PeakWal, Measure.MeanPeakWal], applies);
            string?[] changes = [Say(time, "mean recovery"), Say(wal, wal == Measure.PeakWal ? "worst peak WAL" : "mean peak WAL")];
            return time is null && wal is null ? null : string.Join("; ", changes.OfType<string>());
        }

        return [$"Rebuild only if faster{limit}", SayAll(IsGain) ?? "no retention to tune", SayAll(IsCost) ?? "room for the missed WAL"];
    }

    private static string IfNeeded(OpenChoices choices, Change choice, string effect) =>
        choices.Needed.Contains(choice) ? effect : "None found in this sweep.";

    private static string Briefly(OpenChoices choices, Change choice, string gain) =>
        choices.Needed.Contains(choice) ? gain : "none found here";

    private static string Sentence(BeforeAndAfter effect, List<Measure> measures) =>
        $"{DisplayText.Capital(effect.TextOf(measures))}.";

    /// <summary>A choice, its gain and its price: in full, and in few words.</summary>
    private sealed record Row(string[] OnPage, string[] OnSlide);
}
