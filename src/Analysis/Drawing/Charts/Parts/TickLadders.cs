using WalSweep.Analysis.Maps;
using static WalSweep.Analysis.Maps.Ladder;

namespace WalSweep.Analysis.Charts;

/// <summary>Candidate tick values, as ladders from coarse to fine. Each ladder ascends and covers the axis.</summary>
internal static class TickLadders
{
    /// <summary>The most steps in a linear ladder; finer steps could never be labelled.</summary>
    private const int _maxSteps = 64;

    private static readonly double[] _coarseTimes = [1e-9, 1e-6, 1e-3, 1, MinuteS, HourS, DayS, 100 * DayS];

    private static readonly double[] _times =
        [.. Decades(-9, 2, 1), MinuteS, 10 * MinuteS, HourS, 10 * HourS, 4 * DayS, 40 * DayS, 400 * DayS];

    private static readonly double[] _fineTimes =
    [
        .. Decades(-9, 0, 1, 2, 5), 1, 2, 5, 10, 30, MinuteS, 2 * MinuteS, 5 * MinuteS, 10 * MinuteS, 30 * MinuteS,
        HourS, 2 * HourS, 5 * HourS, 12 * HourS, DayS, 2 * DayS, 5 * DayS, 10 * DayS, 30 * DayS, 100 * DayS, 400 * DayS,
    ];

    /// <summary>For an axis within one order of magnitude.</summary>
    private static readonly double[] _finestTimes =
    [
        .. Decades(-9, 0, 1, 1.5, 2, 3, 4, 5, 7), .. Times(1, 1, 1.5, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45),
        .. Times(MinuteS, 1, 1.5, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45),
        .. Times(HourS, 1, 1.5, 2, 3, 4, 6, 8, 12, 18), .. Times(DayS, 1, 1.5, 2, 3, 4, 5, 7, 10, 15, 20, 30, 50, 70, 100, 200, 400),
    ];

    private static readonly double[] _timeSteps =
    [
        .. Decades(-9, 0, 1, 2, 5), 1, 2, 5, 10, 15, 30, MinuteS, 2 * MinuteS, 5 * MinuteS, 10 * MinuteS, 15 * MinuteS, 30 * MinuteS,
        HourS, 2 * HourS, 6 * HourS, 12 * HourS, DayS, 2 * DayS, 5 * DayS, 10 * DayS, 50 * DayS, 100 * DayS,
    ];

    private static readonly double[] _numberSteps = Decades(-30, 30, 1, 2, 5);
    private static readonly double[][] _numberLadders =
        [EveryNth(Decades(-30, 30, 1), 3), Decades(-30, 30, 1), _numberSteps, Decades(-30, 30, 1, 1.5, 2, 3, 4, 5, 7)];

    private static readonly double[][] _byteLadders = Array.ConvertAll([10, 4, 2, 1], stride => EveryNth(PowersOfTwo(61), stride));

    internal static IEnumerable<double[]> Of(Axis axis)
    {
        var (ladders, steps) = Of(axis.Unit);
        return axis.Scale == AxisScale.Logarithmic ? ladders : Linear(axis, steps);
    }

    /// <summary>The ladders of a logarithmic axis, and the steps of a linear one.</summary>
    private static (double[][] Ladders, double[] Steps) Of(AxisUnit unit) => unit switch
    {
        AxisUnit.Seconds => ([_coarseTimes, _times, _fineTimes, _finestTimes], _timeSteps),
        AxisUnit.Bytes or AxisUnit.ByteSeconds or AxisUnit.BytesPerSecond => (_byteLadders, _byteLadders[^1]),
        _ => (_numberLadders, _numberSteps),
    };

    private static IEnumerable<double[]> Linear(Axis axis, double[] steps)
    {
        double span = axis.Max - axis.Min;
        double[] fitting = Array.FindAll(steps, step => step <= span && span <= step * _maxSteps);
        for (int i = fitting.Length - 1; i >= 0; i--)
        {
            yield return MultiplesOf(fitting[i], axis);
        }
    }

    private static double[] MultiplesOf(double step, Axis axis)
    {
        double first = Math.Floor(axis.Min / step);
        double last = Math.Ceiling(axis.Max / step);
        return [.. Enumerable.Range(0, (int)(last - first) + 1).Select(i => (first + i) * step)];
    }
}
