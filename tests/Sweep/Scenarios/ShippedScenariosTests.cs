using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Scenarios;

/// <summary>An expectation copied from a run cannot catch a bug, so the shipped scenarios derive theirs in their notes.</summary>
/// <remarks>
/// With write rate w, replay rate c, a barrier's round trip r, snapshot_lag L in entries, and copy time S/b:
/// a chase takes (backlog − one barrier) ÷ (c − w) + r, and the backlog after a held copy is L + w·S/b.
/// A round of V2 takes its backlog ÷ c, and the last is followed by r and promotion_hold.
/// Pinned WAL that rises to x entries at rate u and falls at rate d gives (x²/2u + x²/2d) × entry_bytes.
/// To avoid rounding errors, time faults so that positions fall between two entries: on a whole second, with 0.5 ms latency and 1k/s.
/// </remarks>
public class ShippedScenariosTests
{
    public static TheoryData<string> Names => [.. Scripts.Shipped];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_expectation_of_a_shipped_scenario_holds(string name)
    {
        var comparison = ScenarioComparison.Run(ScenarioReader.Load(Golden.PathOf(Scripts.PathOf(name))));
        Assert.Equal([], ComparisonSummary.Failures(comparison));
        Assert.Equal(ProtocolVersion.Generations, comparison.Results.Select(result => result.Version));
        Assert.All(comparison.Results, result => Assert.InRange(result.Expected.Count, 15, 100));
        Assert.InRange(comparison.Scenario.Note.Length, 200, 10_000);
    }

    [Fact]
    public void Loading_a_folder_loads_every_file_except_the_schema()
    {
        var all = ShippedConfigs.Scenarios([]);
        Assert.Equal(Scripts.Shipped, all.Select(scenario => scenario.Name));
        Assert.Equal(
            all.Select(scenario => scenario.Name), ScenarioFolder.Load([Golden.PathOf(Scripts.Folder)]).Select(scenario => scenario.Name));
    }

    /// <summary>Windows has both .json and .JSON.</summary>
    [Fact]
    public void The_file_extension_can_be_upper_case()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["calm.JSON"], Scripts.With(""));
        Assert.Equal("calm", Assert.Single(ScenarioFolder.Load([folder.Path])).Name);
    }

    [Fact]
    public void A_shipped_scenario_can_be_loaded_by_name()
    {
        var asked = ShippedConfigs.Scenarios(["flapping", "brief_disconnect"]);
        Assert.Equal(["flapping", "brief_disconnect"], asked.Select(scenario => scenario.Name));
    }

    [Fact]
    public void Starting_states_come_at_time_0_before_all_faults()
    {
        var scenario = Scripts.Parse(Scripts.With(
            "\"parameters\": {\"replicas\": 4}, \"initial\": [{\"node\": 3, \"state\": \"lagging\", \"missed\": \"5k\"}, {\"node\": "
                + "4, \"state\": \"needs_rebuild\"}]",
            "[{\"time\": \"0s\", \"fault\": \"isolation_start\", \"node\": 0}, {\"time\": \"2s\", \"fault\": \"payload_loss\"}, {\"time\": "
                + "\"3s\", \"fault\": \"isolation_end\", \"node\": 0}]"));
        Assert.Equal(
            [
                new(0, FaultKind.StartsLagging, 3, 5000), new(0, FaultKind.StartsNeedingRebuild, 4), new(0, FaultKind.IsolationStart),
                new(2, FaultKind.PayloadLoss),
                new Fault(3, FaultKind.IsolationEnd),
            ],
            scenario.Timeline);
        var parameters = scenario.Parameters;
        Assert.Empty(new Scenario(in parameters, [.. scenario.Timeline]).Validate());
        Assert.Equal(3 + (8 * 3600), parameters.HorizonS);
    }

    [Fact]
    public void A_scenario_file_gives_the_same_trial_as_the_same_values_in_code()
    {
        var scenario = ScenarioReader.Load(Golden.PathOf(Scripts.PathOf("brief_disconnect")));
        var p = new ScenarioParameters
        {
            LatencyS = 0.0005,
            FsyncS = 0.0015,
            BarrierTimeoutS = 0.5025,
            VolumeBytes = 2000 * 1024 * 1024.0,
            HorizonS = 3 + (8 * 3600),
        };
        Assert.Equal([new Fault(1, FaultKind.LinkDown, 1), new Fault(3, FaultKind.LinkUp, 1)], scenario.Timeline);
        foreach (var result in ScenarioComparison.Run(scenario).Results)
        {
            var outcome = Simulation.Run(result.Version, new Scenario(in p, [.. scenario.Timeline]));
            Assert.Equal(outcome.RecoveryS, result.Row[WalSweep.Sweep.Rows.RowColumns.RecoveryS]);
            Assert.Equal(outcome.TransferredBytes, result.Row[WalSweep.Sweep.Rows.RowColumns.TransferredBytes]);
            Assert.Equal(outcome.Events, result.Row[WalSweep.Sweep.Rows.RowColumns.Events]);
        }

        Assert.Equal(p, scenario.Parameters);
    }
}
