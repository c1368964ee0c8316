using WalSweep.Analysis.Advice;
using WalSweep.Analysis.ClusterMaps;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Charts;

/// <summary>Draws a <see cref="RightChoice"/> map.</summary>
internal sealed class RightChoiceFigure : Figure
{
    private const double _leastPanelPx = 200, _pageHeightPx = 200, _labelsPx = 58, _ticksPx = 28;

    /// <summary>A little wider than other figures, so that the headings of three maps each fit on one line.</summary>
    private const double _pageWidthPx = 1000;

    /// <summary>The outages over volumes span few decades, and would get crowded, uneven ticks.</summary>
    private const double _sparseTicks = 1.6;

    private static readonly CellField[] _fields =
        [new("centre"), new("takes") { JoinsLine = true }, new("forced replay"), new("forced copy") { JoinsLine = true }];

    private readonly RightChoice _map;
    private readonly RightChoiceText _text;

    /// <summary>The names of edges that only have a number on the maps.</summary>
    private readonly List<string> _numbered = [];

    private RightChoiceFigure(RightChoice map, FigureFrame frame, string title, string subtitle, string note)
        : base(frame.Name, title, subtitle, frame.WidthPx, mostTitleLines: 6)
    {
        (_map, _text) = (map, new(map));
        var size = new MapSize(WidthPx, _leastPanelPx, _pageHeightPx) { LeastLabelsPx = _labelsPx };
        List<Panel> panels = [];
        var bottomPx = TopPx;
        foreach (var row in map.Rows)
        {
            var hasAxisTitle = frame.IsNarrow || row.Plane.IsOverVolumes;
            var across = new ChartAxis(row.Plane.Across.Axis) { Title = hasAxisTitle ? "outage" : "" };
            across = row.Plane.IsOverVolumes ? across with { LabelSpacing = _sparseTicks } : across;
            var up = new ChartAxis(row.Plane.Up.Axis) { Title = TitleUp(row.Plane) };
            var maps = row.Panels.ConvertAll(panel => MapOf(row.Plane, panel));
            var layout = new MapLayout(maps, across, up, hasAxisTitle ? size : size with { AxisPx = _ticksPx }, bottomPx);

            // The legend lists the numbered edges, so their names must be placed now.
            layout.Pictures.ForEach(picture => _ = picture.Value);
            panels.AddRange(layout.Panels);
            bottomPx = layout.BottomPx;
        }

        Show(panels, bottomPx, [map.Kinds.ConvertAll(LegendOf), [.. Notes()]], note);
    }

    public override string Description => string.Join(' ', _map.Rows.Select(Describe));

    internal static RightChoiceFigure OnPage(RightChoice map, FigureShape shape)
    {
        var text = new RightChoiceText(map);
        var frame = shape == FigureShape.Wide ? new(RightChoice.Name, _pageWidthPx) : FigureFrame.OnPage(RightChoice.Name, shape);
        return new(map, frame, text.Title, text.Verdict, $"{text.Cluster} {RightChoiceText.Method}");
    }

    public override string StyleRules(bool isDark) => TracedMap.StyleRules(ClusterLooks.OfChoices, isDark) + TracedMap.MarkRules;

    private static string TitleUp(ChoicePlane plane) => plane.IsOverVolumes
        ? $"volume (writes {plane.TextOf(VolumeParameters.WriteRate)})"
        : $"writes ({plane.TextOf(RecoveryParameters.VolumeBytes)} volume)";

    private static LegendItem LegendOf(int kind)
    {
        var meaning = kind switch
        {
            ChoiceKind.RebuildsTooSoon => ": a replay is faster",
            ChoiceKind.ReplaysTooLong => ": a copy is faster",
            _ => "",
        };
        return LegendItem.OfArea(ClusterLooks.OfChoices[kind].Label + meaning, ClusterLooks.OfChoices[kind].Style);
    }

    private static void DrawLineSample(ICanvas canvas, BoxPx sample)
    {
        PointPx[] line = [new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y)];
        canvas.Line(line, "map-mark-ground");
        canvas.Line(line, "map-mark");
    }

    private static string[] HoverTexts(ChoicePoint point)
    {
        static string Forced(double timeS) => timeS switch
        {
            double.NaN => "unknown",
            double.PositiveInfinity => "fails",
            _ => NumberText.Duration(timeS),
        };
        var own = double.IsFinite(point.OwnS) ? NumberText.Duration(point.OwnS) : "";
        return [ClusterLooks.OfChoices[point.Kind].Label, own, Forced(point.ReplayS), Forced(point.CopyS)];
    }

    private IEnumerable<LegendItem> Notes()
    {
        if (_map.Panels.Any(panel => panel.BreakEven.Count > 0))
        {
            yield return new($"break-even: missed WAL = {RecommendedChanges.Formula}", LegendItem.LineWidthPx, DrawLineSample);
        }

        foreach (var (index, name) in _numbered.Index())
        {
            yield return LegendItem.Note($"{TracedMap.NumberOf(index)} {name}");
        }

        if (_map.Rows.Exists(row => row.Plane.Across.Axis.Max > _map.LongestSweptOutageS))
        {
            yield return LegendItem.Note($"The config's longest outage is {NumberText.Duration(_map.LongestSweptOutageS)}.");
        }
    }

    private HeadedMap MapOf(ChoicePlane plane, ChoicePanel panel)
    {
        // Over write rates the line cuts off a corner, which needs the room for its own name.
        var namedLines = plane.IsOverVolumes ? panel.BreakEven : [];
        List<EdgeName> names =
        [
            .. panel.FullDevice.Select(edge => new EdgeName("WAL device full", edge) { PrefersArrow = true }),
            .. namedLines.Select(line => new EdgeName("break-even", line)),
        ];
        var lines = panel.BreakEven.ConvertAll(line => line.ToArray());
        var heading = _text.HeadingOf(plane, panel);
        var (across, up) = (plane.Across.Axis.CutEvenly(ChoicePlane.Columns), plane.Up.Axis.CutEvenly(ChoicePlane.Rows));
        string[] TextsAt(int column, int row) => HoverTexts(panel.Centres[(row * ChoicePlane.Columns) + column]);
        return new(heading, area => new TracedMap(panel.Outlines, ClusterLooks.OfChoices, names, area.Box, _numbered, lines).Picture)
        {
            Texts = new(string.Join(' ', heading), across, up, _fields, TextsAt, NothingToTell: ""),
        };
    }

    private string Describe(ChoiceMaps row)
    {
        string Regions(ChoicePanel panel)
        {
            var kinds = panel.Outlines.Regions.Select(region => region.Kind).Distinct().Order();
            return $"{_map.VersionOf(panel).Label}: {DisplayText.Listed(kinds.Select(kind => ClusterLooks.OfChoices[kind].Label))}.";
        }

        var axes = $"{AxisText.Span(row.Plane.Across.Axis)} and {AxisText.Span(row.Plane.Up.Axis)}";
        return $"Maps over {axes}. {string.Join(' ', row.Panels.Select(Regions))}";
    }
}
