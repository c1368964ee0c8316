using WalSweep.Questions.Fleet;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary>A goal for each class of a fleet.</summary>
[Heavy]
public sealed class FleetGoalTests
{
    /// <summary>
    /// Only reboots come near the edge, and they are 6 of 58 incidents. So 0.97 % of them may miss more than the retention. Of the
    /// log-uniform 10 to 80 MB/s times the uniform 5 to 12 min, that many exceed 45.3 GiB.
    /// </summary>
    [Fact]
    public void The_retention_for_a_class_is_that_of_arithmetic()
    {
        var goal = FleetRun.Of(Shipped(["db", "deploy", "reboot"]), "retention_bytes", "no_rebuild>=99.9%").Goals.Single();
        Assert.InRange(goal.Values.Single().Number, 45 * Units.GiB, 47 * Units.GiB);
        Assert.Null(goal.WithDevice);
    }

    [Fact]
    [Nightly]
    public void A_class_whose_device_is_too_small_gets_a_size_that_works_on_another_seed()
    {
        string[] only = ["db", "log", "reboot", "rack"];
        var study = FleetRun.Of(Shipped(only), "retention_bytes", "no_rebuild>=98%");
        Assert.False(study.IsMet);
        MessageAssert.Fits("V2 needs a larger WAL device for db and log. Then it takes … of WAL on a node.", FleetText.GoalAnswer(study));
        foreach (var (goal, inYear) in study.Goals.Zip(study.Years.Single().ByClass))
        {
            var (retention, device) = (goal.Values[0], goal.Values[1]);
            double NoRebuildWith(double share) => FleetRun.Of(Shipped(
                    [goal.Class.Name, .. only[2..]], "seed=77", $"retention_bytes={Math.Round(share * retention.Number)}B",
                    $"wal_capacity_bytes={device.Text}"))
                .Years.Single().Result.Shown(Measure.NoRebuild).Value;
            Assert.InRange(device.Number / retention.Number, 8 / 7.0, 1.3);
            Assert.InRange(inYear.Result.Shown(Measure.NoRebuild).Value, 0.98, 0.983);
            Assert.InRange(NoRebuildWith(share: 1), 0.9795, 0.983);
            Assert.InRange(NoRebuildWith(share: 0.85), 0, 0.98);
        }
    }

    [Fact]
    public void A_goal_that_is_easier_than_the_config_shows_that_the_config_rebuilds_less()
    {
        var study = FleetRun.Of(Shipped(["vm", "deploy", "replica"]), "retention_bytes", "no_rebuild>=50%");
        Assert.InRange(study.AsConfigured!.Rebuilds.Value, 0, study.Years.Single().Rebuilds.Value / 10);
        MessageAssert.Has("As configured, V2 would rebuild …, with … of WAL on a node.", FleetText.BesideRebuilds(study)[0]);
    }

    [Fact]
    public void A_device_is_named_even_if_a_limit_must_be_lifted_too()
    {
        var goal = FleetRun.Of(Shipped(["db", "rack", "replica"]), "retention_bytes", "no_rebuild>=99%").Goals.Single();
        Assert.Equal(["retention_bytes", "reservation_ttl", "wal_capacity_bytes"], goal.Values.Select(value => value.Key));
    }

    /// <summary>The busiest volume writes 80 MB/s, and a copy needs the rest of a shared link.</summary>
    [Fact]
    public void A_rate_that_works_only_on_a_link_of_its_own_gets_a_row_for_a_shared_one_and_a_warning()
    {
        var study = FleetRun.Of(Shipped(["db", "rack", "replica"], "bandwidth=none"), "rebuild_rate", "recovery_p99<12h");
        var (own, shared) = (study.Goals[0].Own, study.Goals[0].Rows.Single(row => row.Condition == "on a shared link"));
        Assert.InRange(own.Search.Edges[0].Number, 10e6, 20e6);
        Assert.InRange(shared.Search.Edges[0].Number, 80e6, 110e6);
        MessageAssert.Has(
            "If writes share the copy's link, a replica fails to recover a further …", string.Join('\n', FleetText.BesideRebuilds(study)));
    }

    [Fact]
    public void A_goal_on_the_weather_overrules_every_incident()
    {
        // The busiest volume writes 80 MB/s, which fills 4 GiB in 54 s.
        var goal = FleetRun.Of(Shipped(["db", "deploy", "reboot", "replica"]), "outage", "no_rebuild=100%").Goals.Single();
        Assert.InRange(goal.Values.Single().Number, 45, 54);
    }

    /// <summary>Only a quorum would meet this goal. A year with one would make V1.5 seem to stall less than V2.</summary>
    [Fact]
    public void Every_year_keeps_the_durability_of_the_config()
    {
        ConfigChange[] changes = [ConfigChange.OfVersions("v1_5"), ConfigArguments.SettingOf("durability=sync_all")];
        var fleet = FleetReader.Load(FleetRun.Shipped, changes).Only(["db", "deploy"]);

        var parts = FleetRun.Of(fleet, "retention_bytes", "write_stall=0").Years.Single().Parts;

        Assert.Equal([Durability.SyncAll], parts.SelectMany(part => part.Experiment.Config.Durability.Modes).Distinct());
    }

    /// <summary>V1.5 keeps WAL for only 5 min, so its values are far below those of V2.</summary>
    [Theory]
    [InlineData("write_rate", "no_rebuild>=90%")]
    [InlineData("outage", "whole_p99<10min")]
    public void The_years_of_all_versions_have_the_load_of_the_config(string key, string goal)
    {
        const string Fleet = """
            { "name": "x", "protocols": ["v1_5", "v2"], "parameters": { "write_rate": "1MB/s", "retention_bytes": "2GB" },
              "fleet": { "nodes": 3, "bandwidth": "1GB/s", "classes": { "db": { "volumes": 2, "parameters": { "volume_bytes": "1TB" } } },
                "incidents": { "deploy": { "per_year": 4, "rolling": true, "weather": { "outage": "8min" } } } } }
            """;
        static (double, double) LoadOf(FleetPart part) =>
            (part.Specs.Support(VolumeParameters.WriteRate).Max * 4096, part.Specs.Support(WeatherParameters.Outage).Max);

        var study = FleetRun.Of(FleetRun.Read(Fleet).Only(["replica"]), key, goal);

        var rows = study.GoalsOfAll.Select(one => one.Row).Concat(study.Goals.Select(one => one.Own));
        Assert.Equal(2, rows.Where(row => row.IsMet).DistinctBy(row => row.Answer).Count());
        Assert.All(study.Years.SelectMany(year => year.Parts), part => Assert.Equal((1e6, 480), LoadOf(part)));
        Assert.Contains("The year below has the config's own values.", FleetText.GoalNotes(study));
    }

    private static FleetSpec Shipped(string[] only, params string[] settings) =>
        FleetReader.Load(FleetRun.Shipped, [ConfigChange.OfVersions("v2"), .. settings.Select(ConfigArguments.SettingOf)]).Only(only);
}
