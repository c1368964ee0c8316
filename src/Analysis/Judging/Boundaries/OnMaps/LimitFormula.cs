using WalSweep.Sweep.Sampling;
using static WalSweep.Analysis.Boundaries.LimitNumber;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// A formula for the largest backlog at the handshake, in entries, from which a replica still catches up. Its range comes from the
/// extremes of its numbers, so it must be monotonic in each, except where ρ crosses 1. To add a limit, list it in <see cref="All"/>.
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

    /// <summary>Whether the limit depends only on the load, not on the backlog.</summary>
    internal bool IsOfLoadAlone { get; init; }

    /// <summary>Whether the backlog may be one barrier larger, because a catch-up ends once only that much remains.</summary>
    internal bool LeavesABarrier { get; init; }

    /// <summary>Whether the limit can matter in a sweep. The capacity cannot, for example, if it always exceeds the retention.</summary>
    internal Func<LimitNumbers, ProtocolVersion, bool> MayMatter { get; init; } = (_, _) => true;

    private static readonly LimitNumber[] _catchup = [WriteRatePerS, Catchup, Load, BarrierEntries, RoundTripS];

    private static readonly LimitNumber[] _retention = [RetentionBytes, WindowBytes, EntryBytes];

    /// <summary>
    /// The limits. A catch-up replays backlog ÷ (1 − ρ) entries in backlog ÷ (c − w), less what remains for the
    /// barrier; rounds leave backlog·ρᵏ (see tests/Engine/ExactAnswers).
    /// </summary>
    internal static IReadOnlyList<LimitFormula> All { get; } =
    [
        new(
            Label: "backlog = retention",
            Meaning: "its WAL is no longer kept",
            Subject: RetentionBytes,
            AppliesTo: KeepsRetention,
            Numbers: [.. _retention, CapacityBytes],
            BacklogEntries: Retained),
        new(
            Label: "WAL device full",
            Meaning: "the device cannot hold its backlog",
            Subject: CapacityBytes,
            AppliesTo: version => Reserves(version) || ReservesFromBreak(version),
            Numbers: [CapacityBytes, EntryBytes],
            BacklogEntries: values => values[CapacityBytes] / values[EntryBytes])
        {
            MayMatter = (numbers, version) => numbers.MayFillTheDevice || ReservesFromBreak(version),
        },
        new(
            Label: "catch-up takes {0} rounds",
            Meaning: "more are not allowed",
            Subject: MaxRounds,
            AppliesTo: version => version.CatchesUpInRounds,
            Numbers: [.. _catchup, MaxRounds],
            BacklogEntries: values => values.Barrier / Math.Min(1, DeterministicMath.Pow(values.Load, values[MaxRounds])))
        {
            LabelWithoutNumber = "rounds used up",
        },
        new(
            Label: "catch-up takes {0}",
            Meaning: "its WAL is reserved no longer",
            Subject: ReservationTtlS,
            AppliesTo: Reserves,
            Numbers: [.. _catchup, ReservationTtlS],
            BacklogEntries: values => ClosedWithin(values, values[ReservationTtlS] - values[RoundTripS]))
        {
            LabelWithoutNumber = "reservation ends",
            LeavesABarrier = true,
        },
        new(
            Label: "reservation full",
            Meaning: "its backlog exceeds the retention and the reservation",
            Subject: ReservationBytes,
            AppliesTo: Reserves,
            Numbers: [.. _retention, ReservationBytes],
            BacklogEntries: values => (KeptBytes(values) + values[ReservationBytes]) / values[EntryBytes]),
        new(
            Label: "catch-up replays {0} entries",
            Meaning: "more are not allowed",
            Subject: MaxCatchupEntries,
            AppliesTo: version => version.CatchesUpInRounds,
            Numbers: [.. _catchup, MaxCatchupEntries],
            BacklogEntries: values => AtLeastABarrier(values, values[MaxCatchupEntries] * (1 - values.Load)))
        {
            LabelWithoutNumber = "entries used up",
            LeavesABarrier = true,
        },
        new(
            Label: "session takes {0}",
            Meaning: "no session may last longer",
            Subject: MaxCatchupTimeS,
            AppliesTo: version => version.CatchesUpInRounds,
            Numbers: [.. _catchup, MaxCatchupTimeS],
            BacklogEntries: values => ClosedWithin(values, values[MaxCatchupTimeS]))
        {
            LabelWithoutNumber = "session ends",
            LeavesABarrier = true,
        },
        new(
            Label: "writes as fast as catch-up",
            Meaning: "it never gets to the end of them",
            Subject: Catchup,
            AppliesTo: version => KeepsRetention(version) && !version.CatchesUpInRounds,
            Numbers: _catchup,
            BacklogEntries: values => values.Load < 1 ? double.PositiveInfinity : values.Barrier)
        {
            IsOfLoadAlone = true,
        },
        new(
            Label: "silent for {0}",
            Meaning: "its WAL is no longer kept",
            Subject: RetentionTimeS,
            AppliesTo: PinsWal,
            Numbers: [WriteRatePerS, RetentionTimeS, WindowBytes, EntryBytes],
            BacklogEntries: values => Math.Max(values[WriteRatePerS] * values[RetentionTimeS], values[WindowBytes] / values[EntryBytes]))
        {
            LabelWithoutNumber = "silent for too long",
        },
    ];

    private static bool KeepsRetention(ProtocolVersion version) => PinsWal(version) || Reserves(version);

    /// <summary>Such a version keeps more than its retention. V2.3 also paces writes that would outrun a catch-up.</summary>
    private static bool ReservesFromBreak(ProtocolVersion version) => version.Retention == RetentionRule.ReservationsFromBreak;

    private static bool PinsWal(ProtocolVersion version) => version.Retention == RetentionRule.Holds;

    private static bool Reserves(ProtocolVersion version) => version.Retention == RetentionRule.WindowAndReservations;

    private static double KeptBytes(LimitValues values) => Math.Max(values[RetentionBytes], values[WindowBytes]);

    /// <summary>
    /// The retention is no limit if it fills the device: V1.5 then throttles writes and loses nothing, and V2 has a separate capacity
    /// limit.
    /// </summary>
    private static double Retained(LimitValues values)
    {
        var keptBytes = KeptBytes(values);
        return keptBytes < values[CapacityBytes] ? keptBytes / values[EntryBytes] : double.PositiveInfinity;
    }

    /// <summary>The backlog that a catch-up closes in some time: (c − w) × time.</summary>
    private static double ClosedWithin(LimitValues values, double timeS)
    {
        var closedEntries = values.Load < 1 ? timeS * values[WriteRatePerS] * ((1 / values.Load) - 1) : 0;
        return AtLeastABarrier(values, closedEntries);
    }

    /// <summary>A backlog within one barrier needs no catch-up, so no limit is lower.</summary>
    private static double AtLeastABarrier(LimitValues values, double entries) => Math.Max(entries, values.Barrier);
}
