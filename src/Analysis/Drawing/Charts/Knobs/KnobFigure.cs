using WalSweep.Analysis.Knobs;

namespace WalSweep.Analysis.Charts;

/// <summary>What each setting costs: bars for listed values, and curves for ranges.</summary>
internal sealed class KnobFigure : Figure
{
    private readonly bool _hasBars;
    private readonly KnobFigureContent _content;

    /// <summary>Lays the figure out.</summary>
    public KnobFigure(KnobFigureContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        _content = content;
        var average = content.Knobs.Count > 1 ? " Each line averages over all values of the other settings." : "";
        if (content.Knobs.All(knob => knob.Knob.Axis.HasListedValues) && TableOf(content) is { Rows.Count: > 0 } table)
        {
            var bars = new EstimateChart(table, InnerPx);
            _hasBars = true;
            Show([canvas => bars.Draw(canvas, TopPx)], TopPx + bars.HeightPx, [], $"Each value has scenarios of its own.{average}");
            return;
        }

        var curves = new KnobCurves(content, TopPx, WidthPx, mostColumns: IsNarrow ? 2 : 5);
        Show(curves.Panels, curves.BottomPx, [curves.Legend], $"Shaded: 95 % interval.{average}");
    }

    /// <summary>What changes from the lowest to the highest value of each setting.</summary>
    public override string Description =>
        $"Costs under {_content.Versions[_content.Main].Label}, from the lowest to the highest value of each setting. "
        + $"{string.Join("; ", _content.Knobs.Select(knob => $"{knob.Knob.Axis.Label}: {ChangeOf(knob.Costs[_content.Main])}"))}.";

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => _hasBars ? EstimateChart.StyleRules(isDark) : SettingTheme.Rules(isDark);

    private static string ChangeOf(IReadOnlyList<SettingCosts> costs)
    {
        SettingCosts[] known = [.. costs.Where(setting => setting.HasEnoughTrials)];
        return known.Length < 2 ? SettingWords.TooFew
            : string.Join(
                ", ",
                new[] { SettingCost.NotCaughtUp, SettingCost.Recovery }.Select(cost =>
                    $"{cost.Label} {SettingWords.Text(cost, cost.ValueIn(known[0]))} "
                    + $"to {SettingWords.Text(cost, cost.ValueIn(known[^1]))}"));
    }

    private static EstimateTable TableOf(KnobFigureContent content)
    {
        var columns = SettingValue.Keys(content.Knobs);
        columns.Add(SettingValue.CostColumns<SettingValue>(SettingCost.All, row => row.Costs.HasEnoughTrials ? row.Costs : null));
        var values = SettingValue.All(content.Knobs, content.Versions).Where(row => row.Costs.Trials > 0);
        return columns.Of(values, row => row.Version).Showing((_, cells) => cells.Exists(cell => cell.Value > 0));
    }
}

/// <summary>The content of a figure of settings. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">Heading.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Versions">The versions, in the order of the costs.</param>
/// <param name="Main">The index of the version whose settings these are. Its lines are the strongest.</param>
/// <param name="Knobs">The settings, at least one.</param>
internal sealed record KnobFigureContent(
    string Name, string Title, string Subtitle, IReadOnlyList<ProtocolVersion> Versions, int Main, IReadOnlyList<KnobSettings> Knobs);
