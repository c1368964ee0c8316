namespace WalSweep.Analysis.Maps;

/// <summary>Builds ascending lists of round values, for the edges of cells and for ticks.</summary>
internal static class Ladder
{
    internal const double MinuteS = 60, HourS = 3600, DayS = 86400;

    internal static double[] EveryNth(double[] ladder, int stride)
    {
        List<double> rungs = [];
        for (var rung = 0; rung < ladder.Length; rung += stride)
        {
            rungs.Add(ladder[rung]);
        }

        return [.. rungs];
    }

    internal static double[] PowersOfTwo(int count)
    {
        var powers = new double[count];
        for (var exponent = 0; exponent < count; exponent++)
        {
            powers[exponent] = 1L << exponent;
        }

        return powers;
    }

    /// <summary>The mantissas times each power of ten below 10^end. The parser rounds exactly; multiplication would not.</summary>
    internal static double[] Decades(int lowest, int end, params double[] mantissas)
    {
        List<double> values = [];
        for (var exponent = lowest; exponent < end; exponent++)
        {
            foreach (var mantissa in mantissas)
            {
                values.Add(double.Parse(FormattableString.Invariant($"{mantissa}e{exponent}"), CultureInfo.InvariantCulture));
            }
        }

        return [.. values];
    }

    internal static double[] Times(double unit, params double[] counts) => Array.ConvertAll(counts, count => count * unit);
}
