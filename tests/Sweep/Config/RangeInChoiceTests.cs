namespace WalSweep.Tests.Sweep.Config;

/// <summary>A choice cannot hold a range. The error shows how to get "off, or a range".</summary>
public sealed class RangeInChoiceTests
{
    private const string _range = """{ "uniform": ["1s", "1min"] }""";

    [Theory]
    [InlineData($$"""["0s", {{_range}}]""")]
    [InlineData("""[["1s", "1min"], "0s"]""")]
    [InlineData($$"""{ "values": ["0s", {{_range}}], "weights": [1, 3] }""")]
    public void The_suggested_variant_turns_a_setting_off(string choice)
    {
        var error = ErrorOf("parameters", "promotion_hold", choice);
        MessageAssert.Names(error, "a choice takes only plain values");

        var variant = error[error.IndexOf('{', StringComparison.Ordinal)..];
        var config = Configs.With($$""" "protocols": ["v2", {{variant}}], "parameters": { "promotion_hold": {{_range}} } """);
        var holdsS = config.Protocols.Select(version => config.Specs.For(version).Support(RecoveryParameters.PromotionHold));
        Assert.Equal([(1.0, 60.0), (0.0, 0.0)], holdsS);
    }

    [Fact]
    public void What_a_variant_cannot_set_needs_a_second_sweep() =>
        MessageAssert.Fits("…plain values…--set weather.burst_delay=\"0s\"", ErrorOf("weather", "burst_delay", $"[\"0s\", {_range}]"));

    [Fact]
    public void Without_a_plain_value_the_advice_is_to_list_values() =>
        MessageAssert.Fits("…plain values…values from the range instead", ErrorOf("weather", "burst_delay", $"[{_range}, {_range}]"));

    private static string ErrorOf(string section, string key, string choice) =>
        Configs.ErrorsOf($$"""{ "name": "x", "count": 1, "{{section}}": { "{{key}}": { "choice": {{choice}} } } }""");
}
