using MathNet.Numerics.Random;
#pragma warning disable IDE0005 // The benchmarks compile this file too, and lack these as global usings.
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;
#pragma warning restore IDE0005

namespace WalSweep.Tests.Questions.Chains;

/// <summary>What happened in one year of one volume.</summary>
internal record struct PlainYear(double Losses, double OperatorCalls, double Rebuilds, double WithoutWritesS);

/// <summary>
/// Years of one class's volumes, each as one long timeline in which incidents come by chance. It shares no code with the chains. An
/// incident must be only an outage of one node, and the nodes have no limits.
/// </summary>
internal sealed class PlainYears(FleetSpec fleet, VolumeClass volumes, ProtocolVersion version, int seed)
{
    /// <summary>A trial has room for 64 terms, so a whole volume with more than this goes on in a new one.</summary>
    private const int _mostTerms = 24;

    private const int _drawnScenarios = 1 << 30;

    private readonly Random _random = new Xoshiro256StarStar(seed, threadSafe: false);
    private readonly PausingTrial _trial = new(), _judged = new();

    private readonly ScenarioBuffer[] _weather =
    [
        .. from incident in fleet.Incidents
           let config = FleetSpec.OnReplica(volumes.Config, incident, [])
           select new ScenarioBuffer(config.CreateSource(config.Protocols.First(version.Equals))),
    ];

    /// <summary>The faults that end the present outages.</summary>
    private readonly List<Fault> _ends = [];

    private readonly Queue<int> _waitingToRoll = [];
    private ScenarioParameters _parameters;
    private PlainYear _year;

    /// <summary>The time of the year at which the trial began. All other times are the trial's.</summary>
    private double _startS;

    private double _lastFaultS;
    private bool _isWhole;

    private ref TrialState State => ref _trial.State;

    public PlainYear Simulate()
    {
        var drawn = _weather[0].Draw(_random.Next(_drawnScenarios)).Parameters;
        _parameters = drawn with { HorizonS = 2 * Units.Year, EventBudget = 10_000_000 };
        (_year, _startS) = (default, 0);
        Restart(afterS: 0);
        var perYear = fleet.Incidents.Sum(incident => incident.PerYear);
        double Gap() => -Math.Log(1 - _random.NextDouble()) * Units.Year / (perYear * (_parameters.Replicas + 1));
        for (var atS = Gap(); atS < Units.Year; atS += Gap())
        {
            RunThrough(atS);
            var (kind, left) = (0, _random.NextDouble() * perYear);
            while (kind < fleet.Incidents.Count - 1 && (left -= fleet.Incidents[kind].PerYear) > 0)
            {
                kind++;
            }

            if (fleet.Incidents[kind].IsRolling && !_isWhole)
            {
                _waitingToRoll.Enqueue(kind);
            }
            else
            {
                Hit(kind, atS - _startS);
            }
        }

        RunThrough(double.MaxValue);
        Count();
        return _year;
    }

    private void Hit(int kind, double nowS)
    {
        var node = _random.Next(_parameters.Replicas + 1);
        var drawn = _weather[kind].Draw(_random.Next(_drawnScenarios)).Faults;
        var down = drawn[0] with { TimeS = nowS, Node = node };
        var up = drawn[1] with { TimeS = nowS + drawn[1].TimeS - drawn[0].TimeS, Node = node };
        var earlier = _ends.FindIndex(end => end.Node == node && (end.Kind == FaultKind.LinkUp) == (up.Kind == FaultKind.LinkUp));
        if (earlier < 0)
        {
            _trial.Continue([down], nowS);
            _ends.Add(up);
        }
        else
        {
            _trial.Continue(down.Kind == FaultKind.DiskLoss ? [down with { Kind = FaultKind.RestartSameAddress }, down] : [], nowS);
            _ends[earlier] = up.TimeS > _ends[earlier].TimeS ? up : _ends[earlier];
        }

        _ends.Sort((one, other) => one.TimeS.CompareTo(other.TimeS));
        (_isWhole, _lastFaultS) = (false, _ends[^1].TimeS);
    }

    /// <summary>Up to a time of the year.</summary>
    private void RunThrough(double atS)
    {
        while (!_isWhole)
        {
            var (untilS, repairS) = (atS - _startS, _lastFaultS + Units.Day);
            if (_ends is [var end, ..] && end.TimeS <= untilS)
            {
                _ends.RemoveAt(0);
                _trial.Continue([end], end.TimeS);
                continue;
            }

            _trial.Continue([], Math.Min(untilS, repairS));
            var isOver = _ends.Count == 0 && (State.AwaitsFault || repairS <= untilS);
            var needsOperator = _ends.Count == 0 && !State.IsServing && double.IsInfinity(State.NextOfNodesS);
            if (!isOver && !needsOperator)
            {
                return;
            }

            Settle(needsOperator ? Math.Max(_lastFaultS, State.NowS) : State.AwaitsFault ? State.NowS : repairS, repairS);
        }
    }

    /// <summary>The volume is whole by itself, or it is repaired.</summary>
    private void Settle(double nowS, double repairS)
    {
        _isWhole = true;
        _judged.State = State;
        _judged.State.Parameters.HorizonS = repairS;
        PausingTrial.Continue(version.Base, [], double.PositiveInfinity, ref _judged.State);
        if (_judged.State.Outcome is { Ended: not Ending.Completed } or { LostEntries: > 0 } || State.TermCount > _mostTerms)
        {
            State.Parameters.HorizonS = repairS;
            Count();
            Restart(nowS);
            nowS = 0;
        }

        if (_waitingToRoll.TryDequeue(out var kind))
        {
            Hit(kind, nowS);
        }
    }

    private void Count()
    {
        _trial.Continue([], double.PositiveInfinity);
        var outcome = State.Outcome;
        _year.Losses += outcome.LostEntries > 0 ? 1 : 0;
        _year.OperatorCalls += outcome.Ended == Ending.Unavailable ? 1 : 0;
        _year.Rebuilds += outcome.Rebuilds;
        _year.WithoutWritesS += outcome.WithoutWritesS;
    }

    private void Restart(double afterS)
    {
        (_startS, _isWhole) = (_startS + afterS, true);
        _trial.Start(version.Base, in _parameters);
    }
}
