using WalSweep.Analysis.Checking;

namespace WalSweep.Tests.Analysis.Checking;

public sealed class CheckClusterTests
{
    [Fact]
    public void The_lock_file_of_a_config_gives_the_same_clusters()
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf("fleet"));
        var locked = ConfigReader.Parse(ConfigLock.Write(config), "config.lock.json", ".");
        static IEnumerable<ScenarioParameters> Of(SweepConfig one) =>
            new ClusterSpace(one, []).Fitted.Select(each => each.Scenario.Resolve());
        Assert.Equal(Of(config), Of(locked));
        var plain = ConfigReader.Parse("""{ "name": "plain", "count": 1 }"""u8, "plain.json", ".");
        Assert.Equal(Of(plain), Of(ConfigReader.Parse(ConfigLock.Write(plain), "config.lock.json", ".")));
        Assert.Equal(5, Of(plain).Count());
    }

    [Fact]
    public void The_usual_clusters_lie_on_both_sides_of_each_ratio()
    {
        var clusters = ClustersOf("");
        Func<ScenarioParameters, bool>[] sides =
        [
            p => p.FsyncS > p.LatencyS,
            p => p.CatchupRatePerS > 2 * p.WriteRatePerS,
            p => p.RetentionBytes > 120 * p.WriteRatePerS * p.EntryBytes,
            p => p.VolumeBytes / p.RebuildRateBytesPerS > p.LeaseTimeoutS,
            p => p.VolumeBytes / p.RebuildRateBytesPerS * p.WriteRatePerS * p.EntryBytes > p.WalCapacityBytes,
            p => p.InflightEntries > 10 * p.WriteRatePerS,
        ];
        Assert.All(sides, side => Assert.Equal(2, clusters.Select(side).Distinct().Count()));
    }

    [Fact]
    public void A_fixed_value_is_in_every_cluster()
    {
        var clusters = ClustersOf("""  "fsync": "2ms", "catchup_rate": {"of": "write_rate", "times": 3}  """);
        Assert.All(clusters, p => Assert.Equal((0.002, 3 * p.WriteRatePerS), (p.FsyncS, p.CatchupRatePerS)));
    }

    [Fact]
    public void A_cluster_gets_as_near_to_its_purpose_as_the_config_allows()
    {
        // A round trip, 2 × latency + fsync, must be shorter than the timeout.
        Assert.InRange(ClustersOf("""  "latency": "8ms", "barrier_timeout": "40ms"  """).ElementAt(1).FsyncS, 0.022, 0.024);
        Assert.Equal(0.0001, ClustersOf("""  "fsync": "0.5ms"  """).ElementAt(1).LatencyS);
    }

    [Fact]
    public void A_choice_of_replicas_is_spread_over_the_clusters() =>
        Assert.Equal([1, 2, 4], ClustersOf("""  "replicas": {"choice": [1, 2, 4]}  """).Select(p => p.Replicas).Distinct().Order());

    [Theory]
    [InlineData("fleet")]
    [InlineData("extremes")]
    [InlineData("seaweedfs")]
    [InlineData("disks")]
    public void Clusters_are_valid_and_within_the_ranges_of_a_shipped_config(string name)
    {
        var config = ConfigReader.Load(ShippedConfigs.PathOf(name));
        var plan = CheckPlan.Of(config);
        foreach (var cluster in plan.Clusters.Concat(Enumerable.Range(0, 40).Select(draw => plan.ClusterSpace.Random(draw))))
        {
            var p = cluster.Scenario.Resolve();
            Assert.All(config.Specs.Varied.Where(one => one.Field is not null), one =>
                Assert.InRange(one.Field!.Value.Get(ref p), config.Specs.Support(one).Min, config.Specs.Support(one).Max));
            Assert.All(plan.Versions, version =>
            {
                var own = cluster.ParametersOf(version, Durability.SyncAll);
                Assert.Empty(new Scenario(in own, []).Validate());
            });
        }
    }

    [Fact]
    public void Clusters_that_a_config_makes_alike_count_once() => Assert.Single(ClustersOf("""
        "fsync": "1ms", "write_rate": "1k/s", "catchup_rate": "3k/s", "retention_bytes": "1GiB", "volume_bytes": "1GiB",
        "control_cycle": "5s", "latency": "1ms", "lease_timeout": "10s", "inflight_entries": 1024, "wal_capacity_bytes": "8GiB",
        "rebuild_rate": "100MiB/s"
        """));

    private static List<ScenarioParameters> ClustersOf(string parameters)
    {
        var config = ConfigReader.ParseChanged($$"""{"name": "x", "count": 1, "parameters": { {{parameters}} } }""", "x", []);
        return [.. CheckPlan.Of(config).Clusters.Select(cluster => cluster.Scenario.Resolve())];
    }
}
