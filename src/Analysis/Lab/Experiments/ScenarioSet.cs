using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Experiments;

/// <summary>Consecutive scenarios of a config: its first, the <see cref="HeldOut"/> ones, or those of its safety test.</summary>
internal sealed record ScenarioSet(SweepConfig Config, int Count)
{
    public long Start { get; init; }

    /// <summary>Whether each scenario gets a primary that fails. See <see cref="SafetyTestConfig"/>.</summary>
    public bool IsSafetyTest { get; init; }

    /// <summary>Whether the measures of failovers leave out best effort, which promises nothing.</summary>
    public bool SkipsBestEffort { get; init; }

    /// <summary>How a report names it.</summary>
    public string Name => $"{(Start > 0 ? "another" : IsSafetyTest ? "the safety test's" : "the first")} "
        + NumberText.Counted(Count, "scenario");

    /// <summary>A set of the same size that is independent of all the config's scenarios. It confirms what a search chose.</summary>
    public ScenarioSet HeldOut() => this with { Start = SobolSequence.NextRunAfter(Config.Count) };

    /// <summary>This set if its primaries fail, and otherwise its safety test.</summary>
    public ScenarioSet WithFailingPrimary() => this with { IsSafetyTest = !Config.CanLosePrimary };

    public ScenarioSet Take(int count) => this with { Count = Math.Min(Count, count) };
}

/// <summary>Finds the <see cref="ReportSample"/> of a sweep, which must end where it has got to.</summary>
internal sealed record SampleStudy(SweepConfig Sweep) : IStudy<ScenarioSet>
{
    public ScenarioSet Run(Lab lab) =>
        new(Sweep, ReportSample.SizeOf(Sweep, lab.Stop)) { SkipsBestEffort = Sweep.Durability.Modes.Count > 1 };
}
