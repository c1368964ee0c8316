using System.Runtime.InteropServices;

namespace WalSweep.Tests.Analysis.Boundaries;

/// <summary>A trial that is taken from the design with lower limits has the bytes of one that is simulated.</summary>
[Sampled]
public sealed class RaisedLimitsTests
{
    /// <summary>By default, few trials meet these limits, or none.</summary>
    private static readonly string[] _tightLimits =
    [
        "parameters.max_catchup_time=8min", "parameters.max_catchup_entries=60000000", "parameters.max_sessions=2",
        "parameters.rebuild_reservation_ttl=1h", "parameters.rebuild_reservation_bytes=4GiB", "parameters.rebuild_attempts=2",
    ];

    private static readonly List<Move> _lifts =
    [
        .. V2Limit.All.Except([V2Limit.Retention, V2Limit.Grant, V2Limit.FullDevice]).Select(limit => Move.InBestCase(limit.MovedBy!)),
    ];

    [Theory]
    [InlineData("boundaries", true)]
    [InlineData("failover", true)]
    [NightlyData("boundaries", false)]
    [NightlyData("regions", false)]
    [NightlyData("overnight", false)]
    [NightlyData("overnight", true)]
    [NightlyData("extremes", false)]
    [NightlyData("disks", true)]
    public void Raising_one_limit_or_all_gives_the_trials_of_a_plain_run(string name, bool hasTightLimits)
    {
        var config = Shipped(name, hasTightLimits ? _tightLimits : []);
        var withRetention = new Move(VolumeParameters.RetentionBytes, 256 * Units.MiB);

        foreach (var lift in _lifts)
        {
            AssertEqualToPlainRun(config, [lift]);
        }

        AssertEqualToPlainRun(config, _lifts);
        AssertEqualToPlainRun(config, [withRetention, .. _lifts]);
    }

    [Fact]
    public void A_lowered_limit_gets_its_own_trials() =>
        AssertEqualToPlainRun(Shipped("boundaries"), [new(RecoveryParameters.MaxRounds, 2)]);

    /// <summary>Two rounds are more than some of the config's values, and fewer than others.</summary>
    [Fact]
    public void A_limit_within_the_configured_range_gets_its_own_trials() => AssertEqualToPlainRun(
        Shipped("boundaries", """parameters.max_rounds={"choice": [1, 1000]}"""), [new(RecoveryParameters.MaxRounds, 2)]);

    /// <summary>The config has at most 1 MiB for the reservation, but with this retention it would have 16 MiB.</summary>
    [Fact]
    public void A_limit_that_follows_the_retention_gets_its_own_trials() => AssertEqualToPlainRun(
        Shipped(
            "regions", "parameters.retention_bytes=1MiB", """parameters.reservation_bytes={"of": "retention_bytes", "times": 1}"""),
        [new(VolumeParameters.RetentionBytes, 16 * Units.MiB), new(RecoveryParameters.ReservationBytes, 2 * Units.MiB)]);

    private static void AssertEqualToPlainRun(SweepConfig config, List<Move> moves)
    {
        var count = TestSample.Size(small: 300, full: 20_000);
        var configured = Design.Of(ProtocolVersion.V2);
        var design = configured.With(moves.Select(move => move.Change));
        var plain = new VersionTrials(config, design.AsVariant(), default);
        var scenario = 0;
        foreach (var trial in new RaisedLimits(config, configured, new(), default).First(count, design))
        {
            var expected = plain.Finish(scenario);
            var isSame = BytesOf(expected).SequenceEqual(BytesOf(trial)) && expected.CausesSeen == trial.CausesSeen;
            Assert.True(isSame, $"scenario {scenario} with {string.Join(' ', moves)}");
            scenario++;
        }

        Assert.Equal(count, scenario);
    }

    private static ReadOnlySpan<byte> BytesOf(FinishedTrial trial) => MemoryMarshal.AsBytes(new ReadOnlySpan<Outcome>(in trial.Outcome));

    private static SweepConfig Shipped(string name, params string[] changes)
    {
        string[] all = [$"seed={TestSample.Seed + 1}", .. changes];
        var settings = all.Select(change => change.Split('=')).Select(parts => new ConfigChange("--set", parts[0], parts[1]));
        return ConfigReader.LoadChanged(Golden.PathOf($"configs/{name}.json"), [.. settings]);
    }
}
