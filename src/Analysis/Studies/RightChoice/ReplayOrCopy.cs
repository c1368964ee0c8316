using static WalSweep.Sweep.Space.RecoveryParameters;

namespace WalSweep.Analysis.Studies;

/// <summary>Forces a design to replay or to copy, to tell whether it takes the faster way.</summary>
internal static class ReplayOrCopy
{
    /// <summary>As much of the device as V1.5 can keep, with some room left so that its writes go on.</summary>
    private const double _nearlyFull = 63.0 / 64;

    /// <summary>Both ways run without limits. A replay still ends, and loses, on a full device or without progress.</summary>
    private static readonly Change[] _noLimits =
    [
        new SettingChange(VolumeParameters.RetentionBytes, VolumeParameters.RetentionBytes.Max),
        .. new[] { MaxRounds, ReservationTtl, ReservationBytes, MaxSessions, MaxCatchupEntries, MaxCatchupTime, RebuildReservationTtl }
            .Select(SettingChange.Lifting),
    ];

    /// <summary>V1.5 stops writes on a full device, which would let every replay succeed. So it drops the WAL just before that.</summary>
    private static readonly Change[] _holdUntilNearlyFull =
    [
        SettingChange.Lifting(VolumeParameters.RetentionTime),
        new SettingChange(
            VolumeParameters.RetentionBytes, new RelativeSpec(VolumeParameters.WalCapacityBytes, new ConstantSpec(_nearlyFull))),
    ];

    private static readonly SettingChange _noBreakEven = new(BreakEvenFactor, BreakEvenFactor.Max);

    /// <summary>The same design, but it replays whenever its WAL device allows that.</summary>
    public static Design ForcedReplay(Design design)
    {
        var unlimited = design.With(_noLimits);
        if (design.Rules.Retention == RetentionRule.Holds)
        {
            unlimited = unlimited.With(_holdUntilNearlyFull);
        }

        if (design.Rules.ReplaysToBreakEven)
        {
            return unlimited.With(_noBreakEven);
        }

        // V2's other successors choose a copy by a rule that no setting turns off.
        return design.Rules.JudgesByGain ? unlimited.With(new RuleChange(Rule.Convergence, Behaviour.V2)) : unlimited;
    }

    /// <summary>The same design, but it copies after every gap.</summary>
    public static Design ForcedCopy(Design design) =>
        ForcedReplay(design) with { Rules = design.Rules.With(Rule.Recoverability, Behaviour.V1) };
}
