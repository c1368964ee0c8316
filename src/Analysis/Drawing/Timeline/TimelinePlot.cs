using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Timeline;

/// <summary>A panel of curves over a trial's time axis, labelled at their ends.</summary>
internal sealed class TimelinePlot(IReadOnlyList<TimelineCurve> curves, TimeScale scale, Func<TimelinePoint, double> valueOf)
{
    /// <summary>How much the tail may stretch the other curves' range. Beyond that, the heading describes it instead.</summary>
    private const double _mostStretch = 2.5;

    private const double _roomAbove = 1.06;
    private const double _labelStepPx = 14;
    private const double _labelGapPx = 8;

    /// <summary>
    /// The last panel labels the time axis. It shows distances, which have no minus sign even if they are drawn downwards. Returns where
    /// the panel ends.
    /// </summary>
    internal double Draw(ICanvas canvas, BoxPx box, string caption, bool isLast)
    {
        var (min, max, isTailOutside) = Range();
        var time = new ChartAxis(new("px", "", AxisUnit.None, AxisScale.Linear, 0, box.Width, 1))
        {
            Title = scale.Broken.Any() ? "time (shaded stretches without events are shortened)" : "time",
            LabelOf = null,
            PlacedTicks = scale.Ticks(TextStyle.Tick.SizePx),
        };
        var entries = new ChartAxis(new("entries", "", AxisUnit.None, AxisScale.Linear, min, max, 1))
        {
            LabelOf = tick => isLast ? tick.Label.TrimStart('-') : tick.Label,
        };
        var heading = caption + (isTailOutside ? $" (tail not shown: {TailWords()})" : "");
        return new Panel(isLast ? time : time.Bare(), entries) { Heading = heading }.Draw(canvas, box, () =>
        {
            DrawCurves(canvas, new(box, time.Axis, entries.Axis));
            DrawBreaks(canvas, box, isLast);
        });
    }

    private void DrawCurves(ICanvas canvas, PlotArea area)
    {
        List<(double Y, TimelineCurve Curve)> ends = [];
        List<BoxPx> taken = [];
        foreach (var curve in curves)
        {
            foreach (var part in area.Clip([.. curve.Points.Select(point => (scale.PxOf(point.TimeS), valueOf(point)))]))
            {
                canvas.Line(Polyline.Thinned(part, Polyline.SamePx), curve.Style);
            }

            var end = curve.Drawn.LastOrDefault();
            if (!curve.Drawn.Any() || valueOf(end) < area.Y.Min || valueOf(end) > area.Y.Max)
            {
                continue;
            }

            if (curve.Kind == TimelineCurveKind.StaleHead && end.TimeS < scale.EndS)
            {
                DrawNameInside(canvas, new PointPx(area.Box.X + scale.PxOf(end.TimeS), area.YOf(valueOf(end))), curve, area.Box, taken);
            }
            else
            {
                ends.Add((area.YOf(valueOf(end)), curve));
            }
        }

        DrawNames(canvas, ends, area.Box);
    }

    /// <summary>
    /// Labels a curve that ends before the trial: left of its end, or right of it near the edge. A label that would overlap another is
    /// dropped.
    /// </summary>
    private static void DrawNameInside(ICanvas canvas, PointPx at, TimelineCurve curve, BoxPx plot, List<BoxPx> taken)
    {
        var widthPx = TextStyle.Label.WidthPx(curve.Label);
        var left = at.X - widthPx - _labelGapPx < plot.X ? at.X + _labelGapPx : at.X - widthPx - _labelGapPx;
        var baseline = at.Y - _labelStepPx - 6 > plot.Y ? at.Y - 6 : at.Y + _labelStepPx + 3;
        var place = new BoxPx(left, baseline - _labelStepPx, widthPx, _labelStepPx);
        if (!taken.Exists(place.Overlaps))
        {
            canvas.Text(new PointPx(left, baseline), curve.Label, TimelineTheme.LabelOf(curve.Style));
            taken.Add(place);
        }
    }

    /// <summary>Labels the curves at their ends, moving labels apart where they would touch.</summary>
    private static void DrawNames(ICanvas canvas, List<(double Y, TimelineCurve Curve)> ends, BoxPx plot)
    {
        // Where curves meet, the head is named first, because it is drawn on top.
        var ordered = ends.OrderBy(end => Math.Round(end.Y / _labelStepPx)).ThenBy(end => end.Curve.Kind).ToList();
        var freeFrom = double.NegativeInfinity;
        foreach (var (index, (at, curve)) in ordered.Index())
        {
            var y = Math.Max(freeFrom, Math.Min(plot.Bottom - ((ordered.Count - 1 - index) * _labelStepPx), at));
            canvas.Text(new PointPx(plot.Right + _labelGapPx, y + 4), curve.Label, TimelineTheme.LabelOf(curve.Style));
            freeFrom = y + _labelStepPx;
        }
    }

    /// <summary>Marks the shortened stretches on the time axis.</summary>
    private void DrawBreaks(ICanvas canvas, BoxPx box, bool hasTime)
    {
        foreach (var stretch in hasTime ? scale.Broken : [])
        {
            var x = box.X + ((stretch.FromPx + stretch.ToPx) / 2);
            canvas.Line([new(x - 5, box.Bottom + 5), new(x - 1, box.Bottom - 5)], "edge");
            canvas.Line([new(x + 1, box.Bottom + 5), new(x + 5, box.Bottom - 5)], "edge");
            canvas.Text(new PointPx(x, box.Bottom + 17), NumberText.Duration(stretch.ToS - stretch.FromS), "tick", Anchor.Middle);
        }
    }

    /// <summary>The range of the curves, including the tail unless that would squash the others.</summary>
    private (double Min, double Max, bool IsTailOutside) Range()
    {
        (double Min, double Max) Ends(bool ofTail)
        {
            double[] values =
                [.. curves.Where(curve => curve.Kind == TimelineCurveKind.Tail == ofTail).SelectMany(curve => curve.Drawn).Select(valueOf)];
            return values.Length == 0 ? (0, 0) : (values.Min(), values.Max());
        }

        var ((min, max), (tailMin, tailMax)) = (Ends(ofTail: false), Ends(ofTail: true));
        var (withMin, withMax) = (Math.Min(min, tailMin), Math.Max(max, tailMax));
        var isOutside = max - min > 1 && withMax - withMin > _mostStretch * (max - min);
        (min, max) = isOutside ? (min, max) : (withMin, withMax);

        // Pad the side toward which the values grow.
        var room = Math.Max(1, _roomAbove * (max - min));
        return max > 0 || min == max
            ? (min, min + room, isOutside && (tailMin < min || tailMax > max))
            : (max - room, max, isOutside && (tailMin < min || tailMax > max));
    }

    private string TailWords()
    {
        double[] behind = [.. curves.Single(curve => curve.Kind == TimelineCurveKind.Tail).Drawn.Select(point => point.BehindEntries)];
        var (from, to) = (NumberText.Count((long)Math.Round(behind.Min())), NumberText.Count((long)Math.Round(behind.Max())));
        return from == to ? $"always {from} behind the head" : $"{from} to {to} behind the head";
    }
}
