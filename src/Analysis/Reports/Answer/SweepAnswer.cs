using System.Text.Json.Nodes;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// What opens every report: a headline, where the worst harm begins, one table with the advice as a row, and what is safe. The terminal,
/// the page and verdict.json all show this one value.
/// </summary>
internal sealed class SweepAnswer
{
    /// <summary>With the lines that a run prints around them, they fit a terminal of 24.</summary>
    private const int _mostLines = 19;

    private const string _aboutPatch = "V1.5 patched has a safe failover, streaming, and no timer on its WAL.";

    private readonly SweepFindings _findings;
    private readonly bool _isTrustworthy;

    /// <summary>The findings must have at least one scenario, and all studies of the first two rounds.</summary>
    private SweepAnswer(SweepFindings findings)
    {
        _findings = findings;
        var distrust = Headline.IfUntrustworthy(findings);
        _isTrustworthy = distrust is null;
        var verdict = VersionVerdict.For(findings);
        var pair = verdict is null ? null : HeadlinePair.Find(findings, verdict);
        Sentences = [.. Present(distrust), .. Headline.Of(findings, pair)];
        Pair = _isTrustworthy ? pair : null;
        Verdict = _isTrustworthy ? verdict : null;
        ToBuild = _isTrustworthy ? Recommendation.ToBuild(findings, verdict, pair) : null;
        Warnings = AnswerWarnings.For(findings);
        Safety = [.. VersionFlaws.SaySafety(findings), .. Present(Deciding is null ? null : Recommendation.NameWeakerPromise(Deciding))];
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

    internal DecidingFindings? Deciding => _findings.Deciding;

    internal Recommendation? ToBuild { get; }

    /// <summary>What makes the table's numbers mislead.</summary>
    internal List<string> Warnings { get; } = [];

    internal List<string> Safety { get; } = [];

    /// <inheritdoc cref="Recommendation.NameLink"/>
    internal string? Link { get; }

    /// <summary>The proposal's five measures. Null without results.</summary>
    internal ReportTable? Measures { get; }

    /// <summary>What the tables assume. Only the page has room for it.</summary>
    internal List<string> Notes { get; } = [];

    /// <summary>The paragraph under the page's heading, which is the first sentence.</summary>
    internal List<string> Cautions => [.. Sentences.Skip(1), .. Present(Deciding?.Where), .. Warnings, .. Safety, .. Present(Link)];

    /// <summary>A sentence for each broken promise, for readers who do not get the <see cref="Measures"/>.</summary>
    internal List<string> Flaws => Measures is null ? [] : [.. VersionFlaws.SayRowsOnSafety(_findings)];

    private string? ToSet => Deciding?.Advice is { } row ? $"To tune {row.Version.Label}: set {RowText.Label(row)}." : null;

    private string? NoAdvice =>
        _isTrustworthy && Deciding is { Advice: null } deciding && !_findings.IsCalm(deciding.Advised)
        ? $"No change that we tried clearly helps {deciding.Advised.Label} without doing harm."
        : null;

    internal static SweepAnswer For(SweepFindings findings) => findings.Scenarios == 0 ? new(findings, "No results yet") : new(findings);

    /// <summary>What to set, with its command, and what to build.</summary>
    internal List<ReportCommand> Recommendations()
    {
        var texts = Present(NoAdvice, ToBuild?.Text).ConvertAll(text => new ReportCommand(text, ""));
        return ToSet is null ? texts : [new(ToSet, SweepCommands.LineOf(AdviceCommand(_findings.Commands))), .. texts];
    }

    /// <summary>Empty without advice, or if only another program can simulate its version.</summary>
    internal string[] AdviceCommand(SweepCommands commands) =>
        Deciding?.Advice is { } row ? RowText.Command(row, commands, Deciding.Scenarios.Count) : [];

    /// <summary>The form for a terminal. It has as many of the table's changes as fit.</summary>
    /// <param name="width">The terminal's columns.</param>
    /// <param name="isTerminal">Whether to wrap sentences.</param>
    /// <param name="command">The <see cref="AdviceCommand"/>, as the user would type it.</param>
    internal List<string> Lines(int width, bool isTerminal, string command = "")
    {
        IEnumerable<string> Wrap(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];

        List<string> above = [.. Present(string.Join(' ', Sentences), Deciding?.Where).SelectMany(Wrap)];
        if (Measures is null)
        {
            return above;
        }

        var obstacle = Deciding is null ? DecidingSection.SayObstacle(_findings) : null;
        var safety = Safety.Count == 0 ? null : string.Join(' ', Safety);
        List<string> below = [.. Present([.. Warnings, obstacle, safety, Link, NoAdvice, ToBuild?.Text]).SelectMany(Wrap)];
        below.AddRange(command.Length > 0 ? [$"To try the advice ({DecidingSection.AdviceMark}): {command}"] : []);
        if (Deciding is not { } deciding)
        {
            return [.. above, "", .. AnswerTable.Lines(Measures, width, isTerminal), "", .. below];
        }

        var patched = Pair?.PatchWorthShowing(_findings);
        List<string> With(int furtherChanges)
        {
            var main = DecidingSection.MainRows(deciding, furtherChanges);
            var rows = deciding.Rows.FindAll(row => row == patched || main.Contains(row));
            var legend = string.Join(' ', DecidingSection.Legend(deciding, rows).Concat(Present(patched is null ? null : _aboutPatch)));
            return [.. above, "", .. DecidingSection.Lines(deciding, rows, width, isTerminal), .. Wrap(legend), .. below];
        }

        var fitting = Enumerable.Range(0, deciding.Rows.Count + 1).Select(With).LastOrDefault(lines => lines.Count <= _mostLines);
        return fitting ?? With(0).FindAll(line => line.Length > 0);
    }

    /// <summary>The content of verdict.json.</summary>
    internal JsonObject Json(params IEnumerable<string> folderWarnings)
    {
        static JsonNode Plain(string text) => text.Replace('\u00a0', ' ');
        static JsonArray List(IEnumerable<string> texts) => [.. texts.Select(Plain)];

        var question = _findings.Versions is [var only] ? $"How does {only.Label} do?" : "Which version should we build?";
        var rows = Deciding is null ? [] : TableText.JsonLines(DecidingSection.Table(Deciding, Deciding.Rows));
        return new()
        {
            ["format"] = 1,
            ["question"] = question,
            ["answer"] = Plain(string.Join(' ', Sentences)),
            ["where"] = Deciding?.Where is { } where ? Plain(where) : null,
            ["remarks"] = List([.. folderWarnings, .. Warnings, .. Safety, .. Present(Link), .. Flaws]),
            ["raise"] = List(_isTrustworthy || Measures is null ? [] : AnswerWarnings.SettingsToRaise(_findings)),
            ["rows"] = new JsonArray([.. rows.Select(row => JsonNode.Parse(row))]),
            ["verdict"] = Verdict?.Json(),
            ["recommendations"] = List(Present(ToBuild?.Text, ToSet)),
            ["advised"] = List(Deciding?.Advice?.Changes.Select(RowText.Spelled) ?? []),
        };
    }

    private static List<string> Present(params string?[] sentences) => [.. sentences.OfType<string>()];
}
