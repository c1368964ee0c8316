using System.Runtime.CompilerServices;

namespace WalSweep.Tests.Engine;

/// <summary>The invariants that are checked after every event. Each violation is detected, and the shipped sweeps cause none.</summary>
public class InvariantTests
{
    private delegate void Breach(ref TrialState state);

    /// <summary>For each invariant, a state that violates it but none of the earlier ones.</summary>
    private static readonly Dictionary<string, Breach> _breaches = new()
    {
        ["time went back"] = (ref TrialState state) => state.NowS = -1,
        ["the head went back"] = (ref TrialState state) => state.HeadEntries = -1,
        ["the commit went back"] = (ref TrialState state) => state.Commit.StartAt(-1e9),
        ["more is committed than written"] = (ref TrialState state) => state.Commit.StartAt(state.HeadEntries + 1),
        ["writes go on while blocked"] = (ref TrialState state) =>
        {
            state.Commit.SetAdvancing(false);
            state.Commit.Block();
            (state.HeadEntries, state.HeadMotion.RatePerS) = (state.HeadEntries + 1e6, state.OfferedPerS);
        },
        ["more is admitted than offered"] = (ref TrialState state) => Admit(ref state, 2 * state.OfferedPerS),
        ["the tail passed the head"] = (ref TrialState state) => state.Wal.KeepOnlyAfter(state.HeadEntries + 1),
        ["more WAL is kept than the device holds"] = (ref TrialState state) => KeepOnlyAfter(ref state, -1e12),
        ["a pinned entry was dropped"] = (ref TrialState state) => state.Wal.KeepOnlyAfter(state.Replicas[1].Position.At(state.NowS) + 1),
        ["uncommitted WAL was dropped"] = (ref TrialState state) => KeepOnlyAfter(ref state, state.Commit.Lsn + 1),
        ["more bytes were sent than the rates allow"] = (ref TrialState state) => state.Outcome.TransferredBytes = 1,
        ["the counts of replicas do not agree with the replicas"] = (ref TrialState state) => state.Replicas[1].Pinned = false,
        ["something is due in the past"] = (ref TrialState state) => state.DueTimes[1].AtS = state.NowS - 1,
        ["a stream goes to a node that is not there"] = (ref TrialState state) => state.Replicas[2].Set(Hindrances.LinkDown, on: true),
        ["a replica is ahead of the head"] = (ref TrialState state) => state.Replicas[1].Position = Motion.Still(state.HeadEntries + 1, 0),
        ["a session goes on with a node that is not there"] = (ref TrialState state) =>
            state.Replicas[1].Set(Hindrances.ProcessDown, on: true),
        ["a stream goes to a replica that is not in sync"] = (ref TrialState state) =>
            (state.Replicas[2].State, state.InSync, state.LiveInSync) = (ReplicaState.Lagging, state.InSync - 1, state.LiveInSync - 1),
        ["the session does not fit the state"] = (ref TrialState state) => state.Replicas[1].State = ReplicaState.Lagging,
        ["more is acknowledged than there is"] = (ref TrialState state) =>
            BreakSecond(ref state, acknowledgedLsn: state.HeadEntries, dueAtS: state.NowS + 1),
        ["the primary is somebody's replica"] = (ref TrialState state) => state.Replicas[0].State = ReplicaState.Failed,
        ["a primary serves that is not there"] = (ref TrialState state) => state.Replicas[0].Set(Hindrances.ProcessDown, on: true),
        ["a primary serves without its disk"] = (ref TrialState state) => state.Replicas[0].Blank = true,
        ["entries go to a node without a valid disk"] = (ref TrialState state) => state.Replicas[1].DiskValid = false,
        ["writes go on without a primary that serves"] = (ref TrialState state) =>
        {
            state.Role.Pause(state.NowS);
            Admit(ref state, state.OfferedPerS);
        },
        ["the primary is taken for one that was replaced"] = (ref TrialState state) => state.StaleNodes = 1,
        ["a broken stream will never be noticed"] = (ref TrialState state) =>
            BreakSecond(ref state, acknowledgedLsn: 0, dueAtS: double.PositiveInfinity),
    };

    /// <summary>The same for a copy that is paced by its progress.</summary>
    private static readonly Dictionary<string, Breach> _breachesOfPacing = new()
    {
        ["pacing admits less than min_write_share"] = (ref TrialState state) => state.HeadMotion.RatePerS = 1,
        ["writes exceed a write limit"] = (ref TrialState state) => state.HeadMotion.RatePerS += 1,
        ["writes run ahead of a copy's budget"] = (ref TrialState state) => state.Replicas[1].BudgetEndsLsn -= 2,
    };

    public static TheoryData<string> Rules => [.. _breaches.Keys];

    public static TheoryData<string> RulesOfPacing => [.. _breachesOfPacing.Keys];

    [Theory]
    [MemberData(nameof(Rules))]
    public void Each_invariant_violation_is_detected_and_named(string rule)
    {
        var watcher = new BreakOnce { Break = _breaches[rule] };
        var violation = Assert.Throws<ModelViolationException>(() => RunCatchup(watcher));
        Assert.StartsWith(rule, violation.Message, StringComparison.Ordinal);
    }

    /// <summary>The copy takes 100 s, and the device has room for half of what is offered meanwhile.</summary>
    [Theory]
    [MemberData(nameof(RulesOfPacing))]
    public void Each_violation_of_pacing_is_detected_and_named(string rule)
    {
        var p = new ScenarioParameters { WriteRatePerS = 1000, MinWriteShare = 0.25 };
        (p.VolumeBytes, p.WalCapacityBytes) = (100 * p.RebuildRateBytesPerS, p.SnapshotLagBytes + (50_000 * p.EntryBytes));
        var watcher = new BreakOnce { Break = _breachesOfPacing[rule], After = EventKind.RebuildOrder };
        var state = new TrialState();
        var violation = Assert.Throws<ModelViolationException>(
            () => watcher.Run(ProtocolVersion.V23, new Scenario(in p, [new Fault(0, FaultKind.StartsNeedingRebuild, 1)]), ref state));
        Assert.StartsWith(rule, violation.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_valid_trial_reports_no_violation() => RunCatchup(new BreakOnce { Break = (ref TrialState _) => { } });

    [Fact]
    public void An_illegal_transition_stops_the_trial()
    {
        var watcher = new BreakOnce
        {
            Break = (ref TrialState state) => (state.Replicas[1].State, state.FailedReplicas) = (ReplicaState.Failed, 1),
            Check = false,
        };
        var violation = Assert.Throws<ModelViolationException>(() => RunCatchup(watcher));
        Assert.Contains("may not go from Failed", violation.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("bursty")]
    [InlineData("extremes")]
    [Heavy]
    [Sampled]
    public void The_shipped_sweeps_violate_no_invariant(string config)
    {
        var source = ConfigReader.Load(ShippedConfigs.PathOf(config)).CreateSource();
        var timeline = new Fault[ScenarioSource.TimelineCapacity];
        var varied = new double[source.VariedCount];
        var state = new TrialState();
        for (var index = 0; index < TestSample.Size(small: 4_000, full: 20_000); index++)
        {
            var faults = source.Draw(index, out var parameters, timeline, varied, out _);
            foreach (var version in index % 4 == 0 ? ProtocolVersion.All : ProtocolVersion.Generations)
            {
                var observer = default(InvariantObserver);
                observer.Reset();
                var failure = Record.Exception(
                    () => { Simulation.Run(version, new Scenario(in parameters, timeline.AsSpan(0, faults)), ref state, ref observer); });
                Assert.True(failure is null, $"{config}, scenario {index}, {version}: {failure?.Message}");
            }
        }
    }

    /// <summary>
    /// A link outage of replica 1 blocks writes under V2. The state is corrupted right after the handshake, while replica 2 is live.
    /// </summary>
    private static void RunCatchup(BreakOnce watcher)
    {
        var parameters = new ScenarioParameters { Durability = Durability.SyncAll };
        Fault[] timeline = [new(1, FaultKind.LinkDown, 1), new(20, FaultKind.LinkUp, 1)];
        var state = new TrialState();
        watcher.Run(ProtocolVersion.V2, new Scenario(in parameters, timeline), ref state);
        Assert.True(watcher.IsBroken);
    }

    private static void Admit(ref TrialState state, double ratePerS)
    {
        state.Commit.SetAdvancing(state.Commit.Advances, hasRoom: true);
        state.HeadMotion.RatePerS = ratePerS;
    }

    private static void KeepOnlyAfter(ref TrialState state, double lsn)
    {
        state.Replicas[1].Position = Motion.Still(lsn, state.NowS);
        state.Wal.KeepOnlyAfter(lsn);
    }

    private static void BreakSecond(ref TrialState state, double acknowledgedLsn, double dueAtS)
    {
        ref var replica = ref state.Replicas[2];
        replica.Live = false;
        replica.AcknowledgedLsn = acknowledgedLsn;
        replica.Position = Motion.Still(state.HeadEntries - 1, state.NowS);
        state.DueTimes[2].AtS = dueAtS;
        (state.Live, state.LiveInSync) = (state.Live - 1, state.LiveInSync - 1);
    }

    /// <summary>Corrupts the state once, and checks the invariants after every event.</summary>
    private sealed class BreakOnce : TrialWatcher
    {
        private InvariantObserver _rules;

        public required Breach Break { get; init; }

        public EventKind After { get; init; } = EventKind.HandshakeDone;

        public bool Check { get; init; } = true;

        public bool IsBroken { get; private set; }

        public BreakOnce() => _rules.Reset();

        protected override void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            if (kind == After)
            {
                IsBroken = true;
                Break(ref Unsafe.AsRef(in state));
            }

            if (Check)
            {
                _rules.OnEvent(in state, in parameters, kind, node, fault);
            }
        }
    }
}
