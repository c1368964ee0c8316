using WalSweep.Sweep.Sampling;
using static WalSweep.Analysis.Boundaries.LimitNumber;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// A formula for the largest backlog at the handshake, in entries, from which a replica still catches up. Its range comes from the
/// extremes of its numbers, so it must be monotonic in each, except where ρ crosses 1. To add a limit, add a line to <see cref="All"/>.
/// </summary>
/// <param name="Label">A short curve label; "{0}" is its main number.</param>
/// <param name="Meaning">Why a replica beyond the limit does not catch up.</param>
/// <param name="Subject">Its main number.</param>
/// <param name="AppliesTo">Tests a version's rules, not its name, so new versions get their limits automatically.</param>
/// <param name="Numbers">All numbers in the formula.</param>
/// <param name="BacklogEntries">The formula; +∞ where the limit does not apply.</param>
internal sealed record LimitFormula(
    string Label, string Meaning, LimitNumber Subject, Func<ProtocolVersion, bool> AppliesTo, IReadOnlyList<LimitNumber> Numbers,
    Func<LimitValues, double> BacklogEntries)
{
    /// <summary>The label where an axis of the map measures the main number.</summary>
    internal string LabelWithoutNumber { get; init; } = Label;

    /// <summary>Whether it depends only on the load, not on the backlog.</summary>
    internal bool IsOfLoadAlone { get; init; }

    /// <summary>Whether the backlog may be one barrier larger, because a catch-up ends once only that much remains.</summary>
    internal bool LeavesABarrier { get; init; }

    /// <summary>Whether it can matter in a sweep. The capacity cannot, for example, if it always exceeds the retention.</summary>
    internal Func<LimitNumbers, ProtocolVersion, bool> MayMatter { get; init; } = (_, _) => true;

    private static readonly LimitNumber[] _catchup = [WriteRatePerS, Catchup, Load, BarrierEntries, RoundTripS];

    private static readonly LimitNumber[] _retention = [RetentionBytes, WindowBytes, EntryBytes];

    /// <summary>
    /// The limits. A catch-up replays backlog ÷ (1 − ρ) entries in backlog ÷ (c − w), less what remains for the
    /// barrier; rounds leave backlog·ρᵏ (see tests/Engine/ExactAnswers).
    /// </summary>
    internal static IReadOnlyList<LimitFormula> All { get; } =
    [
        new("backlog = retention", "its WAL is no longer kept", RetentionBytes, KeepsRetention, [.. _retention, CapacityBytes], Retained),
        new("WAL device full", "the device cannot hold its backlog", CapacityBytes,
            version => Reserves(version) || ReservesFromBreak(version), [CapacityBytes, EntryBytes],
            values => values[CapacityBytes] / values[EntryBytes])
        {
            MayMatter = (numbers, version) => numbers.MayFillTheDevice || ReservesFromBreak(version),
        },
        new(
            "catch-up takes {0} rounds", "more are not allowed", MaxRounds, version => version.CatchesUpInRounds, [.. _catchup, MaxRounds],
            values => values.Barrier / Math.Min(1, DeterministicMath.Pow(values.Load, values[MaxRounds])))
        { LabelWithoutNumber = "rounds used up" },
        new(
            "catch-up takes {0}", "its WAL is reserved no longer", ReservationTtlS, Reserves, [.. _catchup, ReservationTtlS],
            values => ClosedWithin(values, values[ReservationTtlS] - values[RoundTripS]))
        { LabelWithoutNumber = "reservation ends", LeavesABarrier = true },
        new(
            "reservation full", "its backlog exceeds the retention and the reservation", ReservationBytes, Reserves,
            [.. _retention, ReservationBytes],
            values => (Math.Max(values[RetentionBytes], values[WindowBytes]) + values[ReservationBytes]) / values[EntryBytes]),
        new(
            "catch-up replays {0} entries", "more are not allowed", MaxCatchupEntries, version => version.CatchesUpInRounds,
            [.. _catchup, MaxCatchupEntries],
            values => AtLeastABarrier(values, values[MaxCatchupEntries] * (1 - values.Load)))
        { LabelWithoutNumber = "entries used up", LeavesABarrier = true },
        new(
            "session takes {0}", "no session may last longer", MaxCatchupTimeS, version => version.CatchesUpInRounds,
            [.. _catchup, MaxCatchupTimeS],
            values => ClosedWithin(values, values[MaxCatchupTimeS]))
        { LabelWithoutNumber = "session ends", LeavesABarrier = true },
        new(
            "writes as fast as catch-up", "it never gets to the end of them", Catchup,
            version => KeepsRetention(version) && !version.CatchesUpInRounds, _catchup,
            values => values.Load < 1 ? double.PositiveInfinity : values.Barrier)
        { IsOfLoadAlone = true },
        new(
            "silent for {0}", "its WAL is no longer kept", RetentionTimeS, PinsWal,
            [WriteRatePerS, RetentionTimeS, WindowBytes, EntryBytes],
            values => Math.Max(values[WriteRatePerS] * values[RetentionTimeS], values[WindowBytes] / values[EntryBytes]))
        { LabelWithoutNumber = "silent for too long" },
    ];

    private static bool KeepsRetention(ProtocolVersion version) => PinsWal(version) || Reserves(version);

    /// <summary>Such a version keeps more than its retention. V2.3 also paces writes that would outrun a catch-up.</summary>
    private static bool ReservesFromBreak(ProtocolVersion version) => version.Retention == RetentionRule.ReservationsFromBreak;

    private static bool PinsWal(ProtocolVersion version) => version.Retention == RetentionRule.Holds;

    private static bool Reserves(ProtocolVersion version) => version.Retention == RetentionRule.WindowAndReservations;

    /// <summary>
    /// Does not apply if the retention fills the device: V1.5 then throttles writes and loses nothing, and V2 has a separate capacity
    /// limit.
    /// </summary>
    private static double Retained(LimitValues values)
    {
        var keptBytes = Math.Max(values[RetentionBytes], values[WindowBytes]);
        return keptBytes < values[CapacityBytes] ? keptBytes / values[EntryBytes] : double.PositiveInfinity;
    }

    /// <summary>(c − w) × time.</summary>
    private static double ClosedWithin(LimitValues values, double timeS) =>
        AtLeastABarrier(values, values.Load < 1 ? timeS * values[WriteRatePerS] * ((1 / values.Load) - 1) : 0);

    /// <summary>A backlog within one barrier needs no catch-up, so no limit is lower.</summary>
    private static double AtLeastABarrier(LimitValues values, double entries) => Math.Max(entries, values.Barrier);
}
