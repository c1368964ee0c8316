using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Plotting;

/// <summary>The scale that all panels of a plot share: the colour bar of maps, or the vertical axis of lines.</summary>
internal static class ValueScale
{
    /// <summary>A logarithmic scale spans at most this ratio. Smaller values are drawn at its lower end.</summary>
    private const double _widestRatio = 1e7;

    internal static ChartAxis Of(PlotCounts counts)
    {
        var (measure, isOfLines) = (counts.Plan.Measure, counts.Plan.IsOfLines);
        int[] cells = [.. counts.DrawnVersions.SelectMany(counts.AllCellsOf).Where(cell => counts.Values.TrialsIn(cell) > 0)];
        double[] values = [.. cells.Select(counts.Values.ValueOf)];
        var bands = isOfLines ? Array.ConvertAll(cells, counts.Values.IntervalOf) : [];
        if (counts.Plan.Baseline is not null)
        {
            return AroundZero(measure, [.. values, .. bands.Select(band => band.Low), .. bands.Select(band => band.High)]);
        }

        var max = values.Concat(bands.Select(band => band.High)).Where(double.IsFinite).DefaultIfEmpty().Max();
        if (measure.Measure.IsShare)
        {
            // Failures are often rare, and would not show on a scale up to 100 %.
            var top = measure.IsFailure && max > 0 ? 1 / RoundNumber.AtMost(1 / max) : 1;
            return ChartAxis.InPercent(new Axis(measure.Name, measure.Label, AxisUnit.None, AxisScale.Linear, 0, top, 1));
        }

        max = max > 0 ? max : 1;
        var positive = values.Concat(bands.Select(band => band.Low)).Where(value => value > 0);
        var least = Math.Max(positive.Append(max).Min(), max / _widestRatio);
        var isLogarithmic = MapPlan.ScaleOf(least, max) == AxisScale.Logarithmic;
        var unit = measure.Measure.Unit;
        var axis = new Axis(measure.Name, measure.Label, unit, MapPlan.ScaleOf(least, max), isLogarithmic ? least : 0, max, 1);
        List<(double, string)> ownTicks = [];
        var (first, eighth) = (axis.Min, axis.ValueAt(1.0 / 8));
        if (values.Min() < first)
        {
            // Zero gets an extra eighth at the bottom, so that it does not look like the smallest value.
            axis = new(axis.Column, axis.Label, axis.Unit, axis.Scale, least * least / eighth, max, 1);
            ownTicks.Add((axis.Min, values.Any(value => value > 0 && value < least) ? "≈ 0" : "0"));
        }

        return new(axis)
        {
            LabelOf = tick => tick.Value >= first && tick.Value <= max ? tick.Label : "",
            OwnTicks = ownTicks,
        };
    }

    private static ChartAxis AroundZero(PlotMeasure measure, double[] differences)
    {
        var largest = differences.Where(double.IsFinite).Select(Math.Abs).DefaultIfEmpty().Max();
        var end = largest > 0 ? largest : 1;
        var label = $"difference in {measure.Label}";
        var (isShare, unit) = (measure.Measure.IsShare, measure.Measure.Unit);
        if (isShare)
        {
            end = 1 / RoundNumber.AtMost(1 / Math.Min(end, 1));
            label += " (points)";
        }

        string SizeOf(double value) => NumberText.Value(isShare ? 100 * value : value, unit);
        return new(new Axis(measure.Name, label, unit, AxisScale.Linear, -end, end, 1))
        {
            LabelOf = tick => tick.Value switch
            {
                > 0 => $"+{SizeOf(tick.Value)}",
                < 0 => $"−{SizeOf(-tick.Value)}",
                _ => "0",
            },
        };
    }
}
