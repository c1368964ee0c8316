using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>Panels of outcomes over the same two quantities.</summary>
internal sealed record RegionMap(List<RegionPanel> Panels, Func<RegionPanel, CellGrid> HoverTexts)
{
    /// <summary>Above 1, the first rows each show one version at this many retentions.</summary>
    internal int RetentionsInRow { get; init; } = 1;

    /// <summary>Whether all panels have the same single colour.</summary>
    internal bool IsBlank => RegionText.IsOneOutcome(Panels.ConvertAll(panel => panel.Cells.Inside));
}

/// <summary>Draws a <see cref="RegionMap"/>, with the formula's line on each panel that has one.</summary>
internal sealed class RegionMapFigure : Figure
{
    private const string _formula = "formula-line", _timer = "formula-line timer-line", _lineGround = "formula-ground";
    private const double _headingPx = 26, _ticksPx = 18, _axisPx = 46;

    private readonly RegionMap _map;

    internal RegionMapFigure(RegionMap map, RegionText text, FigureFrame frame)
        : base(frame.Name, text.Title, text.Summary, frame.WidthPx, mostSubtitleLines: 8)
    {
        _map = map;
        var columns = frame.IsNarrow ? 1 : ColumnsOf(map);
        var rows = (map.Panels.Count + columns - 1) / columns;
        List<LegendItem> legend = [.. LegendItems()];
        var roomPx = frame.HeightPx - TopPx - _axisPx - new Legend([legend], InnerPx).HeightPx;

        // On the page, the reader can hide the last row, so each row needs its own ticks.
        var isOnPage = frame.HeightPx is null;
        var forTitlePx = Math.Ceiling(DisplayText.WidthPx(map.Panels[0].Cells.Y.Label, Theme.DetailSizePx)) - _headingPx;
        var place = new PanelRows(map.Panels.Count, columns, TopPx - 10, WidthPx)
        {
            LeftPx = 92,
            GapPx = 26,
            AbovePx = _headingPx,
            BelowPx = isOnPage ? _ticksPx : 0,
            PlotHeightPx = (roomPx / rows) - _headingPx ?? Math.Max(Math.Clamp(300 / rows, 110, 200), forTitlePx),
        };
        var lastRow = map.Panels.Count - columns;
        var panels = map.Panels.Select((panel, index) => PanelIn(place[index], panel) with
        {
            HasXLabels = isOnPage || index >= lastRow,
            XTitle = index >= lastRow ? panel.Cells.X.Label : "",
            HasYLabels = place.BeginsRow(index),
        });
        Show(panels, place.BottomPx + _axisPx - place.BelowPx, [legend], text.Footer);
    }

    public override string Description =>
        $"Maps over {AxisText.Span(_map.Panels[0].Cells.X)} and {AxisText.Span(_map.Panels[0].Cells.Y)}. "
        + string.Join(' ', _map.Panels.Select(panel => $"{Heading(panel)}: {Share(panel)}."));

    public override string StyleRules(bool isDark) => TracedMap.StyleRules(RegionPicture.Looks, isDark) + $$"""
        .ws .{{_formula}}{fill:none;stroke:{{Palette.Ink(isDark: false)}};stroke-width:1.4px}
        .ws .timer-line{stroke-dasharray:5 3}
        .ws .{{_lineGround}}{fill:none;stroke:{{Palette.Ground(isDark: false)}};stroke-width:2.4px}

        """;

    /// <summary>With a single retention, the versions stand side by side.</summary>
    private static int ColumnsOf(RegionMap map) => (map.RetentionsInRow, map.Panels.Count) switch
    {
        ( > 1, _) => map.RetentionsInRow,
        (_, 4) => 2,
        _ => Math.Min(3, map.Panels.Count),
    };

    private static LegendItem LineItem(string text, string style) => new(text, 22, (canvas, sample) =>
    {
        PointPx[] line = [new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y)];
        canvas.Line(line, _lineGround);
        canvas.Line(line, style);
    });

    /// <summary>A line has a gap where its outage is not finite.</summary>
    private static List<MapLine> Clipped(PlotArea area, Func<double, double> outageSAt, string style)
    {
        const int Segments = 96;
        static double FiniteOrGap(double outageS) => double.IsFinite(outageS) ? outageS : double.NaN;
        var points = area.Y.CurveValues(Segments).Select(rate => (FiniteOrGap(outageSAt(rate.Value)), rate.DrawnAt));
        return area.Clip([.. points]).ConvertAll(part => new MapLine([.. Polyline.Simplified([.. part], 0.1)], style, _lineGround));
    }

    private static List<MapLine> FormulaLine(PlotArea area, FormulaEdge? edge) =>
        edge is null ? [] : Clipped(area, edge.OutageSAt, _formula);

    private static List<MapLine> TimerLine(PlotArea area, RegionPanel panel) =>
        panel is { Edge: { } edge, Timer: not null } ? Clipped(area, edge.TimedOutageSAt, _timer) : [];

    /// <summary>The name goes to the right of the line's foot, if there is room.</summary>
    private static void NameTimer(MapLabels labels, MapLine line, WalTimer timer, BoxPx box)
    {
        const double GapPx = 5, AbovePx = 12.5;
        var name = new MapLabel(PanelText.Of(timer), default, new(1, 0), RegionPicture.Rebuilt, IsOfEdge: true);
        var foot = line.Points[0];
        name = name with { Middle = new(foot.X + GapPx + (name.WidthPx / 2), foot.Y - AbovePx) };
        var isExact = timer.IsFixed && foot.X == line.Points[^1].X;
        labels.Add(isExact && name.Middle.X < box.Right && labels.IsFree([name]) ? [name] : null);
    }

    private string Heading(RegionPanel panel, bool isShort = false)
    {
        var mixesRetentions = panel.Retention is null && _map.RetentionsInRow > 1 && VersionRegions.UsesSweptRetention(panel.Version);
        return mixesRetentions ? $"{panel.Version.Label}, all retentions" : PanelText.Heading(panel, isShort);
    }

    private static string Percent(RegionPanel panel) => NumberText.Percent(panel.Cells.All.ShareOf(OutcomeKind.CaughtUp));

    private static string Share(RegionPanel panel) => $"{Percent(panel)} catch up";

    private void DrawHeading(ICanvas canvas, BoxPx box, RegionPanel panel)
    {
        const double BoldPx = Theme.DetailSizePx * DisplayText.BoldFactor, GapPx = 14;
        double RoomPx(string beside) => box.Width - GapPx - DisplayText.WidthPx(beside, Theme.NoteSizePx);
        bool Fits(string text, string beside) => DisplayText.WidthPx(text, BoldPx) <= RoomPx(beside);

        // Without room, the word "retention" goes first, then "catch up", and last the end of the heading.
        var heading = Heading(panel, isShort: !Fits(Heading(panel), Share(panel)));
        var share = Fits(heading, Share(panel)) ? Share(panel) : Percent(panel);
        canvas.Text(new(box.X, box.Y - 6), DisplayText.Wrap(DisplayText.Clean(heading), RoomPx(share), BoldPx, maxLines: 1)[0], "strong");
        canvas.Text(new(box.Right, box.Y - 6), share, "note", Anchor.End);
    }

    private static MapPicture PictureIn(PlotArea area, RegionPanel panel)
    {
        var picture = new RegionPicture(panel.Cells, area.Box, OutcomeKind.CaughtUp);
        var timers = TimerLine(area, panel);
        List<MapLine> lines = [.. FormulaLine(area, panel.Edge), .. timers];
        var labels = new MapLabels(area.Box);
        lines.ForEach(line => labels.Avoid(line.Points));
        picture.NameRegions(labels);
        timers.ForEach(line => NameTimer(labels, line, panel.Timer!, area.Box));
        return new()
        {
            Cells = (x, y) => picture.KindAt(x, y) is { } kind ? RegionPicture.Looks[kind].Style : null,
            Stranded = picture.Stranded()
                .FindAll(square => !labels.Placed.Exists(name => MapLabels.Covers(name, Polyline.BoxAround(square)))),
            Lines = lines,
            Labels = labels.Placed.ConvertAll(label => label.On(RegionPicture.Looks)),
        };
    }

    private Panel PanelIn(BoxPx box, RegionPanel panel) => new(new PlotArea(box, panel.Cells.X, panel.Cells.Y))
    {
        Layers = [(canvas, _) => DrawHeading(canvas, box, panel), (canvas, area) => PictureIn(area, panel).Draw(canvas, area)],
        Versions = panel.Version.Name,
        YTitle = panel.Cells.Y.Label,
        YTitlePx = 68,
        Texts = _map.HoverTexts(panel),
    };

    private IEnumerable<LegendItem> LegendItems()
    {
        var pictures = _map.Panels.ConvertAll(panel => new RegionPicture(panel.Cells, new(0, 0, 1, 1), OutcomeKind.CaughtUp));
        foreach (var look in pictures[0].Legend)
        {
            yield return LegendItem.OfArea(look.Label, look.Style);
        }

        if (pictures.Exists(picture => picture.Stranded().Count > 0))
        {
            yield return pictures[0].StrandedLegend;
        }

        if (pictures.Exists(picture => picture.Area.Cells.Any(at => picture.KindAt(at.X, at.Y) is null)))
        {
            yield return LegendItem.OfArea(RegionWords.NoScenarios, Theme.NoDataStyle);
        }

        var area = pictures[0].Area;
        if (_map.Panels.Exists(panel => FormulaLine(area, panel.Edge).Count > 0))
        {
            yield return LineItem("outage × write rate = retention", _formula);
        }

        // A timer that lies off the axis has no line, but it still decides the colours.
        foreach (var sameTimer in _map.Panels.Where(panel => panel.Timer is not null).GroupBy(panel => panel.Timer!.MedianS))
        {
            var text = PanelText.OnTimer(sameTimer.First());
            var hasLine = sameTimer.Any(panel => TimerLine(area, panel).Count > 0);
            yield return hasLine ? LineItem(text, _timer) : LegendItem.Note(text);
        }
    }
}
