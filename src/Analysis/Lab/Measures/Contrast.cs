using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Studies;

namespace WalSweep.Analysis.Measures;

/// <summary>How much a difference weighs. docs/statistics.md states the same rule.</summary>
internal enum Weight
{
    /// <summary>The difference may be chance, or is too small to matter.</summary>
    None,

    /// <summary>The difference decides only if nothing else differs.</summary>
    TieBreak,

    Small,

    Large,

    /// <summary>The difference outweighs any gain in time.</summary>
    Safety,
}

/// <summary>One of the things that are compared: a version or a design.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Label">Its name for people.</param>
internal sealed record Alternative(string Name, string Label);

/// <summary>One measure under an alternative and under its rival. <c>IsSignificant</c> rules out chance.</summary>
internal sealed record Contrast(Measure Measure, double Value, double RivalValue, bool IsSignificant)
{
    /// <summary>The other alternative. <see cref="Verdict"/> fills it in.</summary>
    internal Alternative Rival { get; init; } = new("", "");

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

            return Weigh(Math.Min(Value, RivalValue), Math.Max(Value, RivalValue));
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

    /// <summary>The weight of a difference that is not due to chance. More scenarios do not change it.</summary>
    private Weight Weigh(double less, double more)
    {
        // A time of "never" is left to the share that does not recover.
        var isClearlyMore = Measure.IsShare ? Margins.IsMore(more, less) : double.IsFinite(more) && Margins.IsLonger(more, less);
        var gap = more - less;
        if (!isClearlyMore || gap < Measure.Gaps.Least)
        {
            return Weight.None;
        }

        var isLarge = gap >= Measure.Gaps.Large && more >= Margins.InVerdict.TimesForLarge * less;
        return Measure.Topic switch
        {
            Topic.Safety => gap >= Measure.Gaps.Large ? Weight.Safety : Weight.Small,
            _ when Measure == Measure.CaughtUp => Weight.TieBreak,

            // WAL only takes space on a device that is already there, so it weighs one step less than time.
            Topic.Wal => isLarge ? Weight.Small : Weight.TieBreak,
            _ => isLarge ? Weight.Large : Weight.Small,
        };
    }

    /// <summary>A time that is always 0 has no interval of its own.</summary>
    private static Interval IntervalOf(Measure measure, Measured estimate) =>
        estimate.Value == 0 && !measure.IsShare ? Interval.At(0) : estimate.Interval;
}
