namespace WalSweep.Questions.Nodes;

/// <summary>The faults that all volumes of a class share in one scenario of a node. They are drawn as one outage of replica 1.</summary>
internal sealed class NodeWeather
{
    private readonly Fault[] _onReplica, _onPrimary;
    private readonly WeatherSummary _summary;
    private readonly WeatherExtent _extent;
    private readonly double _drawnWritesPerS;

    /// <summary>How far the control plane is through its cycle, from 0 to 1.</summary>
    private readonly double _controlPhase;

    public NodeWeather(ScenarioSource source, long scenario)
    {
        var values = source.ConstantValues;
        var parameters = source.ConstantParameters;
        Span<Fault> faults = stackalloc Fault[ScenarioSource.TimelineCapacity];
        Span<double> unusedValues = stackalloc double[ParameterSpace.Slots];
        var count = source.DrawOver(scenario, ref values, ref parameters, faults, unusedValues, out _summary, out _extent);
        _onReplica = [.. faults[..count]];
        _onPrimary = [.. _onReplica.SelectMany(OnPrimary)];
        _drawnWritesPerS = parameters.WriteRatePerS;
        _controlPhase = parameters.ControlPhaseS / parameters.ControlCycleS;
    }

    public double DownS => _onReplica.First(fault => fault.Node == 1 && BeginsOutage(fault)).TimeS;

    public double BackS => _onReplica.First(fault => fault.Node == 1 && VolumeScenario.EndsOutage(in fault)).TimeS;

    /// <summary>Sets the parameters that follow from the weather.</summary>
    public void Adapt(ref ScenarioParameters parameters, AutoRule[] autoRules)
    {
        parameters.ControlPhaseS = _controlPhase * parameters.ControlCycleS;
        foreach (var rule in autoRules)
        {
            rule.Compute(ref parameters, in _extent);
        }
    }

    /// <summary>A burst multiplies each volume's own writes.</summary>
    public Fault[] FaultsOf(FleetRole role, double writesPerS)
    {
        var faults = role == FleetRole.Primary ? _onPrimary : _onReplica;
        return _summary.Burst ? WithWrites(faults, writesPerS) : faults;
    }

    public WeatherSummary SummaryOf(FleetRole role) =>
        role == FleetRole.Primary ? _summary with { PrimaryLosses = 1, Correlated = false } : _summary;

    private static bool BeginsOutage(Fault fault) => fault.Kind is FaultKind.LinkDown or FaultKind.Crash or FaultKind.DiskLoss;

    /// <summary>What <see cref="PrimaryOutage"/> does to a sweep, for a single fault.</summary>
    private static Fault[] OnPrimary(Fault fault)
    {
        if (!BeginsOutage(fault) && !VolumeScenario.EndsOutage(in fault))
        {
            return [fault];
        }

        var moved = fault with { Node = 0 };
        return fault switch
        {
            { Node: not 1 } => [],
            { Kind: FaultKind.LinkDown } => [moved with { Kind = FaultKind.IsolationStart }, moved],
            { Kind: FaultKind.LinkUp } => [moved with { Kind = FaultKind.IsolationEnd }, moved],
            _ => [moved],
        };
    }

    private Fault[] WithWrites(Fault[] faults, double writesPerS) => Array.ConvertAll(
        faults, fault => fault.Kind == FaultKind.WriteRate ? fault with { Value = fault.Value / _drawnWritesPerS * writesPerS } : fault);
}
