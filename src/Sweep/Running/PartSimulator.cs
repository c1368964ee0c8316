using System.Numerics;
using System.Runtime.CompilerServices;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Parquet;
using WalSweep.Sweep.Results;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Running;

/// <summary>
/// Draws a part's scenarios, simulates each under every version and writes the rows. It owns all its buffers, so threads share nothing
/// and rows allocate nothing.
/// </summary>
internal sealed class PartSimulator
{
    /// <summary>
    /// About 30 ms of events. A batch with this many counts as slow and halves the next, so it must exceed a typical batch. Trials are
    /// never interrupted, so <see cref="RecoveryParameters.EventBudget"/> bounds the time to stop.
    /// </summary>
    internal const int EventsPerStopCheck = 1 << 20;

    /// <summary>Row groups end at multiples of this. It affects the file's bytes, so it is part of the format.</summary>
    private const int _scenariosPerStep = 256;

    /// <summary>Cancellation is checked at least this often.</summary>
    private const int _mostScenariosPerBatch = 16 * _scenariosPerStep;

    /// <summary>Also part of the format.</summary>
    private const int _mostScenariosPerRowGroup = 1 << 15;

    /// <summary>Scenarios counted and stored together, so that their outcomes stay in the fast caches.</summary>
    private const int _scenariosPerSlice = 64;

    private readonly SweepJob _job;
    private readonly ITally _tally;
    private readonly ScenarioBatch _batch;
    private readonly RowBuffer _rows;
    private readonly ITableWriter _writer;
    private TrialState _state;
    private InvariantObserver _invariants;

    // The current trial, for error messages.
    private long _scenario;
    private int _protocolIndex;

    private long _batchLength;
    private long _trialsDone;
    private long _events;
    private long _nextStopCheck;
    private long _rowsStored;

    public PartSimulator(SweepJob job)
    {
        _job = job;
        _tally = job.Options.CreateTally();
        _batch = new ScenarioBatch(job.Source, job.Protocols.Length, _mostScenariosPerBatch);
        _rows = new RowBuffer(job.Schema, Math.Min(_mostScenariosPerRowGroup, RowGroupBuffer.MaxRowCapacity / job.Protocols.Length),
            job.Options.Poison);
        _writer = ITableWriter.For(job.Schema.Table);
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

    /// <summary>Events simulated in the latest part.</summary>
    public long Events => _events;

    /// <summary>Simulates a part and writes its file.</summary>
    /// <returns>False if cancelled, which leaves the file incomplete.</returns>
    /// <exception cref="IOException">The file could not be written.</exception>
    /// <exception cref="TrialFailedException">The simulator failed.</exception>
    public bool TryWrite(Part part, Stream output, CancellationToken cancel, out PartContent content)
    {
        content = default;
        _tally.Clear();
        _rows.Clear(); // A part that was dropped may have left rows.
        _rowsStored = 0;
        (_events, _nextStopCheck, _batchLength) = (0, EventsPerStopCheck, 1);
        _writer.Begin(output, _job.Metadata);
        for (long from = part.FirstScenario, to; from < part.EndScenario; from = to)
        {
            if (StepsWithRoom == 0)
            {
                WriteRows();
            }

            int length = Math.Min(StepsWithRoom * _scenariosPerStep, _mostScenariosPerBatch);
            to = Math.Min(from + length, part.EndScenario);

            // Always simulate a few scenarios, so that even the shortest measurement has a result.
            if ((from > part.FirstScenario && cancel.IsCancellationRequested) || !TrySimulate(from, to, cancel))
            {
                return false;
            }
        }

        WriteRows();
        content = new PartContent(_rowsStored, _writer.End(), _tally.Save());
        return true;
    }

    /// <summary>How many more steps fit into the row group, even if all their scenarios have rows.</summary>
    private int StepsWithRoom => (_rows.ScenarioCapacity - _rows.ScenarioCount) / _scenariosPerStep;

    private void WriteRows()
    {
        var rows = _rows.Rows;
        _rowsStored += rows.RowCount;
        _writer.WriteRowGroup(rows);
        _rows.Clear();
    }

    /// <summary>
    /// Batches grow while trials are fast. With slow trials, a long batch would spend minutes on the first version and distort the
    /// progress.
    /// </summary>
    private bool TrySimulate(long from, long to, CancellationToken cancel)
    {
        for (; from < to; from += _batch.Count)
        {
            long eventsBefore = _events;
            if (!TrySimulateBatch(from, Math.Min(from + _batchLength, to), cancel))
            {
                return false;
            }

            bool wasSlow = _events - eventsBefore >= EventsPerStopCheck;
            if (wasSlow && cancel.IsCancellationRequested)
            {
                return false;
            }

            _batchLength = Math.Clamp(wasSlow ? _batchLength / 2 : _batchLength * 2, 1, BestBatchLength(_batch.GroupCount));
        }

        return true;
    }

    /// <summary>Short batches fit the caches, but the CPU needs about a dozen scenarios per group to predict their branches.</summary>
    private static int BestBatchLength(int groupCount) =>
        Math.Clamp((int)BitOperations.RoundUpToPowerOf2((uint)(12 * groupCount)), 2 * _scenariosPerStep, _mostScenariosPerBatch);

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

            try
            {
                CountAndStore(from);
                return true;
            }
            catch (ArgumentException refusal) when (_tally is IBulkTally)
            {
                // Whole columns are handled at once, so the trial itself is not known.
                throw new ModelViolationException(
                    $"a trial of this scenario or of one near it, under any version, has an impossible outcome: {refusal.Message}");
            }
        }
#pragma warning disable CA1031 // Any failure of the simulator is a bug. It is passed on with what it takes to replay the trial.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            throw new TrialFailedException(_job.Options.Origin, _job.Config.Seed, _scenario, _job.Protocols[_protocolIndex].Name,
                failure);
        }
    }

    /// <summary>Simulates the batch under one version.</summary>
    private bool TryRunTrials(ProtocolVersion version, long from, ReadOnlySpan<DrawnScenario> order, CancellationToken cancel)
    {
        bool isBuiltIn = ProtocolVersion.All.Contains(version);
        for (int turn = 0; turn < order.Length; turn++)
        {
            ref readonly var drawn = ref order[turn];
            _scenario = from + drawn.Place;
            RunTrial(version, in drawn);

            // Prefetching here gives the trial's last stores time to finish before they are copied.
            _batch.PrefetchTrial(in order[Math.Min(turn + 2, order.Length - 1)], _protocolIndex);
            Blocks.Copy(in _state.Result, ref _batch.OutcomeAt(drawn.Place, _protocolIndex));
            if (!isBuiltIn && _scenario % _scenariosPerStep == 0)
            {
                RequireRepeatable(version, in drawn);
            }

            Volatile.Write(ref _trialsDone, _trialsDone + 1);
            _events += _state.Result.Events;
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
    private void RequireRepeatable(ProtocolVersion version, in DrawnScenario drawn)
    {
        RunTrial(version, in drawn);
        if (!_state.Result.Equals(_batch.OutcomeAt(drawn.Place, _protocolIndex)))
        {
            throw new ModelViolationException("the same scenario had another outcome the second time; "
                + "a protocol must decide by what it is asked, not by chance, time or static fields");
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void RunTrial(ProtocolVersion version, in DrawnScenario drawn)
    {
        var scenario = _batch.ScenarioOf(in drawn);
        if (_job.Options.Check)
        {
            _invariants.Reset();
            Simulation.Run(version, in scenario, ref _state, ref _invariants);
        }
        else
        {
            version.Run(in scenario, drawn.Scope, ref _state);
        }
    }

    /// <summary>Counts every scenario in the batch, and stores rows for every k-th.</summary>
    private void CountAndStore(long from)
    {
        long every = _job.RowsEvery;
        for (int place = 0; place < _batch.Count; place += _scenariosPerSlice)
        {
            (_scenario, _protocolIndex) = (from + place, 0);
            var slice = _batch.Slice(place, Math.Min(_scenariosPerSlice, _batch.Count - place));
            slice.PrefetchNext();
            if (every == 1)
            {
                _rows.AddScenarios(_scenario, in slice);
            }

            Count(in slice);
        }

        for (_scenario = (from + every - 1) / every * every; every > 1 && _scenario < from + _batch.Count; _scenario += every)
        {
            _rows.AddScenarios(_scenario, _batch.Slice((int)(_scenario - from), 1));
        }
    }

    private void Count(in SimulatedScenarios scenarios)
    {
        if (_tally is IBulkTally bulk)
        {
            bulk.Add(in scenarios);
            return;
        }

        for (int index = 0, row = 0; index < scenarios.Count; index++, _scenario++)
        {
            for (int protocol = 0; protocol < _job.Protocols.Length; protocol++)
            {
                _protocolIndex = protocol;
                _tally.Add(protocol, scenarios.VariedOf(index), in scenarios.Weather[index], in scenarios.Outcomes[row++]);
            }
        }
    }
}

/// <summary>A simulated part's row count, file size, and tally of all its scenarios.</summary>
internal readonly record struct PartContent(long Rows, long Bytes, byte[] Tally);

/// <summary>State shared by a run's workers. Estimates override the sweep's <paramref name="rowsEvery"/>.</summary>
internal sealed class SweepJob(SweepConfig config, RunOptions options, long rowsEvery)
{
    public SweepConfig Config { get; } = config;

    public RunOptions Options { get; } = options;

    public long RowsEvery { get; } = rowsEvery;

    public ScenarioSource Source { get; } = config.CreateSource();

    /// <summary>The versions, in the order of the rows.</summary>
    public ProtocolVersion[] Protocols { get; } = [.. config.Protocols];

    public RowSchema Schema { get; } = SweepColumns.SchemaOf(config);

    public IReadOnlyList<KeyValuePair<string, string>> Metadata { get; } = SweepColumns.MetadataOf(config);
}

/// <summary>The simulator failed, which is always a bug. Identifies the trial for replay.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TrialFailedException : Exception
{
    /// <summary>Names the trial.</summary>
    public TrialFailedException(string origin, ulong seed, long scenario, string protocol, Exception cause)
        : base(string.Create(CultureInfo.InvariantCulture,
            $"the simulator failed on scenario {scenario} under {protocol} (seed {seed}): {cause.Message}"), cause) =>
        (Origin, Scenario, Protocol) = (origin, scenario, protocol);

    /// <summary>The results folder or config from which the trial can be replayed.</summary>
    public string Origin { get; }

    /// <summary>Number of the scenario.</summary>
    public long Scenario { get; }

    /// <summary>Name of the protocol.</summary>
    public string Protocol { get; }
}
