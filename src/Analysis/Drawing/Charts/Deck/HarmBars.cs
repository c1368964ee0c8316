namespace WalSweep.Analysis.Charts;

/// <summary>A share of harmful scenarios, and the words after its bar.</summary>
internal sealed record HarmBar(string Label, double Share, string Text);

/// <summary>A bar for each version's share of one harm.</summary>
internal sealed record HarmBars(string Harm, List<HarmBar> Bars) : IPicture
{
    private const double _headingPx = 22, _shortestPx = 2;

    /// <summary>The words after a bar wrap before they take more of the room than this.</summary>
    private const double _mostTextShare = 0.75;

    public string Description => $"{Harm}: {string.Join("; ", Bars.Select(bar => $"{bar.Label} {bar.Text}"))}.";

    public double Draw(ICanvas canvas, Room room)
    {
        var labels = Bars.ConvertAll(bar => bar.Label);
        var box = room.Box(_headingPx + (BarRows.RowPxFor(labels, room.Width) * Bars.Count));
        var rows = new BarRows(labels, box with { Y = box.Y + _headingPx, Height = box.Height - _headingPx });
        var roomPx = box.Right - rows.LeftPx - BarRows.GapPx;
        double TextPx(HarmBar bar) => Math.Min(_mostTextShare * roomPx, DeckStyles.Strong.WidthPx(bar.Text));
        var pxPerShare = Bars.Where(bar => bar.Share > 0).Select(bar => (roomPx - TextPx(bar)) / bar.Share).DefaultIfEmpty().Min();

        rows.DrawLabels(canvas);
        var headingLeftPx = Math.Min(rows.LeftPx, box.Right - DeckStyles.HarmText.WidthPx(Harm));
        DeckStyles.HarmText.Draw(canvas, new(headingLeftPx, box.Y + (_headingPx / 2)), Harm);
        foreach (var (row, bar) in Bars.Index())
        {
            var textPx = rows.LeftPx;
            if (bar.Share > 0)
            {
                var drawn = rows.Part(row, 0, Math.Max(_shortestPx, pxPerShare * bar.Share));
                canvas.Rectangle(drawn, DeckStyles.Harm);
                textPx = drawn.Right + BarRows.GapPx;
            }

            var style = bar.Share > 0 ? DeckStyles.Strong : DeckStyles.GoodText;
            style.Wrap(bar.Text, TextPx(bar), mostLines: 2).Draw(canvas, new(textPx, rows.MiddleOf(row)));
        }

        return box.Bottom;
    }
}
