namespace WalSweep.Engine;

/// <summary>
/// Tries every sequence of one length that has a given prefix, depth first. It continues each trial from a copy of the state that its
/// prefix left, and skips states that it has seen. It serves one thread, and allocates only for a sequence that it reports.
/// </summary>
/// <remarks>
/// Both shortcuts are exact: SequenceSearchTests compares every count with plain enumeration. Replicas are not interchangeable, because
/// ties go to the lowest node number, so swapping two can change whether a promise holds.
/// </remarks>
internal sealed class SequenceSearch(SeenStates seenBeforeStep, CancellationToken stop)
{
    /// <summary>Copying, hashing and judging a trial take about as long as this many events.</summary>
    private const int _workOfSequence = 25;

    private readonly SeenEndings _seenEndings = new();

    /// <summary>The trial after each number of steps.</summary>
    private readonly TrialState[] _trials = new TrialState[SequenceSpace.MostSteps + 1];
    private readonly double[] _times = new double[SequenceSpace.MostSteps * StepTimes.Most];
    private readonly Fault[] _steps = new Fault[SequenceSpace.MostSteps * OpenFaults.MostSteps];
    private readonly Fault[] _timeline = new Fault[SequenceSpace.MostSteps + OpenFaults.MostSteps];
    private SequenceJob _job = null!;

    /// <summary>The wanted examples that are not found yet, and the steps of the trial that is being simulated.</summary>
    private int _missing, _length;

    /// <summary>The steps that can follow a sequence, in the order in which they are tried.</summary>
    public List<Fault> StepsAfter(SequenceSpace space, ReadOnlySpan<Fault> sequence)
    {
        var steps = new List<Fault>();
        Replay(space, sequence);
        foreach (var atS in TimesAfter(space, sequence.Length))
        {
            PausingTrial.Continue(space.Version, [], atS, ref _trials[sequence.Length]);
            steps.AddRange(OpenFaults.After(sequence).Steps(space, atS, _trials[sequence.Length].PrimaryNode, _steps));
        }

        return steps;
    }

    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public void Run(SequenceJob job)
    {
        (_job, _missing) = (job, job.Wanted);
        job.Prefix.CopyTo(_timeline, 0);
        Replay(job.Space, job.Prefix);
        try
        {
            Extend(job.Prefix.Length, OpenFaults.After(job.Prefix), ref job.Counts);
        }
        catch (ModelViolationException violation)
        {
            throw job.Space.After(_timeline.AsSpan(0, _length), violation);
        }
    }

    private void Replay(SequenceSpace space, ReadOnlySpan<Fault> sequence)
    {
        ref var trial = ref _trials[sequence.Length];
        space.Version.StartSearched(in space.Parameters, ref trial);
        PausingTrial.Continue(space.Version, sequence, sequence.IsEmpty ? 0 : sequence[^1].TimeS, ref trial);
    }

    private Span<double> TimesAfter(SequenceSpace space, int length)
    {
        var times = _times.AsSpan(length * StepTimes.Most, StepTimes.Most);
        _trials[length + 1].CopyFrom(in _trials[length]);
        if (length == 0)
        {
            times[0] = space.StartS;
            return times[..1];
        }

        return _trials[length].IsPaused ? StepTimes.Find(space, ref _trials[length + 1], times) : [];
    }

    /// <summary>Counts the sequences that go on from the first steps of the timeline.</summary>
    /// <returns>The most events that any of their trials had. So do the methods below.</returns>
    private int Extend(int length, OpenFaults open, ref SequenceCounts counts)
    {
        stop.ThrowIfCancellationRequested();
        _length = length;
        var times = TimesAfter(_job.Space, length);
        var mostEvents = _trials[length + 1].Outcome.Events;
        _job.Work += mostEvents - _trials[length].Outcome.Events;
        foreach (var atS in times)
        {
            Continue([], atS, ref _trials[length]);
            mostEvents = Math.Max(mostEvents, ExtendAt(atS, length, open, ref counts));
        }

        return mostEvents;
    }

    private int ExtendAt(double atS, int length, OpenFaults open, ref SequenceCounts counts)
    {
        ref var trial = ref _trials[length];
        var state = StateOf(in trial, atS, _job.Length - length, open.LostDisks);
        if (TryRecall(state, in trial, out var found, out var mostEvents) && !HasWantedExample(in found, open))
        {
            counts.Add(in found);
            return mostEvents;
        }

        (found, mostEvents) = (default, trial.Outcome.Events);
        var repairS = _job.Space.AfterWaitS(atS);
        foreach (ref readonly var step in open.Steps(_job.Space, atS, trial.PrimaryNode, _steps.AsSpan(length * OpenFaults.MostSteps)))
        {
            (_timeline[length], _length) = (step, length + 1);
            _trials[length + 1].CopyFrom(in trial);
            if (length + 1 == _job.Length)
            {
                mostEvents = Math.Max(mostEvents, Finish(open.After(in step), repairS, ref found));
            }
            else
            {
                Continue(_timeline.AsSpan(length, 1), atS, ref _trials[length + 1]);
                mostEvents = Math.Max(mostEvents, Extend(length + 1, open.After(in step), ref found));
            }
        }

        Remember(state, in found, trial.Outcome.Events, mostEvents);
        counts.Add(in found);
        return mostEvents;
    }

    /// <summary>Applies the last step, repairs everything, and judges how the trial ends.</summary>
    private int Finish(OpenFaults open, double repairS, ref SequenceCounts counts)
    {
        var length = _job.Length;
        ref var trial = ref _trials[length];
        _job.Work += _workOfSequence;
        var faults = _timeline.AsSpan(length - 1, 1 + open.Repairs(repairS, _timeline.AsSpan(length)));

        // A pause beyond the horizon would look like a fault that is still due.
        Continue(faults, repairS <= _job.Space.Parameters.HorizonS ? repairS : double.PositiveInfinity, ref trial);
        var (broken, events) = EndingOf(ref trial, repairS);
        if ((ExamplesIn(broken & Promises.All, open) & _missing) is not 0 and var examples)
        {
            _job.Report(examples, _timeline.AsSpan(0, length));
            _missing &= ~examples;
        }

        if (Promises.IsUndecided(broken))
        {
            _job.Undecided ??= _timeline[..length];
        }

        counts.Add(broken);
        return events;
    }

    /// <summary>Recalls how a trial ends that is paused before its repairs, or else runs it to its end.</summary>
    private (int Broken, int Events) EndingOf(ref TrialState trial, double repairS)
    {
        var state = StateOf(in trial, repairS, stepsLeft: 0, lostDisks: 0);
        var eventsBefore = trial.Outcome.Events;
        ref var seen = ref _seenEndings.PlaceOf(state);
        if (seen.Holds(state) && IsWithinBudget(eventsBefore + seen.Events))
        {
            return (seen.Broken, eventsBefore + seen.Events);
        }

        Continue([], double.PositiveInfinity, ref trial);
        var (broken, events) = (Promises.BrokenIn(in trial), trial.Outcome.Events);
        if (IsWithinBudget(events))
        {
            seen = new(state, broken, events - eventsBefore);
        }

        return (broken, events);
    }

    private static int ExamplesIn(int broken, OpenFaults open) =>
        open.LostDisks == 0 ? broken | SequenceJob.WithoutLostDisk(broken) : broken;

    private bool HasWantedExample(in SequenceCounts found, OpenFaults open) =>
        (ExamplesIn(found.BrokenPromises, open) & _missing) != 0 || (found.Undecided > 0 && _job.Undecided is null);

    private void Continue(ReadOnlySpan<Fault> faults, double pauseS, ref TrialState trial)
    {
        var eventsBefore = trial.Outcome.Events;
        PausingTrial.Continue(_job.Space.Version, faults, pauseS, ref trial);
        _job.Work += trial.Outcome.Events - eventsBefore;
    }

    /// <summary>The default for a trial that is over.</summary>
    private StateHash StateOf(in TrialState trial, double atS, int stepsLeft, int lostDisks)
    {
        if (!trial.IsPaused)
        {
            return default;
        }

        var print = new Fingerprint();
        print.Add((2 * _job.SpaceNumber) + (_job.Space.SparesReplicas ? 1 : 0), (stepsLeft * 256) + lostDisks);
        print.Add(trial.HashOfFuture(atS));
        return print.Value;
    }

    /// <summary>The same state can be reached with more events behind it. What was found then holds only within the budget.</summary>
    private bool IsWithinBudget(int events) => events < _job.Space.Parameters.EventBudget;

    private bool TryRecall(StateHash state, in TrialState trial, out SequenceCounts found, out int mostEvents)
    {
        var isSeen = seenBeforeStep.TryFind(state, out found, out var furtherEvents);
        mostEvents = trial.Outcome.Events + furtherEvents;
        return isSeen && !state.IsNone && IsWithinBudget(mostEvents);
    }

    private void Remember(StateHash state, in SequenceCounts found, int eventsBefore, int mostEvents)
    {
        if (!state.IsNone && IsWithinBudget(mostEvents))
        {
            seenBeforeStep.Remember(state, in found, mostEvents - eventsBefore);
        }
    }
}

/// <summary>One piece of a search, and its result.</summary>
/// <param name="Space">Where the sequences come from.</param>
/// <param name="SpaceNumber">Tells the states of this space from those of others.</param>
/// <param name="Prefix">The steps that all sequences of this piece begin with; fewer than <paramref name="Length"/>.</param>
/// <param name="Length">The steps of each sequence.</param>
/// <param name="Wanted">The promises for which an example is wanted. See also <see cref="WithoutLostDisk"/>.</param>
internal sealed record SequenceJob(SequenceSpace Space, int SpaceNumber, Fault[] Prefix, int Length, int Wanted)
{
    public SequenceCounts Counts;

    /// <summary>What the piece cost, in events. Unlike the rest of the result, it depends on what other pieces have seen.</summary>
    public long Work;

    /// <summary>For each wanted promise, the first sequence that breaks it. Then the same again, of those that lose no disk.</summary>
    public Fault[]?[] Examples { get; } = new Fault[]?[2 * Promises.Count];

    /// <summary>The first sequence whose trial was cut short.</summary>
    public Fault[]? Undecided { get; set; }

    /// <summary>The bits that ask for examples of some promises in which no disk is lost.</summary>
    public static int WithoutLostDisk(int promises) => promises << Promises.Count;

    public void Report(int wanted, ReadOnlySpan<Fault> sequence)
    {
        for (var bit = 0; bit < Examples.Length; bit++)
        {
            Examples[bit] = (wanted >> bit & 1) != 0 ? sequence.ToArray() : Examples[bit];
        }
    }
}
