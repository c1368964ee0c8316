using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Space;

public class WeatherTests
{
    private const ulong Seed = 20_240_917;

    private const string Everything = """
        "seed": 20240917,
        "parameters": {"replicas": {"choice": [2, 4]}, "control_cycle": "8s", "write_rate": {"uniform": ["100/s", "200/s"]}},
        "weather": {
          "outages": {"uniform": [1, 16]}, "outage": {"log_uniform": ["1s", "1min"]},
          "outage_gap": {"of": "outage", "times": {"uniform": [0.5, 2]}},
          "outage_start": {"uniform": ["0s", "5s"]}, "restart_probability": 0.5, "address_change_probability": 0.3,
          "correlated_probability": 0.4,
          "correlated_delay": "7s", "burst_probability": 0.6, "burst_factor": {"uniform": [0.5, 3]},
          "burst_delay": {"of": "outage", "times": 1},
          "burst_duration": "9s", "spike_probability": 0.2, "spike_delay": "2s", "control_outage_probability": 0.7, "control_outage": "30s"
        }
        """;

    [Fact]
    public void Drawn_faults_match_a_naive_implementation_of_the_documentation()
    {
        var scene = new Scene(Configs.With(Everything));
        for (var scenario = 0; scenario < 2_000; scenario++)
        {
            scene.Draw(scenario);
            var expected = Expected(scenario, out var totalS);
            Assert.Equal(expected, scene.Timeline.ToArray());
            Assert.Equal(8 * U(scenario, 71), scene.Parameters.ControlPhaseS);
            Assert.Equal(expected[^1].TimeS + Math.Max(8 * 3600, 10 * totalS), scene.Parameters.HorizonS);
        }
    }

    /// <summary>Each frequency may be off by 4.5 standard errors. With 12 checks, a correct sampler fails for one seed in 10,000.</summary>
    [Fact]
    public void Faults_occur_with_their_configured_probabilities()
    {
        const int scenarios = 40_000;
        var scene = new Scene(Configs.With(Everything));
        long restarted = 0, correlated = 0, burst = 0, spike = 0, control = 0, burstAndControl = 0, restarts = 0, changes = 0, outages = 0;
        double phase = 0, phaseSquare = 0, product = 0, pairs = 0;
        for (var scenario = 0; scenario < scenarios; scenario++)
        {
            scene.Draw(scenario);
            var weather = scene.Weather;
            restarted += weather.Restarted ? 1 : 0;
            correlated += weather.Correlated ? 1 : 0;
            burst += weather.Burst ? 1 : 0;
            spike += weather.Spike ? 1 : 0;
            control += weather.ControlOutage ? 1 : 0;
            burstAndControl += weather.Burst && weather.ControlOutage ? 1 : 0;
            outages += weather.Outages;
            phase += scene.Parameters.ControlPhaseS / 8;
            phaseSquare += Math.Pow(scene.Parameters.ControlPhaseS / 8, 2);
            foreach (var fault in scene.Timeline)
            {
                restarts += fault.Kind is FaultKind.RestartNewAddress or FaultKind.RestartSameAddress ? 1 : 0;
                changes += fault.Kind is FaultKind.RestartNewAddress ? 1 : 0;
            }

            // The first outage and the sum of the others, centred: each outage has the logarithm of its length uniform on [0, ln 60].
            var mean = 59 / Math.Log(60);
            product += (weather.FirstOutageS - mean) * (weather.OutageTotalS - weather.FirstOutageS - ((weather.Outages - 1) * mean));
            pairs += weather.Outages - 1;
        }

        CheckShare(restarted, scenarios, 0.5);
        CheckShare(correlated, scenarios, 0.4);
        CheckShare(burst, scenarios, 0.6);
        CheckShare(spike, scenarios, 0.2);
        CheckShare(control, scenarios, 0.7);
        CheckShare(burstAndControl, scenarios, 0.6 * 0.7);
        CheckShare(changes, restarts, 0.3);
        CheckZ((phase / scenarios) - 0.5, Math.Sqrt(1.0 / 12 / scenarios));
        CheckZ((phaseSquare / scenarios) - (1.0 / 3), Math.Sqrt(4.0 / 45 / scenarios));
        CheckZ(((double)outages / scenarios) - 8.5, Math.Sqrt(((16 * 16) - 1) / 12.0 / scenarios));
        var variance = (((60.0 * 60) - 1) / 2 / Math.Log(60)) - Math.Pow(59 / Math.Log(60), 2);
        CheckZ(product, variance * Math.Sqrt(pairs));
    }

    [Fact]
    public void The_largest_possible_timeline_exactly_fills_the_buffer()
    {
        const string fullest = """
            "parameters": {"replicas": 4},
            "weather": {"outages": 16, "correlated_probability": 1, "correlated_delay": "500s", "burst_probability": 1,
            "spike_probability": 1, "control_outage_probability": 1, "restart_probability": 1, "address_change_probability": 1,
            "primary_losses": 4,
            "isolation_probability": 1, "partition_probability": 1, "payload_loss_probability": 1, "base_newer_probability": 1}
            """;
        var scene = new Scene(Configs.With(fullest));
        scene.Draw(0);
        Assert.Empty(scene.Errors());
        Assert.Equal(ScenarioSource.TimelineCapacity, scene.Timeline.Length);
    }

    [Fact]
    public void Automatic_inflight_entries_cover_the_peak_of_a_burst()
    {
        var scene = new Scene(
            Configs.With("\"parameters\": {\"write_rate\": \"1M/s\"}, \"weather\": {\"burst_probability\": 0.5, \"burst_factor\": 8}"));
        for (var scenario = 0; scenario < 50; scenario++)
        {
            scene.Draw(scenario);
            Assert.Equal(scene.Weather.Burst ? 800_000 : 100_000, scene.Parameters.InflightEntries);
        }
    }

    [Theory]
    [InlineData("\"outages\": 3, \"outage\": \"30s\", \"correlated_probability\": 1, \"correlated_delay\": \"5s\", \"primary_losses\": "
        + "1, \"primary_loss\": \"2min\"")]
    [InlineData("\"outages\": 3, \"outage\": \"30s\", \"correlated_probability\": 1, \"correlated_delay\": \"5s\", \"primary_losses\": "
        + "2, \"primary_loss\": \"7s\"")]
    [InlineData("\"outages\": 0, \"primary_losses\": 4, \"primary_loss_delay\": \"3s\", \"primary_loss\": \"7s\", \"primary_loss_gap\": "
        + "\"11s\", \"isolation_probability\": 1")]
    [InlineData("\"payload_loss_probability\": 0.5, \"payload_loss_delay\": \"1h\"")]
    [InlineData("\"base_newer_probability\": 0.5, \"base_newer_delay\": \"1h\", \"base_newer\": \"1min\"")]
    public void The_horizon_must_be_after_the_latest_possible_fault(string weather)
    {
        var scene = new Scene(Configs.With($"\"weather\": {{{weather}}}"));
        var lastS = 0.0;
        for (var scenario = 0; scenario < 20; scenario++)
        {
            scene.Draw(scenario);
            lastS = Math.Max(lastS, scene.Timeline[^1].TimeS);
        }

        string With(double horizonS) =>
            string.Create(CultureInfo.InvariantCulture,
                $"{{\"name\": \"x\", \"count\": 1, \"parameters\": {{\"horizon\": \"{horizonS:R}s\"}}, \"weather\": {{{weather}}}}}");
        Assert.Equal("", string.Join('\n', Configs.ErrorsOf(With(lastS + 1e-6))));
        MessageAssert.Names(string.Join('\n', Configs.ErrorsOf(With(lastS))), "horizon", "last fault");
    }

    /// <summary>Repeats that are all log-uniform are sampled as a batch, so they need a test of their own.</summary>
    [Fact]
    public void Log_uniform_outages_and_gaps_match_single_draws()
    {
        var scene = new Scene(Configs.With("""
            "seed": 20240917,
            "weather": {
              "outages": {"uniform": [1, 16]}, "outage_start": "0s", "restart_probability": 0,
              "outage": {"log_uniform": ["1s", "1min"]}, "outage_gap": {"log_uniform": ["2s", "3min"]}
            }
            """));
        for (var scenario = 0; scenario < 500; scenario++)
        {
            var (expected, beginS) = (new List<double>(), 0.0);
            for (var k = 0; k < Distribution.Uniform(1, 16).ToWhole().Sample(U(scenario, 41)); k++)
            {
                expected.AddRange(beginS, beginS + Distribution.LogUniform(1, 60).Sample(U(scenario, 42, k)));
                beginS = expected[^1] + Distribution.LogUniform(2, 180).Sample(U(scenario, 43, k));
            }

            scene.Draw(scenario);
            Assert.Equal(expected, scene.Timeline.ToArray().Select(fault => fault.TimeS));
        }
    }

    /// <summary>A literal implementation of the weather in docs/parameters.md: one draw at a time, a list, and a stable sort.</summary>
    private static Fault[] Expected(long scenario, out double totalS)
    {
        var replicas = (int)Distribution.Choice([2, 4]).Sample(U(scenario, 1));
        var ratePerS = Distribution.Uniform(100, 200).Sample(U(scenario, 3));
        var outages = (int)Distribution.Uniform(1, 16).ToWhole().Sample(U(scenario, 41));
        var startS = Distribution.Uniform(0, 5).Sample(U(scenario, 44));
        double OutageS(int k) => Distribution.LogUniform(1, 60).Sample(U(scenario, 42, k));
        double GapS(int k) => OutageS(k) * Distribution.Uniform(0.5, 2).Sample(U(scenario, 43, k));

        var faults = new List<Fault>();
        var restart = U(scenario, 65) < 0.5;
        var nodes = Enumerable.Range(1, U(scenario, 67) < 0.4 ? replicas : 1).ToList();
        var beginS = startS;
        totalS = 0;
        for (var k = 0; k < outages; k++)
        {
            var endS = beginS + OutageS(k);
            faults.AddRange(
                nodes.Select(node => new Fault(beginS + (7 * (node - 1)), restart ? FaultKind.Crash : FaultKind.LinkDown, node)));
            faults.AddRange(nodes.Select(node => new Fault(
                endS + (7 * (node - 1)),
                !restart ? FaultKind.LinkUp : U(scenario, 66, (4 * k) + node - 1) < 0.3 ? FaultKind.RestartNewAddress
                    : FaultKind.RestartSameAddress,
                node)));
            totalS += OutageS(k);
            beginS = endS + GapS(k);
        }

        if (U(scenario, 70) < 0.7)
        {
            faults.AddRange([new(startS, FaultKind.ControlPlaneDown), new(startS + 30, FaultKind.ControlPlaneUp)]);
        }

        if (U(scenario, 68) < 0.6)
        {
            var burstS = startS + OutageS(0);
            var factor = Distribution.Uniform(0.5, 3).Sample(U(scenario, 50));
            faults.AddRange([new(burstS, FaultKind.WriteRate, 0, ratePerS * factor), new(burstS + 9, FaultKind.WriteRate, 0, ratePerS)]);
        }

        if (U(scenario, 69) < 0.2)
        {
            faults.AddRange([new(startS + 2, FaultKind.SpikeStart, replicas, 1), new(startS + 2 + 5, FaultKind.SpikeEnd, replicas)]);
        }

        return [.. faults.OrderBy(fault => fault.TimeS)];
    }

    private static double U(long scenario, uint purpose, int ordinal = 0) => DocumentedDraws.Uniform(Seed, scenario, purpose, ordinal);

    private static void CheckShare(long count, long of, double probability) =>
        CheckZ(((double)count / of) - probability, Math.Sqrt(probability * (1 - probability) / of));

    private static void CheckZ(double difference, double standardError) => Assert.InRange(difference / standardError, -4.5, 4.5);
}
