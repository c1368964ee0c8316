using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>A value above its bar. <c>Length</c> is the share of the column that the bar fills.</summary>
internal sealed record BarCell(string Text, string TextStyle, double Length, string BarStyle);

/// <summary>A row of a <see cref="BarTable"/>, with the lines of its label.</summary>
internal sealed record BarRow(List<(string Text, string Style)> Label, List<BarCell> Cells)
{
    internal Action<ICanvas, BoxPx>? DrawBehind { get; init; }
}

/// <summary>A table of bars: a row for each step, and a column for each measure.</summary>
internal sealed record BarTable(List<string> Headings, List<BarRow> Rows)
{
    internal const double LabelIndentPx = 12;

    private const double _linePx = 15, _columnGapPx = 16, _barHeightPx = 10, _stubPx = 2;
    private const int _mostHeadingLines = 3;

    internal required double LabelPx { get; init; }

    internal required double ColumnPx { get; init; }

    /// <summary>The height of a row whose label has up to two lines.</summary>
    internal required double RowPx { get; init; }

    internal double HeightPx => HeadingPx + Rows.Sum(HeightOf);

    private double BarPx => ColumnPx - _columnGapPx;

    private double HeadingPx => 7 + (_linePx * Headings.Max(heading => LinesOf(heading).Count));

    internal void Draw(ICanvas canvas, double topPx)
    {
        topPx += HeadingPx;
        foreach (var (column, heading) in Headings.Index())
        {
            var lines = LinesOf(heading);
            var y = topPx - 8 - (_linePx * (lines.Count - 1));
            Figure.DrawLines(canvas, lines, "detail", LeftOf(column), _linePx, ref y);
        }

        foreach (var row in Rows)
        {
            var box = new BoxPx(Figure.MarginPx, topPx, LabelPx + (Headings.Count * ColumnPx), HeightOf(row));
            DrawRow(canvas, row, box);
            topPx = box.Bottom;
        }
    }

    private List<string> LinesOf(string heading) => DisplayText.Wrap(heading, BarPx + 6, Theme.DetailSizePx, _mostHeadingLines);

    private double HeightOf(BarRow row) => RowPx + (_linePx * Math.Max(0, row.Label.Count - 2));

    private double LeftOf(int column) => Figure.MarginPx + LabelPx + (column * ColumnPx);

    private void DrawRow(ICanvas canvas, BarRow row, BoxPx box)
    {
        var middle = box.Middle.Y;
        row.DrawBehind?.Invoke(canvas, box);
        canvas.Line([new(box.X, box.Y), new(box.Right, box.Y)], Theme.GridStyle);
        for (var line = 0; line < row.Label.Count; line++)
        {
            var (text, style) = row.Label[line];
            canvas.Text(new(box.X + LabelIndentPx, middle + 4 + (_linePx * (line - ((row.Label.Count - 1) / 2.0)))), text, style);
        }

        foreach (var (column, cell) in row.Cells.Index())
        {
            canvas.Text(new(LeftOf(column), middle - 3), cell.Text, cell.TextStyle);

            // A value of 0 keeps a stub, whose colour shows where it fell.
            var widthPx = cell.Length > 0 ? Math.Clamp(BarPx * cell.Length, _stubPx, BarPx) : _stubPx;
            canvas.Rectangle(new(LeftOf(column), middle + 3, widthPx, _barHeightPx), cell.BarStyle);
        }
    }
}
