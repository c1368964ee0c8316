using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Trials;

/// <summary>Simulates any scenario of a config under one version, which the config need not list. Each thread needs its own.</summary>
internal sealed class VersionTrials(ScenarioSource source, ProtocolVersion version, CancellationToken stop)
{
    /// <summary>
    /// Batches grow from the shortest to the longest, so a caller that stops early wastes few trials. A longer one would be on the heap
    /// for large objects, whose collections slow a search of many small samples by a fifth.
    /// </summary>
    private const int _shortestBatch = 16, _longestBatch = 128;

    private readonly Shortcut _shortcut = Shortcut.Alone(version);
    private readonly FinishedTrial _latest = new();
    private TrialState _state;

    public VersionTrials(SweepConfig config, ProtocolVersion version, CancellationToken stop)
        : this(config.With([version]).CreateSource(version), version, stop)
    {
    }

    /// <summary>The trials of the first scenarios, if a study has already run them. They are not finished again.</summary>
    public TrialRecord[] Kept { get; init; } = [];

    /// <summary>The scenario of the latest <see cref="Run"/>, or one that the caller draws into it.</summary>
    public ScenarioBuffer Drawn { get; } = new(source);

    public ref readonly ScenarioParameters Parameters => ref Drawn.Parameters;

    public bool LosesDisk => TrialRecord.HasDiskLoss(Drawn.Faults);

    /// <summary>The whole state at the end of a trial. It is valid until the next call.</summary>
    public ref readonly TrialState Run(long scenario)
    {
        Drawn.Draw(scenario);
        return ref RunDrawn();
    }

    /// <summary>Simulates <see cref="Drawn"/> as it is now. A caller who has changed it must keep it valid.</summary>
    public ref readonly TrialState RunDrawn()
    {
        var scenario = Drawn.Scenario;
        Simulate(in scenario, Scopes.ForOutcomeOf(in scenario));
        return ref _state;
    }

    /// <summary>Like <see cref="Run"/>, but gives only the results. Each call returns the same object.</summary>
    public FinishedTrial Finish(long scenario)
    {
        if (scenario < Kept.Length)
        {
            return _latest.PointAt(Kept, (int)scenario);
        }

        Drawn.Draw(scenario);
        return FinishDrawn();
    }

    /// <summary>Like <see cref="RunDrawn"/>, but gives only the results. Each call returns the same object.</summary>
    public FinishedTrial FinishDrawn() => _latest.Hold(new(in RunDrawn(), Drawn.Weather, Drawn.Faults));

    /// <summary>
    /// The trials of consecutive scenarios, in order. This is faster than single trials, because similar scenarios run one after the
    /// other, as in a sweep.
    /// </summary>
    public IEnumerable<FinishedTrial> FinishRange(long first, long count)
    {
        for (; first < Kept.Length && count > 0; first++, count--)
        {
            yield return _latest.PointAt(Kept, (int)first);
        }

        var records = new TrialRecord[Math.Min(count, _longestBatch)];

        // The batch only draws and sorts the scenarios, so it needs no room for outcomes.
        var batch = new ScenarioBatch(source, protocolCount: 0, records.Length);
        var trial = new FinishedTrial();
        for (var done = 0L; done < count;)
        {
            var length = (int)Math.Min(count - done, Math.Clamp(done, _shortestBatch, _longestBatch));
            FillBatch(batch, first + done, records.AsSpan(0, length));
            for (var place = 0; place < length; place++)
            {
                yield return trial.PointAt(records, place);
            }

            done += length;
        }
    }

    private void FillBatch(ScenarioBatch batch, long first, Span<TrialRecord> records)
    {
        batch.Clear();
        for (var place = 0; place < records.Length; place++)
        {
            batch.Draw(first + place);
        }

        foreach (ref readonly var drawn in batch.OrderByGroup())
        {
            var scenario = batch.ScenarioOf(in drawn);
            Simulate(in scenario, drawn.Scope);
            records[drawn.Place] = new(in _state, batch.WeatherAt(drawn.Place), scenario.Timeline);
        }
    }

    private void Simulate(in Scenario scenario, Scope scope)
    {
        stop.ThrowIfCancellationRequested();
        _shortcut.RulesIn(scope).Run(in scenario, scope, ref _state);
    }
}
