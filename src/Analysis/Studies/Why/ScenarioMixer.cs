using WalSweep.Analysis.Checking;
using WalSweep.Sweep.Running;

namespace WalSweep.Analysis.Why;

/// <summary>
/// Draws and simulates a config's scenarios on one thread. One factor at a time can take its random numbers from another scenario.
/// </summary>
internal sealed class ScenarioMixer
{
    private readonly long[] _mix = new long[ParameterSpace.Slots];
    private readonly SweepConfig _config;
    private readonly ScenarioBuffer _ofSweep;
    private readonly Dictionary<ProtocolVersion, ScenarioBuffer> _ofVariants = [];
    private ScenarioBuffer _own;
    private TrialState _state;
    private long _scenario;

    public ScenarioMixer(SweepConfig config)
    {
        _config = config;
        _own = _ofSweep = new(config.SourceOf(config.Specs, _mix));
    }

    // These four describe the scenario that was simulated last, as the version in question met it.
    public Scenario Scenario => _own.Scenario;

    public double[] Varied => _own.Varied;

    public WeatherSummary Weather => _own.Weather;

    /// <summary>The durability, and a bit for each kind of fault that can stop a primary or destroy data.</summary>
    public (Durability, int FaultKinds) Circumstances => (Scenario.Parameters.Durability, _own.Faults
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
        _own = DrawFor(question.Version);
        var isShared = question.Than is null || !(question.Version.IsVariant || question.Than.IsVariant);
        return question.Run(_own.Scenario, (isShared ? _own : DrawFor(question.Than!)).Scenario, ref _state);
    }

    /// <summary>The present scenario as an example, with the settings of the question's variants.</summary>
    public Example ToExample(Question question) => Example.FromScenario(_ofSweep.Draw(_scenario).Scenario, _config.Specs) with
    {
        Variants =
            [.. question.Versions.OfType<Variant>().Select(one => Example.Fixed(one, DrawFor(one).Scenario.Parameters, _config.Specs))],
    };

    private ScenarioBuffer DrawFor(ProtocolVersion version)
    {
        if (version.IsVariant && !_ofVariants.ContainsKey(version))
        {
            _ofVariants[version] = new(_config.SourceOf(_config.Specs.For(version), _mix));
        }

        return (version.IsVariant ? _ofVariants[version] : _ofSweep).Draw(_scenario);
    }
}
