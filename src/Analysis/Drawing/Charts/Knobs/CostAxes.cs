using WalSweep.Analysis.Knobs;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

internal static class CostAxes
{
    /// <summary>The padding beyond the outermost values, as a factor.</summary>
    private const double _padding = 1.2;
    private const double _linearPadding = 1.06;

    /// <summary>The same for points, whose marks are wide.</summary>
    private const double _pointPadding = 1.1;

    /// <summary>The axis is logarithmic from this ratio of largest to smallest value.</summary>
    private const double _logarithmicRatio = 20;

    /// <summary>The same for points, where small values matter.</summary>
    private const double _pointRatio = 2;

    /// <summary>An axis for all values of a cost and their intervals; null if there are none.</summary>
    internal static Axis? Of(SettingCost cost, IEnumerable<SettingCosts> all)
    {
        List<double> values = [];
        foreach (var costs in all)
        {
            if (costs.HasEnoughTrials)
            {
                var band = cost.BandOf(costs);
                values.AddRange(cost.ValueIn(costs), band.Low, band.High);
            }
        }

        if (EndsOf(values) is not var (low, high))
        {
            return null;
        }

        return cost.Measure switch
        {
            CostMeasure.Time => Logarithmic(cost, Math.Max(CellTimes.LowestS, low), Math.Max(CellTimes.LowestS, high)),
            CostMeasure.ByteSeconds when low > 0 && high >= _logarithmicRatio * low => Logarithmic(cost, low, high),
            _ => Linear(cost, high, _linearPadding),
        };
    }

    /// <summary>
    /// An axis for points. It is logarithmic, unless a value is 0 or all are similar. Null if there are no values.
    /// </summary>
    internal static Axis? OfPoints(SettingCost cost, IEnumerable<SettingCosts> all) =>
        EndsOf(all.Where(costs => costs.HasEnoughTrials).Select(cost.ValueIn)) is not var (low, high) ? null
            : low > 0 && high >= _pointRatio * low ? Logarithmic(cost, low, high, PaddingOf(high / low))
            : Linear(cost, high, _pointPadding);

    /// <summary>Adds the ticks. A missing axis gets none.</summary>
    internal static ChartAxis Labelled(SettingCost cost, Axis? axis)
    {
        if (axis is null)
        {
            return new(new Axis(cost.Column, "", AxisUnit.None, AxisScale.Linear, 0, 1, 1)) { LabelOf = null };
        }

        return cost.Measure == CostMeasure.Share ? ChartAxis.InPercent(axis) : new(axis);
    }

    /// <summary>Padding of a sixteenth of a logarithmic axis. Square roots are the same on every machine; powers are not.</summary>
    private static double PaddingOf(double ratio) => Math.Max(_padding, Math.Sqrt(Math.Sqrt(Math.Sqrt(Math.Sqrt(ratio)))));

    private static Axis Logarithmic(SettingCost cost, double low, double high, double padding = _padding) =>
        new(cost.Column, cost.Label, UnitOf(cost), AxisScale.Logarithmic, low / padding, high * padding, 1);

    private static Axis Linear(SettingCost cost, double high, double padding) =>
        new(cost.Column, cost.Label, UnitOf(cost), AxisScale.Linear, 0, high > 0 ? high * padding : EndIfAllZero(cost), 1);

    private static AxisUnit UnitOf(SettingCost cost) => cost.Measure switch
    {
        CostMeasure.ByteSeconds => AxisUnit.ByteSeconds,
        CostMeasure.Share => AxisUnit.None,
        _ => AxisUnit.Seconds,
    };

    private static double EndIfAllZero(SettingCost cost) => cost.Measure switch
    {
        CostMeasure.ByteSeconds => 1,
        CostMeasure.Share => 0.01,
        _ => CellTimes.LowestS,
    };

    private static (double Low, double High)? EndsOf(IEnumerable<double> values)
    {
        List<double> finite = [.. values.Where(double.IsFinite)];
        return finite.Count == 0 ? null : (finite.Min(), finite.Max());
    }
}
