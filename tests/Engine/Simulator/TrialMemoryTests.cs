using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Tests.Engine;

/// <summary>A trial stays inside its <see cref="TrialState"/>, and so does everything that reads one.</summary>
[Sampled]
public class TrialMemoryTests
{
    private const int _marginBytes = 256;

    /// <summary>Without an observer, the simulator is a cast of the caller's state.</summary>
    [Fact]
    public void A_simulator_is_its_state_followed_by_nothing_but_the_observer()
    {
        CheckLayout<OneFaultyReplicaScope>();
        CheckLayout<TwoReplicasScope>();
        CheckLayout<FailoverScope>();
        CheckLayout<FullScope>();
    }

    [Fact]
    public void Types_copied_in_blocks_are_at_least_one_block_long()
    {
        int[] sizes = [Unsafe.SizeOf<ScenarioParameters>(), Unsafe.SizeOf<Replica>(), Unsafe.SizeOf<Outcome>()];
        Assert.All(sizes, size => Assert.True(size >= 32));
    }

    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    [InlineData(ScenarioFamily.SharedLinks)]
    public void A_trial_ignores_old_buffer_contents_and_writes_nothing_outside_its_state(ScenarioFamily family)
    {
        var (next, random) = (family.Drawing(TestSample.Seed + 7), new Random(7));
        var noise = new byte[Unsafe.SizeOf<TrialState>() + (2 * _marginBytes)];
        var memory = new byte[noise.Length];
        ref var state = ref MemoryMarshal.AsRef<TrialState>(memory.AsSpan(_marginBytes));
        for (var index = 0; index < (TestSample.IsLong ? 100_000 : 1_000); index++)
        {
            var scenario = next();
            var version = ProtocolVersion.All[index % ProtocolVersion.All.Count];
            random.NextBytes(noise);
            noise.CopyTo(memory, 0);
            var outcome = Simulation.Run(version, scenario.Scenario, ref state);
            Assert.Equal(OutcomeText.Of(scenario.Run(version)), OutcomeText.Of(outcome));
            Assert.Equal(noise[.._marginBytes], memory[.._marginBytes]);
            Assert.Equal(noise[^_marginBytes..], memory[^_marginBytes..]);
        }
    }

    [Theory]
    [InlineData(-2)]
    [InlineData(3)]
    [InlineData(32)]
    [InlineData(100_000)]
    public void A_node_term_or_part_that_does_not_exist_is_refused(int number)
    {
        // A larger volume leaves its nodes and terms behind. The second trial ends with node 0 as a stale primary.
        var used = new TrialState();
        var p = new ScenarioParameters { Replicas = 4 };
        Fault[] isolation = [new(1, FaultKind.IsolationStart, Node: 0)];
        Simulation.Run(ProtocolVersion.V1, new Scenario(in p, isolation), ref used);
        p.Replicas = 2;
        var observer = new StateKeeper();
        Simulation.Run(ProtocolVersion.V1, new Scenario(in p, isolation), ref used, ref observer);
        Assert.True(observer.AtEnd.IsStalePrimary(0));
        Simulation.Run(ProtocolVersion.V1, new Scenario(in p, isolation), ref used);

        foreach (var state in new[] { used, observer.AtEnd, default })
        {
            Assert.False(state.IsStalePrimary(number));
            Assert.Throws<ArgumentOutOfRangeException>("node", () => state.ReplicaOf(number));
            Assert.Throws<ArgumentOutOfRangeException>("node", () => state.ContentOf(number));
            Assert.Throws<ArgumentOutOfRangeException>("node", () => state.StalePrimaryOf(number));
            Assert.Throws<ArgumentOutOfRangeException>("term", () => state.EpochOf(number));
            Assert.Throws<ArgumentOutOfRangeException>("index", () => state.ContentOf(0)[number]);
        }
    }

    private static void CheckLayout<TScope>()
        where TScope : struct, IScope
    {
        var simulator = default(Simulator<Compiled<ProtocolV2>, TScope, NoObserver>);
        Assert.False(RuntimeHelpers.IsReferenceOrContainsReferences<TrialState>());
        Assert.True(Unsafe.AreSame(
            ref Unsafe.As<Simulator<Compiled<ProtocolV2>, TScope, NoObserver>, TrialState>(ref simulator),
            ref Fields<Compiled<ProtocolV2>, TScope, NoObserver>.StateOf(ref simulator)));

        // Any further field would lie outside the caller's state.
        var fields = simulator.GetType().GetFields(BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public);
        Assert.Equal([typeof(TrialState), typeof(NoObserver)], fields.Select(field => field.FieldType));
    }

    private static class Fields<TRules, TScope, TObserver>
        where TRules : struct, IRules
        where TScope : struct, IScope
        where TObserver : struct, ITrialObserver
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_s")]
        public static extern ref TrialState StateOf(ref Simulator<TRules, TScope, TObserver> simulator);
    }

    private struct StateKeeper : ITrialObserver
    {
        public TrialState AtEnd;

        public void OnEnd(in TrialState state) => AtEnd = state;
    }
}
