using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Plotting;

namespace WalSweep.Slides;

/// <summary>The panels of a plot before they are laid out. All have the same axes.</summary>
internal sealed class PlotPanels(PlotBins across, ChartAxis y, float textPx)
{
    private readonly List<string> _notes = [];

    internal ChartAxis X { get; } = across.ChartAxis;

    /// <summary>The words along the horizontal axis; empty if it has numbers.</summary>
    internal string[] Words { get; } = across.Field.Names is null ? [] : [.. Enumerable.Range(0, across.Count).Select(across.TextOf)];

    internal ChartAxis Y => y;

    internal float TextPx => textPx;

    internal List<Plot> Plots { get; } = [];

    /// <summary>Lies behind the panels, and has the colour bar or the legend.</summary>
    internal Plot Frame { get; } = ChartPlot.Blank(textPx);

    /// <summary>The width of the colour bar or the legend.</summary>
    internal float KeyPx { get; set; }

    /// <summary>Sentences for the footer, which explain marks and colours.</summary>
    internal IEnumerable<string> Notes => _notes.Distinct();

    internal void Note(string sentence) => _notes.Add(sentence);

    /// <summary>The widest label that a vertical axis has at this length.</summary>
    internal static float LabelsPx(ChartAxis axis, float lengthPx, float textPx) => axis
        .TicksAlong(Math.Max(1, lengthPx / PlotStyles.ScaleOf(textPx)), isVertical: true)
        .Max(tick => (SlideTheme.Text with { SizePx = textPx }).WidthPx(tick.Label));

    /// <summary>A white line lies below the dashes, so that they show on dark cells.</summary>
    internal void MarkRetention(Plot plot, List<(double X, double Y)> points, string name)
    {
        if (points.Count == 0)
        {
            return;
        }

        Coordinates[] line = [.. points.Select(point => new Coordinates(point.X, point.Y))];
        plot.Add.ScatterLine(line).LineStyle = new(textPx / 10, Colors.White.WithAlpha(0.7));
        plot.Add.ScatterLine(line).LineStyle = new(textPx / 10, PlotStyles.Ink) { Pattern = new([textPx / 2, textPx / 3], 0, name) };
        Note($"{name}: missed WAL = retention.");
    }
}
