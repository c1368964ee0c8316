using Json.Schema;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Scenarios;

public class ExpectationTests
{
    [Theory]
    [InlineData("\"recovery_s\": 2.5", "2.5", 2.5, 2.6)]
    [InlineData("\"recovery_s\": {\"value\": 2.5, \"within\": 0.25}", "2.5 ± 0.25", 2.75, 2.76)]
    [InlineData("\"recovery_s\": {\"value\": 2.5, \"within\": 0.25}", "2.5 ± 0.25", 2.25, double.NaN)]
    [InlineData("\"recovery_s\": null", "NULL", double.NaN, 0.0)]
    [InlineData("\"rebuilds\": \"> 0\"", "> 0", 1.0, 0.0)]
    [InlineData("\"rebuilds\": \">=2\"", ">= 2", 2.0, 1.0)]
    [InlineData("\"blocked_s\": \"< 1e-3\"", "< 0.001", 0.0009, 0.001)]
    [InlineData("\"recovery_s\": \"<= 3\"", "<= 3", 3.0, double.NaN)]
    [InlineData("\"explicit\": true", "true", 1.0, 0.0)]
    [InlineData("\"explicit\": false", "false", 0.0, 1.0)]
    [InlineData("\"reason\": \"not_retained\"", "not_retained", (double)Cause.NotRetained, (double)Cause.NotConverging)]
    [InlineData("\"path\": \"catchup_then_rebuild\"", "catchup_then_rebuild", (double)RecoveryPath.CatchupThenRebuild,
        (double)RecoveryPath.Catchup)]
    public void Each_form_of_expectation_accepts_a_matching_value_and_rejects_another(string written, string text, double good, double bad)
    {
        string file = Scripts.With("", expect: $"{{\"v2\": {{{written}}}}}");
        Assert.True(JsonSchema.FromText(ScenarioSchema.Write()).Accepts(file));
        var expectation = Assert.Single(Scripts.Parse(file).ExpectedOf(ProtocolVersion.V2));
        Assert.Equal(text, expectation.Text);
        Assert.True(expectation.Holds(good));
        Assert.False(expectation.Holds(bad));
    }

    [Fact]
    public void Columns_without_an_expectation_are_listed()
    {
        var scenario = Scripts.Parse(Scripts.With("", expect: "{\"v2\": {\"path\": \"no_gap\", \"events\": 0}, \"v1\": {}}"));
        var results = ScenarioComparison.Run(scenario).Results;
        Assert.Empty(results[0].Expected);
        Assert.Equal([RowColumns.Path, RowColumns.Events], RowColumns.Outcome.Where(column => results[2].Of(column) is not null));
        Assert.Empty(results[2].Failed);
    }
}
