using System.Text.Json.Nodes;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The fixed form that opens every report: the finding, the verdict, at most two warnings, a table of five questions, and small
/// tables for a varied setting and for V2's limits. The terminal, the page and verdict.json all show this one value.
/// </summary>
internal sealed record SweepAnswer(string Question, string Headline)
{
    internal const int MostWarnings = 2;

    /// <summary>With up to four versions. A screen of 30 lines then has room for the advised command and two paths.</summary>
    private const int _mostLines = 27, _mostVersionsOnScreen = 4;

    /// <summary>What the sweep itself found. It comes before the headline, and is null unless the answer compares versions.</summary>
    internal Lead? Lead { get; private init; }

    internal List<string> Sentences => Lead is null ? [Headline] : [Lead.Text, Headline];

    /// <inheritdoc cref="Claim.IsDecision"/>
    internal bool IsDecision { get; private init; }

    internal IReadOnlyList<string> Warnings { get; private init; } = [];

    /// <summary>Null without results.</summary>
    internal ReportTable? Table { get; private init; }

    internal IReadOnlyList<ReportTable> SmallTables { get; private init; } = [];

    /// <summary>The advice on V2's limits, whose table is the last small one; null if the sweep reaches none.</summary>
    internal LimitAnswer? Limits { get; private init; }

    /// <summary>Further warnings, and what the table assumes. Only the page has room for them.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>The section that backs the headline up, if that is about settings or rules; otherwise null.</summary>
    internal string? OwnSection { get; private init; }

    /// <summary>Null if there is nothing to compare, or too little evidence.</summary>
    internal VersionVerdict? Versions { get; private init; }

    private IReadOnlyList<string> SettingsToRaise { get; init; } = [];

    private JsonObject? SettingVerdict { get; init; }

    internal static SweepAnswer Of(SweepFindings findings)
    {
        if (findings.Scenarios == 0)
        {
            return new(findings.Config.Title, "No results yet");
        }

        if (Claim.IfNothingToChoose(findings) is { } moot)
        {
            return Of(findings, "How do replicas recover?", moot, small: null);
        }

        if (RuleWorth.Of(findings) is { } rules)
        {
            return Of(findings, "Which rule of V2 matters most?", new(rules.Sentence), rules.Table) with
            {
                OwnSection = AblationSection.Id,
            };
        }

        var versions = VersionVerdict.Of(findings);
        var subject = versions?.Choice ?? findings.Versions[0];
        var setting = SettingChoice.Of(findings, subject);
        var answer = versions is null
            ? Of(findings, $"How does {subject.Label} do?", Claim.OfOne(findings, subject, setting?.Sentence), setting?.Table)
            : Of(findings, "Which version should we build?", Claim.Of(findings, versions), setting?.Table, versions);
        return answer with
        {
            Versions = versions,
            OwnSection = versions is null && findings.Settings is not null ? SettingSection.Id : null,
            SettingVerdict = IsAboutVersions(findings) ? null : setting?.Json,
        };
    }

    /// <summary>The form for a terminal. If it is too long, it loses the lesser of two small tables, and then its blank lines.</summary>
    internal List<string> Lines(int width, bool isTerminal)
    {
        IEnumerable<string> Wrapped(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];
        List<string> With(IEnumerable<ReportTable> small)
        {
            List<string> lines = [.. Sentences.Concat(Warnings).SelectMany(Wrapped)];
            foreach (var table in small.Prepend(Table).OfType<ReportTable>())
            {
                var (headings, rows, _) = TableText.Shown(table);
                headings[0] = table.Columns[0].Heading!;
                var layout = new TerminalLayout(headings, rows, new bool[headings.Length]) { PrefersOneBlock = true };
                lines.AddRange(["", .. layout.Lines(width, isTerminal)]);
            }

            return [.. lines, .. Limits?.Sentences().SelectMany(Wrapped) ?? []];
        }

        var (whole, shorter) = (With(SmallTables), With(OwnSection == AblationSection.Id ? SmallTables.Take(1) : SmallTables.TakeLast(1)));
        if (whole.Count <= _mostLines || Table?.Rows.Count > _mostVersionsOnScreen)
        {
            return whole;
        }

        return shorter.Count <= _mostLines ? shorter : shorter.FindAll(line => line.Length > 0);
    }

    /// <summary>The content of verdict.json.</summary>
    internal JsonObject Json()
    {
        static JsonNode Plain(string text) => text.Replace('\u00a0', ' ');
        return new()
        {
            ["format"] = 1,
            ["question"] = Plain(Question),
            ["answer"] = Plain(string.Join(' ', Sentences)),
            ["remarks"] = new JsonArray([.. Warnings.Select(Plain)]),
            ["raise"] = new JsonArray([.. SettingsToRaise.Select(Plain)]),
            ["verdict"] = SettingVerdict?.DeepClone() ?? Versions?.Json(),
            ["versions"] = SettingVerdict is null ? null : Versions?.Json(),
        };
    }

    private static SweepAnswer Of(SweepFindings findings, string question, Claim claim, ReportTable? small, VersionVerdict? versions = null)
    {
        var lead = versions is not null && claim.SurvivesCutOff ? Lead.Of(findings, versions) : null;
        List<string> warnings = [.. AnswerWarnings.Of(findings, claim)];
        var limits = findings.Scenarios < Sample.Least ? null : LimitAnswer.For(findings.Limits);
        return new(question, claim.Headline)
        {
            Lead = lead,
            IsDecision = claim.IsDecision,
            Limits = limits,
            Warnings = [.. warnings.Take(MostWarnings)],
            Table = AnswerTable.Of(findings, claim.Named),
            SmallTables = [.. new[] { small, limits?.Table() }.OfType<ReportTable>()],
            Notes = [.. warnings.Skip(MostWarnings), .. AnswerWarnings.Assumptions(findings)],
            SettingsToRaise = claim.SurvivesCutOff ? [] : AnswerWarnings.SettingsToRaise(findings),
        };
    }

    /// <summary>In such sweeps, scripts find the choice of a version under "verdict", even if a setting varies.</summary>
    private static bool IsAboutVersions(SweepFindings findings) => findings.Config.Protocols is [_, _, ..] all
        && (all.Any(version => version.IsVariant) || findings.Verdicts.Count >= 3
            || (findings.MapOf(Maps.MapPlan.OutageByWriteRate) is not null && all.Any(one => one.ComparedWith == ProtocolVersion.V2)));
}
