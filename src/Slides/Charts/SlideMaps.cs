using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Charts;

namespace WalSweep.Slides;

/// <summary>One row of maps that fills a box of a slide, with the legend and notes below it.</summary>
internal sealed class SlideMaps : IDisposable
{
    /// <summary>The size of a map, in the page's pixels.</summary>
    private const float _leastWidthPx = 115, _mostWidthPx = 660, _leastHeightPx = 140;

    private const int _mostNoteLines = 6;

    private readonly MapRow _maps;
    private readonly SKRect _box;
    private readonly PlotStyles _styles;
    private readonly SlideText _heading, _text;
    private readonly PlotRow _row;

    internal SlideMaps(MapRow maps, SKRect box, float scale)
    {
        (_maps, _box) = (maps, box);
        _styles = PlotStyles.AtScale(scale, TracedMap.StyleRules(maps.Looks, isDark: false) + TracedMap.MarkRules);
        (_heading, _text) = (_styles.Text("headline"), _styles.Text("detail"));
        _row = new([.. maps.Panels.Select(PlotOf)], _styles);
        Arrange(box.Top, box.Bottom);
    }

    /// <summary>Whether each map is wide enough for its heading and its axis.</summary>
    internal bool Fits => _row.PageBox.Width >= _leastWidthPx
        && _row.PageBox.Width >= MapLayout.LeastWidthPx(_maps.Panels.SelectMany(map => map.HeadingParts), _maps.X.Label);

    public void Dispose() => _row.Dispose();

    /// <summary>An edge without room for its name gets a number. If that is not allowed, nothing is drawn.</summary>
    internal bool TryDraw(SKCanvas canvas, bool mayNumberEdges)
    {
        var colours = new SlideLegend(_styles, _box.Width, samplePx: 14);
        _maps.Legend.ToList().ForEach(look => colours.Add(look.Label, look.Style));
        var notes = _maps.Notes.Count == 0 ? [] : _text.Wrap(string.Join(' ', _maps.Notes), _box.Width, _mostNoteLines);
        var headings = _maps.Panels.Select(map => MapLayout.HeadingOf(map.HeadingParts, _row.PageBox.Width)).ToList();
        var top = _box.Top + (headings.Max(lines => lines.Count) * _heading.LinePx);
        var bottom = _box.Bottom - colours.HeightPx - (notes.Count * _text.LinePx);

        // The list of numbers takes room from the maps, and shorter maps can need more numbers.
        var (numbersPx, (names, numbers)) = (0f, PlaceNames(top, bottom));
        while (numbers.HeightPx > numbersPx)
        {
            if (!mayNumberEdges)
            {
                return false;
            }

            numbersPx = numbers.HeightPx;
            (names, numbers) = PlaceNames(top, bottom - numbersPx);
        }

        foreach (var (index, plot) in _row.Plots.Index())
        {
            _row.AddHeading(plot, headings[index], _heading);
            MapShapes.AddNames(plot, names[index], _row.PageBox, _styles);
        }

        _row.Draw(canvas);
        colours.Draw(canvas, _box.Left, bottom - numbersPx);
        numbers.Draw(canvas, _box.Left, bottom - numbersPx + colours.HeightPx);
        foreach (var (index, line) in notes.Index())
        {
            _text.Draw(canvas, line, _box.Left, _box.Bottom - ((notes.Count - index) * _text.LinePx) + (0.9f * _text.SizePx));
        }

        return true;
    }

    private Plot PlotOf(MapPanel map, int index)
    {
        var plot = ChartPlot.Blank(_styles.TextPx);
        ChartPlot.SetAxes(plot, new(_maps.X) { Title = _maps.X.Label }, new(_maps.Y) { Title = _maps.Y.Label }, hasYLabels: index == 0);
        plot.Axes.Left.Label.FontSize = plot.Axes.Bottom.Label.FontSize = _text.SizePx;
        MapShapes.AddRegions(plot, map.Outlines, _maps.Looks, _styles);
        foreach (var mark in _maps.Marks)
        {
            MapShapes.AddLine(plot, mark, _styles.Line("map-mark-ground"));
            MapShapes.AddLine(plot, mark, _styles.Line("map-mark"));
        }

        return plot;
    }

    private void Arrange(float top, float bottom)
    {
        var widthPx = Math.Min(_box.Width, _maps.Panels.Count * _mostWidthPx * _styles.Scale);
        var heightPx = Math.Max(bottom - top - (4 * _styles.Scale), _leastHeightPx * _styles.Scale);
        _row.Arrange(SKRect.Create(_box.Left, top, widthPx, heightPx), sharesY: true);
    }

    private (List<List<MapLabel>> Names, SlideLegend Numbers) PlaceNames(float top, float bottom)
    {
        Arrange(top, bottom);
        List<string> numbered = [];
        var names = _maps.Panels
            .Select(map => new TracedMap(map.Outlines, _maps.Looks, map.EdgeNames, _row.PageBox, numbered, _maps.Marks).Picture.Labels)
            .ToList();
        var numbers = new SlideLegend(_styles, _box.Width, samplePx: 0);
        foreach (var (index, name) in numbered.Index())
        {
            numbers.Add($"{TracedMap.NumberOf(index)} {name}");
        }

        return (names, numbers);
    }
}
