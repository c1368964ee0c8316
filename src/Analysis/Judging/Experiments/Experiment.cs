using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Verdicts;
using WalSweep.Sweep.Config;

namespace WalSweep.Analysis.Experiments;

/// <summary>A version or variant on a set of scenarios, and the means and shares to measure there.</summary>
internal sealed record Experiment(ProtocolVersion Version, ScenarioSet Scenarios, IReadOnlyList<Measure> Measures)
{
    /// <summary>Whether the result keeps values of each trial, to be compared with another result scenario by scenario.</summary>
    public bool IsPaired { get; init; }
}

/// <summary>The first <paramref name="Count"/> scenarios of a config.</summary>
internal sealed record ScenarioSet(SweepConfig Config, int Count)
{
    /// <summary>The first scenarios again, each with a primary that fails. Null if the sweep needs no such test, or allows none.</summary>
    public static ScenarioSet? SafetyTestOf(SweepConfig sweep, int count) =>
        SweepTally.CanLosePrimary(sweep) || SafetyTest.ObstacleOf(sweep) is not null ? null : new(SafetyTest.ConfigOf(sweep), count);
}
