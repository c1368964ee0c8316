using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Why;

/// <summary>A bar for the total effect of each factor, with its interval.</summary>
internal static class EffectFigure
{
    private const int _mostBars = 12;

    internal static Figure Of(string question, IEnumerable<Effect> effects)
    {
        List<Effect> shown = [.. effects.Take(_mostBars)];
        var share = new Axis("effect", "share of the variance that involves this factor", AxisUnit.None, AxisScale.Linear, 0, 1, 1);
        var factors = ChartAxis.OfNames("", shown.Select(effect => effect.Name).Reverse());
        var bars = new BarPicture(new(new(share), factors), RowPx: 28, [.. shown.Select(BarOf)])
        {
            Thickness = 0.6,
            Description = string.Join(", ", shown.Select(effect => $"{effect.Name} {NumberText.Percent(effect.Total)}")),
        };
        return new("effects", $"What decides whether {question}", bars)
        {
            Subtitle = "Total effects, with 95 % intervals. They overlap where factors act together.",
        };
    }

    private static Bar BarOf(Effect effect, int row) => new(row, 0, effect.Total, VersionTheme.FillOf(2))
    { Band = effect.Interval, Tooltip = $"{effect.Name}: {effect.Interval.Percents()}" };
}
