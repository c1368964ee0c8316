using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>The choices of two settings as cells of a map. The choices of a single setting are in one row.</summary>
internal static class SettingsMap
{
    private const double _insetPx = 2;
    private const double _dotPx = 7;

    /// <summary>The map. <paramref name="styleOf"/> is asked only about choices with enough scenarios.</summary>
    internal static Panel Of(SettingsPanel settings, BoxPx box, Func<(int X, int Y), string> styleOf, Panel.Layer marks)
    {
        var (pair, texts) = (settings.Pair, Texts(settings));
        var panel = new Panel(new PlotArea(box, texts.X, texts.Y));
        var picture = new MapPicture
        {
            Cells = (x, y) => pair.At((x, y)).HasEnoughTrials ? new(styleOf((x, y))) : null,
            Tooltips = texts.Tooltips(),
        };
        return panel with
        {
            HasYLabels = pair.Knobs.Count > 1,
            YTicks = pair.Knobs.Count > 1 ? panel.YTicks : [],
            Texts = texts,
            Layers = [picture.Draw, DrawGaps, marks],
        };
    }

    /// <summary>The hover texts of the choices.</summary>
    internal static CellGrid Texts(SettingsPanel settings)
    {
        var (pair, notes) = (settings.Pair, settings.Notes);
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true },
            new("setting") { JoinsLine = true },
            .. SettingCost.All.Select((cost, index) => new CellField(cost.Label) { JoinsLine = index % 2 == 1 }),
            .. notes?.Fields(0) ?? [],
        ];
        string[]? Values(int x, int y, Func<SettingCost, SettingCosts, string> textOf) => pair.At((x, y)) is { HasEnoughTrials: true } costs
            ? [
                NumberText.Count(costs.Trials), pair.IsEfficient((x, y)) ? "efficient" : "beaten by another",
                .. SettingCost.All.Select(cost => textOf(cost, costs)), .. notes?.ValuesAt(0, x, y) ?? [],
            ]
            : null;
        return new CellGrid(
            settings.Version.Label, pair.Map.Map.X.Axis, pair.Map.Map.Y.Axis, fields,
            (x, y) => Values(x, y, (cost, costs) => SettingWords.Text(cost, cost.ValueIn(costs))), SettingWords.TooFew)
        {
            TooltipAt = (x, y) => Values(x, y, SettingWords.Text),
        };
    }

    internal static void OutlineDefaults(ICanvas canvas, KnobPair pair, PlotArea area, bool hasInstead)
    {
        void Outline((int X, int Y) setting, string style)
        {
            // Without its halo, the frame would vanish in a black cell.
            var frame = area.CellBox(setting.X, setting.Y).Grown(-_insetPx);
            canvas.Outline(frame, SettingTheme.Halo);
            canvas.Outline(frame, style);
        }

        if (pair.Defaults is { } defaults)
        {
            Outline(defaults.Setting, SettingTheme.Today);
            if (hasInstead && defaults.Instead is { } instead)
            {
                Outline(instead.Setting, SettingTheme.Nearest);
            }
        }
    }

    internal static void DrawDot(ICanvas canvas, BoxPx cell) => canvas.Rectangle(BoxPx.Around(cell.Middle, _dotPx), SettingTheme.Dot);

    internal static LegendItem OutlineItem(string text, string style) => new(text, 12, (canvas, sample) => canvas.Outline(sample, style));

    /// <summary>A legend item for choices with too few scenarios, if there are any.</summary>
    internal static LegendItem[] TooFew(IEnumerable<KnobPair> pairs) =>
        pairs.Any(pair => pair.Compared.Count < pair.Map.Kinds.X.CellCount * pair.Map.Kinds.Y.CellCount)
            ? [LegendItem.OfArea($"fewer than {SettingCosts.LeastTrials} scenarios", Theme.NoDataStyle)]
            : [];

    /// <summary>Separates the cells, so that equal neighbours do not merge.</summary>
    private static void DrawGaps(ICanvas canvas, PlotArea area)
    {
        foreach (var x in Enumerable.Range(1, area.X.CellCount - 1).Select(x => area.CellBox(x, 0).X))
        {
            canvas.Line([new(x, area.Box.Y), new(x, area.Box.Bottom)], SettingTheme.Gap);
        }

        foreach (var y in Enumerable.Range(1, area.Y.CellCount - 1).Select(y => area.CellBox(0, y).Bottom))
        {
            canvas.Line([new(area.Box.X, y), new(area.Box.Right, y)], SettingTheme.Gap);
        }
    }
}

/// <summary>The choices of two settings, as a figure shows them.</summary>
/// <param name="Version">The version whose settings these are.</param>
/// <param name="Pair">The settings.</param>
/// <param name="Notes">More lines about choices, as for the cells of panel 0; null if none.</param>
internal sealed record SettingsPanel(ProtocolVersion Version, KnobPair Pair, CellNotes? Notes = null);
