using static WalSweep.Analysis.Maps.Ladder;

namespace WalSweep.Analysis.Maps;

/// <summary>Gives cells round edges: 64 MiB to 128 MiB, 2 min to 5 min.</summary>
internal static class RoundEdges
{
    /// <summary>A map's edge moves by at most this fraction of a cell, so that cells can be drawn equally long.</summary>
    private const double _mostMove = 0.21;

    /// <summary>An end cell shorter than this fraction of an even one is merged with its neighbour.</summary>
    private const double _leastEndCell = 0.3;

    private static readonly double[] _powersOfTwo = PowersOfTwo(62);
    private static readonly double[] _byteUnits = EveryNth(_powersOfTwo, 10);
    private static readonly double[] _tens = Decades(-12, 18, 1);
    private static readonly double[] _numbers = Decades(-12, 18, 1, 2, 5);

    private static readonly double[] _coarseTimes =
        [.. Decades(-12, 2, 1), MinuteS, 10 * MinuteS, HourS, 6 * HourS, .. Times(DayS, Decades(0, 4, 1))];

    private static readonly double[] _times =
    [
        .. Decades(-12, 1, 1, 2, 5), 10, 30, .. Times(MinuteS, 1, 2, 5, 10, 30), .. Times(HourS, 1, 2, 6, 12),
        .. Times(DayS, Decades(0, 4, 1, 2, 5)),
    ];

    private static readonly double[] _fineTimes =
    [
        .. Decades(-12, 1, 1, 2, 3, 5), 10, 15, 20, 30, .. Times(MinuteS, 1, 2, 3, 5, 10, 15, 20, 30), .. Times(HourS, 1, 2, 3, 6, 12),
        .. Times(DayS, Decades(0, 4, 1, 2, 3, 5)),
    ];

    /// <summary>The same cells, with each inner edge moved to the roundest value close to it.</summary>
    internal static Axis OfMap(Axis even)
    {
        double At(double cells) => even.ValueAt(cells / even.CellCount);
        var edges = new double[even.CellCount + 1];
        edges[0] = even.Min;
        edges[^1] = even.Max;
        for (var edge = 1; edge < even.CellCount; edge++)
        {
            edges[edge] = Roundest(At(edge), At(edge - _mostMove), At(edge + _mostMove), even.Unit);
        }

        return IsAscending(edges) ? even.WithEdges(edges, isDrawnEvenly: true) : even;
    }

    /// <summary>Replaces a setting's even cells with about as many whose edges follow a ladder, such as the powers of two.</summary>
    internal static Axis OfSetting(Axis even, bool isWhole)
    {
        if (isWhole && even.Unit == AxisUnit.None && even.Max - even.Min <= even.CellCount && double.IsInteger(even.Min))
        {
            double[] values = [.. Enumerable.Range(0, (int)Math.Ceiling(even.Max - even.Min) + 1).Select(step => even.Min + step)];
            return Axis.OfValues(even.Column, even.Label, even.Unit, values);
        }

        // Ends that come from a tail or a product move outwards, so that no scenario is lost.
        var (min, max, unit) = (even.Min, even.Max, even.Unit);
        var slack = (max - min) / 10;
        min = IsRound(min, unit) ? min : Roundest(min, Math.Max(min - slack, 0.7 * min), min, unit);
        max = IsRound(max, unit) ? max : Roundest(max, max, max + (3 * slack), unit);
        var wide = new Axis(even.Column, even.Label, unit, even.Scale, min, max, even.CellCount);
        var (from, to) = (wide.ValueAt(_leastEndCell / wide.CellCount), wide.ValueAt(1 - (_leastEndCell / wide.CellCount)));
        var best = Ladders(wide)
            .Select(ladder => Array.FindAll(ladder, edge => edge > from && edge < to))
            .Where(inner => inner.Length > 0
                && Array.TrueForAll(inner, edge => IsRound(edge, unit) && (!isWhole || double.IsInteger(edge))))
            .MinBy(inner => (double)Math.Max(inner.Length + 1, wide.CellCount) / Math.Min(inner.Length + 1, wide.CellCount));
        return best is null ? even : wide.WithEdges([min, .. best, max], isDrawnEvenly: false);
    }

    /// <summary>The ladders that an axis may have, the roundest first.</summary>
    private static List<double[]> Ladders(Axis axis)
    {
        double[][] ladders = axis.Unit switch
        {
            AxisUnit.Bytes or AxisUnit.BytesPerSecond => [_powersOfTwo],
            AxisUnit.Seconds => [_coarseTimes, _times, _fineTimes],
            _ => [_tens, _numbers, Decades(-12, 18, 1, 2, 3, 5)],
        };
        if (axis.Scale == AxisScale.Logarithmic)
        {
            int[] strides = [2, 3, 4, 5];
            return [.. ladders, .. strides.Select(stride => EveryNth(ladders[0], stride))];
        }

        var span = axis.Max - axis.Min;
        double[] candidates = axis.Unit == AxisUnit.Seconds ? [.. _times, 15, 15 * MinuteS] : ladders[Math.Min(1, ladders.Length - 1)];
        var steps = Array.FindAll(candidates, step => step < span && span <= 2 * axis.CellCount * step);
        Array.Sort(steps);

        List<double[]> evenLadders = [];
        for (var index = steps.Length - 1; index >= 0; index--)
        {
            evenLadders.Add(MultiplesAlong(axis, steps[index]));
        }

        return evenLadders;
    }

    /// <summary>Enough multiples of a step to cover an axis, if the step is at least half a cell.</summary>
    private static double[] MultiplesAlong(Axis axis, double step)
    {
        var multiples = new double[(2 * axis.CellCount) + 2];
        for (var count = 0; count < multiples.Length; count++)
        {
            multiples[count] = Multiple(Math.Floor(axis.Min / step) + count, step);
        }

        return multiples;
    }

    /// <summary>The value in a range with the fewest digits; <paramref name="near"/> if all need more than three.</summary>
    private static double Roundest(double near, double low, double high, AxisUnit unit)
    {
        List<double> candidates = unit is AxisUnit.Bytes or AxisUnit.BytesPerSecond ? [.. _powersOfTwo] : [];
        var size = SizeOf(high, unit);
        void AddNearestMultiples(double step)
        {
            var count = near / size / step;
            candidates.Add(Multiple(Math.Round(count), step) * size);
            candidates.Add(Multiple(Math.Floor(count), step) * size);
            candidates.Add(Multiple(Math.Ceiling(count), step) * size);
        }

        for (var index = _tens.Length - 1; index >= 0; index--)
        {
            var ten = _tens[index];
            if (ten * size <= high && 1000 * ten * size > high)
            {
                AddNearestMultiples(5 * ten);
                AddNearestMultiples(ten);
            }
        }

        foreach (var value in candidates)
        {
            if (value >= low && value <= high && IsRound(value, unit))
            {
                return value;
            }
        }

        return near;
    }

    /// <summary>Whether a value has at most three digits in its display unit.</summary>
    private static bool IsRound(double value, AxisUnit unit)
    {
        var written = Math.Abs(value) / SizeOf(Math.Abs(value), unit);
        var digits = 100 * written / HighestUpTo(written, _tens);
        return Math.Abs(digits - Math.Round(digits)) < 1e-9;
    }

    private static double SizeOf(double value, AxisUnit unit) => unit switch
    {
        AxisUnit.Bytes or AxisUnit.BytesPerSecond => HighestUpTo(value, _byteUnits),
        AxisUnit.Seconds => value >= DayS ? DayS : value >= HourS ? HourS : value >= MinuteS ? MinuteS : 1,
        _ => 1,
    };

    /// <summary>Dividing gives the double nearest to 0.3, which 3 × 0.1 does not.</summary>
    private static double Multiple(double count, double step) => step < 1 ? count / Math.Round(1 / step) : count * step;

    /// <summary>The highest rung of a ladder that does not exceed a value; 1 if there is none.</summary>
    private static double HighestUpTo(double value, double[] ladder)
    {
        var highest = 1.0;
        foreach (var rung in ladder)
        {
            if (rung <= value)
            {
                highest = rung;
            }
        }

        return highest;
    }

    private static bool IsAscending(double[] edges)
    {
        var isAscending = true;
        for (var edge = 1; edge < edges.Length; edge++)
        {
            isAscending &= edges[edge - 1] < edges[edge];
        }

        return isAscending;
    }
}
