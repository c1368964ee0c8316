using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

public sealed class LimitStudyTests
{
    public static TheoryData<string> Limits =>
        [.. V2Limit.All.Where(limit => !LimitTrials.ChangesEveryTrial(limit)).Select(limit => limit.Name)];

    [Theory]
    [MemberData(nameof(Limits))]
    [Heavy]
    public void Lifting_a_limit_changes_no_decision_in_a_scenario_that_never_meets_it(string name)
    {
        var limit = V2Limit.All.Single(one => one.Name == name);
        var config = Shipped(
            "boundaries", "parameters.max_catchup_time=8min", "parameters.max_catchup_entries=60000000", "parameters.max_sessions=2",
            "parameters.rebuild_tail=held",
            $"parameters.rebuild_reservation_ttl={(name == "rebuild_reservation_ttl" ? "1h" : "none")}");
        var design = Design.Of(ProtocolVersion.V2);
        var with = new VersionTrials(config, design.AsVariant(), default);
        var without = new VersionTrials(config, design.With(limit.Lift).AsVariant(), default);
        static object Decisions(Outcome trial) => (trial.Ended, trial.Rebuilds, trial.Aborts, trial.Path, trial.Catchups);
        var met = 0;
        for (var scenario = 0; scenario < 10_000; scenario++)
        {
            ref readonly var limited = ref with.Run(scenario);
            ref readonly var free = ref without.Run(scenario);
            var isMet = limit.IsAmong(limited.CausesSeen);
            met += isMet ? 1 : 0;
            Assert.True(isMet || Decisions(limited.Result).Equals(Decisions(free.Result)), $"scenario {scenario}");
        }

        Assert.InRange(met, 1, 5_000);
    }

    /// <summary>The figures are from 300,000 scenarios of another seed, with the alternatives as variants.</summary>
    [Fact]
    [Heavy]
    public void The_three_groups_save_WAL_write_stalls_and_recovery_time()
    {
        const double GiB = 1 << 30, Minute = 60;
        string[] asMeasured = ["parameters.reservation_ttl=5min", "parameters.max_rounds=32", "parameters.lease_renewal=assumed"];
        var study = new AdvisedLimits(Shipped("boundaries", ["count=65536", "seed=152", .. asMeasured]), ProtocolVersion.V2);
        var effects = new Lab(default).Get(new LimitEffectStudy(study.Sample, study.Version));
        void AssertMeans(int group, Impact impact, Measure kind, double without, double with)
        {
            var cost = effects[group][kind];
            Assert.Equal(impact, cost.Impact);
            Assert.InRange(cost.Without.Mean / without, 0.8, 1.25);
            Assert.InRange(cost.With.Mean, 0.8 * with - Minute, 1.25 * with + Minute);
        }

        Assert.Equal(V2Limit.Groups, effects.Take(3).Select(effect => effect.Limit));
        AssertMeans(0, Impact.Better, Measure.MeanPeakWal, 40 * GiB, 3.6 * GiB);
        AssertMeans(0, Impact.Worse, Measure.CompletedRecovery, 14 * Minute, 21 * Minute);
        AssertMeans(1, Impact.Better, Measure.MeanStall, 49 * Minute, 3);
        AssertMeans(2, Impact.Better, Measure.CompletedRecovery, 41 * Minute, 18 * Minute);
        Assert.InRange(effects[2][Measure.NotRecovered].Without.Mean, 0.02, 0.06);
        Assert.InRange(effects[2].LaterShare, 0.24, 0.33);
    }

    /// <summary>This is why the step that adds the rounds shows so little of what the abort gains.</summary>
    [Fact]
    [Heavy]
    public void Without_rounds_the_reservation_still_ends_a_hopeless_replay()
    {
        var config = Shipped("boundaries", "seed=170");
        int Stranded(params Change[] changes) => new VersionTrials(config, Design.Of(ProtocolVersion.V2).With(changes).AsVariant(), default)
            .FinishRange(0, 30_000).Count(trial => trial.Outcome.Ended != Ending.Completed);
        var noRounds = new RuleChange(Rule.Convergence, Behaviour.V15);
        var withoutAbort = Stranded(V2Limit.Abort.Lift);
        Assert.InRange(withoutAbort, 5, 50);
        Assert.Equal((0, 0), (Stranded(), Stranded(noRounds)));
        Assert.Equal(withoutAbort, Stranded([noRounds, .. V2Limit.Expiry.Lift, .. V2Limit.Reservation.Lift]));
    }

    /// <summary>Each round leaves nine tenths of the backlog of 6,500 entries, and 64 may remain. That takes 44 rounds.</summary>
    [Fact]
    [Heavy]
    public void A_harmful_limit_gets_the_value_of_the_answers_row()
    {
        var study = StudyOf(""" "catchup_rate": "1111/s", "max_rounds": 3, "volume_bytes": "300GiB" """, "\"6s\"");
        Assert.InRange(Assert.Single(study.SettingChanges, change => change.Setting.Key == "max_rounds").Number, 43, 45);
    }

    /// <summary>A burst outruns the replay for 20 min. Each of three limits would end that replay, and a copy takes hours.</summary>
    [Fact]
    [Heavy]
    public void Limits_that_hide_each_other_are_all_raised()
    {
        var config = Configs.With("""
            "parameters": { "write_rate": "1k/s", "catchup_rate": "8k/s", "volume_bytes": "4TiB", "wal_capacity_bytes": "256GiB",
                            "reservation_ttl": "5min" },
            "weather": { "outage": "5min", "burst_probability": 1, "burst_factor": 9, "burst_duration": "20min", "burst_delay": "0s" }
            """);
        var keys = new Lab(default).Get(new AdvisedLimitsStudy(config.EndingAt(200)))!.SettingChanges.Select(change => change.Setting.Key);
        Assert.Equal(["retention_bytes", "reservation_ttl", "no_progress_rounds"], keys);
    }

    [Fact]
    public void A_retention_on_which_the_device_depends_gets_no_advice() => Assert.Empty(
        StudyOf(""" "retention_bytes": "1GiB", "wal_capacity_bytes": { "of": "retention_bytes", "times": 4 }, "catchup_rate": "1M/s" """,
            "\"10min\"").SettingChanges);

    /// <summary>The outage misses 68.7 GiB, which is nearly three quarters of the device.</summary>
    [Fact]
    public void The_retention_grows_as_far_as_needed() => Assert.Equal(
        "retention_bytes=69GiB",
        Advice(StudyOf(""" "wal_capacity_bytes": "96GiB", "volume_bytes": "1TiB", "catchup_rate": "100k/s" """, "\"5h\"")));

    [Fact]
    [Heavy]
    public void A_variant_of_V2_is_studied_with_its_own_settings()
    {
        var config = Configs.With("""
            "protocols": ["v1_5", { "name": "ours", "of": "v2", "parameters": { "max_rounds": 3 } }],
            "parameters": { "catchup_rate": "2k/s" }, "weather": { "outage": "6s" }
            """).EndingAt(200);
        Assert.InRange(Assert.Single(new Lab(default).Get(new AdvisedLimitsStudy(config))!.ChangesOf(V2Limit.Rounds)).Number, 4, 10);
    }

    private static string Advice(AdvisedLimits study) => string.Join(' ', study.SettingChanges);

    private static SweepConfig Shipped(string name, params string[] changes) => ConfigReader.LoadChanged(
        Golden.PathOf($"configs/{name}.json"), [.. changes.Select(one => new ConfigChange("--set", one.Split('=')[0], one.Split('=')[1]))]);

    private static SweepConfig ConfigOf(string parameters, string outage) =>
        Configs.With($$""" "parameters": { "write_rate": "1k/s", {{parameters}} }, "weather": { "outage": {{outage}} } """);

    private static AdvisedLimits StudyOf(string parameters, string outage) =>
        new Lab(default).Get(new AdvisedLimitsStudy(ConfigOf(parameters, outage).EndingAt(200)))!;
}
