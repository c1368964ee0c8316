using System.Text.Json.Nodes;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>
/// What opens every report: a headline, one table with the advice as a row, and what is safe. The page and verdict.json show all of it,
/// and <see cref="TerminalAnswer"/> the main part.
/// </summary>
internal sealed class SweepAnswer
{
    private readonly SweepFindings _findings;
    private readonly bool _isTrustworthy;

    /// <summary>The findings must have at least one scenario.</summary>
    private SweepAnswer(SweepFindings findings)
    {
        _findings = findings;
        var distrust = Distrust.IfUntrustworthy(findings);
        _isTrustworthy = distrust is null;
        Sentences = [.. Present(distrust), .. Headline.Of(findings, findings.Get(new VerdictStudy(findings))?.Pair)];
        Pair = findings.Judgement?.Pair;
        Verdict = findings.Judgement?.Verdict;
        ToBuild = findings.Recommendation;
        Warnings = AnswerWarnings.For(findings);
        Safety = VersionFlaws.SaySafety(findings);
        OnAdvice = Deciding is { Advice: { } advice } ? SayEffects(Deciding, advice) : Present(NoAdvice);
        Link = Deciding is null ? null : Recommendation.NameLink(Deciding);
        Measures = AnswerTable.Build(findings);
        Notes = [.. AnswerWarnings.Assumptions(findings)];
    }

    private SweepAnswer(SweepFindings findings, string headline) => (_findings, Sentences) = (findings, [headline]);

    /// <summary>The headline.</summary>
    internal List<string> Sentences { get; }

    /// <summary>Null for a single version, or too little evidence.</summary>
    internal HeadlinePair? Pair { get; }

    /// <inheritdoc cref="Pair"/>
    internal VersionVerdict? Verdict { get; }

    internal SweepFindings Findings => _findings;

    internal DecidingFindings? Deciding => _findings.Deciding;

    internal Recommendation? ToBuild { get; }

    /// <summary>What makes the table's numbers mislead.</summary>
    internal List<string> Warnings { get; } = [];

    internal List<string> Safety { get; } = [];

    /// <summary>What the advice costs, and what it does for V1.5 patched. Without advice, why there is none.</summary>
    internal List<string> OnAdvice { get; } = [];

    /// <inheritdoc cref="Recommendation.NameLink"/>
    internal string? Link { get; }

    /// <summary>The proposal's five measures. Null without results.</summary>
    internal ReportTable? Measures { get; }

    /// <summary>What the tables assume. Only the page has room for it.</summary>
    internal List<string> Notes { get; } = [];

    /// <summary>The paragraph under the page's heading, which is the first sentence.</summary>
    internal List<string> Cautions => [.. Sentences.Skip(1), .. Present(Deciding?.Where), .. Remarks];

    /// <summary>A sentence for each broken promise, for readers who do not get the <see cref="Measures"/>.</summary>
    internal List<string> Flaws => Measures is null ? [] : [.. VersionFlaws.SayRowsOnSafety(_findings)];

    /// <summary>Every sentence, for readers who get the tables as text.</summary>
    internal List<string> InWords => [Sentences[0], .. Cautions, .. Recommendations().Select(advice => advice.Purpose)];

    private List<string> Remarks => [.. Warnings, .. Safety, .. Present(Link)];

    private string? SafetyOfAdded => VersionFlaws.SaySafetyOfAdded(_findings);

    private string? ToSet => Deciding?.Advice is { } row ? $"To tune {row.Version.Label}: set {RowText.Label(row)}." : null;

    private string? NoAdvice =>
        _isTrustworthy && Deciding is { Advice: null } deciding && !_findings.IsCalm(deciding.Advised)
        ? $"No change that we tried clearly helps {deciding.Advised.Label} without doing harm."
        : null;

    internal static SweepAnswer For(SweepFindings findings) => findings.Scenarios == 0 ? new(findings, "No results yet") : new(findings);

    /// <summary>What to set, with its command, and what to build.</summary>
    internal List<ReportCommand> Recommendations()
    {
        var toSet = string.Join(' ', Present(ToSet).Concat(OnAdvice));
        var toBuild = string.Join(' ', Present(ToBuild?.Text, SafetyOfAdded));
        List<ReportCommand> both = [new(toSet, SweepCommands.LineOf(AdviceCommand(_findings.Commands))), new(toBuild, "")];
        return both.FindAll(advice => advice.Purpose.Length > 0);
    }

    /// <summary>Empty without advice, or if only another program can simulate its version.</summary>
    internal string[] AdviceCommand(SweepCommands commands) =>
        Deciding?.Advice is { } row ? RowText.Command(row, commands, Deciding.Scenarios.Count) : [];

    /// <summary>The content of verdict.json.</summary>
    internal JsonObject Json(params IEnumerable<string> folderWarnings)
    {
        static JsonNode Plain(string text) => text.Replace('\u00a0', ' ');
        static JsonArray List(IEnumerable<string> texts) => [.. texts.Select(Plain)];

        var question = _findings.Versions is [var only] ? $"How does {only.Label} do?" : "Which version should we build?";
        var rows = Deciding is null ? [] : TableText.JsonLines(DecidingSection.Table(Deciding));
        return new()
        {
            ["format"] = 1,
            ["question"] = question,
            ["answer"] = Plain(string.Join(' ', Sentences)),
            ["where"] = Deciding?.Where is { } where ? Plain(where) : null,
            ["remarks"] = List([.. folderWarnings, .. Remarks, .. OnAdvice, .. Present(SafetyOfAdded), .. Flaws]),
            ["raise"] = List(_isTrustworthy || Measures is null ? [] : Distrust.SettingsToRaise(_findings)),
            ["rows"] = new JsonArray([.. rows.Select(row => JsonNode.Parse(row))]),
            ["verdict"] = Verdict?.Json(),
            ["recommendations"] = List(Present(ToSet, ToBuild?.Text)),
            ["advised"] = List(Deciding?.Advice?.Changes.Select(change => change.ToString()) ?? []),
        };
    }

    private List<string> SayEffects(DecidingFindings deciding, DecidingRow advice)
    {
        var text = new AdviceText(deciding, advice);
        var hiddenGains = text.SayHiddenGains(advice.Tuning is { DropsCheck: true } ? _findings.Progress : null);
        return Present(hiddenGains, text.SayCosts(), Recommendation.NameWeakerPromise(deciding), text.SayOfPatched());
    }

    private static List<string> Present(params string?[] sentences) => [.. sentences.OfType<string>()];
}
