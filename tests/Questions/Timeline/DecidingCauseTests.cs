using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Replay;

namespace WalSweep.Tests.Questions.Timeline;

/// <summary>An old address is blamed only for what would not happen at the same address.</summary>
public sealed class DecidingCauseTests
{
    /// <summary>The backlog always fits the retention, but V1.5 keeps it for only 5 min.</summary>
    private const string _longOutages = """
        { "name": "moved", "count": 1, "protocols": ["v1_5"],
          "parameters": { "write_rate": "100/s", "retention_bytes": "4GiB" },
          "weather": { "outage": "10min", "restart_probability": 1, "address_change_probability": 1 } }
        """;

    [Fact]
    public void A_rebuild_after_the_retention_time_is_blamed_on_that_setting()
    {
        var replay = SweepReplay.Draw(Configs.Parse(_longOutages), 0, "moved");
        var row = replay.Row(ProtocolVersion.V15);
        var story = string.Join(' ', TrialStory.For(replay, replay.Protocols));

        Assert.Equal("stale_address", row.Text(RowColumns.Reason));
        MessageAssert.InOrder(story, "rebuilt", "because the WAL was dropped after 5 min (retention_time)", "at the same address too");
        Assert.DoesNotContain("old address", story, StringComparison.Ordinal);
        MessageAssert.Names(Timelines.Content(replay, ProtocolVersion.V15).Subtitle, "(not_retained)");
    }

    [Theory]
    [InlineData("slow_control_plane_history_lost", "rebuilt a replica in 5.2 min")]
    [InlineData("restart_unnoticed", "did not recover")]
    public void The_old_address_is_blamed_if_the_replica_would_catch_up_without_it(string script, string way) => MessageAssert.Names(
        TrialStory.For(Replays.Script(script), [ProtocolVersion.V15])[0],
        $"V1.5 {way}, because the primary looked for the replica at an old address.");

    [Fact]
    public void The_pointer_of_a_map_names_the_same_cause()
    {
        var config = Configs.Parse(_longOutages);
        var map = new ClusterMap(config, new(config.Specs, config.Protocols, config.Map), new OwnValues(config).Fault());
        var trials = map.TrialsOf(ProtocolVersion.V15, default);

        Assert.Equal(Cause.StaleAddress, trials.Run(across: 600, up: 100).Reason);
        MessageAssert.Names(trials.LastCause().Words, "retention_time");
        Assert.Contains(trials.LastCause().Words, PointerTexts.Simulate(map, map.Trace(config.Protocols, 64, default), default).Texts);
    }
}
