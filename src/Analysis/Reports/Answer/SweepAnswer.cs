using System.Text.Json.Nodes;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The fixed form that opens every report. The terminal, the page and verdict.json all show this one value. Its parts are, in order:
/// <list type="number">
/// <item>the <see cref="Reports.Lead"/>, which gives the worst clear gap between two versions, and its cause;</item>
/// <item>the headline of a <see cref="Claim"/>, which says how the best version compares with the runner-up;</item>
/// <item>a warning on stopped writes if that applies, and at most two other <see cref="AnswerWarnings"/>;</item>
/// <item>a line on <see cref="MixedChoices"/>, if the table has any;</item>
/// <item>one table: the <see cref="AnswerTable"/>, or the rules or values that the sweep compares under one version;</item>
/// <item>a <see cref="Recommendation"/> on what to build, and one on what to set.</item>
/// </list>
/// </summary>
internal sealed record SweepAnswer(string Question, string Headline)
{
    private const int _mostWarnings = 2;

    /// <summary>In a terminal, any further sentences follow the table.</summary>
    private const int _mostSentencesAboveTable = 4;

    /// <summary>A sweep that crosses this many of V2's boundaries is about the versions, not about one setting.</summary>
    private const int _manyBoundaries = 3;

    /// <summary>What the sweep itself found. It comes before the headline, and is null unless the answer compares versions.</summary>
    internal Lead? Lead { get; private init; }

    internal List<string> Sentences => Lead is null ? [Headline] : [Lead.Text, Headline];

    internal List<string> Warnings => WithOtherWarnings(StoppedWrites, Condition);

    /// <summary>Null without results.</summary>
    internal ReportTable? Table { get; private init; }

    /// <summary>The choices whose values the table averages together; null if there are none.</summary>
    internal MixedChoices? Mixed { get; private init; }

    /// <inheritdoc cref="ChoicesColumn.Origin"/>
    internal string? SampleNote { get; private init; }

    /// <summary>What a reader needs to compare the columns fairly.</summary>
    internal List<string> TableNotes => Present(StreamingNote, Caveats);

    /// <inheritdoc cref="Recommendation.ToBuild"/>
    internal Recommendation? ToBuild { get; private init; }

    /// <inheritdoc cref="Recommendation.ToSet"/>
    internal Recommendation? ToSet { get; private init; }

    internal List<Recommendation> Recommendations => [.. new[] { ToBuild, ToSet }.OfType<Recommendation>()];

    /// <summary>What stands above the table: the sentences and warnings that the recommendation on what to build does not repeat.</summary>
    internal List<string> Opening => IsDecision ? WithOtherWarnings(Lead?.Text, StoppedWrites) : [.. Sentences, .. Warnings];

    /// <summary>The paragraph under the page's heading. Stopped writes come first, because they make versions look alike.</summary>
    internal List<string> Cautions =>
        [.. WithOtherWarnings(StoppedWrites, Lead is null ? null : Headline, Condition), .. Present(Mixed?.Notice), .. TableNotes];

    /// <summary>Further warnings, and what the table assumes. Only the page has room for them.</summary>
    internal IReadOnlyList<string> Notes { get; private init; } = [];

    /// <summary>The report's section that supports a headline about settings or rules; null for any other headline.</summary>
    internal string? OwnSection { get; private init; }

    /// <summary>Null if there is nothing to compare, or too little evidence.</summary>
    internal VersionVerdict? Versions { get; private init; }

    internal string? StoppedWrites { get; private init; }

    private string? Caveats { get; init; }

    private string? Condition { get; init; }

    private List<string> OtherWarnings { get; init; } = [];

    private JsonObject? VersionsJson { get; init; }

    /// <summary>Whether the headline says what to build.</summary>
    private bool IsDecision { get; init; }

    /// <inheritdoc cref="Recommendation.CreditStreaming"/>
    private string? StreamingNote { get; init; }

    private IReadOnlyList<string> SettingsToRaise { get; init; } = [];

    /// <summary>In verdict.json, this takes the place of the verdict on the versions unless it is null.</summary>
    private JsonObject? SettingVerdict { get; init; }

    internal static SweepAnswer For(SweepFindings findings, ExperimentRunner runner)
    {
        if (findings.Scenarios == 0)
        {
            return new(findings.Config.Title, "No results yet");
        }

        var nothingToChoose = Claim.IfNothingToChoose(findings);
        if (nothingToChoose is not null)
        {
            return Assemble(findings, "How do replicas recover?", nothingToChoose);
        }

        var rules = RuleWorth.For(findings);
        if (rules is not null)
        {
            var answer = Assemble(findings, "Which rule of V2 matters most?", new Claim(rules.Sentence), rules.Table);
            return answer with { OwnSection = AblationSection.Id };
        }

        var verdict = VersionVerdict.For(findings);
        return verdict is null ? ForOneVersion(findings, runner, findings.Versions[0]) : ForSeveralVersions(findings, runner, verdict);
    }

    /// <summary>The form for a terminal, in three blocks: the finding, the table and the advice.</summary>
    /// <param name="width">The terminal's columns.</param>
    /// <param name="isTerminal">Whether to wrap sentences.</param>
    /// <param name="commandOf">A recommendation's command, as the user would type it.</param>
    internal List<string> Lines(int width, bool isTerminal, Func<Recommendation, string>? commandOf = null)
    {
        IEnumerable<string> Wrap(string text) => isTerminal ? TerminalLayout.Wrap(text, width) : [text];
        List<string> above = [], below = [];
        foreach (var text in Opening)
        {
            var sentences = above.Append(text).Sum(one => one.Split(". ").Length);
            (above.Count == 0 || sentences <= _mostSentencesAboveTable ? above : below).Add(text);
        }

        List<string> lines = [.. above.SelectMany(Wrap)];
        if (Table is not null)
        {
            var (headings, rows, _) = TableText.Shown(Table);
            headings[0] = Table.Columns[0].Heading!;
            var layout = new TerminalLayout(headings, rows, new bool[headings.Length]) { PrefersOneBlock = true, RepeatsText = false };
            lines.AddRange(["", .. layout.Lines(width, isTerminal)]);
        }

        below.AddRange([.. Present(Mixed?.Notice), .. TableNotes]);
        lines.AddRange(below.SelectMany(Wrap));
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
            ["remarks"] = new JsonArray([.. folderWarnings.Concat(Warnings).Select(Plain)]),
            ["raise"] = new JsonArray([.. SettingsToRaise.Select(Plain)]),
            ["verdict"] = SettingVerdict?.DeepClone() ?? VersionsJson?.DeepClone(),
            ["versions"] = SettingVerdict is null ? null : VersionsJson?.DeepClone(),
            ["recommendations"] = new JsonArray([.. Recommendations.Select(recommendation => Plain(recommendation.Text))]),
            ["advised"] = new JsonArray([.. (ToSet?.Moves ?? []).Select(move => Plain(move.ToString()))]),
        };
    }

    private static SweepAnswer ForOneVersion(SweepFindings findings, ExperimentRunner runner, ProtocolVersion version)
    {
        var setting = SettingChoice.For(findings, runner, version);

        // A sweep of failovers that varies several settings is about safety, not about those settings.
        var isAboutSetting = !findings.Summary.TellsSafety || findings.Settings?.Varied.Count == 1;
        var compared = isAboutSetting ? setting : null;
        var claim = Claim.ForOneVersion(findings, version, advice: compared?.Sentence);
        var inTable = compared?.Table.Rows.Count > 1 ? compared : null;
        var answer = Assemble(findings, $"How does {version.Label} do?", claim, inTable?.Table);
        return answer with
        {
            Mixed = MixedChoices.Find(findings.Config, [version], inTable?.Settings ?? []),
            ToSet = Recommendation.ToSetAsChosen(findings, compared?.Moves ?? [], runner) ?? answer.ToSet,
            OwnSection = findings.Settings is not null && isAboutSetting ? SettingSection.Id : null,
            SettingVerdict = setting?.Json,
        };
    }

    private static SweepAnswer ForSeveralVersions(SweepFindings findings, ExperimentRunner runner, VersionVerdict verdict)
    {
        var claim = Claim.ForSeveralVersions(findings, verdict);
        var lead = claim.IsCheckedAgainstCutOff ? Lead.Find(findings, verdict, runner) : null;
        return Assemble(findings, "Which version should we build?", claim) with
        {
            Lead = lead,
            Versions = verdict,
            VersionsJson = verdict.Json(runner.Stop),

            // In a sweep about versions, scripts find the chosen version under "verdict", even if a setting varies.
            SettingVerdict = IsAboutVersions(findings) ? null : SettingChoice.For(findings, runner, verdict.Choice)?.Json,
        };
    }

    /// <summary>
    /// Adds the warnings, the table and the recommendations to a claim. A sweep with its <paramref name="ownTable"/> of rules or values
    /// does not ask what to build.
    /// </summary>
    private static SweepAnswer Assemble(SweepFindings findings, string question, Claim claim, ReportTable? ownTable = null)
    {
        var warnings = AnswerWarnings.For(findings, claim);

        // Stopped writes do not count, because they must not push a warning on safety off the screen.
        var shownWarnings = _mostWarnings - (claim.Condition is null ? 0 : 1);
        var toBuild = claim.LacksEvidence || ownTable is not null ? null : Recommendation.ToBuild(findings, claim);
        var replacesStudied = toBuild is not null && claim.ToBuild != findings.LimitStudy?.Version;
        var recommendsChoices = toBuild is { IsOfFourChoices: true };
        var addedColumn = recommendsChoices ? ChoicesColumn.For(findings) : null;
        return new(question, claim.Headline)
        {
            StoppedWrites = findings.WriteStops?.Text,
            Condition = claim.Condition,
            OtherWarnings = [.. warnings.Take(shownWarnings)],
            Table = ownTable ?? AnswerTable.Build(findings, claim.NamedDifferences, addedColumn),
            Caveats = TableCaveats.For(findings.Config.Specs),
            SampleNote = addedColumn?.Origin,
            StreamingNote = recommendsChoices ? Recommendation.CreditStreaming(findings) : null,
            Mixed = MixedChoices.Find(findings.Config, findings.Versions),
            IsDecision = claim.ToBuild is not null,
            ToBuild = toBuild,
            ToSet = claim.LacksEvidence ? null : Recommendation.ToSet(findings, replacesStudied, isBaselineShown: ownTable is null),
            Notes = [.. warnings.Skip(shownWarnings), .. AnswerWarnings.Assumptions(findings)],
            SettingsToRaise = claim.IsCheckedAgainstCutOff ? [] : AnswerWarnings.SettingsToRaise(findings),
        };
    }

    private static bool IsAboutVersions(SweepFindings findings)
    {
        var versions = findings.Config.Protocols;
        if (versions.Any(version => version.IsVariant))
        {
            return true;
        }

        var crossedBoundaries = findings.Verdicts.Count;
        var hasOutageMap = findings.MapOf(Maps.MapPlan.OutageByWriteRate) is not null;
        var hasRivalOfV2 = versions.Any(version => version.ComparedWith == ProtocolVersion.V2);
        return crossedBoundaries >= _manyBoundaries || (hasOutageMap && hasRivalOfV2);
    }

    private static List<string> Present(params string?[] sentences) => [.. sentences.OfType<string>()];

    private List<string> WithOtherWarnings(params string?[] first) => [.. Present(first), .. OtherWarnings];
}
