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
        List<(double, string)> ownTicks = values.Min() < axis.Min ? [(axis.Min, $"≤ {field.Text(axis.Min)}")] : [];
        if (isOfLines && values.Any(double.IsInfinity))
        {
            // "Never" gets an extra eighth at the top.
            var step = axis.ValueAt(1.0 / 8);
            axis = new(axis.Column, axis.Label, axis.Unit, axis.Scale, axis.Min, isLogarithmic ? max * step / least : max + step, 1);
            ownTicks.Add((axis.Max, field.WordForInfinity));
        }

        return new(axis) { LabelOf = tick => tick.Value <= max ? tick.Label + field.Suffix : "", OwnTicks = ownTicks };
    }
}
