using System.Text.RegularExpressions;
using Json.Schema;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>Each incident ends as its public report says, and another setting or version avoids it.</summary>
public sealed partial class IncidentTests
{
    private const string Folder = "configs/incidents";
    private const string Avoided = "_avoided";
    private const string Page = $"{Folder}/README.md";

    private static readonly Lazy<Dictionary<string, ScenarioComparison>> _incidents =
        new(() => ScenarioFolder.Load([Golden.PathOf(Folder)]).Select(ScenarioComparison.Run)
            .ToDictionary(comparison => comparison.Scenario.Name));

    private static IEnumerable<string> Names => _incidents.Value.Keys.Where(name => !name.EndsWith(Avoided, StringComparison.Ordinal));

    [Fact]
    public void Every_incident_ends_as_reported_and_can_be_avoided()
    {
        Assert.Equal(10, Names.Count());
        Assert.Equal(Names.SelectMany(name => (string[])[name, name + Avoided]).Order(StringComparer.Ordinal),
            _incidents.Value.Keys.Order(StringComparer.Ordinal));
        Assert.All(_incidents.Value.Values, comparison =>
        {
            Assert.Empty(ComparisonSummary.Failures(comparison));
            Assert.Empty(comparison.Scenario.Warnings);
            Assert.InRange(Judged(comparison).Expected.Count, 2, 10);
            Assert.Matches(Source(), comparison.Scenario.Note);
        });
    }

    [Fact]
    public void Incident_files_are_valid_against_the_schema()
    {
        var judge = JsonSchema.FromText(ScenarioSchema.Write());
        Assert.All(_incidents.Value.Keys, name => Assert.True(judge.Accepts(Golden.Read($"{Folder}/{name}.json")), name));
    }

    [Fact]
    public void The_outcomes_match_their_golden_file() => Golden.Check(
        "tests/Sweep/Scenarios/golden/incidents.txt",
        string.Concat(Names.SelectMany(name => (string[])[name, name + Avoided])
            .Select(name => $"{name}: {Result(_incidents.Value[name])}\n")));

    [Fact]
    public void The_README_links_the_source_of_every_incident() => Assert.All(Names, name => Assert.Contains(
        $"]({Source().Match(_incidents.Value[name].Scenario.Note).Groups["url"].Value})", Golden.Read(Page), StringComparison.Ordinal));

    /// <summary>The result of the version that the file is about: the only one with expectations.</summary>
    private static ScenarioResult Judged(ScenarioComparison comparison) =>
        Assert.Single(comparison.Results, result => result.Expected.Count > 0);

    private static string Result(ScenarioComparison comparison)
    {
        var judged = Judged(comparison);
        var row = judged.Row;
        var outcome = OutcomeKinds.Label(OutcomeKinds.Of(row));
        var (recoveryS, rebuilds, blockedS, lost) =
            (row[RowColumns.RecoveryS], row[RowColumns.Rebuilds], row[RowColumns.BlockedS], row[RowColumns.LostEntries]);
        string[] parts =
        [
            $"{judged.Version.Label}: {outcome}{(double.IsNaN(recoveryS) ? "" : $" in {NumberText.Duration(recoveryS)}")}",
            rebuilds > 1 ? $"{NumberText.Count((long)rebuilds)} copies" : "",
            blockedS >= 60 ? $"no writes for {NumberText.Duration(blockedS)}" : "",
            lost > 0 ? $"{NumberText.Count((long)lost)} writes lost" : "",
        ];
        return string.Join(", ", parts.Where(part => part.Length > 0));
    }

    [GeneratedRegex(@"\ASource: (?<url>https://[^\s,]+)")]
    private static partial Regex Source();
}
