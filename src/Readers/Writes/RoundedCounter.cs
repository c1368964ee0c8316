namespace WalSweep.Readers;

/// <summary>A counter such as "2.01 TB" rises in steps of its last digit. Such a step is rounding, not a burst.</summary>
internal static class RoundedCounter
{
    /// <summary>One digit is within 5 % of a rise by this many digits.</summary>
    private const int _fineDigits = 20;

    private const int _leastZeros = 6;

    /// <summary>Spreads the steps if the counter mostly stands still. Other small steps raise a doubt.</summary>
    public static void Settle(WriteCurve curve, double digitBytes, string? given)
    {
        var (bytes, smallest, largest, changes) = (curve.Bytes, double.PositiveInfinity, 0.0, 0);
        for (var at = 1; at < bytes.Count; at++)
        {
            var rise = bytes[at] - bytes[at - 1];
            if (rise > 0)
            {
                smallest = Math.Min(smallest, rise);
                largest = Math.Max(largest, rise);
                changes++;
            }
        }

        // A counter that was converted to bytes shows its rounding only in steps such as 10,000,000,000.
        var standsStill = 2 * changes < bytes.Count;
        var isSure = standsStill && largest <= 1.5 * digitBytes;
        if (standsStill && smallest > digitBytes && FormattableString.Invariant($"{smallest:F0}") is ['1', .. var zeros]
            && zeros.Length >= _leastZeros && zeros.All(digit => digit == '0'))
        {
            digitBytes = smallest;
        }

        if (given == ColumnChoice.Keep || largest == 0 || largest >= _fineDigits * digitBytes)
        {
            return;
        }

        if (given is null && !isSure)
        {
            var keep = With(ColumnChoice.Keep, "with each step of the counter as a burst");
            var spread = With(ColumnChoice.Spread, "with the steps of its last digit as rounding");
            curve.Doubts.Add(Doubt.Ask(0, "the counter has few digits, so a step may be a burst or rounding", [keep, spread]));
            return;
        }

        PullTaut(curve.TimesS, bytes, digitBytes / 2);
        curve.Notes.Add("The counter is rounded, so the steps of its last digit are spread over time.");
    }

    private static Alternative With(string rounding, string meaning) => new(meaning, choice => choice with { Rounding = rounding });

    /// <summary>
    /// Replaces a curve by the evenest one that stays within <paramref name="slack"/> of it: a string pulled taut between the two bounds.
    /// </summary>
    private static void PullTaut(List<double> timesS, List<double> bytes, double slack)
    {
        // The counter may have been about to tick at the start, and have just ticked at the end. With one tick, that leaves nothing.
        var (last, inset) = (bytes.Count - 1, bytes[^1] > 3 * slack ? slack : 0);
        bytes[last] -= inset;
        for (var (from, height) = (0, inset); from < last;)
        {
            var (to, perS) = NextBend(timesS, bytes, slack, from, height);
            for (var at = from + 1; at <= to; at++)
            {
                bytes[at] = height - inset + (perS * (timesS[at] - timesS[from]));
            }

            (from, height) = (to, bytes[to] + inset);
        }
    }

    /// <summary>Where the string that starts at a point first touches a bound, and its slope until there. Its end is fixed.</summary>
    private static (int At, double PerS) NextBend(List<double> timesS, List<double> bytes, double slack, int from, double height)
    {
        var (floor, ceiling) = ((At: from, PerS: double.NegativeInfinity), (At: from, PerS: double.PositiveInfinity));
        for (var at = from + 1; at < bytes.Count; at++)
        {
            var (lengthS, room) = (timesS[at] - timesS[from], at + 1 < bytes.Count ? slack : 0);
            var (least, most) = ((bytes[at] - room - height) / lengthS, (bytes[at] + room - height) / lengthS);
            if (least > ceiling.PerS)
            {
                return ceiling;
            }

            if (most < floor.PerS)
            {
                return floor;
            }

            floor = least >= floor.PerS ? (at, least) : floor;
            ceiling = most <= ceiling.PerS ? (at, most) : ceiling;
        }

        return floor;
    }
}
