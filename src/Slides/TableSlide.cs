using SkiaSharp;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using Palette = WalSweep.Analysis.Charts.Palette;

namespace WalSweep.Slides;

/// <summary>A table as a slide. It takes the largest type that fits, or a slightly smaller one in which no cell wraps.</summary>
internal static class TableSlide
{
    private const float _largestPx = 40, _smallestUnwrappedPx = 30, _smallestPx = 14;
    private const float _lineFactor = 1.25f, _paddingFactor = 0.3f, _mostAddedPaddingFactor = 0.8f;
    private const int _mostLines = 20;

    private static readonly SKColor _broken = SKColor.Parse(Palette.VermillionText(isDark: false));
    private static readonly SKColor _gain = SKColor.Parse(Palette.GreenLine(isDark: false));

    internal static Slide Of(string title, string origin, ReportTable table) => new(title, origin, (canvas, box) =>
    {
        var cells = CellsOf(table);
        var layouts = Enumerable.Sequence(_largestPx, _smallestPx, -1).Select(sizePx => new Layout(cells, box.Width, sizePx));
        var fitting = layouts.Where(layout => layout.FitsWidth && layout.HeightPx <= box.Height);
        var unwrapped = fitting.TakeWhile(layout => layout.SizePx >= _smallestUnwrappedPx).FirstOrDefault(layout => !layout.Wraps);
        var chosen = unwrapped ?? fitting.FirstOrDefault() ?? new(cells, box.Width, _smallestPx);
        chosen.Draw(canvas, box);
    });

    /// <summary>By line and column, with the headings first.</summary>
    private static Cell[][] CellsOf(ReportTable table)
    {
        var shown = table.ShownColumns();
        Cell[] CellsIn(ReportRow row) => Array.ConvertAll(shown, column => new Cell(row.Cells[column].Text, ColourOf(row.Cells[column])));
        var headings = Array.ConvertAll(shown, column => new Cell(table.Columns[column].Heading!, Colour: null));
        Cell[][] upright = [headings, .. table.Rows.Select(CellsIn)];
        return table.IsTurned ? [.. headings.Select((_, column) => Array.ConvertAll(upright, line => line[column]))] : upright;
    }

    private static SKColor? ColourOf(ReportCell cell) => cell switch
    {
        { IsBroken: true } => _broken,
        { IsGain: true } => _gain,
        _ => null,
    };

    /// <summary>A cell with a colour is also bold.</summary>
    private sealed record Cell(string Text, SKColor? Colour);

    private sealed class Layout
    {
        private readonly float[] _widthsPx;
        private readonly List<string>[][] _lines;

        internal Layout(Cell[][] cells, float widthPx, float sizePx)
        {
            (Cells, SizePx) = (cells, sizePx);

            // Each column gets its longest word. The rest is shared by how much each would still need to avoid wrapping.
            var least = WidthsPx(text => text.Split(' '));
            var most = WidthsPx(text => [text]);
            var (spare, wanted) = (widthPx - least.Sum(), most.Sum() - least.Sum());
            FitsWidth = spare >= 0;
            _widthsPx = new float[least.Length];
            for (var column = 0; column < least.Length; column++)
            {
                var (low, high) = (least[column], most[column]);
                _widthsPx[column] = !FitsWidth ? low * widthPx / least.Sum()
                    : spare >= wanted ? high * widthPx / most.Sum()
                    : low + ((high - low) * spare / wanted);
            }

            _lines =
            [
                .. cells.Select((line, at) => line.Select((cell, column) =>
                    FontOf(at, column).Wrap(cell.Text, _widthsPx[column] - sizePx + 1, _mostLines)).ToArray()),
            ];
        }

        internal float SizePx { get; }

        internal bool FitsWidth { get; }

        internal float HeightPx => _lines.Sum(HeightOf) + (SizePx / 2);

        internal bool Wraps => _lines.Any(line => line.Any(cell => cell.Count > 1));

        private Cell[][] Cells { get; }

        internal void Draw(SKCanvas canvas, SKRect box)
        {
            // The rows share the height that is left.
            var addedPx = Math.Clamp((box.Height - HeightPx) / _lines.Length, 0, _mostAddedPaddingFactor * SizePx);
            var (left, top) = (box.Left, box.Top);
            using var paint = new SKPaint();
            foreach (var (at, line) in _lines.Index())
            {
                top += addedPx / 2;
                foreach (var (column, parts) in line.Index())
                {
                    // Headings stand on their rule.
                    var (font, skipped) = (FontOf(at, column), at == 0 ? line.Max(cell => cell.Count) - parts.Count : 0);
                    foreach (var (index, part) in parts.Index())
                    {
                        var x = left + _widthsPx[..column].Sum();
                        font.Draw(canvas, part, x, top + (SizePx * ((_paddingFactor / 2) + 1 + (_lineFactor * (skipped + index)))));
                    }
                }

                top += HeightOf(line) + (addedPx / 2);
                paint.Color = at == 0 ? SlideTheme.Ink : SlideTheme.GridLine;
                canvas.DrawRect(left, top - 1, _widthsPx.Sum(), 2, paint);
            }
        }

        /// <summary>For each column, the width of the widest part of a text, with a gap.</summary>
        private float[] WidthsPx(Func<string, string[]> partsOf)
        {
            var widthsPx = new float[Cells[0].Length];
            for (var line = 0; line < Cells.Length; line++)
            {
                for (var column = 0; column < widthsPx.Length; column++)
                {
                    foreach (var part in partsOf(DisplayText.Clean(Cells[line][column].Text)))
                    {
                        widthsPx[column] = Math.Max(widthsPx[column], SizePx + FontOf(line, column).WidthPx(part));
                    }
                }
            }

            return widthsPx;
        }

        private float HeightOf(List<string>[] line) => SizePx * ((_lineFactor * line.Max(cell => cell.Count)) + _paddingFactor);

        private SlideText FontOf(int line, int column) =>
            new(SizePx, line == 0 || Cells[line][column].Colour is not null, Cells[line][column].Colour ?? SlideTheme.Text.Colour);
    }
}
