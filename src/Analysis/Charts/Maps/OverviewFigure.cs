using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// A row of maps to read at a glance: flat regions, dots of the other outcomes, and the line where the backlog equals the retention.
/// Each region and the line are named once.
/// </summary>
internal sealed class OverviewFigure : Figure
{
    /// <summary>Regions have the third of the four shades, on which the line and the names stand out.</summary>
    internal const int Shade = Theme.ShadeCount - 2;

    private const double _leastWidthPx = 130;
    private const double _gapPx = 24;
    private const double _detailGapPx = 8;
    private const double _detailStepPx = 15;

    private readonly OverviewContent _content;
    private readonly bool _hasTwoLines;

    internal OverviewFigure(OverviewContent content, FigureShape shape)
        : base(content.Name, content.Title, content.Subtitle, shape)
    {
        _content = content;
        var maps = content.Maps;
        var rows = MapPanels.Place([.. maps.Select(map => new MapCaption("", [], 0))], maps[0].Regions.Y, TopPx, WidthPx, IsNarrow);
        var neededPx = Math.Max(
            _leastWidthPx, Math.Max(maps.Max(NamePx) - (_gapPx / 2), DisplayText.WidthPx(maps[0].Regions.X.Label, Theme.TextSizePx)));
        var columns = Math.Max(1, (int)((WidthPx - rows.LeftPx - rows.RightPx + _gapPx) / (neededPx + _gapPx)));

        // Rows of about equal length: three and three rather than five and one.
        var rowCount = (maps.Count + columns - 1) / columns;
        rows = rows with { Columns = (maps.Count + rowCount - 1) / rowCount, GapPx = _gapPx, BelowPx = 48 };
        _hasTwoLines = maps.Any(map =>
            NamePx(map) + _detailGapPx + DisplayText.WidthPx(map.Detail, Theme.DetailSizePx) > rows.PlotWidthPx + (_gapPx / 2));
        var abovePx = 20 + (_hasTwoLines ? _detailStepPx : 0);
        rows = rows with { AbovePx = abovePx, PlotHeightPx = rowCount > 1 ? 160 : 208 - abovePx };

        PlotArea[] areas = [.. maps.Select((map, index) => new PlotArea(rows[index], map.Regions.X, map.Regions.Y))];
        var curves = LinesOver(areas);
        var names = new Lazy<RegionNames[]>(() => NamesOver(areas, curves));
        Show(
            [.. areas.Select((area, index) => PanelOf(area, rows, index, curves[index], names))], rows.BottomPx,
            [[.. Legend(isLineNamed: curves.Any(lines => lines.HasLabels))]]);
    }

    public override string Description =>
        $"{NumberText.Counted(_content.Maps.Count, "map")} of the most frequent outcome, with dots of the others, over "
        + $"{AxisText.Span(_content.Maps[0].Regions.X)} and {AxisText.Span(_content.Maps[0].Regions.Y)}. "
        + $"{string.Join("; ", _content.Maps.Select(map => $"{map.Name}: {map.Detail}"))}.";

    public override string StyleRules(bool isDark) => ".ws .limit{font-style:italic}\n" + string.Concat(Fates.All.Select(fate =>
        $".ws .{AreaStyle(fate)}{{fill:{ColourOf(fate, isDark)}}}\n"
        + $".ws .{DotStyle(fate)}{{fill:none;stroke:{ColourOf(fate, isDark)};stroke-linecap:round}}\n"));

    /// <summary>"Not recovered" is black on a dark background too, because white dots would vanish on yellow.</summary>
    private static string ColourOf(Fate fate, bool isDark) =>
        isDark && fate == Fate.NotRecovered ? Palette.Black(isDark: false) : Theme.ColourOf(fate, Shade, isDark);

    private static string AreaStyle(Fate fate) => FormattableString.Invariant($"area{(int)fate}");

    private static string DotStyle(Fate fate) => FormattableString.Invariant($"dots{(int)fate}");

    private static double NamePx(OverviewMap map) => DisplayText.WidthPx(map.Name, Theme.HeadlineSizePx * DisplayText.BoldFactor);

    /// <summary>The line of each map. The last map with room has the label, because the first ones have the regions' names.</summary>
    private MapCurves[] LinesOver(PlotArea[] areas)
    {
        var curves = new MapCurves[areas.Length];
        var label = _content.LineName ?? "";
        for (var index = areas.Length - 1; index >= 0; index--)
        {
            curves[index] = new MapCurves(_content.Maps[index].Line is { } line ? [line with { Label = label }] : [], areas[index], [], []);
            label = curves[index].HasLabels ? "" : label;
        }

        return curves;
    }

    /// <summary>Names each outcome on the first map with room for it. More names would cover the dots.</summary>
    private RegionNames[] NamesOver(PlotArea[] areas, MapCurves[] curves)
    {
        List<string> left = [.. Fates.All.Select(Fates.Label)];
        var names = new RegionNames[areas.Length];
        foreach (var (index, looks) in _content.Maps.Select(map => map.Regions.Looks).Index())
        {
            names[index] = new RegionNames((x, y) => looks[x, y] is { } fate ? Fates.Label(fate) : null, areas[index], curves[index])
                .Place(left, mostLines: 2);
            left.RemoveAll(name => names[index].Labels.Exists(label => string.Join(' ', label.Lines) == name));
        }

        return names;
    }

    private Panel PanelOf(PlotArea plot, PanelRows rows, int index, MapCurves curves, Lazy<RegionNames[]> names)
    {
        var map = _content.Maps[index];
        static string Title(Maps.Axis axis, double roomPx) =>
            DisplayText.WidthPx(AxisText.Title(axis), Theme.TextSizePx) <= roomPx ? AxisText.Title(axis) : axis.Label;
        return new Panel(plot)
        {
            // Hiding the only version would leave an empty figure.
            Versions = _content.Maps.Count > 1 && _content.Maps.All(other => other.Version == map.Version) ? null : map.Version.Name,
            HasYLabels = rows.BeginsRow(index),
            XTitle = Title(plot.X, plot.Box.Width),
            YTitle = Title(plot.Y, plot.Box.Height + 40),
            YTitlePx = rows.LeftPx - MarginPx - 2,
            Texts = map.Texts,
            Layers = [Heading, Regions, LineAndNames],
        };

        void Heading(ICanvas canvas, PlotArea area)
        {
            var (x, y) = (area.Box.X, area.Box.Y - 7);
            var name = DisplayText.Wrap(map.Name, area.Box.Width + _gapPx, Theme.HeadlineSizePx * DisplayText.BoldFactor, 1);
            canvas.Text(new(x, _hasTwoLines ? y - _detailStepPx : y), string.Concat(name), "headline");
            canvas.Text(new(_hasTwoLines ? x : x + NamePx(map) + _detailGapPx, y), map.Detail, "detail");
        }

        void Regions(ICanvas canvas, PlotArea area)
        {
            string[] styles = [.. Fates.All.Select(AreaStyle)];
            canvas.BeginGroup("cells");
            canvas.Rectangle(area.Box, Theme.NoDataStyle);
            foreach (var (style, blocks) in CellBlock.Of(area, (x, y) => map.Regions.Looks[x, y] is { } fate ? styles[(int)fate] : null))
            {
                canvas.Blocks(area, blocks, style);
            }

            canvas.EndGroup();
            var dots = new MapDots(map.Regions, area.Box);
            foreach (var fate in Fates.All.Where(fate => dots[fate].Count > 0))
            {
                canvas.Dots(area.Box, dots.Columns, dots.Rows, dots[fate], MapDots.Diameter, DotStyle(fate));
            }
        }

        void LineAndNames(ICanvas canvas, PlotArea area)
        {
            curves.DrawLines(canvas);
            curves.DrawLabels(canvas);
            names.Value[index].Draw(canvas);
        }
    }

    private IEnumerable<LegendItem> Legend(bool isLineNamed)
    {
        foreach (var fate in _content.Outcomes)
        {
            yield return LegendItem.OfArea(Fates.Label(fate), AreaStyle(fate));
        }

        if (_content.Maps.Any(map => map.Regions.Looks.Cast<Fate?>().Contains(null)))
        {
            yield return LegendItem.OfArea(RegionWords.NoScenarios, Theme.NoDataStyle);
        }

        if (!isLineNamed && _content.LineName is { } line)
        {
            yield return LegendItem.OfLine(line, Theme.CurveStyle(0));
        }

        if (_content.HasDots)
        {
            yield return LegendItem.Note(MapDots.Legend);
        }
    }
}

/// <summary>The content of overview maps, for the page and a slide. <c>Maps</c> is in row order.</summary>
internal sealed record OverviewContent(string Name, string Title, string Subtitle, IReadOnlyList<OverviewMap> Maps)
{
    /// <summary>The number of maps per version if each has several; otherwise 0.</summary>
    internal int Columns { get; init; }

    /// <summary>Whether the retention varies within each map, so that the line is that of its median.</summary>
    internal bool HidesRetention { get; init; }

    internal string? LineName => Maps.FirstOrDefault(map => map.Line is not null) is not { } map ? null
        : HidesRetention ? "backlog = median retention" : map.Line!.Label;

    /// <summary>The outcomes on the maps, from good to bad.</summary>
    internal IEnumerable<Fate> Outcomes => Maps.SelectMany(map => map.Regions.Outcomes).Distinct().Order();

    internal bool HasDots => Maps.Any(map => map.Regions.Outcomes.Count() > 1);
}

/// <summary>
/// One overview map. <c>Line</c> is where the backlog equals the retention; null if that is off the map or does not apply to the version.
/// </summary>
internal sealed record OverviewMap(ProtocolVersion Version, string Name, double CaughtUp, MapRegions Regions, ReferenceCurve? Line)
{
    /// <summary>The hover texts, if any.</summary>
    internal CellGrid? Texts { get; init; }

    internal string Detail => $"{NumberText.Percent(CaughtUp)} {Fates.Label(Fate.CaughtUp)}";
}
