using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Questions.Timeline;

/// <summary>A panel of curves over a trial's time axis, labelled at their ends.</summary>
internal sealed class TimelinePlot(IReadOnlyList<TimelineCurve> curves, TimeScale scale, Func<TimelinePoint, double> valueOf)
{
    /// <summary>How much the tail may stretch the other curves' range. Beyond that, the heading describes it instead.</summary>
    private const double _mostStretch = 2.5;

    private const double _roomAbove = 1.06;
    private const double _labelStepPx = 14, _labelGapPx = 8, _finestPx = 0.01;

    /// <summary>How far the name of a curve that ends before the trial may be from that end.</summary>
    private const double _reachPx = 50;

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
        var labels = new LabelRoom(area.Box);
        List<(PointPx At, TimelineCurve Curve)> ends = [], earlyEnds = [];
        foreach (var curve in curves)
        {
            foreach (var part in area.Clip([.. curve.Points.Select(point => (scale.PxOf(point.TimeS), valueOf(point)))]))
            {
                canvas.Line([.. Polyline.Simplified([.. part], _finestPx)], curve.Style);
                labels.Avoid(part);
            }

            var end = curve.Drawn.LastOrDefault();
            if (curve.Drawn.Any() && valueOf(end) >= area.Y.Min && valueOf(end) <= area.Y.Max)
            {
                var isEarly = curve.Kind == TimelineCurveKind.StaleHead && end.TimeS < scale.EndS;
                (isEarly ? earlyEnds : ends).Add((area.PointOf(scale.PxOf(end.TimeS), valueOf(end)), curve));
            }
        }

        foreach (var (at, curve) in earlyEnds)
        {
            var name = new TextBlock([curve.Label], StyleOf(curve));

            // The name goes left of the end, where its curve is. Only near the frame does it go to the right.
            var place = labels.TakeNear(at, name, _reachPx, box => box.Right < at.X) ?? labels.TakeNear(at, name, _reachPx, _ => true);
            if (place is { } found)
            {
                name.Draw(canvas, found.Middle, Anchor.Middle);
            }
        }

        DrawNames(canvas, ends, area.Box);
    }

    private static TextStyle StyleOf(TimelineCurve curve) => TextStyle.Label.In(TimelineTheme.LabelOf(curve.Style));

    /// <summary>Labels the curves at their ends, moving labels apart where they would touch.</summary>
    private static void DrawNames(ICanvas canvas, List<(PointPx At, TimelineCurve Curve)> ends, BoxPx plot)
    {
        // Where curves meet, the head is named first, because it is drawn on top.
        var ordered = ends.OrderBy(end => Math.Round(end.At.Y / _labelStepPx)).ThenBy(end => end.Curve.Kind).ToList();
        var freeFrom = double.NegativeInfinity;
        foreach (var (index, (at, curve)) in ordered.Index())
        {
            var y = Math.Max(freeFrom, Math.Min(plot.Bottom - ((ordered.Count - 1 - index) * _labelStepPx), at.Y));
            StyleOf(curve).Draw(canvas, new(plot.Right + _labelGapPx, y), curve.Label);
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
