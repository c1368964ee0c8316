namespace WalSweep.Analysis.Charts;

/// <summary>Two axes around a plot.</summary>
internal sealed record Panel(ChartAxis X, ChartAxis Y)
{
    /// <summary>The room to the right of a plot, into which its last label reaches.</summary>
    internal const double RightPx = 10;

    private const double _markPx = 4, _gapPx = 4, _topPx = 8, _headingPx = 26, _leastHeightPx = 70;

    internal string Heading { get; init; } = "";

    /// <summary>The versions shown, separated by spaces; null for none. A page hides the panel if the reader hides one of them.</summary>
    internal string? Versions { get; init; }

    internal bool HasGrid { get; init; }

    /// <summary>A panel of the deck has few and large labels, and no frame.</summary>
    internal bool IsLarge { get; init; }

    /// <summary>Whether other panels are close on both sides, so that large labels must not reach far beyond it.</summary>
    internal bool HasNeighbours { get; init; }

    /// <summary>The hover texts of the cells, if any.</summary>
    internal CellGrid? Texts { get; init; }

    /// <summary>The least room for the vertical axis, so that the titles of several panels line up.</summary>
    internal double LeastLeftPx { get; init; }

    /// <summary>The room for the horizontal axis.</summary>
    internal double BelowPx => _markPx + _gapPx + TickStyle.LinePx + (X.Title.Length > 0 ? TitleStyle.LinePx : 0);

    private TextStyle TickStyle => IsLarge ? DeckStyles.Plain : TextStyle.Tick;

    internal TextStyle TitleStyle => IsLarge ? DeckStyles.Muted : TextStyle.Axis;

    /// <summary>The room for the vertical axis.</summary>
    internal double LeftPx(double heightPx)
    {
        var labelsPx = TicksUp(heightPx).Select(tick => TickStyle.WidthPx(tick.Label) + _gapPx + _markPx).DefaultIfEmpty().Max();
        var titlePx = (IsLarge ? TitleStyle.LinePx : TitleStyle.SizePx) + _gapPx;
        return Math.Max(LeastLeftPx, Math.Floor(labelsPx + (Y.Title.Length > 0 ? titlePx : 0)));
    }

    /// <summary>The plot that fills a room together with its axes. In a room without a height, it has its own.</summary>
    internal PlotArea AreaIn(Room room, double ownHeightPx)
    {
        var topPx = Heading.Length > 0 ? _headingPx : _topPx;
        var heightPx = Math.Max(_leastHeightPx, (room.Height - topPx - BelowPx) ?? ownHeightPx);
        var leftPx = LeftPx(heightPx);
        return new(new(room.X + leftPx, room.Y + topPx, room.Width - leftPx - RightPx, heightPx), X.Axis, Y.Axis);
    }

    /// <summary>Draws the plot's content with the axes around it. Returns where they end.</summary>
    internal double Draw(ICanvas canvas, BoxPx plot, Action drawContent)
    {
        var (across, up) = (TicksAcross(plot.Width), TicksUp(plot.Height));

        // A separate group, so that the labels stay if the reader hides the first panel of a row.
        canvas.BeginGroup("rows");
        up.ForEach(tick => TickStyle.Draw(canvas, new(plot.X - _markPx - _gapPx, plot.Bottom - tick.AtPx), tick.Label, Anchor.End));
        var titlePx = plot.X - LeftPx(plot.Height) + TitleStyle.SizePx - _gapPx;
        canvas.Text(new(titlePx, plot.Middle.Y), Y.Title, TitleStyle.Name, Anchor.Middle, turned: true);
        canvas.EndGroup();

        canvas.BeginGroup("panel", Versions);
        TextStyle.Strong.Draw(canvas, new(plot.X, plot.Y - (_headingPx / 2)), Heading);
        if (HasGrid)
        {
            up.ForEach(tick => canvas.LevelLine(plot.X, plot.Right, plot.Bottom - tick.AtPx, Theme.GridStyle));
            across.ForEach(tick => canvas.UprightLine(plot.X + tick.AtPx, plot.Y, plot.Bottom, Theme.GridStyle));
        }

        drawContent();
        up.ForEach(tick => canvas.LevelLine(plot.X - _markPx, plot.X, plot.Bottom - tick.AtPx, "edge"));
        across.ForEach(tick => canvas.UprightLine(plot.X + tick.AtPx, plot.Bottom, plot.Bottom + _markPx, "edge"));
        DrawLabelsBelow(canvas, plot, across);
        if (IsLarge)
        {
            canvas.Line([new(plot.X, plot.Y), new(plot.X, plot.Bottom), new(plot.Right, plot.Bottom)], "edge");
        }
        else
        {
            canvas.Outline(plot, "frame");
        }

        if (Texts is not null)
        {
            canvas.Grid(plot, Texts);
        }

        canvas.EndGroup();
        return plot.Bottom + BelowPx;
    }

    private void DrawLabelsBelow(ICanvas canvas, BoxPx plot, List<Tick> ticks)
    {
        var y = plot.Bottom + _markPx + 1 + (TickStyle.LinePx / 2);
        foreach (var tick in ticks)
        {
            var lastPx = plot.Width + RightPx - (TickStyle.WidthPx(tick.Label) / 2);
            var firstPx = HasNeighbours ? (TickStyle.WidthPx(tick.Label) / 2) - RightPx : 0;
            var atPx = IsLarge ? Math.Min(Math.Max(tick.AtPx, firstPx), lastPx) : tick.LabelAtPx;
            TickStyle.Draw(canvas, new(plot.X + atPx, y), tick.Label, Anchor.Middle);
        }

        TitleStyle.Draw(canvas, new(plot.Middle.X, plot.Bottom + BelowPx - (TitleStyle.LinePx / 2)), X.Title, Anchor.Middle);
    }

    private List<Tick> TicksUp(double heightPx) => TicksOf(Y, heightPx, isVertical: true);

    private List<Tick> TicksAcross(double widthPx) => TicksOf(X, widthPx, isVertical: false);

    /// <summary>Large labels keep their distance, unless a phone would be left with none.</summary>
    private List<Tick> TicksOf(ChartAxis axis, double lengthPx, bool isVertical)
    {
        const double Roomy = 1.5, AmongNeighbours = 1.15, LeastRoomyPx = 340;
        if (!IsLarge)
        {
            return axis.TicksAlong(lengthPx, isVertical);
        }

        var tight = HasNeighbours ? AmongNeighbours : 1;
        var spacing = (isVertical || lengthPx >= LeastRoomyPx ? Roomy : tight) * TickStyle.SizePx / TextStyle.Tick.SizePx;
        return (axis with { LabelSpacing = spacing }).TicksAlong(lengthPx, isVertical).FindAll(tick => tick.Label.Length > 0);
    }
}
