using System.Numerics;
using System.Runtime.ExceptionServices;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// One thread's work on a part: it draws batches of scenarios, simulates each under every version, stores the rows and counts them. It
/// reuses its buffers, so rows allocate nothing.
/// </summary>
internal sealed class PartSimulator
{
    /// <summary>
    /// About 30 ms of events. A batch with this many counts as slow and halves the next, so it must exceed a typical batch. Trials are
    /// never interrupted, so <see cref="RecoveryParameters.EventBudget"/> bounds the time to stop.
    /// </summary>
    internal const int EventsPerStopCheck = 1 << 20;

    /// <summary>One in this many scenarios is simulated twice under another program's protocol.</summary>
    private const int _scenariosPerRepeat = 256;

    private const int _leastGoodBatch = 512;

    /// <summary>Cancellation is checked at least this often.</summary>
    private const int _mostScenariosPerBatch = 4096;

    private const int _scenariosThatFitTlb = 2048;

    /// <summary>How far ahead to prefetch. With 1, the data arrives too late, and trials take 10 % longer.</summary>
    private const int _trialsAhead = 2;

    private readonly SweepJob _job;
    private readonly ITally _tally;
    private readonly bool _checksInvariants;
    private ScenarioBatch _batch;
    private ScenarioBatch? _spareBatch;
    private PartRows? _rows; // A thread that only helps others needs none.
    private TrialState _state;
    private InvariantObserver _invariants;

    // The current trial, for error messages.
    private long _scenario;
    private int _protocolIndex;

    private long _trialsDone;
    private long _events;
    private long _nextStopCheck;

    public PartSimulator(SweepJob job)
    {
        (_job, _checksInvariants) = (job, job.Options.Check);
        _tally = job.Options.CreateTally();
        _batch = NewBatch();
    }

    /// <summary>Simulates a part again and returns its file's SHA-256.</summary>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static string DigestOf(SweepConfig config, Part part, string origin, CancellationToken stop)
    {
        using var file = new HashingStream();
        file.Begin(Stream.Null);
        var job = new SweepJob(config, new RunOptions { Origin = origin, Threads = 1 }, config.RowsEvery);
        return new PartSimulator(job).TryWrite(part, file, stop, out _)
            ? file.End()
            : throw new OperationCanceledException(stop);
    }

    /// <summary>The total over all parts. Safe to read from other threads.</summary>
    public long ScenariosDone => TrialsDone / _job.Protocols.Length;

    /// <summary>The total over all parts. Safe to read from other threads.</summary>
    public long TrialsDone => Volatile.Read(ref _trialsDone);

    /// <summary>Events that this thread simulated in the latest part.</summary>
    public long Events => _events;

    /// <summary>Simulates a part without helpers.</summary>
    /// <inheritdoc cref="TryWrite(SharedPart, Stream, CancellationToken, out PartContent)"/>
    public bool TryWrite(Part part, Stream output, CancellationToken cancel, out PartContent content) =>
        TryWrite(new SharedPart(part), output, cancel, out content);

    /// <summary>Simulates a part as its owner, and writes its file. No helper touches the file after this call has ended.</summary>
    /// <returns>False if cancelled, which leaves the file incomplete.</returns>
    /// <exception cref="IOException">The file could not be written.</exception>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public bool TryWrite(SharedPart part, Stream output, CancellationToken cancel, out PartContent content)
    {
        content = default;
        _rows ??= new PartRows(_job);
        _rows.Begin(part.Part.FirstScenario, output);
        try
        {
            RestoreRows(part, _rows, cancel);
            part.Open(_rows);
            Work(part, cancel);
            if (part.Start is not null)
            {
                _tally.AddSaved(part.Start.Tally);
            }
        }
        catch
        {
            part.Drop();
            throw;
        }
        finally
        {
            while (part.TakeCounts() is { } counts)
            {
                _tally.AddSaved(counts);
            }
        }

        if (!part.IsWhole())
        {
            return false;
        }

        var (rows, bytes) = _rows.End();
        content = new PartContent(rows, bytes, _tally.Save());
        return true;
    }

    /// <summary>Helps with another thread's part until all its scenarios are claimed. The owner reports any failure.</summary>
    /// <returns>False if the part was dropped. Another thread may then still be reading this one's batch, so it must do no more.</returns>
    public bool TryHelp(SharedPart part, CancellationToken cancel)
    {
        if (!part.TryJoin())
        {
            return true;
        }

        try
        {
            Work(part, cancel);
            return part.Leave(_tally.Save());
        }
#pragma warning disable CA1031 // Nothing is hidden: the owner rethrows it.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            part.Fail(ExceptionDispatchInfo.Capture(failure));
            return false;
        }
    }

    /// <summary>
    /// Does this thread's share, or drops the part if cancelled. Batches grow while trials are fast. With slow trials, a long batch would
    /// spend minutes on the first version and distort the progress.
    /// </summary>
    private void Work(SharedPart part, CancellationToken cancel)
    {
        _tally.Clear();
        (_events, _nextStopCheck) = (0, EventsPerStopCheck);
        var (length, done, wasSlow) = (1, 0L, false);
        while (part.TryClaim(_batch, length, out long from, out long to))
        {
            long eventsBefore = _events;

            // Fast trials ignore a cancellation for the first milliseconds, so that even the shortest measurement has a result.
            if ((cancel.IsCancellationRequested && (wasSlow || done >= _mostScenariosPerBatch)) || !TrySimulateBatch(from, to, cancel))
            {
                part.Drop();
                return;
            }

            // Now and then counting takes as long as a whole batch. Handing in first keeps that from holding up the other threads.
            part.HandIn(_batch);
            Count(from);
            (done, wasSlow) = (done + (to - from), _events - eventsBefore >= EventsPerStopCheck);
            length = Math.Clamp(wasSlow ? length / 2 : length * 2, 1, BestBatchLength(_batch.GroupCount));

            // A thread that is ahead goes on with a second batch, but no third: that bounds the memory.
            if (part.Holds(_batch))
            {
                (_batch, _spareBatch) = (_spareBatch ?? NewBatch(), _batch);
                part.WaitFor(_batch);
            }
        }

        part.WaitFor(_spareBatch ?? _batch);
    }

    /// <summary>Of the scenarios that an earlier run has counted, only those with rows need simulating again.</summary>
    private void RestoreRows(SharedPart part, PartRows rows, CancellationToken cancel)
    {
        for (long scenario = part.Part.FirstScenario; scenario < part.Start?.EndScenario; scenario++)
        {
            if (scenario % _job.RowsEvery != 0)
            {
                rows.Reach(scenario);
            }
            else if (!cancel.IsCancellationRequested && TrySimulateBatch(scenario, scenario + 1, cancel))
            {
                rows.Add(_batch, scenario);
            }
            else
            {
                part.Drop();
                return;
            }
        }
    }

    private ScenarioBatch NewBatch() =>
        new(_job.Source, _job.Protocols.Length, BatchCapacity, VariantDraws.Of(_job.Config, BatchCapacity));

    /// <summary>Batches take most of a thread's memory. Many threads on a short sweep finish in a moment, even with short ones.</summary>
    private int BatchCapacity => _job.Options.Threads > 8 && _job.Config.Count / _job.Options.Threads < PartPlan.ScenariosPerFullPart
        ? _leastGoodBatch
        : _mostScenariosPerBatch;

    /// <summary>Short batches fit the caches, but the CPU needs about a dozen scenarios per group to predict their branches.</summary>
    private int BestBatchLength(int groupCount) =>
        Math.Clamp((int)BitOperations.RoundUpToPowerOf2((uint)(12 * groupCount)), _leastGoodBatch, BatchCapacity);

    private bool TrySimulateBatch(long from, long to, CancellationToken cancel)
    {
        try
        {
            _batch.Clear();
            for ((_scenario, _protocolIndex) = (from, 0); _scenario < to; _scenario++)
            {
                _batch.Draw(_scenario);
            }

            var order = _batch.OrderByGroup();
            for (; _protocolIndex < _job.Protocols.Length; _protocolIndex++)
            {
                if (!TryRunTrials(_job.Protocols[_protocolIndex], from, order, cancel))
                {
                    return false;
                }
            }

            return true;
        }
#pragma warning disable CA1031 // Any failure of the simulator is a bug. It is passed on with what it takes to replay the trial.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            throw _job.FailureOf(_scenario, _protocolIndex, failure);
        }
    }

    /// <summary>Simulates the batch under one version.</summary>
    private bool TryRunTrials(ProtocolVersion version, long from, ReadOnlySpan<DrawnScenario> order, CancellationToken cancel)
    {
        var (isBuiltIn, shortcut) = (version.IsBuiltIn, _job.Shortcuts[_protocolIndex]);
        bool exceedsTlb = order.Length > _scenariosThatFitTlb;
        for (int turn = 0; turn < order.Length; turn++)
        {
            if (exceedsTlb && turn % ScenarioBatch.TrialsPerTlbWarmUp == 0)
            {
                _batch.WarmTlb(order[Math.Min(turn + _trialsAhead, order.Length)..], _protocolIndex);
            }

            ref readonly var drawn = ref order[turn];
            _scenario = from + drawn.Place;
            ref readonly var outcome = ref _state.Result;
            if (_checksInvariants)
            {
                _invariants.Reset();
                Simulation.Run(version.Base, shortcut.ScenarioOf(_batch, in drawn, _protocolIndex), ref _state, ref _invariants);
            }
            else
            {
                outcome = ref shortcut.OutcomeOf(_batch, in drawn, _protocolIndex, ref _state);
            }

            // Prefetching here gives the trial's last stores time to finish before they are copied.
            _batch.PrefetchTrial(in order[Math.Min(turn + _trialsAhead, order.Length - 1)], _protocolIndex, shortcut.Twin);
            _batch.OutcomeAt(drawn.Place, _protocolIndex) = outcome;
            if (!isBuiltIn && _scenario % _scenariosPerRepeat == 0)
            {
                RequireRepeatable(shortcut, in drawn);
            }

            Volatile.Write(ref _trialsDone, _trialsDone + 1);
            _events += outcome.Events;
            if (_events >= _nextStopCheck)
            {
                _nextStopCheck = _events + EventsPerStopCheck;
                if (cancel.IsCancellationRequested)
                {
                    return false;
                }
            }
        }

        return true;
    }

    /// <summary>Another program's protocol might keep state between trials, which would make rows depend on the threads.</summary>
    private void RequireRepeatable(Shortcut shortcut, in DrawnScenario drawn)
    {
        // Such a protocol has no twin to copy from, so this simulates the trial again.
        ref readonly var again = ref shortcut.OutcomeOf(_batch, in drawn, _protocolIndex, ref _state);
        if (!again.Equals(_batch.OutcomeAt(drawn.Place, _protocolIndex)))
        {
            throw new ModelViolationException("the same scenario had another outcome the second time; "
                + "a protocol must decide by what it is asked, not by chance, time or static fields");
        }
    }

    private void Count(long from)
    {
        try
        {
            for (int place = 0; place < _batch.Count; place += ScenarioBatch.SliceLength)
            {
                (_scenario, _protocolIndex) = (from + place, 0);
                var slice = _batch.Slice(place, Math.Min(ScenarioBatch.SliceLength, _batch.Count - place));
                slice.PrefetchNext();
                _tally.Add(in slice);
            }
        }
#pragma warning disable CA1031 // It is passed on with what it takes to replay the trial.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            throw failure is ArgumentException
                ? _job.ImpossibleOutcomeNear(_scenario, failure)
                : _job.FailureOf(_scenario, _protocolIndex, failure);
        }
    }
}

/// <summary>A simulated part's row count, file size, and tally of all its scenarios.</summary>
internal readonly record struct PartContent(long Rows, long Bytes, byte[] Tally);
