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

    public int Count => Weather.Length;

    public ReadOnlySpan<double> VariedOf(int scenario) => _varied.Slice(scenario * _variedCount, _variedCount);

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
