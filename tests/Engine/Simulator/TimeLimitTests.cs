using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Engine;

/// <summary>How long V2 lets a replay and a rebuild take. 1,000 entries are written a second, and 200 MiB are copied.</summary>
public sealed class TimeLimitTests
{
    private const double _gib = 1 << 30;

    private static readonly Fault[] _hourAway = [new(1, FaultKind.LinkDown, 1), new(3601, FaultKind.LinkUp, 1)];

    [Theory]
    [InlineData("1GiB", "v2", 300)]
    [InlineData("200GiB", "v2", 1024)]
    [InlineData("200GiB", "slow", 4096)]
    public void By_default_a_replay_may_take_as_long_as_a_copy_but_at_least_five_minutes(string volume, string name, double limitS)
    {
        var config = Configs.With($$"""
            "protocols": ["v2", { "name": "slow", "of": "v2", "parameters": { "rebuild_rate": "50MiB/s" } }],
            "parameters": { "volume_bytes": "{{volume}}" }
            """);
        var drawn = new ScenarioBuffer(config.CreateSource(ProtocolVersion.Find(name, config.Protocols)!));

        Assert.Equal(limitS, drawn.Draw(0).Parameters.ReservationTtlS);
    }

    /// <summary>The replay takes 3,600 ÷ (5 − 1) = 900 s. The copies take 1,024 s and 512 s.</summary>
    [Theory]
    [InlineData(200, RecoveryPath.Catchup, 900)]
    [InlineData(100, RecoveryPath.CatchupThenRebuild, 2 * 512)]
    public void A_replay_is_given_up_only_if_it_outlasts_a_copy(double volumeGiB, RecoveryPath path, double recoveryS)
    {
        var cluster = ScenarioParameters.For(_hourAway, p => p with { VolumeBytes = volumeGiB * _gib, RetentionBytes = 15 * _gib });

        var outcome = Simulation.Run(ProtocolVersion.V2, new Scenario(in cluster, _hourAway));

        Assert.Equal(path, outcome.Path);
        Assert.Equal(recoveryS, outcome.RecoveryS, tolerance: 5);
    }

    /// <summary>The copy takes 1,024 s. V2 recommended has no such limit.</summary>
    [Theory]
    [InlineData("v2", 1000, Ending.Failed)]
    [InlineData("v2", 1100, Ending.Completed)]
    [InlineData("v2_recommended", 1000, Ending.Completed)]
    public void A_streamed_rebuild_fails_at_its_deadline(string version, double deadlineS, Ending ending)
    {
        var cluster = ScenarioParameters.For(
            _hourAway, p => p with { VolumeBytes = 200 * _gib, WalCapacityBytes = _gib, RebuildReservationTtlS = deadlineS });

        var outcome = Simulation.Run(ProtocolVersion.Find(version)!, new Scenario(in cluster, _hourAway));

        Assert.Equal((ending, RecoveryPath.Rebuild), (outcome.Ended, outcome.Path));
    }
}
