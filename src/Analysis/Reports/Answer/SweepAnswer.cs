using System.Text.Json.Nodes;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The fixed form that opens every report. The terminal, the page and verdict.json all show this one value. Its parts are, in order:
/// <list type="number">
/// <item>the <see cref="Reports.Lead"/>, which gives the worst clear gap between two versions, and its cause;</item>
/// <item>the headline of a <see cref="Claim"/>, which says how the best version compares with the runner-up;</item>
/// <item>a warning on stopped writes if that applies, and at most two other <see cref="AnswerWarnings"/>;</item>
/// <item>the <see cref="AnswerTable"/> of five questions;</item>
/// <item>small tables for a varied setting (<see cref="SettingChoice"/>) and for V2's limits (<see cref="LimitAnswer"/>).</item>
/// </list>
/// </summary>
internal sealed record SweepAnswer(string Question, string Headline)
{
    private const int _mostWarnings = 2;

    /// <summary>The limit for up to five versions. A screen of 30 lines then has room for the advised command and two paths.</summary>
    private const int _mostLines = 27, _mostVersionsOnScreen = 5;

    /// <summary>A sweep that crosses this many of V2's boundaries is about the versions, not about one setting.</summary>
    private const int _manyBoundaries = 3;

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
    internal LimitAnswer? LimitAnswer { get; private init; }

    /// <summary>Further warnings, and what the table assumes. Only the page has room for them.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>The report's section that supports a headline about settings or rules; null for any other headline.</summary>
    internal string? OwnSection { get; private init; }

    /// <summary>Null if there is nothing to compare, or too little evidence.</summary>
    internal VersionVerdict? Versions { get; private init; }

    private IReadOnlyList<string> SettingsToRaise { get; init; } = [];

    /// <summary>In verdict.json, this takes the place of the verdict on the versions unless it is null.</summary>
    private JsonObject? SettingVerdict { get; init; }

    internal static SweepAnswer For(SweepFindings findings)
    {
        if (findings.Scenarios == 0)
        {
            return new(findings.Config.Title, "No results yet");
        }

        findings.SimulateForAnswer();
        var nothingToChoose = Claim.IfNothingToChoose(findings);
        if (nothingToChoose is not null)
        {
            return Assemble(findings, "How do replicas recover?", nothingToChoose, smallTable: null);
        }

        var rules = RuleWorth.For(findings);
        if (rules is not null)
        {
            var answer = Assemble(findings, "Which rule of V2 matters most?", new Claim(rules.Sentence), rules.Table);
            return answer with { OwnSection = AblationSection.Id };
        }

        var verdict = VersionVerdict.For(findings);
        return verdict is null ? ForOneVersion(findings, findings.Versions[0]) : ForSeveralVersions(findings, verdict);
    }

    /// <summary>The form for a terminal. If it is too long, it loses the lesser of two small tables, and then its blank lines.</summary>
    internal List<string> Lines(int width, bool isTerminal)
    {
        var whole = LinesWith(SmallTables, width, isTerminal);
        var hasManyVersions = Table?.Rows.Count > _mostVersionsOnScreen;
        if (whole.Count <= _mostLines || hasManyVersions)
        {
            return whole;
        }

        // The table of rules matters more than that of V2's limits, which matters more than that of a setting.
        var mainSmallTable = OwnSection == AblationSection.Id ? SmallTables.Take(1) : SmallTables.TakeLast(1);
        var shorter = LinesWith(mainSmallTable, width, isTerminal);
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

    private static SweepAnswer ForOneVersion(SweepFindings findings, ProtocolVersion version)
    {
        var setting = SettingChoice.For(findings, version);
        var claim = Claim.ForOneVersion(findings, version, advice: setting?.Sentence);
        return Assemble(findings, $"How does {version.Label} do?", claim, setting?.Table) with
        {
            OwnSection = findings.Settings is null ? null : SettingSection.Id,
            SettingVerdict = SettingVerdictFor(findings, setting),
        };
    }

    private static SweepAnswer ForSeveralVersions(SweepFindings findings, VersionVerdict verdict)
    {
        var setting = SettingChoice.For(findings, verdict.Choice);
        var claim = Claim.ForSeveralVersions(findings, verdict);
        var lead = claim.IsCheckedAgainstCutOff ? Lead.Find(findings, verdict) : null;
        return Assemble(findings, "Which version should we build?", claim, setting?.Table) with
        {
            Lead = lead,
            Versions = verdict,
            SettingVerdict = SettingVerdictFor(findings, setting),
        };
    }

    /// <summary>Adds to a claim what every answer has: the warnings, the table, and the advice on V2's limits.</summary>
    private static SweepAnswer Assemble(SweepFindings findings, string question, Claim claim, ReportTable? smallTable)
    {
        var warnings = AnswerWarnings.For(findings, claim);

        // Stopped writes come first, but must not push a warning on safety off the screen.
        var shownWarnings = _mostWarnings + (findings.Extra.WriteStops.Value is null ? 0 : 1);
        var limits = findings.Scenarios < Sample.Least ? null : LimitAnswer.For(findings.LimitStudy);
        return new(question, claim.Headline)
        {
            IsDecision = claim.IsDecision,
            LimitAnswer = limits,
            Warnings = [.. warnings.Take(shownWarnings)],
            Table = AnswerTable.Build(findings, claim.NamedDifferences),
            SmallTables = [.. new[] { smallTable, limits?.Table() }.OfType<ReportTable>()],
            Notes = [.. warnings.Skip(shownWarnings), .. AnswerWarnings.Assumptions(findings)],
            SettingsToRaise = claim.IsCheckedAgainstCutOff ? [] : AnswerWarnings.SettingsToRaise(findings),
        };
    }

    /// <summary>Null in a sweep about versions. There, scripts find the chosen version under "verdict", even if a setting varies.</summary>
    private static JsonObject? SettingVerdictFor(SweepFindings findings, SettingChoice? setting)
    {
        var isAboutVersions = IsAboutVersions(findings);
        return isAboutVersions ? null : setting?.Json;
    }

    private static bool IsAboutVersions(SweepFindings findings)
    {
        var versions = findings.Config.Protocols;
        if (versions.Count < 2)
        {
            return false;
        }

        if (versions.Any(version => version.IsVariant))
        {
            return true;
        }

        var crossedBoundaries = findings.Verdicts.Count;
        var hasOutageMap = findings.MapOf(Maps.MapPlan.OutageByWriteRate) is not null;
        var hasRivalOfV2 = versions.Any(version => version.ComparedWith == ProtocolVersion.V2);
        return crossedBoundaries >= _manyBoundaries || (hasOutageMap && hasRivalOfV2);
    }

    private List<string> LinesWith(IEnumerable<ReportTable> smallTables, int width, bool isTerminal)
    {
        IEnumerable<string> Wrap(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];
        List<string> lines = [.. Sentences.Concat(Warnings).SelectMany(Wrap)];
        foreach (var table in smallTables.Prepend(Table).OfType<ReportTable>())
        {
            var (headings, rows, _) = TableText.Shown(table);
            headings[0] = table.Columns[0].Heading!;
            var layout = new TerminalLayout(headings, rows, new bool[headings.Length]) { PrefersOneBlock = true };
            lines.Add("");
            lines.AddRange(layout.Lines(width, isTerminal));
        }

        if (LimitAnswer is not null)
        {
            lines.AddRange(LimitAnswer.Sentences().SelectMany(Wrap));
        }

        return lines;
    }
}
