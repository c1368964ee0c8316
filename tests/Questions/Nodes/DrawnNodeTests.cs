using WalSweep.Questions.Fleet;
using WalSweep.Questions.Nodes;
using WalSweep.Tests.Questions.Fleet;
using static WalSweep.Tests.Questions.Nodes.NodeRun;

namespace WalSweep.Tests.Questions.Nodes;

/// <summary>Laws that hold on any node, tried on drawn ones.</summary>
[Sampled]
public sealed class DrawnNodeTests
{
    /// <summary>
    /// Each primary restarts before its lease ends. Its two replicas then replay at 100 MB/s each, which is less than the writes. So V2
    /// copies both, and writes stall for 100 GB ÷ 100 MB/s. A node has 30 volumes, which write 4.5 GB/s.
    /// </summary>
    internal const string ResumingPrimaries = """
        { "name": "x", "protocols": ["v2"], "fleet": { "nodes": 4, "bandwidth": "5GB/s",
          "classes": { "a": { "volumes": 40, "parameters": { "volume_bytes": "100GB", "write_rate": "150MB/s", "lease_timeout": "1min",
            "catchup_rate": "200MB/s", "rebuild_rate": "200MB/s" } } },
          "incidents": { "it": { "per_year": 1, "weather": { "outage": "30s", "restart_probability": 1 } } } } }
        """;

    private static readonly string[] _tails = ["auto", "held", "streamed", "shared"];

    public static TheoryData<string> Versions => NodeTrialTests.Versions;

    private static IEnumerable<int> Numbers => Enumerable.Range(TestSample.Seed, TestSample.Size(small: 24, full: 1_200));

    [Theory]
    [MemberData(nameof(Versions))]
    public void The_link_is_never_overloaded_and_hardly_idle_while_a_volume_could_use_it(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var sources = _tails.Select(tail => Source(40, NodeTrialTests.Mixed.Replace(
            "\"wal_capacity_bytes\"", $"\"rebuild_tail\": \"{tail}\", \"wal_capacity_bytes\"", StringComparison.Ordinal))).ToList();
        foreach (var number in Numbers)
        {
            var random = new Random(number);
            T Pick<T>(params T[] values) => values[random.Next(values.Length)];
            var (linkBytesPerS, atOnce, copiesAtOnce) = (Pick(60e6, 100e6, 1e9), Pick(1, 7, 30, All), Pick(1, 4, All));
            var scenario = sources[number % sources.Count].Draw(number);
            var node = Of(version, scenario, linkBytesPerS, atOnce, copiesAtOnce, Pick(Enum.GetValues<VolumeOrder>()));
            foreach (var (_, uses) in node.Moments)
            {
                var carried = uses.Sum(use => use.LiveBytesPerS + use.TakenBytesPerS);
                var wanted = uses.Sum(use => use.LiveBytesPerS + use.WantedBytesPerS);
                Assert.InRange(carried, 0.97 * Math.Min(linkBytesPerS, wanted), (1 + 1e-8) * linkBytesPerS);
                Assert.InRange(uses.Count(use => use.Activity is Activity.Copying or Activity.CatchingUp), 0, atOnce);
                Assert.InRange(uses.Count(use => use.Activity == Activity.Copying), 0, copiesAtOnce);
            }

            Assert.All(node.Volumes.Where(volume => double.IsFinite(volume.WholeS)), AssertMovedWhatItsStepsSay);
        }
    }

    [Fact]
    public void A_saturated_link_finishes_at_its_bytes_divided_by_what_the_writes_leave()
    {
        foreach (var number in Numbers)
        {
            var random = new Random(number);
            var version = random.GetItems([ProtocolVersion.V15, ProtocolVersion.V2, ProtocolVersion.V2Recommended], 1)[0];
            var isEmpty = random.Next(2) == 0;
            var source = Source(random.Next(2, 300), $$"""
                "parameters": { "volume_bytes": { "log_uniform": ["50GB", "500GB"] }, "write_rate": { "log_uniform": ["1MB/s", "9MB/s"] },
                  "catchup_rate": "10GB/s", "rebuild_rate": "10GB/s", "rebuild_tail": "streamed", "retention_time": "none",
                  "retention_bytes": "1TiB", "wal_capacity_bytes": "2TiB", "max_rounds": "none" },
                "weather": { "outage": "1h", "restart_probability": 1, "disk_loss_probability": {{(isEmpty ? 1 : 0)}} }
                """);
            var scenario = source.Draw(number);
            var spareBytesPerS = (0.2 + random.NextDouble()) * scenario.WritesBytesPerS;
            var bytes = isEmpty ? scenario.Volumes.Sum(volume => volume.Parameters.VolumeBytes) : 3600 * scenario.WritesBytesPerS;

            var outcome = Of(version, scenario, scenario.WritesBytesPerS + spareBytesPerS).Outcome;

            Assert.InRange(outcome.WholeS / (bytes / spareBytesPerS), 0.999, 1.03);
        }
    }

    /// <summary>V2 gets nearly all of the device. The times are means over some nodes, so that no single volume decides.</summary>
    [Fact]
    [Heavy]
    public void V2_recommended_is_never_clearly_slower_than_V2_with_as_much_WAL()
    {
        Assert.All(Numbers, number =>
        {
            var random = new Random(number);
            string Pick(params string[] values) => values[random.Next(values.Length)];
            var body = $$"""
                "parameters": { "volume_bytes": { "log_uniform": ["{{Pick("1GB", "20GB")}}", "500GB"] },
                  "write_rate": { "log_uniform": ["100kB/s", "{{Pick("5MB/s", "80MB/s")}}"] },
                  "catchup_rate": "{{Pick("100MB/s", "200MB/s", "5GB/s")}}", "rebuild_rate": "{{Pick("100MB/s", "200MB/s", "5GB/s")}}",
                  "retention_bytes": { "of": "wal_capacity_bytes", "times": 0.99 }, "wal_capacity_bytes": "{{Pick("8GiB", "64GiB")}}" },
                "weather": { "outage": "{{Pick("45s", "8min", "2h")}}", "restart_probability": 1 }
                """;
            var (source, spareShare) = (Source(random.Next(2, 120), body), random.GetItems([0.1, 1, 10], 1)[0]);
            double MeanWholeS(ProtocolVersion version) => Enumerable.Range(number, 4).Select(scenario => source.Draw(scenario))
                .Average(scenario => Of(version, scenario, (1 + spareShare) * scenario.WritesBytesPerS).Outcome.WholeS);

            var (recommendedS, v2S) = (MeanWholeS(ProtocolVersion.V2Recommended), MeanWholeS(ProtocolVersion.V2));

            Assert.False(Margins.IsLonger(recommendedS, v2S), $"{recommendedS} s against {v2S} s, {spareShare} spare: {body}");
        });
    }

    [Fact]
    public void Copies_are_spread_evenly_and_no_node_has_two_of_one_volume()
    {
        var fleet = FleetRun.Read("""
            { "name": "x", "fleet": { "nodes": 4, "bandwidth": "none",
              "classes": { "single": { "volumes": 1 }, "many": { "volumes": 101, "parameters": { "replicas": 1 } } },
              "incidents": { "it": { "per_year": 1, "weather": { "outage": "1min" } } } } }
            """);
        var source = new NodeSource(FleetPlan.Of(fleet).NodeAfter(fleet.Incidents[0]), ProtocolVersion.V2);
        var nodes = Enumerable.Range(TestSample.Seed, 400).Select(number => source.Draw(number).Volumes).ToList();
        double Mean(VolumeGroup group) => nodes.Average(volumes => volumes.Count(volume => volume.Group == group));

        Assert.All(nodes, volumes => Assert.InRange(volumes.Count(volume => volume.Group.Class == 0), 0, 1));
        Assert.All(nodes, volumes => Assert.InRange(volumes.Count(volume => volume.Group.Class == 1), 50, 51));
        Assert.Equal(0.25, Mean(new(0, FleetRole.Primary)), tolerance: 0.01);
        Assert.Equal(0.5, Mean(new(0, FleetRole.Replica)), tolerance: 0.01);
        Assert.Equal(25.25, Mean(new(1, FleetRole.Primary)), tolerance: 0.01);
    }

    /// <summary>Without a limit on the link, volumes do not affect each other, whatever else the weather has.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void Without_a_link_each_primary_and_replica_has_the_outcome_of_its_own_trial(string name)
    {
        var version = ProtocolVersion.Find(name)!;
        var fleet = FleetRun.Read("""
            { "name": "x", "durability": { "choice": ["sync_quorum", "sync_all", "best_effort"] },
              "fleet": { "nodes": 4, "bandwidth": "none",
              "classes": { "a": { "volumes": 8, "parameters": { "write_rate": { "log_uniform": ["10/s", "9k/s"] }, "replicas": 3 } } },
              "incidents": { "it": { "per_year": 1, "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "restart_probability": 0.5,
                "burst_probability": 0.5, "burst_duration": "5min", "spike_probability": 0.3, "control_outage_probability": 0.3,
                "correlated_probability": 0.3, "correlated_delay": "20s" } } } } }
            """);
        var source = new NodeSource(FleetPlan.Of(fleet).NodeAfter(fleet.Incidents[0]), version);
        var state = new TrialState();
        foreach (var volume in Numbers.SelectMany(number => Of(version, source.Draw(number), All).Volumes))
        {
            var (alone, onNode) = (volume.Drawn.SimulateBaseline(version, ref state).Outcome, volume.Record.Outcome);
            Assert.Equal(
                (alone.Ended, alone.Rebuilds, alone.WorstRecoveryS, alone.WithoutWritesS, alone.TransferredBytes),
                (onNode.Ended, onNode.Rebuilds, onNode.WorstRecoveryS, onNode.WithoutWritesS, onNode.TransferredBytes));
            Assert.Equal(alone.Ended == Ending.Completed, double.IsFinite(volume.WholeS));
        }
    }

    [Theory]
    [InlineData(5e9, All)]
    [InlineData(All, 1)]
    public void A_nodes_limits_do_not_slow_the_copies_that_its_primaries_send(double bandwidthBytesPerS, double copiesAtOnce)
    {
        var fleet = FleetRun.Read(ResumingPrimaries);
        var source = new NodeSource(FleetPlan.Of(fleet).NodeAfter(fleet.Incidents[0]), ProtocolVersion.V2);

        var node = Of(ProtocolVersion.V2, source.Draw(TestSample.Seed), bandwidthBytesPerS, copiesAtOnce: copiesAtOnce);

        var primaries = node.Volumes.Where(volume => volume.Drawn.Group.Role == FleetRole.Primary).ToList();
        Assert.Equal(10, primaries.Count);
        Assert.All(primaries, volume => Assert.InRange(volume.Record.Outcome.WithoutWritesS, 1030, 1050));
        Assert.True(double.IsFinite(node.Outcome.WholeS));
    }

    /// <summary>A replay carries its live writes. A copy under "shared" can lose progress, so it is left out.</summary>
    private static void AssertMovedWhatItsStepsSay(VolumeTrial volume)
    {
        if (volume.Drawn.Parameters.RebuildTail == RebuildTail.Shared)
        {
            return;
        }

        static double RateOf(LinkUse use) => use.TakenBytesPerS + (use.Activity == Activity.CatchingUp ? use.LiveBytesPerS : 0);
        var bytes = volume.Steps!.Zip(volume.Steps!.Skip(1), (step, next) => RateOf(step.Use) * (next.AtS - step.AtS)).Sum();
        Assert.Equal(bytes, volume.Record.Outcome.TransferredBytes, 10 + (1e-6 * bytes));
    }
}
