namespace WalSweep.Analysis.Charts;

/// <summary>Whether a cell gets a tick, a cross or neither.</summary>
internal enum Rank
{
    Between,
    Best,
    Worst,
}

internal sealed record ScoreCell(string Text, Rank Rank);

/// <summary>A row of a <see cref="ScoreTable"/>. A heading may have no cells.</summary>
internal sealed record ScoreLine(string Label, bool IsHeading, List<ScoreCell> Cells)
{
    internal bool HasBoldCells { get; init; }
}

/// <summary>A table in which good and bad cells get a tint and a sign. Columns that do not fit go below.</summary>
internal sealed record ScoreTable(List<string> Columns, List<ScoreLine> Lines) : IPicture
{
    private const double _narrowColumnPx = 72, _indentPx = 12, _afterLabelPx = 8, _rowPx = 18, _pageRowPx = 25;
    private const double _signPx = 4, _gapPx = 2;
    private const int _headingLines = 2, _narrowHeadingLines = 3;

    /// <summary>What the tick and the cross mean.</summary>
    internal (string Best, string Worst) Signs { get; init; } = ("best", "worst");

    /// <summary>What the legend says after the signs; empty for nothing.</summary>
    internal string LegendNote { get; init; } = "";

    /// <summary>The least width of a column, except on a phone. A longer text widens all columns.</summary>
    internal double ColumnPx { get; init; } = 96;

    public double LeastWidthPx => LabelPx + (Math.Max(ColumnPx, WidestCellPx(DeckStyles.Plain)) * Columns.Count);

    public string Description => string.Join(' ', Lines.Select(Describe));

    /// <summary>The room for the widest label that has cells beside it.</summary>
    private double LabelPx => _afterLabelPx + Lines.Where(line => line.Cells.Count > 0).Max(LabelWidthPx);

    public double Draw(ICanvas canvas, Room room)
    {
        // On a phone, each label stands above its numbers.
        var (labelPx, usualPx, style) = room.IsNarrow ? (0, _narrowColumnPx, TextStyle.Detail) : (LabelPx, ColumnPx, DeckStyles.Plain);
        var leastPx = Math.Max(usualPx, WidestCellPx(style));
        var perBlock = Math.Clamp((int)((room.Width + 1 - labelPx) / leastPx), 1, Columns.Count);
        var rowPx = Math.Max(_rowPx, ((room.Height - (_headingLines * DeckStyles.LinePx)) / Lines.Count) ?? _pageRowPx);
        var columnPx = (room.Width - labelPx) / perBlock;
        var y = room.Y;
        foreach (var columns in Enumerable.Range(0, Columns.Count).Chunk(perBlock))
        {
            var first = new BoxPx(room.X + labelPx, columns[0] == 0 ? y : y + rowPx, columnPx, rowPx);
            y = DrawBlock(canvas, room, columns, first);
        }

        return y;
    }

    private static double LabelWidthPx(ScoreLine line) =>
        line.IsHeading ? DeckStyles.Strong.WidthPx(line.Label) : _indentPx + DeckStyles.Plain.WidthPx(line.Label);

    private static void DrawSign(ICanvas canvas, Rank rank, PointPx at)
    {
        PointPx Point(double right, double down) => new(at.X + (right * _signPx), at.Y + (down * _signPx));
        if (rank == Rank.Best)
        {
            canvas.Line([Point(-1, 0), Point(-0.3, 0.9), Point(1, -1)], DeckStyles.Tick);
        }
        else
        {
            canvas.Line([Point(-0.8, -0.8), Point(0.8, 0.8)], DeckStyles.Cross);
            canvas.Line([Point(-0.8, 0.8), Point(0.8, -0.8)], DeckStyles.Cross);
        }
    }

    private static void DrawCell(ICanvas canvas, ScoreCell cell, BoxPx box, TextStyle style)
    {
        if (cell.Rank != Rank.Between)
        {
            canvas.Rectangle(box.Grown(-_gapPx / 2), cell.Rank == Rank.Best ? DeckStyles.BestGround : DeckStyles.WorstGround);
            DrawSign(canvas, cell.Rank, new(box.X + (2 * _signPx), box.Middle.Y));
        }

        style.Draw(canvas, box.Middle with { X = box.Middle.X + _signPx }, cell.Text, Anchor.Middle);
    }

    /// <summary><paramref name="first"/> has the size of a cell, and the corner at which the headings begin.</summary>
    private double DrawBlock(ICanvas canvas, Room room, int[] columns, BoxPx first)
    {
        var (plain, strong) = room.IsNarrow ? (TextStyle.Detail, TextStyle.Strong) : (DeckStyles.Plain, DeckStyles.Strong);
        BoxPx CellAt(int column, double topPx) => first with { X = first.X + ((column - columns[0]) * first.Width), Y = topPx };
        var y = DrawLegend(canvas, room with { Y = first.Y }, plain);
        var freeUpToPx = room.Right;
        foreach (var column in columns.Reverse())
        {
            // A single word such as "recommended" may take a little of its neighbours' room, and push the left one aside.
            var (style, lines) = room.IsNarrow ? (TextStyle.Note, _narrowHeadingLines) : (plain, _headingLines);
            var wordPx = Columns[column].Split(' ').Max(style.WidthPx) + 1;
            var name = style.Wrap(Columns[column], Math.Clamp(wordPx, first.Width - _gapPx, first.Width + (2 * _indentPx)), lines);
            var middlePx = Math.Min(CellAt(column, y).Middle.X, freeUpToPx - (name.WidthPx / 2));
            name.Draw(canvas, middlePx, y - name.HeightPx, Anchor.Middle);
            freeUpToPx = middlePx - (name.WidthPx / 2) - (2 * _signPx);
        }

        foreach (var line in Lines)
        {
            if (line.IsHeading)
            {
                canvas.LevelLine(room.X, room.Right, y, Theme.GridStyle);
            }

            var indentPx = line.IsHeading || room.IsNarrow ? 0 : _indentPx;
            (line.IsHeading ? strong : plain).Draw(canvas, new(room.X + indentPx, y + (first.Height / 2)), line.Label);
            y += room.IsNarrow && line.Cells.Count > 0 ? plain.LinePx + (2 * _gapPx) : 0;
            foreach (var column in line.Cells.Count > 0 ? columns : [])
            {
                DrawCell(canvas, line.Cells[column], CellAt(column, y), line.HasBoldCells ? strong : plain);
            }

            y += first.Height;
        }

        return y;
    }

    /// <summary>Returns where the headings of the columns end. They stand beside it, or on a phone below it.</summary>
    private double DrawLegend(ICanvas canvas, Room room, TextStyle style)
    {
        var (x, y) = (room.X + _signPx, room.Y + (room.IsNarrow ? DeckStyles.LinePx / 2 : DeckStyles.LinePx));
        foreach (var (rank, word) in new[] { (Rank.Best, Signs.Best), (Rank.Worst, Signs.Worst) })
        {
            DrawSign(canvas, rank, new(x, y));
            style.In(Theme.Muted).Draw(canvas, new(x + (2 * _signPx), y), word);
            x += style.WidthPx(word) + (2 * _indentPx);
        }

        if (LegendNote.Length > 0)
        {
            style.In(Theme.Muted).Draw(canvas, new(x - (2 * _signPx), y), LegendNote);
        }

        return room.Y + (DeckStyles.LinePx * (room.IsNarrow ? 1 + _narrowHeadingLines : _headingLines));
    }

    private double WidestCellPx(TextStyle style) =>
        (3 * _signPx) + Lines.SelectMany(line => line.Cells).Select(cell => style.WidthPx(cell.Text)).DefaultIfEmpty().Max();

    private string Describe(ScoreLine line)
    {
        string SignOf(ScoreCell cell) => cell.Rank == Rank.Best ? Signs.Best : Signs.Worst;
        string Said(ScoreCell cell) => cell.Rank == Rank.Between ? cell.Text : $"{cell.Text} ({SignOf(cell)})";
        var cells = string.Join(", ", Columns.Zip(line.Cells, (column, cell) => $"{column} {Said(cell)}"));
        return cells.Length == 0 ? $"{line.Label}." : $"{line.Label}: {cells}.";
    }
}
