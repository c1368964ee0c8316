namespace WalSweep.Tests.Questions.Nodes;

/// <summary>
/// Four volumes of 10 GiB write 1 MiB/s each. On a free link they replay four times as fast as they copy, so their gap is about 40 GiB.
/// On a crowded one both are equally slow, so it is about the volume.
/// </summary>
public sealed class AutoRetentionOnLinkTests
{
    private const double _crowdedBytesPerS = 44 * Units.MiB, _freeBytesPerS = 100 * Units.GiB;

    [Theory]
    [InlineData(_crowdedBytesPerS, "auto", "9000s")]
    [InlineData(_crowdedBytesPerS, "auto", "12000s")]
    [InlineData(_crowdedBytesPerS, "shared", "12000s")]
    [InlineData(_freeBytesPerS, "auto", "12000s")]
    [InlineData(_freeBytesPerS, "auto", "50000s")]
    public void The_node_is_whole_as_soon_as_by_the_faster_of_replaying_and_copying(double bytesPerS, string tail, string outage)
    {
        double WholeS(string retention)
        {
            var scenario = NodeRun.Source(4, $$"""
                "parameters": { "volume_bytes": "10GiB", "write_rate": "1MiB/s", "catchup_rate": "800MiB/s", "rebuild_rate": "200MiB/s",
                  "wal_capacity_bytes": "1TiB", "reservation_ttl": "none", "rebuild_tail": "{{tail}}", "retention_bytes": "{{retention}}" },
                "weather": { "outage": "{{outage}}", "restart_probability": 0 }
                """).Draw(0);
            return NodeRun.Of(ProtocolVersion.V2, scenario, bytesPerS).Outcome.WholeS;
        }

        var (replayS, copyS) = (WholeS("512GiB"), WholeS("4MiB"));

        Assert.NotInRange(replayS / copyS, 0.95, 1.05);
        Assert.Equal(Math.Min(replayS, copyS), WholeS("auto"), tolerance: 0.01);
    }
}
