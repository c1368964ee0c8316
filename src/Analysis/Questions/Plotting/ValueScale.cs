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
        var (measure, isOfLines) = (counts.Plan.Measure, counts.Plan.Up is null);
        int[] cells = [.. counts.DrawnVersions.SelectMany(counts.AllCellsOf).Where(cell => counts.Values.TrialsIn(cell) > 0)];
        double[] values = [.. cells.Select(counts.Values.ValueOf)];
        var bands = isOfLines ? Array.ConvertAll(cells, counts.Values.IntervalOf) : [];
        var max = values.Concat(bands.Select(band => band.High)).Where(double.IsFinite).DefaultIfEmpty().Max();
        if (measure.Field is not { } field)
        {
            // Failures are often rare, and would not show on a scale up to 100 %.
            var top = measure.IsFailure && max > 0 ? 1 / RoundNumber.AtMost(1 / max) : 1;
            return ChartAxis.InPercent(new Axis(measure.Name, measure.Label, AxisUnit.None, AxisScale.Linear, 0, top, 1));
        }

        max = max > 0 ? max : 1;
        var positive = values.Concat(bands.Select(band => band.Low)).Where(value => value > 0);
        var least = Math.Max(positive.Append(max).Min(), max / _widestRatio);
        var isLogarithmic = MapPlan.ScaleOf(least, max) == AxisScale.Logarithmic;
        var axis = new Axis(measure.Name, measure.Label, field.Unit, MapPlan.ScaleOf(least, max), isLogarithmic ? least : 0, max, 1);
        List<(double, string)> ownTicks = [];
        var (first, eighth) = (axis.Min, axis.ValueAt(1.0 / 8));
        if (values.Min() < first)
        {
            // Zero gets an extra eighth at the bottom, so that it does not look like the smallest value.
            axis = new(axis.Column, axis.Label, axis.Unit, axis.Scale, least * least / eighth, max, 1);
            ownTicks.Add((axis.Min, values.Any(value => value > 0 && value < least) ? "≈ 0" : "0"));
        }

        if (isOfLines && values.Any(double.IsInfinity))
        {
            // "Never" gets an extra eighth at the top.
            axis = new(axis.Column, axis.Label, axis.Unit, axis.Scale, axis.Min, isLogarithmic ? max * eighth / least : max + eighth, 1);
            ownTicks.Add((axis.Max, field.WordForInfinity));
        }

        return new(axis)
        {
            LabelOf = tick => tick.Value >= first && tick.Value <= max ? tick.Label + field.Suffix : "",
            OwnTicks = ownTicks,
        };
    }
}
