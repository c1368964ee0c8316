using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Verdicts;

/// <summary>One of the things that are compared: a version or a design.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
internal sealed record Alternative(string Name, string Label);

/// <summary>One measure under an alternative and under its rival. <c>IsSignificant</c> rules out chance.</summary>
internal sealed record Contrast(Measure Measure, double Value, double RivalValue, bool IsSignificant)
{
    /// <summary>The other alternative. <see cref="Verdict"/> fills it in.</summary>
    internal Alternative Rival { get; init; } = new("", "");

    /// <summary>The durability modes that the values cover, in words; empty if a sentence need not name them.</summary>
    internal string Modes { get; init; } = "";

    /// <summary>Whether either mean leaves out trials that never settle.</summary>
    internal bool OmitsTrials { get; init; }

    /// <summary>The measure's name in JSON. It says if a mean leaves trials out.</summary>
    internal string Name => OmitsTrials ? $"{Measure.Name}_settled" : Measure.Name;

    internal bool IsGain => Value < RivalValue;

    /// <summary>Two values that people would see as equal never differ.</summary>
    internal Weight Weight
    {
        get
        {
            if (!IsSignificant || Measure.Text(Value) == Measure.Text(RivalValue))
            {
                return Weight.None;
            }

            return Measure.Weigh(Math.Min(Value, RivalValue), Math.Max(Value, RivalValue));
        }
    }

    /// <summary>
    /// Two counts in the same scenarios, compared by McNemar's exact test. If it is not known in how many scenarios
    /// <paramref name="both"/> have the event, 0 is the cautious choice.
    /// </summary>
    internal static Contrast OfCounts(Measure measure, long count, long rivalCount, long scenarios, long both = 0)
    {
        var isSignificant = McNemar.PValue(count - both, rivalCount - both) < McNemar.Significance;
        return new(measure, (double)count / scenarios, (double)rivalCount / scenarios, isSignificant);
    }

    /// <summary>Two values with intervals. That of their <paramref name="paired"/> difference is sharper, if there is one.</summary>
    internal static Contrast OfEstimates(Measure measure, Measured estimate, Measured rival, Interval? paired = null)
    {
        if (paired is { } difference)
        {
            var excludesZero = estimate.Value < rival.Value ? difference.High < 0 : difference.Low > 0;
            return new(measure, estimate.Value, rival.Value, IsSignificant: excludesZero);
        }

        var interval = IntervalOf(measure, estimate);
        var rivalInterval = IntervalOf(measure, rival);
        var areApart = interval.IsBelow(rivalInterval) || rivalInterval.IsBelow(interval);
        return new(measure, estimate.Value, rival.Value, IsSignificant: areApart);
    }

    /// <summary>A time that is always 0 has no interval of its own.</summary>
    private static Interval IntervalOf(Measure measure, Measured estimate) =>
        estimate.Value == 0 && measure.Statistic is not null ? Interval.At(0) : estimate.Interval;
}
