using WalSweep.Questions.Fleet;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary>Holds a fleet on nodes against the arithmetic of its links.</summary>
public sealed class FleetNodeTests
{
    private const double _hour = 3600;

    /// <summary>A node has 36 volumes, with 180 GB and 18 MB/s. Their WAL does not last for 8 min, so all are copied.</summary>
    private const string _rolling = """
        { "name": "x", "protocols": ["v2"], "fleet": { "nodes": 10, "bandwidth": "50MB/s",
          "classes": { "data": { "volumes": 120, "parameters": { "volume_bytes": "5GB", "write_rate": "0.5MB/s" } } },
          "incidents": { "upgrade": { "per_year": 4, "rolling": true, "weather": { "outage": "8min", "restart_probability": 1 } } } } }
        """;

    /// <summary>A node has 60 volumes, which write 900 MB/s together, and catch up.</summary>
    private const string _busy = """
        { "name": "x", "protocols": ["v2"], "parameters": { "catchup_rate": "200MB/s", "rebuild_rate": "200MB/s" },
          "fleet": { "nodes": 120, "bandwidth": "1250MB/s", "classes": {
            "db": { "volumes": 2000, "parameters": { "volume_bytes": "500GiB", "write_rate": "15MB/s", "retention_bytes": "8GiB" } },
            "other": { "volumes": 400, "parameters": { "volume_bytes": "500GiB", "write_rate": "15MB/s", "retention_bytes": "8GiB" } } },
          "incidents": { "reboot": { "per_year": 4, "weather": { "outage": "8min", "restart_probability": 1 } } } } }
        """;

    /// <summary>One outage in 45,000 lasts for the 107 s in which the writes fill the retention.</summary>
    private const string _rare = """
        { "name": "x", "protocols": ["v2"], "fleet": { "nodes": 1000, "bandwidth": "none",
          "classes": { "a": { "volumes": 100000, "parameters": { "volume_bytes": "100GiB", "write_rate": "10MB/s",
            "retention_bytes": "1GiB", "catchup_rate": "100MB/s", "rebuild_rate": "100MiB/s" } } },
          "incidents": { "x": { "per_year": 52, "weather": { "outage": { "lognormal": { "median": "5s", "sigma": 0.75 } } } } } } }
        """;

    private static double RollingS => 10 * (480 + (180e9 / (50e6 - 18e6)));

    [Fact]
    public void A_rolling_incident_waits_for_each_node_and_leads_the_answer()
    {
        var study = FleetRun.Of(FleetRun.Read(_rolling));

        Assert.InRange(study.Years[0].Result[Measure.RollingTime] / RollingS, 1, 1.03);
        MessageAssert.Fits("A rolling upgrade takes 17 h under V2.", FleetText.Headline(study).Replace('\u00a0', ' '));
        Assert.Empty(FleetTables.OnMarks(study));
        Assert.Equal(36 * 64 * Units.MiB, study.Years[0].WalBytes, tolerance: 36 * Units.MiB);
    }

    [Fact]
    public void A_comparison_names_the_version_whose_rolling_times_it_gives() => MessageAssert.Fits(
        "Under V2, a rolling upgrade takes … with bandwidth …, and … with bandwidth ….",
        FleetText.Headline(FleetRun.Of(FleetRun.Read(_rolling), "bandwidth=50MB/s,100MB/s")).Replace('\u00a0', ' '));

    /// <summary>
    /// After 8 min, the node has missed 8.64 GB. After 5 h, each volume has missed 9 GB: alone it would replay that sooner than it copies
    /// its 5 GB, but not on this link.
    /// </summary>
    [Theory]
    [InlineData("8min", 8.64e9)]
    [InlineData("5h", 180e9)]
    [Heavy]
    public void An_auto_retention_sends_the_fewer_bytes_over_a_crowded_link(string outage, double sentBytes)
    {
        string[] settings = ["retention_bytes=auto", "rebuild_rate=5MB/s", "reservation_ttl=none", $"upgrade.outage={outage}"];

        var study = FleetRun.Of(FleetRun.Read(_rolling, settings));

        Assert.InRange(study.Years[0].Result[Measure.MeanWhole] / (sentBytes / (50e6 - 18e6)), 1, 1.05);
    }

    [Fact]
    [Heavy]
    public void An_auto_retention_needs_no_row_with_more_retention()
    {
        var fleet = FleetRun.Read(_rolling, "retention_bytes=auto", "protocols=['v2','v2_recommended']");

        Assert.Equal(["v2", "v2_recommended"], FleetRun.Of(fleet).Years.Select(year => year.Version.Name));
    }

    /// <summary>600 upgrades of 17 h take 425 days.</summary>
    [Fact]
    public void A_year_without_room_for_its_rolling_incidents_counts_them_and_is_marked()
    {
        var study = FleetRun.Of(FleetRun.Read(_rolling, "upgrade.per_year=600"));

        Assert.Equal(600 * 360, study.Years[0].Rebuilds.Value, tolerance: 1);
        Assert.EndsWith("!", FleetTables.Incidents(study).Rows[1].Cells[^1].Text, StringComparison.Ordinal);
        MessageAssert.Names(FleetTables.OnMarks(study).Single(), "A year has no room");
    }

    /// <summary>8 min × 900 MB/s ÷ (1,250 − 900 MB/s) is 20.6 min. The classes and roles that are not shown still use the link.</summary>
    [Theory]
    [InlineData]
    [InlineData("other", "replica")]
    public void A_volumes_recovery_is_as_slow_as_its_nodes_link(params string[] only)
    {
        const double WholeS = 480 * 900.0 / 350;
        var result = FleetRun.Of(FleetRun.Read(_busy).Only(only)).Years[0].Result;
        Assert.All(
            (Measure[])[Measure.RecoveryP99, Measure.MeanRecovery, Measure.MeanWhole, Measure.WholeP99],
            measure => Assert.InRange(result[measure] / WholeS, 0.99, 1.04));
    }

    /// <summary>Only one node in 300 has a copy of it. There, its 1 TB takes what the 30 MB/s of the others leave.</summary>
    [Fact]
    public void A_class_that_few_nodes_have_is_slowed_by_their_links_too()
    {
        var study = FleetRun.Of(FleetRun.Read(
            """
            { "name": "x", "protocols": ["v2"], "parameters": { "rebuild_rate": "1GB/s" }, "fleet": { "nodes": 900, "bandwidth": "131MB/s",
              "classes": { "many": { "volumes": 90000, "parameters": { "write_rate": "100kB/s", "volume_bytes": "1GB" } },
                "rare": { "volumes": 1, "parameters": { "write_rate": "1MB/s", "volume_bytes": "1TB" } } },
              "incidents": { "it": { "per_year": 1, "weather": { "outage": "2min" } } } } }
            """).Only(["rare"]));
        Assert.InRange(study.Years[0].Result[Measure.MeanRecovery] / (1e12 / 100e6), 1, 1.03);
    }

    [Fact]
    [Heavy]
    public void Nodes_and_bandwidth_can_be_compared()
    {
        var hours = FleetRun.Of(FleetRun.Read(_rolling), "bandwidth=50MB/s,118MB/s").Years
            .Concat(FleetRun.Of(FleetRun.Read(_rolling), "nodes=10,20").Years.Skip(1))
            .Select(year => year.Result[Measure.RollingTime] / _hour);
        double[] expected = [RollingS / _hour, 10 * (480 + 1800) / _hour, 20 * (480 + (90e9 / 41e6)) / _hour];
        Assert.All(hours.Zip(expected), pair => Assert.InRange(pair.First / pair.Second, 1, 1.03));
    }

    /// <summary>10 × (8 min + 180 GB ÷ (B − 18 MB/s)) is 8 h at 93 MB/s. And 36 volumes are whole within an hour at 68 MB/s.</summary>
    [Theory]
    [Heavy]
    [Sampled]
    [InlineData("bandwidth", "rolling_time<8h", 93e6, 96e6)]
    [NightlyData("bandwidth", "whole_p99<1h", 68e6, 70e6)]
    [NightlyData("nodes", "whole_mean<1h", 14, 14)]
    [NightlyData("retention_bytes", "whole_p99<10min", 240e6, 260e6)]
    public void A_goal_on_whole_nodes_has_the_value_of_arithmetic(string key, string goal, double least, double most)
    {
        var study = FleetRun.Of(FleetRun.Read(_rolling), key, goal);
        Assert.True(study.IsMet);
        Assert.InRange(study.GoalsOfAll.Single().Row.Edge.Single().Number, least, most);
    }

    /// <summary>
    /// A lone volume meets this goal up to 110 MB/s. On a node, the 10 volumes of the class write 10 w, and the others 750 MB/s. Then
    /// 8 min × (750 + 10 w) ÷ (500 − 10 w) is 30 min at w = 23.7 MB/s.
    /// </summary>
    [Fact]
    [Nightly]
    public void A_classs_value_is_searched_on_nodes_if_they_do_not_confirm_it()
    {
        var study = FleetRun.Of(FleetRun.Read(_busy, "other.retention_bytes=15GiB").Only(["other"]), "write_rate", "recovery_p99<30min");
        Assert.InRange(study.Goals.Single().Values.Single().Number * 4096, 22e6, 23.7e6);
    }

    [Fact]
    [Nightly]
    [Sampled]
    public void A_rare_share_gets_scenarios_until_it_is_good_to_a_tenth()
    {
        // An outage exceeds 107.4 s with the probability 2.2 × 10⁻⁵. A primary misses no writes during its lease of 10 s, which leaves
        // 1.3 × 10⁻⁵. A year has 10.4 million cases on replicas, and 5.2 million on primaries.
        const double Rebuilds = 296;
        const int SeedWithUnequalParts = 640_918;
        foreach (var seed in Enumerable.Range(TestSample.Seed, TestSample.Size(small: 1, full: 8)).Append(SeedWithUnequalParts))
        {
            var rebuilds = FleetRun.Of(FleetRun.Read(_rare, $"seed={seed}")).Years[0].Rebuilds;
            Assert.True(FleetYear.IsPrecise(rebuilds));
            Assert.InRange(rebuilds.Value / Rebuilds, 0.9, 1.1);
        }
    }

    [Fact]
    public void A_share_that_is_too_rare_for_the_budget_is_a_bound()
    {
        var study = FleetRun.Of(FleetRun.Read(_rare, "retention_bytes=8GiB"));
        MessageAssert.Fits("V2 would rebuild under … volumes a year.", FleetText.Headline(study).Replace('\u00a0', ' '));
        Assert.InRange(study.Years[0].Rebuilds.Interval.High, 100, 1000);
    }

    /// <summary>Each of a volume's three copies is rebuilt twice a year, in 1,024 s.</summary>
    [Theory]
    [InlineData("x.correlated_probability=0")]
    [InlineData("x.correlated_probability=1", "x.correlated_delay=2h")]
    public void Recoveries_one_after_the_other_each_count(params string[] settings)
    {
        var year = FleetRun.Of(FleetRun.Read(_rare, ["x.outage=10min", "x.per_year=2", .. settings])).Years[0];
        Assert.Equal(1.71, year.Sum(Measure.MeanRecovering) / year.Volumes / _hour, tolerance: 0.02);
    }

    [Theory]
    [InlineData("Clients write 17.2 MiB/s to an average node, which is 1.07 times its link of 16MiB/s.", "bandwidth=16MiB/s")]
    [InlineData("A volume has 3 copies, and each needs a node of its own. The fleet has only 2 nodes.", "nodes=2")]
    [InlineData("A node would have 120,000 volumes, and the limit is 100,000.", "data.volumes=400000")]
    [InlineData("Each node would be away for 400 d a year.", "upgrade.outage=1d", "upgrade.per_year=400")]
    [InlineData("a rolling incident takes one node at a time", "correlated_probability=0.5")]
    public void An_impossible_year_is_refused(string message, params string[] settings)
    {
        var refusal = Assert.Throws<ConfigException>(() => FleetRun.Of(FleetRun.Read(_rolling, settings)));
        MessageAssert.Names(refusal.Message.Replace('\u00a0', ' '), message);
    }

    [Fact]
    public void A_config_without_nodes_gets_the_lines_to_add()
    {
        var config = _rolling.Replace("\"nodes\": 10, \"bandwidth\": \"50MB/s\",", "", StringComparison.Ordinal);
        var refusal = Assert.Throws<ConfigException>(() => FleetRun.Read(config));
        MessageAssert.Names(refusal.Message, "\"nodes\": 100,", "\"bandwidth\": \"25Gbit/s\",");
    }

    [Fact]
    public void A_setting_can_multiply_a_value_in_all_classes_or_in_one()
    {
        var fleet = FleetRun.Read(_busy, "write_rate=x2", "other.volumes=x1.5", "db.retention_bytes=x0.5", "outage=x3", "nodes=x2");
        double[] ValuesOf(ParameterDefinition key) => [.. fleet.Classes.Select(one => one.Config.Specs.Support(key).Max)];

        Assert.Equal([30e6 / 4096, 30e6 / 4096], ValuesOf(VolumeParameters.WriteRate));
        Assert.Equal([4 * Units.GiB, 8 * Units.GiB], ValuesOf(VolumeParameters.RetentionBytes));
        Assert.Equal([240, 240], ValuesOf(NodeParameters.Nodes));
        Assert.Equal([2000, 600], fleet.Classes.Select(one => one.Volumes));
        Assert.Equal(24 * 60, Assert.IsType<ConstantSpec>(fleet.Incidents[0].Weather[WeatherParameters.Outage]).Value);
        Assert.Contains("write_rate-x2", fleet.Common.Name, StringComparison.Ordinal);

        fleet = FleetRun.Read(_busy, "write_rate=x2", "db.write_rate=1MB/s");
        Assert.Equal([1e6 / 4096, 30e6 / 4096], ValuesOf(VolumeParameters.WriteRate));
    }

    /// <summary>With twice the writes, a node needs 180 GB ÷ (50 − 36 MB/s).</summary>
    [Fact]
    [Heavy]
    public void Multiples_of_each_classs_own_value_can_be_compared() => Assert.InRange(
        FleetRun.Of(FleetRun.Read(_rolling), "write_rate=x1,x2").Years[1].Result[Measure.MeanWhole] / (180e9 / 14e6), 1, 1.03);

    /// <summary>
    /// One outage in 2,000 loses the disk, and then 36 × 500 GB take 6.5 d. That is 280 s on average, besides the 34 s of each replay. The
    /// nodes of a sample seldom have such an outage, but the lone volumes do.
    /// </summary>
    [Fact]
    [Heavy]
    [Sampled]
    public void Weather_that_the_nodes_lack_makes_their_time_a_bound()
    {
        foreach (var seed in Enumerable.Range(TestSample.Seed, TestSample.Size(small: 1, full: 6)))
        {
            string[] settings = ["outage=1min", "disk_loss_probability=0.0005", "volume_bytes=500GB", "volumes=x8", "bandwidth=x8"];
            var wholeS = FleetRun.Of(FleetRun.Read(_rolling, [.. settings, $"seed={seed}"])).Years[0].Parts[0].Nodes!.MeanS;
            Assert.False(FleetYear.IsPrecise(wholeS));
            Assert.InRange(280 + 34, wholeS.Interval.Low, wholeS.Interval.High);
        }
    }

    /// <summary>The replicas of a volume fail hours apart, so each recovers as if it had failed alone.</summary>
    [Fact]
    [Heavy]
    public void The_wait_for_a_turn_costs_every_replica_of_a_correlated_incident_its_WAL()
    {
        string[] queued = ["upgrade.rolling=false", "retention_bytes=300MB", "at_once=1"];
        FleetStudy StudyWith(params string[] settings) => FleetRun.Of(FleetRun.Read(_rolling, [.. queued, .. settings]).Only(["replica"]));
        var (apart, staggered) = (StudyWith(), StudyWith("correlated_probability=1", "correlated_delay=5h"));

        Assert.InRange(apart.Years[0].Rebuilds.Value, 100, 900);
        Assert.Equal(1, staggered.Years[0].Rebuilds.Value / apart.Years[0].Rebuilds.Value, tolerance: 0.05);
        Assert.Contains(FleetNotes.Of(apart), note => note.Contains("would have caught up", StringComparison.Ordinal));
    }

    /// <summary>With seven nodes, the fuller ones have 52 volumes, which write 26 MB/s.</summary>
    [Fact]
    public void Nodes_whose_writes_exceed_the_link_are_named_as_the_cause()
    {
        var study = FleetRun.Of(FleetRun.Read(_rolling, "nodes=7", "bandwidth=25.9MB/s"));
        MessageAssert.Names(FleetText.Headline(study), "never ends under V2");
        Assert.Contains(FleetNotes.Of(study), note => note.Contains("clients write more than the link carries", StringComparison.Ordinal));
    }

    /// <summary>With too little WAL, either class's copies would take both turns for so long that the other lost its WAL too.</summary>
    [Fact]
    [Nightly]
    public void Classes_that_spoil_each_others_goal_get_values_that_work_together()
    {
        var fleet = FleetRun.Read(_busy, "at_once=2", "wal_capacity_bytes=512GiB", "bandwidth=5GB/s");
        var study = FleetRun.Of(fleet, "retention_bytes", "no_rebuild>=95%");
        Assert.True(study.IsMet);
        Assert.All(study.Years[0].ByClass, year => Assert.InRange(year.Result.Shown(Measure.NoRebuild).Value, 0.95, 1));
    }

    /// <summary>8 min × (750 + 10 w) ÷ (500 − 10 w) is 30 min at w = 23.7 MB/s. The other class keeps its rate.</summary>
    [Fact]
    [Nightly]
    public void A_goal_on_whole_nodes_asks_each_class_how_far_its_writes_may_grow()
    {
        var study = FleetRun.Of(FleetRun.Read(_busy, "other.retention_bytes=15GiB"), "write_rate", "whole_p99<30min");
        Assert.InRange(study.Goals[1].Values.Single().Number * 4096, 22e6, 23.7e6);
    }
}
