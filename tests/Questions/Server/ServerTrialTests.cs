using WalSweep.Questions.Server;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Server;

/// <summary>A server with many volumes, against the engine, arithmetic and the prototype's table.</summary>
public sealed class ServerTrialTests
{
    private const double Hour = 3600;
    private const double SlowLink = 37e6;

    /// <summary>Own rates lie on both sides of the link's. Catch-ups go in rounds, and some copies are refused.</summary>
    private const string Mixed = """
        "parameters": { "volume_bytes": { "log_uniform": ["100MiB", "20GiB"] }, "write_rate": { "log_uniform": ["1/s", "3k/s"] },
          "catchup_rate": { "log_uniform": ["2k/s", "100k/s"] }, "rebuild_rate": { "log_uniform": ["10MiB/s", "400MiB/s"] },
          "wal_capacity_bytes": "2GiB" },
        "weather": { "outage": { "log_uniform": ["100ms", "5min"] }, "restart_probability": 0.5, "address_change_probability": 0.5,
          "disk_loss_probability": 0.2 }
        """;

    public static TheoryData<string> Versions => [.. ProtocolVersion.All.Select(version => version.Name)];

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_server_with_one_volume_has_the_same_outcome_as_a_single_trial(string name)
    {
        var (version, draw, trial) = (ProtocolVersion.Find(name)!, ServerScenario.SourceOf(Config(1, Mixed)), new ServerTrial(1));
        for (var number = 0; number < 300; number++)
        {
            var scenario = draw(number);
            var alone = Simulation.Run(version, new Scenario(in scenario.Volumes[0], [scenario.Down, scenario.Back]));

            var server = trial.Run(version, scenario, 1e12, new(VolumeOrder.Arrival, 1));

            Assert.Equal(alone, trial.Volumes[0].Outcome);
            Assert.Equal(alone.Ended == Ending.Completed ? alone.RecoveryS : double.PositiveInfinity, server.WholeS, 1e-6);
        }
    }

    /// <summary>Alone, a copy of 200 GiB takes 1,024 s. The link carries only a quarter of its rate.</summary>
    [Theory]
    [InlineData("auto", 4096)]
    [InlineData("20min", 1200)]
    public void The_default_time_for_a_replay_grows_if_the_link_slows_a_copy(string limit, double limitS)
    {
        var config = Config(1, $$""" "parameters": { "volume_bytes": "200GiB", "reservation_ttl": "{{limit}}" } """);

        Assert.Equal(limitS, ServerScenario.SourceOf(config)(0).On(50 << 20).Volumes[0].ReservationTtlS);
    }

    /// <summary>
    /// Each volume misses 60,000 entries. Half the link replays 1,000 a second, as many as are written, so writes are paced to 500.
    /// That takes 120 s, in which half of the writes are held back. With the whole link, a volume needs 60 s and no pacing.
    /// </summary>
    [Theory]
    [InlineData(2, 120, 60)]
    [InlineData(1, 180, 0)]
    public void V22_paces_writes_when_its_share_of_the_link_is_too_small(double atOnce, double wholeS, double blockedS)
    {
        var volume = new ScenarioParameters { WriteRatePerS = 1000, CatchupRatePerS = 1e6, VolumeBytes = 1e11 };
        var scenario = new ServerScenario(new(1, FaultKind.LinkDown, 1), new(61, FaultKind.LinkUp, 1), [volume, volume]);

        var outcome = new ServerTrial(2).Run(ProtocolVersion.V22, scenario, 2000 * volume.EntryBytes, new(VolumeOrder.Arrival, atOnce));

        Assert.Equal(0, outcome.Copied);
        Assert.Equal(wholeS, outcome.WholeS, 0.03 * wholeS);
        Assert.Equal(blockedS, outcome.BlockedS, 0.03 * blockedS);
    }

    /// <summary>
    /// 40 × 100 GB ÷ 1 GB/s is 4,000 s, and the control plane needs some seconds to order the copies. With its disk, the server would
    /// catch up after so short an outage, and changed_fraction would spare it most of a copy.
    /// </summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void A_server_that_comes_back_empty_needs_as_long_as_all_its_bytes_take(string name)
    {
        var config = Config(40, """
            "parameters": { "volume_bytes": "100GB", "write_rate": "0.1/s", "catchup_rate": "10k/s", "changed_fraction": 0.1 },
            "weather": { "outage": "5s", "disk_loss_probability": 1 }
            """);

        var outcome = new ServerTrial(40).Run(
            ProtocolVersion.Find(name)!, ServerScenario.SourceOf(config)(0), 1e9, new(default, double.PositiveInfinity));

        Assert.Equal((40, 0), (outcome.Copied, outcome.CopiedForWaiting));
        Assert.InRange(outcome.WholeS, 4000, 4030);
    }

    [Fact]
    public void The_disk_is_lost_as_often_as_asked_and_the_rest_of_a_scenario_stays()
    {
        static List<ServerScenario> Draw(string probability)
        {
            var draw = ServerScenario.SourceOf(Config(2, $$"""
                "parameters": { "volume_bytes": { "uniform": ["1GB", "9GB"] } },
                "weather": { "outage": { "uniform": ["1s", "9s"] },
                  "address_change_probability": 1, "disk_loss_probability": {{probability}} }
                """));
            return [.. Enumerable.Range(0, 1000).Select(number => draw(number))];
        }

        var (never, sometimes) = (Draw("0"), Draw("0.25"));

        var counts = sometimes.CountBy(one => (one.Down.Kind, one.Back.Kind)).ToDictionary();
        Assert.InRange(counts[(FaultKind.DiskLoss, FaultKind.RestartNewAddress)], 210, 290);
        Assert.Equal(1000, counts[(FaultKind.DiskLoss, FaultKind.RestartNewAddress)] + counts[(FaultKind.LinkDown, FaultKind.LinkUp)]);
        Assert.Equal(never.Select(one => one.Back.TimeS), sometimes.Select(one => one.Back.TimeS));
        Assert.Equal(never.SelectMany(one => one.Volumes), sometimes.SelectMany(one => one.Volumes));
    }

    /// <summary>133 GB ÷ 37 MB/s is 3,595 s.</summary>
    [Theory]
    [InlineData(1, 1, 2, 3)]
    [InlineData(2, 2, 2, 3)]
    [InlineData(double.PositiveInfinity, 3, 3, 3)]
    public void Equal_volumes_share_the_link_equally(double atOnce, params int[] hours)
    {
        var trial = new ServerTrial(3);
        trial.Run(ProtocolVersion.V2, Copies(133e9, 133e9, 133e9), SlowLink, new(VolumeOrder.Arrival, atOnce));
        Assert.All(trial.Volumes.Zip(hours), one => Assert.Equal(one.Second, (one.First.WholeS - 60) / Hour, 0.005));
    }

    /// <summary>400 GB ÷ 37 MB/s is 3.0 h. Longhorn's issue 6728 saw 3 to 4 h for these sizes.</summary>
    [Fact]
    public void The_order_of_copies_does_not_change_the_total_time() => Assert.All(
        from version in ProtocolVersion.Generations
        from order in Enum.GetValues<VolumeOrder>()
        from atOnce in (double[])[1, 2, 3]
        select new ServerTrial(3).Run(version, Copies(154e9, 134e9, 112e9), SlowLink, new(order, atOnce)),
        outcome => Assert.Equal(3.0, outcome.WholeS / Hour, 0.02));

    /// <summary>
    /// The first takes 7 of 37 MB/s for 1,000 s. The second has 30 MB/s until then, and copies the last 37 GB in 1,000 s.
    /// </summary>
    [Fact]
    public void Bandwidth_that_a_slow_volume_cannot_use_goes_to_the_others()
    {
        var (scenario, trial) = (Copies(7e9, 67e9), new ServerTrial(2));
        scenario.Volumes[0].RebuildRateBytesPerS = 7e6;
        trial.Run(ProtocolVersion.V2, scenario, SlowLink, new(VolumeOrder.Arrival, 2));
        Assert.Equal([1000, 2000], trial.Volumes.Select(volume => Math.Round(volume.WholeS - 60, MidpointRounding.ToZero) - 2));
    }

    /// <summary>The second volume misses 100 entries a second, so its 16,384 are gone 164 s into the outage.</summary>
    [Theory]
    [InlineData("Arrival", 2, 1)]
    [InlineData("CatchupsFirst", 1, 0)]
    public void A_volume_that_waits_too_long_loses_its_WAL_and_is_copied(string order, int copied, int forWaiting)
    {
        var scenario = Copies(37e9, 37e9);
        scenario.Volumes[1].WriteRatePerS = 100;
        var outcome = new ServerTrial(2).Run(ProtocolVersion.V2, scenario, SlowLink, new(Enum.Parse<VolumeOrder>(order), 1));
        Assert.Equal((copied, forWaiting), (outcome.Copied, outcome.CopiedForWaiting));
    }

    /// <summary>A copy of 1,000 s keeps 4 GB of WAL, which fits. At half the link it would not, so it waits for the other copy.</summary>
    [Fact]
    public void A_copy_refused_for_lack_of_bandwidth_starts_when_the_link_is_free()
    {
        var scenario = Copies(3.7e9, 37e9);
        scenario.Volumes[1] = scenario.Volumes[1] with { RebuildTail = RebuildTail.Held, RebuildReservationBytes = 6e9, PlanDelayS = 2 };
        var trial = new ServerTrial(2);
        trial.Volumes[1].Steps = [];

        var outcome = trial.Run(ProtocolVersion.V2, scenario, SlowLink, new(VolumeOrder.Arrival, 2));

        Assert.InRange(trial.Volumes[1].Steps!.First(step => step.Activity == Activity.Copying).AtS, 60 + 100, 60 + 110);
        Assert.True(double.IsFinite(outcome.WholeS));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void The_link_is_never_overloaded_and_never_idle_while_a_volume_could_use_it(string name)
    {
        const double Link = 100e6;
        var (draw, trial) = (ServerScenario.SourceOf(Config(12, Mixed)), new ServerTrial(12));
        for (var number = 0; number < 24; number++)
        {
            var (scenario, schedule) = (draw(number).On(Link), new Schedule((VolumeOrder)(number % 2), 1 + (number % 3 * 6)));
            Array.ForEach(trial.Volumes, volume => volume.Steps = []);
            trial.Run(ProtocolVersion.Find(name)!, scenario, Link, schedule);
            foreach (var atS in trial.Volumes.SelectMany(volume => volume.Steps!).Select(step => step.AtS).Distinct())
            {
                var users =
                    trial.Volumes.Zip(scenario.Volumes, (volume, own) => (Now: volume.Steps!.FindLast(step => step.AtS <= atS), own))
                        .Where(one => one.Now.Activity is Activity.Copying or Activity.CatchingUp).ToList();
                var wanted = users.Sum(one =>
                    one.Now.Activity == Activity.Copying ? one.own.RebuildRateBytesPerS : one.own.CatchupRatePerS * one.own.EntryBytes);
                Assert.Equal(Math.Min(Link, wanted), users.Sum(one => one.Now.BytesPerS), 1e-3);
                Assert.InRange(users.Count, 0, schedule.AtOnce);
            }

            // The engine moved what these rates say.
            Assert.All(trial.Volumes.Where(volume => double.IsFinite(volume.WholeS)), volume => Assert.Equal(
                volume.Steps!.Zip(volume.Steps!.Skip(1), (step, next) => step.BytesPerS * (next.AtS - step.AtS)).Sum(),
                volume.Outcome.TransferredBytes, 10 + (1e-6 * volume.Outcome.TransferredBytes)));
        }
    }

    [Fact]
    public void A_thousand_volumes_take_their_total_size_divided_by_the_bandwidth()
    {
        var outcome = new ServerTrial(1000).Run(
            ProtocolVersion.V2, Copies([.. Enumerable.Range(1, 1000).Select(size => size * 37e6)]), SlowLink, new(default, 1000));
        Assert.Equal(500_500, outcome.WholeS, 3.0);
    }

    /// <summary>Each volume writes 4.096 MB/s. Two copies in turn take 100 s each, and together they cannot advance.</summary>
    [Fact]
    public void Copies_on_a_shared_link_stall_unless_it_carries_the_writes_of_each()
    {
        const double LinkBytesPerS = 7.096e6;
        var copies = Copies(3e8, 3e8);
        var scenario = copies with { Volumes = Array.ConvertAll(copies.Volumes, own => own with { RebuildTail = RebuildTail.Shared }) };
        var (trial, state) = (new ServerTrial(2), new TrialState());

        Assert.Equal(double.PositiveInfinity, trial.Run(ProtocolVersion.V2, scenario, LinkBytesPerS, new(VolumeOrder.Arrival, 2)).WholeS);
        Assert.InRange(trial.Run(ProtocolVersion.V2, scenario, LinkBytesPerS, new(VolumeOrder.Arrival, 1)).WholeS, 200, 210);
        Assert.Equal(scenario.On(LinkBytesPerS).Alone(ProtocolVersion.V2, 0, turnS: 60, ref state), trial.Volumes[0].Outcome);
    }

    internal static SweepConfig Config(int volumes, string body)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(
            folder["x.json"], $$"""{ "name": "x", "count": 1, "server": { "volumes": {{volumes}}, "bandwidth": "1GB/s" }, {{body}} }""");
        return ConfigReader.LoadServer(folder["x.json"], []);
    }

    /// <summary>Volumes that restart at 60 s, after an outage that is longer than their WAL.</summary>
    private static ServerScenario Copies(params double[] bytes) => new(
        new(1, FaultKind.Crash, 1), new(60, FaultKind.RestartSameAddress, 1),
        Array.ConvertAll(bytes, size => new ScenarioParameters
        {
            VolumeBytes = size,
            RebuildRateBytesPerS = 1e9,
            CatchupRatePerS = 1e6,
            RebuildTail = RebuildTail.Streamed,
        }));
}
