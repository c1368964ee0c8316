using System.Text.Json.Nodes;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>The advice for a config is followed as a user would, and then tried with the engine alone, on another seed.</summary>
public sealed class ConfigAdviceTests
{
    private const int _scenarios = 2_000;

    /// <summary>Ten minutes of 5,000 entries of 4 KiB a second are 11.5 GiB. Replaying them is faster than a copy.</summary>
    private const string _smallDevice = """
        "parameters": { "write_rate": "5k/s", "catchup_rate": "20k/s", "wal_capacity_bytes": "10GiB", "volume_bytes": "50GiB" },
        "weather": { "outage": "10min" }
        """;

    /// <summary>A copy of this volume misses 48.8 GiB, which a held copy cannot keep on this device.</summary>
    private const string _oneReplica = """
        "parameters": { "replicas": 1, "write_rate": "5k/s", "catchup_rate": "20k/s", "volume_bytes": "500GiB" },
        "weather": { "outage": { "log_uniform": ["10s", "1h"] } }
        """;

    private const string _remoteSite = """
        "durability": "sync_all", "weather": { "outage": { "log_uniform": ["10s", "4h"] }, "restart_probability": 0.1 },
        "parameters": { "replicas": 1, "write_rate": "12MiB/s", "catchup_rate": { "log_uniform": ["20MiB/s", "60MiB/s"] },
          "volume_bytes": "2TiB", "rebuild_rate": "50MiB/s", "wal_capacity_bytes": "64GiB", "retention_bytes": "8GiB" }
        """;

    [Theory]
    [Heavy]
    [InlineData("v1_5", _smallDevice)]
    [InlineData("v2", _smallDevice)]
    [InlineData("v2_1", _oneReplica)]
    [InlineData("v1_5", _oneReplica)]
    [InlineData("v2", _oneReplica)]
    [InlineData("v2_recommended", _oneReplica)]
    [InlineData("v1_5", _remoteSite)]
    [InlineData("v2", _remoteSite)]
    [InlineData("v2_3", _remoteSite)]
    public void With_the_advice_replicas_catch_up_and_writes_go_on(string version, string cluster)
    {
        var advice = Answer(version, cluster).Json(todayBytes: null)["versions"]![0]!["advice"]!.AsArray();
        var followed = JsonOf(version, cluster);
        followed["seed"] = 77;
        foreach (var (name, value) in advice.Select(setting => ((string)setting!["name"]!, (string)setting["value"]!)))
        {
            (name == "durability" ? followed : followed["parameters"]!)[name] = name == "replicas" ? 2 : value;
        }

        var outcomes = Outcomes(Parse(followed));

        Assert.Contains(advice, setting => (string?)setting!["name"] == "wal_capacity_bytes");
        Assert.All(outcomes, outcome => Assert.Equal(Ending.Completed, outcome.Ended));
        Assert.InRange(outcomes.Count(outcome => outcome.Rebuilds > 0), 0, 0.02 * _scenarios);
        Assert.InRange(outcomes.Count(outcome => outcome.BlockedS > 1), 0, outcomes.Count(outcome => outcome.Rebuilds > 0));
    }

    [Fact]
    public void The_answer_names_every_setting_and_shows_its_row() => Assert.Matches(
        @"^V1\.5 needs 11\.5 GiB of WAL for all outages\. Set retention_bytes=11\.5GiB retention_time=11min wal_capacity_bytes=12GiB\n"
            + @"(.*\n)*V1\.5 today +0 % +none +none .*\n> resized +100 % +none +none +3\.3\d? min +11\.5 GiB\n",
        Text("v1_5", _smallDevice));

    [Fact]
    public void A_device_that_is_too_small_is_raised_although_the_retention_is_enough() => MessageAssert.Names(
        Text("v1_5", """
            "parameters": { "write_rate": "5k/s", "retention_bytes": "20GiB", "retention_time": "none", "wal_capacity_bytes": "10GiB" },
            "weather": { "outage": "10min" }
            """),
        "Set wal_capacity_bytes=12GiB\n");

    /// <summary>A catch-up of ten minutes does not fit a reservation of five.</summary>
    [Fact]
    public void A_reservation_that_expires_during_the_catch_up_is_raised() => MessageAssert.Names(
        Text("v2", """
            "parameters": { "write_rate": "100/s", "catchup_rate": "200/s", "volume_bytes": "1TiB", "reservation_ttl": "5min" },
            "weather": { "outage": "10min" }
            """),
        " reservation_ttl=10min\n");

    /// <summary>Each round shrinks the backlog by a tenth, so 60,000 entries need far more than eight.</summary>
    [Fact]
    public void A_budget_with_which_no_size_helps_is_named_with_the_size_without_it() => Assert.Matches(
        @"^V2 with max_rounds none needs 23\d MiB of WAL for all outages\. Set max_rounds=none retention_bytes=23\dMiB\n",
        Text("v2", """
            "parameters": { "write_rate": "900/s", "catchup_rate": "1k/s", "volume_bytes": "1TiB", "max_rounds": 8 },
            "weather": { "outage": "66s" }
            """));

    [Fact]
    public void Settings_that_are_enough_are_not_lowered() => MessageAssert.Names(
        Text("v2", """ "parameters": { "retention_bytes": "8GiB" }, "weather": { "outage": "10s" } """), "Today's settings are enough.");

    /// <summary>A copy of 10 GiB takes under a minute, and the catch-up over three.</summary>
    [Fact]
    public void A_catch_up_that_is_slower_than_a_rebuild_is_not_advised_but_gets_its_settings()
    {
        var small = _smallDevice.Replace("50GiB", "10GiB", StringComparison.Ordinal);

        MessageAssert.InOrder(Text("v2", small), "because today's rebuilds are faster", "wal_capacity_bytes=12GiB", "\n  resized");
        Assert.Empty(Answer("v2", small).Json(todayBytes: null)["versions"]![0]!["advice"]!.AsArray());
    }

    /// <summary>Both replicas fail together, so a quorum does not help.</summary>
    [Fact]
    public void A_stall_is_named_first_and_best_effort_is_left_to_the_user()
    {
        const string Together = """ "weather": { "outage": "10min", "correlated_probability": 1 } """;
        var text = Text("v2", Together);

        Assert.StartsWith("Writes stall in most outages, because sync_quorum waits", text, StringComparison.Ordinal);
        MessageAssert.InOrder(text, "V2 with best_effort needs", "can lose acknowledged writes", "\n  resized with best_effort");
        Assert.DoesNotContain("> resized", text, StringComparison.Ordinal);
        Assert.Equal("writes_stop", (string?)Answer("v2", Together).Json(todayBytes: null)["finding"]);
    }

    /// <summary>V1.5 forgets for whom it kept WAL when a primary is lost, so the advice cannot be to keep more.</summary>
    [Fact]
    public void A_lost_primary_is_named_as_the_reason_why_no_size_helps() => MessageAssert.Names(
        Text("v1_5", """ "weather": { "outage": "40s", "primary_losses": 1 } """), "a new primary no longer keeps the WAL");

    [Fact]
    public void A_config_without_outages_gets_one_sentence() =>
        Assert.Equal("This config has no outages, so it needs no WAL for a catch-up.", Text("v2", """ "weather": { "outages": 0 } """));

    private static JsonNode JsonOf(string version, string cluster) =>
        JsonNode.Parse($$"""{ "name": "x", "count": 1, "protocols": ["{{version}}"], {{cluster}} }""")!;

    private static SweepConfig Parse(JsonNode json) => ConfigReader.Parse(Encoding.UTF8.GetBytes(json.ToJsonString()), "x.json", "");

    private static ConfigAnswer Answer(string version, string cluster) =>
        new(Parse(JsonOf(version, cluster)), target: 0.99, isDecimal: false, _scenarios);

    private static string Text(string version, string cluster) =>
        string.Join('\n', Answer(version, cluster).Lines(perMonth: null)).Replace('\u00a0', ' ');

    private static List<Outcome> Outcomes(SweepConfig config)
    {
        var drawn = new ScenarioBuffer(config.CreateSource());
        return [.. Enumerable.Range(0, _scenarios).Select(index => Simulation.Run(config.Protocols[0], drawn.Draw(index).Scenario))];
    }
}
