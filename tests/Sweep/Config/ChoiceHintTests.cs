namespace WalSweep.Tests.Sweep.Config;

public sealed class ChoiceHintTests
{
    [Theory]
    [InlineData("weather.outage", "5s, 2min", "{'choice': ['5s', '2min']}")]
    [InlineData("parameters.write_rate", "1MB/s,2k/s", "{'choice': ['1MB/s', '2k/s']}")]
    [InlineData("parameters.replicas", "1,2", "{'choice': [1, 2]}")]
    [InlineData("weather.restart_probability", "0.1,0.5", "{'choice': [0.1, 0.5]}")]
    [InlineData("durability", "best_effort,sync_all", "{'choice': ['best_effort', 'sync_all']}")]
    public void A_list_with_commas_gets_a_choice_that_works(string key, string list, string choice)
    {
        Assert.EndsWith($"--set \"{key}={choice}\"", ErrorOf(key, list), StringComparison.Ordinal);
        Assert.NotNull(Load(key, choice));
    }

    [Theory]
    [InlineData("parameters.retention_bytes", "1,5GiB")]
    [InlineData("parameters.replicas", "1,000")]
    [InlineData("weather.restart_probability", "0,5")]
    public void A_comma_within_a_number_gets_no_choice(string key, string number) =>
        Assert.DoesNotContain("choice", ErrorOf(key, number), StringComparison.Ordinal);

    private static string ErrorOf(string key, string value) => Assert.Throws<ConfigException>(() => Load(key, value)).Message;

    private static SweepConfig Load(string key, string value) =>
        ConfigReader.ParseChanged("""{ "name": "own", "count": 5 }""", "c.json", [new("--set", key, value)]);
}
