using System.Runtime.CompilerServices;

namespace WalSweep.Questions.Nodes;

/// <summary>Turns a volume's share of the link into the rates of its trial, and tells what the trial then puts on the link.</summary>
/// <remarks>Precompiled code calls even the engine's smallest getters, so the methods that run for each event are compiled anew.</remarks>
internal readonly struct VolumeRates
{
    /// <summary>Extra event budget per rate change, which is an event itself and can trigger new decisions.</summary>
    private const int _eventsPerRateChange = 4;

    /// <summary>The rate that is not in use is updated only if it changes by more than this share.</summary>
    private const double _unusedRateError = 0.1;

    private readonly int _node;
    private readonly bool _replicasRecoverOneByOne;
    private readonly double _ownReplayPerS, _ownCopyBytesPerS, _crowdedCopyBytesPerS;

    /// <param name="node">The node's number among the volume's.</param>
    /// <param name="version">Its protocol.</param>
    /// <param name="own">Its parameters, with the rates that it has on a free link.</param>
    /// <param name="crowdedCopyBytesPerS">See <see cref="NodeLimits.CopyBytesPerS"/>.</param>
    public VolumeRates(int node, ProtocolVersion version, in ScenarioParameters own, double crowdedCopyBytesPerS)
    {
        _node = node;
        _replicasRecoverOneByOne = version.Rules is { } rules && rules[Rule.Turns] != Behaviour.V1;
        _ownReplayPerS = own.CatchupRatePerS;
        _ownCopyBytesPerS = own.RebuildRateBytesPerS;
        _crowdedCopyBytesPerS = crowdedCopyBytesPerS;
    }

    public static double WritesBytesPerSIn(in TrialState state) => state.ClientsPerS * state.Parameters.EntryBytes;

    public static bool NeedsCopy(in Replica replica) =>
        replica is { State: ReplicaState.NeedsRebuild or ReplicaState.Degraded, Present: true };

    /// <summary>
    /// Whether a node is a replica that is not yet live. Only then do its link and its limit on copies apply. A live replica or a primary
    /// receives no backlog and no copy, so it must not slow those of the volume's other nodes.
    /// </summary>
    public static bool IsBehind(in Replica replica) => replica is { Live: false, State: not ReplicaState.Primary };

    /// <summary>The copy rate with which the trial starts. It decides for how long a reservation is worth keeping.</summary>
    public double ExpectedCopyBytesPerS(in ScenarioParameters own) =>
        Math.Min(_ownCopyBytesPerS, own.SharedBytesPerS + _crowdedCopyBytesPerS);

    public bool IsCopySlowedIn(in TrialState state) => state.Parameters.WholeRebuildBytesPerS < _ownCopyBytesPerS;

    /// <summary>Writes the faults that give the trial the rates of a share, unless it has those.</summary>
    /// <returns>How many it wrote: at most two.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public int WriteChanges(ref TrialState state, double nowS, double shareBytesPerS, Span<Fault> faults)
    {
        static bool Differs(double rate, double setRate, bool isUnused) =>
            isUnused ? Math.Abs(rate - setRate) > _unusedRateError * rate : rate != setRate;

        ref var parameters = ref state.Parameters;
        ref readonly var replica = ref state.Replicas[_node];
        var isBehind = IsBehind(in replica);
        var replayPerS = isBehind ? ReplayPerS(in state, shareBytesPerS) : _ownReplayPerS;
        var copyBytesPerS = isBehind ? CopyBytesPerS(in state, shareBytesPerS) : _ownCopyBytesPerS;
        var count = 0;
        if (Differs(replayPerS, parameters.CatchupRatePerS, isUnused: replica.Stage == SessionStage.Copy))
        {
            faults[count++] = new(nowS, FaultKind.CatchupRate, Value: replayPerS);
        }

        if (Differs(copyBytesPerS, parameters.WholeRebuildBytesPerS, isUnused: IsReplaying(in replica)))
        {
            faults[count++] = new(nowS, FaultKind.RebuildRate, Value: copyBytesPerS);
        }

        parameters.EventBudget = (int)Math.Min(int.MaxValue, parameters.EventBudget + ((long)count * _eventsPerRateChange));
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public LinkUse UseIn(in TrialState state, double shareBytesPerS)
    {
        ref readonly var parameters = ref state.Parameters;
        ref readonly var replica = ref state.Replicas[_node];
        var writesBytesPerS = WritesBytesPerSIn(in state);
        LinkUse WithinRate(Activity activity, double ownBytesPerS)
        {
            var liveBytesPerS = Math.Min(ownBytesPerS, writesBytesPerS);
            return new(activity, liveBytesPerS, ownBytesPerS - liveBytesPerS, shareBytesPerS);
        }

        if (replica.Live || (state.PrimaryNode == _node && state.IsServing))
        {
            return new(Activity.Live, writesBytesPerS, WantedBytesPerS: 0, shareBytesPerS);
        }

        if (IsReplaying(in replica))
        {
            return WithinRate(Activity.CatchingUp, _ownReplayPerS * parameters.EntryBytes / ReplicasSharingReplay(in state));
        }

        if (replica.Stage == SessionStage.Copy)
        {
            var ownBytesPerS = _ownCopyBytesPerS / ReplicasSharingCopy(in state);
            return parameters.SharesLink
                ? WithinRate(Activity.Copying, ownBytesPerS)
                : new(Activity.Copying, parameters.StreamsBesideCopy ? writesBytesPerS : 0, ownBytesPerS, shareBytesPerS);
        }

        return new(Activity.Waiting, replica.Stage == SessionStage.FinalBarrier ? writesBytesPerS : 0, WantedBytesPerS: 0, shareBytesPerS);
    }

    private static bool IsReplaying(in Replica replica) => replica.Stage is SessionStage.Chase or SessionStage.Round;

    /// <summary>The volume's replicas that divide its replay rate, if this one replays.</summary>
    private int ReplicasSharingReplay(in TrialState state) =>
        _replicasRecoverOneByOne ? 1 : state.Replaying + (IsReplaying(in state.Replicas[_node]) ? 0 : 1);

    private int ReplicasSharingCopy(in TrialState state) =>
        _replicasRecoverOneByOne ? 1 : state.Copying + (state.Replicas[_node].Stage == SessionStage.Copy ? 0 : 1);

    /// <summary>A replay carries the live writes too.</summary>
    private double ReplayPerS(in TrialState state, double shareBytesPerS) =>
        Math.Min(_ownReplayPerS, ReplicasSharingReplay(in state) * (state.ClientsPerS + (shareBytesPerS / state.Parameters.EntryBytes)));

    /// <summary>Under "rebuild_tail": "shared", the rate of a copy includes the live writes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private double CopyBytesPerS(in TrialState state, double shareBytesPerS)
    {
        ref readonly var replica = ref state.Replicas[_node];
        var replicas = ReplicasSharingCopy(in state);
        var writesBytesPerS = state.Parameters.SharesLink ? replicas * WritesBytesPerSIn(in state) : 0;
        var bytesPerS = replicas * shareBytesPerS;

        // Rule 43 of docs/protocol.md: the choice between a replay and a copy does not rest on the share of the moment.
        if (replica.Stage != SessionStage.Copy && !NeedsCopy(in replica))
        {
            bytesPerS = Math.Min(bytesPerS, replicas * _crowdedCopyBytesPerS);
            if (_ownCopyBytesPerS > writesBytesPerS && ReplaySpeed(in state, shareBytesPerS) is < 1 and var speed)
            {
                bytesPerS = Math.Min(bytesPerS, speed * (_ownCopyBytesPerS - writesBytesPerS));
            }
        }

        return Math.Min(_ownCopyBytesPerS, writesBytesPerS + bytesPerS);
    }

    /// <summary>How fast a replay gains with a share, from 0 to 1 of how fast it would on a free link.</summary>
    private double ReplaySpeed(in TrialState state, double shareBytesPerS)
    {
        var replicas = ReplicasSharingReplay(in state);
        var ownGainPerS = _ownReplayPerS - (replicas * state.ClientsPerS);
        var gainPerS = replicas * shareBytesPerS / state.Parameters.EntryBytes;
        return gainPerS < ownGainPerS ? gainPerS / ownGainPerS : 1;
    }
}
