using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.Questions.Sizing.SizeCalls;

namespace WalSweep.Tests.Questions.Sizing;

/// <summary>V2.2 reserves WAL by itself, so <c>size</c> finds how much its device must hold.</summary>
public sealed class DeviceSizeTests
{
    private const string Cluster = "--protocol v2_2 --write-rate 20MB/s";

    /// <summary>
    /// 41 s of writes are 820 MB. A copy ends after 1 + 51.2 s, in which 100 MB/s replay 5,220 MB. With the snapshot's lag of 4 MiB,
    /// that is 261.2 s of writes, of which 1 s is for the reconnect.
    /// </summary>
    [Fact]
    public void The_answer_gives_the_device_size_and_the_outage_after_which_V22_copies()
    {
        var lines = Lines($"{Cluster} --outage 40s --retention 256MB");
        Assert.Matches("^Raise the WAL device's size from 256 Mi?B to 821 MB to avoid a rebuild after an outage of 40 s", lines[0]);
        Assert.StartsWith("After an outage of more than 260 s, V2.2 may rebuild", lines[2], StringComparison.Ordinal);
        Assert.StartsWith("Today's WAL device of 256 MB covers an outage of up to 11.7 s", lines[3], StringComparison.Ordinal);

        var json = JsonOf($"{Cluster} --outage 40s");
        Assert.Equal("wal_capacity_bytes", (string)json["sizes_are"]!);
        Assert.Equal(260.2, (double)json["copies_after_s"]!, 0.1);
        Assert.False((bool)json["copies_only_with_replica_in_sync"]!);
        Assert.Null(JsonOf("--write-rate 20MB/s --outage 40s")["sizes_are"]);
    }

    [Fact]
    public void No_device_helps_where_a_copy_is_faster() => Assert.Equal(
        [
            "More WAL does not help V2.2. After an outage of more than 260 s it rebuilds, because it expects that to be faster.",
            "For outages of up to 260 s, a WAL device of 4.87 GiB is enough.",
        ],
        Lines($"{Cluster} --outage 10h")[..2]);

    /// <summary>Writes are paced to 7.5 MB/s. So 820 MB take 109 s, in which 62.5 % of the writes are held back.</summary>
    [Fact]
    public void The_answer_says_how_much_pacing_slows_writes() => Assert.EndsWith(
        "as much as a write stall of 68 s.", Lines($"{Cluster} --outage 40s --catchup-rate 15MB/s")[1], StringComparison.Ordinal);

    /// <summary>A quarter of the writes is 5 MB/s, which may be 90 % of the catch-up rate.</summary>
    [Fact]
    public void The_replay_rate_that_is_needed_allows_for_pacing() => Assert.StartsWith(
        "Replay has to reach 5.56 MB/s.", Lines($"{Cluster} --outage 10s --catchup-rate 2MB/s")[1], StringComparison.Ordinal);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0.95, 1)]
    public void The_saved_device_is_just_large_enough(double share, int rebuilds)
    {
        using var folder = new TemporaryFolder();
        Lines($"{Cluster} --outage 40s", "--save", folder["my.json"]);
        var (source, timeline) = (ConfigReader.Load(folder["my.json"]).CreateSource(), new Fault[ScenarioSource.TimelineCapacity]);
        var faults = source.Draw(0, out var parameters, timeline, new double[source.VariedCount], out _);
        parameters.WalCapacityBytes *= share;

        Assert.Equal(rebuilds, Simulation.Run(ProtocolVersion.V22, new Scenario(in parameters, timeline.AsSpan(0, faults))).Rebuilds);
    }

    [Fact]
    [Heavy]
    public void The_answer_for_a_config_sizes_the_WAL_device()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 10, "protocols": ["v2_2"], "parameters": { "wal_capacity_bytes": "200MiB" },
              "weather": { "outage": { "uniform": ["1s", "10min"] } } }
            """);
        var answer = Answer("--target 20%", folder["x.json"]);

        // At 1,000 entries of 4 KiB a second, 200 MiB last 51.2 s, and a copy is faster after 262 s.
        Assert.Matches(@"^V2\.2 needs a WAL device of 4\d\d MiB for 20 % of outages\. Set wal_capacity_bytes=4\d0MiB\n", answer);
        Assert.Matches(@"\nV2\.2 today +[789](\.\d)? %", answer);
        Assert.Matches(
            @"at most 4[34] % of outages, however large the WAL device is\. In 5[67] %, copying the volume was faster",
            Answer(folder["x.json"]));
    }
}
