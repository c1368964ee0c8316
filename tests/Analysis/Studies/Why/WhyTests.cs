using WalSweep.Analysis.Checking;
using WalSweep.Analysis.Why;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Why;

/// <summary><c>walsweep why</c>, against planted flaws and arithmetic.</summary>
public sealed class WhyTests
{
    /// <summary>V2 rebuilds if outage × rate exceeds the retention. That is the diagonal of this square of logarithms.</summary>
    private const string Diagonal = """
        "durability": "best_effort",
        "parameters": { "replicas": 1, "write_rate": { "log_uniform": ["100/s", "10k/s"] }, "catchup_rate": "10M/s",
          "entry_bytes": "1000B", "retention_bytes": "1GB", "latency": { "log_uniform": ["1ms", "2ms"] } },
        "weather": { "outage": { "log_uniform": ["100s", "10000s"] } }
        """;

    [Fact]
    [Heavy]
    public void A_planted_flaw_is_found_with_its_pattern_and_a_small_example()
    {
        var config = Config("""
            "parameters": { "write_rate": { "log_uniform": ["100/s", "10k/s"] }, "retention_bytes": { "log_uniform": ["8GiB", "16GiB"] },
              "latency": { "log_uniform": ["50us", "5ms"] }, "volume_bytes": { "log_uniform": ["1GiB", "50GiB"] } },
            "weather": { "outage": { "log_uniform": ["1s", "2min"] }, "restart_probability": 0.5, "spike_probability": 0.3,
                "spike_latency": "10ms",
              "burst_probability": 0.3, "burst_factor": 1.5, "control_outage_probability": 0.2, "control_outage": "1s" }
            """);
        var flawed = ProtocolVersion.Create<RefusesLargeGaps>("flawed", "Flawed");

        var spot = WeakSpot.Find(config, flawed, "rebuilt", than: ProtocolVersion.V2);

        Assert.Matches("^the backlog in entries is over (49|50),000$", spot.Rules[0]);
        Assert.All([spot.FoundPatterns[0].Coverage, spot.FoundPatterns[0].Precision], share => Assert.InRange(share, 0.97, 1));
        Assert.Equal(["outage", "write_rate"], spot.Effects.Take(2).Select(effect => effect.Name).Order());
        var (parameters, timeline) = (spot.Examples[0].Parameters, spot.Examples[0].Timeline.ToArray());
        int Rebuilds(ProtocolVersion version) => Simulation.Run(version, new Scenario(in parameters, timeline)).Rebuilds;
        Assert.Equal((1, 0), (Rebuilds(flawed), Rebuilds(ProtocolVersion.V2)));
        Assert.InRange(timeline.Length, 2, 4);
    }

    /// <summary>The backlog always fits the retention, but V1.5 keeps it for only 5 min.</summary>
    [Fact]
    [Heavy]
    public void An_old_address_is_not_blamed_for_a_rebuild_that_happens_without_it()
    {
        var config = Config("""
            "parameters": { "write_rate": "100/s", "retention_bytes": "4GiB" },
            "weather": { "outage": { "uniform": ["9min", "11min"] }, "restart_probability": 1, "address_change_probability": 1 }
            """);

        var examples = WeakSpot.Find(config, ProtocolVersion.V15, "rebuilt").FoundExamples;

        Assert.NotEmpty(examples);
        Assert.All(examples, example => MessageAssert.Has("the WAL that the replica needs is no longer kept", example.Text));
    }

    /// <summary>An experiment adds the same trials up in blocks, by code that <c>why</c> does not use.</summary>
    [Theory]
    [InlineData("disks", 7)]
    [InlineData("failover", 14)]
    public void Every_share_of_the_catalogue_is_an_event_that_happens_as_often_as_an_experiment_counts_it(string name, int leastSeen)
    {
        const int Scenarios = 1500;
        var config = ConfigReader.Load(Golden.PathOf($"configs/{name}.json"));
        var counted = new Lab(default).Get(new Experiment(ProtocolVersion.V15, new(config, Scenarios), Measure.Shares));
        var drawn = new ScenarioBuffer(config.CreateSource());
        var state = default(TrialState);
        var trials = Enumerable.Range(0, Scenarios)
            .Select(scenario => WatchedTrial.Run(ProtocolVersion.V15, drawn.Draw(scenario).Scenario, ref state)).ToList();

        Assert.Superset(Measure.Named.Where(measure => measure.IsShare).ToHashSet(), Measure.Shares.ToHashSet());
        Assert.InRange(Measure.Shares.Count(share => counted.TotalOf(share).Count > 0), leastSeen, Measure.Shares.Count);
        Assert.All(Measure.Shares, share => Assert.Equal(
            counted.TotalOf(share).Count, trials.Count(trial => BadEvent.Find(share.Key)!.AmountIn(trial) > 0)));
    }

    [Theory]
    [InlineData("blocks_writes", "ever_blocked")]
    [InlineData("unavailable", "ever_unavailable")]
    public void A_documented_word_is_another_name_of_its_measure(string word, string key) =>
        Assert.Same(BadEvent.Find(word), BadEvent.Find(key));

    [Fact]
    public void Lost_writes_have_one_name()
    {
        Assert.Null(BadEvent.Find("loses_data"));
        Assert.Single(BadEvent.Names, name => BadEvent.Find(name)!.Share == Measure.Lost);
    }

    /// <summary>
    /// For x + y > 1 on the unit square, a new x leaves the triangle with a chance of 1/3. Divided by the 1/2 that lies outside,
    /// that is a total effect of 2/3.
    /// </summary>
    [Fact]
    public void Effects_on_a_share_match_a_closed_form()
    {
        var spot = WeakSpot.Find(Config(Diagonal), ProtocolVersion.V2, "rebuilt");

        Assert.InRange(spot.Share, 0.49, 0.51);
        Assert.All(spot.Effects.Take(2), effect => Assert.InRange(effect.Total, 0.62, 0.71));
        Assert.All(spot.Effects.Skip(2), effect => Assert.InRange(effect.Total, 0, 0.005));
        Assert.Equal("the backlog exceeds the retention", Assert.Single(spot.Rules));
    }

    /// <summary>
    /// V1 lags for volume ÷ rebuild rate, and V2 hardly at all. The logarithm is a sum of two uniform terms, one twice as wide as
    /// the other, so they have 4/5 and 1/5 of the variance.
    /// </summary>
    [Fact]
    public void Effects_on_time_match_a_closed_form()
    {
        var config = Config("""
            "parameters": { "write_rate": "10/s", "volume_bytes": { "log_uniform": ["100GB", "900GB"] }, "reconnect_interval": "10ms",
              "rebuild_rate": { "log_uniform": ["100MB/s", "300MB/s"] } }, "weather": { "outage": "10s" }
            """);

        var effects = WeakSpot.Find(config, ProtocolVersion.V1, "slower", than: ProtocolVersion.V2).Effects;

        Assert.Equal(["volume_bytes", "rebuild_rate"], effects.Take(2).Select(effect => effect.Name));
        Assert.InRange(effects[0].Total, 0.75, 0.85);
        Assert.InRange(effects[1].Total, 0.18, 0.22);
    }

    [Fact]
    [Heavy]
    public void Lost_data_is_traced_to_a_lost_disk_and_every_fault_in_an_example_ends()
    {
        var spot = WeakSpot.Find(ConfigReader.Load(Golden.PathOf("configs/disks.json")), ProtocolVersion.V2, "lost_writes");

        Assert.Contains("the primary loses its disk", spot.FoundExamples[0].Text, StringComparison.Ordinal);
        Assert.All(spot.Examples, example => Assert.All(Episode.Pair([.. example.Timeline], 1), episode => Assert.NotNull(episode.End)));
    }

    [Fact]
    public void Replicas_that_lag_together_count_once()
    {
        Fault[] timeline =
            [new(1, FaultKind.LinkDown, 1), new(1, FaultKind.LinkDown, 2), new(9, FaultKind.LinkUp, 1), new(9, FaultKind.LinkUp, 2)];
        var (parameters, state) = (ScenarioParameters.For(timeline), default(TrialState));

        var trial = WatchedTrial.Run(ProtocolVersion.V15, new Scenario(in parameters, timeline), ref state);

        Assert.Equal(trial.Outcome.WorstRecoveryS, trial.LagS, 1e-9);
    }

    /// <summary>The upper limit for 0 of n is about 3.7 ÷ n.</summary>
    [Fact]
    [Heavy]
    public void An_event_that_never_happens_gets_an_upper_bound() => MessageAssert.InOrder(
        WeakSpot.Find(Config(Diagonal), ProtocolVersion.V2, "lost_writes").ToString(),
        "V2 loses writes", "0 of 80,000", "under 0.0046 %", "95 %");

    /// <summary>V2's <c>recovery_s</c> includes the second outage here, and that of V1.5 does not.</summary>
    [Fact]
    public void A_second_outage_during_the_hold_does_not_count_as_slowness()
    {
        Fault[] timeline =
            [new(1, FaultKind.LinkDown, 1), new(2, FaultKind.LinkUp, 1), new(3, FaultKind.LinkDown, 1), new(1000, FaultKind.LinkUp, 1)];
        var (parameters, state) = (ScenarioParameters.For(timeline), default(TrialState));
        var question = new Question(ProtocolVersion.V2, BadEvent.Slower, ProtocolVersion.V15);

        var trials = question.Run(new Scenario(in parameters, timeline), new Scenario(in parameters, timeline), ref state);

        Assert.True(trials.Own.Outcome.RecoveryS > 1000 * trials.Other.Outcome.RecoveryS);
        Assert.Equal(0, question.SeverityOf(trials));
        Assert.InRange(trials.Own.LagS, 51, 70);
    }

    [Fact]
    public void A_mixed_scenario_differs_in_only_one_factor()
    {
        var config = Config($"\"sampling\": \"random\", {Diagonal}");
        var (mixer, question) = (new ScenarioMixer(config), new Question(ProtocolVersion.V2, BadEvent.Listed[0], null));
        (double Rate, double OutageS) Draw(long scenario, long? rateFrom = null)
        {
            mixer.Begin(scenario).Replace(Factor.Of(config).Single(factor => factor.Name == "write_rate"), rateFrom ?? scenario);
            mixer.Run(question);
            return (mixer.Scenario.Parameters.WriteRatePerS, mixer.Weather.FirstOutageS);
        }

        config.CreateSource().Draw(7, out var drawn, new Fault[ScenarioSource.TimelineCapacity], new double[2], out var weather);
        Assert.Equal((drawn.WriteRatePerS, weather.FirstOutageS), Draw(7));
        Assert.Equal((Draw(9).Rate, Draw(7).OutageS), Draw(7, rateFrom: 9));
    }

    [Fact]
    public void No_pattern_is_found_in_pure_noise()
    {
        var random = new Random(1);
        Feature[] features = [.. Enumerable.Range(0, 20).Select(index => new Feature($"x{index}", UnitKind.Ratio, (_, _) => 0))];
        double[][] values = [.. features.Select(_ => Enumerable.Range(0, 4000).Select(_ => random.NextDouble()).ToArray())];
        Assert.Empty(new PatternFinder(features, values, [.. Enumerable.Range(0, 4000).Select(_ => random.Next(2) == 0)], new()).Find());
    }

    /// <summary>
    /// A short burst makes V2 give up, and it then refuses the copy. The example files must run and meet their expectations.
    /// </summary>
    [Fact]
    [Nightly]
    public void Why_finds_that_a_burst_strands_a_replica()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["example-9-v1.svg"], "");
        var (exitCode, output, errors) = TestCli.Run(
            "why", "extremes", "v2", "not_recovered", "--than", "v1_5", "--set", "rebuild_tail=held", "--out", folder.Path);

        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Matches(@"Replica 1 [a-z ]+ for 1.s[;,][^;(]*clients write \S+ for \d+.s[^;]*more WAL than may be reserved", output);
        Assert.Contains("4/4 shrinking examples", errors, StringComparison.Ordinal);
        MessageAssert.InOrder(errors, "earlier answer", "example-9-v1.svg");
        Assert.InRange(output.Split('\n').Length, 12, 24);
        Assert.Equal(ExitCode.Done, TestCli.Run(["compare", .. Directory.GetFiles(folder.Path, "*.json")]).ExitCode);
        Assert.Equal(ExitCode.Done, TestCli.Run("replay", folder["example-1.json"]).ExitCode);
        Assert.All(
            (string[])["effects.svg", "example-1-v2.svg", "example-1-v1_5.svg"], name => System.Xml.Linq.XDocument.Load(folder[name]));
    }

    /// <summary>Two replicas share the catch-up rate, so V2 copies both, and no quorum is left for minutes.</summary>
    [Fact]
    [Heavy]
    public void Why_finds_that_brief_outages_of_two_replicas_block_writes() => Assert.Matches(
        @"Replica 1 [a-z ]+ for \d.s[;,][^;(]*replica 2 [a-z ]+ for (\d.s|\d+.ms) \([^)]*\)\. "
            + @"V2 blocks writes for [\d.]+.(min|h|d): (writes come as|the rounds)",
        TestCli.Run("why", "extremes", "v2", "blocks_writes", "--than", "v1_5").Output);

    [Fact]
    [Heavy]
    public void The_answer_is_the_same_on_any_number_of_threads()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], $$"""{ "name": "x", "count": 1, {{Diagonal}} }""");
        string Answer(int threads, params string[] question) =>
            TestCli.Run(["why", folder["x.json"], .. question, "--threads", $"{threads}"]).Output;

        Assert.Equal(Answer(1, "v1", "slower", "--than", "v2"), Answer(3, "v1", "slower", "--than", "v2"));
        Assert.Contains("Unlike V1.5, V1 rebuilds in ", Answer(2, "v1"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("EVENT: expected one of rebuilt, not_recovered", "v2", "stuck")]
    [InlineData("Put the version first: v2 rebuilt", "rebuilt")]
    [InlineData("give another version", "v2", "slower", "--than", "v2")]
    [InlineData("--out needs a version and an event", "--out", "x")]
    public void A_usage_error_says_how_to_fix_the_command(string expected, params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(["why", "bursty", .. arguments]);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    private static SweepConfig Config(string body) =>
        ConfigReader.Parse(Encoding.UTF8.GetBytes($$"""{ "name": "x", "count": 1, {{body}} }"""), "x.json", "");

    private readonly struct RefusesLargeGaps : IVariantOfV2
    {
        static GapVerdict IProtocol.RecoverabilityPolicy(in GapView view) =>
            view.GapEntries > 50_000 ? new(Recoverable: false, Cause.ReservationRefused) : ProtocolV2.RecoverabilityPolicy(in view);
    }
}
