using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>All choices of two settings: a map of which are efficient, and scatter plots of each other cost against pinned WAL.</summary>
internal sealed class FrontierFigure : Figure
{
    private const double _efficientPx = 9;
    private const double _beatenPx = 5;
    private const double _markPx = 15;
    private const double _labelHeightPx = 13;
    private static readonly SettingCost[] _costs = [SettingCost.Needless, SettingCost.Aborted, SettingCost.Recovery];
    private readonly SettingsPanel _settings;
    private readonly KnobPair _pair;
    private readonly Func<int, int, string> _tooltipAt;

    /// <summary>Lays the figure out.</summary>
    public FrontierFigure(FrontierFigureContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        (_settings, _pair, _tooltipAt) = (content.Panel, content.Panel.Pair, SettingsMap.Texts(content.Panel).Tooltips());

        // A map of one setting would be a single bar, so its points carry their own numbers instead.
        var maps = HasMap ? 1 : 0;
        var rows = new PanelRows(maps + _costs.Length, IsNarrow ? 1 : HasMap ? 2 : 3, TopPx, WidthPx) { LeftPx = 68, GapPx = 84 };
        Panel Map() => SettingsMap.Of(
            _settings, rows[0], setting => _pair.IsEfficient(setting) ? SettingTheme.Efficient : SettingTheme.Beaten,
            (canvas, area) => SettingsMap.OutlineDefaults(canvas, _pair, area, hasInstead: true));
        Show(
            [.. HasMap ? [Map()] : Array.Empty<Panel>(), .. _costs.Select((cost, index) => ChartOf(cost).PanelIn(rows[maps + index]))],
            rows.BottomPx + 10,
            [
                [
                    LegendItem.OfArea("efficient: no other choice is shown to beat it", SettingTheme.Efficient),
                    LegendItem.OfArea("beaten", SettingTheme.Beaten),
                    LegendItem.OfLine("best in the two costs of a panel", SettingTheme.Edge), .. SettingsMap.TooFew([_pair]),
                ],
                [SettingsMap.OutlineItem(SettingWords.DefaultsOf(_pair), SettingTheme.Today)],
                SettingWords.InsteadOf(_pair) is { } instead ? [SettingsMap.OutlineItem(instead, SettingTheme.Nearest)] : [],
            ],
            $"Better is to the lower left. {SettingWords.Efficiency}");
    }

    /// <inheritdoc/>
    public override string Description
    {
        get
        {
            var standing = _pair.Defaults is { } defaults ? SettingWords.StandingOf(defaults) : SettingWords.DefaultsNotThere;
            var instead = SettingWords.InsteadOf(_pair) is { } nearest ? $" {DisplayText.Capital(nearest)}." : "";
            return $"{_pair.Efficient.Count} of {_pair.Compared.Count} choices are efficient. "
                + $"{DisplayText.Capital(SettingWords.DefaultsOf(_pair))}, {standing}.{instead}";
        }
    }

    private bool HasMap => _pair.Knobs.Count > 1;

    /// <inheritdoc/>
    public override string StyleRules(bool isDark) => SettingTheme.Rules(isDark);

    private Chart ChartOf(SettingCost cost)
    {
        // Missing and infinite values cannot be drawn.
        List<(int X, int Y)> drawn = [.. _pair.Compared.Where(setting => double.IsFinite(cost.ValueIn(_pair.At(setting))))];
        if (CostAxes.OfPoints(SettingCost.Pinned, drawn.Select(_pair.At)) is not { } x
            || CostAxes.OfPoints(cost, drawn.Select(_pair.At)) is not { } y)
        {
            var nothing = CostAxes.Labelled(cost, null);
            var why = _pair.Compared.Count == 0 ? SettingWords.TooFew : "no setting has a value to draw";
            return new(nothing, nothing with { Title = cost.Label }, [])
            { InFront = [(canvas, area) => canvas.Text(area.Box.Middle, why, "note", Anchor.Middle)] };
        }

        return new(new(x), CostAxes.Labelled(cost, y), []) { InFront = [(canvas, area) => DrawSettings(canvas, area, cost, drawn)] };
    }

    private void DrawSettings(ICanvas canvas, PlotArea area, SettingCost cost, List<(int X, int Y)> drawn)
    {
        PointPx At((int X, int Y) setting) =>
            new(area.XOf(SettingCost.Pinned.ValueIn(_pair.At(setting))), area.YOf(cost.ValueIn(_pair.At(setting))));
        var edge = EdgeThrough(_pair.EdgeIn(cost).Where(drawn.Contains).ToList().ConvertAll(At), area.Box);
        canvas.Line([.. edge], SettingTheme.Edge);

        // Efficient choices are drawn on top. In a page the map's hover texts have all costs, so a point only names its choice.
        var beaten = drawn.FindAll(setting => !_pair.IsEfficient(setting));
        List<(int X, int Y)> bottomFirst = [.. beaten, .. drawn.FindAll(_pair.IsEfficient)];
        foreach (var setting in bottomFirst)
        {
            var (style, size) = _pair.IsEfficient(setting) ? (SettingTheme.Efficient, _efficientPx) : (SettingTheme.Beaten, _beatenPx);
            canvas.Rectangle(BoxPx.Around(At(setting), size), style,
                canvas.TellsOfGrids && HasMap ? SettingWords.Setting(_pair, setting) : _tooltipAt(setting.X, setting.Y));
        }

        if (_pair.Defaults is { } defaults && drawn.Contains(defaults.Setting))
        {
            var today = At(defaults.Setting);
            PointPx? instead = defaults.Instead is { Setting: var other } && drawn.Contains(other) ? At(other) : null;
            if (instead is { } nearest)
            {
                // If the marks overlap, the outer one surrounds both.
                canvas.Outline(BoxPx.Around(nearest, Polyline.Distance(nearest, today) < 5 ? _markPx + 8 : _markPx), SettingTheme.Nearest);
            }

            canvas.Outline(BoxPx.Around(today, _markPx), SettingTheme.Today);
            var taken = drawn.ConvertAll(setting => BoxPx.Around(At(setting), _efficientPx));
            foreach (var (from, to) in Polyline.PiecesOf(edge))
            {
                taken.Add(BoxPx.Spanned(from, to, 1));
            }

            DrawLabel(canvas, today, instead, taken, area.Box);
        }
    }

    /// <summary>A step line: between two choices, less pinned WAL never lowers the other cost.</summary>
    private static List<PointPx> EdgeThrough(List<PointPx> settings, BoxPx box)
    {
        List<PointPx> edge = [new(settings[0].X, box.Y), settings[0]];
        foreach (var (from, to) in Polyline.PiecesOf(settings))
        {
            edge.Add(to with { Y = from.Y });
            edge.Add(to);
        }

        edge.Add(new(box.Right, settings[^1].Y));
        return edge;
    }

    /// <summary>
    /// Places the label of the defaults near their mark, where it covers least. Being nearer to the other mark counts as three
    /// overlaps.
    /// </summary>
    private static void DrawLabel(ICanvas canvas, PointPx today, PointPx? instead, List<BoxPx> taken, BoxPx plot)
    {
        var widthPx = DisplayText.WidthPx(SettingWords.Defaults, Theme.LabelSizePx * DisplayText.BoldFactor);
        const double ReachPx = (_markPx / 2) + 5;
        const int MostSteps = 5;
        int OverlapsOf(BoxPx place)
        {
            var isMistaken = instead is { } other && Polyline.Distance(place.Middle, other) < Polyline.Distance(place.Middle, today);
            var isCovering = instead is { } mark && place.Overlaps(BoxPx.Around(mark, _markPx));
            return taken.FindAll(place.Overlaps).Count + (isMistaken ? 3 : 0) + (isCovering ? 1 : 0);
        }

        double[] lefts = [today.X + ReachPx, today.X - ReachPx - widthPx, today.X - (widthPx / 2)];
        List<Candidate> candidates = [];
        for (var step = -MostSteps; step <= MostSteps; step++)
        {
            foreach (var left in lefts)
            {
                var place = new BoxPx(left, today.Y + ((step - 0.5) * _labelHeightPx), widthPx, _labelHeightPx);
                if (!place.Overlaps(BoxPx.Around(today, _markPx)) && plot.Contains(place, 2))
                {
                    candidates.Add(new(place, OverlapsOf(place), Math.Abs(step)));
                }
            }
        }

        if (candidates.OrderBy(candidate => candidate.Overlaps).ThenBy(candidate => candidate.Steps).FirstOrDefault() is { } best)
        {
            canvas.Text(new PointPx(best.Place.X, best.Place.Bottom - 3), SettingWords.Defaults, "curvelabel");
        }
    }

    /// <summary>A place for the label, with how much it covers and how many lines it is from its mark.</summary>
    private sealed record Candidate(BoxPx Place, int Overlaps, int Steps);
}

/// <summary>The content of a figure of efficient choices. Title and subtitle may be any text.</summary>
/// <param name="Name">Names the file: lower-case letters, digits, hyphens.</param>
/// <param name="Title">Heading.</param>
/// <param name="Subtitle">The origin of the data: sweep, scenarios, seed, config.</param>
/// <param name="Panel">The settings.</param>
internal sealed record FrontierFigureContent(string Name, string Title, string Subtitle, SettingsPanel Panel);
