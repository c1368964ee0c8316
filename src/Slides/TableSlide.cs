using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>A table of the page as a slide, with notes below it. It takes the largest type that fits.</summary>
internal static class TableSlide
{
    private const float _largestPx = 40, _smallestPx = 14, _lineFactor = 1.25f, _paddingFactor = 0.5f, _largestNotePx = 30;
    private const int _mostLines = 20;

    private static readonly SKColor _broken = SKColor.Parse(Palette.VermillionText(isDark: false));
    private static readonly SKColor _chosen = SKColor.Parse(Analysis.Charts.Theme.OnGround(Palette.SkyBlue, 20, isDark: false));

    /// <summary><paramref name="chosen"/> is the name of a version whose column stands out, if the table is turned.</summary>
    internal static Slide Of(string title, string origin, ReportTable table, IReadOnlyList<string> notes, string? chosen = null) =>
        new(title, origin, (canvas, box) =>
        {
            var layout = new Layout(CellsOf(table), notes, box.Width, _largestPx);
            while (layout.SizePx > _smallestPx && !(layout.FitsWidth && layout.HeightPx <= box.Height))
            {
                layout = new(layout.Cells, notes, box.Width, layout.SizePx - 2);
            }

            var marked = table.IsTurned && chosen is not null ? table.Rows.ToList().FindIndex(row => row.Version == chosen) : -1;
            layout.Draw(canvas, box, marked < 0 ? -1 : marked + 1, alignsRight: table.IsTurned);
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
        private readonly List<string> _notes;
        private readonly SlideText _note;

        internal Layout(ReportCell[][] cells, IReadOnlyList<string> notes, float widthPx, float sizePx)
        {
            (Cells, SizePx) = (cells, sizePx);
            _note = SlideTheme.Text with { SizePx = Math.Min(sizePx, _largestNotePx) };
            _notes = [.. notes.SelectMany(note => _note.Wrap(note, widthPx, _mostLines))];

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

        internal float HeightPx => _lines.Sum(HeightOf) + ((_notes.Count + 1) * _lineFactor * _note.SizePx);

        internal void Draw(SKCanvas canvas, PixelRect box, int markedColumn, bool alignsRight)
        {
            using var paint = new SKPaint { Color = _chosen };
            float LeftOf(int column) => box.Left + _widthsPx.Take(column).Sum();
            if (markedColumn >= 0)
            {
                canvas.DrawRect(LeftOf(markedColumn), box.Top, _widthsPx[markedColumn], _lines.Sum(HeightOf), paint);
            }

            var top = box.Top;
            foreach (var (at, line) in _lines.Index())
            {
                foreach (var (column, parts) in line.Index())
                {
                    // Headings stand on their rule.
                    var (font, skipped) = (FontOf(at, column), at == 0 ? line.Max(cell => cell.Count) - parts.Count : 0);
                    foreach (var (index, part) in parts.Index())
                    {
                        var left = alignsRight && column > 0 ? LeftOf(column + 1) - (SizePx / 2) - font.WidthPx(part) : LeftOf(column);
                        font.Draw(canvas, part, left, top + (SizePx * ((_paddingFactor / 2) + 1 + (_lineFactor * (skipped + index)))));
                    }
                }

                top += HeightOf(line);
                paint.Color = SlideTheme.Skia(at == 0 ? SlideTheme.Ink : SlideTheme.GridLine);
                canvas.DrawRect(box.Left, top - 1, box.Width, 2, paint);
            }

            foreach (var (index, note) in _notes.Index())
            {
                _note.Draw(canvas, note, box.Left, top + ((index + 1.6f) * _lineFactor * _note.SizePx));
            }
        }

        private float HeightOf(List<string>[] line) => SizePx * ((_lineFactor * line.Max(cell => cell.Count)) + _paddingFactor);

        private SlideText FontOf(int line, int column) =>
            new(SizePx, line == 0 || Cells[line][column].IsBroken, Cells[line][column].IsBroken ? _broken : SlideTheme.Text.Colour);
    }
}
