namespace WalSweep.Analysis.Charts;

/// <summary>A line in a cell of a <see cref="BarTable"/>: a text, a bar, or a bar with a text at its end.</summary>
internal sealed record CellLine(string Text, TextStyle Style)
{
    /// <summary>The bar's length as a share of the longest; null for no bar. An infinite one fills the cell, under its text.</summary>
    internal double? Share { get; private init; }

    internal string Fill { get; private init; } = "";

    internal string? Tooltip { get; init; }

    internal bool IsLabelledBar => Share is not null && Text.Length > 0;

    internal static CellLine Bar(double share, string fill) => new CellLine("", TextStyle.Detail).After(share, fill);

    /// <summary>The same text at the end of a bar.</summary>
    internal CellLine After(double share, string fill) => this with { Share = share, Fill = fill };
}

/// <summary>A row of a <see cref="BarTable"/>, with a cell for each heading.</summary>
internal sealed record BarRow(List<CellLine[]> Cells)
{
    internal Action<ICanvas, BoxPx>? DrawBehind { get; init; }
}

/// <summary>A table with bars in its cells. Columns that do not fit the width continue below, under the same keys.</summary>
internal sealed record BarTable(List<string> Headings, List<BarRow> Rows) : IPicture
{
    private const double _linePx = 14, _gapPx = 12, _labelGapPx = 4, _stubPx = 2, _paddingPx = 8, _groupGapPx = 8;

    /// <summary>A longer text wraps.</summary>
    private const double _widestTextPx = 190, _widestNarrowTextPx = 134;

    /// <summary>The share of its line that a bar fills, and how many times its least height a row may take on a slide.</summary>
    private const double _thickness = 0.74, _mostStretch = 3;

    /// <summary>How many of the first columns name the rows.</summary>
    internal int KeyCount { get; init; } = 1;

    /// <summary>Without lines between the rows, a key is written once for its group, and the bars start from an upright line.</summary>
    internal bool HasRules { get; init; } = true;

    public string Description => string.Join("; ", Rows.Select(Describe));

    public double LeastWidthPx => Columns.Sum(column => LeastWidthOf(column, _widestTextPx)) - _gapPx;

    private IEnumerable<int> Columns => Enumerable.Range(0, Headings.Count);

    private double PaddingPx => HasRules ? _paddingPx : 0;

    public double Draw(ICanvas canvas, Room room)
    {
        double[] widthsPx = [.. Columns.Select(column => LeastWidthOf(column, room.IsNarrow ? _widestNarrowTextPx : _widestTextPx))];
        var blocks = PlaceColumns(widthsPx, room.Width + _gapPx);
        var y = room.Y;
        foreach (var block in blocks)
        {
            var own = room with { Y = block == blocks[0] ? y : y + _gapPx, Height = ((room.Height + _gapPx) / blocks.Count) - _gapPx };
            y = DrawBlock(canvas, [.. Columns.Take(KeyCount), .. block], widthsPx, own);
        }

        return y;
    }

    private static TextBlock Wrap(string text, TextStyle style, double columnPx) =>
        (style with { LinePx = _linePx }).Wrap(text, columnPx - _gapPx);

    private static double HeightOf(CellLine line, double columnPx) =>
        line.Share is null ? Wrap(line.Text, line.Style, columnPx).HeightPx : _linePx;

    private IEnumerable<CellLine> LinesIn(int column) => Rows.SelectMany(row => row.Cells[column]);

    private bool HasBars(int column) => LinesIn(column).Any(line => line.Share is not null);

    /// <summary>Whether a key and those before it are as in the row above.</summary>
    private bool Repeats(int row, int column) => !HasRules && row > 0 && column < KeyCount
        && Columns.Take(column + 1).All(key => Rows[row].Cells[key].SequenceEqual(Rows[row - 1].Cells[key]));

    private double GapAbove(int row) => HasRules || row == 0 || Repeats(row, 0) ? 0 : _groupGapPx;

    private double LeastWidthOf(int column, double widestTextPx)
    {
        var shortestBarPx = HasRules ? 22 : 34;
        double WidthOf(CellLine line) => line.Share switch
        {
            null => Math.Min(widestTextPx, line.Style.WidthPx(line.Text)),
            double.PositiveInfinity => _labelGapPx + line.Style.WidthPx(line.Text),
            _ => shortestBarPx + _labelGapPx + line.Style.WidthPx(line.Text),
        };
        return _gapPx + Math.Max(LinesIn(column).Max(WidthOf), Headings[column].Split(' ').Max(TextStyle.Strong.WidthPx));
    }

    /// <summary>Fills each block with as many columns as fit. What is left widens the narrowest columns of bars.</summary>
    private List<List<int>> PlaceColumns(double[] widthsPx, double widthPx)
    {
        const double MostForKeys = 0.7;
        var squeeze = Math.Min(1, MostForKeys * widthPx / widthsPx[..KeyCount].Sum());
        for (var key = 0; key < KeyCount; key++)
        {
            widthsPx[key] *= squeeze;
        }

        var roomPx = widthPx - widthsPx[..KeyCount].Sum();
        List<List<int>> blocks = [[]];
        foreach (var column in Columns.Skip(KeyCount))
        {
            // Half a pixel is to spare, so that the table fits its own least width despite rounding.
            widthsPx[column] = Math.Min(widthsPx[column], roomPx);
            if (blocks[^1].Append(column).Sum(one => widthsPx[one]) > roomPx + 0.5)
            {
                blocks.Add([]);
            }

            blocks[^1].Add(column);
        }

        foreach (var block in blocks)
        {
            var bars = block.Where(HasBars).OrderByDescending(column => widthsPx[column]).ToList();
            var leftPx = roomPx - block.Except(bars).Sum(column => widthsPx[column]);
            foreach (var (index, column) in bars.Index())
            {
                widthsPx[column] = Math.Max(widthsPx[column], leftPx / (bars.Count - index));
                leftPx -= widthsPx[column];
            }
        }

        return blocks;
    }

    private double DrawBlock(ICanvas canvas, List<int> columns, double[] widthsPx, Room room)
    {
        var headings = columns.ConvertAll(column => Wrap(Headings[column], TextStyle.Strong, widthsPx[column] + _labelGapPx));
        var rows = PlaceRows(columns, widthsPx, room.Below(room.Y + headings.Max(heading => heading.HeightPx) + _labelGapPx));
        foreach (var (row, box) in Rows.Zip(rows).Where(_ => HasRules))
        {
            row.DrawBehind?.Invoke(canvas, box);
            canvas.LevelLine(box.X, box.Right, box.Y, Theme.GridStyle);
        }

        // Bars without a text have one scale in all columns.
        var plainPx = columns.Where(HasBars).Select(column => widthsPx[column] - _gapPx).DefaultIfEmpty().Min();
        var x = room.X;
        foreach (var (column, heading) in columns.Zip(headings))
        {
            heading.Draw(canvas, x, rows[0].Y - _labelGapPx - heading.HeightPx);
            var labelsPx = LinesIn(column).Where(line => line.IsLabelledBar && line.Share < double.PositiveInfinity)
                .Select(line => _labelGapPx + line.Style.WidthPx(line.Text));
            var longestPx = labelsPx.Select(labelPx => widthsPx[column] - _gapPx - labelPx).DefaultIfEmpty(plainPx).Min();
            foreach (var (row, box) in rows.Index().Where(row => !Repeats(row.Index, column)))
            {
                DrawCell(canvas, Rows[row].Cells[column], box with { X = x, Width = widthsPx[column] }, longestPx);
            }

            if (!HasRules && HasBars(column))
            {
                canvas.UprightLine(x, rows[0].Y, rows[^1].Bottom, "frame");
            }

            x += widthsPx[column];
        }

        return rows[^1].Bottom;
    }

    /// <summary>On a slide, the rows stretch to fill the room.</summary>
    private List<BoxPx> PlaceRows(List<int> columns, double[] widthsPx, Room room)
    {
        double CellPx(BarRow row, int column) => row.Cells[column].Sum(line => HeightOf(line, widthsPx[column]));
        var heightsPx = Rows.ConvertAll(row => PaddingPx + Math.Max(_linePx, columns.Max(column => CellPx(row, column))));
        var gapsPx = Enumerable.Range(0, Rows.Count).Sum(GapAbove);
        var stretch = Math.Clamp((room.Height / (heightsPx.Sum() + gapsPx)) ?? 1, 1, _mostStretch);
        List<BoxPx> rows = [];
        foreach (var (row, heightPx) in heightsPx.Index())
        {
            var topPx = (row == 0 ? room.Y : rows[^1].Bottom) + (stretch * GapAbove(row));
            rows.Add(new(room.X, topPx, room.Width, stretch * heightPx));
        }

        return rows;
    }

    private void DrawCell(ICanvas canvas, CellLine[] lines, BoxPx box, double longestPx)
    {
        // A bar that is alone in its cell grows with the row.
        double LinePx(CellLine line) => lines is [{ IsLabelledBar: true }] ? box.Height : HeightOf(line, box.Width);
        var y = box.Middle.Y - (lines.Sum(LinePx) / 2);
        foreach (var line in lines)
        {
            if (line.Share is null)
            {
                Wrap(line.Text, line.Style, box.Width).Draw(canvas, box.X, y);
            }
            else
            {
                var thickPx = _thickness * LinePx(line);
                DrawBar(canvas, line, new(box.X, y + ((LinePx(line) - thickPx) / 2), box.Width - _gapPx, thickPx), longestPx);
            }

            y += LinePx(line);
        }
    }

    private void DrawBar(ICanvas canvas, CellLine line, BoxPx whole, double longestPx)
    {
        // Without an upright line, a value of 0 keeps a stub, whose colour shows where it fell.
        var isEndless = line.Share == double.PositiveInfinity;
        var lengthPx = Math.Max(HasRules ? _stubPx : 0, line.Share > 0 ? line.Share.Value * longestPx : 0);
        var bar = isEndless ? whole : whole with { Width = lengthPx };
        canvas.Rectangle(bar, line.Fill, line.Tooltip);
        line.Style.Draw(canvas, new((isEndless ? bar.X : bar.Right) + _labelGapPx, bar.Middle.Y), line.Text);
    }

    private string Describe(BarRow row)
    {
        static string TextOf(CellLine[] cell) => string.Join(", ", cell.Select(line => line.Text).Where(text => text.Length > 0));
        var keys = row.Cells.Take(KeyCount).Select(cell => cell[0].Text);
        var values = Columns.Skip(KeyCount).Select(column => $"{Headings[column]} {TextOf(row.Cells[column])}");
        return $"{string.Join(", ", keys)}: {string.Join(", ", values)}";
    }
}
