using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Space;

/// <summary>What a config's <c>sampling</c> changes, and what it leaves as it is.</summary>
public sealed class EvenSamplingTests
{
    private const string _outage = """ "weather": { "outage": { "uniform": ["1s", "257s"] }, "restart_probability": 0.25 } """;

    [Fact]
    public void By_default_256_scenarios_have_one_outage_of_each_length_and_the_exact_share_of_restarts()
    {
        var even = WeatherOf(Configs.With(_outage));
        Assert.Equal(Enumerable.Range(1, 256), even.Select(weather => (int)weather.FirstOutageS).Order());
        Assert.Equal(64, even.Count(weather => weather.Restarted));

        var random = WeatherOf(Configs.With($"\"sampling\": \"random\", {_outage}"));
        Assert.InRange(random.Select(weather => (int)weather.FirstOutageS).Distinct().Count(), 140, 185);
    }

    [Fact]
    public void A_draw_without_a_dimension_is_the_same_under_both()
    {
        const string Latency = """ "parameters": { "latency": { "uniform": ["1ms", "2ms"] } } """;
        static ScenarioParameters Seventh(SweepConfig config) => new ScenarioBuffer(config.CreateSource()).Draw(7).Parameters;
        var (even, random) = (Seventh(Configs.With(Latency)), Seventh(Configs.With($"\"sampling\": \"random\", {Latency}")));
        Assert.Equal((random.LatencyS, random.ControlPhaseS), (even.LatencyS, even.ControlPhaseS));
    }

    /// <summary>Two points of the sequence would be related, and so would bias the effects that <c>why</c> measures.</summary>
    [Fact]
    public void A_mix_takes_the_other_scenarios_draw_from_Philox()
    {
        var mix = new long[ParameterSpace.Slots];
        mix[WeatherParameters.Outage.Purpose] = 9;
        var config = Configs.With(_outage);
        var mixed = new ScenarioBuffer(config.SourceOf(config.Specs, mix)).Draw(0).Weather;
        Assert.Equal(WeatherOf(Configs.With($"\"sampling\": \"random\", {_outage}"))[9].FirstOutageS, mixed.FirstOutageS);
    }

    [Theory]
    [InlineData("config.lock.json", "random")]
    [InlineData("report/safety-test.json", "random")]
    [InlineData("mine.json", "sobol")]
    public void A_file_that_an_earlier_release_wrote_keeps_its_scenarios(string file, string sampling)
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(folder["report"]);
        File.WriteAllText(folder[ConfigLock.FileName], "");
        File.WriteAllText(folder[file], """{ "name": "x", "count": 10 }""");

        var config = ConfigReader.Load(folder[file]);
        Assert.Equal(sampling, Spelling.Of(config.Sampler));
        Assert.Equal(config.Sampler, Configs.Parse(Encoding.UTF8.GetString(ConfigLock.Write(config))).Sampler);
    }

    [Fact]
    public void Another_sampling_is_another_sweep()
    {
        var (even, random) = (Configs.With("\"sampling\": \"sobol\""), Configs.With("\"sampling\": \"random\""));
        Assert.NotEqual(ConfigLock.Digest(even), ConfigLock.Digest(random));
        Assert.Equal(["sampling was random and is now sobol"], ConfigDifference.Between(random, even).Changes);
        Assert.Equal("sampling", SweepPairs.FindUnpairingKey(random, even));
        Assert.Contains("expected sobol or random", Configs.ErrorsOf("""{ "name": "x", "count": 1, "sampling": "latin" }"""));
    }

    private static List<WeatherSummary> WeatherOf(SweepConfig config)
    {
        var drawn = new ScenarioBuffer(config.CreateSource());
        return [.. Enumerable.Range(0, 256).Select(scenario => drawn.Draw(scenario).Weather)];
    }
}
