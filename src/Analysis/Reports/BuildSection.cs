using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Planning;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The last part of the story: the numbers behind the verdict on versions, and the first step from V1.5.</summary>
internal static class BuildSection
{
    internal const string Id = "build", Question = "What should we build, and what does it cost?";

    /// <summary>The promotion rule of the first step is not quite V2's.</summary>
    internal const string AboutEstablished = $"The three rules are epoch_on_restart, truncation and {Established}";

    internal const string Established = "the promotion rule \"established\". That is V2's promotion, but a new primary first waits "
        + "for its replicas to join it. So after one lost disk, a node can still be promoted.";

    internal const string Terms = $"Clearly: by {Clearly.Margin}. By accident: no rule chose the rebuild.";

    /// <summary>Whether an answer is about versions, and not about settings or V2's rules.</summary>
    internal static bool IsOfVersions(Opening opening) => opening.HasLongTable && opening.NextSection != SettingSection.Id;

    internal static ReportSection Of(SweepFindings findings, Opening opening, SafetyCase? safety)
    {
        string?[] guide =
        [
            opening.Numbers?.Columns.Any(column => column.Fate == Fate.RebuiltByAccident) == true
                ? "By accident: no rule chose the rebuild. The WAL was lost unnoticed, or nobody checked the backlog."
                : null,
            safety?.Rules is null ? null : AboutEstablished,
        ];
        string[] remarks =
            [string.Join(' ', Definitions(findings.Config)), string.Join(' ', [.. opening.Asides, .. opening.Findings])];
        return new(Id, Question)
        {
            Paragraphs = safety?.Rules is { } rules ? [$"{FirstStep(rules)} {FirstStepPrice(findings, rules)}"] : [],
            Tables = opening.Numbers is null ? [] : [opening.Numbers],
            Remarks = [.. remarks.Where(remark => remark.Length > 0)],
            Guide = [.. guide.OfType<string>()],
            Commands = safety?.Rules is null ? [] : [new("Find which rules to build, and in what order", RulesCommand(findings))],
        };
    }

    internal static string RulesCommand(SweepFindings findings) => $"walsweep rules {findings.UsualFolder}/config.lock.json --out plan";

    internal static StoryPart PartOf(Opening opening, SafetyCase? safety) => IsOfVersions(opening)
        ? new(Question, safety?.Rules is { } rules ? [FirstStep(rules)] : [], opening.Numbers, [opening.Heading, .. opening.Cautions])
        : new(opening.Question, [], opening.Numbers, [opening.Heading, .. opening.Cautions]);

    /// <summary>Says what each variant is, because its label can be anything, and which versions are hidden.</summary>
    internal static IReadOnlyList<string> Definitions(SweepConfig config) =>
    [
        .. config.Protocols.OfType<Variant>().Select(Definition),
        .. config.Protocols.Except(config.Shown).Select(version => version.Label).ToList() is [_, ..] hidden
            ? [$"Only the tables of later sections show {DisplayText.Listed(hidden)}. To see all versions, run with --set superseded=show."]
            : Array.Empty<string>(),
    ];

    /// <summary>What the three rules do for V1.5.</summary>
    internal static string FirstStep(ThreeRules rules) => rules switch
    {
        { StillBroken: { } promise } => $"Three rules are not enough here: V1.5 with them can still {PromiseSection.Harm(promise)}.",
        { IsFirstStep: true } => "First build the three rules. With them, V1.5 lost no acknowledged write here.",
        { IsCostly: true } => "The three rules keep V1.5's writes safe here, but writes stop for much longer.",
        _ => "The three rules guard against rare faults here: in the random scenarios, V1.5 loses nothing without them.",
    };

    /// <summary>The same in numbers: a column for V1.5, and one for V1.5 with the three rules.</summary>
    internal static ReportTable FirstStepTable(ThreeRules rules)
    {
        var columns = new TableColumns<(string Label, DesignSample Sample)>
        {
            { new ReportColumn("design", "", IsNumber: false), line => ReportCell.Of(line.Label) },
        };
        (Promise Promise, string Heading)[] harms =
        [
            (Promise.Lost, "scenarios that lose acknowledged writes"), (Promise.CameBack, "scenarios in which discarded writes come back"),
            (Promise.NoPrimary, "scenarios that end without a primary"),
        ];
        foreach (var (promise, heading) in harms)
        {
            columns.Add(Spelling.Of(promise), heading, line =>
                TableCells.Count(line.Sample.CountOf(promise)) with { IsBroken = line.Sample.CountOf(promise) > 0 });
        }

        foreach (var name in (string[])["without_writes_s_mean", "recovery_s_median", "wal_peak_bytes_mean"])
        {
            var column = RouteColumn.All.Single(one => one.Name == name);
            columns.Add(name, column.Heading, line => ReportCell.Of(column.Text(column.Of(line.Sample))));
        }

        return columns.Of("first-step", "", [("V1.5", rules.Before), ("V1.5 with the three rules", rules.After)]) with { IsTurned = true };
    }

    private static string FirstStepPrice(SweepFindings findings, ThreeRules rules) =>
        $"{(findings.Summary.TellsSafety ? "In these scenarios" : "If the primary fails too")}, writes stop for "
        + $"{NumberText.Duration(rules.After.WithoutWrites.Value)} on average with the rules, and for "
        + $"{NumberText.Duration(rules.Before.WithoutWrites.Value)} without."
        + (rules.HasSmallSample ? $" Trials are long, so only {NumberText.Counted(rules.After.Scenarios, "scenario")} ran." : "");

    internal static string Definition(Variant variant)
    {
        if (variant.Equals(Variant.V15AsBuilt) && Design.Of(variant) == Design.Of(Variant.V15AsBuilt))
        {
            return $"{variant.Label} also stops a primary whose lease has run out, and promotes no replica that lags far.";
        }

        var rules = variant.Origin == ProtocolVersion.V15 && variant.Rules == ThreeRules.Design.Rules ? ["the three rules for safety"]
            : variant.OwnRules.Select(own => $"the {own.Rule} rule {(own.Word[0] == 'v' ? "of " : "")}{own.Word}");
        var (design, moreWal) = (Design.Of(variant), Change.KeepMoreWal);
        var keepsMoreWal = design.With(moreWal) == design;
        var settings = ParameterSpace.All.Where(variant.Settings.ContainsKey).Except(keepsMoreWal ? moreWal.Settings.Keys : [])
            .Select(one => $"{one.Key} = {variant.Settings[one].Text(one.Unit)}");
        var changes = rules.Concat(keepsMoreWal ? ["a retention of 7/8 of the WAL device (no time limit)"] : []).Concat(settings)
            .DefaultIfEmpty("the same settings");
        return $"{variant.Label} is {variant.Origin.Label} with {DisplayText.Listed(changes)}.";
    }
}
