using System.Runtime.CompilerServices;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Chains;

/// <summary>How a volume fares if no further incident hits it.</summary>
/// <param name="Record">The trial, from the start of the first incident.</param>
/// <param name="WindowEndS">When it is whole or repaired, or else when it has lost writes or needs an operator.</param>
internal readonly record struct ChainOutcome(TrialRecord Record, double WindowEndS);

/// <summary>
/// One volume that is hit by one incident after the other. It keeps its history up to the latest of them, and simulates the rest on a copy.
/// A node that recovers has the share of the link, and the wait for a copy, that a simulated node gave to a volume like it.
/// </summary>
internal sealed class ChainTrial(ProtocolVersion version)
{
    /// <summary>A volume that does not heal by itself is repaired this long after its last fault.</summary>
    public const double RepairS = Units.Day;

    /// <summary>A trial that is cut off might hide a loss, so each incident gets at least the default budget.</summary>
    private static readonly int _leastEvents = new ScenarioParameters().EventBudget;

    /// <summary>A scenario file cannot hold a copy back, so it gets its lowest rate instead.</summary>
    private static readonly double _heldCopyBytesPerS = RecoveryParameters.RebuildRate.Min;

    private readonly ChainTimeline _timeline = new();

    /// <summary>For each node, the incident from which it is back last.</summary>
    private readonly NodeRecovery?[] _recoveries = new NodeRecovery?[ScenarioParameters.MaxReplicas + 1];

    private ScenarioParameters _own;

    /// <summary>The time that the volume has after its last fault, on nodes that are not crowded.</summary>
    private double _healingS;

    /// <summary>The volume's parameters on a free link.</summary>
    public ref readonly ScenarioParameters Parameters => ref _own;

    private Cursor History => field ??= new(_recoveries);

    private Cursor Future => field ??= new(_recoveries);

    /// <summary>Starts a new volume.</summary>
    public ChainOutcome Begin(in ScenarioParameters own, ChainIncident first)
    {
        _own = own;
        _healingS = Math.Max(RepairS, own.HorizonS - first.Faults[^1].TimeS);
        _timeline.Clear();
        Array.Clear(_recoveries);
        var expectedBytesPerS = new VolumeRates(node: 0, version, in own, first.Sample.Limits.CopyBytesPerS).ExpectedCopyBytesPerS(in own);
        History.Start(version, own with { RebuildRateBytesPerS = expectedBytesPerS, EventBudget = 0, HorizonS = 0 });
        return Add(first);
    }

    /// <summary>Moves the history on to just before a time in the window, and says which node is the primary then.</summary>
    public int PrimaryAt(double timeS)
    {
        RunUntil(History, timeS);
        return History.Trial.State.PrimaryNode;
    }

    /// <summary>Whether any incident of the chain has taken a node away.</summary>
    public bool WasHit(int node) => _recoveries[node] is not null;

    /// <summary>Adds an incident that begins where the history ends.</summary>
    public ChainOutcome Add(ChainIncident incident)
    {
        _timeline.Add(incident.Faults);
        NoteRecoveries(incident);
        ref var parameters = ref History.Trial.State.Parameters;
        parameters.EventBudget = (int)Math.Min(int.MaxValue, (long)parameters.EventBudget + Math.Max(_leastEvents, _own.EventBudget));
        var crowdedUntilS = incident.BackS + Math.Max(incident.Sample.CopyWaitS, incident.Sample.Link.EndS);
        parameters.HorizonS = Math.Max(parameters.HorizonS, Math.Max(_timeline.LastS, crowdedUntilS) + _healingS);
        var outcome = RunToEnd(parameters.HorizonS);

        // Without the repair, its times would grow with the horizon.
        var isStuck = outcome.Record.Outcome is { Ended: not (Ending.Completed or Ending.EventBudget) };
        return isStuck ? RunToEnd(_timeline.LastS + RepairS) : outcome;
    }

    /// <summary>A whole chain as one plain scenario, in which the shares of the link are faults.</summary>
    public (ScenarioParameters Parameters, Fault[] Timeline) Flatten(in ScenarioParameters own, IReadOnlyList<ChainIncident> incidents)
    {
        Begin(in own, incidents[0]);
        var startBytesPerS = History.Trial.State.Parameters.WholeRebuildBytesPerS;
        History.Applied = [];
        foreach (var incident in incidents.Skip(1))
        {
            RunUntil(History, incident.StartS);
            Add(incident);
        }

        RunUntil(History, double.PositiveInfinity);
        ref readonly var last = ref History.Trial.State.Parameters;
        Fault[] timeline = [.. History.Applied];
        History.Applied = null;
        var flat = own with { RebuildRateBytesPerS = startBytesPerS, HorizonS = last.HorizonS, EventBudget = last.EventBudget };
        return (flat, timeline);
    }

    private void NoteRecoveries(ChainIncident incident)
    {
        foreach (var fault in incident.Faults)
        {
            if (NodeWeather.BeginsOutage(fault) && !(_recoveries[fault.Node]?.BackS > incident.BackS))
            {
                var rates = new VolumeRates(fault.Node, version, in _own, incident.Sample.Limits.CopyBytesPerS);
                _recoveries[fault.Node] = new(fault.Node, incident.BackS, incident.Sample, rates);
            }
        }
    }

    private ChainOutcome RunToEnd(double horizonS)
    {
        Future.CopyFrom(History);
        ref var state = ref Future.Trial.State;
        state.Parameters.HorizonS = horizonS;
        RunUntil(Future, double.PositiveInfinity);
        Future.Trial.Continue([], double.PositiveInfinity);
        var windowEndS = state.Outcome switch
        {
            { Ended: Ending.Unavailable } => _timeline.LastS,
            { LostEntries: > 0 } => Future.TermBeganS,
            { Ended: Ending.Completed or Ending.EventBudget } => state.Outcome.EndS,
            _ => _timeline.LastS + RepairS,
        };
        return new(new(in state, weather: default, faults: []), windowEndS);
    }

    /// <summary>Applies all faults and events before a time, one moment after the other.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void RunUntil(Cursor cursor, double limitS)
    {
        var trial = cursor.Trial;
        var faults = _timeline.Faults;
        while (!trial.IsOver)
        {
            var nextFaultS = cursor.NextFault < faults.Length ? faults[cursor.NextFault].TimeS : double.PositiveInfinity;
            var nowS = Math.Min(Math.Min(trial.NextEventS, nextFaultS), trial.State.AwaitsFault ? nextFaultS : cursor.NextShareS);
            if (nowS >= limitS)
            {
                return;
            }

            var first = cursor.NextFault;
            while (cursor.NextFault < faults.Length && faults[cursor.NextFault].TimeS <= nowS)
            {
                cursor.NextFault++;
            }

            cursor.Continue(faults[first..cursor.NextFault], nowS);
            NodeOffer.Follow(cursor, trial, nowS);
        }
    }

    /// <summary>A node's way back from an incident.</summary>
    private sealed record NodeRecovery(int Node, double BackS, RecoverySample Sample, VolumeRates Rates)
    {
        public double CopyFromS => BackS + Sample.CopyWaitS;
    }

    /// <summary>A trial, and how far it has come in the timeline.</summary>
    private sealed class Cursor(NodeRecovery?[] recoveries) : ITrialOnNode
    {
        public PausingTrial Trial { get; } = new();

        public int NextFault { get; set; }

        /// <summary>When the leading node's share of the link, or its permit to copy, next changes.</summary>
        public double NextShareS { get; private set; }

        /// <summary>When the latest primary began to write. Writes are lost at such a moment.</summary>
        public double TermBeganS { get; private set; }

        /// <summary>Set to a list to record the faults.</summary>
        public List<Fault>? Applied { get; set; }

        public void Start(ProtocolVersion version, in ScenarioParameters parameters)
        {
            Trial.Start(version, in parameters);
            (NextFault, NextShareS, TermBeganS) = (0, double.PositiveInfinity, 0);
        }

        public void CopyFrom(Cursor other)
        {
            Trial.CopyFrom(other.Trial);
            (NextFault, NextShareS, TermBeganS) = (other.NextFault, other.NextShareS, other.TermBeganS);
        }

        public void Continue(ReadOnlySpan<Fault> faults, double nowS)
        {
            var terms = Trial.State.TermCount;
            Trial.Continue(faults, nowS);
            TermBeganS = Trial.State.TermCount > terms ? nowS : TermBeganS;
            Applied?.AddRange(faults);
        }

        /// <summary>The rates, and the permit to copy, of the node whose recovery is furthest along.</summary>
        [MethodImpl(MethodImplOptions.AggressiveOptimization)]
        NodeOffer ITrialOnNode.OfferAt(double nowS)
        {
            var recovery = LeadingRecovery(in Trial.State);
            var (shareBytesPerS, shareEndsS) = recovery.Sample.Link.At(nowS, recovery.BackS);
            var lacksPermit = nowS < recovery.CopyFromS && recovery.Sample.CopyWaitS > 0;
            var holdsCopies = lacksPermit && VolumeRates.IsBehind(in Trial.State.Replicas[recovery.Node]);
            NextShareS = holdsCopies ? Math.Min(shareEndsS, recovery.CopyFromS) : shareEndsS;
            return new(recovery.Rates, shareBytesPerS, holdsCopies);
        }

        /// <summary>While copies are held back, the recorded rate differs from the trial's.</summary>
        void ITrialOnNode.Continue(ReadOnlySpan<Fault> faults, double nowS)
        {
            Continue(faults, nowS);
            var bytesPerS = Trial.State.HoldsCopies ? _heldCopyBytesPerS : Trial.State.Parameters.WholeRebuildBytesPerS;
            if (Applied is not null && Applied.FindLast(fault => fault.Kind == FaultKind.RebuildRate).Value != bytesPerS)
            {
                Applied.Add(new(nowS, FaultKind.RebuildRate, Value: bytesPerS));
            }
        }

        /// <summary>All of a volume's nodes have the same rates. A copy decides them before a replay, and that before a wait.</summary>
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        private NodeRecovery LeadingRecovery(in TrialState state)
        {
            (NodeRecovery? Recovery, int Rank) leading = (null, int.MaxValue);
            foreach (var recovery in recoveries)
            {
                var rank = recovery is null ? int.MaxValue : RankOf(in state.Replicas[recovery.Node]);
                if (rank < leading.Rank)
                {
                    leading = (recovery, rank);
                }
            }

            return leading.Recovery!;

            [MethodImpl(MethodImplOptions.AggressiveInlining)]
            static int RankOf(in Replica replica) => replica switch
            {
                _ when !VolumeRates.IsBehind(in replica) => 4,
                { Stage: SessionStage.Copy } => 0,
                { Stage: not SessionStage.None } => 1,
                { Present: true } => 2,
                _ => 3,
            };
        }
    }
}
