using WalSweep.Analysis.Why;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The answer compares on equal terms, and does not hide what is wrong with V2.</summary>
[Heavy]
public sealed class HeadlineTests
{
    /// <summary>The versions differ clearly only in other harms, and nearly every failover loses writes under both.</summary>
    [Fact]
    public void The_headline_begins_with_the_writes_that_V2_loses_too()
    {
        var sweep = DecidedSweep.Of("""
            "durability": "best_effort",
            "parameters": { "replicas": 1, "latency": "40ms", "write_rate": "3k/s", "retention_bytes": "1GiB" },
            "weather": { "outage": { "exponential": { "mean": "1min" } }, "primary_losses": 2, "disk_loss_probability": 0.3,
              "primary_loss_delay": { "uniform": ["0s", "10min"] } }
            """);
        var lost = TrialsOf(sweep, ProtocolVersion.V2).Average(trial => trial.LostEntries > 0 ? 1 : 0);

        Assert.InRange(lost, 0.9, 1);
        Assert.Matches(@"^V1\.5 (loses|and V2 both lose) writes in", sweep.Answer);
        MessageAssert.InOrder(sweep.Answer.Split(". ")[0], "V2", NumberText.Percent(lost));
    }

    /// <summary>Writes outrun the replay, which strands V1.5's replica. Writes wait while both replicas are away.</summary>
    [Fact]
    public void The_headline_names_a_lesser_harm_of_V2_after_the_one_that_it_avoids() => MessageAssert.InOrder(
        HeadlineOf(DecidedSweep.Of("""
            "parameters": { "write_rate": "4k/s", "catchup_rate": "2k/s" },
            "weather": { "outage": "2min", "correlated_probability": 0.3 }
            """)),
        "V1.5 never recovers in", "V2 always recovers", "writes for over a minute in");

    /// <summary>V1.5's timer drops the WAL after 30 s. Both keep enough WAL for these outages.</summary>
    [Fact]
    public void The_terminal_shows_V1_5_patched_if_it_catches_up_as_often_as_V2() => MessageAssert.InOrder(
        DecidedSweep.Of(""" "parameters": { "retention_bytes": "8GiB", "retention_time": "30s" }, "weather": { "outage": "2min" } """)
            .Answer,
        "V2 needs no rebuild in 100 % of outages, and V1.5 in 0 %", "A patched V1.5 needs no rebuild in 100 %", "\nV1.5 patched 100 %",
        "\nV2 100 %");

    /// <summary>The backlog stays within the retention for days, so the patched V1.5 never ends its chase either.</summary>
    [Fact]
    public void The_terminal_leaves_V1_5_patched_out_if_only_V2_recovers()
    {
        var sweep = DecidedSweep.Of("""
            "parameters": { "write_rate": "2k/s", "catchup_rate": "2k/s", "retention_bytes": "8GiB" }, "weather": { "outage": "5s" }
            """);

        MessageAssert.Names(sweep.Text, "\nV1.5 patched 0 % 100 %");
        MessageAssert.Names(HeadlineOf(sweep), "V1.5 never recovers in 100 % of outages. V2 always recovers.");
        Assert.DoesNotContain("\nV1.5 patched 0 %", sweep.Answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("300GiB", """{ "log_uniform": ["5s", "1h"] }""")]
    [InlineData("2TiB", """{ "uniform": ["1min", "20min"] }""")]
    public void The_design_is_compared_with_V2_as_advised_in_time_and_WAL(string volume, string outage)
    {
        string Members(string setting) =>
            $$""" "parameters": { {{setting}} "volume_bytes": "{{volume}}" }, "weather": { "outage": {{outage}} } """;
        var sweep = DecidedSweep.Of(Members(""), "\"v2\"");
        var settings = sweep.Advice!.Split(' ').Select(change => $"\"{change.Replace("=", "\": \"")}\",");
        var advised = DecidedSweep.Of(Members(string.Concat(settings)), "\"v2\"").Outcomes;
        var recommended = TrialsOf(sweep, ProtocolVersion.V2Recommended);
        static string Time(List<Outcome> trials) => NumberText.Duration(trials.Average(trial => trial.WorstRecoveryS));
        static string Wal(List<Outcome> trials) => NumberText.Bytes(trials.Max(trial => trial.WalPeakBytes));

        Assert.NotEqual(Time(sweep.Outcomes), Time(advised));
        MessageAssert.InOrder(
            sweep.Words, "advised: V2 recommended", Time(recommended), Wal(recommended), "V2 as advised", Time(advised), Wal(advised));
    }

    /// <summary>A second replica is away for part of the outage, so whether writes stall near the edge is a matter of chance.</summary>
    [Fact]
    public void The_second_line_says_mostly_if_many_stall_below_its_threshold()
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/regions.json"), [new("--count", "count", "8000")]);
        var sentence = HarmBoundary.Find(new(config, 8000), ProtocolVersion.V2, Measure.WriteStall, default);

        MessageAssert.Fits("V2 stalls writes mostly when all replicas fail, and the first outage is over … s.", sentence);
    }

    /// <summary>Writes also wait for a restarted replica to register. If that can take long, it blurs the edge at a minute.</summary>
    [Theory]
    [InlineData("0s", "when")]
    [InlineData("50s", "mostly when")]
    public void The_second_line_says_mostly_unless_the_edge_is_sharp(string delay, string when)
    {
        var config = Configs.Parse($$"""
            { "name": "x", "count": 3000, "durability": "sync_all",
              "parameters": { "registration_delay": "{{delay}}", "retention_bytes": "8GiB" },
              "weather": { "outage": { "log_uniform": ["20s", "1h"] }, "restart_probability": 0.35 } }
            """);
        var sentence = HarmBoundary.Find(new(config, 3000), ProtocolVersion.V2, Measure.WriteStall, default);

        MessageAssert.Fits($"V2 stalls writes {when} the first outage is over …", sentence);
    }

    private static string HeadlineOf(DecidedSweep sweep) => sweep.Answer.Split("\n\n")[0];

    private static List<Outcome> TrialsOf(DecidedSweep sweep, ProtocolVersion version)
    {
        var trials = new VersionTrials(sweep.Config.With([version]), version, default);
        return [.. trials.FinishRange(0, (int)sweep.Config.Count).Select(trial => trial.Outcome)];
    }
}
