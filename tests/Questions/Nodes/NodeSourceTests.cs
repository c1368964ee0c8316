using WalSweep.Questions.Fleet;
using WalSweep.Questions.Nodes;
using WalSweep.Tests.Questions.Fleet;

namespace WalSweep.Tests.Questions.Nodes;

/// <summary>The scenarios of a node.</summary>
public sealed class NodeSourceTests
{
    [Theory]
    [InlineData("disk_loss_probability")]
    [InlineData("outage_disk_loss_probability")]
    public void The_disk_is_lost_as_often_as_asked_and_the_rest_of_a_scenario_stays(string key)
    {
        List<NodeScenario> Draw(string probability)
        {
            var source = NodeRun.Source(2, $$"""
                "parameters": { "volume_bytes": { "uniform": ["1GB", "9GB"] } },
                "weather": { "outage": { "uniform": ["1s", "9s"] }, "address_change_probability": 1, "{{key}}": {{probability}} }
                """);
            return [.. Enumerable.Range(0, 1000).Select(number => source.Draw(number))];
        }

        static IEnumerable<ScenarioParameters> ParametersOf(NodeScenario node) => node.Volumes.Select(volume => volume.Parameters);
        var (never, sometimes) = (Draw("0"), Draw("0.25"));

        var timelines = sometimes.Select(node => node.Volumes[1].TimelineWith(node.BackS));
        var counts = timelines.CountBy(faults => (faults[0].Kind, faults[1].Kind)).ToDictionary();
        Assert.InRange(counts[(FaultKind.DiskLoss, FaultKind.RestartNewAddress)], 210, 290);
        Assert.Equal(1000, counts[(FaultKind.DiskLoss, FaultKind.RestartNewAddress)] + counts[(FaultKind.LinkDown, FaultKind.LinkUp)]);
        Assert.Equal(never.Select(one => one.BackS), sometimes.Select(one => one.BackS));
        Assert.Equal(never.SelectMany(ParametersOf), sometimes.SelectMany(ParametersOf));
    }

    /// <summary>The command of an experiment must show the faults that its volumes have on a node.</summary>
    [Theory]
    [InlineData(""" "correlated_probability": 1, "control_outage_probability": 1 """)]
    [InlineData(""" "restart_probability": 1, "address_change_probability": 1, "burst_probability": 1 """)]
    [InlineData(""" "disk_loss_probability": 1, "spike_probability": 1 """)]
    public void Each_volume_has_the_faults_of_its_experiment(string weather)
    {
        var fleet = FleetRun.Read($$"""
            { "name": "x", "fleet": { "nodes": 3, "bandwidth": "none", "classes": { "a": { "volumes": 3 } },
              "incidents": { "it": { "per_year": 1, "weather": { "outage": { "uniform": ["1min", "9min"] }, {{weather}} } } } } }
            """);
        var node = new NodeSource(FleetPlan.Of(fleet).NodeAfter(fleet.Incidents[0]), ProtocolVersion.V2).Draw(5);
        static IEnumerable<Fault> InOrder(IEnumerable<Fault> faults) => faults.OrderBy(fault => (fault.TimeS, fault.Kind, fault.Node));

        Assert.All(FleetPlan.Of(fleet).Experiments(), planned =>
        {
            var drawn = new ScenarioBuffer(planned.Experiment.Config.CreateSource()).Draw(5);
            var volume = node.Volumes.First(one => one.Group.Role == planned.Experiment.Role);
            Assert.Equal(InOrder(drawn.Faults), InOrder(volume.TimelineWith(node.BackS)));
        });
    }
}
