using ScottPlot;
using ScottPlot.Plottables;
using SkiaSharp;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>A plot over one axis: a line for each version, with its 95 % band. Categories have no order, so they get dots.</summary>
internal sealed class LinePanels(PlotCounts counts, float textPx)
{
    /// <summary>Room above and below the scale, so that a line at 0 % or 100 % is not hidden by the frame.</summary>
    private const double _margin = 0.025;

    /// <summary>A legend with more names needs smaller type.</summary>
    private const int _mostLargeNames = 16;

    /// <summary>The strip for "never" lies this far outside the scale.</summary>
    private const double _stripFrom = 0.06, _stripTo = 0.15, _stripMiddle = (_stripFrom + _stripTo) / 2;

    /// <summary>The part of a bin over which the versions' dots spread, so that none hides another.</summary>
    private const double _spread = 0.6;

    private static readonly MarkerShape[] _repeatShapes =
        [MarkerShape.None, MarkerShape.OpenCircle, MarkerShape.Eks, MarkerShape.OpenSquare, MarkerShape.Cross];

    private static readonly MarkerShape[] _dotShapes =
        [MarkerShape.FilledCircle, MarkerShape.FilledDiamond, MarkerShape.FilledTriangleUp, MarkerShape.OpenCircle, MarkerShape.Eks];

    private readonly PlotPlan _plan = counts.Plan;
    private readonly PlotPanels _panels = new(counts.Plan.Across, ValueScale.Of(counts), textPx);
    private bool _hasUpperStrip, _hasLowerStrip;

    private bool IsOfCategories => _plan.Across.Field.Names is not null;

    internal PlotPanels Build()
    {
        double[] strips = [.. counts.Versions.SelectMany(counts.AllCellsOf).Select(StripOf)];
        (_hasUpperStrip, _hasLowerStrip) = (strips.Any(y => y > 1), strips.Any(y => y < 0));
        if (counts.Values.HasIntervals)
        {
            _panels.Notes.Add("Shaded: 95 % interval.");
        }

        if (_hasUpperStrip && _plan.Baseline is not null)
        {
            _panels.Notes.Add("Upper strip: never under the plotted version.");
        }

        if (_hasLowerStrip)
        {
            _panels.Notes.Add($"Lower strip: only under {_plan.Baseline!.Version.Label}.");
        }

        foreach (var panel in counts.Panels)
        {
            AddPanel(panel);
        }

        AddLegend();
        return _panels;
    }

    private void AddPanel(int panel)
    {
        Series[] lines = [.. counts.Versions.Select(version => LineOf(version, panel))];
        var plot = _panels.AddPanel(PlotText.Heading(_plan, panel) ?? "");
        var shapes = new PlotLine(plot, _panels.X, _panels.Y, new(textPx));
        Array.ForEach(lines, shapes.AddBand);
        Array.ForEach(lines, line => shapes.AddLine(line, _plan.Across.Axis.HasListedValues));
        plot.Grid.IsVisible = true;
        plot.Legend.FontName = PlotFonts.NameFor(string.Concat(lines.Select(line => line.Label)));
        plot.Axes.SetLimitsY(_hasLowerStrip ? -_stripTo : -_margin, 1 + (_hasUpperStrip ? _stripTo : _margin));
        plot.HideLegend();
        Scatter[] drawn = [.. plot.GetPlottables<Scatter>()];
        SetMarkers(plot, lines, drawn);
        if (_hasUpperStrip || _hasLowerStrip)
        {
            AddStrips(plot);
        }

        foreach (var (version, line) in counts.Versions.Zip(drawn))
        {
            var never = counts.CellsOf(version, panel).Select((cell, bin) => new Coordinates(SpreadX(version, bin), StripOf(cell)));
            AddDots(plot, never, line.LineColor);
            AddNotRecovered(plot, version, panel, line.LineColor);
            Painter.ClearDashesAfter(plot, line);
        }

        if (_plan.Baseline is not null)
        {
            plot.MoveToBack(plot.Add.HorizontalLine(_panels.Y.Axis.FractionOf(0), textPx / 10, PlotColours.Grey));
        }

        _panels.SetInfinityApart(plot, _plan);

        // Variants with different retentions would each need their own mark.
        var marks = counts.Versions.Where(version => RetentionLine.AppliesTo(_plan.Versions[version]))
            .Select(version => RetentionLine.Of(_plan, version, panel)).DefaultIfEmpty([]).ToList();
        _panels.MarkRetention(plot, _plan, marks.TrueForAll(marks[0].SequenceEqual) ? marks[0] : [], "Vertical line");
    }

    private void AddLegend()
    {
        var legend = _panels.Frame.ShowLegend(_panels.Plots[0].Legend.GetItems(), Alignment.UpperLeft);
        (legend.Margin, legend.Padding, legend.InterItemPadding) = (new(0), new(0), new(textPx / 4));
        if (counts.Versions.Count > _mostLargeNames)
        {
            (legend.FontSize, legend.InterItemPadding) = (textPx * _mostLargeNames / counts.Versions.Count, new(0));
        }

        var font = SlideTheme.Text with { SizePx = legend.FontSize ?? textPx };
        _panels.KeyPx = legend.SymbolWidth + legend.SymbolPadding + legend.ManualItems.Max(item => font.WidthPx(item.LabelText));
    }

    /// <summary>There are only eight styles, so a line that repeats one also gets markers. Categories get only markers.</summary>
    private void SetMarkers(Plot plot, Series[] lines, Scatter[] drawn)
    {
        foreach (var (index, line) in drawn.Index())
        {
            var repeats = lines[..index].Count(earlier => earlier.Style == lines[index].Style);
            (line.MarkerShape, line.MarkerSize) = (_repeatShapes[repeats % _repeatShapes.Length], 0.6f * textPx);
            if (IsOfCategories)
            {
                (line.MarkerShape, line.MarkerSize) = (_dotShapes[index % _dotShapes.Length], 0.8f * textPx);
                (line.LineWidth, line.LinePattern) = (0, LinePattern.Solid);
            }

            (line.MarkerColor, line.MarkerLineWidth) = (line.LineColor, textPx / 10);
        }

        if (IsOfCategories)
        {
            plot.Remove<Markers>();
        }
    }

    private void AddDots(Plot plot, IEnumerable<Coordinates> points, Color colour) => Painter.Add(plot, (pack, axes) =>
    {
        using var paint = new SKPaint { Color = colour.ToSKColor(), IsAntialias = true };
        foreach (var point in points.Where(point => !double.IsNaN(point.Y)))
        {
            pack.Canvas.DrawCircle(axes.GetPixel(point).ToSKPoint(), textPx / 4, paint);
        }
    });

    /// <summary>Without these squares, a reader would take every replica that does not catch up to be rebuilt.</summary>
    private void AddNotRecovered(Plot plot, int version, int panel, Color colour)
    {
        if (_plan is not { Measure.IsOfRegions: true, Baseline: null })
        {
            return;
        }

        var squares = counts.CellsOf(version, panel)
            .Select((cell, bin) => new Coordinates(SpreadX(version, bin), counts.ShareOf(PlotMeasure.NotRecovered, [cell])))
            .Where(point => point.Y > 0).ToList();
        if (squares.Count == 0)
        {
            return;
        }

        _panels.Swatches.Add(new(PlotColours.NotRecovered, "share that never recovers, framed in its version's colour", Size: 0.4f));
        Painter.Add(plot, (pack, axes) =>
        {
            foreach (var middle in squares.Select(axes.GetPixel))
            {
                Painter.Fill(pack.Canvas, Painter.Around(middle, textPx / 2, textPx / 2), colour);
                Painter.Fill(pack.Canvas, Painter.Around(middle, textPx / 4, textPx / 4), PlotColours.NotRecovered);
            }
        });
    }

    /// <summary>"Never" is not a time, so it gets a strip outside the frame, which no line reaches.</summary>
    private void AddStrips(Plot plot)
    {
        void AddBox(double from, double to, Color colour, float framePx = 0)
        {
            var box = plot.Add.Rectangle(0, 1, Math.Min(from, to), Math.Max(from, to));
            (box.FillColor, box.LineColor, box.LineWidth) = (colour, PlotColours.Grey, framePx);
        }

        void AddStrip(int end, int outward)
        {
            AddBox(end + (outward * _margin), end + (outward * _stripFrom), Colors.White);
            AddBox(end + (outward * _stripFrom), end + (outward * _stripTo), PlotColours.Zero);
            var font = new SlideText(textPx, IsBold: true, SlideTheme.Ink);
            var word = _plan.Measure.WordForInfinity;
            Painter.Add(plot, (pack, axes) =>
            {
                // Like the axis's title, the word appears only in the first column.
                if (plot.Axes.Left.Label.IsVisible)
                {
                    var at = axes.GetPixel(new(0, end + (outward * _stripMiddle)));
                    pack.CanvasState.DisableClipping();
                    font.Draw(pack.Canvas, word, at.X - font.WidthPx(word) - (textPx / 2), at.Y + (0.3f * textPx));
                }
            });
        }

        if (_hasUpperStrip)
        {
            AddStrip(end: 1, outward: 1);
        }

        if (_hasLowerStrip)
        {
            AddStrip(end: 0, outward: -1);
        }

        AddBox(-_margin, 1 + _margin, Colors.Transparent, plot.Axes.Left.FrameLineStyle.Width);
        plot.Axes.FrameWidth(0);
    }

    /// <summary>The middle of the strip that a cell belongs in; NaN if its value is on the scale.</summary>
    private double StripOf(int cell) => counts.Values.ValueOf(cell) switch
    {
        _ when counts.Values.IsNever(cell) => 1 + _stripMiddle,
        double.NegativeInfinity => -_stripMiddle,
        _ => double.NaN,
    };

    private double SpreadX(int version, int bin) =>
        (bin + 0.5 + (_spread * (((version + 0.5) / _plan.Versions.Length) - 0.5))) / counts.Width;

    private Series LineOf(int version, int panel)
    {
        List<ChartPoint> points = [];
        foreach (var (bin, cell) in counts.CellsOf(version, panel).Index())
        {
            var x = IsOfCategories ? _panels.X.Axis.ValueAt(SpreadX(version, bin)) : _plan.Across.MiddleOf(bin);
            var isApart = IsOfCategories ? bin > 0 : _plan.Across.EndsInInfinity && bin == counts.Width - 1;
            if (isApart)
            {
                points.Add(new(x, double.NaN));
            }

            points.Add(PointOf(cell, x));
        }

        return new(PlotText.NameOf(_plan, version), VersionTheme.IndexOf(_plan.Versions[version], _plan.Versions), points);
    }

    private ChartPoint PointOf(int cell, double x)
    {
        var value = counts.Values.ValueOf(cell);
        if (!double.IsFinite(value))
        {
            return new(x, double.NaN);
        }

        if (!counts.Values.HasIntervals)
        {
            return new(x, value);
        }

        // With too few trials, an interval has an open end.
        var (low, high) = counts.Values.IntervalOf(cell);
        return new(x, value, new(double.MaxNumber(low, _panels.Y.Axis.Min), double.MinNumber(high, _panels.Y.Axis.Max)));
    }
}
