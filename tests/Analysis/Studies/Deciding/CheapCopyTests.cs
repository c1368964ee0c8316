using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>A rebuild is no harm if the replay that would replace it takes clearly longer.</summary>
public sealed class CheapCopyTests
{
    /// <summary>V1.5 with a dirty bitmap copies three tenths of what it missed, at the rate of a replay.</summary>
    private const string _bitmap = """
        { "name": "x", "count": 400,
          "protocols": ["v2_recommended", { "name": "ours", "of": "v1_5",
            "rules": { "promotion": "established", "epoch_on_restart": "v2", "truncation": "v2", "fencing": "v2" },
            "parameters": { "retention_bytes": "8GiB", "retention_time": "none", "changed_fraction": 0.3, "rebuild_target": "beside" } }],
          "parameters": { "entry_bytes": "16KiB", "write_rate": { "log_uniform": ["10MB/s", "80MB/s"] }, "catchup_rate": "200MB/s",
            "rebuild_rate": "200MB/s", "volume_bytes": "500GiB", "wal_capacity_bytes": "64GiB", "retention_bytes": "56GiB",
            "rebuild_tail": "shared", "reservation_ttl": "none" },
          "weather": { "outage": { "log_uniform": ["30s", "12min"] }, "restart_probability": 0.99 } }
        """;

    private const string _smallVolume = """
        "parameters": { "write_rate": "2GB/h", "catchup_rate": "8MB/s", "retention_bytes": "500GB", "retention_time": "none",
                        "wal_capacity_bytes": "30GB", "volume_bytes": "900MB", "rebuild_rate": "40MB/s" },
        "weather": { "outage": { "uniform": ["2h", "36h"] } }
        """;

    /// <summary>The replay of 10 min of writes takes 150 s. A copy takes 5.1 s for each GiB, and its outage is only one in ten.</summary>
    [Theory]
    [InlineData("20GiB", true)]
    [InlineData("28GiB", false)]
    [InlineData("200GiB", false)]
    public void Only_copies_that_are_clearly_faster_than_their_replays_are_cheap(string volume, bool isCheap)
    {
        var config = Configs.Parse(DecidedSweep.ConfigOf($$"""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "5k/s", "volume_bytes": "{{volume}}", "retention_bytes": "64MiB" },
            "weather": { "outage": { "choice": { "values": ["5s", "10min"], "weights": [9, 1] } } }
            """, "\"v2\""));
        var study = new DecidingRows(config, new(default));
        var copying = study.Simulate(ProtocolVersion.V2, RowRole.AsConfigured).Result;
        var replaying = study.Simulate(ProtocolVersion.V2, RowRole.Settings, new ChangeList(config, ProtocolVersion.V2).Retention!).Result;

        Assert.Equal(isCheap, CheapCopies.Explain(copying, replaying));
        Assert.False(CheapCopies.Explain(replaying, copying));
        Assert.Equal(!isCheap, RowRules.CutsHarm(replaying, copying));
        Assert.Equal(!isCheap, RowRules.DoesHarm(copying, replaying));
    }

    [Fact]
    [Heavy]
    public void A_dirty_bitmap_is_not_advised_to_replay_more()
    {
        var sweep = new DecidedSweep(_bitmap);

        Assert.DoesNotContain(sweep.ChangesOf("ours"), change => change.Contains("GiB", StringComparison.Ordinal));
        MessageAssert.InOrder(sweep.Words, "build ours, which is clearly better than V2 recommended here.");
    }

    /// <summary>A copy takes 23 s, and the replay of even the shortest outage 9 min.</summary>
    [Fact]
    [Heavy]
    public void A_small_volume_gets_a_small_retention_which_ends_the_stalls_and_the_long_replays()
    {
        var sweep = DecidedSweep.Of(_smallVolume);

        Assert.Equal(["retention_bytes=64MiB"], sweep.ChangesOf("v1_5"));
        Assert.Equal("retention_bytes=64MiB", sweep.Advice);
        Assert.Matches(@"\nV1.5 100 % none \d\d % [\d.]+ h .*\nretention_bytes=64MiB 0 % none none [\d.]+ s 64 MiB\n", sweep.Text);
    }

    /// <summary>A copy takes 51 s, as does the replay of 0.8 GiB. The longest replays take 15 min.</summary>
    [Fact]
    [Heavy]
    public void A_retention_is_cut_only_to_where_replays_are_faster()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "5k/s", "volume_bytes": "10GiB", "retention_bytes": "14GiB",
                            "reservation_ttl": "none" },
            "weather": { "outage": { "log_uniform": ["1s", "1h"] } }
            """, "\"v2\"");

        Assert.Equal("retention_bytes=815MiB", sweep.Advice);
    }
}
