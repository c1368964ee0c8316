using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>
/// Each ablation removes one rule from V2 and nothing else. Where that rule does not apply, the outcome is V2's, bit for bit.
/// </summary>
public class AblationTests(ITestOutputHelper output)
{
    private const int _seed = 20261127;
    private const int _scenarios = 6_000;

    private static readonly Dictionary<string, (Cause[] Never, Cause[] Gained)> _causes = new()
    {
        ["v2_shared_control"] = ([Cause.Registered], [Cause.StaleAddress]),
        ["v2_in_turn"] = ([], []),
        ["v2_1"] =
            ([Cause.NotConverging, Cause.NoProgress, Cause.BudgetRounds, Cause.BudgetEntries, Cause.BudgetTime, Cause.BudgetSessions],
                [Cause.CopyingFaster]),
        ["v2_2"] = (
            [Cause.NotConverging, Cause.NoProgress, Cause.BudgetRounds, Cause.BudgetEntries, Cause.BudgetTime, Cause.BudgetSessions,
                Cause.RebuildAttempts], [Cause.CopyingFaster]),

        // Their not_converging needs wal_slow_bytes, which these scenarios do not set.
        ["v2_3"] = (
            [Cause.NotConverging, Cause.NoProgress, Cause.BudgetRounds, Cause.BudgetEntries, Cause.BudgetTime, Cause.BudgetSessions,
                Cause.RebuildAttempts, Cause.ReservationExpired], [Cause.CopyingFaster]),
        ["v2_recommended"] = (
            [Cause.NotConverging, Cause.NoProgress, Cause.BudgetRounds, Cause.BudgetEntries, Cause.BudgetTime, Cause.BudgetSessions,
                Cause.RebuildAttempts, Cause.ReservationExpired, Cause.ReservationRefused], [Cause.CopyingFaster]),
        ["v2_no_reservation"] =
            ([Cause.ReservationRefused, Cause.ReservationExpired, Cause.ReservationRevoked], [Cause.HistoryLostMidway, Cause.WalFull]),
        ["v2_no_convergence_budget"] = (
            [Cause.NotConverging, Cause.NoProgress, Cause.BudgetRounds, Cause.BudgetEntries, Cause.BudgetTime, Cause.BudgetSessions,
                Cause.HistoryLostMidway], []),
        ["v2_no_explicit_reassignment"] = ([Cause.Registered, Cause.HistoryLostMidway], [Cause.StaleAddress]),
        ["v2_no_lineage_promotion"] = ([Cause.HistoryLostMidway, Cause.StaleAddress], []),
        ["v2_no_promotion_hold"] = ([Cause.BarrierAcknowledged, Cause.HistoryLostMidway, Cause.StaleAddress], []),
    };

    public static TheoryData<string> Names => [.. ProtocolVersion.All.Except(ProtocolVersion.Generations).Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    [Heavy]
    public void Removing_a_rule_changes_only_the_causes_tied_to_that_rule(string name)
    {
        output.WriteLine($"seed {_seed}, {_scenarios} scenarios");
        var (ofV2, own) = (CausesOf(ProtocolVersion.V2), CausesOf(ProtocolVersion.Find(name)!));
        var (never, gained) = _causes[name];
        Assert.Empty(own.Intersect(never));
        Assert.Equal(gained.Order(), own.Except(ofV2).Order());
        Assert.Empty(ofV2.Except(own).Except(never));
    }

    [Fact]
    public void The_ablation_without_a_promotion_hold_equals_V2_with_a_zero_hold() => AssertEqual(
        "v2_no_promotion_hold", scenario => true, scenario => scenario.Parameters with { PromotionHoldS = 0 });

    [Fact]
    public void The_ablation_without_lineage_promotion_equals_V2_while_the_primary_stays_up() => AssertEqual(
        "v2_no_lineage_promotion", scenario => scenario.Timeline.All(fault => fault.Node > 0 || AffectsWholeVolume(fault.Kind)),
        scenario => scenario.Parameters);

    [Fact]
    public void The_ablation_without_explicit_reassignment_equals_V2_while_no_process_restarts() => AssertEqual(
        "v2_no_explicit_reassignment", scenario => scenario.Timeline.All(fault => fault.Kind != FaultKind.Crash),
        scenario => scenario.Parameters);

    [Fact]
    public void The_ablation_without_a_convergence_budget_catches_up_like_V2_on_an_idle_volume()
    {
        // While the head stands still, a round has the same target as a chase.
        var p = new ScenarioParameters { WriteRatePerS = 1000, PromotionHoldS = 0.5 };
        Fault[] timeline = [new(1, FaultKind.LinkDown, 1), new(3, FaultKind.WriteRate, 0, 0), new(5, FaultKind.LinkUp, 1)];
        var scenario = new TestScenario(p, timeline);
        var (chased, inRounds) = (scenario.Run(ProtocolVersion.Find("v2_no_convergence_budget")!), scenario.Run(ProtocolVersion.V2));
        Assert.Equal((RecoveryPath.Catchup, Cause.Recovered, inRounds.HoldS), (chased.Path, chased.Reason, chased.HoldS));

        // The chase ends one barrier short of the head, the round at the head.
        Assert.Equal(inRounds.RecoveryS - chased.RecoveryS, p.BarrierEntries / p.CatchupRatePerS, 1e-9);
    }

    /// <summary>An order from the control plane carries the address. An orchestrator must wait for the address refresh instead.</summary>
    [Fact]
    public void Without_explicit_reassignment_a_rebuild_order_waits_for_the_address_refresh()
    {
        var p = new ScenarioParameters
        {
            Replicas = 1,
            WriteRatePerS = 1000,
            ControlCycleS = 64,
            ControlPhaseS = 0,
            HeartbeatDelayS = 1,
            ReconnectIntervalS = 1,
            PlanDelayS = 2,
        };
        p.MaxCatchupEntries = 0;

        // Found at its old address and refused at the first round; it restarts at a new one before the order.
        Fault[] timeline =
        [
            new(1, FaultKind.LinkDown, 1), new(4, FaultKind.LinkUp, 1), new(6, FaultKind.Crash, 1), new(7, FaultKind.RestartNewAddress, 1),
        ];
        var version = ProtocolVersion.Find("v2_no_explicit_reassignment")!;
        Assert.Equal(0, new TestScenario(p with { HorizonS = 63.999 }, timeline).Run(version).Rebuilds);
        Assert.Equal(1, new TestScenario(p with { HorizonS = 64 }, timeline).Run(version).Rebuilds);
    }

    private static bool AffectsWholeVolume(FaultKind kind) =>
        kind is FaultKind.WriteRate or FaultKind.ControlPlaneDown or FaultKind.ControlPlaneUp;

    private void AssertEqual(string name, Func<TestScenario, bool> where, Func<TestScenario, ScenarioParameters> parametersOfV2)
    {
        output.WriteLine($"seed {_seed}, {_scenarios} scenarios");
        var version = ProtocolVersion.Find(name)!;
        var scenarios = new RandomScenarios(_seed);
        var compared = 0;
        for (var index = 0; index < _scenarios; index++)
        {
            var scenario = scenarios.Next();
            if (where(scenario))
            {
                compared++;
                var expected = new TestScenario(parametersOfV2(scenario), scenario.Timeline).Run(ProtocolVersion.V2);
                var actual = scenario.Run(version);
                Assert.True(NaiveAgreementTests.AreEqual(in expected, in actual),
                    $"seed {_seed}, scenario {index}\n{OutcomeText.Of(expected)}\n{OutcomeText.Of(actual)}");
            }
        }

        Assert.True(compared > _scenarios / 20, $"only {compared} of {_scenarios} scenarios compared");
    }

    private static SortedSet<Cause> CausesOf(ProtocolVersion version)
    {
        var scenarios = new RandomScenarios(_seed);
        var state = new TrialState();
        var causes = new SortedSet<Cause>();
        for (var index = 0; index < _scenarios; index++)
        {
            Simulation.Run(version, scenarios.Next().Scenario, ref state);
            causes.UnionWith(Enum.GetValues<Cause>().Where(cause => (state.CausesSeen >> (int)cause & 1) != 0));
        }

        return causes;
    }
}
