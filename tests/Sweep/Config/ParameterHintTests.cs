using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Sweep.Config;

/// <summary>An unknown parameter gets the keys that share its words, and the page that lists all keys.</summary>
public sealed class ParameterHintTests
{
    private const string _page = "docs/parameters.md";

    [Theory]
    [InlineData("parameters", "rtt", "\"latency\"? …one way")]
    [InlineData("weather", "rtt", "\"latency\" under \"parameters\"? ")]
    [InlineData("weather", "gap", "\"outage_gap\" or \"primary_loss_gap\"? ")]
    [InlineData("weather", "new_address_probability", "\"address_change_probability\"? ")]
    [InlineData("parameters", "device_size", "\"wal_capacity_bytes\"? ")]
    [InlineData("parameters", "replay_throttle", "\"catchup_rate\"? ")]
    [InlineData("parameters", "rebuild_bandwidth", "\"rebuild_rate\"? ")]
    [InlineData("parameters", "replica_count", "\"replicas\"? ")]
    [InlineData("weather", "outage_duration", "…\"outage\"? ")]
    public void Keys_are_suggested_by_their_words_and_descriptions(string section, string key, string hint) =>
        MessageAssert.Fits($"…unknown key \"{key}\"; did you mean {hint}…{_page}…", ErrorsOf(section, key));

    [Theory]
    [InlineData("zebra")]
    [InlineData("zebra_bytes")]
    [InlineData("zebra_okapi_latency")]
    [InlineData("42")]
    public void A_key_with_only_common_or_unknown_words_gets_just_the_page(string key) =>
        MessageAssert.Fits($"…unknown key \"{key}\"; {_page}…", ErrorsOf("parameters", key));

    [Fact]
    public void A_typo_in_the_wrong_section_gets_its_key_and_section() =>
        MessageAssert.Has("did you mean \"burst_factor\" under \"weather\"?", ErrorsOf("parameters", "burst_facter"));

    [Fact]
    public void Variants_and_scripted_scenarios_get_suggestions_too()
    {
        const string Parameters = """ "parameters": { "ping": "1ms" } """;
        const string Sweep = $$"""{ "name": "x", "count": 1, "protocols": [{ "name": "a", "of": "v2", {{Parameters}} }] }""";
        MessageAssert.Has("did you mean \"latency\"?", Configs.ErrorsOf(Sweep));
        MessageAssert.Has("did you mean \"latency\"?", Scripts.ErrorsOf(Scripts.With(Parameters)));
    }

    private static string ErrorsOf(string section, string key) =>
        Configs.ErrorsOf($$"""{ "name": "x", "count": 1, "{{section}}": { "{{key}}": 1 } }""");
}
