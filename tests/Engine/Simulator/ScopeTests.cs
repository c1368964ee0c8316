namespace WalSweep.Tests.Engine;

/// <summary>
/// The simulator's fast paths change no outcome. A trial with an observer uses none of them: it has the full scope, and each round goes
/// through the event loop.
/// </summary>
[Sampled]
public sealed class ScopeTests
{
    private static readonly Fault[] _outage = [new(1, FaultKind.LinkDown, Node: 1), new(6, FaultKind.LinkUp, Node: 1)];

    private static readonly RebuildTail[] _narrowTails = [RebuildTail.Auto, RebuildTail.Held, RebuildTail.Streamed];

    private static int Scenarios => TestSample.IsLong ? 1_000_000 : 3_000;

    [Fact]
    [Heavy]
    public void Every_fast_path_gives_the_same_outcome_as_a_trial_with_an_observer()
    {
        var source = ConfigReader.Load(Golden.PathOf("configs/extremes.json")).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var random = new Random(TestSample.Seed + 22);
        var (state, watched, invariants) = (new TrialState(), new TrialState(), new InvariantObserver());
        var seen = new int[(int)Scope.Full + 1];
        for (var index = 0; index < Scenarios; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            parameters.Replicas = random.Next(timeline.Take(faults).Max(fault => fault.Node), ScenarioParameters.MaxReplicas + 1);
            parameters.RebuildTail = index % 8 == 0 ? (RebuildTail)random.Next(3) : _narrowTails[index % 3];
            parameters.RebuildTarget = index % 16 == 0 ? RebuildTarget.Beside : RebuildTarget.InPlace;
            parameters.Durability = (Durability)random.Next(3);
            parameters.EventBudget = index % 2 == 0 ? random.Next(1, 60) : parameters.EventBudget;
            var scenario = new Scenario(in parameters, timeline.AsSpan(0, faults));
            seen[(int)Scopes.Of(in scenario)]++;
            foreach (var version in ProtocolVersion.All)
            {
                invariants.Reset();
                Simulation.Run(version, in scenario, ref watched, ref invariants);
                Simulation.Run(version, in scenario, ref state);
                Assert.True(BytesOf(in watched.Result).SequenceEqual(BytesOf(in state.Result)), $"scenario {index}, {version}");
                for (var node = 0; node <= parameters.Replicas; node++)
                {
                    Assert.Equal(watched.ReplicaOf(node).State, state.ReplicaOf(node).State);
                    Assert.Equal(watched.ContentOf(node).LastLsn, state.ContentOf(node).LastLsn);
                }

                version.Run(in scenario, Scopes.ForOutcomeOf(in scenario), ref state);
                Assert.True(BytesOf(in watched.Result).SequenceEqual(BytesOf(in state.Result)), $"in a sweep: scenario {index}, {version}");
            }
        }

        Assert.All(seen, count => Assert.True(count > Scenarios / 20, $"only {count} scenarios in a scope"));

        static ReadOnlySpan<byte> BytesOf(in Outcome outcome) =>
            System.Runtime.InteropServices.MemoryMarshal.AsBytes(new ReadOnlySpan<Outcome>(in outcome));
    }

    [Fact]
    public void A_failover_has_the_same_outcome_in_its_own_scope_as_in_the_full_one()
    {
        var source = ConfigReader.Load(Golden.PathOf("configs/failover.json")).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var (full, narrow) = (new TrialState(), new TrialState());
        for (var index = 0; index < Scenarios; index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            var scenario = new Scenario(in parameters, timeline.AsSpan(0, faults));
            var version = ProtocolVersion.All[index % ProtocolVersion.All.Count];

            version.Run(in scenario, Scope.Full, ref full);
            version.Run(in scenario, Scopes.Of(in scenario), ref narrow);

            Assert.Equal(OutcomeText.Of(full.Result), OutcomeText.Of(narrow.Result));
        }
    }

    [Fact]
    public void A_trial_without_measures_has_the_same_events_and_breaks_the_same_promises()
    {
        var (full, judged) = (new TrialState(), new TrialState());
        var brokenInAny = 0;
        for (var index = 0; index < Scenarios; index++)
        {
            var random = new Random(TestSample.Seed + index);
            var drawn = new RandomFailovers(random.Next()).Next();
            var parameters = drawn.Parameters;
            parameters.RebuildTail = (RebuildTail)random.Next(4);
            parameters.RebuildTarget = (RebuildTarget)random.Next(2);
            parameters.WalSlowBytes = random.Next(4) == 0 ? parameters.WalCapacityBytes / 2 : double.PositiveInfinity;
            var scenario = new Scenario(in parameters, drawn.Timeline);
            var version = ProtocolVersion.All[index % ProtocolVersion.All.Count];

            version.Run(in scenario, Scope.Full, ref full);
            version.Run(in scenario, Scope.Judged, ref judged);

            Assert.Equal(CourseOf(in full), CourseOf(in judged));
            brokenInAny |= Promises.BrokenIn(in full);
        }

        Assert.Equal(Promises.OfData, brokenInAny & Promises.OfData);

        static (int, int, double, double) CourseOf(in TrialState trial) =>
            (Promises.BrokenIn(in trial), trial.Result.Events, trial.NowS, trial.Result.LostEntries);
    }

    [Fact]
    public void A_scenario_gets_the_narrowest_scope_that_covers_it()
    {
        var usual = new ScenarioParameters();
        Assert.Equal(Scope.OneFaultyReplica, ScopeOf(usual, new Fault(7, FaultKind.WriteRate, Value: 1)));
        Assert.Equal(Scope.OneFaultyReplica, ScopeOf(usual with { Replicas = 1, Durability = Durability.BestEffort }));
        Assert.Equal(Scope.TwoReplicas, ScopeOf(usual with { Durability = Durability.SyncAll }));
        Assert.Equal(Scope.TwoReplicas, ScopeOf(usual, new Fault(7, FaultKind.Crash, Node: 2)));
        Assert.Equal(Scope.OneFaultyReplica, ScopeOf(usual, new Fault(7, FaultKind.SpikeStart, Node: 2, Value: 0.248)));
        Assert.Equal(Scope.TwoReplicas, ScopeOf(usual, new Fault(7, FaultKind.SpikeStart, Node: 2, Value: 0.249)));
        Assert.Equal(Scope.TwoReplicas, ScopeOf(usual, new Fault(7, FaultKind.SpikeStart, Node: 1, Value: 1)));
        Assert.All(_narrowTails, tail => Assert.Equal(Scope.OneFaultyReplica, ScopeOf(usual with { RebuildTail = tail })));
        Assert.Equal(Scope.Full, ScopeOf(usual with { RebuildTail = RebuildTail.Rolling }));
        Assert.Equal(Scope.Full, ScopeOf(usual with { RebuildTail = RebuildTail.Shared }));
        Assert.Equal(Scope.Full, ScopeOf(usual with { SyncIntervalS = 1 }));
        Assert.Equal(Scope.Full, ScopeOf(usual, new Fault(7, FaultKind.SlowStart, Node: 1, Value: 1)));
        Assert.Equal(Scope.Failover, ScopeOf(usual with { Replicas = 1 }));
        Assert.Equal(Scope.Failover, ScopeOf(usual, new Fault(7, FaultKind.Crash, Node: 0)));
        Assert.Equal(Scope.Failover, ScopeOf(usual, new Fault(7, FaultKind.DiskLoss, Node: 2)));
        Assert.Equal(Scope.Failover, ScopeOf(usual, new Fault(7, FaultKind.PayloadLoss)));
    }

    [Fact]
    public void Any_node_can_have_the_earliest_event_and_the_lowest_rank_wins_a_tie()
    {
        for (var node = 0; node <= ScenarioParameters.MaxReplicas; node++)
        {
            var nodes = Enumerable.Repeat(new Due(2, rank: 5), ScenarioParameters.MaxReplicas + 1).ToArray();
            foreach (var first in new Due[] { new(1, rank: 9), new(2, rank: 4) })
            {
                nodes[node] = first;

                Assert.Equal(first, Due.Earliest(nodes));
            }
        }
    }

    [Fact]
    public void A_ranking_has_a_place_for_every_replica()
    {
        var ranking = new Ranking();
        var places = Enumerable.Range(1, ScenarioParameters.MaxReplicas).ToList();
        places.ForEach(place => ranking.Include(place));
        Assert.Equal(places.OrderDescending(), places.Select(place => (int)ranking.NthLargest(place)));
    }

    private static Scope ScopeOf(ScenarioParameters parameters, params Fault[] later) =>
        Scopes.ForOutcomeOf(new Scenario(in parameters, [.. _outage, .. later]));
}
