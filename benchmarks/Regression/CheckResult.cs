using WalSweep.Benchmarks.Probe;

namespace WalSweep.Benchmarks.Regression;

/// <summary>What is to be compared, and how.</summary>
/// <param name="Old">The older revision.</param>
/// <param name="New">The newer one, or null for the working tree.</param>
/// <param name="IsFull">Whether to run the full check instead of the quick one.</param>
/// <param name="Pairs">Pairs of runs, or null for the check's default.</param>
/// <param name="Scenarios">Scenarios of the sweep, or null for the check's default.</param>
/// <param name="Tolerance">A slowdown not worth an alarm, as a share.</param>
internal sealed record CheckOptions(string Old, string? New, bool IsFull, int? Pairs, long? Scenarios, double Tolerance)
{
    /// <summary>Installations of .NET to search before the one on the PATH.</summary>
    public IReadOnlyList<string> DotnetFolders { get; init; } = [];
}

/// <summary>What a check found.</summary>
/// <param name="Options">What was asked.</param>
/// <param name="Old">The older revision.</param>
/// <param name="New">The newer one.</param>
/// <param name="Pairs">Pairs of runs that were measured.</param>
/// <param name="Comparisons">One for each thing measured in both revisions.</param>
/// <param name="SameRows">Whether both wrote the same bytes.</param>
internal sealed record CheckResult(
    CheckOptions Options, Checkout Old, Checkout New, int Pairs, IReadOnlyList<Comparison> Comparisons, bool SameRows)
{
    /// <summary>Trials under the versions that the older revision lacks.</summary>
    public IReadOnlyList<Reading> NewVersions { get; init; } = [];

    /// <summary>Median wall-clock rates of the full check's whole sweep, in rows a second.</summary>
    public (double Old, double New)? RowsPerS { get; init; }

    /// <summary>
    /// For each mix, how many times as fast the newer revision is on two threads as on one, and with two separate sweeps as with one.
    /// </summary>
    public IReadOnlyList<(string Mix, RatioInterval Thread, RatioInterval Sweep)> SecondProcessor { get; init; } = [];

    /// <summary>Whether the newer revision must not pass.</summary>
    public bool IsRegression =>
        Comparisons.Any(comparison => comparison.IsRegression) || NewVersions.Any(reading => reading.AllocatedBytes > 0);
}
