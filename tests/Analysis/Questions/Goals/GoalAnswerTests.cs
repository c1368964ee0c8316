using System.Text.RegularExpressions;
using WalSweep.Analysis.Goals;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Goals;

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
        Assert.Matches(@"reaches its best at 1\d GiB under V1.5", Plain(string.Concat(answer.Notes)));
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
    public void A_cost_that_no_goal_limits_is_marked() =>
        Assert.Matches(@"no rebuild there \| V2 at most 990 MiB .* [23]\d % !", TextOf(Ask("retention_bytes v2", "peak_wal<1000MiB")));

    /// <summary>V2 never stalls writes on a full device: it drops the replica instead.</summary>
    [Fact]
    public void Any_value_comes_with_its_cost_in_rebuilds()
    {
        var answer = Ask("wal_capacity_bytes v2", "write_stall=0");

        Assert.Contains("write stall of over a minute", answer.Title, StringComparison.Ordinal);
        Assert.Contains("V2 any", TextOf(answer), StringComparison.Ordinal);
        MessageAssert.Names(string.Concat(answer.Notes), "some values make V2 rebuild more often");
    }

    [Fact]
    public void Lost_writes_are_counted_with_a_failing_primary()
    {
        var answer = Ask("correlated_probability v1_5 correlated_delay=30s", "lost_writes<1%");

        Assert.Matches(@"V1.5 at most 0\.\d+ ", TextOf(answer));
        MessageAssert.InOrder(string.Concat(answer.Notes), "the primary fails too", "does not mean safe");
    }

    [Theory]
    [InlineData("peak_wal<1GiB", 2_000)]
    [InlineData("recovery_p99<1h", 10_000)]
    [InlineData("no_rebuild>99.9%", 100_000)]
    [InlineData("write_stall<0.0003%", 1_000_000)]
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
            Assert.Matches(@"^(any|no value|(at least|at most|only) \S.*|\d.* to .*)$", answer.Rows[0].Answer);
            MessageAssert.Names(Encoding.UTF8.GetString(Slide.Of("", "", answer.Chart!.Picture).ToSvg()), key, "goal: 45");
        });
    }

    [Fact]
    public void Without_outages_a_goal_on_recoveries_gets_a_dash()
    {
        var answer = Ask("retention_bytes v2 outages=0", "no_rebuild>90%", "not_recovered=0");

        Assert.EndsWith("and every replica recovers.", answer.Title, StringComparison.Ordinal);
        MessageAssert.Names(TextOf(answer), "V2 any – –");
        MessageAssert.Names(string.Concat(answer.Notes), "no replica falls behind");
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

    /// <summary>The words are the key, a version if any, and settings.</summary>
    private static GoalAnswer Ask(string words, params string[] goals)
    {
        var parts = words.Split(' ');
        var settings = parts.Skip(2).Select(text => text.Split('='))
            .Select(sides => new ConfigChange("--set", ParameterSpace.Find(sides[0])!.Path, sides[1]));
        var sweep = ConfigReader.ParseChanged(Cluster, "c.json", [.. settings, .. parts.Skip(1).Take(1).Select(ConfigChange.OfVersions)]);
        return GoalAnswer.Run(sweep, (GoalQuestion)GoalQuestion.Read(sweep, [parts[0]], goals)!, sweep.Count, new(default));
    }

    private static string TextOf(GoalAnswer answer) => Plain(string.Join(" | ", answer.Table.Lines(100)));

    private static string Plain(string text) => Regex.Replace(text, @"\s+", " ");
}
