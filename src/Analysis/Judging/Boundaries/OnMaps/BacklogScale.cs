using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Text;
using static WalSweep.Analysis.Boundaries.LimitNumber;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Converts a backlog to a horizontal map position.
/// <para>For an outage T, the backlog at the handshake is w·(T + d), or more if the outage ends before it is detected. The other
/// possible axis is backlog ÷ retention when the replica is reachable again; that backlog may still grow until the handshake.</para>
/// </summary>
internal sealed class BacklogScale(MapQuantity x, LimitNumbers numbers)
{
    private readonly bool _isOutage = x.IsFirstOutage;

    /// <summary>What a position depends on, besides the backlog.</summary>
    internal LimitNumber[] Drawn => _isOutage ? [WriteRatePerS] : [RetentionBytes, EntryBytes];

    /// <summary>The number that widens a limit's range. The drawn curve uses its mean, or ignores it.</summary>
    internal LimitNumber Widening => _isOutage ? DelayS : WriteRatePerS;

    /// <summary>What all limits on this axis assume, a sentence each.</summary>
    internal IReadOnlyList<string> Assumptions => !_isOutage ? [] :
    [
        $"The backlog also grows after the outage, for {NumberText.Duration(numbers.Middle()[DelayS])} on average, until the "
            + "replica is found again.",
        $"Lines begin at {NumberText.Duration(numbers.NoticedAfterS)}: a shorter outage is noticed only after it is over.",
    ];

    internal double PositionOf(double entries, LimitValues values) =>
        _isOutage ? (entries / values[WriteRatePerS]) - values[DelayS] : entries / RetentionEntries(values);

    /// <summary>Whether limits are defined at a position.</summary>
    internal bool IsKnown(double position) => !_isOutage || position >= numbers.NoticedAfterS;

    /// <summary>The range of a limit, from its lowest and its highest position at any corner.</summary>
    internal (double Low, double High) Range(double low, double high, IReadOnlyList<LimitValues> corners)
    {
        if (_isOutage)
        {
            // Limits are not defined for shorter outages, so the range includes them all if it includes any.
            var lowS = low < numbers.NoticedAfterS ? 0 : low;
            return (lowS, Math.Max(high, numbers.NoticedAfterS));
        }

        // The backlog may grow by this share of the retention until the handshake.
        var mostGrowth = corners.Max(values => values[WriteRatePerS] * numbers.LongestDelayS / RetentionEntries(values));
        return (low - mostGrowth, high);
    }

    private static double RetentionEntries(LimitValues values) => values[RetentionBytes] / values[EntryBytes];
}
