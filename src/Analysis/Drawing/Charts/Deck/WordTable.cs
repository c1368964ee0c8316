namespace WalSweep.Analysis.Charts;

/// <summary>A short table of words, whose first column is bold. A page writes it as HTML. <c>Headings</c> may be empty.</summary>
internal sealed record WordTable(string[] Headings, List<string[]> Rows) : IPicture
{
    private const double _gapPx = 14, _leastPaddingPx = 6, _mostPaddingPx = 30;
    private const int _mostLines = 3;

    /// <summary>Without headings, the values start here, so that they stay near their names.</summary>
    private const double _nameShare = 0.3;

    /// <summary>The first column has longer and bolder words, so it is this many times as wide as another.</summary>
    private const double _firstColumnFactor = 1.2;

    public string Description => string.Join("; ", Rows.Select(row => string.Join(", ", row)));

    public double HeightPx => Rows.Count * BarRows.PageRowPx;

    public void Draw(ICanvas canvas, BoxPx box)
    {
        var otherPx = box.Width / (Rows[0].Length - 1 + _firstColumnFactor);
        var firstPx = Headings.Length == 0 ? _nameShare * box.Width : _firstColumnFactor * otherPx;
        otherPx = (box.Width - firstPx) / (Rows[0].Length - 1);
        double LeftOf(int column) => box.X + (column == 0 ? 0 : firstPx + ((column - 1) * otherPx));
        List<string> Wrap(string text, int column) =>
            DeckText.Wrap(text, (column == 0 ? firstPx : otherPx) - (column < Rows[0].Length - 1 ? _gapPx : 0), _mostLines, column == 0);

        var topPx = box.Y;
        if (Headings.Length > 0)
        {
            foreach (var (column, heading) in Headings.Index())
            {
                DeckText.Draw(canvas, new(LeftOf(column), topPx + (DeckText.LinePx / 2)), [heading], DeckStyles.Muted);
            }

            topPx += DeckText.LinePx + _leastPaddingPx;
            canvas.Line([new(box.X, topPx), new(box.Right, topPx)], Theme.GridStyle);
        }

        var wrapped = Rows.ConvertAll(row => row.Select(Wrap).ToList());
        var textPx = wrapped.ConvertAll(row => DeckText.LinePx * row.Max(cell => cell.Count));
        var paddingPx = Math.Clamp((box.Bottom - topPx - textPx.Sum()) / Rows.Count, _leastPaddingPx, _mostPaddingPx);
        foreach (var (row, heightPx) in wrapped.Zip(textPx, (row, ownPx) => (row, ownPx + paddingPx)))
        {
            foreach (var (column, lines) in row.Index())
            {
                var style = column == 0 ? DeckStyles.Strong : DeckStyles.Plain;
                DeckText.Draw(canvas, new(LeftOf(column), topPx + (heightPx / 2)), lines, style);
            }

            topPx += heightPx;
            canvas.Line([new(box.X, topPx), new(box.Right, topPx)], Theme.GridStyle);
        }
    }
}
