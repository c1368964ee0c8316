using WalSweep.Questions.Nodes;
using static WalSweep.Tests.Questions.Nodes.NodeRun;

namespace WalSweep.Tests.Questions.Nodes;

/// <summary>A node with many volumes, against the engine and against arithmetic.</summary>
public sealed class NodeTrialTests
{
    private const double _hour = 3600;
    private const double _slowLink = 37e6;

    /// <summary>Own rates lie on both sides of the link's. Catch-ups go in rounds, and some copies are refused.</summary>
    internal const string Mixed = """
        "parameters": { "volume_bytes": { "log_uniform": ["100MiB", "20GiB"] }, "write_rate": { "log_uniform": ["1/s", "3k/s"] },
          "catchup_rate": { "log_uniform": ["2k/s", "100k/s"] }, "rebuild_rate": { "log_uniform": ["10MiB/s", "400MiB/s"] },
          "wal_capacity_bytes": "2GiB" },
        "weather": { "outage": { "log_uniform": ["100ms", "5min"] }, "restart_probability": 0.5, "address_change_probability": 0.5,
          "disk_loss_probability": 0.2 }
        """;

    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_node_with_one_volume_has_the_same_outcome_as_a_single_trial(string name)
    {
        var (version, source) = (ProtocolVersion.Find(name)!, Source(1, Mixed));
        for (var number = 0; number < 300; number++)
        {
            var scenario = source.Draw(number);
            var volume = scenario.Volumes[0];
            var alone = Simulation.Run(version, new Scenario(in volume.Parameters, volume.TimelineWith(scenario.BackS)));

            var node = Of(version, scenario, 1e12, atOnce: 1);

            Assert.Equal(alone, node.Volumes[0].Record.Outcome);
            Assert.Equal(alone.Ended == Ending.Completed ? alone.RecoveryS : double.PositiveInfinity, node.Outcome.WholeS, 1e-6);
        }
    }

    /// <summary>Alone, a copy of 200 GiB takes 1,024 s. The link has room for a quarter of that rate, and two volumes.</summary>
    [Theory]
    [InlineData("\"auto\"", 1, 4096)]
    [InlineData("\"auto\"", All, 8192)]
    [InlineData("""{ "of": "copy_time", "times": 0.5 }""", All, 4096)]
    [InlineData("\"20min\"", All, 1200)]
    public void The_default_time_for_a_replay_is_that_of_a_copy_on_the_crowded_link(string limit, double atOnce, double limitS)
    {
        var scenario = Source(2, $$"""
            "parameters": { "volume_bytes": "200GiB", "write_rate": "1MiB/s", "reservation_ttl": {{limit}} }
            """).Draw(0);

        var limits = new NodeLimits(scenario, 52 << 20, new(VolumeOrder.Arrival, atOnce), fitting: []);

        Assert.Equal(limitS, limits.ParametersOf(scenario.Volumes[0]).ReservationTtlS);
    }

    /// <summary>
    /// Ten volumes have each missed 60 s of 100 MB/s. Whatever the order, the link must carry that, and all writes from then on:
    /// 60 GB ÷ (1,250 − 1,000 MB/s) is 4 min.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(All)]
    public void The_writes_of_volumes_in_sync_stay_on_the_link(double atOnce)
    {
        var source = Source(10, """
            "parameters": { "volume_bytes": "500GiB", "write_rate": "100MB/s", "retention_bytes": "64GiB", "wal_capacity_bytes": "128GiB",
              "catchup_rate": "1250MB/s" },
            "weather": { "outage": "60s", "restart_probability": 1 }
            """);

        var outcome = Of(ProtocolVersion.V2, source.Draw(0), 1250e6, atOnce).Outcome;

        Assert.Equal(0, outcome.Copied);
        Assert.Equal(240, outcome.WholeS, tolerance: 0.03 * 240);
    }

    /// <summary>
    /// An even split would leave the busy volume 12 MB/s, which is less than its writes, and rule 37 would order a copy of 45 min. The
    /// backlogs are 2.9 GB, and the busy one's takes 675 MB ÷ 185 MB/s by itself.
    /// </summary>
    [Fact]
    public void A_busy_volume_among_many_quiet_ones_catches_up_under_V2_recommended()
    {
        static ScenarioParameters Writing(double bytesPerS) => new()
        {
            VolumeBytes = 500 * Units.GiB,
            WriteRatePerS = bytesPerS / 4096,
            CatchupRatePerS = 200e6 / 4096,
            RebuildRateBytesPerS = 200e6,
        };

        var scenario = Restarting([.. Enumerable.Repeat(Writing(0.5e6), 100), Writing(15e6)]);
        var outcome = Of(ProtocolVersion.V2Recommended, scenario, 1250e6).Outcome;

        Assert.Equal(0, outcome.Copied);
        Assert.InRange(outcome.WholeS, 5, 9);
    }

    /// <summary>
    /// Each volume misses 59,000 entries, and may replay only as many as are written. So writes are paced to half. That takes 118 s, in
    /// which half of the writes are held back.
    /// </summary>
    [Fact]
    public void V22_paces_writes_when_a_replay_is_too_slow()
    {
        var volume = new ScenarioParameters { WriteRatePerS = 1000, CatchupRatePerS = 1000, VolumeBytes = 1e11 };

        var outcome = Of(ProtocolVersion.V22, Restarting(volume, volume), 3000 * volume.EntryBytes).Outcome;

        Assert.Equal(0, outcome.Copied);
        Assert.Equal(118, outcome.WholeS, 0.03 * 118);
        Assert.Equal(59, outcome.BlockedS, 0.03 * 59);
    }

    /// <summary>
    /// 40 × 100 GB ÷ 1 GB/s is 4,000 s, and the control plane needs some seconds to order the copies. With its disk, the node would
    /// catch up after so short an outage, and changed_fraction would spare it most of a copy.
    /// </summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void A_node_that_comes_back_empty_needs_as_long_as_all_its_bytes_take(string name)
    {
        var source = Source(40, """
            "parameters": { "volume_bytes": "100GB", "write_rate": "0.1/s", "catchup_rate": "10k/s", "changed_fraction": 0.1 },
            "weather": { "outage": "5s", "disk_loss_probability": 1 }
            """);

        var outcome = Of(ProtocolVersion.Find(name)!, source.Draw(0), 1e9).Outcome;

        Assert.Equal((40, 0), (outcome.Copied, outcome.CopiedForWaiting));
        Assert.InRange(outcome.WholeS, 4000, 4070);
    }

    /// <summary>133 GB ÷ 37 MB/s is 3,595 s.</summary>
    [Theory]
    [InlineData(1, All, 1, 2, 3)]
    [InlineData(2, All, 2, 2, 3)]
    [InlineData(All, All, 3, 3, 3)]
    [InlineData(All, 1, 1, 2, 3)]
    [InlineData(All, 2, 2, 2, 3)]
    public void Equal_volumes_share_the_link_equally(double atOnce, double copiesAtOnce, params int[] hours)
    {
        var volumes = Of(ProtocolVersion.V2, Copies(133e9, 133e9, 133e9), _slowLink, atOnce, copiesAtOnce).Volumes;
        Assert.All(volumes.Zip(hours), one => Assert.Equal(one.Second, (one.First.WholeS - 60) / _hour, 0.005));
    }

    /// <summary>400 GB ÷ 37 MB/s is 3.0 h. Longhorn's issue 6728 saw 3 to 4 h for these sizes.</summary>
    [Fact]
    public void The_order_of_copies_does_not_change_the_total_time() => Assert.All(
        from version in ProtocolVersion.Generations
        from order in Enum.GetValues<VolumeOrder>()
        from atOnce in (double[])[1, 2, 3]
        select Of(version, Copies(154e9, 134e9, 112e9), _slowLink, atOnce, order: order).Outcome,
        outcome => Assert.Equal(3.0, outcome.WholeS / _hour, 0.02));

    /// <summary>
    /// The first takes 7 of 37 MB/s for 1,000 s. The second has 30 MB/s until then, and copies the last 37 GB in 1,000 s.
    /// </summary>
    [Fact]
    public void Bandwidth_that_a_slow_volume_cannot_use_goes_to_the_others()
    {
        var volumes = Of(ProtocolVersion.V2, Restarting(Copy(7e9) with { RebuildRateBytesPerS = 7e6 }, Copy(67e9)), _slowLink).Volumes;
        Assert.Equal([1000, 2000], volumes.Select(volume => Math.Round(volume.WholeS - 60, MidpointRounding.ToZero) - 2));
    }

    /// <summary>The second volume misses 100 entries a second, so its 16,384 are gone 164 s into the outage.</summary>
    [Theory]
    [InlineData("Arrival", 1, All, 2, 1)]
    [InlineData("CatchupsFirst", 1, All, 1, 0)]
    [InlineData("Arrival", All, 1, 1, 0)]
    public void A_volume_that_waits_too_long_loses_its_WAL_and_is_copied(
        string order, double atOnce, double copiesAtOnce, int copied, int forWaiting)
    {
        var scenario = Restarting(Copy(37e9), Copy(37e9) with { WriteRatePerS = 100, RetentionBytes = 64 << 20 });
        var outcome = Of(ProtocolVersion.V2, scenario, _slowLink, atOnce, copiesAtOnce, Enum.Parse<VolumeOrder>(order)).Outcome;
        Assert.Equal((copied, forWaiting), (outcome.Copied, outcome.CopiedForWaiting));
    }

    [Fact]
    public void A_volumes_recovery_includes_the_wait_for_its_turn()
    {
        var second = Of(ProtocolVersion.V2, Copies(37e9, 37e9), _slowLink, atOnce: 1).Volumes[1];
        Assert.InRange(second.Record.Outcome.WorstRecoveryS, 2000, 2010);
    }

    /// <summary>A copy of 1,100 s keeps 4.6 GB of WAL, which fits. At half the link it would not, so it waits for the other copy.</summary>
    [Fact]
    public void A_copy_refused_for_lack_of_bandwidth_starts_when_the_link_is_free()
    {
        var held = Copy(37e9) with { WriteRatePerS = 1000, RebuildTail = RebuildTail.Held, RebuildReservationBytes = 6e9, PlanDelayS = 2 };

        var node = Of(ProtocolVersion.V2, Restarting(Copy(3.7e9), held), _slowLink);

        Assert.InRange(node.Volumes[1].Steps!.First(step => step.Use.Activity == Activity.Copying).AtS, 60 + 100, 60 + 110);
        Assert.True(double.IsFinite(node.Outcome.WholeS));
    }

    /// <summary>Each volume writes 4.096 MB/s, which its own rate must carry too. The link has 3 MB/s left for 600 MB.</summary>
    [Fact]
    public void The_writes_beside_a_copy_count_once_if_they_share_its_rate()
    {
        var volume = Copy(3e8) with { WriteRatePerS = 1000, RebuildTail = RebuildTail.Shared };
        Assert.InRange(Of(ProtocolVersion.V2, Restarting(volume, volume), (2 * 4.096e6) + 3e6).Outcome.WholeS, 200, 205);
    }

    [Fact]
    public void A_node_whose_writes_exceed_its_link_is_never_whole_and_only_the_volumes_that_do_not_fit_stay_out()
    {
        var volume = Copy(1e8) with { WriteRatePerS = 1000 };

        var node = Of(ProtocolVersion.V2, Restarting(volume, volume, volume), 10e6);

        Assert.Equal(double.PositiveInfinity, node.Outcome.WholeS);
        Assert.Equal([true, true, false], node.Volumes.Select(one => one.Record.Outcome.Ended == Ending.Completed));
    }

    /// <summary>Each copy takes 1 s. V1.5's control plane orders one every 10 s.</summary>
    [Theory]
    [InlineData(1, 0.85, 0.95)]
    [InlineData(All, 0, 0)]
    public void The_link_idles_while_the_only_volume_with_a_turn_waits_for_the_control_plane(double atOnce, double least, double most)
    {
        var outcome = Of(ProtocolVersion.V15, Restarting(Enumerable.Repeat(Copy(_slowLink), 50)), _slowLink, atOnce).Outcome;
        Assert.InRange(outcome.IdleS / outcome.WholeS, least, most);
    }

    /// <summary>Exact shares would take 500,000 steps.</summary>
    [Fact]
    public void A_thousand_volumes_take_their_total_size_divided_by_the_bandwidth_in_few_steps_each()
    {
        var node = Of(ProtocolVersion.V2, Copies([.. Enumerable.Range(1, 1000).Select(size => size * 37e6)]), _slowLink + (1000 * 4096));
        Assert.InRange(node.Outcome.WholeS, 500_500, 1.02 * 500_500);
        Assert.InRange(node.Volumes.Sum(volume => volume.Steps!.Count), 1000, 15_000);
    }
}
