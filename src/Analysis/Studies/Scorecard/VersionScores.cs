using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Experiments;

namespace WalSweep.Analysis.Studies;

/// <summary>What the scorecard simulates for one of its columns, besides the row of the answer's table.</summary>
/// <param name="OnSharedLink">Null unless the version streams on a link of its own.</param>
/// <param name="WithoutControlPlane">If only the control plane fails.</param>
/// <param name="AfterRestart">If only the primary restarts.</param>
/// <param name="InFailovers">The safety test, or the sweep's own failovers.</param>
/// <param name="KeepsWrites">What the search for faults and those scenarios found.</param>
internal sealed record VersionScores(
    ExperimentResult? OnSharedLink, ExperimentResult WithoutControlPlane, ExperimentResult AfterRestart, ExperimentResult InFailovers,
    Kept KeepsWrites);

/// <summary>The results behind the scorecard.</summary>
/// <param name="ByVersion">One for each column.</param>
/// <param name="ControlOutageS">How long the control plane is down.</param>
/// <param name="RestartS">How long the primary that restarts is away.</param>
internal sealed record Scores(Dictionary<ProtocolVersion, VersionScores> ByVersion, double ControlOutageS, double RestartS);
