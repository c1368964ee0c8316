using WalSweep.Analysis.Statistics;
using WalSweep.Analysis.Studies;

namespace WalSweep.Analysis.Measures;

/// <summary>How a value stands against its rival's.</summary>
internal enum Standing
{
    /// <summary>The gap is within the measure's margin.</summary>
    Same,

    /// <summary>The gap is beyond the margin, but may be chance.</summary>
    Unclear,

    Better,

    Worse,
}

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

/// <summary>
/// The judge of whether one result is worse than another: one measure under an alternative and under its rival (docs/statistics.md).
/// <c>IsSignificant</c> rules out chance.
/// </summary>
internal sealed record Contrast(Measure Measure, double Value, double RivalValue, bool IsSignificant)
{
    /// <summary>The other alternative. <see cref="Verdict"/> fills it in.</summary>
    internal Alternative Rival { get; init; } = new("", "");

    /// <summary>Whether either mean leaves out trials that never settle.</summary>
    internal bool OmitsTrials { get; init; }

    /// <summary>The measure's name in JSON. It says if a mean leaves trials out.</summary>
    internal string Name => OmitsTrials ? $"{Measure.Name}_settled" : Measure.Name;

    internal bool IsGain => Value < RivalValue;

    internal Standing Standing => (IsBeyondMargin, IsSignificant) switch
    {
        (false, _) => Standing.Same,
        (true, false) => Standing.Unclear,
        _ => IsGain ? Standing.Better : Standing.Worse,
    };

    /// <summary>What a sentence or a mark may claim. No harm to the data is too rare for that, if the rival has none.</summary>
    internal bool IsWorse => !IsGain && IsBeyondMargin && IsVisible && (IsSignificant || (IsOfSafety && RivalValue == 0));

    /// <summary>What counts against advice. An unclear rise is never harmless, and neither is a small but sure one in safety.</summary>
    internal bool MayBeWorse => Value > RivalValue && (IsBeyondMargin || (IsOfSafety && IsSignificant));

    internal bool IsLarge => Measure.IsShare ? Measure.Margin.IsLargeInShares(Less, More) : Measure.Margin.IsLarge(Less, More);

    /// <summary>More scenarios do not change a weight, once chance is ruled out.</summary>
    internal Weight Weight => Measure.Topic switch
    {
        // A time of "never" is left to the share that does not recover.
        _ when Standing is Standing.Same or Standing.Unclear || !IsVisible || double.IsInfinity(More) => Weight.None,
        Topic.Safety => More - Less >= Measure.Margin.Large ? Weight.Safety : Weight.Small,
        _ when Measure == Measure.CaughtUp => Weight.TieBreak,

        // WAL only takes space on a device that is already there, so it weighs one step less than time.
        Topic.Wal => IsLarge ? Weight.Small : Weight.TieBreak,
        _ => IsLarge ? Weight.Large : Weight.Small,
    };

    private bool IsOfSafety => Measure.Margin == Margin.OfSafety;

    private double Less => Math.Min(Value, RivalValue);

    private double More => Math.Max(Value, RivalValue);

    /// <summary>False if a value was not measured.</summary>
    private bool IsBeyondMargin => Measure.IsShare ? Measure.Margin.SeparatesShares(Less, More) : Measure.Margin.Separates(Less, More);

    /// <summary>Nobody would believe a claim about two numbers that read the same.</summary>
    private bool IsVisible => Measure.Text(Value) != Measure.Text(RivalValue);

    /// <summary>Two values of so many scenarios, of which nothing else is known. Only a share then has a sampling error.</summary>
    internal static Contrast OfValues(Measure measure, double value, double rivalValue, long scenarios)
    {
        long CountOf(double share) => share > 0 ? (long)Math.Round(share * scenarios) : 0;
        var isSignificant = !measure.IsShare || OfCounts(measure, CountOf(value), CountOf(rivalValue), scenarios).IsSignificant;
        return new(measure, value, rivalValue, isSignificant);
    }

    /// <summary>
    /// Two counts in the same scenarios, compared by McNemar's exact test. If it is not known in how many scenarios
    /// <paramref name="both"/> have the event, 0 is the cautious choice.
    /// </summary>
    internal static Contrast OfCounts(Measure measure, long count, long rivalCount, long scenarios, long both = 0)
    {
        // Two large shares must overlap.
        both = Math.Clamp(count + rivalCount - scenarios, both, Math.Min(count, rivalCount));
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
        estimate.Value == 0 && !measure.IsShare ? Interval.At(0) : estimate.Interval;
}
