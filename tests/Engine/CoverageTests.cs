namespace WalSweep.Tests.Engine;

/// <summary>Every legal transition and every reason happens, and tests/Engine/coverage.md names the first scenario of each.</summary>
[Heavy]
public class CoverageTests(ITestOutputHelper output)
{
    /// <summary><see cref="RandomProtocolTests"/> covers the transitions that only protocols of other programs make.</summary>
    private static readonly (ReplicaState From, ReplicaState To)[] _legal =
        [.. RandomProtocolTests.LegalTransitions.Except(RandomProtocolTests.OnlyOfOtherProtocols)];

    /// <summary>The ablations have no transitions or reasons of their own.</summary>
    private static readonly ProtocolVersion[] _versions = [.. ProtocolVersion.Generations, ProtocolVersion.V21];

    [Fact]
    public void Every_legal_transition_happens_in_random_scenarios()
    {
        output.WriteLine($"seed {CoverageSweep.Seed}, {CoverageSweep.RandomCount} + {CoverageSweep.FailoverCount} scenarios");
        var never =
            _legal.Where(pair => _versions.All(version => CoverageSweep.OfRandomScenarios.First(version, pair.From, pair.To) is null));
        Assert.Equal([], never);
    }

    [Fact]
    public void Every_outcome_reason_occurs_in_random_scenarios()
    {
        output.WriteLine($"seed {CoverageSweep.Seed}, {CoverageSweep.RandomCount} + {CoverageSweep.FailoverCount} scenarios");
        var never =
            Causes.Reasons.Where(reason => _versions.All(version => CoverageSweep.OfRandomScenarios.First(version, reason) is null));
        Assert.Equal([], never);
    }

    [Fact]
    [Nightly]
    public void The_coverage_page_lists_the_first_scenario_for_each_transition_and_reason()
    {
        var extremes = CoverageSweep.OfCommitted("extremes");
        var failover = CoverageSweep.OfCommitted("failover");
        var randomScenarios = string.Create(
            CultureInfo.InvariantCulture,
            $"{CoverageSweep.RandomCount:N0} of `tests/Engine/RandomScenarios.cs`, numbered from 1, "
            + $"then {CoverageSweep.FailoverCount:N0} of `tests/Engine/RandomFailovers.cs`; both with seed {CoverageSweep.Seed}. "
            + $"Scenarios {CoverageSweep.Scripted} and {CoverageSweep.LastScripted} are scripted, "
            + $"because their cases are too rare for chance.");
        var text = new StringBuilder();
        text.Append(string.Create(CultureInfo.InvariantCulture, $"""
            # Coverage

            These tables name the first scenario that reaches each legal transition of a replica's state, and each `reason`
            of a row. A dash means that none does. A test fails if random scenarios never reach one of them.

            | column | scenarios |
            |---|---|
            | random | {randomScenarios} |
            | extremes | the first {CoverageSweep.CommittedCount:N0} of `configs/extremes.json` |
            | failover | the first {CoverageSweep.CommittedCount:N0} of `configs/failover.json` |

            To see what happens in a scenario of a config, replay it:

                dotnet run -c Release --project src/Cli -- replay configs/extremes.json --scenario 12 --protocol v2

            A test writes this page. After a change of the engine, write it again:

                WALSWEEP_UPDATE_GOLDEN=1 dotnet test tests --filter Engine.CoverageTests


            """).ReplaceLineEndings("\n"));
        text.Append("## Transitions\n\n");
        AppendHeading(text, "transition");
        foreach (var (from, to) in _legal)
        {
            AppendRow(text, $"{from} → {to}", version => CoverageSweep.OfRandomScenarios.First(version, from, to),
                version => extremes.First(version, from, to), version => failover.First(version, from, to));
        }

        text.Append("\n## Reasons\n\n");
        AppendHeading(text, "reason");
        foreach (var reason in Causes.Reasons)
        {
            AppendRow(text, Spelling.Of(reason), version => CoverageSweep.OfRandomScenarios.First(version, reason),
                version => extremes.First(version, reason), version => failover.First(version, reason));
        }

        Golden.Check("tests/Engine/coverage.md", text.ToString());
    }

    private static void AppendHeading(StringBuilder text, string what)
    {
        var labels = _versions.Select(version => version.Label).ToArray();
        var versions = string.Join(" | ", labels);
        text.Append(CultureInfo.InvariantCulture, $"| {what} | random: {versions} | extremes: {versions} | failover: {versions} |\n");
        text.Append(CultureInfo.InvariantCulture, $"|---|{string.Concat(Enumerable.Repeat("---:|", 3 * labels.Length))}\n");
    }

    private static void AppendRow(StringBuilder text, string what, params Func<ProtocolVersion, int?>[] sweeps)
    {
        string Cells(Func<ProtocolVersion, int?> first) =>
            string.Join(" | ", _versions.Select(version => first(version)?.ToString(CultureInfo.InvariantCulture) ?? "—"));
        text.Append(CultureInfo.InvariantCulture, $"| {what} | {string.Join(" | ", sweeps.Select(Cells))} |\n");
    }
}
