namespace WalSweep.Tests.Engine;

/// <summary>Compares V2.2 with the earlier versions.</summary>
public class V22Tests(ITestOutputHelper output)
{
    private static readonly ProtocolVersion[] _earlier = [.. ProtocolVersion.Generations, ProtocolVersion.V21];

    [Theory]
    [NightlyData("slow-fleet")]
    [NightlyData("extremes")]
    [InlineData("bursty")]
    [InlineData("failover")]
    [NightlyData("disks")]
    [NightlyData("seaweedfs")]
    [Heavy]
    [Sampled]
    public void V22_recovers_as_many_replicas_as_any_earlier_version_and_loses_no_more_writes_than_V21(string config)
    {
        var scenarios = DrawHeld(config, 20_000);
        var (v22, v21) = (Totals.Of(ProtocolVersion.V22, scenarios), Totals.Of(ProtocolVersion.V21, scenarios));
        Assert.All(_earlier, version => Assert.InRange(v22.NotRecovered, 0, Totals.Of(version, scenarios).NotRecovered));
        Assert.InRange(v22.LostSyncEntries, 0, v21.LostSyncEntries);
    }

    [Fact]
    [Heavy]
    public void In_the_fleet_sweep_V22_nearly_always_recovers_blocks_less_than_V15_and_is_rarely_slower()
    {
        var scenarios = DrawHeld("slow-fleet", 60_000);
        var (v22, earlier) = (Totals.Of(ProtocolVersion.V22, scenarios), _earlier.Select(one => Totals.Of(one, scenarios)).ToArray());
        var behind = v22.ShareBehind(earlier);
        output.WriteLine($"seed {Totals.Seed}: {v22.NotRecovered:P2} not recovered, {v22.BlockedS:0} s blocked, {behind:P2} behind");
        Assert.InRange(v22.NotRecovered, 0, 0.006);
        Assert.InRange(v22.BlockedS, 0, earlier[Array.IndexOf(_earlier, ProtocolVersion.V15)].BlockedS);
        Assert.InRange(behind, 0, 0.01);
    }

    [Theory]
    [InlineData(V22Rule.PaceBursts, "in_turn_starves_second_replica")]
    [InlineData(V22Rule.CopyOnlyIfItCanStart, "copy_chosen_without_control_plane")]
    [InlineData(V22Rule.ProbeOldAddress, "restart_without_control_plane")]
    public void Removing_a_V22_rule_brings_back_the_weak_spot_that_it_fixed(V22Rule rule, string name)
    {
        var spot = ScenarioFolder.Load([Golden.PathOf($"configs/weak-spots/{name}.json")]).Single();
        var scenario = new TestScenario(spot.Parameters, [.. spot.Timeline]);
        Assert.InRange(scenario.Run(ProtocolVersion.V22).WorstRecoveryS, 0, 30);
        Assert.InRange(scenario.Run(V22Variant.Without(rule)).WorstRecoveryS, 900, 1100);
    }

    /// <summary>The burst outruns every replay until the device is full, again and again.</summary>
    [Fact]
    public void A_replica_recovers_after_a_day_long_burst_only_because_V22_never_gives_up()
    {
        Fault[] timeline =
        [
            new(1, FaultKind.LinkDown, Node: 1), new(2, FaultKind.WriteRate, Value: 10_000), new(60, FaultKind.LinkUp, Node: 1),
            new(86_400, FaultKind.WriteRate, Value: 1_000),
        ];
        var scenario = new TestScenario(ScenarioParameters.For(timeline), timeline);
        Assert.Equal(Ending.Completed, scenario.Run(ProtocolVersion.V22).Ended);
        Assert.Equal(Ending.Failed, scenario.Run(V22Variant.Without(V22Rule.NeverGiveUp)).Ended);
    }

    /// <summary>SeaweedFS slows writes down at 44.5 MiB. The replica stays away for longer than it takes to write that much.</summary>
    [Fact]
    public void An_absent_replica_never_slows_writes()
    {
        foreach (var scenario in Totals.Draw("seaweedfs", 2_000))
        {
            var outcome = scenario.Run(ProtocolVersion.V22);
            Assert.Equal(0, outcome.BlockedS);
            Assert.InRange(outcome.WalPeakBytes, 0, scenario.Parameters.WalSlowBytes);
        }
    }

    [Fact]
    public void V22_blocks_no_writes_when_the_minimum_write_share_is_1()
    {
        var scenarios = Totals.Draw("extremes", 2_000).Where(one => one.Timeline.All(fault => fault.Node < 2)).ToArray();
        Assert.Contains(scenarios, one => one.Run(ProtocolVersion.V22).BlockedS > 0);
        Assert.All(scenarios, one =>
            Assert.Equal(0, new TestScenario(one.Parameters with { MinWriteShare = 1 }, one.Timeline).Run(ProtocolVersion.V22).BlockedS));
    }

    /// <summary>V2.2 holds its copies, so the earlier versions must too: streaming helps any of them.</summary>
    private static TestScenario[] DrawHeld(string config, int count) =>
    [
        .. Totals.Draw(config, count).Select(one => new TestScenario(one.Parameters with { RebuildTail = RebuildTail.Held }, one.Timeline)),
    ];
}
