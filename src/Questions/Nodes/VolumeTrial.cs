using System.Runtime.CompilerServices;

namespace WalSweep.Questions.Nodes;

/// <summary>A volume's use of the link, from a time on.</summary>
internal readonly record struct VolumeStep(double AtS, LinkUse Use);

/// <summary>
/// One volume while its node recovers. Its wait for a turn is a longer outage, and its share of the link becomes faults that change its
/// rates.
/// </summary>
/// <param name="number">Its place among the node's volumes.</param>
/// <param name="drawn">Its scenario.</param>
internal sealed class VolumeTrial(int number, VolumeScenario drawn) : ITrialOnNode
{
    /// <summary>A change of each rate, and the faults that are due at one moment.</summary>
    [ThreadStatic]
    private static Fault[]? _faultsOfStep;

    private readonly int _node = drawn.Node;
    private PausingTrial? _trial;
    private Fault[] _timeline = [];
    private int _nextFault;
    private VolumeRates _rates;
    private double _shareBytesPerS;
    private bool _wasInSync;

    public int Number => number;

    public VolumeScenario Drawn => drawn;

    /// <summary>Set to a list to record the volume's steps.</summary>
    public List<VolumeStep>? Steps { get; init; }

    /// <summary>When it got its turn; +∞ if it did not before its horizon.</summary>
    public double TurnS { get; private set; } = double.PositiveInfinity;

    /// <summary>When its copy on this node was back in sync; +∞ if never.</summary>
    public double WholeS { get; private set; } = double.PositiveInfinity;

    public double HorizonS { get; private set; }

    /// <summary>Its trial, once that is finished. The recovery includes the wait for its turn.</summary>
    public TrialRecord Record { get; private set; }

    public LinkUse Use { get; private set; }

    /// <summary>When it next needs a step; +∞ once it is finished.</summary>
    public double NextEventS { get; private set; } = double.PositiveInfinity;

    /// <summary>Its index among the link's users, while it is one.</summary>
    public int PlaceOnLink { get; set; }

    public bool HasTurn { get; set; }

    public CopyPermit Permit { get; set; }

    /// <summary>When it first got a permit to copy; null if it never did.</summary>
    public double? PermittedS { get; set; }

    public bool IsRunning => _trial is not null;

    /// <summary>What clients write now.</summary>
    public double WritesBytesPerS => _trial is null ? drawn.WritesBytesPerS : VolumeRates.WritesBytesPerSIn(in State);

    /// <summary>Whether it has caught up, or was given up.</summary>
    public bool NeedsNoTurn => Use.Activity == Activity.Live || Replica.State == ReplicaState.Failed;

    public bool IsBeingRebuilt => Replica.IsRebuild;

    public bool NeedsCopy => VolumeRates.NeedsCopy(in Replica);

    /// <summary>Whether its copy was refused, and might be granted with more of the link.</summary>
    public bool IsRefused => IsRunning && IsQuiet && NeedsCopy && Replica.RefusedAtS >= 0 && !State.HoldsCopies
        && _rates.IsCopySlowedIn(in State);

    /// <summary>Whether nothing on the node can change its trial any more.</summary>
    public bool IsDone
    {
        get
        {
            var isIdle = Use.Activity is Activity.Waiting or Activity.Live;
            var awaitsPermit = NeedsCopy && State.HoldsCopies;
            return _trial!.IsOver || (isIdle && IsQuiet && !IsRefused && !awaitsPermit);
        }
    }

    private ref TrialState State => ref _trial!.State;

    private ref readonly Replica Replica => ref State.Replicas[_node];

    private double NextFaultS => _nextFault < _timeline.Length ? _timeline[_nextFault].TimeS : double.PositiveInfinity;

    private bool IsQuiet => double.IsInfinity(Math.Min(_trial!.NextEventS, NextFaultS));

    private bool IsInSync => State.PrimaryNode == _node ? State.IsServing : Replica is { State: ReplicaState.InSync, Live: true };

    /// <summary>Simulates its outage, up to its turn.</summary>
    public void Begin(PausingTrial trial, ProtocolVersion version, NodeLimits limits, double turnS)
    {
        var parameters = limits.ParametersOf(drawn);
        _trial = trial;
        _timeline = drawn.TimelineWith(turnS);
        _rates = new(_node, version, in parameters, limits.CopyBytesPerS);
        parameters.RebuildRateBytesPerS = _rates.ExpectedCopyBytesPerS(in parameters);
        HorizonS = parameters.HorizonS;
        TurnS = turnS <= HorizonS ? turnS : double.PositiveInfinity;
        trial.Start(version, in parameters);
        if (double.IsFinite(turnS))
        {
            var beforeS = Math.BitDecrement(turnS);
            trial.Continue(TakeFaultsUpTo(beforeS), beforeS);
        }
    }

    /// <summary>Applies all its events up to now, with a share of the link for its backlog or its copy.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Continue(double nowS, double shareBytesPerS)
    {
        var trial = _trial!;
        var due = TakeFaultsUpTo(nowS);
        _shareBytesPerS = shareBytesPerS;
        if (!trial.IsOver)
        {
            Span<Fault> faults = _faultsOfStep ??= new Fault[NodeOffer.MostFaults + ScenarioSource.TimelineCapacity];
            var count = OfferAt(nowS).GiveTo(trial, nowS, faults);
            due.CopyTo(faults[count..]);
            trial.Continue(faults[..(count + due.Length)], nowS);
            NodeOffer.Follow(this, trial, nowS);
        }

        var isInSync = IsInSync;
        WholeS = isInSync && !_wasInSync ? nowS : WholeS;
        _wasInSync = isInSync;
        NextEventS = Math.Min(Math.Min(trial.NextEventS, NextFaultS), Math.BitIncrement(HorizonS));
        NoteUse(nowS, _rates.UseIn(in State, shareBytesPerS));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public NodeOffer OfferAt(double nowS)
    {
        var lacksPermit = Permit is CopyPermit.Lacking or CopyPermit.Requested;
        return new(_rates, _shareBytesPerS, HoldsCopies: lacksPermit && VolumeRates.IsBehind(in Replica));
    }

    void ITrialOnNode.Continue(ReadOnlySpan<Fault> faults, double nowS) => _trial!.Continue(faults, nowS);

    /// <summary>Runs the rest of its trial, and gives that back for another volume.</summary>
    public PausingTrial Finish(double nowS, double backS)
    {
        var trial = _trial!;
        trial.Continue(TakeFaultsUpTo(double.MaxValue), double.PositiveInfinity);
        ref var outcome = ref State.Outcome;
        if (outcome.Ended != Ending.Completed)
        {
            WholeS = double.PositiveInfinity;
        }
        else if (TurnS > backS)
        {
            // The simulator counts the wait for a turn as outage. Here it counts as recovery.
            outcome.WorstRecoveryS = double.MaxNumber(outcome.WorstRecoveryS, WholeS - backS);
        }

        Record = new(in State, drawn.Weather, _timeline);
        NoteUse(nowS, Use.Activity == Activity.Live ? Use : default);
        NextEventS = double.PositiveInfinity;
        _trial = null;
        return trial;
    }

    private ReadOnlySpan<Fault> TakeFaultsUpTo(double timeS)
    {
        var first = _nextFault;
        while (NextFaultS <= timeS)
        {
            _nextFault++;
        }

        return _timeline.AsSpan(first.._nextFault);
    }

    private void NoteUse(double nowS, LinkUse use)
    {
        Use = use;
        Steps?.Add(new(nowS, use));
    }
}
