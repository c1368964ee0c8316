using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Reports;

/// <summary>What V2's design leaves open, and what to choose. The page and a slide both show it.</summary>
internal static class ChangeSection
{
    internal const string Id = "build";

    private const string _throttle = "We assume that the catch-up rate is a throttle on replay, and does not limit the stream.";

    /// <summary>Its first paragraph is its claim. Null if V2 needs none of the choices.</summary>
    internal static ReportSection? Of(SweepFindings findings)
    {
        if (findings.Choices is not { } choices)
        {
            return null;
        }

        var (name, chosen) = (choices.Version.Label, choices.Chosen);
        var rows = choices.Needed.Select(
            one => one == ThreeChoices.Stream ? Stream(choices) : one == ThreeChoices.Beside ? Beside(choices) : Establish(choices))
            .Concat(findings.Versions.Where(VariantText.IsAmended).SelectMany(amended => Amendments(choices, amended)));
        var versions = ProtocolList.InOrder([.. new[] { chosen, choices.Version }.DistinctBy(version => version.Name)]);
        var file =
            new ReportConfig(
                "v2-choices.json", findings.Config.Sibling("-choices", "Is V2 sound?", findings.LimitStudy!.Scenarios, versions));
        string[] headings = ["Choice", $"Effect on {name}", "Price"];
        return new(Id, "What does V2's design leave open?")
        {
            Paragraphs = [choices.IsSound ? $"{name} is sound with {choices.HowMany}." : $"{name} does better with {choices.HowMany}."],
            Tables =
            [
                new("changes", "The choices", [.. headings.Select(heading => new ReportColumn(heading, heading, IsNumber: false))],
                    [.. rows.Select(row => new ReportRow([.. row.Select(ReportCell.Of)]))])
                { IsOfPageOnly = true },
            ],
            Remarks = [Outcome(choices), .. choices.Needed.Contains(ThreeChoices.Stream) ? [_throttle] : Array.Empty<string>()],
            Configs = [file],
            Commands = [new("Search longer for a flaw", $"walsweep check {findings.UsualPathOf(file)} --random 400k")],
        };
    }

    private static string Outcome(OpenChoices choices)
    {
        var (name, search) = (choices.Version.Label, choices.Search!);
        var harms = DisplayText.Listed(Promises.In(search.Broken).Select(CheckText.Harm));
        return choices.IsSound
            ? $"In {NumberText.Counted(search.Decided, "sequence")} of faults with at most one lost disk, {name} then lost no write, "
                + "restored no discarded one, never had two primaries, always got a new one, and recovered every replica."
            : harms.Length > 0 ? $"{name} can then still {harms}."
            : $"Our trials do not show that {name} then keeps every promise.";
    }

    private static string[] Stream(OpenChoices choices)
    {
        var (own, shared) = (choices.Run(ThreeChoices.Stream), choices.Run(ThreeChoices.StreamOnSharedLink));
        var stranded = Measure.NotRecovered;
        var price = shared.IsWorseThan(own, stranded) ? $" If it shares the copy's link, {stranded.Text(shared[stranded])} do not recover."
            : shared.IsWorseThan(own, Measure.Mean) ? $" If it shares the copy's link: {LimitText.Changes(own, shared, [Measure.Mean])}."
            : "";
        return
        [
            "Stream new WAL to the replica during a copy, so that it need not fit the device",
            choices.StreamRecoversMore ? Sentence(choices.Run(), own, [stranded]) : "Completes a rebuild that failed in our search.",
            $"Bandwidth for the stream.{price}",
        ];
    }

    private static string[] Beside(OpenChoices choices) =>
    [
        "Keep the replica's old data until the copy ends",
        choices.Losses is { Tried: > 1 } many
            ? $"Prevents {many.Removed} of {many.Tried} losses of writes after a disk died."
            : "Prevents a loss of writes when the primary's disk dies during rebuilds.",
        "Disk space for a second copy of the volume.",
    ];

    private static string[] Establish(OpenChoices choices)
    {
        var (beforeS, afterS) = (choices.PauseS(), choices.PauseS(ThreeChoices.Establish));
        return
        [
            "Let a new primary serve only after replicas have joined its epoch",
            "If the new primary's disk dies at once, another node can still take over.",
            double.IsNaN(afterS) ? "Not measured."
            : afterS >= beforeS + 0.001 ? $"In a failover, writes pause {NumberText.Duration(afterS - beforeS)} longer on average."
            : "None found: a failover is no slower.",
        ];
    }

    /// <summary>What V2 amended adds if both make the choices; nothing if it adds nothing.</summary>
    private static IEnumerable<string[]> Amendments(OpenChoices choices, ProtocolVersion amended)
    {
        var (before, after) = (choices.Run([.. choices.Needed]), choices.Run(amended, [.. choices.Needed]));
        List<Measure> measures = [Measure.NotRecovered, Measure.CaughtUp, Measure.Sent, Measure.Blocked, Measure.WalKept];
        if (measures.FindAll(one => before.IsWorseThan(after, one)) is [_, ..] gains)
        {
            yield return
            [
                $"Optional on top, as in {amended.Label}: reserve WAL as soon as a replica drops out, and copy only if that is faster",
                Sentence(before, after, gains), Sentence(before, after, measures.FindAll(one => after.IsWorseThan(before, one))),
            ];
        }
    }

    private static string Sentence(StudyPoint before, StudyPoint after, List<Measure> measures) =>
        measures.Count == 0 ? "None found." : $"{DisplayText.Capital(LimitText.Changes(before, after, measures))}.";
}
