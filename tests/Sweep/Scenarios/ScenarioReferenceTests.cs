using Json.Schema;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>The reference tables for scripted scenarios come from the code, and the example in docs/scenarios.md is tested.</summary>
public class ScenarioReferenceTests
{
    private const string Page = "docs/scenarios.md";

    [Fact]
    public void The_fault_tables_match_the_declarations()
    {
        var faults = FaultForm.All
            .Select(form => $"| `{form.Name}` | {(form.NamesNode ? "yes" : "")} | {Range(form.Value)} | {form.Meaning} |");
        DerivedTable.Check(Page, "## Faults", ["| `fault` | `node` | `value` | what happens |", "|---|---|---|---|", .. faults]);
        var starts = FaultForm.Starts.Select(form => $"| `{form.Name}` | {Range(form.Value)} | {form.Meaning} |");
        DerivedTable.Check(Page, "## Starting states", ["| `state` | `missed`, entries | meaning |", "|---|---|---|", .. starts]);
    }

    [Fact]
    public void The_documented_example_is_valid_and_its_expectations_hold()
    {
        var example = Assert.Single(Golden.Read(Page).Split("```json\n").Skip(1)).Split("```")[0];
        var comparison = ScenarioComparison.Run(Scripts.Parse(example));
        Assert.Equal([], ComparisonSummary.Failures(comparison));
        Assert.NotEmpty(comparison.Results[^1].Expected);
        Assert.True(JsonSchema.FromText(ScenarioSchema.Write()).Accepts(example));
    }

    private static string Range(ParameterDefinition? value) =>
        value is null ? "" : $"{Units.Format(value.Min, value.Unit)} – {Units.Format(value.Max, value.Unit)}";
}
