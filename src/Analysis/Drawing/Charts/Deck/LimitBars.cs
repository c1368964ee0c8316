namespace WalSweep.Analysis.Charts;

/// <summary>One side of a <see cref="LimitPair"/>: the size of its bar in any unit, and its value in words.</summary>
internal sealed record LimitBar(double Size, string Text);

/// <summary>A cost without a limit and with it. If it often has no end, the bars are the shares in which it has none.</summary>
internal sealed record LimitPair(string Cost, string Limit, LimitBar Without, LimitBar With, bool IsOfEndless);

/// <summary>Two bars for each cost. Each pair has its own unit, so its longer bar has the full length. That one is red.</summary>
internal sealed record LimitBars(List<LimitPair> Pairs) : IPicture
{
    private const double _pairPx = 84, _barPx = 28, _shortestPx = 2;
    private const string _without = "no\u00a0limit", _with = "with\u00a0limit";

    /// <summary>The bars leave the rest of the room to their values.</summary>
    private const double _barShare = 0.55;

    public string Description =>
        string.Join(' ', Pairs.Select(one => $"{one.Limit}: {one.Cost} {one.Without.Text} → {one.With.Text}."));

    public double Draw(ICanvas canvas, Room room)
    {
        var box = room.Box(_pairPx * Pairs.Count);
        var namesPx = Pairs.Max(pair => Math.Max(DeckStyles.Strong.WidthPx(pair.Limit), DeckStyles.Plain.WidthPx(pair.Cost)));
        var leftPx = box.X + namesPx + BarRows.GapPx;
        var roomPx = box.Right - leftPx - BarRows.GapPx;

        // On a phone, the words after the longest bar still need two lines.
        string[] WordsOf(LimitPair pair) =>
            pair.Without.Size > pair.With.Size ? [$"{_without}:", pair.Without.Text] : [$"{_with}:", pair.With.Text];
        var wordsPx = Pairs.SelectMany(WordsOf).Max(DeckStyles.Strong.WidthPx);
        var longestPx = Math.Min(_barShare * roomPx, roomPx - wordsPx);
        void DrawBar(double topPx, LimitBar own, LimitBar other, string name)
        {
            var isWorse = own.Size > other.Size;
            var share = isWorse ? 1 : own.Size / other.Size;
            var bar = new BoxPx(leftPx, topPx, Math.Max(_shortestPx, share * longestPx), _barPx);
            var style = isWorse ? DeckStyles.HarmText : DeckStyles.GoodText;
            canvas.Rectangle(bar, isWorse ? DeckStyles.Harm : DeckStyles.Good);
            style.Wrap($"{name}: {own.Text}", roomPx - bar.Width, mostLines: 2).Draw(canvas, new(bar.Right + BarRows.GapPx, bar.Middle.Y));
        }

        foreach (var (row, pair) in Pairs.Index())
        {
            var middlePx = box.Y + (box.Height * (row + 0.5) / Pairs.Count);
            DeckStyles.Strong.Draw(canvas, new(box.X, middlePx - (DeckStyles.LinePx / 2)), pair.Limit);
            DeckStyles.Plain.Draw(canvas, new(box.X, middlePx + (DeckStyles.LinePx / 2)), pair.Cost);
            DrawBar(middlePx - _barPx - 2, pair.Without, pair.With, _without);
            DrawBar(middlePx + 2, pair.With, pair.Without, _with);
        }

        return box.Bottom;
    }
}
