using ScottPlot;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Text;
using Edge = ScottPlot.Edge;
using Tick = ScottPlot.Tick;

namespace WalSweep.Slides;

/// <summary>Chooses our ticks, such as 1 min or 64 MiB, whenever ScottPlot knows the length of an axis.</summary>
internal sealed class PlotTicks(ChartAxis axis, bool hasLabels = true) : ITickGenerator
{
    private const double _tolerance = 1e-6;

    public Tick[] Ticks { get; private set; } = [];

    public int MaxTickCount { get; set; } = int.MaxValue;

    public void Regenerate(CoordinateRange range, Edge edge, PixelLength size, Paint paint, LabelStyle labelStyle)
    {
        var lengthPx = Math.Max(1, size.Length / Math.Abs(range.Span) / PlotStyles.ScaleOf(labelStyle.FontSize));
        List<Tick> ticks = [];
        var chosen = axis.TicksAlong(lengthPx, edge is Edge.Left or Edge.Right);
        foreach (var tick in chosen[..Math.Clamp(MaxTickCount, 0, chosen.Count)])
        {
            // A label that has moved away from the end of the axis belongs to an invisible minor tick.
            var (at, label) = (tick.AtPx / lengthPx, hasLabels ? DisplayText.Clean(tick.Label) : "");
            var hasMoved = tick.LabelAtPx != tick.AtPx;
            ticks.Add(new(at, hasMoved ? "" : label));
            if (hasMoved)
            {
                ticks.Add(new(tick.LabelAtPx / lengthPx, label, false));
            }
        }

        Ticks = [.. ticks.FindAll(tick => tick.Position >= range.Min - _tolerance && tick.Position <= range.Max + _tolerance)];
        PlotFonts.Cover(labelStyle, string.Concat(ticks.ConvertAll(tick => tick.Label)));
    }
}
