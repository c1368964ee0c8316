namespace WalSweep.Tests.Engine.Sequences;

/// <summary>
/// The search without any shortcut: every sequence is simulated from the start, and an observer finds the times of the next step. Tests
/// compare the search with it, and the benchmarks time both.
/// </summary>
internal sealed class PlainEnumeration(SequenceSpace space)
{
    private readonly Fault[] _timeline = new Fault[SequenceSpace.MostSteps + OpenFaults.MostSteps];
    private TrialState _state;
    private SequenceCounts _counts;

    public SequenceCounts Counts => _counts;

    /// <summary>For each promise, the first sequence that broke it. Then the same again, of those that lose no disk.</summary>
    public Fault[]?[] Examples { get; } = new Fault[]?[2 * Promises.Count];

    public Fault[]? Undecided { get; private set; }

    /// <summary>Tries every sequence of exactly this length.</summary>
    public PlainEnumeration Run(int length)
    {
        Extend(0, length);
        return this;
    }

    private void Extend(int done, int length)
    {
        var open = OpenFaults.After(_timeline.AsSpan(0, done));
        Span<Fault> steps = stackalloc Fault[OpenFaults.MostSteps];
        foreach (var atS in done == 0 ? [space.StartS] : TimesAfter(done))
        {
            foreach (var step in open.Steps(space, atS, space.SparesReplicas ? PrimaryBefore(atS, done) : 0, steps))
            {
                _timeline[done] = step;
                if (done + 1 < length)
                {
                    Extend(done + 1, length);
                }
                else
                {
                    Judge(length, open.After(in step).Repairs(space.AfterWaitS(atS), _timeline.AsSpan(length)));
                }
            }
        }
    }

    private int PrimaryBefore(double atS, int done)
    {
        if (done == 0)
        {
            return 0;
        }

        var watcher = new Watcher(space, done, []);
        Simulation.Run(space.Version, new Scenario(in space.Parameters, _timeline.AsSpan(0, done)), ref _state, ref watcher);
        return watcher.Seen.LastOrDefault(sight => sight.AtS < atS, watcher.Seen[0]).Primary;
    }

    private void Judge(int length, int repairs)
    {
        Simulation.Run(space.Version, new Scenario(in space.Parameters, _timeline.AsSpan(0, length + repairs)), ref _state);
        var broken = Promises.BrokenIn(in _state);
        _counts.Add(broken);
        Undecided ??= Promises.IsUndecided(broken) ? _timeline[..length] : null;
        for (var promise = 0; promise < Promises.Count; promise++)
        {
            if ((broken >> promise & 1) != 0)
            {
                Examples[promise] ??= _timeline[..length];
                Examples[Promises.Count + promise] ??=
                    _timeline.Take(length).Any(step => step.Kind == FaultKind.DiskLoss) ? null : _timeline[..length];
            }
        }
    }

    private List<double> TimesAfter(int done)
    {
        var watcher = new Watcher(space, done, []);
        Simulation.Run(space.Version, new Scenario(in space.Parameters, _timeline.AsSpan(0, done)), ref _state, ref watcher);
        if (watcher.Seen is not [var first, ..])
        {
            return [];
        }

        // Events that are due together count as one. They show nothing if the budget ends among them.
        var instants = watcher.Seen.Skip(1).GroupBy(one => one.AtS).Select(together => together.Last()).ToList();
        var endsEarly = _state.Outcome.Ended == Ending.EventBudget;
        if (endsEarly && instants.Count > 0 && instants[^1].AtS == _state.NextEventS)
        {
            instants.RemoveAt(instants.Count - 1);
        }

        List<double> times = [first.AtS];
        var (since, last, phases, changes) = (first, first, new HashSet<long>(), 0);
        bool GoesOn() => changes < StepTimes.MostChanges && !last.IsQuiet && !(last.OnlySyncs && last.AtS > since.AtS + space.WaitS);
        foreach (var now in instants.TakeWhile(_ => GoesOn()))
        {
            if (now.Phase != since.Phase)
            {
                var isNew = now.AtS - since.AtS >= StepTimes.ShortestStretchS && phases.Add(since.Phase);
                times.AddRange(isNew ? [StepTimes.MiddleS(since.AtS, now.AtS)] : []);
                times.AddRange(now.Primary != since.Primary && now.AtS > times[^1] ? [now.AtS] : []);
                (since, changes) = (now, changes + 1);
            }

            last = now;
        }

        times.Add(space.AfterWaitS(since.AtS));
        var isGoneLater = !(endsEarly && GoesOn()) && last.WalIsGoneS > times[^1] && last.WalIsGoneS < space.Parameters.HorizonS;
        return isGoneLater ? [.. times, space.AfterWaitS(last.WalIsGoneS)] : times;
    }

    private readonly record struct Sight(double AtS, long Phase, int Primary, bool IsQuiet, bool OnlySyncs, double WalIsGoneS);

    /// <summary>Notes the state after the last fault, and after each later event.</summary>
    private readonly record struct Watcher(SequenceSpace Space, int Faults, List<Sight> Seen) : ITrialObserver
    {
        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            if (state.NextFault == Faults)
            {
                var isQuiet = StepTimes.IsQuiet(Space, in state, lastChangeS: state.NowS);
                var onlySyncs = StepTimes.IsQuiet(Space, in state, lastChangeS: double.NegativeInfinity);
                var goneS = StepTimes.WalIsGoneS(in state);
                Seen.Add(new(state.NowS, StepTimes.PhaseOf(in state), state.PrimaryNode, isQuiet, onlySyncs, goneS));
            }
        }
    }
}
