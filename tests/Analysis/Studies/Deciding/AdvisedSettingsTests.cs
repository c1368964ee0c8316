using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The table gives every version the same link, and advises only what an operator could do.</summary>
public sealed class AdvisedSettingsTests
{
    private const string _v2 = "\"v2\"";

    [Theory]
    [InlineData("auto", "\"v1_5\", \"v2\"", "streamed")]
    [InlineData("held", "\"v1_5\", \"v2\"", "streamed")]
    [InlineData("auto", "\"v1_5\", \"v2_recommended\"", "streamed")]
    [InlineData("auto", """ "v1_5", { "name": "ours", "of": "v2", "parameters": { "rebuild_tail": "shared" } } """, "shared")]
    [InlineData("auto", "\"v1\", \"v1_5\"", "shared")]
    public void V1_5_is_offered_the_link_that_the_other_rows_have(string tail, string versions, string offered)
    {
        var config = Configs.Parse(DecidedSweep.ConfigOf($$""" "parameters": { "rebuild_tail": "{{tail}}" } """, versions));

        Assert.Equal(offered, new ChangeList(config, ProtocolVersion.V15).All.Single(change => change.Key == "rebuild_tail").Text);
    }

    /// <summary>The writes outrun the replay, and are more than the copy's link could carry. Only a link of their own helps.</summary>
    [Fact]
    [Heavy]
    public void On_the_same_link_tuned_V1_5_strands_as_few_replicas_as_V2()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "60k/s", "catchup_rate": "50k/s", "volume_bytes": "20GiB" }, "weather": { "outage": "2min" }
            """);

        var rows = sweep.Rows;
        var tuned = rows.Single(row => row["protocol"] == "v1_5" && row["change"] == "rebuild_tail=streamed");
        string StrandedUnder(string version) => rows.First(row => row["protocol"] == version)["not_recovered"];
        Assert.Equal(
            ["1", "0", "0", "0"], [StrandedUnder("v1_5"), tuned["not_recovered"], StrandedUnder("v1_5_patched"), StrandedUnder("v2")]);
    }

    [Theory]
    [InlineData("\"500ms\"", "20min", "30s")]
    [InlineData("\"5s\"", "10ms", "30s")]
    [InlineData("""{ "uniform": ["1s", "10s"] }""", "10ms", "30s")]
    [InlineData("\"30s\"", "20min", null)]
    [InlineData("\"2min\"", "20min", null)]
    public void No_timeout_is_tried_that_outlasts_the_clients(string timeout, string spike, string? tried)
    {
        var config = Configs.With($$"""
            "parameters": { "barrier_timeout": {{timeout}} }, "weather": { "spike_probability": 1, "spike_latency": "{{spike}}" }
            """);

        Assert.Equal(tried, new ChangeList(config, ProtocolVersion.V2).All.Find(change => change.Key == "barrier_timeout")?.Text);
    }

    /// <summary>Waiting for 30 s holds up to 30 s of writes, which are 2.3 GiB.</summary>
    [Fact]
    [Heavy]
    public void Spikes_of_minutes_get_a_timeout_of_seconds_and_its_cost_in_WAL()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "replicas": 1, "write_rate": "20k/s", "volume_bytes": "4TiB" },
            "weather": { "outages": 0, "spike_probability": 1, "spike_latency": { "log_uniform": ["100ms", "20min"] },
                         "spike_duration": { "log_uniform": ["1s", "1h"] } }
            """, _v2);

        var row = sweep.Table.Rows.Single(row => row.Changes is [{ Key: "barrier_timeout" }]);
        var timeoutS = row.Changes[0].Number;
        Assert.InRange(timeoutS, 10, 30);
        Assert.InRange(row.Result[Measure.PeakWal] / (20_000 * 4096.0), 0.8 * timeoutS, timeoutS);
    }

    [Fact]
    [Heavy]
    public void On_disks_the_advice_keeps_the_old_data_and_loses_no_writes()
    {
        var disks = ConfigReader.Load(Golden.PathOf("configs/disks.json")).With([ProtocolVersion.V2]).EndingAt(12_000);

        var table = new Lab(default).Get(new TableStudy(disks))!;

        Assert.True(table.Rows[0].Result[Measure.Lost] > 0);
        Assert.Contains("rebuild_target=beside", table.Advice!.Changes.Select(change => change.ToString()));
        Assert.Equal(0, table.Advice.Result[Measure.Lost]);
    }

    /// <summary>In one scenario, the replicas replay too slowly together, and both are copied. The primary fails meanwhile.</summary>
    [Theory]
    [Heavy]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public void Keeping_the_old_data_is_offered_only_where_it_stops_a_loss(int diskLoss, bool isOffered)
    {
        var sweep = DecidedSweep.Of($$"""
            "parameters": { "write_rate": "100/s", "catchup_rate": { "uniform": ["130/s", "190/s"] }, "volume_bytes": "500GiB" },
            "weather": { "outage": { "uniform": ["1s", "5min"] }, "correlated_probability": 1, "primary_losses": 1,
                         "disk_loss_probability": {{diskLoss}}, "primary_loss_delay": "20min", "primary_loss": "10min" }
            """, _v2);

        var offered = sweep.Rows.FindAll(row => row["change"].Contains("rebuild_target=beside", StringComparison.Ordinal));
        Assert.Equal(isOffered, sweep.Rows[0]["losses"] != "0");
        Assert.Equal(isOffered, offered.Count > 0);
        Assert.All(offered, row => Assert.Equal("0", row["losses"]));
    }
}
