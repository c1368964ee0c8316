using static WalSweep.Sweep.Space.RecoveryParameters;
using static WalSweep.Sweep.Space.VolumeParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>One of V2's limits: a number, a rule, or a group of them (docs/boundaries.md).</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Lift">The changes that remove it.</param>
/// <param name="Causes">A trial that saw none of these has not met it.</param>
internal sealed record V2Limit(string Name, Change[] Lift, params Cause[] Causes)
{
    /// <summary>The causes as a set of bits, like <see cref="TrialState.CausesSeen"/>.</summary>
    private readonly ulong _causes = Causes.Aggregate(0UL, (set, cause) => set | (1UL << (int)cause));

    /// <summary>A reservation comes on top of the retention, so one that runs out of space has met both.</summary>
    public static V2Limit Retention { get; } =
        Number(RetentionBytes, Cause.NotRetained, Cause.ReservationRefused, Cause.ReservationRevoked);

    public static V2Limit Rounds { get; } = Number(MaxRounds, Cause.BudgetRounds);

    public static V2Limit Expiry { get; } = Number(ReservationTtl, Cause.ReservationExpired);

    public static V2Limit Progress { get; } = Number(NoProgressRounds, Cause.NotConverging, Cause.NoProgress);

    public static V2Limit Sessions { get; } = Number(MaxSessions, Cause.BudgetSessions);

    public static V2Limit Reservation { get; } = Number(ReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked);

    /// <summary>The proposal's "abort on non-convergence". Each of these budgets hides the others, so they are lifted together.</summary>
    public static V2Limit Abort { get; } = Together("abort_catchup", Rounds, Progress, Sessions, Reservation, Expiry);

    public static V2Limit Grant { get; } = new(
        Rule.RebuildGrant.Name, [new RuleChange(Rule.RebuildGrant, Behaviour.V15)], Cause.ReservationRefused, Cause.BaseRefused);

    /// <summary>Without it, V2 keeps all WAL as V1.5 does, and a full device stalls writes.</summary>
    public static V2Limit FullDevice { get; } = new(
        "full_device",
        [
            new RuleChange(Rule.Retention, Behaviour.V15), SettingChange.Lifting(ReservationBytes), SettingChange.Lifting(ReservationTtl),
            new SettingChange(RetentionBytes, RetentionBytes.Max), SettingChange.Lifting(RetentionTime),
        ],
        Cause.WalFull);

    /// <summary>What a report leads with.</summary>
    public static IReadOnlyList<V2Limit> Groups { get; } = [Retention, FullDevice, Abort];

    /// <summary>The groups, and then each other limit.</summary>
    public static IReadOnlyList<V2Limit> All { get; } =
    [
        .. Groups, Rounds, Progress, Expiry, Reservation, Sessions,
        Number(MaxCatchupTime, Cause.BudgetTime),
        Number(MaxCatchupEntries, Cause.BudgetEntries),
        Grant,
        Number(RebuildReservationTtl, Cause.ReservationExpired),
        Number(RebuildReservationBytes, Cause.ReservationRefused, Cause.ReservationRevoked),
        Number(RebuildAttempts, Cause.RebuildAttempts),
    ];

    /// <summary>Null for a rule or a group.</summary>
    public ParameterDefinition? Setting { get; private init; }

    /// <summary>Whether a trial that saw these causes may have met this limit.</summary>
    public bool IsAmong(ulong causesSeen) => (causesSeen & _causes) != 0;

    private static V2Limit Together(string name, params V2Limit[] limits)
    {
        var lifts = limits.SelectMany(limit => limit.Lift).OrderBy(lift => lift.Key, StringComparer.Ordinal);
        return new(name, [.. lifts], [.. limits.SelectMany(limit => limit.Causes)]);
    }

    /// <summary>A limit that is the value of a setting.</summary>
    private static V2Limit Number(ParameterDefinition setting, params Cause[] causes) =>
        new(setting.Key, [SettingChange.Lifting(setting)], causes) { Setting = setting };
}
