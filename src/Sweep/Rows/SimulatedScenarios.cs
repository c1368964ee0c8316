using WalSweep.Sweep.Space;

namespace WalSweep.Sweep.Rows;

/// <summary>One or more consecutive scenarios with their outcomes, ready to count and store.</summary>
internal readonly ref struct SimulatedScenarios(
    ReadOnlySpan<double> varied, ReadOnlySpan<WeatherSummary> weather, ReadOnlySpan<Outcome> outcomes)
{
    private readonly ReadOnlySpan<double> _varied = varied;
    private readonly int _variedCount = varied.Length / weather.Length;

    public ReadOnlySpan<WeatherSummary> Weather { get; } = weather;

    /// <summary>In the order of rows: by scenario, then by version.</summary>
    public ReadOnlySpan<Outcome> Outcomes { get; } = outcomes;

    /// <summary>The values of <see cref="Config.SweepConfig.OwnParameters"/>: by row, then by parameter. Empty without variants.</summary>
    public ReadOnlySpan<double> OwnValues { get; init; }

    public int Count => Weather.Length;

    public int OwnCount => OwnValues.Length / Outcomes.Length;

    public ReadOnlySpan<double> VariedOf(int scenario) => _varied.Slice(scenario * _variedCount, _variedCount);

    /// <summary>Copies one own parameter's values in all rows.</summary>
    public void CopyOwn(int parameter, Span<double> column)
    {
        for (int row = 0, step = OwnCount; row < Outcomes.Length; row++)
        {
            column[row] = OwnValues[(row * step) + parameter];
        }
    }

    /// <summary>Prefetches the scenarios that follow these, and their outcomes.</summary>
    public void PrefetchNext()
    {
        Prefetch.NextBlock(Outcomes);
        Prefetch.NextBlock(Weather);
        Prefetch.NextBlock(_varied);
    }

    /// <summary>Copies the values of one parameter in all scenarios.</summary>
    public void CopyVaried(int parameter, Span<double> column)
    {
        var values = _varied;
        var (at, step) = (parameter, _variedCount);
        Prefetch.NextBlock<double>(column[..Count]);
        foreach (ref var value in column[..Count])
        {
            value = values[at];
            at += step;
        }
    }
}
