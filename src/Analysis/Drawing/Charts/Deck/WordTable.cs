namespace WalSweep.Analysis.Charts;

/// <summary>A short table of words, whose first column is bold. A page writes it as HTML. <c>Headings</c> may be empty.</summary>
internal sealed record WordTable(string[] Headings, List<string[]> Rows) : IPicture
{
    private const double _gapPx = 14, _leastPaddingPx = 6, _mostPaddingPx = 30;
    private const int _mostLines = 4;

    /// <summary>Without headings, the values start here or after the widest name, so that they stay near their names.</summary>
    private const double _nameShare = 0.16;

    /// <summary>The first column has longer and bolder words, so it is this many times as wide as another.</summary>
    private const double _firstColumnFactor = 1.2;

    public string Description => string.Join("; ", Rows.Select(row => string.Join(", ", row)));

    public double Draw(ICanvas canvas, Room room)
    {
        var box = room.Box(Rows.Count * BarRows.PageRowPx);
        var otherPx = box.Width / (Rows[0].Length - 1 + _firstColumnFactor);
        var namesPx = Math.Max(_nameShare * box.Width, Rows.Max(row => DeckStyles.Strong.WidthPx(row[0])) + _gapPx + 1);
        var firstPx = Headings.Length == 0 ? Math.Min(namesPx, _firstColumnFactor * otherPx) : _firstColumnFactor * otherPx;
        otherPx = (box.Width - firstPx) / (Rows[0].Length - 1);
        double LeftOf(int column) => box.X + (column == 0 ? 0 : firstPx + ((column - 1) * otherPx));
        TextBlock Wrap(string text, int column) => column == 0
            ? DeckStyles.Strong.Wrap(text, firstPx - _gapPx, _mostLines)
            : DeckStyles.Plain.Wrap(text, otherPx - (column < Rows[0].Length - 1 ? _gapPx : 0), _mostLines);

        var topPx = box.Y;
        if (Headings.Length > 0)
        {
            foreach (var (column, heading) in Headings.Index())
            {
                DeckStyles.Muted.Draw(canvas, new(LeftOf(column), topPx + (DeckStyles.LinePx / 2)), heading);
            }

            topPx += DeckStyles.LinePx + _leastPaddingPx;
            canvas.LevelLine(box.X, box.Right, topPx, Theme.GridStyle);
        }

        var wrapped = Rows.ConvertAll(row => row.Select(Wrap).ToList());
        var textPx = wrapped.ConvertAll(row => row.Max(cell => cell.HeightPx));
        var paddingPx = Math.Clamp((box.Bottom - topPx - textPx.Sum()) / Rows.Count, _leastPaddingPx, _mostPaddingPx);
        foreach (var (row, heightPx) in wrapped.Zip(textPx, (row, ownPx) => (row, ownPx + paddingPx)))
        {
            foreach (var (column, lines) in row.Index())
            {
                lines.Draw(canvas, new(LeftOf(column), topPx + (heightPx / 2)));
            }

            topPx += heightPx;
            canvas.LevelLine(box.X, box.Right, topPx, Theme.GridStyle);
        }

        return Math.Max(topPx, box.Bottom);
    }
}
