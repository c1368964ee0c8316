namespace WalSweep.Questions.Nodes;

/// <summary>The faults that all volumes of a class share in one scenario of a node. They are drawn as one outage of replica 1.</summary>
internal sealed class NodeWeather
{
    private readonly Fault[] _onReplica;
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
        _drawnWritesPerS = parameters.WriteRatePerS;
        _controlPhase = parameters.ControlPhaseS / parameters.ControlCycleS;
        DownS = Array.Find(_onReplica, fault => fault.Node == 1 && BeginsOutage(fault)).TimeS;
        BackS = Array.Find(_onReplica, fault => fault.Node == 1 && VolumeScenario.EndsOutage(in fault)).TimeS;
    }

    public double DownS { get; }

    public double BackS { get; }

    private Fault[] FaultsOnPrimary => field ??= OnPrimary(_onReplica);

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
        var faults = role == FleetRole.Primary ? FaultsOnPrimary : _onReplica;
        return _summary.Burst ? WithWrites(faults, writesPerS) : faults;
    }

    public WeatherSummary SummaryOf(FleetRole role) =>
        role == FleetRole.Primary ? _summary with { PrimaryLosses = 1, Correlated = false } : _summary;

    public static bool BeginsOutage(Fault fault) => fault.Kind is FaultKind.LinkDown or FaultKind.Crash or FaultKind.DiskLoss;

    /// <summary>What <see cref="PrimaryOutage"/> does to a sweep.</summary>
    private static Fault[] OnPrimary(Fault[] onReplica)
    {
        List<Fault> faults = [with(capacity: onReplica.Length + 2)];
        foreach (var fault in onReplica)
        {
            if (!BeginsOutage(fault) && !VolumeScenario.EndsOutage(in fault))
            {
                faults.Add(fault);
            }
            else if (fault is { Node: 1, Kind: FaultKind.LinkDown or FaultKind.LinkUp })
            {
                faults.Add(new(fault.TimeS, fault.Kind == FaultKind.LinkDown ? FaultKind.IsolationStart : FaultKind.IsolationEnd));
                faults.Add(fault with { Node = 0 });
            }
            else if (fault.Node == 1)
            {
                faults.Add(fault with { Node = 0 });
            }
        }

        return [.. faults];
    }

    private Fault[] WithWrites(Fault[] faults, double writesPerS) => Array.ConvertAll(
        faults, fault => fault.Kind == FaultKind.WriteRate ? fault with { Value = fault.Value / _drawnWritesPerS * writesPerS } : fault);
}
