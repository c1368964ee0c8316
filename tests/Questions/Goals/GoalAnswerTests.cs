using System.Text.RegularExpressions;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Questions.Goals;

/// <summary>The expected edges are calculated by hand. An outage of t seconds misses 30 t MiB, and a copy moves 409,600 MiB.</summary>
[Heavy]
public sealed class GoalAnswerTests
{
    internal const string Cluster = """
        { "name": "throttle", "count": 1000,
          "parameters": { "write_rate": "30MiB/s", "catchup_rate": "200MiB/s", "volume_bytes": "400GiB", "rebuild_rate": "100MiB/s",
                          "wal_capacity_bytes": "128GiB", "retention_bytes": "4GiB" },
          "weather": { "outage": { "log_uniform": ["5s", "1h"] } } }
        """;

    /// <summary>A copy takes 17 min. Outages of up to 107 s fit the retention, which is a tenth of them.</summary>
    internal const string SmallVolume = """
        { "name": "small", "count": 2048, "protocols": ["v2"], "weather": { "outage": { "uniform": ["10s", "1000s"] } },
          "parameters": { "volume_bytes": "100GiB", "write_rate": "10MB/s", "retention_bytes": "1GiB", "catchup_rate": "100MB/s",
                          "rebuild_rate": "100MiB/s" } }
        """;

    /// <summary>409,600 MiB in 2 h are 56.9 MiB/s. A shared link also carries 30 MiB/s of writes.</summary>
    [Fact]
    public void A_rate_gets_its_least_value_and_more_on_a_shared_link()
    {
        var answer = Ask("rebuild_rate", "recovery_p99<2h");

        Assert.Equal("Goal: p99 recovery under 2 h.", Plain(answer.Title));
        MessageAssert.InOrder(
            TextOf(answer), "| V2 at least 57 MiB/s 1.99 h", "| on a shared link at least 87 MiB/s 1.99 h", "| V2 recommended any");
        var chart = answer.Chart!;
        Assert.EndsWith("V2 needs rebuild_rate at least 57 MiB/s.", Plain(chart.Title), StringComparison.Ordinal);
        var picture = Assert.Single(chart.Charts);
        Assert.Equal(7200, picture.Guides.Single(guide => !guide.IsUpright).At);
        var curve = picture.Curves.Single(curve => Plain(curve.Label) == "V2: at least 57 MiB/s");
        var crossing = picture.Dots.Single(dot => curve.Points.Contains(new(dot.X, dot.Y)));
        Assert.Equal(57 << 20, crossing.X);
        Assert.InRange(crossing.Y, 7100, 7200);
    }

    /// <summary>4 GiB last for 136.5 s.</summary>
    [Fact]
    public void Weather_gets_its_largest_value() => MessageAssert.Names(TextOf(Ask("outage v2", "rebuilt=0")), "V2 at most 130 s 100 %");

    /// <summary>The volume takes 341 s to fill inflight_entries, but it commits nothing from the first second on.</summary>
    [Fact]
    public void A_quiet_volume_that_cannot_commit_stalls_for_its_whole_outage()
    {
        const string Quiet = """
            { "name": "stall", "count": 100, "durability": "sync_all", "parameters": { "replicas": 1, "write_rate": "3/s" },
              "weather": { "outage": "5min" } }
            """;

        // The probe, the replay and the hold add about 2 s.
        Assert.Matches(@"^at most 5[78] s$", Plain(AskIn(Quiet, "outage v2", "write_stall_max<1min").Rows[0].Answer));
    }

    [Theory]
    [InlineData("100us", false)]
    [InlineData("1ms", true)]
    public void A_goal_on_lost_writes_says_if_the_fsync_hides_them(string fsync, bool isHidden)
    {
        const string BestEffort = """
            { "name": "be", "count": 100, "durability": "best_effort", "parameters": { "write_rate": "10MB/s" },
              "weather": { "outage": "1s", "primary_losses": 1, "primary_loss_delay": "5min" } }
            """;

        var answer = AskIn(BestEffort, $"retention_bytes v2 fsync={fsync}", "lost_writes=0");

        Assert.Equal(isHidden, Plain(answer.Rows[0].Answer) != "no value");
        Assert.Equal(isHidden, answer.Notes.Exists(note => note.Contains("latency is at most fsync", StringComparison.Ordinal)));
    }

    /// <summary>Half of the outages are under 134 s, or 3.9 GiB. The window is narrower than a step of the grid.</summary>
    [Fact]
    public void Two_goals_leave_a_window()
    {
        var row = Ask("retention_bytes v2", "no_rebuild>=50%", "peak_wal<5.55GiB").Rows[0];

        Assert.Matches(@"^(3\.[789]|4|4\.[1-3]) GiB to 5\.5 GiB$", Plain(row.Answer));
    }

    /// <summary>A held copy writes 120 GiB of WAL. With a smaller device, V2 refuses it: no rebuild, no stall and little WAL.</summary>
    [Theory]
    [InlineData("rebuilt<10%", "V2 no value")]
    [InlineData("peak_wal<100GiB", "V2 no value")]
    [InlineData("write_stall=0", "V2 at least 130 GiB")]
    public void Stranding_a_replica_meets_no_goal(string goal, string expected) =>
        MessageAssert.Names(TextOf(Ask("wal_capacity_bytes v2 rebuild_tail=held", goal)), expected);

    /// <summary>V1.5 drops WAL after 5 min, which is longer than 62 % of the outages. Nine in ten miss under 55 GiB.</summary>
    [Fact]
    public void A_goal_out_of_reach_gets_the_best_value_and_a_change_that_meets_it()
    {
        var answer = Ask("retention_bytes v1_5", "rebuilt<10%");

        Assert.False(answer.IsMet);
        Assert.Matches(@"V1.5 no value 6[1-3] % \| with retention_time none at least 5\d GiB 90", TextOf(answer));
        Assert.Matches(@"reaches its best at \d\.\d GiB or more under V1.5", Plain(string.Concat(answer.Notes)));
    }

    /// <summary>The longest outage misses 105.5 GiB, so a change need not take 7/8 of the device.</summary>
    [Fact]
    public void A_change_has_the_smallest_size_that_is_enough()
    {
        var answer = Ask("latency v2", "rebuilt<30%");

        Assert.Matches(@"with retention_bytes 1[4-6] GiB as configured 7\d", TextOf(answer));
        MessageAssert.Names(string.Concat(answer.Notes), "latency makes no clear difference under V2");
    }

    [Fact]
    public void A_goal_that_only_harmful_values_meet_is_not_met_and_shows_their_cost()
    {
        var answer = Ask("retention_bytes v2", "peak_wal<1000MiB");

        Assert.False(answer.IsMet);
        Assert.Matches(@"no rebuild there \| V2 no harmless value .* \| ignoring harm at most 990 MiB 990 MiB 0 % !", TextOf(answer));
    }

    /// <summary>A held copy writes 120 GiB of WAL. On a smaller device, V1.5 slows writes down, and so even rebuilds less often.</summary>
    [Fact]
    public void A_setting_that_stalls_writes_is_offered_only_with_a_goal_that_allows_it()
    {
        var expected = @"V1.5 at least 1[12]0 GiB [^!]* \| ignoring harm any \d+ % \d+ % !";

        Assert.Matches(expected, TextOf(Ask("wal_capacity_bytes v1_5", "no_rebuild>30%")));
        MessageAssert.Names(TextOf(Ask("wal_capacity_bytes v1_5", "no_rebuild>30%", "write_stall<=100%")), "V1.5 any");
    }

    [Fact]
    public void A_fact_keeps_its_harmful_values_and_gets_a_mark()
    {
        var answer = Ask("outage v2 outage=10s", "write_stall=0");

        Assert.Matches(@"V2 any none 0 % ! .* !$", TextOf(answer));
        MessageAssert.InOrder(answer.Title + string.Concat(answer.Notes), "write stall of over a minute", "\"write_stall_max<1s\"");
    }

    /// <summary>Half of the long outages stall writes, with or without the timer. In the others, 4 GiB last for 136.5 s.</summary>
    [Fact]
    public void The_harm_of_a_fact_is_not_held_against_a_change() => Assert.Matches(
        @"V1.5 at most (19|20) s .* with retention_time none at most 130 s 100 % \d\d % !",
        TextOf(Ask("outage v1_5 outage=5s correlated_probability=0.5 retention_time=20s", "rebuilt=0")));

    /// <summary>The longest outage misses 586 MiB. A quorum would keep the WAL small, but only by stalling writes.</summary>
    [Fact]
    public void No_remedy_stalls_writes_and_the_best_value_is_the_least_that_is_enough()
    {
        const string Narrow = """
            { "name": "narrow", "count": 100, "durability": "best_effort", "weather": { "outage": { "uniform": ["1min", "10min"] } },
              "parameters": { "replicas": 1, "entry_bytes": "1KiB", "volume_bytes": "200GiB", "retention_time": "none" } }
            """;
        var answer = AskIn(Narrow, "retention_bytes v1_5 retention_bytes=1GiB", "no_rebuild>95%", "peak_wal<580MiB");

        Assert.DoesNotContain("sync_quorum", TextOf(answer), StringComparison.Ordinal);
        MessageAssert.Names(Plain(string.Concat(answer.Notes)), "reaches its best at 590 MiB or more under V1.5");
    }

    /// <summary>
    /// Just under 1 % of the reservations expire, so the p99 of a small sample is often a copy's. In all other scenarios, 3,000 MiB must
    /// be replayed in 60 s while 30 MiB/s are written.
    /// </summary>
    [Fact]
    public void A_value_that_only_a_small_sample_fails_is_found()
    {
        string WithSeed(int seed) => $$"""
            { "name": "rare", "count": 16384, "seed": {{seed}}, "weather": { "outage": "100s" },
              "parameters": { "write_rate": "30MiB/s", "catchup_rate": "50MiB/s", "volume_bytes": "400GiB", "retention_bytes": "8GiB",
                              "reservation_ttl": { "choice": { "values": ["1h", "1ms"], "weights": [991, 9] } } } }
            """;
        ExperimentResult On(int seed, int scenarios) => new Lab(default)
            .SimulateAll([new(ProtocolVersion.V2, new(Configs.Parse(WithSeed(seed)), scenarios), [Measure.NoRebuild])])[0];
        var unlucky = Enumerable.Range(0, 1000).First(seed => On(seed, 2048)[Measure.NoRebuild] > 0.01);

        Assert.Matches("^at least 8[12] MiB/s$", Plain(AskIn(WithSeed(unlucky), "catchup_rate v2", "recovery_p99<1min").Rows[0].Answer));
    }

    /// <summary>The outage misses 13.5 GB. With 45 MB/s of writes, its replay takes 5 min at 90 MB/s, and an hour at 48.75 MB/s.</summary>
    [Fact]
    public void The_limits_that_decide_an_edge_are_named_with_the_value_without_them()
    {
        const string SlowLink = """
            { "name": "link", "count": 100, "durability": "best_effort", "weather": { "outage": "5min" },
              "parameters": { "replicas": 1, "write_rate": "45MB/s", "catchup_rate": "30MB/s", "latency": "20ms", "volume_bytes": "2TB",
                              "rebuild_rate": "30MB/s", "wal_capacity_bytes": "500GB", "retention_bytes": "400GB" } }
            """;
        var answer = AskIn(SlowLink, "catchup_rate v2 reservation_ttl=5min max_rounds=32", "recovery_mean<1h");

        MessageAssert.InOrder(TextOf(answer), "V2 at least 91 MB/s", "with reservation_ttl none and max_rounds none at least 49 MB/s");
    }

    /// <summary>
    /// The second replica stops this long after the first, which is back after 100 s and then replays for 18 s. Until then, writes stall.
    /// </summary>
    [Theory]
    [InlineData("write_stall=0", "at least 4\\d s")]
    [InlineData("write_stall_max<1s", "at least 120 s")]
    public void The_longest_stall_can_be_limited(string goal, string expected) =>
        Assert.Matches(expected, TextOf(Ask("correlated_delay v2 outage=100s correlated_probability=1", goal)));

    [Theory]
    [InlineData("write_rate=3/s catchup_rate=2/s outage=10s", true)]
    [InlineData("outage=10s", false)]
    public void A_replay_that_is_slower_than_the_writes_passes_only_with_its_reason(string settings, bool isAny)
    {
        var answer = Ask($"catchup_rate v2 {settings}", "no_rebuild>90%");

        Assert.Equal(isAny, answer.Rows[0].Answer == "any");
        Assert.Equal(isAny, answer.Notes.Exists(note => note.Contains("it never catches up", StringComparison.Ordinal)));
    }

    [Fact]
    public void Lost_writes_are_counted_with_a_failing_primary()
    {
        var answer = Ask("correlated_probability v1_5 correlated_delay=30s", "lost_writes<1%");

        Assert.Matches(@"V1.5 at most 0\.\d+ ", TextOf(answer));
        MessageAssert.InOrder(string.Concat(answer.Notes), "the primary fails too", "does not mean safe");
    }

    /// <summary>With entries of 4 KiB, 2.5k/s are 10,000 KiB/s, and 3,125 MiB/s are 800k/s.</summary>
    [Theory]
    [InlineData("catchup_rate=2.5k/s", "k/s")]
    [InlineData("catchup_rate=250/s", "k/s")]
    [InlineData("catchup_rate=3125MiB/s", "MiB/s")]
    [InlineData("write_rate={'uniform':['4.096MB/s','40.96MB/s']}", "MB/s")]
    [InlineData("rebuild_rate=1Gbit/s", "Mbit/s")]
    public void A_rate_has_the_unit_that_was_typed(string setting, string unit)
    {
        var key = setting.Split('=')[0];
        var sweep = ConfigOf(Cluster, ["v2", setting]);
        var question = (GoalQuestion)GoalQuestion.Read(sweep, [key], ["rebuilt=0"])!;
        var values = new GoalTrials(sweep, question, GoalQuestion.LeastScenarios, new(default)).SearchOf(question.Setting).Values;

        Assert.Contains(values, value => value.Text == $"20{unit}");
    }

    [Theory]
    [InlineData("peak_wal<1GiB", 2_048)]
    [InlineData("recovery_p99<1h", 16_384)]
    [InlineData("no_rebuild>99.9%", 131_072)]
    [InlineData("write_stall<0.0003%", 1_048_576)]
    public void A_rare_share_gets_more_scenarios(string goal, int scenarios)
    {
        var sweep = Configs.Parse(Cluster);
        var question = (GoalQuestion)GoalQuestion.Read(sweep, ["outage"], [goal])!;

        Assert.Equal(scenarios, question.SizeFor(sweep, sweep.Count));
    }

    /// <summary>Keys differ in units, and in whether they take 0, "none" or "auto".</summary>
    [Fact]
    [Sampled]
    public void Every_numeric_key_can_be_searched_and_drawn()
    {
        string[] unusual = ["replicas", "fsync", "max_rounds", "inflight_entries", "burst_probability", "changed_fraction", "outages"];
        var keys = ParameterSpace.All.Where(one => Units.Words(one.Unit).Length == 0).Select(one => one.Key);
        Assert.All(TestSample.Cases(keys, unusual.Contains), key =>
        {
            var answer = Ask($"{key} v2", "no_rebuild>45%", "peak_wal<10GiB");
            Assert.Matches(@"^(any|no (harmless )?value|(at least|at most|only) \S.*|\d.* to .*)$", answer.Rows[0].Answer);
            MessageAssert.Names(Encoding.UTF8.GetString(Slide.Of("", "", answer.Chart!.Picture).ToSvg()), key, "goal: 45");
        });
    }

    [Fact]
    public void Without_outages_a_goal_on_recoveries_gets_a_dash()
    {
        var answer = Ask("retention_bytes v2 outages=0", "no_rebuild>90%", "not_recovered=0");

        Assert.EndsWith("and the replicas recover in all of 2,048 scenarios.", Plain(answer.Title), StringComparison.Ordinal);
        MessageAssert.Names(TextOf(answer), "V2 any – –");
        MessageAssert.Names(string.Concat(answer.Notes), "no replica falls behind");
    }

    /// <summary>Only scenarios beyond a comparison's 100,000 have the longest outage, which the answer must cover too.</summary>
    [Fact]
    public void A_goal_that_allows_no_rebuild_holds_in_the_whole_sweep()
    {
        const int Compared = 100_000, Swept = 200_000;
        static string WithSeed(int seed) => $$"""
            { "name": "rare", "count": {{Swept}}, "seed": {{seed}}, "sampling": "random", "parameters": { "write_rate": "10MB/s" },
              "weather": { "outage": { "lognormal": { "median": "5s", "sigma": 0.75 } } } }
            """;
        static double LongestS(SweepConfig sweep, long first, int count)
        {
            var drawn = new ScenarioBuffer(sweep.CreateSource());
            return Enumerable.Range(0, count).Max(number => drawn.Draw(first + number).Weather.FirstOutageS);
        }

        static bool HasLateOutlier(SweepConfig sweep) => LongestS(sweep, Compared, Swept - Compared)
            > 1.2 * Math.Max(LongestS(sweep, 0, Compared), LongestS(sweep, SobolSequence.RunLength, Compared));
        var json = Enumerable.Range(0, 100).Select(WithSeed).First(text => HasLateOutlier(Configs.Parse(text)));

        var answer = AskIn(json, "retention_bytes v2", "no_rebuild>=100%");

        Assert.InRange(answer.Rows[0].Edge.Single().Number, 10e6 * LongestS(Configs.Parse(json), 0, Swept), double.MaxValue);
        Assert.Equal("Goal: no rebuild in all of 200,000 scenarios.", Plain(answer.Title));
        MessageAssert.Names(string.Concat(answer.Notes), "outage has no upper end");
    }

    [Theory]
    [InlineData("write_stall=0", "write stall of over a minute in none of 2,048 scenarios")]
    [InlineData("peak_wal<9GiB", "peak WAL under 9 GiB in all of 2,048 scenarios")]
    [InlineData("rebuilt<10%", "no rebuild in over 90 % of scenarios")]
    public void A_goal_that_one_scenario_can_break_says_how_many_were_tried(string goal, string expected) =>
        Assert.Equal(expected, Plain(Goal.Parse(goal).Describe("scenario", tried: 2_048)));

    /// <summary>In 20 min, a copy needs 89.5 MB/s of the link's 104.9 MB/s.</summary>
    [Fact]
    public void Any_write_rate_comes_with_what_the_link_must_carry()
    {
        const string Proviso = ", if the link carries the writes beside the copy";
        var answer = AskIn(SmallVolume, "write_rate", "recovery_p99<20min");

        Assert.Matches($@"\| V2 any{Proviso} 1\d min.* \| on a shared link at most 1[45] MB/s 1?\d", TextOf(answer));
        Assert.EndsWith($"Any write_rate will do for V2{Proviso}.", answer.Chart!.Title, StringComparison.Ordinal);
    }

    /// <summary>Less retention needs more rebuilds, which is a harm. No round value has the peak of the second case.</summary>
    [Theory]
    [InlineData("1GiB", 1)]
    [InlineData("10.75GiB outage={'uniform':['1140s','1160s']}", 10.75)]
    public void The_best_peak_is_no_worse_than_the_configs_own(string settings, double ownGiB)
    {
        var row = AskIn(SmallVolume, $"retention_bytes v2 retention_bytes={settings}", "peak_wal<512MiB").Rows[0];

        Assert.Equal("no harmless value", row.Answer);
        Assert.InRange(row.WorstIn(Measure.PeakWal) / Units.GiB, 0.9 * ownGiB, 1.001 * ownGiB);
    }

    /// <summary>A replay takes a ninth of the outage. Before it, the replica waits 0 to 5 s for the next probe.</summary>
    [Theory]
    [InlineData("8s")]
    [InlineData("9s")]
    [InlineData("10s")]
    public void No_value_of_a_range_misses_the_goal_between_two_probes(string limit)
    {
        var row = AskIn(SmallVolume, "outage v2 reconnect_interval=5s outage_start=10s", $"recovery_p99<{limit}").Rows[0];
        var (search, trials) = (row.Search, row.Search.Trials);

        Assert.True(row.IsMet);
        Assert.All(
            search.Values.Where(value => value.Number >= 1 && search.Includes(value)),
            value => Assert.InRange(trials.RowOf(value, GoalTrials.Scan)[Measure.RecoveryP99], 0, trials.Question.Goals[0].Limit));
    }

    [Fact]
    public void A_best_value_at_the_low_end_is_not_given_as_an_optimum() =>
        MessageAssert.Names(string.Concat(Ask("write_rate v2", "recovery_p99<1us").Notes), "KiB/s or less under V2");

    [Fact]
    public void A_key_that_other_settings_pin_is_refused()
    {
        const string Pinned = "checkpoint_window v2 snapshot_lag=123MiB checkpoint_window=123MiB wal_capacity_bytes=123MiB";
        MessageAssert.Names(Assert.Throws<ConfigException>(() => Ask(Pinned, "rebuilt=0")).Message, "no round value");
    }

    private static GoalAnswer Ask(string words, params string[] goals) => AskIn(Cluster, words, goals);

    /// <summary>The words are the key, a version if any, and settings.</summary>
    private static GoalAnswer AskIn(string json, string words, params string[] goals)
    {
        var parts = words.Split(' ');
        var sweep = ConfigOf(json, parts[1..]);
        return GoalAnswer.Run(sweep, (GoalQuestion)GoalQuestion.Read(sweep, [parts[0]], goals)!, sweep.Count, new(default));
    }

    private static SweepConfig ConfigOf(string json, string[] versionAndSettings)
    {
        var settings = versionAndSettings.Skip(1).Select(text => text.Split('='))
            .Select(sides => new ConfigChange("--set", ParameterSpace.Find(sides[0])!.Path, sides[1]));
        return ConfigReader.ParseChanged(json, "c.json", [.. settings, .. versionAndSettings.Take(1).Select(ConfigChange.OfVersions)]);
    }

    private static string TextOf(GoalAnswer answer) => Plain(string.Join(" | ", answer.Table.Lines(100)));

    private static string Plain(string text) => Regex.Replace(text, @"\s+", " ");
}
