using System.Text.Json.Nodes;
using WalSweep.Analysis.Advice;
using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Reports;

/// <summary>For a sweep that varies settings: which values recover best under one version, and a table with their price.</summary>
/// <remarks>
/// Listed values are chosen by the rule of <c>settings</c>, unless the study of V2's limits advises a change of that setting.
/// <para>
/// Ranges are judged by the stored counts. If that study has a value for a setting, the choice follows it. Otherwise the defaults stay
/// until other values are shown to beat them. If only the retention varies, or too few scenarios have the defaults, the choice is the
/// smallest values that nothing beats.
/// </para>
/// </remarks>
/// <param name="Settings">Those whose values the table separates.</param>
/// <param name="Sentence">The advice, without a full stop.</param>
/// <param name="Table">A row for the advised values, and for a few others.</param>
/// <param name="Json">The verdict, for verdict.json.</param>
internal sealed record SettingChoice(List<ParameterDefinition> Settings, string Sentence, ReportTable Table, JsonObject Json)
{
    private const int _mostRows = 4;

    /// <summary>Ranges with too few scenarios are left out only if they are the tails of a distribution.</summary>
    private const double _mostLeftOutShare = 0.02;

    /// <summary>The chosen values. Empty if they are ranges or the defaults, or if the study of V2's limits chose them.</summary>
    internal List<SettingChange> SettingChanges { get; private init; } = [];

    /// <summary>Whether every value ran on the same scenarios. Otherwise each has those that the sweep drew it for.</summary>
    internal bool IsOnSameScenarios { get; private init; }

    /// <summary>Null if no setting varies, or its values have too few scenarios to compare.</summary>
    internal static SettingChoice? For(SweepFindings findings, ExperimentRunner runner, ProtocolVersion chosen)
    {
        // V2 recommended needs a large WAL device. In a small sweep, the smallest would win only because nothing beats it yet.
        var settings = findings.Settings;
        if (settings is null || settings.Version.ReservesToBreakEven)
        {
            return null;
        }

        var pair = settings.MostTelling;
        var variesOnlyRetention = settings.Varied is [{ Knob.IsRetention: true }];
        if (!variesOnlyRetention && pair?.Defaults is { } defaults)
        {
            return ChooseAgainstDefaults(findings, runner, pair, defaults);
        }

        // One setting can cap what the other gains, so two are chosen together.
        if (pair is { Knobs.Count: 2 })
        {
            var smallestFirst = pair.Compared.OrderBy(cell => cell.X + cell.Y);
            var cells = smallestFirst.Select(cell => new SettingRanges([.. pair.PartsOf(cell)], pair.At(cell)));
            return ChooseSmallestUnbeaten(findings, runner, settings.Version, [.. cells]);
        }

        // The chosen version may not use the setting: V1 and V2 recommended ignore the retention, and a variant may have its own value.
        var version = chosen.IsVariant || !VersionRegions.UsesSweptRetention(chosen) ? settings.Version : chosen;
        var versionIndex = findings.IndexOf(version);
        var weightiest = settings.Varied.MaxBy(setting => setting.SpreadOf(versionIndex))!;
        var ranges = weightiest.Costs[versionIndex].Select((costs, range) => new SettingRanges([(weightiest.Knob, range)], costs));
        return ChooseSmallestUnbeaten(findings, runner, version, [.. ranges]);
    }

    /// <summary>The candidates must be in ascending order. Null if too few of them have enough scenarios.</summary>
    private static SettingChoice? ChooseSmallestUnbeaten(
        SweepFindings findings, ExperimentRunner runner, ProtocolVersion version, List<SettingRanges> candidates)
    {
        var compared = candidates.FindAll(candidate => candidate.Costs.HasEnoughTrials);
        var scenariosLeftOut = candidates.Except(compared).Sum(candidate => candidate.Costs.Trials);
        if (compared.Count < 2 || scenariosLeftOut > _mostLeftOutShare * findings.Scenarios)
        {
            return null;
        }

        var simulated = ChooseBySimulation(findings, runner, version, compared);
        if (simulated is not null)
        {
            return simulated;
        }

        var usual = compared.Find(candidate => candidate.IsDefault);
        var verdict = Decide(compared, usual).ExplainingSize();
        var choice = WinnerOf(verdict, compared);
        var sentence = choice.Parts.Count == 1
            ? $"{version.Label} recovers best with {choice.Settings} {choice.Name.Label}"
            : $"Choose the {choice.Settings} of {version.Label} together";
        var table = SettingChoiceTable.Build(findings, runner, version, verdict, RowsAround(choice, compared), marksBest: true);
        return new(choice.Definitions, sentence, table, ToJson(verdict, version)) { SettingChanges = choice == usual
            ? [] : choice.SettingChanges };
    }

    private static SettingChoice ChooseAgainstDefaults(
        SweepFindings findings, ExperimentRunner runner, KnobPair pair, DefaultsVerdict defaults)
    {
        var settings = findings.Settings!;
        var version = settings.Version;

        // The winner is picked after the fact, so all intervals share the 5 % error.
        var confidence = 1 - ((1 - Interval.DefaultConfidence) / pair.Compared.Count);
        var byCell = pair.Compared.ToDictionary(
            cell => cell, cell => new SettingRanges([.. pair.PartsOf(cell)], SettingCosts.Of(pair.Map, settings.Main, [cell], confidence)));
        List<SettingRanges> candidates = [.. byCell.Values];

        var simulated = ChooseBySimulation(findings, runner, version, candidates);
        if (simulated is not null)
        {
            return simulated;
        }

        var usual = byCell[defaults.Setting];
        var verdict = Decide(FindContenders(byCell, defaults), usual);
        var choice = WinnerOf(verdict, candidates);
        var sentence = choice == usual
            ? SayToKeepDefaults(usual, defaults)
            : $"{version.Label} does better with other settings than the defaults";
        var rows = pair.Knobs.Count == 1 ? RowsAround(choice, candidates) : [.. new[] { usual, choice }.Distinct()];
        var table = SettingChoiceTable.Build(findings, runner, version, verdict, rows, marksBest: choice != usual || !defaults.IsUndecided);
        return new(choice.Definitions, sentence, table, ToJson(verdict, version)) { SettingChanges = choice == usual
            ? [] : choice.SettingChanges };
    }

    /// <summary>Null if only the stored counts can judge the candidates.</summary>
    private static SettingChoice? ChooseBySimulation(
        SweepFindings findings, ExperimentRunner runner, ProtocolVersion version, List<SettingRanges> candidates)
    {
        var study = version.Equals(findings.LimitStudy?.Version) ? findings.LimitStudy : null;
        var settings = candidates[0].Definitions;
        var studied = study?.Values.FindAll(value => settings.Contains(value.Setting)) ?? [];
        var isStudied = studied.Count > 0;
        var isChanged = isStudied && study!.SettingChanges.Intersect(studied).Any();
        var listed = isChanged ? null : ListedCandidates.Judge(findings, version, candidates, runner.Stop);
        if (listed is null)
        {
            return isStudied ? AroundAdvice() : null;
        }

        var verdict = listed.Verdict;
        var choice = WinnerOf(verdict, candidates);
        var hasBest = verdict.Kind != VerdictKind.TradeOff && verdict.Equal.Count < candidates.Count;
        var isDefaultAsGood = candidates.Exists(candidate => candidate.IsDefault && verdict.Equal.Contains(candidate.Name));
        var table = SettingChoiceTable.Build(findings, runner, version, verdict, RowsAround(choice, listed.Ascending), hasBest, listed);
        var byCounts = Decide(candidates, candidates.Find(candidate => candidate.IsDefault), eligible: [choice.Name]).ExplainingSize();
        return new(choice.Definitions, SayBestListed(version, verdict, choice), table, ToJson(verdict, version, byCounts))
        {
            IsOnSameScenarios = true,
            SettingChanges = hasBest && !isDefaultAsGood && !isStudied ? choice.SettingChanges : [],
        };

        // The study has chosen. Scripts expect one of the config's own candidates as the verdict's choice, so it is the nearest.
        SettingChoice AroundAdvice()
        {
            var nearest = candidates.GroupBy(candidate => studied.Sum(candidate.FactorTo), one => one.Name).MinBy(same => same.Key)!;
            var around = Decide(candidates, candidates.Find(candidate => candidate.IsDefault), eligible: [.. nearest]).ExplainingSize();
            var sentence = isChanged
                ? $"For {version.Label}, {LimitText.Instruction(study!.SettingChanges)}"
                : $"No {SettingNames.Of(studied[0].Setting)} is clearly best for {version.Label}";
            var rows = RowsAround(WinnerOf(around, candidates), candidates);
            var ofRows = SettingChoiceTable.Build(findings, runner, version, around, rows, marksBest: false);
            return new(settings, sentence, ofRows, ToJson(around, version));
        }
    }

    private static string SayBestListed(ProtocolVersion version, Verdict verdict, SettingRanges choice)
    {
        if (verdict.Kind == VerdictKind.TradeOff)
        {
            return $"For {version.Label}, the choice of {choice.Settings} is a trade-off";
        }

        if (verdict.Equal.Count == verdict.Alternatives.Count)
        {
            return $"No choice of {choice.Settings} is clearly best for {version.Label}";
        }

        var values = VerdictText.Either(verdict.Equal.Select(value => value.Label));
        return choice.Parts.Count == 1
            ? $"Of these values, take {values} as the {choice.Settings} of {version.Label}"
            : $"Choose the {choice.Settings} of {version.Label} together";
    }

    private static string SayToKeepDefaults(SettingRanges usual, DefaultsVerdict defaults) =>
        defaults.IsUndecided ? $"Too few scenarios to improve on the default {usual.Settings}" : $"Keep the default {usual.Settings}";

    /// <summary>
    /// The defaults and the candidates that are shown to beat them. A candidate with few scenarios would otherwise win just because nothing
    /// can be shown against it. Among equals the first wins: a cheaper one, then the defaults, then the nearest to them.
    /// </summary>
    private static List<SettingRanges> FindContenders(Dictionary<(int X, int Y), SettingRanges> byCell, DefaultsVerdict defaults)
    {
        List<SettingRanges> contenders = [];
        if (defaults is { IsEfficient: false, Instead: { } cheaper })
        {
            contenders.Add(byCell[cheaper.Setting]);
        }

        var usual = byCell[defaults.Setting];
        contenders.Add(usual);

        var nearestFirst = byCell.Keys.OrderBy(cell => Math.Abs(cell.X - defaults.Setting.X) + Math.Abs(cell.Y - defaults.Setting.Y));
        foreach (var cell in nearestFirst)
        {
            var candidate = byCell[cell];
            if (candidate == usual)
            {
                continue;
            }

            var winner = Decide([usual, candidate], usual).Choice;
            if (winner != usual.Name)
            {
                contenders.Add(candidate);
            }
        }

        return [.. contenders.Distinct()];
    }

    /// <summary>Chooses the first candidate that no other beats. <paramref name="usual"/> is the one with the defaults, if any.</summary>
    private static Verdict Decide(List<SettingRanges> candidates, SettingRanges? usual, List<Alternative>? eligible = null) =>
        SettingCosts.Decide(candidates.ConvertAll(candidate => new RangeCosts(candidate.Name, candidate.Costs)), usual?.Name, eligible);

    private static SettingRanges WinnerOf(Verdict verdict, List<SettingRanges> candidates) =>
        candidates.First(candidate => candidate.Name == verdict.Choice);

    /// <summary>The choice, the two ends, and then the choice's neighbours as far as there is room. They keep their order.</summary>
    private static List<SettingRanges> RowsAround(SettingRanges choice, List<SettingRanges> candidates)
    {
        SettingRanges[] essential = [choice, candidates[0], candidates[^1]];
        var nearestFirst = candidates.OrderBy(candidate => Math.Abs(candidates.IndexOf(candidate) - candidates.IndexOf(choice)));
        var shown = essential.Union(nearestFirst).Take(_mostRows);
        return [.. shown.OrderBy(candidates.IndexOf)];
    }

    private static JsonObject ToJson(Verdict verdict, ProtocolVersion version, Verdict? extra = null)
    {
        var json = VerdictText.Json(verdict, extra);
        json["version"] = version.Name;
        return json;
    }
}
