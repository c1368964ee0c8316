using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Experiments;

/// <summary>A version or variant on a set of scenarios, and what to measure there.</summary>
internal sealed record Experiment(ProtocolVersion Version, ScenarioSet Scenarios, IReadOnlyList<Measure> Measures)
{
    /// <summary>The measures whose value in each trial is kept, for <see cref="ExperimentResult.Trials"/>. Null keeps no trial.</summary>
    public IReadOnlyList<Measure>? KeptPerTrial { get; init; }

    /// <summary>A median whose whole distribution is kept, as <see cref="ExperimentResult.Spread"/>.</summary>
    public Measure? SpreadOf { get; init; }

    /// <summary>The same experiment, to be compared with another scenario by scenario. Only shares and mean times are kept.</summary>
    public Experiment Paired() => this with
    {
        KeptPerTrial = [.. Measures.Where(measure => measure.IsShare || measure is { Statistic: Statistic.Mean, Unit: AxisUnit.Seconds })],
    };

    /// <summary>Its measures, and those that are needed to read them, over the trials that each covers.</summary>
    public List<Measure> Tallied()
    {
        var all = Measures.Concat(Measures.Select(measure => measure.VoidedBy).Append(SpreadOf).OfType<Measure>());
        var promises = !TrialValues.IsBestEffort;
        Measure Limited(Measure measure) => Scenarios.SkipsBestEffort && measure.IsOfFailovers ? measure.OnlyIf(promises) : measure;
        return [.. all.Concat([Measure.Unsettled, Measure.EverWithoutPrimary]).DistinctBy(measure => measure.Key).Select(Limited)];
    }
}

/// <summary>Consecutive scenarios of a config: its first, the <see cref="HeldOut"/> ones, or those of its safety test.</summary>
internal sealed record ScenarioSet(SweepConfig Config, int Count)
{
    public long Start { get; init; }

    /// <summary>Whether each scenario gets a primary that fails. See <see cref="SafetyTest"/>.</summary>
    public bool IsSafetyTest { get; private init; }

    /// <summary>Whether the measures of failovers leave out best effort, which promises nothing.</summary>
    public bool SkipsBestEffort { get; init; }

    /// <summary>How a report names it.</summary>
    public string Name => $"{(Start > 0 ? "another" : IsSafetyTest ? "the safety test's" : "the first")} "
        + NumberText.Counted(Count, "scenario");

    /// <summary>The <see cref="ReportSample"/> of a sweep, which must end where it has got to.</summary>
    public static ScenarioSet FirstOf(SweepConfig sweep, CancellationToken stop) =>
        new(sweep, ReportSample.SizeOf(sweep, stop)) { SkipsBestEffort = sweep.Durability.Modes.Count > 1 };

    /// <summary>A set of the same size that is independent of all the config's scenarios. It confirms what a search chose.</summary>
    public ScenarioSet HeldOut() => this with { Start = SobolSequence.NextRunAfter(Config.Count) };

    /// <summary>This set if its primaries fail, and otherwise its safety test. Pass a test that has run, to get the same size.</summary>
    public ScenarioSet WithFailingPrimary(SafetyTest? test = null) => test switch
    {
        null => this with { IsSafetyTest = !SweepTally.CanLosePrimary(Config) },
        _ => this with { IsSafetyTest = true, Count = test.Obstacle is null ? (int)test.Config.Count : 0 },
    };

    public ScenarioSet Take(int count) => this with { Count = Math.Min(Count, count) };
}
