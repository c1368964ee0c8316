using SkiaSharp;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>A table of the page as a slide. It takes the largest type that fits.</summary>
internal static class TableSlide
{
    private const float _largestPx = 36, _smallestPx = 14, _lineFactor = 1.25f, _paddingFactor = 0.3f;
    private const int _mostLines = 20;

    private static readonly SKColor _broken = SKColor.Parse(Palette.VermillionText(isDark: false));

    internal static Slide Of(string title, string origin, ReportTable table) => new(title, origin, (canvas, box) =>
    {
        var layout = new Layout(CellsOf(table), box.Width, _largestPx);
        while (layout.SizePx > _smallestPx && !(layout.FitsWidth && layout.HeightPx <= box.Height))
        {
            layout = new(layout.Cells, box.Width, layout.SizePx - 1);
        }

        layout.Draw(canvas, box.Left, box.Top);
    });

    /// <summary>By line and column, with the headings first.</summary>
    private static ReportCell[][] CellsOf(ReportTable table)
    {
        var shown = table.ShownColumns();
        ReportCell[][] upright =
        [
            [.. shown.Select(column => ReportCell.Of(table.Columns[column].Heading!))],
            .. table.Rows.Select(row => shown.Select(column => row.Cells[column]).ToArray()),
        ];
        return table.IsTurned ? [.. shown.Select((_, column) => upright.Select(line => line[column]).ToArray())] : upright;
    }

    private sealed class Layout
    {
        private readonly float[] _widthsPx;
        private readonly List<string>[][] _lines;

        internal Layout(ReportCell[][] cells, float widthPx, float sizePx)
        {
            (Cells, SizePx) = (cells, sizePx);

            // Each column gets its longest word. The rest is shared by how much each would still need to avoid wrapping.
            float[] Widths(Func<string, IEnumerable<string>> parts) =>
            [
                .. cells[0].Select((_, column) => sizePx + Enumerable.Range(0, cells.Length).Max(line =>
                    parts(DisplayText.Clean(cells[line][column].Text)).Max(FontOf(line, column).WidthPx))),
            ];
            var (least, most) = (Widths(text => text.Split(' ')), Widths(text => [text]));
            var (spare, wanted) = (widthPx - least.Sum(), most.Sum() - least.Sum());
            FitsWidth = spare >= 0;
            _widthsPx = !FitsWidth ? [.. least.Select(one => one * widthPx / least.Sum())]
                : spare >= wanted ? [.. most.Select(one => one * widthPx / most.Sum())]
                : [.. least.Zip(most, (low, high) => low + ((high - low) * spare / wanted))];
            _lines =
            [
                .. cells.Select((line, at) => line.Select((cell, column) =>
                    FontOf(at, column).Wrap(cell.Text, _widthsPx[column] - sizePx + 1, _mostLines)).ToArray()),
            ];
        }

        internal ReportCell[][] Cells { get; }

        internal float SizePx { get; }

        internal bool FitsWidth { get; }

        internal float HeightPx => _lines.Sum(HeightOf) + (SizePx / 2);

        internal void Draw(SKCanvas canvas, float left, float top)
        {
            using var paint = new SKPaint();
            foreach (var (at, line) in _lines.Index())
            {
                foreach (var (column, parts) in line.Index())
                {
                    // Headings stand on their rule.
                    var (font, skipped) = (FontOf(at, column), at == 0 ? line.Max(cell => cell.Count) - parts.Count : 0);
                    foreach (var (index, part) in parts.Index())
                    {
                        var x = left + _widthsPx.Take(column).Sum();
                        font.Draw(canvas, part, x, top + (SizePx * ((_paddingFactor / 2) + 1 + (_lineFactor * (skipped + index)))));
                    }
                }

                top += HeightOf(line);
                paint.Color = at == 0 ? SlideTheme.Ink : SlideTheme.GridLine;
                canvas.DrawRect(left, top - 1, _widthsPx.Sum(), 2, paint);
            }
        }

        private float HeightOf(List<string>[] line) => SizePx * ((_lineFactor * line.Max(cell => cell.Count)) + _paddingFactor);

        private SlideText FontOf(int line, int column) =>
            new(SizePx, line == 0 || Cells[line][column].IsBroken, Cells[line][column].IsBroken ? _broken : SlideTheme.Text.Colour);
    }
}
