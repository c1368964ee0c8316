using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Why;

/// <summary>
/// Draws and simulates a config's scenarios on one thread. One factor at a time can take its random numbers from another scenario.
/// </summary>
internal sealed class ScenarioMixer
{
    private readonly long[] _mix = new long[ParameterSpace.Slots];
    private readonly ScenarioSource _source;
    private readonly Fault[] _timeline = new Fault[ScenarioSource.TimelineCapacity];
    private ScenarioParameters _parameters;
    private TrialState _state;
    private long _scenario;
    private int _faults;

    public ScenarioMixer(SweepConfig config)
    {
        _source = new(config.Specs, config.Durability, config.Seed, _mix);
        Varied = new double[_source.VariedCount];
    }

    // These four describe the scenario that was simulated last.
    public Scenario Scenario => new(in _parameters, _timeline.AsSpan(0, _faults));

    public double[] Varied { get; }

    public WeatherSummary Weather { get; private set; }

    /// <summary>The durability, and a bit for each kind of fault that can stop a primary or destroy data.</summary>
    public (Durability, int FaultKinds) Circumstances => (_parameters.Durability, _timeline.Take(_faults)
        .Where(fault => fault.Kind is FaultKind.DiskLoss or FaultKind.ControlPlaneDown or FaultKind.PayloadLoss
            || (fault.Node == 0 && fault.Kind is FaultKind.Crash or FaultKind.IsolationStart or FaultKind.LinkDown))
        .Aggregate(0, (kinds, fault) => kinds | (1 << (int)fault.Kind)));

    /// <summary>A parallel loop with one mixer per thread.</summary>
    public static void For(int count, SweepConfig config, ParallelOptions options, Action<ScenarioMixer, int> work) =>
        InParallel.For(count, options, () => new ScenarioMixer(config), work);

    /// <summary>Starts from a sweep's unmodified scenario.</summary>
    public ScenarioMixer Begin(long scenario)
    {
        Array.Fill(_mix, _scenario = scenario);
        return this;
    }

    /// <summary>Gives a factor the random numbers of another scenario.</summary>
    /// <returns>The scenario whose numbers it had.</returns>
    public long Replace(Factor factor, long scenario)
    {
        var before = _mix[factor.Purposes[0]];
        Array.ForEach(factor.Purposes, purpose => _mix[purpose] = scenario);
        return before;
    }

    public TrialPair Run(Question question)
    {
        _faults = _source.Draw(_scenario, out _parameters, _timeline, Varied, out var weather);
        Weather = weather;
        return question.Run(Scenario, ref _state);
    }
}
