using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Chooses the ticks of an axis: familiar values (1 ms, 1 min, 10k/s, 64 MiB), few enough that labels do not touch.
/// </summary>
internal static class Ticks
{
    private const int _enough = 4;
    private const double _tolerance = 1e-9;

    /// <summary>How far a label may reach beyond the end of its axis, where another axis may begin.</summary>
    private const double _overhangPx = 9;

    /// <summary>
    /// Takes the coarsest ladder with room for four labels, or else the finest with room for two. Failing that, ticks go at both ends,
    /// or only the lower one. Up to a third of the labels may be dropped to avoid overlap. Listed values have a tick each.
    /// </summary>
    /// <param name="axis">The axis.</param>
    /// <param name="lengthPx">Its length.</param>
    /// <param name="sizePx">The text size of the labels.</param>
    /// <param name="isVertical">Whether labels are above each other, not side by side.</param>
    public static IReadOnlyList<Tick> Choose(Axis axis, double lengthPx, double sizePx, bool isVertical)
    {
        Tick TickOf(double value) => TickAt(axis, value, axis.Text(value), lengthPx, sizePx, isVertical);
        if (axis.HasListedValues)
        {
            var listed = new Tick[axis.CellCount];
            for (var cell = 0; cell < listed.Length; cell++)
            {
                listed[cell] = TickOf(axis.EdgeAt(cell));
            }

            DropCrowdedLabels(listed, sizePx, isVertical);
            return listed;
        }

        if (axis.EntryBytes is { } bytes)
        {
            var inBytes = new Axis(axis.Column, axis.Label, AxisUnit.BytesPerSecond, axis.Scale, axis.Min * bytes, axis.Max * bytes, 1);
            var ticks = Choose(inBytes, lengthPx, sizePx, isVertical);
            return [.. ticks.Select(tick => TickAt(axis, tick.Value / bytes, tick.Label, lengthPx, sizePx, isVertical))];
        }

        Tick[]? best = null;
        foreach (double[] ladder in TickLadders.Of(axis))
        {
            double[] values = Array.FindAll(ladder, value => IsWithin(axis, value));
            double step = axis.Scale == AxisScale.Linear && values.Length > 1 ? values[1] - values[0] : double.NaN;
            Tick[] ticks = Array.ConvertAll(values, value => TickAt(axis, value, Label(axis, value, step), lengthPx, sizePx, isVertical));
            if (Array.ConvertAll(ticks, tick => tick.Label).Distinct().Count() < ticks.Length)
            {
                continue;
            }

            int labelCount = DropCrowdedLabels(ticks, sizePx, isVertical);
            if (labelCount >= 2 && 3 * labelCount >= 2 * ticks.Length)
            {
                best = ticks;
            }

            if (best is not null && labelCount >= _enough)
            {
                break;
            }
        }

        if (best is not null)
        {
            return best;
        }

        Tick[] ends = [TickOf(axis.Min), TickOf(axis.Max)];
        return DropCrowdedLabels(ends, sizePx, isVertical) == 2 && ends[0].Label != ends[1].Label ? ends : ends[..1];
    }

    private static bool IsWithin(Axis axis, double value)
    {
        double slack = _tolerance * (axis.Scale == AxisScale.Linear ? axis.Max - axis.Min : value);
        return value >= axis.Min - slack && value <= axis.Max + slack;
    }

    private static string Label(Axis axis, double value, double step) =>
        NumberText.Mark(value, double.IsNaN(step) ? value : step, axis.Unit);

    private static Tick TickAt(Axis axis, double value, string label, double lengthPx, double sizePx, bool isVertical)
    {
        double atPx = Math.Clamp(axis.DrawnAt(value), 0, 1) * lengthPx;
        double shiftPx = isVertical ? 0 : Math.Max(0, (0.5 * DisplayText.WidthPx(label, sizePx)) - _overhangPx);
        double labelAtPx = 2 * shiftPx < lengthPx ? Math.Clamp(atPx, shiftPx, lengthPx - shiftPx) : atPx;
        return new Tick(value, label, atPx, labelAtPx);
    }

    /// <summary>Empties labels that would touch the previous one. Returns how many remain.</summary>
    private static int DropCrowdedLabels(Tick[] ticks, double sizePx, bool isVertical)
    {
        int labelCount = 0;
        double freeFromPx = double.NegativeInfinity;
        for (int i = 0; i < ticks.Length; i++)
        {
            double halfPx = 0.5 * (isVertical ? sizePx : DisplayText.WidthPx(ticks[i].Label, sizePx));
            if (ticks[i].LabelAtPx - halfPx < freeFromPx)
            {
                ticks[i] = ticks[i] with { Label = "" };
                continue;
            }

            freeFromPx = ticks[i].LabelAtPx + halfPx + (0.4 * sizePx);
            labelCount++;
        }

        return labelCount;
    }
}

/// <summary>A tick on an axis.</summary>
/// <param name="Value">The value, in the unit of the axis.</param>
/// <param name="Label">The label; empty if it has no room.</param>
/// <param name="AtPx">The distance from the lower end of the axis.</param>
/// <param name="LabelAtPx">The same for the middle of the label. Near an end, the label may be beside its tick.</param>
internal readonly record struct Tick(double Value, string Label, double AtPx, double LabelAtPx);
