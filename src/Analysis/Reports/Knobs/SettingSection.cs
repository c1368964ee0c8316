using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Reports;

/// <summary>What settings cost, alone and in pairs, which choices are efficient, and how the defaults compare.</summary>
internal static class SettingSection
{
    internal const string Id = "knobs";

    private static readonly string[] _guide =
    [
        "A setting that is too tight rebuilds more and gives up catch-ups. One that is too loose keeps more WAL.",
        "WAL pinned is what is kept beyond the checkpoint window.",
        "A rebuild is needless if the missed WAL fitted the retention, and a replay was faster.",
        "Recovery is the median over all scenarios that had something to recover from. Where most never recover it says never.",
        SettingWords.Efficiency,
        "No higher: at most 1 percentage point, a tenth of the WAL pinned or a quarter of the time more.",
        "An efficient choice is one that no other is shown to beat. In a small sweep that may be all of them.",
    ];

    internal static ReportSection Build(SweepFindings findings)
    {
        var section = new ReportSection(Id, "What each setting costs");
        if (findings.Settings is not { } found)
        {
            return section with { Missing = new MissingData("Which settings should V2 have?", "configs/knobs.json") };
        }

        var isDrawn = found.Varied.Any(settings => settings.Costs[found.Main].Count(costs => costs.HasEnoughTrials) > 1);
        ReportTable[] tables =
        [
            SettingTables.Defaults(found.Version, found.Pairs),
            SettingTables.Settings(findings.Config, found.Varied),
            SettingTables.Efficient(findings.Config, found.Maps),
        ];
        string[] inPairs = DefaultsInPairs(found.Pairs) is { } counted ? [counted] : [];
        return section with
        {
            Paragraphs = [.. Missing(found, isDrawn), .. LeftOut(findings, found), .. inPairs],
            Guide = isDrawn ? _guide : [],
            Figures = [.. isDrawn ? Figures(findings, found) : []],
            Tables =
            [
                .. tables.Where(table => table.Rows.Count > 0)
                    .Select(table => table with { IsFolded = table.IsFileOnly || table.Name == "knobs" }),
            ],
        };
    }

    /// <summary>
    /// In how many pairs of settings the defaults are beaten, or undecided. Null if fewer than two pairs have enough scenarios at the
    /// defaults, or settings are compared one by one.
    /// </summary>
    private static string? DefaultsInPairs(IReadOnlyList<KnobPair> pairs)
    {
        DefaultsVerdict[] reached = [.. pairs.Where(pair => pair.Knobs.Count > 1).Select(pair => pair.Defaults).OfType<DefaultsVerdict>()];
        if (reached.Length <= 1)
        {
            return null;
        }

        var (beaten, undecided) = (reached.Count(defaults => !defaults.IsEfficient), reached.Count(defaults => defaults.IsUndecided));
        var open =
            undecided == 0 ? "" : $" For {(undecided == reached.Length ? "all" : undecided)} of them, more scenarios are needed to tell.";
        return beaten == 0 ? $"Nothing beats the defaults at no cost in any of the {reached.Length} pairs of settings.{open}"
            : $"Another choice beats the defaults at no cost in {beaten} of {reached.Length} pairs of settings.{open}";
    }

    /// <summary>Names the settings that change the costs most.</summary>
    internal static string Title(SettingFindings found)
    {
        var strongest = found.Varied.OrderByDescending(settings => settings.SpreadOf(found.Main)).Take(found.Varied.Count > 2 ? 2 : 1)
            .Select(settings => settings.Knob.Axis.Label).ToList();
        return found.Varied.Count == 1 ? $"What {strongest[0]} changes"
            : $"Of {found.Varied.Count} settings, {DisplayText.Listed(strongest)} matter{(strongest.Count == 1 ? "s" : "")} most";
    }

    private static IEnumerable<string> Missing(SettingFindings found, bool isDrawn)
    {
        if (found.MostTelling is not { } pair)
        {
            yield return $"There are too few scenarios to compare {(isDrawn ? "pairs of settings" : "settings")}: "
                + $"each needs {SettingCosts.LeastTrials}.";
        }
        else if (pair.Defaults is null)
        {
            yield return $"The defaults of {SettingWords.Names(pair)} are {SettingWords.DefaultsNotThere}.";
        }
    }

    /// <summary>How many scenarios are left out for each setting.</summary>
    private static IEnumerable<string> LeftOut(SweepFindings findings, SettingFindings found)
    {
        string[] knobs =
        [
            .. found.Varied.Where(settings => settings.LeftOut > 0)
                .Select(settings => $"{NumberText.Count(settings.LeftOut)} for {settings.Knob.Axis.Label}"),
        ];
        return knobs.Length == 0
            ? []
            : [$"Extreme values are left out: of {NumberText.Counted(findings.Scenarios, "scenario")}, {DisplayText.Listed(knobs)}."];
    }

    /// <summary>Figures of each setting, of the two that matter most, and of all pairs.</summary>
    private static IEnumerable<ReportFigure> Figures(SweepFindings findings, SettingFindings found)
    {
        var origin = MapFigures.Subtitle(findings);
        var shown = findings.Config.Shown;
        var settings = new KnobFigureContent(
            "knobs", Title(found), origin, shown, shown.ToList().IndexOf(found.Version),
            [.. found.Varied.Select(one => one with { Costs = [.. shown.Select(version => one.Costs[findings.IndexOf(version)])] })]);
        yield return ReportFigure.Of(shape => new KnobFigure(settings, shape));
        if (found.MostTelling is not { } pair)
        {
            yield break;
        }

        // Each choice gets a typical scenario.
        SettingsPanel PanelOf(KnobPair of) => new(found.Version, of, new CellNotes(
            _ => [findings.ReplayField(found.Main)],
            (_, x, y) => [findings.ReplayValue(of.Map, found.Main, x, y)]));
        var frontier = new FrontierFigureContent("frontier", $"Efficient choices of {SettingWords.Names(pair)}", origin, PanelOf(pair));
        yield return ReportFigure.Of(shape => new FrontierFigure(frontier, shape));
        if (found.Pairs.Count > 1 && pair.Knobs.Count > 1)
        {
            var pairs = new PairsFigureContent(
                "knobs-pairs", "The defaults against every other choice, two settings at a time", origin, [.. found.Pairs.Select(PanelOf)]);
            yield return ReportFigure.Of(shape => new PairsFigure(pairs, shape));
        }
    }
}
