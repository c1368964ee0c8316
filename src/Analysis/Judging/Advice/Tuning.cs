using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Advice;

/// <summary>A config's own design on a set of scenarios: which other values it may take, and how it does with them.</summary>
internal sealed record Tuning(Design Configured, ScenarioSet Scenarios, ExperimentRunner Runner)
{
    private const long _mostEventsPerScenario = 500;

    /// <summary>The config's parameters, with the version's own settings.</summary>
    public SpaceSpecs Specs { get; } = Scenarios.Config.Specs.With(Configured.Settings);

    /// <summary>Without a limit, a trial can take a hundred times the events. An experiment stops growing at this many.</summary>
    public long MostEvents => Math.Max(WorkBudget.Events / 10, _mostEventsPerScenario * Scenarios.Count);

    /// <summary>On a config's first scenarios. Best effort promises nothing, so its losses do not rule a change out.</summary>
    public static Tuning Of(SweepConfig config, Design configured, int scenarios, SavedTrials saved, CancellationToken stop) =>
        new(configured, new(config, scenarios) { SkipsBestEffort = true }, new(stop, saved));

    public Tuning OnFirst(int count) => this with { Scenarios = Scenarios.Take(count) };

    /// <summary>Fewer scenarios, if these changes make trials very long. It probes up to a twentieth of the scenarios.</summary>
    public Tuning AffordableWith(List<SettingChange> changes)
    {
        const int ScenariosPerProbe = 20;
        var trials = new VersionTrials(Scenarios.Config, DesignWith(changes).AsVariant(), Runner.Stop);
        var probes = 0;
        var events = 0L;
        while (ScenariosPerProbe * probes < Scenarios.Count && ScenariosPerProbe * events < MostEvents)
        {
            events += trials.Run(probes).Result.Events;
            probes++;
        }

        return OnFirst(ScenariosPerProbe * probes);
    }

    public Design DesignWith(IEnumerable<SettingChange> changes) => Configured.With(changes.Select(change => change.Change));

    /// <summary>Whether the config is still valid with these changes.</summary>
    public bool Suits(List<SettingChange> changes) => DesignWith(changes).Suits(Scenarios.Config.Specs);

    /// <summary>The valid retentions to try, in ascending order.</summary>
    public List<double> Retentions() => RetentionSteps.Of(Specs).FindAll(value => Suits([new(VolumeParameters.RetentionBytes, value)]));
}
