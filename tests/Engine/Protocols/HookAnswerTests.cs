namespace WalSweep.Tests.Engine;

/// <summary>Hook answers that no built-in protocol gives. The expected outcomes come from arithmetic (spec/model.md §17).</summary>
public class HookAnswerTests
{
    private const double _gib = 1024 * 1024 * 1024;

    /// <summary>At 1,000 writes per second, 99,000 entries are missed. A replay at 2,000 per second needs 99 s.</summary>
    private static readonly Fault[] _outage = [new(1, FaultKind.LinkDown, Node: 1), new(100, FaultKind.LinkUp, Node: 1)];

    private static readonly ScenarioParameters _volume = new() { CatchupRatePerS = 2_000, RetentionBytes = _gib, VolumeBytes = 100 * _gib };

    [Fact]
    public void A_chase_after_a_round_takes_as_long_as_a_chase_from_the_start()
    {
        var outcome = Run<RoundThenChase>(_volume, _outage);
        Assert.Equal(99, outcome.BestRecoveryS, tolerance: 0.1);
        Assert.Equal(ChasingFromTheStart().RecoveryS, outcome.RecoveryS, tolerance: 1e-6);
    }

    [Fact]
    public void An_early_final_barrier_waits_for_the_replay() =>
        Assert.Equal(OutcomeText.Of(ChasingFromTheStart()), OutcomeText.Of(Run<AlwaysFinal>(_volume, _outage)));

    [Fact]
    public void A_gap_without_history_is_rebuilt_whatever_the_protocol_says()
    {
        var outcome = Run<AlwaysRecoverable>(_volume with { RetentionBytes = _gib / 16 }, _outage);
        Assert.Equal((RecoveryPath.Rebuild, Cause.HistoryLostMidway, false), (outcome.Path, outcome.Reason, outcome.Explicit));
    }

    [Fact]
    public void Rounds_are_counted_when_a_replay_is_judged_by_gain()
    {
        var p = _volume with { MaxRounds = 2 };
        var outcome = Run<RoundsByGain>(p, _outage);
        Assert.Equal(RecoveryPath.CatchupThenRebuild, outcome.Path);
        Assert.Equal(OutcomeText.Of(Run<ProtocolV2>(p, _outage)), OutcomeText.Of(outcome));
    }

    /// <summary>From 110 s on, the rest of the first round would take too long. The copy begins one plan_delay later.</summary>
    [Fact]
    public void A_round_that_is_judged_by_gain_ends_when_a_rate_changes()
    {
        var p = _volume with { MaxCatchupTimeS = 60, HorizonS = 120 };
        var outcome = Run<RoundsByGain>(p, [.. _outage, new(110, FaultKind.CatchupRate, Value: 100)]);
        Assert.Equal(9, outcome.RebuildTimeS, tolerance: 1e-6);
    }

    /// <summary>The limit of 100/s is below min_write_share, so 500/s are admitted, and the replay gains 1,500/s.</summary>
    [Fact]
    public void A_write_limit_applies_across_rounds_but_never_goes_below_the_minimum_share()
    {
        var outcome = Run<PacedRounds>(_volume with { MinWriteShare = 0.5 }, _outage);
        var replayS = 99_500 / 1_500.0;
        Assert.Equal(replayS, outcome.CatchupTimeS, tolerance: 0.1);
        Assert.Equal(replayS / 2, outcome.BlockedS, tolerance: 0.1);
    }

    [Fact]
    public void An_excluded_replica_replays_its_gap()
    {
        var outcome = Run<AlwaysExcludes>(_volume, _outage);
        Assert.Equal(RecoveryPath.Catchup, outcome.Path);
        Assert.InRange(outcome.RecoveryS, 99, 103);
    }

    [Fact]
    public void A_replica_can_be_excluded_during_its_hold()
    {
        Fault[] again = [.. _outage, new(220, FaultKind.LinkDown, Node: 1), new(225, FaultKind.LinkUp, Node: 1)];
        var outcome = Run<AlwaysExcludes>(_volume with { PromotionHoldS = 60 }, again);
        Assert.Equal((Ending.Completed, 2), (outcome.Ended, outcome.Catchups));
    }

    [Fact]
    public void A_replica_can_be_excluded_once_it_answers()
    {
        var outcome = Run<ExcludesOnContact>(_volume with { RetentionBytes = _gib / 16 }, _outage);
        Assert.Equal((Ending.Completed, Cause.DegradedExcluded), (outcome.Ended, outcome.Reason));
    }

    [Fact]
    public void A_refused_rebuild_is_requested_again_when_the_write_rate_changes()
    {
        var p = _volume with { RetentionBytes = _gib / 16, RebuildReservationBytes = _gib };
        Fault[] calmer = [.. _outage, new(200, FaultKind.WriteRate, Value: 100)];
        Assert.Equal(Ending.Completed, Run<AlwaysExcludes>(p, calmer).Ended);
        Assert.Equal(Ending.Completed, Run<RefusesAtSomeRates>(p, calmer).Ended);
    }

    /// <summary>The process registers at 125 s, and the next cycle is at 130 s.</summary>
    [Fact]
    public void A_rebuild_order_comes_at_the_first_control_cycle_after_registration()
    {
        var p = _volume with { RegistrationDelayS = 25, HorizonS = 140 };
        Fault[] restart = [new(0, FaultKind.StartsNeedingRebuild, 1), new(0, FaultKind.Crash, 1), new(100, FaultKind.RestartNewAddress, 1)];
        Assert.Equal(10, Run<OrdersAtCycles>(p, restart).RebuildTimeS);
    }

    /// <summary>The hold grows from 1 s until the order at 110 s. The copy beside the live stream needs no WAL.</summary>
    [Fact]
    public void WAL_held_for_an_excluded_replica_is_released_when_its_copy_begins()
    {
        var outcome = Run<V1WithHolds>(_volume with { RebuildTail = RebuildTail.Streamed }, _outage);
        Assert.Equal(109_000, outcome.WalPeakBytes / _volume.EntryBytes, tolerance: 2);
    }

    [Fact]
    public void WAL_held_for_a_replica_is_released_when_it_follows_a_restarted_primary()
    {
        Fault[] restart = [new(1, FaultKind.Crash), new(2, FaultKind.RestartSameAddress), new(100, FaultKind.PayloadLoss)];
        var outcome = Run<V1WithHolds>(_volume with { FsyncS = 0.01 }, restart);
        Assert.Equal((Ending.Completed, 0, _volume.CheckpointWindowBytes), (outcome.Ended, outcome.Rebuilds, outcome.WalPeakBytes));
    }

    [Fact]
    public void An_unregistered_replica_is_rebuilt_after_the_primary_restarts()
    {
        Fault[] restarts =
        [
            new(1, FaultKind.Crash), new(1.5, FaultKind.Crash, 1),
            new(2, FaultKind.RestartNewAddress, 1), new(3, FaultKind.RestartSameAddress),
        ];
        var p = _volume with { FsyncS = 0.01, Replicas = 1, Durability = Durability.BestEffort };
        Assert.Equal(1, Run<V1WithHolds>(p, restarts).Rebuilds);
    }

    [Fact]
    public void The_error_for_an_illegal_hook_answer_names_the_hook_and_the_value()
    {
        AssertViolation<UndefinedStep>(_outage, "CatchupConvergencePolicy", " 9,");
        AssertViolation<UndefinedAbort>(_outage, "CatchupConvergencePolicy", " 99,");
        AssertViolation<UndefinedRefusal>([new(0, FaultKind.StartsNeedingRebuild, Node: 1)], "GrantsRebuild", " 35,");
        AssertViolation<UndefinedRefusal>([new(1, FaultKind.Crash)], "PromotionPolicy", " 2,");
        AssertViolation<LimitsWithoutPacing>(_outage, "CatchupConvergencePolicy", " 500 ", "PacesWrites");
        AssertViolation<NegativeLimit>([new(0, FaultKind.StartsNeedingRebuild, Node: 1)], "GrantsRebuild", " -1 ");
        AssertViolation<NegativeLimit>(_outage, "ReserveWhileAway", "NaN");
        AssertFails<ArgumentException>(() => Create<UndefinedTreatment>(), "CanAttemptCatchup");
        AssertFails<ArgumentException>(() => Create<UndefinedRoute>(), "RestartRejoinPolicy");
        Assert.Equal(Causes.Last, Enum.GetValues<Cause>().Max());
    }

    private static ProtocolVersion Create<TProtocol>()
        where TProtocol : struct, IProtocol => ProtocolVersion.Create<TProtocol>("mine", "Mine");

    private static Outcome Run<TProtocol>(ScenarioParameters p, Fault[] timeline)
        where TProtocol : struct, IProtocol => Simulation.Run(Create<TProtocol>(), new Scenario(in p, timeline));

    private static Outcome ChasingFromTheStart() =>
        Simulation.Run(ProtocolVersion.V2WithoutConvergenceBudget, new Scenario(in _volume, _outage));

    private static void AssertViolation<TProtocol>(Fault[] timeline, params string[] facts)
        where TProtocol : struct, IProtocol => AssertFails<ModelViolationException>(() => Run<TProtocol>(_volume, timeline), facts);

    private static void AssertFails<TException>(Action action, params string[] facts)
        where TException : Exception =>
        MessageAssert.Names(Assert.Throws<TException>(action).Message, facts);

    private readonly struct RoundThenChase : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
            new(view.Rounds == 0 ? ReplayStep.Round : ReplayStep.ChaseHead);
    }

    private readonly struct PacedRounds : IVariantOfV2
    {
        public static bool PacesWrites => true;

        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
            ProtocolV2.CatchupConvergencePolicy(in view) with { WriteLimitPerS = 100 };
    }

    private readonly struct LimitsWithoutPacing : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => new(ReplayStep.ChaseHead) { WriteLimitPerS = 500 };
    }

    private readonly struct NegativeLimit : IVariantOfV2
    {
        public static bool PacesWrites => true;

        public static RetentionRule Retention => RetentionRule.ReservationsFromBreak;

        public static RebuildVerdict GrantsRebuild(in RebuildView view) => new(true, Cause.RebuildOrdered) { WriteLimitPerS = -1 };

        public static double ReserveWhileAway(in AbsenceView view) => double.NaN;
    }

    private readonly struct AlwaysFinal : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => new(ReplayStep.FinalBarrier);
    }

    private readonly struct AlwaysRecoverable : IVariantOfV2
    {
        public static GapVerdict RecoverabilityPolicy(in GapView view) => new(true, Cause.Recovered);
    }

    private readonly struct RoundsByGain : IVariantOfV2
    {
        public static bool JudgesByGain => true;
    }

    private readonly struct AlwaysExcludes : IVariantOfV2
    {
        public static LaggingTreatment CanAttemptCatchup(in ContactView view) => LaggingTreatment.Exclude;
    }

    private readonly struct ExcludesOnContact : IVariantOfV2
    {
        public static LaggingTreatment CanAttemptCatchup(in ContactView view) =>
            view.Answers ? LaggingTreatment.Exclude : LaggingTreatment.Wait;
    }

    private readonly struct RefusesAtSomeRates : IVariantOfV2
    {
        public static RebuildVerdict GrantsRebuild(in RebuildView view) =>
            new(view.TailEntries is < 1e5 or > 1e6, Cause.ReservationRefused);
    }

    private readonly struct OrdersAtCycles : IVariantOfV2
    {
        public static RebuildOrders OrdersRebuilds => RebuildOrders.ControlPlaneCycle;
    }

    private readonly struct V1WithHolds : IVariantOfV2
    {
        public static RetentionRule Retention => RetentionRule.Holds;

        public static RebuildOrders OrdersRebuilds => ProtocolV1.OrdersRebuilds;

        public static bool ObeysWhoeverWrites => ProtocolV1.ObeysWhoeverWrites;

        public static LaggingTreatment CanAttemptCatchup(in ContactView view) => ProtocolV1.CanAttemptCatchup(in view);

        public static GapVerdict RecoverabilityPolicy(in GapView view) => ProtocolV1.RecoverabilityPolicy(in view);
    }

    private readonly struct UndefinedStep : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => new((ReplayStep)9, Cause.BudgetTime);
    }

    /// <summary>Only at the handshake, where no session has begun yet.</summary>
    private readonly struct UndefinedAbort : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
            view.AfterRebuild ? new(ReplayStep.ChaseHead) : new(ReplayStep.Abort, (Cause)99);
    }

    private readonly struct UndefinedRefusal : IVariantOfV2
    {
        public static RebuildVerdict GrantsRebuild(in RebuildView view) => new(false, (Cause)35);

        public static int PromotionPolicy(ReadOnlySpan<CandidateReport> reports, in PromotionView view) => reports.Length;
    }

    private readonly struct UndefinedTreatment : IVariantOfV2
    {
        public static LaggingTreatment CanAttemptCatchup(in ContactView view) => view.Answers ? (LaggingTreatment)3 : LaggingTreatment.Wait;
    }

    private readonly struct UndefinedRoute : IVariantOfV2
    {
        public static RejoinRoute RestartRejoinPolicy(in RestartView view) => view.NewAddress ? RejoinRoute.Registration : (RejoinRoute)9;
    }
}
