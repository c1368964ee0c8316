namespace WalSweep.Analysis.Charts;

/// <summary>A style of <see cref="Theme"/> for text, with the sizes that a layout needs. Widths are generous estimates.</summary>
internal sealed record TextStyle(string Name, double SizePx, double LinePx, bool IsBold = false)
{
    /// <summary>The distance from the middle of a line to its baseline, as a share of the size.</summary>
    private const double _drop = 0.35;

    private const int _mostLines = 14, _mostLength = 5 * DisplayText.MaxLength;

    internal static TextStyle Title { get; } = new("title", 19, 24, IsBold: true);

    internal static TextStyle Subtitle { get; } = new("subtitle", 12.5, 17);

    internal static TextStyle Headline { get; } = new("headline", 14, 18, IsBold: true);

    internal static TextStyle Axis { get; } = Subtitle with { Name = "axis" };

    internal static TextStyle Detail { get; } = new("detail", 12, 15);

    internal static TextStyle Strong { get; } = Detail with { Name = "strong", IsBold = true };

    internal static TextStyle Note { get; } = new("note", 11, 15);

    internal static TextStyle Tick { get; } = Note with { Name = "tick" };

    /// <summary>It has a halo, so that it can lie on lines.</summary>
    internal static TextStyle Label { get; } = new("curvelabel", 11.5, 13, IsBold: true);

    private double WideSizePx => IsBold ? SizePx * DisplayText.BoldFactor : SizePx;

    /// <summary>The same text in the colour of another style.</summary>
    internal TextStyle In(string colour) => this with { Name = $"{Name} {colour}" };

    internal double WidthPx(string text) => DisplayText.WidthPx(text, WideSizePx);

    /// <summary>One pixel is to spare, so that a text fits its own width despite rounding.</summary>
    internal TextBlock Wrap(string text, double widthPx, int mostLines = _mostLines) =>
        new(DisplayText.Wrap(DisplayText.Clean(text, _mostLength), widthPx + 1, WideSizePx, mostLines), this);

    /// <summary>Draws one line, centred vertically on a point.</summary>
    internal void Draw(ICanvas canvas, PointPx middle, string text, Anchor anchor = Anchor.Start) =>
        canvas.Text(middle with { Y = middle.Y + (_drop * SizePx) }, text, Name, anchor);
}

/// <summary>Lines of text below each other.</summary>
internal sealed record TextBlock(IReadOnlyList<string> Lines, TextStyle Style)
{
    internal double WidthPx => Lines.Select(Style.WidthPx).DefaultIfEmpty().Max();

    internal double HeightPx => Lines.Count * Style.LinePx;

    /// <summary>Returns where the lines end.</summary>
    internal double Draw(ICanvas canvas, double x, double topPx, Anchor anchor = Anchor.Start)
    {
        foreach (var (index, line) in Lines.Index())
        {
            Style.Draw(canvas, new(x, topPx + ((index + 0.5) * Style.LinePx)), line, anchor);
        }

        return topPx + HeightPx;
    }

    /// <summary>Centres the lines vertically on a point.</summary>
    internal void Draw(ICanvas canvas, PointPx middle, Anchor anchor = Anchor.Start) =>
        Draw(canvas, middle.X, middle.Y - (HeightPx / 2), anchor);
}
