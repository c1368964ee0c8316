using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Regions;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Where catch-up ends: a row of panels for each version, with the formula's line on each.</summary>
internal sealed class RegionMapFigure : Figure
{
    private const string _stranded = "stranded", _formula = "formula-line", _timer = "formula-line timer-line";

    /// <summary>The colour goes from rebuilt to caught up in this many steps.</summary>
    private const int _steps = 8;

    private const double _headingPx = 26, _ticksPx = 18, _axisPx = 46;

    private static readonly string[] _blendStyles =
        [.. Enumerable.Range(0, _steps + 1).Select(step => FormattableString.Invariant($"blend{step}"))];

    private readonly RegionMap _map;
    private readonly string _folder;

    /// <summary><paramref name="folder"/> is the results folder, for the command that replays a cell's scenario.</summary>
    internal RegionMapFigure(RegionMap map, RegionText text, string folder, FigureFrame frame)
        : base(frame.Name, text.Title, text.Summary, frame.WidthPx, mostSubtitleLines: 8)
    {
        (_map, _folder) = (map, folder);
        var columns = frame.IsNarrow ? 1 : ColumnsOf(map);
        var rows = (map.Panels.Count + columns - 1) / columns;
        List<LegendItem> legend = [.. LegendItems()];
        var roomPx = frame.HeightPx - TopPx - _axisPx - new Legend([legend], InnerPx).HeightPx;

        // On the page, the reader can hide the last row, so each row needs its own ticks.
        var isOnPage = frame.HeightPx is null;
        var place = new PanelRows(map.Panels.Count, columns, TopPx - 10, WidthPx)
        {
            LeftPx = 92,
            GapPx = 26,
            AbovePx = _headingPx,
            BelowPx = isOnPage ? _ticksPx : 0,
            PlotHeightPx = (roomPx / rows) - _headingPx ?? Math.Clamp(300 / rows, 110, 200),
        };
        var lastRow = map.Panels.Count - columns;
        var panels = map.Panels.Select((panel, index) => PanelIn(place[index], panel) with
        {
            HasXLabels = isOnPage || index >= lastRow,
            XTitle = index >= lastRow ? "outage" : "",
            HasYLabels = place.BeginsRow(index),
        });
        Show(panels, place.BottomPx + _axisPx - place.BelowPx, [legend], text.Footer);
    }

    public override string Description =>
        $"Maps over {AxisText.Span(_map.X)} and {AxisText.Span(_map.Y)}. "
        + string.Join(' ', _map.Panels.Select(panel => $"{Heading(panel)}: {Share(panel)}."));

    public override string StyleRules(bool isDark)
    {
        var ink = Palette.Ink(isDark: false);
        var blends = Enumerable.Range(0, _steps + 1).Select(step => $".ws .{BlendStyle(step)}{{fill:{Blend(step)}}}\n");
        return string.Concat(blends) + $$"""
            .ws .{{_stranded}}{fill:{{OutcomeColours.NotRecovered(isDark)}};stroke:{{ink}};stroke-width:{{(isDark ? "0.5" : "0")}}px}
            .ws .formula-line{fill:none;stroke:{{ink}};stroke-width:1.6px}
            .ws .timer-line{stroke-dasharray:5 3}
            .ws .formula-ground{fill:none;stroke:{{Palette.Ground(isDark: false)}};stroke-width:3px}

            """;
    }

    /// <summary>With a single retention, the versions stand side by side.</summary>
    private static int ColumnsOf(RegionMap map) => (map.RetentionCount, map.Panels.Count) switch
    {
        ( > 1, _) => map.RetentionCount,
        (_, 4) => 2,
        _ => Math.Min(3, map.Panels.Count),
    };

    private static string BlendStyle(int step) => _blendStyles[step];

    private static string Blend(int step) => Theme.Blend(OutcomeColours.CaughtUp, 100 * step / _steps, OutcomeColours.Rebuilt);

    private static string? StyleOf(RegionCell? cell) => cell?.Outcomes switch
    {
        null => null,
        { CaughtUp: 0 } => BlendStyle(0),
        var (caughtUp, rebuilt, _) => BlendStyle((int)Math.Round((double)_steps * caughtUp / (caughtUp + rebuilt))),
    };

    private static string Retention(RegionPanel panel) => (panel.HasOneRetention ? "" : "about ") + NumberText.Bytes(panel.RetentionBytes)
        + (panel.RetentionBytes < panel.SweptRetentionBytes ? " (device)" : "");

    private static string Heading(RegionPanel panel) => $"{panel.Version.Label}, retention {Retention(panel)}";

    private static string Share(RegionPanel panel) => $"{NumberText.Percent(panel.Outcomes.CaughtUpShare)} catch up";

    private static void DrawHeading(ICanvas canvas, BoxPx box, RegionPanel panel)
    {
        const double BoldPx = Theme.DetailSizePx * DisplayText.BoldFactor, GapPx = 14;
        double RoomPx(string beside) => box.Width - GapPx - DisplayText.WidthPx(beside, Theme.NoteSizePx);
        bool Fits(string text, string beside) => DisplayText.WidthPx(text, BoldPx) <= RoomPx(beside);

        // Without room, the word "retention" goes first, then "catch up", and last the end of the heading.
        var heading = Fits(Heading(panel), Share(panel)) ? Heading(panel) : $"{panel.Version.Label}, {Retention(panel)}";
        var share = Fits(heading, Share(panel)) ? Share(panel) : NumberText.Percent(panel.Outcomes.CaughtUpShare);
        canvas.Text(new(box.X, box.Y - 6), DisplayText.Wrap(DisplayText.Clean(heading), RoomPx(share), BoldPx, maxLines: 1)[0], "strong");
        canvas.Text(new(box.Right, box.Y - 6), share, "note", Anchor.End);
    }

    private static void DrawCells(ICanvas canvas, PlotArea area, RegionPanel panel)
    {
        canvas.BeginGroup("cells");
        foreach (var (style, blocks) in CellBlock.Of(area, (x, y) => StyleOf(panel[x, y])))
        {
            canvas.Blocks(area, blocks, style);
        }

        canvas.EndGroup();

        // A darker blend could pass for a catch-up. So stranded replicas get a mark that covers their share of the cell.
        foreach (var (x, y) in area.Cells)
        {
            if (panel[x, y]?.Outcomes is not { NotRecovered: > 0 } outcomes)
            {
                continue;
            }

            var (cell, scale) = (area.CellBox(x, y), Math.Sqrt(outcomes.NotRecoveredShare));
            var (width, height) = (scale * cell.Width, scale * cell.Height);
            canvas.Rectangle(new(cell.Middle.X - (width / 2), cell.Middle.Y - (height / 2), width, height), _stranded);
        }
    }

    private static void DrawLine(ICanvas canvas, List<PointPx> points, string style)
    {
        canvas.Line([.. points], "formula-ground");
        canvas.Line([.. points], style);
    }

    private static LegendItem LineItem(string text, string style) => new(
        text, 22, (canvas, sample) => DrawLine(canvas, [new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y)], style));

    private static List<List<PointPx>> FormulaLine(PlotArea area, RegionPanel panel)
    {
        const int Segments = 48;
        List<(double X, double Y)> points = [];
        foreach (var (rate, drawnAt) in area.Y.CurveValues(Segments))
        {
            points.Add((panel.RetentionBytes / rate, drawnAt));
        }

        return area.Clip(points);
    }

    /// <summary>It ends at the formula's line. Above that, the WAL is gone before the timer ends.</summary>
    private static List<List<PointPx>> TimerLine(PlotArea area, RegionPanel panel) =>
        double.IsFinite(panel.TimerS) ? area.Clip([(panel.TimerS, 0), (panel.TimerS, panel.RetentionBytes / panel.TimerS)]) : [];

    private Panel PanelIn(BoxPx box, RegionPanel panel)
    {
        void Draw(ICanvas canvas, PlotArea area)
        {
            DrawHeading(canvas, box, panel);
            DrawCells(canvas, area, panel);
            FormulaLine(area, panel).ForEach(part => DrawLine(canvas, part, _formula));
            TimerLine(area, panel).ForEach(part => DrawLine(canvas, part, _timer));
        }

        return new(new PlotArea(box, _map.X, _map.Y))
        {
            Layers = [Draw],
            Versions = panel.Version.Name,
            YTitle = "write rate",
            YTitlePx = 68,
            YTicks = new ChartAxis(_map.Y) { LabelOf = tick => $"{tick.Label}/s" }.TicksAlong(box.Height, isVertical: true),
            Texts = HoverTexts(panel),
        };
    }

    private CellGrid HoverTexts(RegionPanel panel)
    {
        CellField[] fields =
        [
            new("scenarios") { JoinsLine = true }, new("caught up"), new("rebuilt") { JoinsLine = true }, new("not recovered"),
            new("typical", $"walsweep replay {_folder} --scenario ", $" --protocol {panel.Version.Name}", IsCommand: true),
        ];
        string[]? ValuesAt(int x, int y)
        {
            if (panel[x, y] is not var (outcomes, example))
            {
                return null;
            }

            long[] counts = [outcomes.Total, outcomes.CaughtUp, outcomes.Rebuilt, outcomes.NotRecovered];
            return [.. Array.ConvertAll(counts, NumberText.Count), panel.Version.IsBuiltIn ? $"{example}" : ""];
        }

        return new(Heading(panel), _map.X, _map.Y, fields, ValuesAt, RegionWords.NothingHere);
    }

    private IEnumerable<LegendItem> LegendItems()
    {
        yield return LegendItem.OfArea("caught up", BlendStyle(_steps));
        yield return LegendItem.OfArea("rebuilt", BlendStyle(0));
        if (_map.Panels.Exists(panel => panel.Outcomes.NotRecovered > 0))
        {
            yield return LegendItem.OfArea("not recovered (area = share)", _stranded);
        }

        var area = new PlotArea(new(0, 0, 1, 1), _map.X, _map.Y);
        if (_map.Panels.Exists(panel => area.Cells.Any(at => panel[at.X, at.Y] is null)))
        {
            yield return LegendItem.OfArea(RegionWords.NoScenarios, "ground");
        }

        yield return _map.Panels.Exists(panel => FormulaLine(area, panel).Count > 0)
            ? LineItem("outage × write rate = retention", _formula)
            : LegendItem.Note("The line \"outage × write rate = retention\" lies outside this map.");
        foreach (var panel in _map.Panels.Where(panel => TimerLine(area, panel).Count > 0).DistinctBy(panel => panel.TimerS))
        {
            var median = panel.HasOneTimer ? "" : "median ";
            yield return LineItem($"{panel.Version.Label}'s timer: {median}{NumberText.Duration(panel.TimerS)}", _timer);
        }
    }
}
