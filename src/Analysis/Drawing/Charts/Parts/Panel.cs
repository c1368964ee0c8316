using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>Two axes around a box, with layers from bottom to top. Ticks are chosen to fit unless the figure sets them.</summary>
internal sealed record Panel(PlotArea Area)
{
    private const double _markPx = 5;

    internal delegate void Layer(ICanvas canvas, PlotArea area);

    internal IReadOnlyList<Layer> Layers { get; init; } = [];

    internal string Heading { get; init; } = "";

    /// <summary>The versions shown, separated by spaces; null for none. A page hides the panel if the reader hides one of them.</summary>
    internal string? Versions { get; init; }

    /// <summary>Chosen on first use, because many panels set their own ticks.</summary>
    internal IReadOnlyList<Tick> XTicks
    {
        get => field ??= Ticks.Choose(Area.X, Area.Box.Width, Theme.NoteSizePx, isVertical: false);
        init;
    }

    internal IReadOnlyList<Tick> YTicks
    {
        get => field ??= Ticks.Choose(Area.Y, Area.Box.Height, Theme.NoteSizePx, isVertical: true);
        init;
    }

    internal string XTitle { get; init; } = AxisText.Title(Area.X);

    internal string YTitle { get; init; } = AxisText.Title(Area.Y);

    /// <summary>The distance from the vertical axis to its title.</summary>
    internal double YTitlePx { get; init; } = 50;

    /// <summary>False if a panel below has the labels and title of the horizontal axis.</summary>
    internal bool HasXLabels { get; init; } = true;

    /// <summary>False if a neighbouring panel has the labels and title of the vertical axis.</summary>
    internal bool HasYLabels { get; init; } = true;

    internal bool HasGrid { get; init; }

    /// <summary>The hover texts of the cells, if any.</summary>
    internal CellGrid? Texts { get; init; }

    internal void Draw(ICanvas canvas)
    {
        var box = Area.Box;
        if (HasYLabels)
        {
            // A separate group, so that the labels stay if the reader hides the first panel of a row.
            canvas.BeginGroup("rows");
            DrawYLabels(canvas, box);
            canvas.EndGroup();
        }

        canvas.BeginGroup("panel", Versions);
        canvas.Text(new PointPx(box.X, box.Y - 9), Heading, "strong");
        DrawGrid(canvas, box);
        foreach (var layer in Layers)
        {
            layer(canvas, Area);
        }

        DrawMarks(canvas, box);
        canvas.Outline(box, "frame");
        if (Texts is not null)
        {
            // Last, because anything drawn on top would catch the pointer.
            canvas.Grid(box, Texts);
        }

        canvas.EndGroup();
    }

    private void DrawYLabels(ICanvas canvas, BoxPx box)
    {
        foreach (var tick in YTicks)
        {
            canvas.Text(new PointPx(box.X - 8, box.Bottom - tick.AtPx + 4), tick.Label, "tick", Anchor.End);
        }

        canvas.Text(new PointPx(box.X - YTitlePx, box.Middle.Y), YTitle, "axis", Anchor.Middle, turned: true);
    }

    private void DrawGrid(ICanvas canvas, BoxPx box)
    {
        foreach (var tick in HasGrid ? YTicks : [])
        {
            var y = box.Bottom - tick.AtPx;
            canvas.Line([new(box.X, y), new(box.Right, y)], Theme.GridStyle);
        }

        foreach (var tick in HasGrid ? XTicks : [])
        {
            var x = box.X + tick.AtPx;
            canvas.Line([new(x, box.Y), new(x, box.Bottom)], Theme.GridStyle);
        }
    }

    private void DrawMarks(ICanvas canvas, BoxPx box)
    {
        foreach (var tick in YTicks)
        {
            var y = box.Bottom - tick.AtPx;
            canvas.Line([new(box.X - _markPx, y), new(box.X, y)], "edge");
        }

        foreach (var tick in HasXLabels ? XTicks : [])
        {
            canvas.Line([new(box.X + tick.AtPx, box.Bottom), new(box.X + tick.AtPx, box.Bottom + _markPx)], "edge");
            canvas.Text(new PointPx(box.X + tick.LabelAtPx, box.Bottom + 17), tick.Label, "tick", Anchor.Middle);
        }

        canvas.Text(new PointPx(box.Middle.X, box.Bottom + 36), HasXLabels ? XTitle : "", "axis", Anchor.Middle);
    }
}
