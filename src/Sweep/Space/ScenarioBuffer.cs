namespace WalSweep.Sweep.Space;

/// <summary>Draws one scenario at a time, and holds it until the next. Each thread needs its own.</summary>
internal sealed class ScenarioBuffer(ScenarioSource source)
{
    private readonly Fault[] _timeline = new Fault[ScenarioSource.TimelineCapacity];
    private ParameterValues _values = source.ConstantValues;
    private ScenarioParameters _parameters;
    private WeatherSummary _weather;
    private WeatherExtent _extent;
    private int _faultCount;

    public ref ScenarioParameters Parameters => ref _parameters;

    public ArraySegment<Fault> Faults => new(_timeline, 0, _faultCount);

    public Scenario Scenario => new(in _parameters, Faults);

    public double[] Varied { get; } = new double[source.VariedCount];

    public WeatherSummary Weather => _weather;

    /// <summary>What its "auto" values were computed from.</summary>
    public WeatherExtent Extent => _extent;

    public ScenarioBuffer Draw(long scenario)
    {
        // A caller may have changed the constant parameters of the last scenario.
        _parameters = source.ConstantParameters;
        _faultCount = source.DrawOver(scenario, ref _values, ref _parameters, _timeline, Varied, out _weather, out _extent);
        return this;
    }
}
