namespace WalSweep.Analysis.Charts;

/// <summary>A share of harmful scenarios, and the words after its bar.</summary>
internal sealed record HarmBar(string Label, double Share, string Text)
{
    /// <summary>The part of the share that is drawn lighter, at the end of the bar.</summary>
    internal double LightShare { get; init; }
}

/// <summary>A bar for each version's share of one harm.</summary>
internal sealed record HarmBars(string Harm, List<HarmBar> Bars) : IPicture
{
    private const double _headingPx = 22, _shortestPx = 2, _swatchPx = 12;

    /// <summary>The words after a bar wrap before they take more of the room than this.</summary>
    private const double _mostTextShare = 0.75;

    /// <summary>What the dark and the light part of a bar mean. This legend takes the place of the heading.</summary>
    internal (string Dark, string Light)? Parts { get; init; }

    public string Description => $"{Harm}: {string.Join("; ", Bars.Select(bar => $"{bar.Label} {bar.Text}"))}.";

    public double Draw(ICanvas canvas, Room room)
    {
        var labels = Bars.ConvertAll(bar => bar.Label);
        var headingPx = Parts is not null && room.IsNarrow ? 2 * _headingPx : _headingPx;
        var box = room.Box(headingPx + (BarRows.RowPxFor(labels, room.Width) * Bars.Count));
        var rows = new BarRows(labels, box with { Y = box.Y + headingPx, Height = box.Height - headingPx });
        var roomPx = box.Right - rows.LeftPx - BarRows.GapPx;
        double TextPx(HarmBar bar) => Math.Min(_mostTextShare * roomPx, DeckStyles.Strong.WidthPx(bar.Text));
        var pxPerShare = Bars.Where(bar => bar.Share > 0).Select(bar => (roomPx - TextPx(bar)) / bar.Share).DefaultIfEmpty().Min();

        rows.DrawLabels(canvas);
        DrawHeading(canvas, room, rows.LeftPx);
        foreach (var (row, bar) in Bars.Index())
        {
            var textPx = rows.LeftPx;
            if (bar.Share > 0)
            {
                var drawn = rows.Part(row, 0, Math.Max(_shortestPx, pxPerShare * bar.Share));
                canvas.Rectangle(drawn, DeckStyles.Harm);
                if (bar.LightShare > 0)
                {
                    var lightPx = drawn.Width * bar.LightShare / bar.Share;
                    canvas.Rectangle(rows.Part(row, drawn.Width - lightPx, lightPx), DeckStyles.LightHarm);
                }

                textPx = drawn.Right + BarRows.GapPx;
            }

            var style = bar.Share > 0 ? DeckStyles.Strong : DeckStyles.GoodText;
            style.Wrap(bar.Text, TextPx(bar), mostLines: 2).Draw(canvas, new(textPx, rows.MiddleOf(row)));
        }

        return box.Bottom;
    }

    /// <summary>It starts where the bars do, if it fits there. On a phone, each part of a legend gets a line.</summary>
    private void DrawHeading(ICanvas canvas, Room room, double barsLeftPx)
    {
        var y = room.Y + (_headingPx / 2);
        if (Parts is not var (dark, light))
        {
            DeckStyles.HarmText.Draw(canvas, new(Math.Min(barsLeftPx, room.Right - DeckStyles.HarmText.WidthPx(Harm)), y), Harm);
            return;
        }

        static double KeyPx(string words) => _swatchPx + DeckStyles.Plain.WidthPx(words) + (3 * BarRows.GapPx);
        var x = room.IsNarrow ? room.X : Math.Min(barsLeftPx, room.Right - KeyPx(dark) - KeyPx(light));
        foreach (var (words, style) in new[] { (dark, DeckStyles.Harm), (light, DeckStyles.LightHarm) })
        {
            canvas.Rectangle(new(x, y - (_swatchPx / 2), _swatchPx, _swatchPx), style);
            DeckStyles.Plain.Draw(canvas, new(x + _swatchPx + BarRows.GapPx, y), words);
            x += room.IsNarrow ? 0 : KeyPx(words);
            y += room.IsNarrow ? _headingPx : 0;
        }
    }
}
