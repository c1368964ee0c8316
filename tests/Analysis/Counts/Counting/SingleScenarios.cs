namespace WalSweep.Tests.Analysis.Counting;

/// <summary>Feeds an accumulator one scenario at a time, for tests that do not care about batches.</summary>
internal static class SingleScenarios
{
    [ThreadStatic]
    private static TrialBatch? _batch;

    /// <summary>Adds a scenario.</summary>
    internal static void Add(this SweepAccumulator accumulator, ReadOnlySpan<double> varied, double firstOutageS, Durability mode,
        ReadOnlySpan<Outcome> outcomes) =>
        accumulator.Add(Batch(varied, firstOutageS, mode, outcomes));

    /// <summary>Sets a trial of the next scenario, which <see cref="AddScenario"/> then adds.</summary>
    internal static void SetTrial(this TrialBatch batch, int protocolIndex, in Outcome outcome) =>
        batch.SetTrials(batch.TrialCount + protocolIndex, new(in outcome));

    /// <summary>Returns whether the batch is full.</summary>
    internal static bool AddScenario(this TrialBatch batch, ReadOnlySpan<double> varied, double firstOutageS, Durability mode)
    {
        var scenario = batch.ScenarioCount++;
        (batch.FirstOutageS[scenario], batch.Modes[scenario]) = (firstOutageS, mode);
        for (var index = 0; index < batch.Varied.Length; index++)
        {
            batch.Varied[index][scenario] = varied[index];
        }

        return batch.ScenarioCount == batch.ScenarioCapacity;
    }

    /// <summary>The value of a quantity for one trial.</summary>
    internal static double ValueOf(this MapQuantity quantity, ReadOnlySpan<double> varied, double firstOutageS, Outcome outcome)
    {
        Span<double> value = stackalloc double[1];
        quantity.Of(Batch(varied, firstOutageS, default, [outcome]), value);
        return value[0];
    }

    /// <summary>A batch of one scenario, valid until the next call.</summary>
    internal static TrialBatch Batch(ReadOnlySpan<double> varied, double firstOutageS, Durability mode, ReadOnlySpan<Outcome> outcomes)
    {
        if (_batch?.ProtocolCount != outcomes.Length || _batch.Varied.Length != varied.Length)
        {
            _batch = new TrialBatch(outcomes.Length, varied.Length);
        }

        _batch.Clear();
        for (var protocolIndex = 0; protocolIndex < outcomes.Length; protocolIndex++)
        {
            _batch.SetTrial(protocolIndex, in outcomes[protocolIndex]);
        }

        _batch.AddScenario(varied, firstOutageS, mode);
        return _batch;
    }
}
