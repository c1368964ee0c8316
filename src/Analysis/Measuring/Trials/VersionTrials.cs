using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>Simulates any scenario of a config under one version, which the config need not list. Each thread needs its own.</summary>
internal sealed class VersionTrials(SweepConfig config, ProtocolVersion version, CancellationToken stop)
{
    private readonly ScenarioSource _source = config.With([version]).CreateSource(version);
    private readonly Fault[] _timeline = new Fault[ScenarioSource.TimelineCapacity];
    private readonly double[] _varied = new double[ParameterSpace.Slots];
    private ScenarioParameters _parameters;
    private TrialState _state;
    private int _faults;

    /// <summary>Those of the latest scenario.</summary>
    public ref readonly ScenarioParameters Parameters => ref _parameters;

    /// <summary>Whether the latest scenario loses a disk.</summary>
    public bool LosesDisk => _timeline.Take(_faults).Any(fault => fault.Kind == FaultKind.DiskLoss);

    /// <summary>The finished trial. It is valid until the next call.</summary>
    public ref readonly TrialState Run(long scenario)
    {
        stop.ThrowIfCancellationRequested();
        _faults = _source.Draw(scenario, out _parameters, _timeline, _varied, out _);
        var drawn = new Scenario(in _parameters, _timeline.AsSpan(0, _faults));
        version.Base.Run(in drawn, Scopes.ForOutcomeOf(in drawn), ref _state);
        return ref _state;
    }
}
