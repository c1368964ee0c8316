using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace WalSweep.Tests.Analysis.Advice;

/// <summary>A trial that is taken from the design with lower limits has the bytes of one that is simulated.</summary>
[Sampled]
public sealed class RaisedLimitsTests
{
    private static readonly Design _v2 = Design.Of(ProtocolVersion.V2);

    private static readonly List<SettingChange> _lifts =
    [
        .. V2Limit.All.Except([V2Limit.Retention, V2Limit.Grant, V2Limit.FullDevice])
            .Select(limit => SettingChange.InBestCase(limit.ChangedBy!)),
    ];

    private static int Count => TestSample.Size(small: 300, full: 20_000);

    /// <summary>The first setting makes the limit tight enough for many trials to meet it.</summary>
    [Theory]
    [InlineData("max_rounds=1")]
    [InlineData("no_progress_rounds=1")]
    [InlineData("reservation_ttl=1s")]
    [InlineData("reservation_bytes=1MiB")]
    [InlineData("max_catchup_time=1s")]
    [InlineData("max_catchup_entries=1000")]
    [InlineData("max_sessions=1", "reservation_ttl=1s")]
    [InlineData("rebuild_reservation_ttl=30s")]
    [InlineData("rebuild_reservation_bytes=256MiB")]
    [InlineData("rebuild_attempts=1", "rebuild_reservation_ttl=30s")]
    public void A_raised_limit_repeats_some_trials_and_takes_the_others(params string[] settings)
    {
        var config = Shipped("boundaries", settings);
        var lift = _lifts.Single(change => settings[0].StartsWith($"{change.Setting.Key}=", StringComparison.Ordinal));
        var shared = new SharedTrials();
        var kept = shared.KeepFirst(Count, config, ProtocolVersion.V2, default);

        var trials = new RaisedLimits(config, _v2, shared, default).First(Count, _v2.With(lift.Change));
        var taken = trials.Where((trial, scenario) => Unsafe.AreSame(in trial.Record, in kept[scenario])).Count();

        Assert.InRange(taken, 1, Count - 1);
        AssertEqualToPlainRun(config, _v2, [lift]);
    }

    [Theory]
    [InlineData("failover")]
    [NightlyData("boundaries")]
    [NightlyData("regions")]
    [NightlyData("fleet")]
    [NightlyData("extremes")]
    [NightlyData("disks")]
    public void All_limits_can_be_raised_at_once_and_with_another_retention(string name)
    {
        var config = Shipped(name, "max_rounds=2", "reservation_ttl=10s", "rebuild_reservation_bytes=1GiB");

        AssertEqualToPlainRun(config, _v2, _lifts);
        AssertEqualToPlainRun(config, _v2, [new(VolumeParameters.RetentionBytes, 256 * Units.MiB), .. _lifts]);
    }

    /// <summary>V2.2 slows writes so that a copy fits its reservation. Such a trial has not met the limit, yet depends on it.</summary>
    [Fact]
    public void Every_version_gets_the_trials_of_a_plain_run()
    {
        var config = Shipped("boundaries", "rebuild_reservation_bytes=256MiB", "min_write_share=0.02");
        var lift = SettingChange.Lifting(RecoveryParameters.RebuildReservationBytes);

        Assert.All(ProtocolVersion.All, version => AssertEqualToPlainRun(config, Design.Of(version), [lift]));
    }

    [Fact]
    public void A_variant_is_raised_from_its_own_limit()
    {
        var variant = _v2.With(new SettingChange(RecoveryParameters.MaxRounds, 1_000).Change);

        AssertEqualToPlainRun(Shipped("boundaries", "max_rounds=1"), variant, [new(RecoveryParameters.MaxRounds, 2)]);
        AssertEqualToPlainRun(Shipped("boundaries", "max_rounds=1"), variant, _lifts);
    }

    [Fact]
    public void A_limit_below_the_highest_configured_value_gets_its_own_trials() => AssertEqualToPlainRun(
        Shipped("boundaries", """max_rounds={"choice": [1, 1000]}"""), _v2, [new(RecoveryParameters.MaxRounds, 2)]);

    /// <summary>The config has 1 MiB for the reservation, but with this retention it would have 16 MiB. So 2 MiB is less.</summary>
    [Fact]
    public void A_limit_that_follows_the_retention_gets_its_own_trials() => AssertEqualToPlainRun(
        Shipped("regions", "retention_bytes=1MiB", """reservation_bytes={"of": "retention_bytes", "times": 1}"""), _v2,
        [new(VolumeParameters.RetentionBytes, 16 * Units.MiB), new(RecoveryParameters.ReservationBytes, 2 * Units.MiB)]);

    private static void AssertEqualToPlainRun(SweepConfig config, Design configured, List<SettingChange> settingChanges)
    {
        var design = configured.With(settingChanges.Select(change => change.Change));
        var plain = new VersionTrials(config, design.AsVariant(), default);
        var scenario = 0;
        foreach (var trial in new RaisedLimits(config, configured, new(), default).First(Count, design))
        {
            var expected = plain.Finish(scenario);
            var isSame = BytesOf(expected).SequenceEqual(BytesOf(trial)) && expected.CausesSeen == trial.CausesSeen;
            Assert.True(isSame, $"scenario {scenario} with {string.Join(' ', settingChanges)}");
            scenario++;
        }

        Assert.Equal(Count, scenario);
    }

    private static ReadOnlySpan<byte> BytesOf(FinishedTrial trial) => MemoryMarshal.AsBytes(new ReadOnlySpan<Outcome>(in trial.Outcome));

    private static SweepConfig Shipped(string name, params string[] settings)
    {
        var pairs = settings.Select(setting => setting.Split('='));
        var changes = pairs.Select(pair => new ConfigChange("--set", $"parameters.{pair[0]}", pair[1]));
        var seed = new ConfigChange("--set", "seed", $"{TestSample.Seed + 1}");
        return ConfigReader.LoadChanged(ShippedConfigs.PathOf(name), [seed, .. changes]);
    }
}
