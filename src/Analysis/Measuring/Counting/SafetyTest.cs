using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Running;
using WalSweep.Sweep.Space;

namespace WalSweep.Analysis.Counting;

/// <summary>
/// What each version loses if the primary fails too, for a sweep in which it never does. The sweep's first scenarios run again, each with
/// one such failure. These trials stay out of the sweep's totals, because a promotion would count as a recovery.
/// </summary>
internal sealed class SafetyTest
{
    /// <summary>What people call the test. It is no plain failover, because a replica is already out.</summary>
    internal const string Fault = "the primary fails during an outage";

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

    private SafetyTest(SweepConfig config) => Config = config;

    /// <summary>The test as a sweep of its own. It lacks the versions that only another program can simulate.</summary>
    internal SweepConfig Config { get; }

    /// <summary>Why the test could not run, as the end of a sentence; null if it ran.</summary>
    internal string? Obstacle { get; private init; }

    /// <summary>Null if there is an <see cref="Obstacle"/>.</summary>
    private SafetyTally? Tally { get; init; }

    /// <summary>
    /// Runs the test on the <see cref="ReportSample"/>, or on less if its trials are very long. Null if primaries fail in the sweep itself.
    /// </summary>
    internal static SafetyTest? Of(SweepConfig sweep, CancellationToken stop, SavedTrials? saved = null)
    {
        if (SweepTally.CanLosePrimary(sweep))
        {
            return null;
        }

        var config = ConfigOf(sweep).EndingAt(ReportSample.SizeOf(sweep, stop));
        if (ObstacleOf(sweep) is { } obstacle)
        {
            return new(config) { Obstacle = obstacle };
        }

        saved ??= new();
        try
        {
            var test = saved.GetOrSimulate(new(Study.SafetyTest, config, config.Count), () => Run(config, saved, stop));
            var tally = new SafetyTally(config.Protocols.Count);
            tally.AddSaved(test.Tally);
            return new(config.EndingAt(test.Scenarios)) { Tally = tally };
        }
        catch (TrialFailedException failure)
        {
            return new(config) { Obstacle = failure.Message };
        }
    }

    /// <summary>The test of a sweep in which no primary fails, as a sweep of its own.</summary>
    internal static SweepConfig ConfigOf(SweepConfig sweep)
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

        if (BreachOf(ConfigOf(sweep, changes))?.Concerned[0] == RecoveryParameters.Horizon)
        {
            changes[RecoveryParameters.Horizon] = AutoSpec.Instance;
        }

        return ConfigOf(sweep, changes);
    }

    /// <summary>
    /// Whether the test spreads over a minute the outages that the sweep starts in the same instant. Replicas that drop out together have
    /// equal logs, so no version could promote the wrong one.
    /// </summary>
    private static bool Staggers(SweepConfig sweep) =>
        sweep.Specs.Support(WeatherParameters.CorrelatedProbability).Max > 0 && sweep.Specs.Support(VolumeParameters.Replicas).Max > 1
        && sweep.Specs.Support(WeatherParameters.CorrelatedDelay).Max == 0;

    /// <summary>Why a sweep's test cannot run, as the end of a sentence; null if it can, or if the sweep needs none.</summary>
    internal static string? ObstacleOf(SweepConfig sweep) => ConfigOf(sweep) switch
    {
        _ when SweepTally.CanLosePrimary(sweep) => null,
        _ when sweep.ModelVersion != Simulation.ModelVersion => "the sweep was simulated with another model version",
        { Protocols: [] } => "only the program that ran the sweep can simulate it",
        var test when BreachOf(test) is { } breach => $"if the primary fails too, {breach.Concerned[0].Key} is invalid: {breach.Message}",
        _ => null,
    };

    internal bool Covers(ProtocolVersion version) => Obstacle is null && Config.Protocols.Contains(version);

    /// <summary>A version's results under some durability modes. They are empty unless the test <see cref="Covers"/> it.</summary>
    internal SafetyCounts CountsOf(ProtocolVersion version, params IEnumerable<Durability> modes) =>
        Covers(version) ? new(Tally!, IndexOf(version), modes) : SafetyCounts.None;

    /// <summary>The scenarios in which two versions both lose writes, or both bring discarded ones back.</summary>
    internal long BothHarm(Measure harm, ProtocolVersion one, ProtocolVersion rival, IEnumerable<Durability> modes) =>
        Covers(one) && Covers(rival) ? Tally!.Pairs.BothHarm(harm, IndexOf(one), IndexOf(rival), modes) : 0;

    private int IndexOf(ProtocolVersion version) => Config.Protocols.ToList().IndexOf(version);

    /// <summary>The changes also replace a variant's own settings.</summary>
    private static SweepConfig ConfigOf(SweepConfig sweep, Dictionary<ParameterDefinition, ParameterSpec> changes)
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

    private static SavedTest Run(SweepConfig config, SavedTrials saved, CancellationToken stop)
    {
        var scenarios = ReportSample.Affordable(config, (int)config.Count, stop);
        void Add(SafetyTally tally, TrialBatch batch)
        {
            tally.Add(batch);
            saved.NoteProgress(Study.SafetyTest, (double)batch.Ordinals[0] / scenarios);
        }

        SafetyTally NewTally() => new(config.Protocols.Count);

        var sum = NewTally();
        foreach (var tally in BatchSimulator.CountAll(config.EndingAt(scenarios), NewTally, Add, stop, saved.Shared))
        {
            sum.AddSaved(tally.Save());
        }

        return new(scenarios, sum.Save());
    }

    internal sealed record SavedTest(int Scenarios, byte[] Tally);
}
