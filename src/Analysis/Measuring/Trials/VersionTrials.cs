using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Trials;

/// <summary>Simulates any scenario of a config under one version, which the config need not list. Each thread needs its own.</summary>
internal sealed class VersionTrials(ScenarioSource source, ProtocolVersion version, CancellationToken stop)
{
    private TrialState _state;

    public VersionTrials(SweepConfig config, ProtocolVersion version, CancellationToken stop)
        : this(config.With([version]).CreateSource(version), version, stop)
    {
    }

    /// <summary>The latest scenario.</summary>
    public ScenarioBuffer Drawn { get; } = new(source);

    public ref readonly ScenarioParameters Parameters => ref Drawn.Parameters;

    public bool LosesDisk => Drawn.Faults.Any(fault => fault.Kind == FaultKind.DiskLoss);

    /// <summary>The finished trial. It is valid until the next call.</summary>
    public ref readonly TrialState Run(long scenario)
    {
        Drawn.Draw(scenario);
        return ref RunDrawn();
    }

    /// <summary>Simulates <see cref="Drawn"/> as it is now. A caller who has changed it must keep it valid.</summary>
    public ref readonly TrialState RunDrawn()
    {
        stop.ThrowIfCancellationRequested();
        var scenario = Drawn.Scenario;
        version.Base.Run(in scenario, Scopes.ForOutcomeOf(in scenario), ref _state);
        return ref _state;
    }
}
