namespace WalSweep.Analysis.Charts;

/// <summary>One side of a <see cref="LimitPair"/>: the size of its bar in any unit, and its value in words.</summary>
internal sealed record LimitBar(double Size, string Text);

/// <summary>A cost without a limit and with it. If it has no bars, <paramref name="Words"/> stand alone.</summary>
internal sealed record LimitPair(string Words, LimitBar? Without = null, LimitBar? With = null)
{
    /// <summary>A further cost in words, below the bars. It may be empty.</summary>
    internal string Also { get; init; } = "";
}

/// <summary>A limit, how often it is hit, and what it mainly saves and costs. It has no pairs if it is not reached.</summary>
internal sealed record LimitRow(string Limit, string Share, List<LimitPair> Pairs);

/// <summary>A row for each limit. Each pair has its own unit, so its longer bar has the full length.</summary>
internal sealed record LimitBars(List<LimitRow> Rows) : IPicture
{
    private const double _linePx = DeckStyles.LinePx, _paddingPx = 8, _barPx = 14, _shortestPx = 2, _labelShare = 0.31, _barShare = 0.35;

    private static readonly string[] _headings = ["saves", "costs"];

    public string Description => string.Join(' ', Rows.Select(row =>
        $"{row.Limit}, {row.Share}{string.Concat(_headings.Zip(row.Pairs, (heading, pair) => $"; {heading} {Describe(pair)}"))}."));

    public double Draw(ICanvas canvas, Room room)
    {
        // On a phone, each limit stands above its pairs.
        var labelPx = room.IsNarrow ? 0 : _labelShare * room.Width;
        var pairPx = (room.Width - labelPx) / _headings.Length;
        static double AlsoPx(LimitRow row) => row.Pairs.Exists(pair => pair.Also.Length > 0) ? _linePx : 0;
        var rowPx = Math.Max((3 * _linePx) + _paddingPx, ((room.Height - _linePx - Rows.Sum(AlsoPx)) / Rows.Count) ?? 0);
        foreach (var (column, heading) in _headings.Index())
        {
            DeckStyles.Muted.Draw(canvas, new(room.X + labelPx + (column * pairPx), room.Y + (_linePx / 2)), heading);
        }

        var y = room.Y + _linePx;
        foreach (var row in Rows)
        {
            canvas.LevelLine(room.X, room.Right, y, Theme.GridStyle);
            var middlePx = y + (room.IsNarrow ? _linePx + (_paddingPx / 2) : rowPx / 2);
            DeckStyles.Strong.Draw(canvas, new(room.X, middlePx - (_linePx / 2)), row.Limit);
            DeckStyles.Muted.Draw(canvas, new(room.X, middlePx + (_linePx / 2)), row.Share);
            y += room.IsNarrow ? (2 * _linePx) + _paddingPx : 0;
            foreach (var (column, pair) in row.Pairs.Index())
            {
                DrawPair(canvas, pair, new(room.X + labelPx + (column * pairPx), y, pairPx, rowPx));
            }

            y += room.IsNarrow && row.Pairs.Count == 0 ? 0 : rowPx + AlsoPx(row);
        }

        return y;
    }

    private static string Describe(LimitPair pair) =>
        pair.With is null ? pair.Words : $"{pair.Words} {pair.Without!.Text} → {pair.With.Text} {pair.Also}".TrimEnd();

    private static void DrawPair(ICanvas canvas, LimitPair pair, BoxPx box)
    {
        if (pair is not { Without: { } without, With: { } with })
        {
            DeckStyles.Plain.Wrap(pair.Words, box.Width - _paddingPx).Draw(canvas, new(box.X, box.Middle.Y));
            return;
        }

        var isWorse = with.Size > without.Size;
        var wordsPx = DeckStyles.Strong.WidthPx(isWorse ? $"{with.Text} with" : $"{without.Text} without");
        var longestPx = Math.Clamp(box.Width - (2 * _paddingPx) - wordsPx, _shortestPx, _barShare * box.Width);
        void DrawBar(LimitBar bar, string side, double middlePx, string fill, TextStyle style)
        {
            var lengthPx = Math.Max(_shortestPx, longestPx * bar.Size / Math.Max(with.Size, without.Size));
            canvas.Rectangle(new(box.X, middlePx - (_barPx / 2), lengthPx, _barPx), fill);
            style.Draw(canvas, new(box.X + lengthPx + _paddingPx, middlePx), $"{bar.Text} {side}");
        }

        DeckStyles.Plain.Draw(canvas, new(box.X, box.Middle.Y - _linePx), pair.Words);
        DrawBar(without, "without", box.Middle.Y, Theme.Plain, DeckStyles.Plain);
        var (fill, style) = isWorse ? (DeckStyles.Harm, DeckStyles.HarmText) : (DeckStyles.Good, DeckStyles.GoodText);
        DrawBar(with, "with", box.Middle.Y + _linePx, fill, style);
        if (pair.Also.Length > 0)
        {
            DeckStyles.Plain.Draw(canvas, new(box.X, box.Middle.Y + (2 * _linePx)), pair.Also);
        }
    }
}
