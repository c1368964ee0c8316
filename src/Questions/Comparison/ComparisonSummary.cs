using WalSweep.Questions.Timeline;
using WalSweep.Sweep.Replay;
using WalSweep.Sweep.Rows;
using WalSweep.Sweep.Scenarios;

namespace WalSweep.Questions.Comparison;

/// <summary>
/// The lines around a comparison's table: what failed, and what was not checked, so that a file without expectations does not look like
/// a success.
/// </summary>
internal static class ComparisonSummary
{
    /// <summary>A sentence on how many expectations are met or fail.</summary>
    public static string Totals(IReadOnlyList<ScenarioComparison> comparisons)
    {
        var results = comparisons.SelectMany(comparison => comparison.Results).ToList();
        var failed = results.Sum(result => result.Failed.Count());
        var expected = results.Sum(result => result.Expected.Count);
        var verdict = expected == 0 ? "No expectations to check"
            : failed > 0 ? $"{NumberText.Count(failed)} of {NumberText.Counted(expected, "expectation")} {(failed == 1 ? "fails" : "fail")}"
            : expected == 1 ? "The only expectation holds"
            : $"All {NumberText.Counted(expected, "expectation")} hold";
        return $"{verdict} ({NumberText.Counted(comparisons.Count, "scenario")}, {NumberText.Counted(results.Count, "trial")}).";
    }

    /// <summary>A line for each failed expectation.</summary>
    public static IEnumerable<string> Failures(ScenarioComparison comparison) =>
        from result in comparison.Results
        from expectation in result.Failed
        let found = expectation.Column.Text(result.Row[expectation.Column])
        select $"{comparison.Scenario.Name} under {result.Version}: {expectation.Column.Name}: expected {expectation.Text}, found {found}";

    /// <summary>Lines that name the versions with no expectations, or with expectations for only some columns.</summary>
    public static IEnumerable<string> Unexpected(ScenarioComparison comparison)
    {
        foreach (var versions in comparison.Results.GroupBy(result => result.Expected.Count)
            .Where(versions => versions.Key < RowColumns.Outcome.Count))
        {
            var checkedColumns = versions.Key == 0
                ? "no expectations"
                : $"expectations for {NumberText.Count(versions.Key)} of {NumberText.Count(RowColumns.Outcome.Count)} columns";
            yield return $"{string.Join(", ", versions.Select(result => result.Version))}: {checkedColumns}";
        }
    }

    /// <summary>A line that names the versions with expectations that were not run; null if there are none.</summary>
    public static string? NotRun(ScenarioComparison comparison)
    {
        var notRun = comparison.Scenario.Versions
            .Where(version =>
                comparison.Scenario.ExpectedOf(version).Count > 0 && comparison.Results.All(result => result.Version != version))
            .ToList();
        return notRun.Count == 0
            ? null
            : $"{string.Join(", ", notRun)}: "
                + $"expectations not checked, because {(notRun.Count == 1 ? "this version was" : "these versions were")} not run";
    }

    public static string Title(NamedScenario scenario) => $"{scenario.Name}: {DisplayText.Clean(scenario.Title)}";

    public static IEnumerable<string> Labels(ScenarioComparison comparison) => comparison.Results.Select(result => result.Version.Label);

    /// <summary>The outcome under each version: caught up, rebuilt by a rule, and so on.</summary>
    public static IEnumerable<string> Outcomes(ScenarioComparison comparison) =>
        comparison.Results.Select(result => TrialStory.Outcome(result.Row));

    /// <summary>What happened, in a few sentences.</summary>
    internal static List<string> Story(ScenarioComparison comparison) => TrialStory.For(
        ScriptReplay.Of(comparison.Scenario), [.. comparison.Results.Select(result => (result.Version, result.Row))],
        Absent([.. comparison.Scenario.Timeline]));

    /// <summary>The nodes that are down or cut off after the last fault.</summary>
    private static List<int> Absent(List<Fault> timeline)
    {
        IEnumerable<int> Left(FaultKind[] leaving, params FaultKind[] returning) =>
            timeline.Where(fault => leaving.Contains(fault.Kind) || returning.Contains(fault.Kind)).GroupBy(fault => fault.Node)
                .Where(faults => leaving.Contains(faults.Last().Kind)).Select(faults => faults.Key);
        var down = Left([FaultKind.Crash, FaultKind.DiskLoss], FaultKind.RestartSameAddress, FaultKind.RestartNewAddress);
        return [.. down.Union(Left([FaultKind.LinkDown], FaultKind.LinkUp)).Order()];
    }
}
