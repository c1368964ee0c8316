using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Series or bars over two axes. A chart has no size: the page and the slides each give it a box.</summary>
internal sealed record Chart(ChartAxis X, ChartAxis Y, IReadOnlyList<Series> Series)
{
    internal string Heading { get; init; } = "";

    internal IReadOnlyList<Bar> Bars { get; init; } = [];

    internal IReadOnlyList<ChartLabel> Labels { get; init; } = [];

    internal bool HasGrid { get; init; } = true;

    /// <summary>Lines behind the series, each at a value of the horizontal axis.</summary>
    internal IReadOnlyList<(double X, string Style)> VerticalLines { get; init; } = [];

    /// <summary>Where each series has room for its name; null if it has none.</summary>
    internal PointPx?[] PlaceNames(BoxPx box)
    {
        var places = new PointPx?[Series.Count];
        var area = new PlotArea(box, X.Axis, Y.Axis);
        var uprightLinesPx = VerticalLines.Select(line => area.XOf(line.X));
        var labels = new CurveLabels(box, [.. Series.Select(series => series.LineIn(area))], uprightLinesPx);
        for (var index = 0; index < places.Length; index++)
        {
            places[index] = labels.Place(index, Series[index].Label);
        }

        return places;
    }

    internal Panel PanelIn(BoxPx box, PointPx?[]? namesAt = null)
    {
        void DrawSeries(ICanvas canvas, PlotArea area)
        {
            foreach (var (x, style) in VerticalLines)
            {
                canvas.Line([new(area.XOf(x), area.Box.Y), new(area.XOf(x), area.Box.Bottom)], style);
            }

            foreach (var bar in Bars)
            {
                bar.Draw(canvas, area);
            }

            foreach (var (index, series) in Series.Index())
            {
                series.Draw(canvas, area, namesAt?[index]);
            }

            foreach (var label in Labels)
            {
                var at = new PointPx(area.XOf(label.X) + label.OffsetPx.X, area.YOf(label.Y) + label.OffsetPx.Y);
                canvas.Text(at, label.Text, ChartLabel.Style, label.Anchor);
            }
        }

        return new(new PlotArea(box, X.Axis, Y.Axis))
        {
            Heading = Heading,
            HasGrid = HasGrid,
            XTitle = X.Title,
            YTitle = Y.Title,
            XTicks = X.TicksAlong(box.Width, isVertical: false),
            YTicks = Y.TicksAlong(box.Height, isVertical: true),
            Layers = [DrawSeries],
        };
    }
}

/// <summary>Text beside a place in a chart, and just above it.</summary>
internal sealed record ChartLabel(double X, double Y, string Text, Anchor Anchor)
{
    internal const string Style = "curvelabel";

    internal bool IsBelow { get; init; }

    internal PointPx OffsetPx => new(Anchor == Anchor.End ? -4 : 4, IsBelow ? 14 : -7);
}

/// <summary>An axis with its title and ticks.</summary>
internal sealed record ChartAxis(Axis Axis)
{
    internal string Title { get; init; } = AxisText.Title(Axis);

    /// <summary>Labels the usual ticks; null leaves them out.</summary>
    internal Func<Tick, string>? LabelOf { get; init; } = tick => tick.Label;

    /// <summary>These replace the usual ticks near them.</summary>
    internal IReadOnlyList<(double Value, string Label)> OwnTicks { get; init; } = [];

    /// <summary>Above 1, the usual ticks are chosen as if their labels were this much larger.</summary>
    internal double LabelSpacing { get; init; } = 1;

    private List<string> Names { get; init; } = [];

    /// <summary>Equally spaced names, from the left or from the bottom. The first is at 0.5, the next at 1.5.</summary>
    internal static ChartAxis OfNames(string title, IEnumerable<string> names)
    {
        List<string> all = [.. names];
        var cells = Math.Min(all.Count, Axis.MaxCellCount);
        return new(new Axis("names", title, AxisUnit.None, AxisScale.Linear, 0, all.Count, cells)) { Names = all, LabelOf = null };
    }

    /// <summary>For rows of bars that have labels of their own.</summary>
    internal static ChartAxis OfRows(int count) =>
        new(new Axis("row", "row", AxisUnit.None, AxisScale.Linear, 0, count, 1)) { Title = "", LabelOf = null };

    internal static ChartAxis InPercent(Axis axis) => new(axis) { LabelOf = tick => NumberText.ExactPercent(tick.Value) };

    /// <summary>An axis of shares, with a tick at every 25 %.</summary>
    internal static ChartAxis InQuarters(Axis axis) =>
        new(axis) { LabelOf = null, OwnTicks = Array.ConvertAll([0, 0.25, 0.5, 0.75, 1], at => (at, NumberText.ExactPercent(at))) };

    internal List<Tick> TicksAlong(double lengthPx, bool isVertical)
    {
        List<Tick> ticks = Names.Count > 0 ? [.. TicksOfNames(lengthPx, isVertical)] : [];
        if (LabelOf is not null)
        {
            foreach (var tick in Ticks.Choose(Axis, lengthPx, LabelSpacing * Theme.NoteSizePx, isVertical))
            {
                ticks.Add(tick.Label.Length == 0 ? tick : tick with { Label = LabelOf(tick) });
            }
        }

        foreach (var (value, label) in OwnTicks)
        {
            var atPx = Axis.DrawnAt(value) * lengthPx;
            ticks.RemoveAll(tick => Math.Abs(tick.LabelAtPx - atPx) <= (isVertical ? 12 : 26));
            ticks.Add(new(value, label, atPx, atPx));
        }

        return ticks;
    }

    /// <summary>If names would overlap, only every k-th gets a tick.</summary>
    private IEnumerable<Tick> TicksOfNames(double lengthPx, bool isVertical)
    {
        const double GapPx = 4;
        var eachPx = lengthPx / Names.Count;
        double SizePx(int name) => isVertical ? Theme.NoteSizePx : DisplayText.WidthPx(Names[name], Theme.NoteSizePx);
        bool Fits(int step) => Enumerable.Range(1, (Names.Count - 1) / step)
            .All(tick => ((SizePx((tick - 1) * step) + SizePx(tick * step)) / 2) + GapPx <= step * eachPx);
        var every = Enumerable.Range(1, Names.Count).First(Fits);
        for (var name = 0; name < Names.Count; name += every)
        {
            yield return new(name, Names[name], (name + 0.5) * eachPx, (name + 0.5) * eachPx);
        }
    }
}
