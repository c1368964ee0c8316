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

    /// <summary>For each promise, the first sequence that broke it.</summary>
    public Fault[]?[] Examples { get; } = new Fault[]?[Promises.Count];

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
        foreach (var atS in done == 0 ? [SequenceSpace.StartS] : TimesAfter(done))
        {
            foreach (var step in open.Steps(space, atS, steps))
            {
                _timeline[done] = step;
                if (done + 1 < length)
                {
                    Extend(done + 1, length);
                }
                else
                {
                    Judge(length, open.After(in step).Repairs(space.WellAfterS(atS), _timeline.AsSpan(length)));
                }
            }
        }
    }

    private void Judge(int length, int repairs)
    {
        Simulation.Run(space.Version, new Scenario(in space.Parameters, _timeline.AsSpan(0, length + repairs)), ref _state);
        var broken = Promises.BrokenIn(in _state);
        _counts.Add(broken);
        for (var promise = 0; promise < Promises.Count; promise++)
        {
            Examples[promise] ??= (broken >> promise & 1) != 0 ? _timeline[..length] : null;
        }
    }

    private List<double> TimesAfter(int done)
    {
        var watcher = new Watcher(done, []);
        Simulation.Run(space.Version, new Scenario(in space.Parameters, _timeline.AsSpan(0, done)), ref _state, ref watcher);
        if (watcher.Seen is not [var first, ..])
        {
            return [];
        }

        // Events that are due together count as one. They show nothing if the budget ends among them.
        var instants = watcher.Seen.Skip(1).GroupBy(one => one.AtS).Select(together => (First: together.First(), Last: together.Last()))
            .TakeWhile(instant => instant.First.Events - 1 < first.Events + Moments.MostEvents).Select(instant => instant.Last).ToList();
        if (_state.Outcome.Ended == Ending.EventBudget && instants.Count > 0 && instants[^1].AtS == _state.NextEventS)
        {
            instants.RemoveAt(instants.Count - 1);
        }

        List<double> times = [first.AtS];
        var (since, phases) = (first, new HashSet<long>());
        foreach (var now in instants)
        {
            if (now.Phase != since.Phase)
            {
                var isNew = now.AtS - since.AtS >= Moments.ShortestStretchS && phases.Add(since.Phase);
                times.AddRange(isNew ? [Moments.MiddleS(since.AtS, now.AtS)] : []);
                times.AddRange(now.Primary != since.Primary && now.AtS > times[^1] ? [now.AtS] : []);
                since = now;
            }
        }

        return [.. times, space.WellAfterS(since.AtS)];
    }

    private readonly record struct Sight(double AtS, int Events, long Phase, int Primary);

    /// <summary>Notes the state after the last fault, and after each later event.</summary>
    private readonly record struct Watcher(int Faults, List<Sight> Seen) : ITrialObserver
    {
        public void OnEvent(in TrialState state, in ScenarioParameters parameters, EventKind kind, int node, Fault fault)
        {
            if (state.NextFault == Faults)
            {
                Seen.Add(new(state.NowS, state.Result.Events, Moments.PhaseOf(in state), state.PrimaryNode));
            }
        }
    }
}
