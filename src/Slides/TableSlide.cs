using SkiaSharp;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>A table of the page as a slide, with notes below it. It takes the largest type that fits.</summary>
internal static class TableSlide
{
    private const float _largestPx = 36, _smallestPx = 14, _lineFactor = 1.25f, _paddingFactor = 0.3f;
    private const int _mostLines = 20;

    private static readonly SKColor _broken = SKColor.Parse(Palette.VermillionText(isDark: false));

    /// <summary>The <paramref name="small"/> tables stand side by side below the main one.</summary>
    internal static Slide Of(
        string title, string origin, ReportTable table, IReadOnlyList<string> notes, IReadOnlyList<ReportTable> small) =>
        new(title, origin, (canvas, box) =>
        {
            const float GapPx = 30, FirstShare = 0.43f;
            float[] widthsPx = small.Count == 2 ? [FirstShare * box.Width, ((1 - FirstShare) * box.Width) - GapPx] : [box.Width];
            var smallFactor = small.Count == 2 ? 0.8f : 1;
            List<Layout> At(float sizePx) =>
            [
                new(CellsOf(table), notes, box.Width, sizePx),
                .. small.Zip(widthsPx, (one, widthPx) => new Layout(CellsOf(one), [], widthPx, smallFactor * sizePx)),
            ];
            var layouts = At(_largestPx);
            bool Fits() => layouts.TrueForAll(one => one.FitsWidth)
                && layouts[0].HeightPx + layouts.Skip(1).Select(one => one.HeightPx - one.SizePx).DefaultIfEmpty().Max() <= box.Height;
            while (layouts[0].SizePx > _smallestPx && !Fits())
            {
                layouts = At(layouts[0].SizePx - 1);
            }

            layouts[0].Draw(canvas, box.Left, box.Top);
            foreach (var (index, layout) in layouts.Skip(1).Index())
            {
                layout.Draw(canvas, box.Left + (index * (widthsPx[0] + GapPx)), box.Top + layouts[0].HeightPx);
            }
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
            _note = SlideTheme.Text with { SizePx = sizePx };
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

            foreach (var (index, note) in _notes.Index())
            {
                _note.Draw(canvas, note, left, top + ((index + 1.6f) * _lineFactor * _note.SizePx));
            }
        }

        private float HeightOf(List<string>[] line) => SizePx * ((_lineFactor * line.Max(cell => cell.Count)) + _paddingFactor);

        private SlideText FontOf(int line, int column) =>
            new(SizePx, line == 0 || Cells[line][column].IsBroken, Cells[line][column].IsBroken ? _broken : SlideTheme.Text.Colour);
    }
}
