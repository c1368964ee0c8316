using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The fixed form that opens every report. The terminal, the page and verdict.json all show this one value. Its parts are, in order:
/// <list type="number">
/// <item>its sentences: a <see cref="Headline"/>, the shares of a <see cref="Reports.HeadlinePair"/>, or both;</item>
/// <item>one table: the <see cref="AnswerTable"/>, or the rules that the sweep compares;</item>
/// <item>the <see cref="AnswerWarnings"/>, and notes on the table;</item>
/// <item>the <see cref="DecidingSection"/>;</item>
/// <item>a <see cref="Recommendation"/> on what to set, and one on what to build.</item>
/// </list>
/// </summary>
internal sealed record SweepAnswer(string Question, List<string> Sentences)
{
    /// <summary>Null unless the answer compares versions.</summary>
    internal HeadlinePair? HeadlinePair { get; private init; }

    /// <summary>Null unless they differ much from the table's means.</summary>
    internal CommonMeans? CommonMeans { get; private init; }

    /// <summary>The versions whose deciding settings the report looks for.</summary>
    internal List<ProtocolVersion> Subjects { get; private init; } = [];

    internal DecidingFindings? Deciding { get; init; }

    /// <summary>Stopped writes come first, because they make versions look alike.</summary>
    internal List<string> Warnings => [.. Present(StoppedWrites), .. OtherWarnings];

    /// <summary>What the table says on safety, for readers who do not get it.</summary>
    internal List<string> SafetyInWords { get; private init; } = [];

    /// <summary>Null without results.</summary>
    internal ReportTable? Table { get; private init; }

    /// <summary>The choices whose values the table averages together; null if there are none.</summary>
    internal MixedChoices? Mixed { get; private init; }

    /// <inheritdoc cref="ChoicesColumn.Origin"/>
    internal string? SampleNote { get; private init; }

    /// <summary>What a reader needs to compare the columns fairly.</summary>
    internal List<string> TableNotes => Present(StreamingNote, LaterStopsNote, Caveats);

    /// <inheritdoc cref="Recommendation.ToBuild"/>
    internal Recommendation? ToBuild { get; private init; }

    /// <inheritdoc cref="Recommendation.ToSet"/>
    internal Recommendation? ToSet { get; private init; }

    internal List<Recommendation> Recommendations => [.. new[] { ToSet, ToBuild }.OfType<Recommendation>()];

    /// <summary>The paragraph under the page's heading, which is the first sentence.</summary>
    internal List<string> Cautions => [.. Sentences.Skip(1), .. Warnings, .. Present(Mixed?.Notice), .. TableNotes];

    /// <summary>What the table assumes. Only the page has room for it.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>Null if there is nothing to compare, or too little evidence.</summary>
    internal VersionVerdict? Versions { get; private init; }

    internal string? StoppedWrites { get; private init; }

    private string? Caveats { get; init; }

    private List<string> OtherWarnings { get; init; } = [];

    private JsonObject? VersionsJson { get; init; }

    /// <inheritdoc cref="Recommendation.CreditStreaming"/>
    private string? StreamingNote { get; init; }

    /// <inheritdoc cref="Harm.SayLaterStops"/>
    private string? LaterStopsNote { get; init; }

    private IReadOnlyList<string> SettingsToRaise { get; init; } = [];

    internal static SweepAnswer For(SweepFindings findings, ExperimentRunner runner)
    {
        if (findings.Scenarios == 0)
        {
            return new(findings.Config.Title, ["No results yet"]);
        }

        if (Headline.IfNothingToChoose(findings) is { } headline)
        {
            return WithoutChoice(findings, headline);
        }

        var rules = RuleWorth.For(findings);
        if (rules is not null)
        {
            return Assemble(findings, "Which rule of V2 matters most?", [rules.Sentence], ownTable: rules.Table);
        }

        var verdict = VersionVerdict.For(findings);
        if (verdict is not null)
        {
            return ForSeveralVersions(findings, runner, verdict);
        }

        var version = findings.Versions[0];
        var ofOne = Assemble(findings, $"How does {version.Label} do?", [Headline.OfOneVersion(findings, version).Text]);
        return ofOne with { Subjects = [version] };
    }

    /// <summary>The form for a terminal, in blocks: the finding, the table, the deciding settings and the advice.</summary>
    /// <param name="width">The terminal's columns.</param>
    /// <param name="isTerminal">Whether to wrap sentences.</param>
    /// <param name="commandOf">A recommendation's command, as the user would type it.</param>
    internal List<string> Lines(int width, bool isTerminal, Func<Recommendation, string>? commandOf = null)
    {
        IEnumerable<string> Wrap(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];
        List<string> lines = [.. Sentences.Concat(Present(StoppedWrites)).SelectMany(Wrap)];
        if (Table is not null)
        {
            var (headings, rows, _) = TableText.Shown(Table);
            headings[0] = Table.Columns[0].Heading!;
            var layout = new TerminalLayout(headings, rows, new bool[headings.Length]) { PrefersOneBlock = true, RepeatsText = false };
            lines.AddRange(["", .. layout.Lines(width, isTerminal)]);
        }

        lines.AddRange(OtherWarnings.Concat(Present(Mixed?.Notice)).Concat(TableNotes).SelectMany(Wrap));
        lines.AddRange(Deciding is null ? [] : ["", .. DecidingSection.Lines(Deciding, width, isTerminal)]);
        lines.AddRange(Recommendations.Count > 0 ? [""] : []);
        foreach (var recommendation in Recommendations)
        {
            string[] unwrapped = [recommendation.Action, string.Join(' ', recommendation.Effect)];
            lines.AddRange(isTerminal ? Wrap(recommendation.Text) : unwrapped.Except([""]));
            if (commandOf?.Invoke(recommendation) is { Length: > 0 } command)
            {
                lines.AddRange([recommendation == ToSet ? "To try the advice:" : "To test it:", $"    {command}"]);
            }
        }

        return lines;
    }

    /// <summary>The content of verdict.json.</summary>
    internal JsonObject Json(params IEnumerable<string> folderWarnings)
    {
        static JsonNode Plain(string text) => text.Replace('\u00a0', ' ');
        return new()
        {
            ["format"] = 1,
            ["question"] = Plain(Question),
            ["answer"] = Plain(string.Join(' ', Sentences)),
            ["remarks"] = new JsonArray([.. folderWarnings.Concat(Warnings).Union(SafetyInWords).Select(Plain)]),
            ["raise"] = new JsonArray([.. SettingsToRaise.Select(Plain)]),
            ["verdict"] = VersionsJson?.DeepClone(),
            ["recommendations"] = new JsonArray([.. Present(ToBuild?.Text, ToSet?.Text).Select(Plain)]),
            ["advised"] = new JsonArray([.. (ToSet?.SettingChanges ?? []).Select(change => Plain(change.ToString()))]),
        };
    }

    private static SweepAnswer WithoutChoice(SweepFindings findings, Headline headline)
    {
        var lead = VersionVerdict.For(findings) is { } verdict ? HeadlinePair.Find(findings, verdict) : null;
        var shares = headline.LacksEvidence ? lead?.Sentences(findings)[0] : null;
        var answer = Assemble(findings, "How do replicas recover?", Present(headline.Text, shares), headline.LacksEvidence);
        return headline.LacksEvidence ? answer : answer with { Subjects = SubjectsOf(findings, lead) };
    }

    private static SweepAnswer ForSeveralVersions(SweepFindings findings, ExperimentRunner runner, VersionVerdict verdict)
    {
        var pair = HeadToHead.IfCertain(findings, verdict);
        var lead = HeadlinePair.Find(findings, verdict);
        var shares = lead.Sentences(findings);
        List<string> sentences = pair?.Stance switch
        {
            null => [Headline.AskForLongerTrials(findings).Text, shares[0]],
            Stance.AllLoseWrites => [Headline.AllLoseWrites(findings).Text, .. shares],
            _ => shares,
        };
        var answer = Assemble(findings, "Which version should we build?", sentences, lacksEvidence: pair is null, pair);

        // If the advice is to build it, the advice has the condition.
        var prefersStreaming = pair?.Stance == Stance.Prefer && pair.Choice.CopiesLive;
        var condition = prefersStreaming ? Recommendation.WarnOfLink(findings, pair!.Choice) : null;
        var commonMeans = pair is null ? null : CommonMeans.Find(findings, lead, runner);
        return answer with
        {
            HeadlinePair = pair is null ? null : lead,
            CommonMeans = commonMeans,
            Notes = [.. answer.Notes, .. Present(commonMeans?.Sentence)],
            Subjects = pair is null ? [] : SubjectsOf(findings, lead),
            OtherWarnings = [.. answer.OtherWarnings, .. Present(condition)],
            Versions = verdict,
            VersionsJson = verdict.Json(),
        };
    }

    /// <summary>
    /// Adds the warnings, the table and the recommendations. A sweep with its <paramref name="ownTable"/> of rules does not ask
    /// what to build.
    /// </summary>
    private static SweepAnswer Assemble(
        SweepFindings findings, string question, List<string> sentences, bool lacksEvidence = false, HeadToHead? pair = null,
        ReportTable? ownTable = null)
    {
        var toBuild = lacksEvidence || ownTable is not null ? null : Recommendation.ToBuild(findings, pair);
        var recommendsChoices = toBuild is { IsOfFourChoices: true };
        var addedColumn = recommendsChoices ? ChoicesColumn.For(findings) : null;
        return new(question, sentences)
        {
            StoppedWrites = findings.StoppedWrites,
            OtherWarnings = AnswerWarnings.For(findings),
            SafetyInWords = [.. VersionFlaws.SayRowsOnSafety(findings).Except(sentences)],
            Table = ownTable ?? AnswerTable.Build(findings, addedColumn),
            Caveats = TableCaveats.For(findings.Config.Specs),
            SampleNote = addedColumn?.Origin,
            StreamingNote = recommendsChoices ? Recommendation.CreditStreaming(findings) : null,
            LaterStopsNote = Harm.SayLaterStops(findings),
            Mixed = MixedChoices.Find(findings.Config, findings.Versions),
            ToBuild = toBuild,
            ToSet = lacksEvidence ? null : Recommendation.ToSet(findings, isBaselineShown: ownTable is null),
            Notes = [.. AnswerWarnings.Assumptions(findings)],

            // A pair is known to hold even if the trials that were cut off had recovered.
            SettingsToRaise = pair is null ? AnswerWarnings.SettingsToRaise(findings) : [],
        };
    }

    private static List<ProtocolVersion> SubjectsOf(SweepFindings findings, HeadlinePair? lead) =>
        lead is null ? findings.Versions : [.. findings.Versions.Intersect([lead.Subject, lead.Rival])];

    private static List<string> Present(params string?[] sentences) => [.. sentences.OfType<string>()];
}
