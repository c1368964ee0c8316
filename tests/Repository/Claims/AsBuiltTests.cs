namespace WalSweep.Tests.Repository.Claims;

/// <summary>With default settings, the versions behave as the proposal describes them, and as SeaweedFS built them.</summary>
public sealed class AsBuiltTests
{
    private static readonly ProtocolVersion _v1 = ProtocolVersion.V1, _v15 = ProtocolVersion.V15, _v2 = ProtocolVersion.V2;

    [Fact]
    public void After_a_brief_disconnect_V1_rebuilds_and_V2_catches_up_only_while_the_gap_is_recoverable()
    {
        var brief = Parse(""" "weather": { "outage": "3s" } """);
        var beyondRetention = Parse(""" "weather": { "outage": "1min" } """);

        Assert.All(Trials(brief, _v1), trial => Assert.Equal((RecoveryPath.Rebuild, Cause.DegradedExcluded), (trial.Path, trial.Reason)));
        Assert.All(Trials(brief, _v15), trial => Assert.Equal(RecoveryPath.Catchup, trial.Path));
        Assert.All(Trials(brief, _v2), trial => AssertRecoversByRule(trial, RecoveryPath.Catchup));
        Assert.All(Trials(beyondRetention, _v2), trial => AssertRecoversByRule(trial, RecoveryPath.Rebuild));
    }

    [Fact]
    public void After_a_restart_at_a_new_address_V1_5_retries_the_old_one_and_V2_is_reassigned()
    {
        static SweepConfig Restart(string outage) => Parse($$"""
            "parameters": { "control_cycle": "1min", "heartbeat_delay": "20s" },
            "weather": { "outage": "{{outage}}", "restart_probability": 1, "address_change_probability": 1 }
            """);

        Assert.All(Trials(Restart("3s"), _v1), trial => Assert.Equal(RecoveryPath.Rebuild, trial.Path));
        Assert.All(Trials(Restart("3s"), _v15), trial => Assert.Equal((Cause.StaleAddress, false), (trial.Reason, trial.Explicit)));
        Assert.All(Trials(Restart("3s"), _v2), trial => AssertRecoversByRule(trial, RecoveryPath.Catchup));
        Assert.All(Trials(Restart("1min"), _v2), trial => AssertRecoversByRule(trial, RecoveryPath.Rebuild));
    }

    [Fact]
    public void If_writes_outrun_the_catchup_V1_5_never_recovers_and_V2_aborts_and_rebuilds_once()
    {
        var config = Parse(""" "parameters": { "write_rate": "4k/s", "catchup_rate": "2k/s" }, "weather": { "outage": "1s" } """);

        Assert.All(Trials(config, _v1).Concat(Trials(config, _v15)), trial => Assert.NotEqual(Ending.Completed, trial.Ended));
        Assert.All(Trials(config, _v2), trial =>
        {
            AssertRecoversByRule(trial, RecoveryPath.CatchupThenRebuild);
            Assert.Equal((Cause.NotConverging, 1, 1, 0.0), (trial.Reason, trial.Aborts, trial.Rebuilds, trial.BlockedS));
        });
    }

    [Fact]
    public void With_a_slow_catchup_V2_recovers_from_outages_of_any_length_unless_it_holds_the_WAL()
    {
        static SweepConfig With(string tail) => Parse($$"""
            "parameters": { "write_rate": "6k/s", "catchup_rate": "1.5k/s", "rebuild_tail": "{{tail}}" },
            "weather": { "outage": { "log_uniform": ["1s", "2h"] } }
            """);

        var trials = Trials(With("auto"), _v2);

        Assert.All(trials, trial => Assert.Equal((Ending.Completed, 1, true), (trial.Ended, trial.Rebuilds, trial.Explicit)));
        Assert.Contains(trials, trial => trial.Aborts == 1);
        Assert.All(Trials(With("held"), _v2), trial => Assert.Equal(Ending.Failed, trial.Ended));
    }

    /// <summary>Clients write 312 MiB/s, and the copy's link carries 200 MiB/s.</summary>
    [Theory]
    [InlineData("auto", true)]
    [InlineData("shared", false)]
    public void On_a_busy_link_V2_recovers_only_if_the_copy_has_bandwidth_of_its_own(string tail, bool recovers)
    {
        var config = Parse($$""" "parameters": { "write_rate": "80k/s", "rebuild_tail": "{{tail}}" }, "weather": { "outage": "30s" } """);

        Assert.All(Trials(config, _v2), trial => Assert.Equal(recovers, trial.Ended == Ending.Completed));
    }

    /// <summary>At five times the write rate, the replay after this copy would take over an hour more.</summary>
    [Fact]
    public void A_quiet_volume_is_rebuilt_in_the_time_of_its_copy()
    {
        const double CopyS = 4 * 3600;
        var config = Parse("""
            "parameters": { "write_rate": "3/s", "volume_bytes": "1440GB", "rebuild_rate": "100MB/s" }, "weather": { "outage": "1min" }
            """);

        Assert.All(Trials(config, _v1), trial => Assert.InRange(trial.RecoveryS, CopyS, CopyS + 30));
    }

    private static void AssertRecoversByRule(Outcome trial, RecoveryPath path) =>
        Assert.Equal((Ending.Completed, path, true, 0), (trial.Ended, trial.Path, trial.Explicit, trial.StaleAddressRetries));

    private static SweepConfig Parse(string members) =>
        ConfigReader.ParseChanged($$"""{ "name": "t", "count": 50, {{members}} }""", "t", []);

    private static List<Outcome> Trials(SweepConfig config, ProtocolVersion version)
    {
        var drawn = new ScenarioBuffer(config.CreateSource());
        return [.. Enumerable.Range(0, (int)config.Count).Select(scenario => Simulation.Run(version, drawn.Draw(scenario).Scenario))];
    }
}
