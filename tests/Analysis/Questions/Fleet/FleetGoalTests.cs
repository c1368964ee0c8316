using WalSweep.Analysis.Fleet;
using WalSweep.Analysis.Measures;

namespace WalSweep.Tests.Analysis.Fleet;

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
    public void A_class_whose_device_is_too_small_gets_a_size_that_works_on_another_seed()
    {
        string[] only = ["db", "log", "reboot", "rack"];
        var study = FleetRun.Of(Shipped(only), "retention_bytes", "no_rebuild>=98%");
        Assert.False(study.IsMet);
        MessageAssert.Fits("V2 meets it with … of WAL in all, but needs a larger WAL device for db and log.", FleetText.GoalAnswer(study));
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
    public void A_goal_on_the_weather_overrules_every_incident()
    {
        // The busiest volume writes 80 MB/s, which fills 4 GiB in 54 s.
        var goal = FleetRun.Of(Shipped(["db", "deploy", "reboot", "replica"]), "outage", "no_rebuild=100%").Goals.Single();
        Assert.InRange(goal.Values.Single().Number, 45, 54);
    }

    private static FleetSpec Shipped(string[] only, params string[] settings) =>
        FleetReader.Load(FleetRun.Shipped, [ConfigChange.OfVersions("v2"), .. settings.Select(ConfigArguments.SettingOf)]).Only(only);
}
