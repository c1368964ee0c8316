using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;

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

        var names = SettingWords.Names(pair);
        Opening Answer(string heading, ReportTable numbers, string[] remarks) =>
            new($"Which settings should {found.Version.Label} run with?", heading, numbers, remarks, SettingSection.Id)
            {
                Picture = "frontier",
            };
        if (defaults is { IsEfficient: false, Instead: { } instead })
        {
            return Answer(
                $"Use {SettingWords.Setting(pair, instead.Setting)}: that beats the defaults.",
                Numbers(pair, [("defaults", defaults.Setting), ("better", instead.Setting)]),
                [
                    $"Clearly lower than with the defaults: {DisplayText.Listed(instead.ClearlyLess)}. "
                        + "Everything else is about the same or lower.",
                    .. Others(found),
                ]);
        }

        if (defaults.IsUndecided)
        {
            return Answer(
                $"This sweep is too small to name better settings than the defaults of {names}.",
                Numbers(pair, [("defaults", defaults.Setting)]),
                [
                    $"{defaults.UndecidedCount} of {NumberText.Counted(pair.Compared.Count - 1, "other choice")} may be better. "
                        + "Run the sweep again with a larger count.",
                    .. Others(found),
                ]);
        }

        return Answer(
            $"Keep the defaults of {names}: no other setting is clearly better.",
            Numbers(
                pair,
                [
                    ("defaults", defaults.Setting),
                    .. defaults.Instead is { } other ? [("alternative", other.Setting)] : Array.Empty<(string, (int, int))>(),
                ]),
            [.. Others(found)]);
    }

    /// <summary>The costs of the defaults and their alternative, side by side.</summary>
    private static ReportTable Numbers(KnobPair pair, (string Name, (int X, int Y) Setting)[] settings)
    {
        ReportRow Row((string Name, (int X, int Y) Setting) setting) => new(
        [
            ReportCell.Of(setting.Name),
            .. pair.PartsOf(setting.Setting).Select(part => ReportCell.Of(AxisText.Range(part.Knob.Axis, part.Setting))),
            .. SettingCost.All.Select(cost => ReportCell.Of(SettingWords.Text(cost, cost.Of(pair.At(setting.Setting)))) with
            {
                Detail = SettingWords.Text(cost, pair.At(setting.Setting)),
            }),
        ]);
        return new ReportTable(
            Opening.TableName, "The answer in numbers",
            [
                new("setting", "", IsNumber: false),
                .. pair.Knobs.Select(knob => new ReportColumn(knob.Axis.Column, knob.Axis.Label)),
                .. SettingCost.All.Select(cost => new ReportColumn(cost.Column, SettingWords.Heading(cost))),
            ],
            [.. settings.Select(Row)])
        { IsTurned = true, IsOfPageOnly = true };
    }

    /// <summary>How the defaults do in the other pairs of settings.</summary>
    private static IEnumerable<string> Others(SettingFindings found)
    {
        if (SettingSection.DefaultsInPairs(found.Pairs) is { } counted)
        {
            yield return counted;
        }
    }
}
