using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Space;
using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Boundaries;

/// <summary>One of V2's limits, and how to lift it (docs/boundaries.md).</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Kind">The ratio on which it lies.</param>
/// <param name="Lift">The change that removes it.</param>
/// <param name="Causes">A trial has met it if it saw one of these.</param>
/// <param name="Settings">The setting that moves it, and then those of the limits that can stand right behind it.</param>
/// <param name="Purpose">What it is meant to save.</param>
internal sealed record V2Limit(
    string Name, BoundaryKind Kind, Change Lift, Cause[] Causes, ParameterDefinition[] Settings, LimitMeasure Purpose)
{
    private static readonly ConstantSpec _none = new(double.PositiveInfinity);

    private readonly ulong _causes = Causes.Aggregate(0UL, (set, cause) => set | (1UL << (int)cause));

    /// <summary>V2 always keeps its whole retention, so an endless one is V1.5's instead: WAL is pinned until the replica has it.</summary>
    public static V2Limit Retention { get; } = new(
        RetentionBytes.Key, BoundaryKind.Retention,
        AsInV15(Rule.Retention, (RetentionBytes, new ConstantSpec(RetentionBytes.Max)), (RetentionTime, _none)),
        [Cause.NotRetained], [RetentionBytes, ReservationTtl, MaxRounds, WalCapacityBytes], LimitMeasure.WithoutWrites);

    public static V2Limit Rounds { get; } = new(
        MaxRounds.Key, BoundaryKind.ReplayRate, Change.Tuning("", (MaxRounds, _none)), [Cause.BudgetRounds], [MaxRounds], LimitMeasure.Wal);

    public static V2Limit Progress { get; } = new(
        NoProgressRounds.Key, BoundaryKind.ReplayRate, Change.Tuning("", (NoProgressRounds, _none)),
        [Cause.NotConverging, Cause.NoProgress], [NoProgressRounds, MaxRounds], LimitMeasure.Wal)
    { Behind = Rounds };

    public static V2Limit Expiry { get; } = new(
        ReservationTtl.Key, BoundaryKind.ReservationTime, Change.Tuning("", (ReservationTtl, _none)), [Cause.ReservationExpired],
        [ReservationTtl], LimitMeasure.Wal);

    public static V2Limit Grant { get; } = new(
        Rule.RebuildGrant.Name, BoundaryKind.WalDevice, AsInV15(Rule.RebuildGrant), [Cause.ReservationRefused],
        [WalCapacityBytes, RebuildReservationBytes], LimitMeasure.Sent);

    public static IReadOnlyList<V2Limit> All { get; } = [Retention, Rounds, Progress, Expiry, Grant];

    /// <summary>A limit that would take over at once. It is lifted on both sides of the comparison.</summary>
    public V2Limit? Behind { get; private init; }

    public bool IsMetIn(in TrialState trial) => (trial.CausesSeen & _causes) != 0;

    /// <summary>Whether a scenario belongs on its chart. One that only another limit stopped would blur the curves.</summary>
    public bool IsCharted(in TrialState trial)
    {
        var needsCopy = Retention.IsMetIn(in trial);
        var isStopped = Rounds.IsMetIn(in trial) || Progress.IsMetIn(in trial) || Expiry.IsMetIn(in trial) || Grant.IsMetIn(in trial);
        return IsMetIn(in trial) || (!isStopped && (Kind == BoundaryKind.ReplayRate || needsCopy == (Kind == BoundaryKind.WalDevice)));
    }

    private static Change AsInV15(Rule rule, params (ParameterDefinition, ParameterSpec)[] settings) =>
        Change.Tuning("", settings) with { Rules = [(rule, ProtocolVersion.V15.Rules!.Value[rule])] };
}
