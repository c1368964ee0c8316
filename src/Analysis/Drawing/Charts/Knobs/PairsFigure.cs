using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A small map for each pair of settings, to show where the defaults are beaten. Colour is the share that catches up, and a solid square
/// the share that does not recover. A hollow square marks an efficient choice, and a frame marks the defaults.
/// </summary>
internal sealed class PairsFigure : Figure
{
    private readonly PairsFigureContent _content;

    /// <summary>Lays the figure out.</summary>
    public PairsFigure(PairsFigureContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        _content = content;
        KnobPair[] pairs = [.. content.Panels.Select(panel => panel.Pair)];
        var shades = new CaughtUpShades(pairs);
        var rows = new PanelRows(content.Panels.Count, IsNarrow ? 2 : 3, TopPx, WidthPx)
        {
            LeftPx = 74,
            GapPx = 90,
            AbovePx = 24,
            PlotHeightPx = IsNarrow ? 128 : 168,
        };
        string[] colours = [.. Enumerable.Range(0, CaughtUpShades.Count).Select(CaughtUpShades.StyleOf)];
        Show(
            [.. content.Panels.Select((panel, index) => PanelOf(panel, rows[index], shades))],
            rows.BottomPx,
            [
                [
                    LegendItem.OfAreas($"{NumberText.Percent(shades.Least)} to {NumberText.Percent(shades.Most)} caught up", colours, 80),
                    .. StrandedSquare.Legend(pairs.SelectMany(pair => pair.Compared.Select(pair.At)).Select(StrandedShare)),
                    new("efficient: no other choice is shown to beat it", 12, SettingsMap.DrawDot),
                    SettingsMap.OutlineItem(SettingWords.Defaults, SettingTheme.Today), .. SettingsMap.TooFew(pairs),
                ],
            ],
            SettingWords.Efficiency);
    }

    /// <inheritdoc/>
    public override string Description => $"Two settings in each map. "
        + $"{string.Join("; ", _content.Panels.Select(panel => $"{SettingWords.Names(panel.Pair)}: {HeadingOf(panel.Pair)}"))}.";

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => SettingTheme.Rules(isDark);

    private static string HeadingOf(KnobPair pair) =>
        pair.Compared.Count == 0 ? SettingWords.TooFew
            : pair.Defaults is { } defaults ? $"{SettingWords.Defaults} {SettingWords.StandingOf(defaults)}"
            : $"{SettingWords.Defaults} not tried";

    private static double StrandedShare(SettingCosts costs) => costs.HasEnoughTrials ? (double)costs.NotRecovered / costs.Trials : 0;

    private static Panel PanelOf(SettingsPanel settings, BoxPx box, CaughtUpShades shades)
    {
        var pair = settings.Pair;
        var panel = SettingsMap.Of(settings, box, setting => CaughtUpShades.StyleOf(shades.ShadeOf(pair.At(setting))), (canvas, area) =>
        {
            StrandedSquare.Draw(canvas, StrandedSquare.In(area, (x, y) => StrandedShare(pair.At((x, y)))));
            foreach (var (x, y) in pair.Efficient)
            {
                SettingsMap.DrawDot(canvas, area.CellBox(x, y));
            }

            SettingsMap.OutlineDefaults(canvas, pair, area, hasInstead: false);
        });
        return panel with { Heading = HeadingOf(pair), XTitle = panel.Area.X.Label, YTitle = panel.Area.Y.Label, YTitlePx = 58 };
    }
}

/// <summary>The content of a figure of pairs of settings. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">Heading.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Panels">One for each pair of settings, all of one version; at least one.</param>
internal sealed record PairsFigureContent(string Name, string Title, string Subtitle, IReadOnlyList<SettingsPanel> Panels);
