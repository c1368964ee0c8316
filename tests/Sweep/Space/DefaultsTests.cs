using System.Text.Json.Nodes;
using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;
using WalSweep.Tests.Sweep.Scenarios;

namespace WalSweep.Tests.Sweep.Space;

/// <summary>The defaults of rebuild_tail and catchup_rate, and what stored files mean without these keys.</summary>
public sealed class DefaultsTests : IDisposable
{
    private static readonly Fault[] _emptyReplica = [new(0, FaultKind.StartsNeedingRebuild, Node: 1)];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void V2_and_its_ablations_stream_and_the_other_versions_hold()
    {
        string[] holding = ["v1", "v1_5", "v1_5_built", "v2_1", "v2_2", "v2_3", "v2_amended"];

        Assert.Equal(holding, Variant.Named.Where(version => !Streams(version.Base)).Select(version => version.Name).Order());
        Assert.All(Variant.Named, version => Assert.Equal(Streams(version.Base), Parse("").Specs.Streams(version)));
    }

    [Fact]
    public void The_rule_rebuild_grant_decides_in_a_mix()
    {
        static bool StreamsWith(string version, string grant) =>
            Streams(ProtocolVersion.Mix("mix", "Mix", RuleSet.Of(version).With(Rule.RebuildGrant, grant)));

        Assert.True(StreamsWith(Behaviour.V15, Behaviour.V2));
        Assert.False(StreamsWith(Behaviour.V2, Behaviour.V21));
        Assert.False(StreamsWith(Behaviour.V2, Behaviour.V15));
    }

    [Fact]
    public void Another_programs_variant_of_V2_streams_unless_it_says_otherwise()
    {
        ProtocolVersion[] own = [ProtocolVersion.Create<LikeV2>("like", "Like"), ProtocolVersion.Create<HoldingV2>("holding", "Holding")];
        File.WriteAllText(_folder["own.json"], """{ "name": "t", "count": 1, "protocols": ["holding", "like"] }""");
        File.WriteAllBytes(_folder[ConfigLock.FileName], ConfigLock.Write(ConfigReader.Load(_folder["own.json"], own)));

        var recorded = ConfigReader.LoadRecord(_folder[ConfigLock.FileName]);

        Assert.Equal([true, false], own.Select(Streams));
        Assert.Equal(["like"], recorded.Protocols.Where(recorded.Specs.Streams).Select(version => version.Name));
    }

    [Fact]
    public void Plain_V2_has_the_rows_of_a_variant_that_streams()
    {
        File.WriteAllText(_folder["t.json"], """
            { "name": "t", "count": 400, "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "correlated_probability": 0.3 },
              "parameters": { "catchup_rate": { "log_uniform": ["500/s", "20k/s"] } },
              "protocols": ["v1_5", "v2", { "name": "streams", "of": "v2", "parameters": { "rebuild_tail": "streamed" } },
                { "name": "holds", "of": "v2", "parameters": { "rebuild_tail": "held" } }] }
            """);
        TestCli.Expect(ExitCode.Done, "run", _folder["t.json"], "--out", _folder["out"], "--no-report");

        var rows = StoredRows.Of(_folder["out"]).ToLookup(row => row["protocol"]);
        List<string> ValuesOf(string name) => [.. rows[name].Select(row => string.Join(' ', row.Where(one => one.Key != "protocol")))];

        Assert.Equal(400, ValuesOf("v2").Count);
        Assert.Equal(ValuesOf("streams"), ValuesOf("v2"));
        Assert.Contains(rows["holds"], row => row["ended"] != "completed");
        Assert.All(rows["v1_5"], row => Assert.Equal("held", row["rebuild_tail"]));
    }

    [Fact]
    public void A_lock_states_the_tail_and_one_without_the_key_means_held()
    {
        var json = JsonNode.Parse(ConfigLock.Write(Parse("")))!;
        Assert.Equal("auto", (string?)json["parameters"]!["rebuild_tail"]);

        json["parameters"]!.AsObject().Remove("rebuild_tail");
        File.WriteAllText(_folder[ConfigLock.FileName], json.ToJsonString());
        var stored = ConfigReader.Load(_folder[ConfigLock.FileName]);

        Assert.Equal(RebuildTail.Held, stored.Specs.RebuildTailOf(ProtocolVersion.V2));
        Assert.Equal(ConfigLock.Digest(Parse(""" "rebuild_tail": "held" """)), ConfigLock.Digest(stored));
        Assert.NotEqual(ConfigLock.Digest(Parse("")), ConfigLock.Digest(stored));
    }

    [Fact]
    public void A_scenario_file_without_the_keys_keeps_the_values_that_it_was_saved_with()
    {
        var parameters = Scripts.Parse(Scripts.With(""" "parameters": { "write_rate": "2/s" } """)).Parameters;

        Assert.Equal((RebuildTail.Held, 10), (parameters.RebuildTail, parameters.CatchupRatePerS));
    }

    [Fact]
    public void A_saved_example_states_both_defaults()
    {
        var example = new Example(Durability.SyncQuorum, [], []).With(VolumeParameters.WriteRate, 2);

        var saved = ScenarioReader.Parse(example.ToJson("t", expect: []), "t.json").Parameters;

        Assert.Equal((RebuildTail.Auto, 5_000), (saved.RebuildTail, saved.CatchupRatePerS));
        Assert.Equal(example.Resolve(), saved);
    }

    [Theory]
    [InlineData("", 5, 5_000)]
    [InlineData(""", "catchup_rate": { "of": "write_rate", "times": 5 }""", 5, 0)]
    [InlineData(""", "catchup_rate": { "of": "write_rate", "times": 2, "at_least": "4MiB/s" }""", 2, 1_024)]
    public void A_catchup_rate_is_raised_to_its_least_value_in_every_scenario(string given, double times, double leastPerS)
    {
        var config = Parse($$""" "write_rate": { "log_uniform": ["1/s", "100k/s"] }{{given}}""");
        var drawn = new ScenarioBuffer(ConfigReader.Parse(ConfigLock.Write(config), "again.json", "").CreateSource());

        Assert.Equal((Math.Max(times, leastPerS), times * 100_000), config.Specs.Support(VolumeParameters.CatchupRate));
        Assert.All(Enumerable.Range(0, 200), scenario =>
        {
            var parameters = drawn.Draw(scenario).Parameters;
            Assert.Equal(Math.Max(leastPerS, times * parameters.WriteRatePerS), parameters.CatchupRatePerS);
        });
    }

    [Fact]
    public void Only_catchup_rate_can_have_a_least_value()
    {
        var refusal = Assert.Throws<ConfigException>(
            () => Parse(""" "snapshot_lag": { "of": "checkpoint_window", "times": 1, "at_least": "1MiB" } """));

        Assert.Contains("at_least", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>After a streamed copy there is nothing to replay, so only the volume is sent.</summary>
    private static bool Streams(ProtocolVersion version)
    {
        var volume = ScenarioParameters.For(_emptyReplica, p => p with { VolumeBytes = Units.GiB });
        var outcome = Simulation.Run(version, new Scenario(in volume, _emptyReplica));
        Assert.Equal(1, outcome.Rebuilds);
        return outcome.TransferredBytes == volume.VolumeBytes;
    }

    private static SweepConfig Parse(string parameters) =>
        ConfigReader.ParseChanged($$"""{ "name": "t", "count": 1, "parameters": { {{parameters}} } }""", "t", []);

    private readonly struct LikeV2 : IVariantOfV2;

    private readonly struct HoldingV2 : IVariantOfV2
    {
        public static bool StreamsByDefault => false;
    }
}
