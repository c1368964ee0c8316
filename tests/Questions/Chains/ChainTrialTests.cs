using WalSweep.Questions.Chains;
using WalSweep.Questions.Fleet;
using WalSweep.Questions.Nodes;
using WalSweep.Tests.Questions.Fleet;
using WalSweep.Tests.Questions.Nodes;

namespace WalSweep.Tests.Questions.Chains;

public sealed class ChainTrialTests
{
    private const string _fleet = """
        { "name": "x", "protocols": ["v1", "v1_5", "v2", "v2_recommended"],
          "parameters": { "write_rate": { "log_uniform": ["1MB/s", "20MB/s"] }, "volume_bytes": "20GiB", "retention_bytes": "1GiB",
            "catchup_rate": "200MB/s", "rebuild_rate": "200MB/s" },
          "fleet": { "nodes": 5, "bandwidth": "300MB/s", "classes": { "one": { "volumes": 20 } }, "incidents": {
            "storm": { "per_year": 1, "weather": { "outage": { "log_uniform": ["1s", "10min"] }, "restart_probability": 0.5,
              "correlated_probability": 0.3, "correlated_delay": "20s", "burst_probability": 0.3, "spike_probability": 0.3,
              "control_outage_probability": 0.3 } },
            "disk": { "per_year": 1, "weather": { "outage": "5min", "disk_loss_probability": 1 } } } } }
        """;

    [Fact]
    public void A_node_that_is_hit_while_it_is_away_stays_away_until_the_later_end()
    {
        var timeline = new ChainTimeline();
        timeline.Add([new(1, FaultKind.Crash, 1), new(10, FaultKind.RestartSameAddress, 1)]);
        timeline.Add([new(2, FaultKind.LinkDown, 1), new(3, FaultKind.LinkUp, 1)]);
        timeline.Add([new(4, FaultKind.Crash, 1), new(5, FaultKind.RestartNewAddress, 1)]);
        timeline.Add([new(6, FaultKind.DiskLoss, 1), new(20, FaultKind.RestartNewAddress, 1)]);
        Fault[] expected =
        [
            new(1, FaultKind.Crash, 1), new(2, FaultKind.LinkDown, 1), new(3, FaultKind.LinkUp, 1), new(6, FaultKind.RestartSameAddress, 1),
            new(6, FaultKind.DiskLoss, 1), new(20, FaultKind.RestartNewAddress, 1),
        ];
        Assert.Equal(expected, timeline.Faults.ToArray());
    }

    [Fact]
    public void A_burst_that_begins_during_another_lasts_until_the_later_end()
    {
        var timeline = new ChainTimeline();
        timeline.Add([new(1, FaultKind.WriteRate, Value: 30), new(10, FaultKind.WriteRate, Value: 10)]);
        timeline.Add([new(5, FaultKind.WriteRate, Value: 30), new(20, FaultKind.WriteRate, Value: 10)]);
        Assert.Equal([new(1, FaultKind.WriteRate, Value: 30), new(20, FaultKind.WriteRate, Value: 10)], timeline.Faults.ToArray());
    }

    /// <summary>The chain pauses and copies its trial. The plain scenario runs in one go, under the engine's own checks.</summary>
    [Theory]
    [Sampled]
    [InlineData("v1_5", "at_once=none")]
    [InlineData("v2", "at_once=2")]
    [NightlyData("v1", "rebuild_tail=shared")]
    [NightlyData("v2_recommended", "replicas=3")]
    public void A_chain_ends_as_its_plain_scenario_does(string name, string setting)
    {
        var fleet = FleetRun.Read(_fleet, setting);
        var version = fleet.Common.Protocols.Single(one => one.Name == name);
        var source = SourceOf(fleet, version);
        var (trial, random) = (new ChainTrial(version), new Random(TestSample.Seed));
        var compared = 0;
        for (var number = 0; number < TestSample.Size(small: 200, full: 20_000); number++)
        {
            var draws = new ChainDraws((ulong)TestSample.Seed, number, index: 0, count: 1);
            List<ChainIncident> chain = [source.First(source.Kinds[random.Next(source.Kinds.Length)], draws, out var own)];
            var outcome = trial.Begin(in own, chain[0]);
            while (chain.Count < 4 && outcome.WindowEndS > chain[^1].StartS)
            {
                var startS = double.Lerp(chain[^1].StartS, outcome.WindowEndS, random.NextDouble());
                chain.Add(source.Later(source.Kinds[random.Next(source.Kinds.Length)], draws, in own, startS, trial.PrimaryAt(startS)));
                outcome = trial.Add(chain[^1]);
            }

            var (parameters, timeline) = trial.Flatten(in own, chain);
            var (expected, actual) = (Simulation.Run(version, new Scenario(in parameters, timeline)), outcome.Record.Outcome);
            if (actual.Ended == Ending.Completed)
            {
                compared++;
                Assert.Equal(
                    (expected.Ended, expected.Rebuilds, expected.Promotions, expected.LostEntries > 0),
                    (actual.Ended, actual.Rebuilds, actual.Promotions, actual.LostEntries > 0));
                Assert.Equal(expected.EndS, actual.EndS, tolerance: 1e-6 * expected.EndS);
                Assert.Equal(expected.WithoutWritesS, actual.WithoutWritesS, tolerance: 1e-6 * expected.EndS);
            }
        }

        Assert.InRange(compared, 50, int.MaxValue);
    }

    [Theory]
    [InlineData]
    [InlineData("bandwidth=none", "copies_at_once=1")]
    public void A_nodes_limits_do_not_slow_the_copies_that_its_primary_sends(params string[] settings)
    {
        var source = SourceOf(FleetRun.Read(DrawnNodeTests.ResumingPrimaries, settings), ProtocolVersion.V2);
        var onPrimary = source.Kinds.Single(kind => kind.Experiment.Role == FleetRole.Primary);
        var incident = source.First(onPrimary, new ChainDraws(1, 0, index: 0, count: 1), out var own);

        var outcome = new ChainTrial(ProtocolVersion.V2).Begin(in own, incident).Record.Outcome;

        Assert.InRange(outcome.WithoutWritesS, 1030, 1050);
    }

    [Fact]
    public void A_links_history_keeps_its_bytes_in_a_few_steps()
    {
        var history = new LinkHistory { SpareBytesPerS = 100 };
        for (var second = 1; second <= 10_000; second++)
        {
            history.Extend(second, bytesPerS: second <= 6_000 ? 10 : second % 2 == 0 ? 20 : 60);
        }

        Assert.Equal((10, 6_007), history.At(nowS: 7, backS: 7));
        Assert.Equal(40, history.At(nowS: 7_000, backS: 7).BytesPerS, tolerance: 0.1);
        Assert.Equal((100, double.PositiveInfinity), history.At(nowS: 10_007, backS: 7));
    }

    private static ChainSource SourceOf(FleetSpec fleet, ProtocolVersion version)
    {
        var plan = FleetPlan.Of(fleet);
        (int, FleetExperiment, Crowding) PartOf(FleetExperiment experiment, int index)
        {
            var (nodes, group) = (new NodeSource(plan.NodeAfter(experiment.Incident), version), new VolumeGroup(0, experiment.Role));
            var sample = new NodeExperiment(nodes, fleet.Order, [], new(CancellationToken.None)).Simulate(start: 0, scenarios: 16);
            return (index, experiment, new(nodes.SourceOf(group), group, sample.BatchesOf(group).SelectMany(batch => batch!.Samples)));
        }

        return new([.. plan.Experiments().Select(one => one.Experiment).Select(PartOf)]);
    }
}
