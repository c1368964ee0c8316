namespace WalSweep.Tests.Sweep.Config;

/// <summary>How a config defines a version with settings of its own, and what it may not set.</summary>
public sealed class VariantReaderTests
{
    [Theory]
    [InlineData("""{ "replicas": 3 }""", "replicas", "which nodes fail", "same faults")]
    [InlineData("""{ "write_rate": "1k/s" }""", "write_rate", "burst", "same faults")]
    [InlineData("""{ "entry_bytes": "1KiB" }""", "entry_bytes", "same faults")]
    [InlineData("""{ "outage": "1s" }""", "outage", "weather", "same faults")]
    [InlineData("""{ "retention_time": "1s" }""", "retention_time", "weather.outage_gap is a multiple of it", "same faults")]
    [InlineData("""{ "retention_byte": "1GiB" }""", "protocols[1].parameters", "did you mean \"retention_bytes\"")]
    [InlineData("""{ "retention_bytes": "1PiB" }""", "protocols[1].parameters.retention_bytes", "between 4KiB and 64TiB")]
    [InlineData("""{ "max_rounds": 0 }""", "protocols[1].parameters.max_rounds", "must lie between")]
    [InlineData("""{ "wal_capacity_bytes": "1MiB" }""", "protocols[1].parameters.wal_capacity_bytes", "checkpoint_window")]
    [InlineData("""{ "retention_bytes": { "of": "retention_bytes", "times": 2 } }""", "depends on itself")]
    public void A_wrong_setting_is_refused_with_the_reason(string settings, params string[] facts) =>
        MessageAssert.Names(Refusal($$"""{ "name": "mine", "of": "v1_5", "parameters": {{settings}} }"""), facts);

    [Theory]
    [InlineData("""{ "name": "v1_5", "of": "v1_5", "parameters": {} }""", "built-in version")]
    [InlineData("""{ "name": "mine", "label": "v2.2", "of": "v1_5", "parameters": {} }""", "built-in version", "label")]
    [InlineData("""{ "name": "My own", "of": "v1_5", "parameters": {} }""", "lower-case")]
    [InlineData("""{ "name": "mine", "of": "v7", "parameters": {} }""", "protocols[1].of", "v1_5")]
    [InlineData("""{ "name": "mine", "of": "v2" }""", "needs \"rules\" or \"parameters\"")]
    [InlineData("""{ "name": "mine", "of": "v2", "promotion": "v1" }""", "belongs under \"rules\"")]
    [InlineData("""{ "name": "mine", "parameters": {} }""", "\"of\" is missing")]
    [InlineData("""{ "name": "mine", "of": "v2", "parameters": {}, "weather": {} }""", "no weather of its own")]
    [InlineData("""{ "name": "mine", "of": "v2", "parameters": {}, "durability": "sync_all" }""", "same durability")]
    [InlineData("""{ "name": "mine", "of": "v2", "max_rounds": 3 }""", "belongs under \"parameters\"")]
    [InlineData("""{ "name": "a", "of": "v2", "parameters": {} }, { "name": "a", "of": "v1", "parameters": {} }""", "listed twice")]
    [InlineData(
        """{ "name": "a", "of": "v2", "parameters": {} }, { "name": "b", "label": "A", "of": "v1", "parameters": {} }""", "mistaken")]
    public void A_wrong_variant_is_refused(string variant, params string[] facts) => MessageAssert.Names(Refusal(variant), facts);

    [Theory]
    [InlineData("""{ "promotoin": "v2" }""", "protocols[1].rules", "did you mean \"promotion\"")]
    [InlineData("""{ "promotion": "establised" }""", "protocols[1].rules.promotion", "did you mean \"established\"")]
    [InlineData("""{ "truncation": "established" }""", "expected one of v1, v1_5, v2, v2_1, v2_2, v2_3, found")]
    [InlineData("""{ "fencing": true }""", "expected one of v1")]
    [InlineData("""{ "lag_limit_entries": 5 }""", "belongs under \"parameters\"")]
    [InlineData("""{ "promotion_hold": "5s" }""", "belongs under \"parameters\"")]
    [InlineData("""["promotion"]""", "expected an object")]
    public void A_wrong_rule_is_refused_with_a_suggestion(string rules, params string[] facts) =>
        MessageAssert.Names(Refusal($$"""{ "name": "mine", "of": "v1_5", "rules": {{rules}} }"""), facts);

    [Fact]
    public void The_lock_file_has_only_the_rules_that_differ_and_a_changed_rule_makes_another_sweep()
    {
        static SweepConfig With(string rules) => Parse($$"""{ "name": "mine", "of": "v1_5", "rules": { {{rules}} } }""");
        var config = With("""  "promotion": "V2.3", "lagging": "v2" """);
        Assert.Equal(ConfigLock.Write(With("""  "promotion": "v2" """)), ConfigLock.Write(config));
        Assert.Equal(config.Protocols[1].Rules, ConfigReader.Parse(ConfigLock.Write(config), "lock", "").Protocols[1].Rules);

        var other = With("""  "promotion": "lag_limit" """);
        Assert.NotEqual(ConfigLock.Digest(other), ConfigLock.Digest(config));
        Assert.Equal(["the rule promotion of mine was v2 and is now lag_limit"], ConfigDifference.Between(config, other).Changes);
    }

    /// <summary>Release 5 refuses the key, so it stays out of the lock file of a variant that has only settings.</summary>
    [Fact]
    public void A_variant_without_rules_of_its_own_is_stored_as_before() => Assert.Equal(
        """{"name":"mine","of":"v2","parameters":{}}""",
        ConfigLock.ToJson((Variant)Parse("""{ "name": "mine", "of": "v2", "rules": {} }""").Protocols[1], withLabel: false).ToJsonString());

    [Fact]
    public void V1_5_with_a_lag_limit_can_be_named_started_from_and_redefined()
    {
        var built = Variant.V15WithLagLimit.Rules;
        Assert.Equal(built, Parse("\"V1.5 with a lag limit\"").Protocols[1].Rules);
        var tuned = Parse("""{ "name": "mine", "of": "v1_5_built", "parameters": { "lag_limit_entries": 5 } }""").Protocols[1];
        Assert.Equal((built, ProtocolVersion.V15), (tuned.Rules, tuned.ComparedWith));

        // A config for Release 5 may have used the name.
        Assert.Equal(ProtocolVersion.V1, Parse("""{ "name": "v1_5_built", "of": "v1", "parameters": {} }""").Protocols[1].Base);
    }

    [Fact]
    public void A_lag_limit_without_its_rule_gets_a_warning()
    {
        static SweepConfig Of(string of) => Parse($$"""{ "name": "mine", "of": "{{of}}", "parameters": { "lag_limit_entries": 5 } }""");
        Assert.Contains("no effect without", Assert.Single(Of("v1_5").Warnings).Message, StringComparison.Ordinal);
        Assert.Empty(Of("v1_5_built").Warnings);
    }

    [Fact]
    public void Too_many_variants_are_refused() => MessageAssert.Names(
        Refusal(string.Join(',', Enumerable.Range(0, 21).Select(n => $$"""{ "name": "n{{n}}", "of": "v2", "parameters": {} }"""))),
        "at most 20 variants");

    [Fact]
    public void Labels_are_accepted_as_names_and_give_the_same_sweep()
    {
        var byLabel = Parse("""  "V1.5", { "name": "mine", "label": "Mine", "of": "V2.2", "parameters": {} }""");
        var byName = Parse("""{ "name": "mine", "of": "v2_2", "parameters": {} }, "v1_5" """);
        Assert.Equal(["v1_5", "v2", "mine"], byLabel.Protocols.Select(version => version.Name));
        Assert.Equal(ConfigLock.Digest(byName), ConfigLock.Digest(byLabel));
    }

    [Fact]
    public void The_lock_file_keeps_a_variant_and_a_changed_setting_makes_another_sweep()
    {
        static SweepConfig With(string rounds) =>
            Parse($$"""{ "name": "mine", "label": "Mine", "of": "v2", "parameters": { "max_rounds": {{rounds}} } }""");
        var config = With("""{ "uniform": [2, 9] }""");
        var again = ConfigReader.Parse(ConfigLock.Write(config), "lock", "");
        Assert.Equal(ConfigLock.Write(config), ConfigLock.Write(again));
        Assert.Equal(("Mine", ProtocolVersion.V2), (again.Protocols[1].Label, again.Protocols[1].Base));
        Assert.Empty(ConfigDifference.Between(config, again).Changes);

        Assert.NotEqual(ConfigLock.Digest(With("3")), ConfigLock.Digest(With("4")));
        Assert.Equal(["max_rounds of mine was 3 and is now 4"], ConfigDifference.Between(With("3"), With("4")).Changes);
    }

    [Fact]
    public void The_engine_refuses_a_variant_rather_than_ignore_its_settings()
    {
        var variant = Parse("""{ "name": "mine", "of": "v2", "parameters": { "max_rounds": 3 } }""").Protocols[1];
        var parameters = new ScenarioParameters();
        var refusal = Assert.Throws<NotSupportedException>(() => Simulation.Run(variant, new Scenario(in parameters, [])));
        MessageAssert.Names(refusal.Message, "CreateSource(version)", "Base");
    }

    private static string Refusal(string variants) => Assert.Throws<ConfigException>(() => Parse(variants)).Message;

    private static SweepConfig Parse(string variants) => ConfigReader.Parse(
        Encoding.UTF8.GetBytes($$"""
            {
              "name": "test", "count": 10, "protocols": ["v2", {{variants}}],
              "weather": { "outages": 2, "outage_gap": { "of": "retention_time", "times": 0.1 } }
            }
            """),
        "test.json",
        "");
}
