using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>A timer or budget that a config can set to <c>none</c>. Both the report and <c>--compare</c> try that.</summary>
/// <param name="Setting">Its parameter.</param>
/// <param name="Words">What a version does when the timer ends, or what the budget counts.</param>
/// <param name="Reason">What a trial states if it exceeds this limit.</param>
internal sealed record Allowance(ParameterDefinition Setting, string Words, Cause Reason)
{
    public static IReadOnlyList<Allowance> Timers { get; } =
    [
        new(RetentionTime, "drops WAL", Cause.NotRetained),
        new(ReservationTtl, "ends a replay", Cause.ReservationExpired),
        new(MaxCatchupTime, "gives up a catch-up", Cause.BudgetTime),
        new(RebuildReservationTtl, "ends a rebuild", Cause.ReservationExpired),
    ];

    public static IReadOnlyList<Allowance> Budgets { get; } =
    [
        new(MaxSessions, "catch-ups in a row", Cause.BudgetSessions),
        new(MaxRounds, "rounds of replay", Cause.BudgetRounds),
        new(NoProgressRounds, "rounds without progress", Cause.NoProgress),
        new(MaxCatchupEntries, "replayed entries", Cause.BudgetEntries),
        new(ReservationBytes, "of WAL beyond the retention", Cause.ReservationRevoked),
        new(RebuildReservationBytes, "of WAL during a rebuild", Cause.ReservationRefused),
        new(RebuildAttempts, "failed rebuilds", Cause.RebuildAttempts),
        new(WalSlowBytes, "of WAL at full speed", Cause.WalFull),
    ];

    /// <inheritdoc cref="SpaceSpecs.HasLimit"/>
    public bool IsSetIn(SpaceSpecs specs) => specs.HasLimit(Setting);
}
