using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Verdicts;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Advice;

public sealed class LimitStudyTests(Xunit.Abstractions.ITestOutputHelper output)
{
    public static TheoryData<string> Limits => [.. V2Limit.All.Select(limit => limit.Name)];

    [Theory]
    [MemberData(nameof(Limits))]
    [Heavy]
    public void Lifting_a_limit_changes_no_decision_in_a_scenario_that_never_meets_it(string name)
    {
        var limit = V2Limit.All.Single(one => one.Name == name);
        var config = Shipped(
            "boundaries", "parameters.max_catchup_time=8min", "parameters.max_catchup_entries=60000000", "parameters.max_sessions=2",
            $"parameters.rebuild_reservation_ttl={(name == "rebuild_reservation_ttl" ? "1h" : "none")}");
        var design = Design.Of(ProtocolVersion.V2).With(limit.Setup);
        var with = new VersionTrials(config, design.AsVariant(), default);
        var without = new VersionTrials(config, design.With(limit.Lift).AsVariant(), default);
        static object Decisions(Outcome trial) => (DecidedScenarios.CourseOf(in trial), trial.Path, trial.Catchups);
        var met = 0;
        for (var scenario = 0; scenario < 10_000; scenario++)
        {
            ref readonly var limited = ref with.Run(scenario);
            ref readonly var free = ref without.Run(scenario);
            var isMet = limit.IsAmong((limit == V2Limit.FullDevice ? free : limited).CausesSeen);
            met += isMet ? 1 : 0;
            Assert.True(isMet || Decisions(limited.Result).Equals(Decisions(free.Result)), $"scenario {scenario}");
        }

        Assert.InRange(met, 1, 5_000);
    }

    [Fact]
    [Heavy]
    public void The_retention_saves_space_and_the_rule_for_a_full_device_protects_writes()
    {
        var study = LimitStudy.For(Shipped("boundaries", "count=20000"), new(), default)!;
        Assert.Equal([Measure.WalKept], Of(study, V2Limit.Retention).Buys);
        Assert.Equal([Measure.Stuck, Measure.Blocked], Of(study, V2Limit.FullDevice).Buys[..2]);
        MessageAssert.InOrder(LimitText.Title(study, Of(study, V2Limit.Progress)), "keeps less WAL", "in bursts of writes");
        Assert.Contains(Measure.Endless, Of(study, V2Limit.Progress).Buys);
        Assert.All([V2Limit.FullDevice, V2Limit.Progress, V2Limit.Grant], rule => Assert.Equal(LimitAdvice.Keep, Of(study, rule).Advice));
    }

    [Fact]
    [Heavy]
    public void No_saving_outweighs_lost_writes()
    {
        var found = Of(LimitStudy.For(Shipped("disks", "count=5000"), new(), default)!, V2Limit.Progress);
        Assert.Equal((Measure.Lost, 0, "remove"), (found.Costs[0], found.Without[Measure.Lost], LimitText.Advice(found)));
    }

    /// <summary>Each round leaves nine tenths of the backlog of 6,500 entries, and 64 may remain. That takes 44 rounds.</summary>
    [Fact]
    [Heavy]
    public void A_harmful_limit_is_raised_as_far_as_needed()
    {
        var study = StudyOf(""" "catchup_rate": "1111/s", "max_rounds": 3 """, "\"6s\"");
        Assert.Equal("max_rounds=128", Advice(study));
        Assert.Equal(LimitAdvice.NotReached, Of(study, V2Limit.Grant).Advice);
    }

    /// <summary>The replay takes just over 10 min, and a copy far longer.</summary>
    [Theory]
    [Heavy]
    [InlineData("none", "reservation_ttl=15min")]
    [InlineData("1min", "reservation_ttl=15min max_catchup_time=15min")]
    public void Time_limits_that_end_a_replay_too_soon_move_together(string deadline, string advice) => Assert.Equal(advice, Advice(StudyOf(
        $"""
        "catchup_rate": "4k/s", "retention_bytes": "8GiB", "wal_capacity_bytes": "1TiB", "volume_bytes": "4TiB",
        "max_catchup_time": "{deadline}"
        """,
        "\"31min\"")));

    /// <summary>The missed WAL exceeds the device. A copy takes 26 min.</summary>
    [Fact]
    [Heavy]
    public void A_time_limit_that_no_rebuild_can_meet_is_raised() => Assert.Equal(
        "rebuild_reservation_ttl=1h", Advice(StudyOf(""" "volume_bytes": "300GiB", "rebuild_reservation_ttl": "10min" """, "\"3h\"")));

    /// <summary>A replay of the missed 3.7 GiB takes 4 min, and a copy a second.</summary>
    [Fact]
    public void A_retention_that_causes_slow_replays_is_lowered_no_further_than_needed()
    {
        var study = StudyOf(""" "retention_bytes": "8GiB", "volume_bytes": "200MiB" """, "\"16min\"");
        MessageAssert.InOrder(LimitText.Advice(Of(study, V2Limit.Retention)), "lower to 2 GiB");
        MessageAssert.Fits(
            "Use a retention of …: V2 then recovers on average in …, against …", LimitText.Title(study, Of(study, V2Limit.Retention)));
    }

    /// <summary>One outage in 50 needs a replay of 2.5 min, where a copy takes about 1 min. All others need a copy anyway.</summary>
    [Fact]
    [Heavy]
    public void The_tail_decides_where_the_mean_hardly_moves_and_the_defaults_behind_it_are_named()
    {
        const string Outages = """{ "choice": { "values": ["10min", "5h"], "weights": [1, 49] } }""";
        var study = StudyOf(""" "retention_bytes": "4GiB" """, Outages);
        var curve = Of(study, V2Limit.Retention).Curve!;
        Assert.Equal(Measure.Tail, curve.FlawOf(curve.TooHigh));

        const string Range = """{ "log_uniform": ["10s", "30min"] }""";
        var findings = new Reports.SimulatedFindings(ConfigOf(""" "replicas": 2 """, Range), 100).Findings;
        MessageAssert.Names(Studied.Answer(findings).ToSet!.Effect[^1], "catchup_rate");
        Assert.DoesNotContain(StudyOf(""" "catchup_rate": "5k/s" """, Range).DecisiveDefaults, one => one.Setting.Key == "catchup_rate");
    }

    /// <summary>The WAL of a copy does not fit the device, and the replay after it needs more than 32 rounds.</summary>
    [Fact]
    [Heavy]
    public void A_device_that_hides_a_limit_grows_with_it()
    {
        var study = StudyOf(""" "catchup_rate": "1.2k/s", "volume_bytes": "2TiB" """, "\"10h\"");
        Assert.Equal("wal_capacity_bytes=48GiB max_rounds=128", string.Join(' ', study.Cure!));
        Assert.Equal(study.Cure, study.SettingChanges);
        ExperimentResult[] results = [study.Confirmed!.BestCase, study.Effect!.After, study.StreamingEffect!.After];
        Assert.Equal([1, 0, 0], results.Select(result => result[Measure.NotRecovered]));
    }

    /// <summary>A burst outruns the replay for 20 min. Each of three limits would end that replay, and a copy takes hours.</summary>
    [Fact]
    [Heavy]
    public void Limits_that_hide_each_other_are_all_raised()
    {
        var study = LimitStudy.For(
            Configs.With("""
                "parameters": { "write_rate": "1k/s", "catchup_rate": "8k/s", "volume_bytes": "4TiB", "wal_capacity_bytes": "256GiB" },
                "weather": { "outage": "5min", "burst_probability": 1, "burst_factor": 9, "burst_duration": "20min", "burst_delay": "0s" }
                """),
            new(), default)!;
        Assert.Equal("retention_bytes=16GiB no_progress_rounds=none reservation_ttl=1h", Advice(study));
        var (now, advised, bestCase) = study.Confirmed!;
        Assert.Equal([0, 1, 1], new[] { now, advised, bestCase }.Select(row => Measure.CaughtUp.Shown(row[Measure.CaughtUp])));
    }

    /// <summary>A replay would take 15 min. The time limit ends it early, and a copy takes one minute.</summary>
    [Fact]
    public void A_limit_stays_in_the_best_case_if_lifting_it_does_harm()
    {
        var config = ConfigOf(""" "retention_bytes": "15GiB", "reservation_ttl": "15s" """, "\"1h\"");
        var trials = Tuning.Of(config, Design.Of(ProtocolVersion.V2), 10, new(), default);
        var best = new LimitSearch(trials, [RecoveryParameters.MaxRounds, RecoveryParameters.ReservationTtl]).FindBestCase();
        Assert.Equal("max_rounds=none", string.Join(' ', best));
    }

    [Fact]
    public void A_retention_on_which_the_device_depends_gets_no_advice() => Assert.Empty(
        StudyOf(""" "retention_bytes": "1GiB", "wal_capacity_bytes": { "of": "retention_bytes", "times": 4 }, "catchup_rate": "1M/s" """,
            "\"10min\"").SettingChanges);

    /// <summary>The outage misses 68.7 GiB, which is more than the last round size that fits the device.</summary>
    [Fact]
    public void The_retention_can_grow_to_seven_eighths_of_the_device() => Assert.Equal(
        "retention_bytes=84GiB",
        Advice(StudyOf(""" "wal_capacity_bytes": "96GiB", "volume_bytes": "1TiB", "catchup_rate": "100k/s" """, "\"5h\"")));

    /// <summary>A few replays are slower than the writes. No retention saves those, and they are too few for new hardware.</summary>
    [Fact]
    [Heavy]
    public void A_mean_time_never_stands_alone_where_replicas_do_not_recover()
    {
        const string Rates = """{ "choice": { "values": ["500/s", "100k/s"], "weights": [3, 97] } }""";
        var study = StudyOf($""" "catchup_rate": {Rates}, "volume_bytes": "300GiB" """, "\"1min\"");
        var found = Of(study, V2Limit.Retention);
        var row = ValueRow.Of(study, found, found.Curve!);
        Assert.Equal("Mean time, if recovered", row.Charts[1].Heading);
        MessageAssert.Fits("Not recovered: …", row.Charts[2].Heading);
        MessageAssert.InOrder(row.Text, "recovery time", "% stranded");
        Assert.Equal("catchup_rate=1.5k/s", string.Join(' ', study.Cure!));
    }

    [Fact]
    [Heavy]
    public void A_variant_of_V2_is_studied_with_its_own_settings()
    {
        var config = Configs.With("""
            "protocols": ["v1_5", { "name": "ours", "of": "v2", "parameters": { "max_rounds": 3 } }],
            "parameters": { "catchup_rate": "2k/s" }, "weather": { "outage": "6s" }
            """);
        Assert.Equal("raise to 10", LimitText.Advice(Of(LimitStudy.For(config, new(), default)!, V2Limit.Rounds)));
    }

    [Fact]
    [Nightly]
    public void Other_seeds_agree_to_within_one_step()
    {
        var reached = Enumerable.Range(101, 10)
            .SelectMany(seed => LimitStudy.For(Shipped("boundaries", "count=100000", $"seed={seed}"), new(), default)!.Findings)
            .Where(found => found.Advice != LimitAdvice.NotReached);
        Assert.All(reached.GroupBy(found => found.Limit.Name), same =>
        {
            var steps = same.SelectMany(found => found.Curve?.Points ?? []).Select(point => point.At).Distinct().Order().ToList();
            var places = same.Select(found => steps.IndexOf(found.Curve?.Value ?? 0)).ToList();
            var advice = $"{same.Key}: {string.Join(", ", same.Select(LimitText.Advice))}";
            output.WriteLine(advice);
            Assert.True(same.DistinctBy(found => found.Advice).Count() == 1, advice);
            Assert.InRange(places.Max() - places.Min(), 0, 1);
        });
    }

    private static string Advice(LimitStudy study) => string.Join(' ', study.SettingChanges);

    private static LimitFinding Of(LimitStudy study, V2Limit limit) => study.Findings.Single(found => found.Limit == limit);

    private static SweepConfig Shipped(string name, params string[] changes) => ConfigReader.LoadChanged(
        Golden.PathOf($"configs/{name}.json"), [.. changes.Select(one => new ConfigChange("--set", one.Split('=')[0], one.Split('=')[1]))]);

    private static SweepConfig ConfigOf(string parameters, string outage) =>
        Configs.With($$""" "parameters": { "write_rate": "1k/s", {{parameters}} }, "weather": { "outage": {{outage}} } """);

    private static LimitStudy StudyOf(string parameters, string outage) => LimitStudy.For(ConfigOf(parameters, outage), new(), default)!;
}
