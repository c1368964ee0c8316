using System.Text.Json;
using WalSweep.Tests.Analysis.CellTables;
using WalSweep.Tests.Sweep.Space;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>A row file's metadata gives every parameter that has no column, so the config is not needed.</summary>
public sealed class SweepMetadataTests
{
    private static readonly string[] _kinds = ["constant", "multiple", "auto"];

    [Fact]
    public void Metadata_records_constants_fixed_multiples_and_automatic_rules()
    {
        var metadata = MetadataOf(Load("bursty"));
        Assert.Equal("4096B", metadata["walsweep.constant.entry_bytes"]);
        Assert.Equal("none", metadata["walsweep.constant.max_catchup_time"]);
        Assert.Equal("4194304B", metadata["walsweep.constant.snapshot_lag"]);
        Assert.Equal("wal_capacity_bytes − checkpoint_window", metadata["walsweep.auto.rebuild_reservation_bytes"]);
        Assert.StartsWith("max(1024, ", metadata["walsweep.auto.inflight_entries"], StringComparison.Ordinal);
        Assert.StartsWith("last fault + ", metadata["walsweep.auto.horizon"], StringComparison.Ordinal);

        metadata = MetadataOf(
            WalSweep.Tests.Sweep.Config.Configs.With("\"parameters\": {\"write_rate\": {\"uniform\": [\"1k/s\", \"2k/s\"]}}"));
        Assert.Equal("{\"at_least\":\"5000/s\",\"of\":\"write_rate\",\"times\":5}", metadata["walsweep.multiple.catchup_rate"]);
    }

    [Theory]
    [InlineData("bursty")]
    [InlineData("extremes")]
    [InlineData("failover")]
    public void Every_parameter_is_either_a_column_or_in_the_metadata(string name)
    {
        var config = Load(name);
        var metadata = MetadataOf(config);
        foreach (var definition in ParameterSpace.All)
        {
            string[] kinds = [.. _kinds.Where(kind => metadata.ContainsKey($"walsweep.{kind}.{definition.Key}"))];
            bool isColumn = config.Specs.Varied.Concat(config.OwnParameters).Contains(definition)
                || (definition.IsWeatherFact && config.Specs[definition] is DrawnSpec);
            bool isNewDefault = definition.IsNew && ConfigLock.IsStoredDefault(config.Specs, definition);
            Assert.True(kinds.Length == (isColumn || isNewDefault ? 0 : 1), $"{definition.Key}: {string.Join(", ", kinds)}");
        }
    }

    [Fact]
    public void Metadata_matches_the_parameters_of_the_drawn_scenarios()
    {
        var config = WalSweep.Tests.Sweep.Config.Configs.With(
            """
            "parameters": {
              "write_rate": { "uniform": ["1k/s", "2k/s"] }, "checkpoint_window": { "uniform": ["8MiB", "16MiB"] },
              "wal_capacity_bytes": "4GiB",
              "snapshot_lag": { "of": "checkpoint_window", "times": 0.3 }, "fsync": { "of": "latency", "times": 0.5 }
            }
            """);
        var metadata = MetadataOf(config);
        Assert.Equal("0.0005s", metadata["walsweep.constant.fsync"]);
        var scene = new Scene(config);
        for (int scenario = 0; scenario < 50; scenario++)
        {
            scene.Draw(scenario);
            var p = scene.Parameters;
            Assert.Equal((p.FsyncS, p.WalCapacityBytes), (0.0005, 4.0 * (1 << 30)));
            Assert.Equal(p.CatchupRatePerS, p.WriteRatePerS * TimesOf(metadata, "catchup_rate", "write_rate"));
            Assert.Equal(
                p.SnapshotLagBytes, Math.Floor((p.CheckpointWindowBytes * TimesOf(metadata, "snapshot_lag", "checkpoint_window")) + 0.5));
        }
    }

    [Fact]
    public void Every_metadata_key_is_documented()
    {
        string page = Golden.Read(CellDocumentationTests.Page);
        foreach (string key in MetadataOf(Load("extremes")).Keys.Union(MetadataOf(Load("failover")).Keys))
        {
            string group = key.Split('.') is [var first, var second, _] ? $"{first}.{second}." : key;
            Assert.True(page.Contains($"`{group}", StringComparison.Ordinal), $"the page does not mention {key}");
        }
    }

    private static SweepConfig Load(string name) => ConfigReader.Load(ShippedConfigs.PathOf(name));

    private static Dictionary<string, string> MetadataOf(SweepConfig config) =>
        new SweepJob(config, new RunOptions { Origin = "here", Threads = 1 }, config.RowsEvery).Metadata.ToDictionary();

    private static double TimesOf(Dictionary<string, string> metadata, string key, string expectedBase)
    {
        using var multiple = JsonDocument.Parse(metadata[$"walsweep.multiple.{key}"]);
        Assert.Equal(expectedBase, multiple.RootElement.GetProperty("of").GetString());
        return multiple.RootElement.GetProperty("times").GetDouble();
    }
}
