using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Why;

namespace WalSweep.Analysis.Charts;

/// <summary>A bar for the total effect of each factor, with its interval.</summary>
internal sealed class EffectFigure : Figure
{
    private const int _mostBars = 12;
    private const double _barPx = 28;
    private const double _namesPx = 200;

    private readonly List<Effect> _effects;

    internal EffectFigure(string question, IEnumerable<Effect> effects)
        : base("effects", $"What decides whether {question}",
            "Total effects, with 95 % intervals. They overlap where factors act together.", FigureShape.Wide)
    {
        _effects = [.. effects.Take(_mostBars)];
        var box = new BoxPx(MarginPx + _namesPx, TopPx + 10, InnerPx - _namesPx - MarginPx, _barPx * _effects.Count);
        var share = new Axis("effect", "share of the variance that involves this factor", AxisUnit.None, AxisScale.Linear, 0, 1, 1);
        var factors = ChartAxis.OfNames("", _effects.Select(effect => effect.Name).Reverse());
        var chart = new Chart(new(share), factors, []) { Bars = [.. _effects.Select(BarOf)], HasGrid = false };
        Show([chart.PanelIn(box)], box.Bottom + 52, []);
    }

    public override string Description => string.Join(", ", _effects.Select(effect => $"{effect.Name} {NumberText.Percent(effect.Total)}"));

    public override string StyleRules(bool isDark) => VersionTheme.Rules(isDark);

    private static Bar BarOf(Effect effect, int row) => new(row, 0, effect.Total, VersionTheme.FillOf(2))
    { Thickness = 0.6, Band = effect.Interval, Tooltip = $"{effect.Name}: {NumberText.Percents(effect.Interval)}" };
}
