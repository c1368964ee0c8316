using System.Runtime.CompilerServices;

namespace WalSweep.Questions.Nodes;

/// <summary>How a node came back.</summary>
/// <param name="AwayS">The length of its outage.</param>
/// <param name="WholeS">From the end of the outage until every volume is in sync; +∞ if that never happens.</param>
/// <param name="DegradedS">How long a volume is out of sync on average, from the start of the outage up to the horizon.</param>
/// <param name="Copied">Volumes that were copied.</param>
/// <param name="CopiedForWaiting">Copied volumes that would have caught up with the link to themselves.</param>
/// <param name="BlockedS">For how long the writes of a volume that got its turn were blocked, averaged over all volumes.</param>
/// <param name="IdleS">For how long no backlog or copy used the link, although volumes waited for a turn or for a copy.</param>
/// <param name="WritesShare">The share of the link that the live writes of all volumes need. From 1 on, the node is never whole.</param>
internal readonly record struct NodeOutcome(
    double AwayS, double WholeS, double DegradedS, int Copied, int CopiedForWaiting, double BlockedS, double IdleS, double WritesShare);

/// <summary>
/// Simulates a node's volumes on one clock. It gives them their turns, their permits to copy and their shares of the link, and asks again
/// for a copy that was refused. The engine does the rest.
/// </summary>
internal sealed class NodeTrial
{
    /// <summary>A refused copy is asked for again once the link offers this many times as much.</summary>
    private const double _betterOffer = 1.02;

    /// <summary>A running volume takes 26 kB. A node with more of them at once waits for <see cref="_largeNode"/>.</summary>
    private const int _mostWithoutWaiting = 10_000;

    /// <summary>Large nodes run one at a time, so that their memory does not grow with the threads.</summary>
    private static readonly SemaphoreSlim _largeNode = new(initialCount: 1);

    /// <summary>The trials of finished volumes. Allocating them anew for each node would take longer than to run them.</summary>
    [ThreadStatic]
    private static Stack<PausingTrial>? _spareTrials;

    private readonly ProtocolVersion _version;
    private readonly NodeScenario _scenario;
    private readonly Schedule _schedule;
    private readonly List<int> _fitting = [];
    private readonly NodeLimits _limits;
    private readonly NodeLink _link;
    private readonly LinkHistory _shares;
    private readonly EventQueue _events;
    private readonly TurnQueue _turns;
    private readonly CopyPermits _permits;
    private readonly PriorityQueue<VolumeTrial, (double ShareBytesPerS, int Number)> _refused = new();

    /// <summary>No volume could use more. Without this limit, a moment with a free link would outweigh a long crowded time.</summary>
    private readonly double _mostShareBytesPerS;

    /// <summary>A refused volume that has been offered more, and awaits the answer. The others wait for that.</summary>
    private VolumeTrial? _askingAgain;

    private int _inTurn;
    private double _nowS, _idleS, _lastPermitS;
    private TrialState _forecast;

    public NodeTrial(
        ProtocolVersion version, NodeScenario scenario, double bandwidthBytesPerS, Schedule schedule, bool recordsSteps = false)
    {
        _version = version;
        _scenario = scenario;
        _schedule = schedule.For(scenario.Volumes.Length);
        _limits = new(scenario, bandwidthBytesPerS, _schedule, _fitting);
        _shares = new() { SpareBytesPerS = _limits.SpareBytesPerS };
        _mostShareBytesPerS = Math.Min(_limits.SpareBytesPerS, scenario.Volumes.Select(one => one.FastestBytesPerS).Append(0).Max());
        _link = new(bandwidthBytesPerS);
        _permits = new(_schedule);
        VolumeTrial Create(VolumeScenario drawn, int number) =>
            new(number, drawn) { Permit = _permits.Initial, Steps = recordsSteps ? [] : null };
        Volumes = [.. scenario.Volumes.Select(Create)];
        _events = new(Volumes);
        var looksAhead = _schedule is { Order: VolumeOrder.CatchupsFirst, AtOnce: < double.PositiveInfinity };
        _turns = new(_fitting.Select(number => Volumes[number]), looksAhead ? WouldCatchUp : null);
    }

    public VolumeTrial[] Volumes { get; }

    private static Stack<PausingTrial> SpareTrials => _spareTrials ??= [];

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public NodeOutcome Run(CancellationToken stop = default)
    {
        if (Math.Min(Volumes.Length, _schedule.AtOnce) <= _mostWithoutWaiting)
        {
            return Simulate(stop);
        }

        _largeNode.Wait(stop);
        try
        {
            return Simulate(stop);
        }
        finally
        {
            SpareTrials.Clear();
            _largeNode.Release();
        }
    }

    /// <summary>After <see cref="Run"/>. A volume that needed no copy would have joined the end of the queue for one.</summary>
    public RecoverySample SampleOf(VolumeTrial volume)
    {
        var (drawn, waitS) = (volume.Drawn, volume.TurnS - _scenario.BackS);
        var copyWaitS = Math.Max(0, (volume.PermittedS ?? _lastPermitS) - _scenario.BackS);
        return new(drawn.Weather.FirstOutageS, drawn.WritesBytesPerS, waitS, copyWaitS, _limits, _shares);
    }

    private NodeOutcome Simulate(CancellationToken stop)
    {
        _nowS = _scenario.BackS;
        do
        {
            while (TryApplyEvent() || TryGiveTurn() || TryPermitCopy() || TryShareLink() || TryAskAgain())
            {
                stop.ThrowIfCancellationRequested();
            }
        }
        while (TryMoveToNextEvent());

        foreach (var volume in Volumes.Where(volume => _fitting.BinarySearch(volume.Number) < 0))
        {
            Begin(volume, turnS: double.PositiveInfinity);
            SpareTrials.Push(volume.Finish(_nowS, _scenario.BackS));
        }

        return Summarise();
    }

    private bool TryMoveToNextEvent()
    {
        if (_events.Peek() is not { NextEventS: var nextS })
        {
            return false;
        }

        _idleS += _link.IsFree && _turns.Count + _permits.Waiting > 0 ? nextS - _nowS : 0;
        _nowS = nextS;
        if (double.IsFinite(_link.BandwidthBytesPerS) && _nowS - _scenario.BackS > _shares.EndS)
        {
            _shares.Extend(_nowS - _scenario.BackS, Math.Min(_mostShareBytesPerS, _link.HeldBackShareBytesPerS));
        }

        return true;
    }

    private bool TryApplyEvent()
    {
        if (_events.Peek() is not { } volume || volume.NextEventS > _nowS)
        {
            return false;
        }

        Continue(volume, _link.OfferTo(volume));
        return true;
    }

    private bool TryGiveTurn()
    {
        if (_turns.Count == 0 || _inTurn >= _schedule.AtOnce)
        {
            return false;
        }

        var volume = _turns.Dequeue(_nowS);
        volume.HasTurn = true;
        _inTurn++;
        Begin(volume, _nowS);
        Continue(volume, _link.OfferTo(volume));
        return true;
    }

    private bool TryPermitCopy()
    {
        if (_permits.Grant() is not { } volume)
        {
            return false;
        }

        volume.PermittedS ??= _nowS;
        _lastPermitS = _nowS;
        Continue(volume, _link.OfferTo(volume));
        return true;
    }

    private bool TryShareLink()
    {
        var shares = _link.NewShares();
        foreach (var (volume, shareBytesPerS) in shares)
        {
            Continue(volume, shareBytesPerS);
        }

        return shares.Count > 0;
    }

    /// <summary>Offers more to the volume that was refused with the least. If a free link has no more, it never recovers.</summary>
    private bool TryAskAgain()
    {
        if (_askingAgain is not null || !_refused.TryPeek(out var volume, out var refusal))
        {
            return false;
        }

        var isCurrent = volume.IsRefused && volume.Use.ShareBytesPerS == refusal.ShareBytesPerS;
        var hasBetterOffer = _link.OfferTo(volume) > _betterOffer * refusal.ShareBytesPerS;
        if (isCurrent && !hasBetterOffer && !_link.IsFree)
        {
            return false;
        }

        _refused.Dequeue();
        if (isCurrent && hasBetterOffer)
        {
            _askingAgain = volume;
            Continue(volume, _link.OfferTo(volume));
        }
        else if (isCurrent)
        {
            Finish(volume);
        }

        return true;
    }

    private void Begin(VolumeTrial volume, double turnS) =>
        volume.Begin(SpareTrials.TryPop(out var trial) ? trial : new(), _version, _limits, turnS);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Continue(VolumeTrial volume, double shareBytesPerS)
    {
        var (useBefore, nextBeforeS) = (volume.Use, volume.NextEventS);
        volume.Continue(_nowS, shareBytesPerS);
        _link.Update(volume, in useBefore);
        if (volume.IsDone)
        {
            Finish(volume);
            return;
        }

        if (volume.NextEventS != nextBeforeS)
        {
            _events.Add(volume);
        }

        if (volume.NeedsNoTurn)
        {
            EndTurn(volume);
        }

        _permits.Review(volume, _nowS);
        var isRefused = volume.IsRefused;
        if (isRefused)
        {
            _refused.Enqueue(volume, (shareBytesPerS, volume.Number));
        }

        if (volume == _askingAgain && (isRefused || volume.Use.Activity != Activity.Waiting))
        {
            _askingAgain = null;
        }
    }

    private void EndTurn(VolumeTrial volume)
    {
        _inTurn -= volume.HasTurn ? 1 : 0;
        volume.HasTurn = false;
    }

    private void Finish(VolumeTrial volume)
    {
        var useBefore = volume.Use;
        SpareTrials.Push(volume.Finish(_nowS, _scenario.BackS));
        _link.Update(volume, in useBefore);
        EndTurn(volume);
        _permits.TakeBack(volume);
        _askingAgain = volume == _askingAgain ? null : _askingAgain;
    }

    /// <summary>Whether a volume would need no copy, if it started at a given time and had the link to itself.</summary>
    private bool WouldCatchUp(VolumeTrial volume, double turnS)
    {
        VolumeScenario.Simulate(_version, _limits.ParametersOf(volume.Drawn), volume.Drawn.TimelineWith(turnS), ref _forecast);
        return _forecast.Outcome is { Rebuilds: 0, Ended: Ending.Completed };
    }

    private NodeOutcome Summarise()
    {
        var (lastWholeS, degradedS, blockedS) = (_scenario.BackS, 0.0, 0.0);
        var (copied, copiedForWaiting) = (0, 0);
        foreach (var volume in Volumes)
        {
            lastWholeS = Math.Max(lastWholeS, volume.WholeS);
            degradedS += Math.Min(volume.WholeS, volume.HorizonS) - _scenario.DownS;
            var outcome = double.IsFinite(volume.TurnS) ? volume.Record.Outcome : default;
            blockedS += outcome.BlockedS;
            if (outcome.Rebuilds > 0)
            {
                copied++;
                copiedForWaiting += WouldCatchUp(volume, _scenario.BackS) ? 1 : 0;
            }
        }

        var (awayS, count) = (_scenario.BackS - _scenario.DownS, Math.Max(1, Volumes.Length));
        var (wholeS, writesShare) = (lastWholeS - _scenario.BackS, _scenario.WritesBytesPerS / _link.BandwidthBytesPerS);
        return new(awayS, wholeS, degradedS / count, copied, copiedForWaiting, blockedS / count, _idleS, writesShare);
    }
}
