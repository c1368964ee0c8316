using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Engine;

/// <summary>Each warning predicts what the trial then shows. Without the warning, the problem does not occur.</summary>
public sealed class ScenarioWarningsTests
{
    private static readonly Fault[] _outage = [new(1, FaultKind.LinkDown, 1), new(41, FaultKind.LinkUp, 1)];

    private static readonly Fault[] _needsRebuild = [new(0, FaultKind.StartsNeedingRebuild, 1)];

    /// <summary>No replica recovers unless its copy is streamed, whether parameters or faults set the rates.</summary>
    [Fact]
    public void A_warning_that_no_replica_can_catch_up_is_confirmed_by_the_trial()
    {
        var random = new Random(3);
        for (var round = 0; round < 200; round++)
        {
            var writePerS = 200 * Math.Pow(100, random.NextDouble());
            var catchupPerS = writePerS * (round % 4 == 0 ? 1 : 0.2 + (0.8 * random.NextDouble()));
            Fault[] burst =
                [new(0.5, FaultKind.WriteRate, Value: writePerS), new(0.7, FaultKind.CatchupRate, Value: catchupPerS), .. _outage];
            var timeline = round % 2 == 0 ? _outage : burst;
            var p = ScenarioParameters.For(timeline, p => p with
            {
                Durability = (Durability)random.Next(2),
                Replicas = random.Next(2, 5),
                WriteRatePerS = round % 2 == 0 ? writePerS : 100,
                CatchupRatePerS = round % 2 == 0 ? catchupPerS : 500_000,
                WalSlowBytes = round % 3 == 0 ? 1 << 20 : double.PositiveInfinity,
                EventBudget = 1_000,
            });
            var scenario = new Scenario(in p, timeline);
            Assert.Empty(scenario.Validate());
            var warning = Assert.Single(scenario.Warnings()).Rule;
            Assert.StartsWith("no replica can catch up", warning, StringComparison.Ordinal);
            Assert.Contains("unless the copy is streamed", warning, StringComparison.Ordinal);
            var exemptsPacing = warning.Contains("only pacing writes (", StringComparison.Ordinal);
            foreach (var version in ProtocolVersion.All.Except(exemptsPacing ? [ProtocolVersion.V22, ProtocolVersion.V23] : []))
            {
                Assert.Equal(version.StreamsByDefault, Simulation.Run(version, in scenario).Ended == Ending.Completed);
            }
        }
    }

    /// <summary>A quiet period is enough, and so are writes that wait for the replica.</summary>
    [Fact]
    public void There_is_no_warning_when_replicas_can_catch_up()
    {
        Fault[] lull = [.. _outage, new(60, FaultKind.WriteRate, Value: 100), new(200, FaultKind.WriteRate, Value: 5_000)];
        var slow = new ScenarioParameters { WriteRatePerS = 5_000, RetentionBytes = 1 << 30 };
        AssertRecovers(in slow, lull, ProtocolVersion.V15);
        var all = slow with { Durability = Durability.SyncAll };
        AssertRecovers(in all, _outage, ProtocolVersion.V2);
        var pair = slow with { Replicas = 1 };
        AssertRecovers(in pair, _outage, ProtocolVersion.V2);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1_000)]
    [InlineData(50_000)]
    public void Derived_parameters_give_no_warning(double writeRatePerS)
    {
        var p = ScenarioParameters.For(_outage, p => p with { WriteRatePerS = writeRatePerS });
        AssertRecovers(in p, _outage, ProtocolVersion.V2);
    }

    [Fact]
    public void A_retention_below_the_checkpoint_window_warns_and_has_no_effect()
    {
        var small = ScenarioParameters.For(_outage, p => p with { RetentionBytes = 1 << 20 });
        var equal = small with { RetentionBytes = small.CheckpointWindowBytes };
        Assert.Equal(WarningOf("\"retention_bytes\": \"1MiB\""), Assert.Single(new Scenario(in small, _outage).Warnings()).Rule);
        Assert.Empty(new Scenario(in equal, _outage).Warnings());
        Assert.All(ProtocolVersion.All, version =>
            Assert.Equal(OutcomeText.Of(Simulation.Run(version, new Scenario(in equal, _outage))),
                OutcomeText.Of(Simulation.Run(version, new Scenario(in small, _outage)))));
    }

    [Fact]
    public void A_rebuild_whose_WAL_does_not_fit_warns_and_then_fails_or_blocks_writes()
    {
        var p = ScenarioParameters.For(_needsRebuild, p => p with { VolumeBytes = 1L << 40, RebuildTail = RebuildTail.Held });
        var scenario = new Scenario(in p, _needsRebuild);
        Assert.Equal(WarningOf("\"volume_bytes\": \"1TiB\", \"rebuild_tail\": \"held\""), Assert.Single(scenario.Warnings()).Rule);
        Assert.NotEqual(Ending.Completed, Simulation.Run(ProtocolVersion.V2, in scenario).Ended);
        Assert.True(Simulation.Run(ProtocolVersion.V1, in scenario).BlockedS > 0);
        Assert.True(Simulation.Run(ProtocolVersion.V15, in scenario).BlockedS > 0);
    }

    [Fact]
    public void Only_the_shipped_scenarios_about_replicas_that_cannot_catch_up_have_warnings()
    {
        string[] expected =
            ["incidents/kafka_throttle", "incidents/pglogical_lag", "scenarios/both_replicas_blink_disk_dies", "scenarios/endless_chase"];
        var files = ((string[])["incidents", "scenarios"]).SelectMany(folder =>
            Directory.GetFiles(Golden.PathOf($"configs/{folder}"), "*.json")).Where(ScenarioReader.IsScenario);
        Assert.Equal(
            expected,
            files.Where(HasWarnings).Select(file => Path.ChangeExtension(Path.GetRelativePath(Golden.PathOf("configs"), file), null))
                .Order(StringComparer.Ordinal));

        static bool HasWarnings(string file)
        {
            var scenario = ScenarioReader.Load(file);
            var p = scenario.Parameters;
            return new Scenario(in p, [.. scenario.Timeline]).Warnings().Count > 0;
        }
    }

    /// <summary>The user gave megabytes where bytes are expected.</summary>
    [Fact]
    public void Implausibly_small_sizes_give_warnings_that_name_the_parameter()
    {
        var p = ScenarioParameters.For(_outage, p => p with { VolumeBytes = 10_240, RetentionBytes = 256 });
        Assert.Collection(
            new Scenario(in p, _outage).Warnings(),
            warning => MessageAssert.Names(warning.Rule, "retention_bytes", "256 B", "checkpoint_window", "4 MiB"),
            warning => MessageAssert.Names(warning.Rule, "volume_bytes", "10 KiB"));
    }

    [Fact]
    public void A_horizon_before_the_end_of_a_copy_or_the_last_fault_warns_and_stalls()
    {
        var p = new ScenarioParameters { HorizonS = 40 };
        string[] copy = ["horizon", "copy", "51.2 s", "40 s"];
        AssertStalls(in p, _needsRebuild, copy);
        AssertStalls(in p, _outage, copy, ["horizon", "fault", "41 s", "40 s"]);
    }

    /// <summary>The volume has 10 GiB. A throttle that is set before the outage counts, unless it is lifted later.</summary>
    [Fact]
    public void The_horizon_warning_accounts_for_changes_of_the_rebuild_rate()
    {
        var p = new ScenarioParameters { HorizonS = 500, RetentionBytes = 4 << 20, WalCapacityBytes = 1L << 40 };
        p.RebuildReservationBytes = p.WalCapacityBytes - p.CheckpointWindowBytes;
        Fault[] throttled = [new(0.5, FaultKind.RebuildRate, Value: 10 << 20), .. _outage];
        AssertStalls(in p, throttled, ["horizon", "copy", "17 min", "8.3 min"]);
        AssertRecovers(in p, [.. throttled, new(100, FaultKind.RebuildRate, Value: 1 << 30)], ProtocolVersion.V2);
    }

    private static void AssertStalls(in ScenarioParameters p, Fault[] timeline, params string[][] warnings)
    {
        var scenario = new Scenario(in p, timeline);
        Assert.Equal(warnings.Length, scenario.Warnings().Count);
        Assert.All(scenario.Warnings(), (warning, index) => MessageAssert.Names(warning.ToString(), warnings[index]));
        Assert.Equal(Ending.Stalled, Simulation.Run(ProtocolVersion.V2, in scenario).Ended);
    }

    private static void AssertRecovers(in ScenarioParameters p, Fault[] timeline, ProtocolVersion version)
    {
        var scenario = new Scenario(in p, timeline);
        Assert.Empty(scenario.Validate());
        Assert.Empty(scenario.Warnings());
        Assert.Equal(Ending.Completed, Simulation.Run(version, in scenario).Ended);
    }

    /// <summary>The warning that a config gives for the same setting.</summary>
    private static string WarningOf(string parameter) => Assert.Single(Configs.With($"\"parameters\": {{{parameter}}}").Warnings).Message;
}
