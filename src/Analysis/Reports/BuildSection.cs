using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>The last part of the story: the numbers behind the verdict on versions.</summary>
internal static class BuildSection
{
    internal const string Id = "build", Question = "What should we build, and what does it cost?";

    internal const string Terms = $"Clearly: by {Clearly.Margin}. By accident: no rule chose the rebuild.";

    /// <summary>Whether an answer is about versions, and not about settings or V2's rules.</summary>
    internal static bool IsOfVersions(Opening opening) => opening.HasLongTable && opening.NextSection != SettingSection.Id;

    internal static ReportSection Of(SweepFindings findings, Opening opening)
    {
        var hasAccidents = opening.Numbers?.Columns.Any(column => column.Fate == Fate.RebuiltByAccident) == true;
        var hasV15 = findings.Config.Protocols.Any(one => one.Origin == ProtocolVersion.V15);
        string[] remarks =
            [string.Join(' ', Definitions(findings.Config)), string.Join(' ', [.. opening.Asides, .. opening.Findings])];
        return new(Id, Question)
        {
            Tables = opening.Numbers is null ? [] : [opening.Numbers],
            Remarks = [.. remarks.Where(remark => remark.Length > 0)],
            Guide = hasAccidents
                ? ["By accident: no rule chose the rebuild. The WAL was lost unnoticed, or nobody checked the backlog."]
                : [],
            Commands = hasV15 ? [new("Find which rules to build, and in what order", RulesCommand(findings))] : [],
        };
    }

    internal static string RulesCommand(SweepFindings findings) => $"walsweep rules {findings.UsualFolder}/config.lock.json --out plan";

    internal static StoryPart PartOf(Opening opening) =>
        new(IsOfVersions(opening) ? Question : opening.Question, [], opening.Numbers, [opening.Heading, .. opening.Cautions]);

    /// <summary>Says what each variant is, because its label can be anything, and which versions are hidden.</summary>
    internal static IReadOnlyList<string> Definitions(SweepConfig config) =>
    [
        .. config.Protocols.OfType<Variant>().Select(Definition),
        .. config.Protocols.Except(config.Shown).Select(version => version.Label).ToList() is [_, ..] hidden
            ? [$"Only the tables of later sections show {DisplayText.Listed(hidden)}. To see all versions, run with --set superseded=show."]
            : Array.Empty<string>(),
    ];

    internal static string Definition(Variant variant)
    {
        if (variant.Equals(Variant.V15AsBuilt) && Design.Of(variant) == Design.Of(Variant.V15AsBuilt))
        {
            return $"{variant.Label} also stops a primary whose lease has run out, and promotes no replica that lags far.";
        }

        var rules = variant.OwnRules.Select(own => $"the {own.Rule} rule {(own.Word[0] == 'v' ? "of " : "")}{own.Word}");
        var (design, moreWal) = (Design.Of(variant), Change.KeepMoreWal);
        var keepsMoreWal = design.With(moreWal) == design;
        var settings = ParameterSpace.All.Where(variant.Settings.ContainsKey).Except(keepsMoreWal ? moreWal.Settings.Keys : [])
            .Select(one => $"{one.Key} = {variant.Settings[one].Text(one.Unit)}");
        var changes = rules.Concat(keepsMoreWal ? ["a retention of 7/8 of the WAL device (no time limit)"] : []).Concat(settings)
            .DefaultIfEmpty("the same settings");
        return $"{variant.Label} is {variant.Origin.Label} with {DisplayText.Listed(changes)}.";
    }
}
