namespace WalSweep.Tests.Engine.Naive;

/// <summary>
/// One trial on the grid. Each tick moves everything, then handles the due events one at a time, in the order of spec/model.md §2.
/// </summary>
internal sealed partial class NaiveTrial
{
    private readonly GridParameters _p;
    private readonly Grid _grid;
    private readonly IReadOnlyList<Fault> _timeline;
    private readonly long[] _faultTicks;
    private readonly long _start;
    private readonly Node[] _nodes;
    private readonly List<Term> _terms = [];
    private readonly HeadHistory _course;
    private readonly Safety _safety;
    private readonly Measures _measures = new();
    private readonly TextWriter? _trace;
    private readonly double[] _positionsBefore;
    private readonly double[] _rates;
    private Node _primary;
    private Replica[] _replicas;
    private Volume _volume;
    private double _clientRate;
    private long _now;
    private int _nextFault;
    private bool _controlPlaneUp = true;
    private double _copyBytesPerTick;

    public NaiveTrial(GridParameters parameters, IReadOnlyList<Fault> timeline, Grid grid, TextWriter? trace)
    {
        _trace = trace;
        _p = parameters;
        _grid = grid;
        _timeline = timeline;
        _faultTicks = [.. timeline.Select(fault => grid.Ticks(fault.TimeS, "a fault"))];
        _start = -2 * (parameters.RoundTrip + 1);
        _clientRate = parameters.WriteRate;
        _catchupRate = parameters.CatchupRate;
        _rebuildRate = parameters.RebuildBytesPerTick;
        var missed = timeline.Where(fault => fault.Kind == FaultKind.StartsLagging).Select(fault => fault.Value).DefaultIfEmpty(0).Max();
        var firstLsn = -(long)((4 * parameters.SnapshotLag) + missed + (parameters.WriteRate * (parameters.RoundTrip + 1)) + 64);
        _safety = new Safety(firstLsn);
        _nodes = [.. Enumerable.Range(0, parameters.Replicas + 1)
            .Select(number =>
                new Node(number, new Link(parameters.Latency, parameters.Fsync, _start, parameters.Horizon), Content.Of(firstLsn, 0, 0)))];
        _primary = _nodes[0];
        _limitsInFlight = parameters.Durability != Durability.BestEffort && !parameters.IsUncorrected;
        var admitted = Math.Min(_clientRate, _limitsInFlight ? LimitInFlight(_clientRate, parameters.RoundTrip) : _noLimit);
        _volume = new Volume(parameters, _start, 0, 0, admitted) { Offered = parameters.WriteRate, Admitted = admitted };
        _terms.Add(new Term(0, 0, _primary, _primary.Content!.CopyUpTo(0), double.NegativeInfinity, _volume));
        _replicas = [.. _nodes.Skip(1).Select(node => new Replica(node) { StreamedFrom = _volume })];
        _positionsBefore = new double[parameters.Replicas];
        _rates = new double[parameters.Replicas];
        _nextSync = parameters.KeepsUntilSynced ? 0 : Grid.Never;
        _heartbeatLsn = parameters.LimitsLag ? HeartbeatBeforeTrial() : 0;
        _course = new HeadHistory(parameters.Horizon);
        foreach (var replica in _replicas)
        {
            replica.Node.Content!.Cut(Received(replica));
        }

        _measures.NoteRetained(_volume.Retained);
        StartOutOfSync();
        Settle();
        _course.Arrive(0, _volume.Head, _volume.Admitted);
    }

    /// <summary>The causes recorded so far.</summary>
    public IReadOnlySet<Cause> Causes => _measures.Causes;

    /// <summary>Labels for events that have no cause, for the coverage test.</summary>
    public IReadOnlySet<string> Words => _measures.Words;

    public bool HadTwoPrimaries { get; private set; }

    public bool LostPayloads { get; private set; }

    public Outcome Run()
    {
        if (_timeline.Count == 0)
        {
            return Finish(Ending.Completed);
        }

        Outcome? outOfBudget = null;
        while (true)
        {
            while (FirstDue(out var happening, out var replica))
            {
                if (outOfBudget is { } outcome)
                {
                    return outcome;
                }

                _measures.Events++;
                Happen(happening, replica);
                if (_outOfTerms)
                {
                    return Finish(Ending.EventBudget);
                }

                Settle();
                Trace(happening, replica);
                if (IsOver())
                {
                    return Finish(_replicas.Any(r => r.State == ReplicaState.Failed) ? Ending.Failed : Ending.Completed);
                }

                if (_measures.Events == _p.EventBudget)
                {
                    outOfBudget = Finish(Ending.EventBudget);
                }
            }

            CountStaleProbes();
            SendHeartbeatOnTime();
            if (_now == _p.Horizon)
            {
                return Finish(!Serves ? Ending.Unavailable : _replicas.Any(r => r.State == ReplicaState.Degraded) ? Ending.Degraded
                    : Ending.Stalled);
            }

            Step();
        }
    }

    private void Trace(Happening happening, Replica? replica)
    {
        if (_trace is null)
        {
            return;
        }

        var states = string.Join(
            ", ",
            _replicas.Select(r =>
                $"{r.Node.Number}: {r.State}{(r.Live ? " live" : IsReachable(r) ? "" : " unreachable")} at {PositionOf(r)} of "
                + $"{r.Node.Content?.Last}{(r.HasPin ? " pinned" : "")}"));
        _trace.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"  tick {_now,5} {happening,-11} {replica?.Node.Number} | term {_terms.Count - 1} of "
            + $"{_primary.Number}{(Serves ? "" : " not serving")} head {_volume.Head} tail {_volume.Tail} admitted {_volume.Admitted}"
            + $"{(_volume.Committing ? "" : $" frozen at {_volume.Committed}")}{(_volume.Blocked ? " blocked" : "")}"
            + $"{(_volume.Full ? " full" : "")} | {states}"));
    }

    private bool IsOver()
    {
        if (_nextFault < _timeline.Count || !Serves || !_primary.Heard || (_p.FencesItself && !IsLeaseRenewed))
        {
            return false;
        }

        foreach (var replica in _replicas)
        {
            if (replica.State != ReplicaState.Failed
                && !(replica.State == ReplicaState.InSync && replica.Live && replica.OverdueLookFrom == Grid.Never && !IsTooSlow(replica)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>After every event and at the start: what follows from the new state without an event of its own.</summary>
    private void Settle()
    {
        HadTwoPrimaries |= Serves && !CurrentTerm.HasServed && _stalePrimaries.Count > 0;
        CurrentTerm.HasServed |= Serves;
        SendHeartbeatAtOnce();
        ShareOutClients();
        UpdateCommit();
        UpdateInFlight();
        UpdateRates();
        Watch(0);
        WakeRefused();
        TakeWhatCame();
        NoteReachableAgain();
        NoteAgreement();
        Establish();
    }

    /// <summary>
    /// A probe that would find the node reachable, were the address right, is no event; it counts if the address is still stale when the
    /// tick is over.
    /// </summary>
    private void CountStaleProbes()
    {
        foreach (var r in _replicas)
        {
            if (_p.RefreshesAddresses && r.State == ReplicaState.Lagging && IsReachable(r) && !r.Known && IsProbeTime(r)
                && ClientsWriteEnoughToProbe())
            {
                r.StaleRetries++;
                _measures.StaleAddressRetries++;
                _measures.Record(Cause.StaleAddress);
            }
        }
    }

    private Outcome Finish(Ending ending)
    {
        foreach (var stale in _stalePrimaries)
        {
            Acknowledge(stale.Term, stale.Committed);
        }

        Acknowledge(CurrentTerm, _volume.Committed);
        LostPayloads = !Serves && AreCompleteLogsHollow();
        var fastest = _timeline.Where(fault => fault.Kind == FaultKind.CatchupRate)
            .Select(fault => _grid.PerTick(fault.Value, "a catch-up rate")).Append(_p.CatchupRate).Max();
        var fastestCopy = _timeline.Where(fault => fault.Kind == FaultKind.RebuildRate)
            .Select(fault => _grid.PerTick(fault.Value, "a rebuild rate")).Append(_p.RebuildBytesPerTick).Max();
        var outcome = Outcomes.Summarise(ending, _p, _grid, _now, _course, _measures, (fastest, fastestCopy));
        outcome.Reason = ReasonOf(ending);
        outcome.LostEntries = LostEntries();
        outcome.LeakedEntries = _safety.Leaked(_terms, _nodes.Where(CountsForLeaks).Select(node => node.Content).OfType<Content>());
        outcome.Explicit &= outcome is { LostEntries: 0, LeakedEntries: 0 };
        return outcome;
    }

    /// <summary>What a term's primary holds up to its commit is acknowledged, if the term has committed anything itself.</summary>
    private void Acknowledge(Term term, double committed)
    {
        if (Math.Floor(committed) > term.StartCommit)
        {
            _safety.Acknowledge(term.Primary.Content!, committed);
        }
    }

    private bool CountsForLeaks(Node node) => node == _primary ? Serves : ReplicaOf(node).State == ReplicaState.InSync;

    private double LostEntries()
    {
        if (!Serves)
        {
            return _safety.Lost([.. _nodes.Select(LastingContentOf)], serves: false);
        }

        var hollow = Math.Min(_primary.HollowTo, Math.Floor(_volume.Committed)) - _primary.HollowFrom;
        return _safety.Lost([_primary.Content], serves: true)
            + (_primary.HasHollowStretch && hollow > 0 ? Math.Floor(_p.ExtentFraction * hollow) : 0);
    }
}
