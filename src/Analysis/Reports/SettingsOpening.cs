using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Reports;

/// <summary>
/// The opening of a sweep that varies settings: whether to keep the defaults or what to choose instead, and what both cost.
/// </summary>
internal static class SettingsOpening
{
    /// <summary>Null if the sweep varies no setting, or has too few scenarios to compare.</summary>
    internal static Opening? Of(SweepFindings findings)
    {
        if (findings.Settings is not { MostTelling: { Defaults: { } defaults } pair } found)
        {
            return null;
        }

        var (verdict, choice) = Decide(pair, found.Main, defaults);
        var json = VerdictText.Json(verdict);
        json["version"] = found.Version.Name;
        var isDefault = choice == defaults.Setting;
        var numbers = Numbers(pair, verdict, isDefault ? [("defaults", choice)] : [("defaults", defaults.Setting), ("advised", choice)]);
        string[] undecided = isDefault && defaults.IsUndecided ? ["Run the sweep again with a larger count."] : [];
        return new(
            $"Which settings should {found.Version.Label} run with?", Heading(found.Version, pair, verdict, choice), numbers,
            undecided, SettingSection.Id)
        {
            Picture = "frontier",
            Verdict = json,
            DependsOnCutOff = CutOffRemarks.Matters(findings, found.Version),
        };
    }

    /// <summary>
    /// Decides among the defaults and the choices that are shown to beat them. A choice with few scenarios would otherwise win just
    /// because nothing can be shown against it.
    /// </summary>
    private static (Verdict Verdict, (int X, int Y) Choice) Decide(KnobPair pair, int version, DefaultsVerdict defaults)
    {
        // The winner is picked after the fact, so all intervals share the 5 % error.
        var (usual, confidence) = (defaults.Setting, 1 - ((1 - Interval.DefaultConfidence) / pair.Compared.Count));
        Alternative Named((int X, int Y) choice) => new(
            string.Join(',', pair.PartsOf(choice).Select(part => part.Knob.NameOf(part.Setting))),
            choice == usual ? "the defaults" : SettingWords.Setting(pair, choice));
        Verdict Among(IEnumerable<(int X, int Y)> choices) => SettingCosts.Decide(
            [.. choices.Select(choice => (Named(choice), SettingCosts.Of(pair.Map, version, [choice], confidence)))], Named(usual));

        (int X, int Y)[] cheaper = defaults is { IsEfficient: false, Instead: { } instead } ? [instead.Setting] : [];
        var better = pair.Compared.Where(choice => choice != usual && Among([usual, choice]).Choice != Named(usual))
            .OrderBy(choice => Math.Abs(choice.X - usual.X) + Math.Abs(choice.Y - usual.Y));
        var verdict = Among(cheaper.Append(usual).Union(better));
        return (verdict, pair.Compared.First(choice => Named(choice) == verdict.Choice));
    }

    private static string Heading(ProtocolVersion version, KnobPair pair, Verdict verdict, (int X, int Y) choice)
    {
        var defaults = pair.Defaults!;
        if (choice == defaults.Setting)
        {
            return defaults.IsUndecided
                ? $"This sweep is too small to name better settings than the defaults of {SettingWords.Names(pair)}."
                : $"Keep the defaults of {SettingWords.Names(pair)}: no other setting is clearly better.";
        }

        if (!verdict.Named.Any())
        {
            return $"Use {verdict.Choice.Label}: {version.Label} then recovers about as well as with the defaults, and saves on "
                + $"{DisplayText.Listed(pair.ClearlyLess(choice, defaults.Setting))}.";
        }

        var costs = pair.ClearlyLess(defaults.Setting, choice);
        return $"Use {verdict.Choice.Label}: {version.Label} then {VerdictText.OfValues(verdict)}."
            + (costs.Count == 0 ? "" : $" The price is more {DisplayText.Listed(costs)}.");
    }

    /// <summary>The costs of the defaults and their alternative, side by side.</summary>
    private static ReportTable Numbers(KnobPair pair, Verdict verdict, (string Name, (int X, int Y) Setting)[] settings)
    {
        List<Measure> named = [.. verdict.Named.Select(one => one.Measure).Intersect([Measure.Tail, Measure.CaughtUp])];
        var shown = ShownCosts(pair, verdict, settings[0].Setting, settings[^1].Setting)
            .Take(Opening.MostRows - pair.Knobs.Count - named.Count).ToList();
        ReportRow Row((string Name, (int X, int Y) Setting) setting) => new(
        [
            ReportCell.Of(setting.Name),
            .. pair.PartsOf(setting.Setting).Select(part => ReportCell.Of(AxisText.Range(part.Knob.Axis, part.Setting))),
            .. SettingCost.All.Select(cost => ReportCell.Of(SettingWords.Text(cost, cost.Of(pair.At(setting.Setting)))) with
            {
                Detail = SettingWords.Text(cost, pair.At(setting.Setting)),
            }),
            .. named.Select(measure => ReportCell.Of(measure.Text(pair.At(setting.Setting).ValueOf(measure).Value))),
        ]);
        return new ReportTable(
            Opening.TableName, "The answer in numbers",
            [
                new("setting", "", IsNumber: false),
                .. pair.Knobs.Select(knob => new ReportColumn(knob.Axis.Column, knob.Axis.Label)),
                .. SettingCost.All.Select(cost => new ReportColumn(cost.Column, shown.Contains(cost) ? SettingWords.Heading(cost) : null)),
                .. named.Select(measure => new ReportColumn(measure.Name, measure.Heading)),
            ],
            [.. settings.Select(Row)])
        { IsTurned = true, IsOfPageOnly = true };
    }

    /// <summary>The costs by their claim to a row: first those that the heading names, then those that people ask about most.</summary>
    private static IEnumerable<SettingCost> ShownCosts(KnobPair pair, Verdict verdict, (int X, int Y) usual, (int X, int Y) choice)
    {
        List<string> differing = [.. pair.ClearlyLess(usual, choice), .. pair.ClearlyLess(choice, usual)];
        bool Decides(SettingCost cost) => verdict.Named.Any(one => (one.Measure == Measure.Median && cost == SettingCost.Recovery)
            || (one.Measure == Measure.NotRecovered && cost == SettingCost.NotRecovered));
        SettingCost[] first = [SettingCost.NotCaughtUp, SettingCost.NotRecovered, SettingCost.Recovery, SettingCost.Pinned];
        return first.Union(SettingCost.All).OrderBy(cost => (!Decides(cost), !differing.Contains(cost.Label)));
    }
}
