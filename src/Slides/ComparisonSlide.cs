using ScottPlot;
using SkiaSharp;
using WalSweep.Analysis.Alternatives;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;

namespace WalSweep.Slides;

/// <summary>The slide of <c>--compare</c>: a panel of bars for each measure that moves. They share the axis of the values.</summary>
internal sealed class ComparisonSlide
{
    private const float _lowestRowPx = 22, _highestRowPx = 120, _largestTextPx = 32, _gapPx = 24, _widestNamePx = 300;

    /// <summary>What the title, the headings and the footer take.</summary>
    private const float _marginsPx = 340;

    /// <summary>The space between two versions, and the thickness of a bar, in rows.</summary>
    private const float _groupGap = 0.4f, _thickness = 0.72f;

    /// <summary>A panel's width in font sizes, so that there is room for bars beside their numbers.</summary>
    private const float _panelEms = 8.5f;

    private static readonly SlideText _noteFont = SlideTheme.Text with { SizePx = 26 };

    private readonly List<string> _notes;
    private readonly ValueComparison _comparison;
    private readonly List<ComparedMeasure> _measures;
    private readonly bool _showsReason;
    private readonly int _rowsPerVersion;
    private readonly float _heightInRows;

    private ComparisonSlide(ValueComparison comparison)
    {
        _comparison = comparison;
        var table = new ValueTable(comparison);
        _measures = table.Moving;
        _showsReason = table.ShowsReason;
        _rowsPerVersion = comparison.Rows.Count / comparison.Sweep.Protocols.Count;
        _heightInRows = MiddleOf(comparison.Rows.Count - 1) + 0.5f;
        const float WidthPx = Slide.WidthPx - (2 * Slide.MarginPx);
        _notes = [.. ComparisonNotes.Of(comparison).SelectMany(note => _noteFont.Wrap(note, WidthPx, int.MaxValue))];
    }

    private float NotesPx => _notes.Count * _noteFont.LinePx;

    /// <summary>With too many rows to read on 16:9, the slide gets taller.</summary>
    internal static Slide Of(ValueComparison comparison)
    {
        // If Skia cannot be loaded, this throws before a finalizer can end the process.
        _ = SkiaSharpVersion.Native;
        var drawing = new ComparisonSlide(comparison);
        var neededPx = _marginsPx + drawing.NotesPx + (drawing._heightInRows * _lowestRowPx);
        return new(comparison.Question.Title, ComparisonNotes.Origin(comparison), drawing.Draw)
        {
            Size = new(Slide.WidthPx, Math.Max(Slide.HeightPx, (int)neededPx)),
        };
    }

    /// <summary>How many rows lie above the middle of a row.</summary>
    private float MiddleOf(int row) => row + 0.5f + (_groupGap * (row / _rowsPerVersion));

    private Color ColourOf(ComparedRow row) =>
        Color.FromHex(VersionTheme.ColourOf(VersionTheme.IndexOf(row.Version, _comparison.Sweep.Protocols), isDark: false));

    private void Draw(SKCanvas canvas, SKRect box)
    {
        const float HeadingsPx = 70, TextPerRow = 0.8f;
        box.Bottom -= NotesPx;
        foreach (var (index, line) in _notes.Index())
        {
            _noteFont.Draw(canvas, line, box.Left, box.Bottom + _noteFont.SizePx + (index * _noteFont.LinePx));
        }

        var rowPx = Math.Min(_highestRowPx, (box.Height - HeadingsPx - _gapPx) / _heightInRows);
        var columns = 1 + _comparison.Question.Keys.Count + _measures.Count + (_showsReason ? 1 : 0);
        var textPx = Math.Min(Math.Min(_largestTextPx, TextPerRow * rowPx), box.Width / (columns * _panelEms));
        var font = SlideTheme.Text with { SizePx = MathF.Floor(textPx) };
        var heightPx = rowPx * _heightInRows;
        var area = SKRect.Create(box.Left, box.MidY + ((HeadingsPx - _gapPx - heightPx) / 2), box.Width, heightPx);

        area.Left += DrawNames(canvas, area, font with { IsBold = true }, "", row => row.Version.Label, _rowsPerVersion);
        var rowsPerValue = _rowsPerVersion;
        foreach (var (index, key) in _comparison.Question.Keys.Index())
        {
            rowsPerValue /= key.Values.Count;
            area.Left += DrawNames(canvas, area, font, key.Name, row => row.Values[index].Text, rowsPerValue);
        }

        if (_showsReason)
        {
            area.Right -= Math.Min(_widestNamePx, _comparison.Rows.Max(row => font.WidthPx(ValueTable.ReasonOf(row))));
            DrawNames(canvas, area with { Left = area.Right, Right = box.Right }, font, ValueTable.ReasonHeading, ValueTable.ReasonOf, 1);
        }

        if (_measures.Count == 0 && !_showsReason)
        {
            font.Draw(canvas, ValueTable.NothingMoves, area.Left + _gapPx, area.MidY + ToBaseline(font));
        }

        foreach (var (index, measure) in _measures.Index())
        {
            var widthPx = area.Width / _measures.Count;
            var panel = SKRect.Create(area.Left + (index * widthPx), area.Top, widthPx - _gapPx, area.Height);
            DrawHeading(canvas, measure.Heading, panel, font);
            using var plot = PanelOf(measure, panel, font);
            ChartPlot.Draw(plot, canvas, new(Slide.WidthPx, box.Bottom));
        }
    }

    /// <summary>Draws a column of text, with a name in every k-th row. Returns its width.</summary>
    private float DrawNames(SKCanvas canvas, SKRect area, SlideText font, string heading, Func<ComparedRow, string> nameOf, int every)
    {
        var names = _comparison.Rows.Select(row => DisplayText.Clean(nameOf(row))).ToList();
        var headingPx = (font with { IsBold = true }).WidthPx(heading);
        var namesPx = names.Max(font.WidthPx);
        var fitted = font with { SizePx = font.SizePx * Math.Min(1, _widestNamePx / namesPx) };
        DrawHeading(canvas, heading, area, font);
        for (var row = 0; row < names.Count; row += every)
        {
            fitted.Draw(canvas, names[row], area.Left, area.Top + (area.Height * MiddleOf(row) / _heightInRows) + ToBaseline(fitted));
        }

        return Math.Max(headingPx, Math.Min(namesPx, _widestNamePx)) + _gapPx;
    }

    private static void DrawHeading(SKCanvas canvas, string heading, SKRect below, SlideText font)
    {
        var bold = font with { IsBold = true };
        var lines = heading.Length == 0 ? [] : bold.Wrap(heading, below.Width, mostLines: 3);
        foreach (var (index, line) in lines.Index())
        {
            bold.Draw(canvas, line, below.Left, below.Top - (_gapPx / 2) - ((lines.Count - 1 - index) * bold.LinePx));
        }
    }

    /// <summary>From the middle of a line of text.</summary>
    private static float ToBaseline(SlideText font) => 0.35f * font.SizePx;

    /// <summary>Bars start at 0, and have their number at the end. A value that never ends gets a black bar across the panel.</summary>
    private Plot PanelOf(ComparedMeasure measure, SKRect panel, SlideText font)
    {
        const float LabelGapPx = 8;
        var finite = _comparison.Rows.Where(row => double.IsFinite(measure.Of(row).Value)).ToList();
        var largest = finite.Select(row => measure.Of(row).Value).Append(double.Epsilon).Max();
        var longestPx = panel.Width - LabelGapPx - finite.Select(row => font.WidthPx(measure.TextOf(row))).DefaultIfEmpty().Max();

        var plot = ChartPlot.Blank(font.SizePx);
        plot.Axes.Frameless();
        plot.Add.VerticalLine(0, width: 3, PlotStyles.Muted);
        foreach (var (index, row) in _comparison.Rows.Index())
        {
            var value = measure.Of(row).Value;
            var isEndless = !double.IsFinite(value) && measure != ComparedMeasure.LostWrites;
            var end = new Coordinates(double.IsFinite(value) ? longestPx * (value / largest) : 0, -MiddleOf(index));
            plot.Add.Bar(new ScottPlot.Bar
            {
                Orientation = Orientation.Horizontal,
                Position = end.Y,
                Size = _thickness,
                Value = isEndless ? panel.Width : end.X,
                FillColor = isEndless ? PlotColours.NotRecovered : ColourOf(row),
                LineWidth = 0,
            });
            var text = isEndless && measure.TextOf(row) == ComparedMeasure.LeftOutText ? "some never end" : measure.TextOf(row);
            var labelFont = isEndless ? font.ShrunkTo(text, panel.Width - (2 * LabelGapPx), 0) with { Colour = SKColors.White } : font;
            plot.Add.Plottable(new PlotLabel(text, end, labelFont) { OffsetX = LabelGapPx, OffsetY = ToBaseline(font) });
        }

        plot.Axes.SetLimits(0, panel.Width, -_heightInRows, 0);
        plot.Layout.Fixed(new PixelRect(panel.Left, panel.Right, panel.Bottom, panel.Top));
        return plot;
    }
}
