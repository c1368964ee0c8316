namespace WalSweep.Tests.Engine;

/// <summary>
/// What spec/model.md §20 and §21 promise, in random scenarios. Each condition is worked out from the replicas, not read from the view
/// that the hook was shown. Each test also counts the cases in which its rule mattered.
/// </summary>
[Sampled]
public sealed class ProgressRuleTests(ITestOutputHelper output)
{
    private static readonly int _seed = TestSample.Seed + 20261228;
    private const int _leastCases = 20;

    public static TheoryData<ScenarioFamily> Families => [.. Enum.GetValues<ScenarioFamily>()];

    private static int Scenarios => TestSample.Size(small: 1_000, full: 5_000, longest: 300_000);

    [Theory]
    [MemberData(nameof(Families))]
    public void V2_3_never_gives_up_a_replay_while_replicas_are_needed(ScenarioFamily family) =>
        Check<NeededReplays>(family, ProtocolVersion.V23);

    /// <summary>Shared links are left out, because a streamed copy always fits.</summary>
    [Theory]
    [InlineData(ScenarioFamily.Replicas)]
    [InlineData(ScenarioFamily.Failovers)]
    [InlineData(ScenarioFamily.Throttles)]
    public void V2_3_never_refuses_a_copy_of_a_usable_base_that_writes_wait_for(ScenarioFamily family) =>
        Check<AwaitedCopies>(family, ProtocolVersion.V23);

    [Theory]
    [MemberData(nameof(Families))]
    public void V2_3_paces_a_replay_to_half_its_true_rate_or_the_least_share(ScenarioFamily family) =>
        Check<PacedReplays>(family, ProtocolVersion.V23);

    [Theory]
    [InlineData("v2")]
    [InlineData("v2_1")]
    [InlineData("v2_2")]
    [InlineData("v2_3")]
    [Heavy]
    public void Hooks_see_the_estimate_until_a_rate_is_learned_and_the_true_rate_afterwards(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        Check(ScenarioFamily.Throttles, version, new SeenRates(inTurn: version != ProtocolVersion.V2));
    }

    private static int Count(in TrialState state, Func<Replica, bool> holds)
    {
        var count = 0;
        for (var node = 0; node <= state.ReplicaCount; node++)
        {
            count += holds(state.ReplicaOf(node)) ? 1 : 0;
        }

        return count;
    }

    private static bool Replays(Replica replica) => replica.Stage is SessionStage.Chase or SessionStage.Round;

    private void Check<TRule>(ScenarioFamily family, ProtocolVersion version, TRule fresh = default)
        where TRule : struct, IRule
    {
        var (next, state, cases) = (family.Drawing(_seed), new TrialState(), 0);
        for (var index = 0; index < Scenarios; index++)
        {
            var (scenario, rule) = (next(), fresh);
            try
            {
                Simulation.Run(version, scenario.Scenario, ref state, ref rule);
            }
            catch (Xunit.Sdk.XunitException violation)
            {
                Assert.Fail($"seed {_seed}, scenario {index}: {violation.Message}\n{RandomSweepTests.Trace(scenario, version)}");
            }

            cases += rule.Mattered ? 1 : 0;
        }

        output.WriteLine($"seed {_seed}: the rule mattered in {cases} of {Scenarios} scenarios");
        Assert.True(cases >= TestSample.Size(small: 1, full: _leastCases), $"the rule mattered in only {cases} scenarios");
    }

    private interface IRule : ITrialObserver
    {
        bool Mattered { get; }
    }

    private struct NeededReplays : IRule
    {
        public bool Mattered { get; private set; }

        public void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
        {
            if (!state.IsCommitting || Count(in state, replica => replica is { State: ReplicaState.InSync, IsLive: true }) == 0)
            {
                Assert.NotEqual(ReplayStep.Abort, verdict.Step);
                Mattered |= ProtocolV23.CatchupConvergencePolicy(view with { IsNeeded = false }).Step == ReplayStep.Abort;
            }
        }
    }

    private struct AwaitedCopies : IRule
    {
        public bool Mattered { get; private set; }

        public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
        {
            var required = state.PromisedCopies - 1;
            var ready = Count(in state, replica => replica.Reachable
                && replica.State is not (ReplicaState.Primary or ReplicaState.NeedsRebuild or ReplicaState.Rebuilding));
            if (!state.IsCommitting && ready < required && !state.BaseNewer)
            {
                Assert.True(verdict.Granted, "a copy is refused although writes wait for it");
                Mattered |= !ProtocolV23.GrantsRebuild(view with { WritesWait = false }).Granted;
            }
        }
    }

    /// <summary>A limit is judged only if it lasts, because the question that follows a change of rate is an event of its own.</summary>
    private struct PacedReplays : IRule
    {
        private double _wrongSinceS;
        private bool _isWrong;

        public bool Mattered { get; private set; }

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            Assert.False(_isWrong && state.NowS > _wrongSinceS, "a replay was paced to another rate");
            (_isWrong, _wrongSinceS) = (false, state.NowS);
            if (state.IsPaced && Count(in state, replica => replica.Stage == SessionStage.Copy) == 0)
            {
                var (admittedPerS, leastPerS) = (state.AdmittedPerS, parameters.MinWriteShare * state.OfferedRatePerS);
                _isWrong = Count(in state, replica => Replays(replica) && replica.PositionRatePerS > 0
                    && admittedPerS == Math.Max(replica.PositionRatePerS / 2, leastPerS)) != 1;
                Mattered |= parameters.RateEstimate != 1 && admittedPerS > leastPerS;
            }
        }
    }

    /// <summary>Keeps its own account of which rates have been learned.</summary>
    private struct SeenRates(bool inTurn) : IRule
    {
        private double? _replaysSinceS;
        private double? _copiesSinceS;
        private bool _knowsReplay;
        private bool _knowsCopy;

        public bool Mattered { get; private set; }

        public void OnTransition(in TrialState state, int node, ReplicaState from, ReplicaState to, Cause cause)
        {
            if (from is ReplicaState.Rebuilding or ReplicaState.CatchUpAfterRebuild
                && to is ReplicaState.NeedsRebuild or ReplicaState.Failed && cause != Cause.SessionCut)
            {
                _knowsCopy = true;
                _knowsReplay |= from == ReplicaState.CatchUpAfterRebuild;
            }
        }

        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            var (learnsReplay, learnsCopy) =
                (!_knowsReplay && _replaysSinceS + 1 <= state.NowS, !_knowsCopy && _copiesSinceS + 1 <= state.NowS);
            if (kind == EventKind.RateLearned)
            {
                Assert.True(parameters.RateEstimate != 1 && (learnsReplay || learnsCopy), "there is no rate to learn");
                (_knowsReplay, _knowsCopy) = (_knowsReplay || learnsReplay, _knowsCopy || learnsCopy);
            }

            var isLate = (!_knowsReplay && _replaysSinceS + 1 < state.NowS) || (!_knowsCopy && _copiesSinceS + 1 < state.NowS);
            Assert.False(isLate && parameters.RateEstimate != 1, "a rate was watched for a second, but not learned");
            _replaysSinceS = Count(in state, Replays) > 0 ? _replaysSinceS ?? state.NowS : null;
            _copiesSinceS = Count(in state, replica => replica.Stage == SessionStage.Copy) > 0 ? _copiesSinceS ?? state.NowS : null;
        }

        public void OnReplay(in TrialState state, int node, in ReplayView view, ConvergenceVerdict verdict)
        {
            CheckReplayRate(in state, node, view.ReplayRatePerS);
            CheckLimits(in state, in view.Limits);
        }

        public void OnAbsence(in TrialState state, int node, in AbsenceView view, double reservedEntries)
        {
            CheckReplayRate(in state, node, view.ReplayRatePerS);
            CheckLimits(in state, in view.Limits);
        }

        public void OnRebuild(in TrialState state, int node, in RebuildView view, RebuildVerdict verdict)
        {
            CheckReplayRate(in state, node, view.ReplayRatePerS);
            var bytesPerS = Believed(in state, state.Parameters.RebuildRateBytesPerS, _knowsCopy);
            Assert.Equal(state.ReplicaOf(node).CopyBytes / bytesPerS, view.CopyS);
        }

        private static double Believed(in TrialState state, double rate, bool isKnown) =>
            isKnown ? rate : rate * state.Parameters.RateEstimate;

        private void CheckReplayRate(in TrialState state, int node, double seenPerS)
        {
            ref readonly var replica = ref state.ReplicaOf(node);
            var sharers = inTurn ? 1 : Count(in state, Replays) + (Replays(replica) ? 0 : 1);
            var truePerS = Math.Min(state.Parameters.CatchupRatePerS / sharers, replica.AppliesPerS);
            Assert.Equal(1, seenPerS / Believed(in state, truePerS, _knowsReplay), 1e-12);
            Mattered |= state.Parameters.RateEstimate != 1 && _knowsReplay != _knowsCopy;
        }

        /// <summary>The settings that a hook is shown must not give the true rates away either.</summary>
        private readonly void CheckLimits(in TrialState state, in ScenarioParameters limits)
        {
            Assert.Equal(Believed(in state, state.Parameters.CatchupRatePerS, _knowsReplay), limits.CatchupRatePerS);
            Assert.Equal(Believed(in state, state.Parameters.RebuildRateBytesPerS, _knowsCopy), limits.RebuildRateBytesPerS);
            Assert.Equal(1, limits.RateEstimate);
        }
    }
}
