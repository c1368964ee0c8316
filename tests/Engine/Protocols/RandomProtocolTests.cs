using WalSweep.Tests.Engine.Naive;

namespace WalSweep.Tests.Engine;

/// <summary>For any legal hook answers, the invariants hold and no recovery beats its best_recovery_s.</summary>
[Sampled]
public class RandomProtocolTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261227;

    internal static (ReplicaState From, ReplicaState To)[] LegalTransitions =>
    [
        .. from one in Enum.GetValues<ReplicaState>()
           from other in Enum.GetValues<ReplicaState>()
           where Transitions.IsLegal(one, other)
           select (one, other),
    ];

    /// <summary>These need a protocol that combines exclusion with catching up, and none of ours does.</summary>
    internal static (ReplicaState From, ReplicaState To)[] OnlyOfOtherProtocols =>
    [
        (ReplicaState.Lagging, ReplicaState.Degraded),
        (ReplicaState.PromotionHold, ReplicaState.Degraded),
        (ReplicaState.Degraded, ReplicaState.Lagging),
    ];

    private static int Trials => TestSample.Size(small: 5_000, full: 20_000, longest: 400_000);

    [Fact]
    [Heavy]
    public void Invariants_hold_for_random_protocols_in_replica_outages() => Check(ScenarioFamily.Replicas.Drawing(_seed));

    [Fact]
    [Heavy]
    public void Invariants_hold_for_random_protocols_in_failovers() => Check(ScenarioFamily.Failovers.Drawing(_seed));

    [Fact]
    [Heavy]
    public void Invariants_hold_for_random_protocols_when_rates_change() => Check(ScenarioFamily.Throttles.Drawing(_seed));

    [Fact]
    [Heavy]
    public void Invariants_hold_for_random_protocols_on_shared_links() => Check(ScenarioFamily.SharedLinks.Drawing(_seed));

    /// <summary>These scenarios have many events at the same time, slow replicas and all the optional settings.</summary>
    [Fact]
    public void Invariants_hold_for_random_protocols_in_grid_scenarios()
    {
        var seed = 0UL;
        Check(() =>
        {
            var drawn = GridScenarios.Draw(seed++);
            var p = drawn.Parameters;
            p.SyncIntervalS = DeviceFitsInFlightWrites(drawn) ? p.SyncIntervalS : 0;
            p.RateEstimate = seed % 3 != 0 ? 1 : seed % 2 == 0 ? 0.5 : 2;
            return new TestScenario(p, [.. drawn.Timeline]);
        });
    }

    /// <summary>If not, a sync interval can overfill the WAL device, under V1.5 too: the pin of a live replica has no limit.</summary>
    private static bool DeviceFitsInFlightWrites(GridScenario scenario)
    {
        var p = scenario.Parameters;
        var inFlightS = p.LatencyS + p.FsyncS + Highest(FaultKind.SpikeStart, 0);
        return Highest(FaultKind.WriteRate, p.WriteRatePerS) * inFlightS * p.EntryBytes <= p.WalCapacityBytes;

        double Highest(FaultKind kind, double least) =>
            scenario.Timeline.Where(fault => fault.Kind == kind).Select(fault => fault.Value).Append(least).Max();
    }

    private void Check(Func<TestScenario> next)
    {
        var (state, transitions, compared) = (new TrialState(), new HashSet<(ReplicaState, ReplicaState)>(), 0);
        for (var index = 0; index < Trials; index++)
        {
            var scenario = next();
            RandomProtocol.Seed = (ulong)(TestSample.Seed + index);
            try
            {
                compared += CheckTrial(scenario, ref state, transitions) ? 1 : 0;
            }
            catch (Exception violation) when (violation is ModelViolationException or Xunit.Sdk.XunitException)
            {
                var trace = RandomSweepTests.Trace(scenario, RandomProtocol.Version);
                Assert.Fail($"trial {index}: {violation.Message}\n{RandomProtocol.Describe()}\n{trace}");
            }
        }

        output.WriteLine($"seed {_seed}, {Trials} trials, {compared} recoveries compared with best_recovery_s");
        Assert.True(compared > Trials / 20, $"only {compared} recoveries compared");
        if (TestSample.HasFixedSeeds)
        {
            Assert.Empty(OnlyOfOtherProtocols.Except(transitions));
        }
    }

    /// <returns>Whether it has a recovery to compare with its best_recovery_s.</returns>
    private static bool CheckTrial(TestScenario scenario, ref TrialState state, HashSet<(ReplicaState, ReplicaState)> transitions)
    {
        var observers = new ObserverPair<InvariantObserver, ReplayChecker>(default, new(transitions));
        observers.First.Reset();
        var outcome = Simulation.Run(RandomProtocol.Version, scenario.Scenario, ref state, ref observers);
        RandomSweepTests.CheckOutcome(in outcome, in scenario.Parameters);
        Assert.True(outcome is { LostEntries: >= 0 and < double.PositiveInfinity, LeakedEntries: >= 0 and < double.PositiveInfinity });
        var unwatched = Simulation.Run(RandomProtocol.Version, scenario.Scenario, ref state);
        Assert.True(NaiveAgreementTests.AreEqual(in outcome, in unwatched), "the outcome is different without an observer");
        BestRecoveryBound.Check(in outcome, scenario, RandomProtocol.Version);
        return outcome.RecoveryS >= 0 && outcome.BestRecoveryS >= 0
            && !BestRecoveryBound.HoldsBackHead(in outcome, scenario, RandomProtocol.Version);
    }

    /// <summary>The best recovery is known only for the first one of a trial. These rules hold for every replay.</summary>
    private struct ReplayChecker(HashSet<(ReplicaState, ReplicaState)> transitions) : ITrialObserver
    {
        private int _inFinalBarrier;
        private int _withoutHistory;

        public readonly void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
        {
            transitions.Add((from, to));
            var needsHistory = to == ReplicaState.CatchingUp && cause != Cause.NothingMissed;
            Assert.False(needsHistory && (_withoutHistory >> node & 1) != 0, "a catch-up begins without its history");
        }

        public void OnGap(in TrialState state, int node, in GapView view, GapVerdict verdict) =>
            _withoutHistory = view.HistoryKept ? _withoutHistory & ~(1 << node) : _withoutHistory | (1 << node);

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            var before = _inFinalBarrier;
            _inFinalBarrier = 0;
            for (var number = 0; number <= state.ReplicaCount; number++)
            {
                ref readonly var replica = ref state.ReplicaOf(number);
                Assert.False(replica.IsLive && replica.Pinned && parameters.SyncIntervalS == 0, "WAL is kept for a live replica");
                _inFinalBarrier |= replica.Stage == SessionStage.FinalBarrier ? 1 << number : 0;
                if (((_inFinalBarrier & ~before) >> number & 1) != 0)
                {
                    var barrier = Math.Max(parameters.BarrierEntries, state.OfferedRatePerS * state.RoundTripS);
                    var remainder = state.HeadEntries - replica.PositionAt(state.NowS);
                    Assert.True(remainder <= barrier + 1, "a final barrier skips entries");
                }
            }
        }
    }
}
