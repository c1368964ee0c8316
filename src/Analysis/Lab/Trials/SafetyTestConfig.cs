namespace WalSweep.Analysis.Trials;

/// <summary>Gives each scenario of a sweep a primary that fails during the outage, or soon after a short one.</summary>
internal static class SafetyTestConfig
{
    /// <summary>What people call the test. It is no plain failover, because the replica may still be out.</summary>
    internal const string Fault = "the primary fails soon after a replica";

    /// <summary>Half of the failures are isolations, and half of those partitions. Half of the crashes destroy the disk.</summary>
    internal static readonly Dictionary<ParameterDefinition, ParameterSpec> Weather = new()
    {
        [WeatherParameters.PrimaryLosses] = new ConstantSpec(1),
        // The primary fails while a replica is likely to be behind, and stays away long enough to be replaced.
        [WeatherParameters.PrimaryLossDelay] = UpTo(120),
        [WeatherParameters.PrimaryLoss] = new ConstantSpec(600),
        [WeatherParameters.IsolationProbability] = new ConstantSpec(0.5),
        [WeatherParameters.PartitionProbability] = new ConstantSpec(0.5),
        [WeatherParameters.DiskLossProbability] = new ConstantSpec(0.5),
    };

    /// <summary>The test of a sweep in which no primary fails, as a sweep of its own.</summary>
    internal static SweepConfig Of(SweepConfig sweep)
    {
        // Limits that suit the sweep must not end a trial before the primary is back.
        var (changes, budget) = (new Dictionary<ParameterDefinition, ParameterSpec>(Weather), RecoveryParameters.EventBudget);
        if (sweep.Protocols.Any(version => sweep.Specs.For(version).Support(budget).Min < budget.Field!.Value.Default))
        {
            changes[budget] = budget.Default;
        }

        // The test destroys the primary's disk, and no version promises to survive the loss of two.
        if (sweep.Specs.Support(WeatherParameters.OutageDiskLossProbability).Max > 0)
        {
            changes[WeatherParameters.OutageDiskLossProbability] = new ConstantSpec(0);
        }

        if (Staggers(sweep))
        {
            changes[WeatherParameters.CorrelatedDelay] = UpTo(60);
        }

        if (BreachOf(Of(sweep, changes))?.Concerned[0] == RecoveryParameters.Horizon)
        {
            changes[RecoveryParameters.Horizon] = AutoSpec.Instance;
        }

        return Of(sweep, changes);
    }

    /// <summary>
    /// Whether the test spreads over a minute the outages that the sweep starts in the same instant. Replicas that drop out together have
    /// equal logs, so no version could promote the wrong one.
    /// </summary>
    private static bool Staggers(SweepConfig sweep) =>
        sweep.Specs.Support(WeatherParameters.CorrelatedProbability).Max > 0 && sweep.Specs.Support(VolumeParameters.Replicas).Max > 1
        && sweep.Specs.Support(WeatherParameters.CorrelatedDelay).Max == 0;

    /// <summary>Why a sweep's test cannot run, as the end of a sentence; null if it can, or if the sweep needs none.</summary>
    internal static string? ObstacleOf(SweepConfig sweep) => Of(sweep) switch
    {
        _ when sweep.CanLosePrimary => null,
        _ when sweep.ModelVersion != Simulation.ModelVersion => "the sweep was simulated with another model version",
        { Protocols: [] } => "only the program that ran the sweep can simulate it",
        var test when BreachOf(test) is { } breach => $"if the primary fails too, {breach.Concerned[0].Key} is invalid: {breach.Message}",
        _ => null,
    };

    /// <summary>The changes also replace a variant's own settings.</summary>
    private static SweepConfig Of(SweepConfig sweep, Dictionary<ParameterDefinition, ParameterSpec> changes)
    {
        ProtocolVersion Changed(ProtocolVersion version) => version is Variant own
            ? own.WithSettings(own.Settings.ExceptBy(changes.Keys, setting => setting.Key).ToDictionary())
            : version;
        return sweep.With([.. sweep.Protocols.Select(Changed)])
            .Sample("-safety", "What is lost if the primary fails too?", WorkBudget.Scenarios, changes);
    }

    private static FamilySpec UpTo(double most) =>
        new(DistributionFamily.All.First(family => family.Name == "uniform"), [0, most], whole: false);

    private static RuleBreach? BreachOf(SweepConfig config) =>
        config.Protocols.Select(config.Specs.For).Prepend(config.Specs).Distinct()
            .SelectMany(specs => SpaceRules.Check(specs)).FirstOrDefault();
}
