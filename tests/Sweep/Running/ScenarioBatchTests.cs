namespace WalSweep.Tests.Sweep.Running;

/// <summary>The order in which a batch runs its scenarios. Only the speed depends on it, so no result shows a fault.</summary>
public sealed class ScenarioBatchTests
{
    private const int _scenarios = 2000;

    [Fact]
    public void Failovers_run_in_groups_with_the_same_replicas_durability_losses_and_isolation()
    {
        var sweep = ConfigReader.LoadChanged(ShippedConfigs.PathOf("failover"), []);
        var batch = new ScenarioBatch(sweep.CreateSource(), protocolCount: 1, _scenarios);
        var drawn = Enumerable.Range(0, _scenarios).Select(number => batch.Draw(number)).ToList();

        var ordered = batch.OrderByGroup().ToArray();

        Assert.Equal(drawn.OrderBy(scenario => scenario.Group), ordered);
        Assert.All(ordered.GroupBy(scenario => scenario.Group), group => Assert.Single(group.DistinctBy(KindOf)));

        // Two replica counts, three modes, one loss or more, and with or without isolation.
        Assert.Equal(2 * 3 * 2 * 2, ordered.DistinctBy(KindOf).Count());

        (int Replicas, Durability Durability, bool LosesAgain, bool IsIsolated) KindOf(DrawnScenario scenario)
        {
            var parameters = batch.ScenarioOf(scenario).Parameters;
            var weather = batch.WeatherAt(scenario.Place);
            return (parameters.Replicas, parameters.Durability, weather.PrimaryLosses > 1, weather.PrimaryIsolated);
        }
    }
}
