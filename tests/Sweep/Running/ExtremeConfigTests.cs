using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Sweep.Running;

/// <summary>
/// With any values, a config is either refused with a reason, or its sweep finishes under --check. WALSWEEP_EXTREMES=20000@5000 tries
/// 20,000 configs from seed 5000.
/// </summary>
[Sampled]
public sealed class ExtremeConfigTests(ITestOutputHelper output)
{
    [Fact]
    [Heavy]
    public void A_config_with_extreme_values_is_refused_or_finishes()
    {
        var asked =
            (Environment.GetEnvironmentVariable("WALSWEEP_EXTREMES") ?? $"300@{TestSample.Seed}").Split('@').Select(int.Parse).ToList();
        var (failures, refused) = (new ConcurrentBag<string>(), 0);
        Parallel.ForEach(Enumerable.Range(asked.ElementAtOrDefault(1), asked[0]), new() { MaxDegreeOfParallelism = 2 }, seed =>
        {
            var config = Draw(seed);
            switch (Record.Exception(() => Simulate(config.ToJsonString())))
            {
                case ConfigException:
                    Interlocked.Increment(ref refused);
                    break;
                case { } failure:
                    failures.Add($"{seed}: {failure.Message}\n  {(failures.Count < 30 ? Shrunk(config) : "")}");
                    break;
            }
        });
        output.WriteLine($"{refused} of {asked[0]} were refused, and {failures.Count} failed");
        Assert.True(failures.IsEmpty, string.Join('\n', failures));
        Assert.InRange(refused, 1, asked[0] * 6 / 10);
    }

    [Theory]
    [InlineData("""
        "write_rate": { "log_uniform": ["1k/s", "50k/s"] }, "sync_interval": "100ms", "wal_slow_bytes": "16MiB", "barrier_timeout": "10s",
        "retention_bytes": "8MiB"
        """)]
    [InlineData(""" "write_rate": "200k/s", "latency": "50ms", "sync_interval": "1s", "wal_capacity_bytes": "32MiB" """)]
    public void Frequent_syncs_and_more_WAL_in_flight_than_the_device_holds_do_not_fail(string parameters) => Assert.Equal(
        100, Simulate($$"""{ "name": "syncs", "count": 100, "protocols": ["v1_5"], "parameters": { {{parameters}} } }"""));

    [Fact]
    public void V1_may_drop_uncommitted_WAL_that_never_fitted_the_device() => Assert.Equal(4, Simulate("""
        {
          "name": "syncs", "count": 4, "protocols": ["v1"], "durability": "sync_all",
          "parameters": { "entry_bytes": "128KiB", "write_rate": "400k/s", "wal_capacity_bytes": "19MiB", "sync_interval": "1ms" }
        }
        """));

    /// <summary>The rate alternates between 0 and 200 a second, so the head is never more than 50 from a line.</summary>
    [Fact]
    public void A_head_that_changes_its_rate_very_often_is_still_known_to_within_one_change()
    {
        var history = default(HeadHistory);
        history.Begin(200);
        for (var second = 1; second < 10_000; second++)
        {
            history.Add(second, 200 * ((second + 1) / 2), second % 2 == 0 ? 200 : 0);
        }

        Assert.All(Enumerable.Range(0, 10_000), second => Assert.InRange(history.At(second) - (100 * second), -1e-6, 100.000001));
        Assert.Equal(-200, history.At(-1));
    }

    /// <summary>Simulates, checks, counts and encodes all rows as a run does, and returns their number.</summary>
    private static long Simulate(string text)
    {
        var config = Configs.Parse(text);
        var options = new RunOptions { Origin = "", Threads = 1, Check = true, CreateTally = () => new SweepTally(config) };
        new PartSimulator(new(config, options, 1)).TryWrite(new Part(0, 0, config.Count), Stream.Null, default, out var content);
        return content.Rows;
    }

    private static JsonNode Draw(int seed)
    {
        var draws = 0u;
        double Next() => CounterRandom.Uniform(2, seed, 0, draws++);
        var config = JsonNode.Parse($$"""
            { "name": "extreme", "seed": {{seed}}, "count": 4, "protocols": ["v1", "v1_5", "v2", "v2_1", "v2_2", "v2_3"],
              "durability": { "choice": ["best_effort", "sync_quorum", "sync_all"] }, "parameters": {}, "weather": {} }
            """)!;
        var share = 0.05 + (0.35 * Next());
        foreach (var one in ParameterSpace.All.Where(_ => Next() < share))
        {
            // The largest event budget only makes a trial take longer.
            var most = one == RecoveryParameters.EventBudget ? 20_000 : one.Max;
            var least = Math.Max(one.Min, one.IsWhole ? 1 : 1e-6);
            var value = Next() switch
            {
                < 0.1 => one.Min,
                < 0.2 => most,
                < 0.3 when one.AllowsNone => double.PositiveInfinity,
                _ when most <= 4 && one.Unit != UnitKind.Duration => one.Min + (Next() * (most - one.Min)),
                _ => least * Math.Pow(most / least, Next()),
            };
            value = one.IsWhole || Units.IsWord(one.Unit) ? Math.Round(value) : value;
            config[one.SectionKey]![one.Key] = JsonNode.Parse(ConfigLock.Write(new ConstantSpec(value), one.Unit));
        }

        return config;
    }

    /// <summary>Without the values that the failure does not need.</summary>
    private static string Shrunk(JsonNode config)
    {
        foreach (var one in ParameterSpace.All)
        {
            var smaller = config.DeepClone();
            var stillFails = smaller[one.SectionKey]!.AsObject().Remove(one.Key)
                && Record.Exception(() => Simulate(smaller.ToJsonString())) is not (null or ConfigException);
            config = stillFails ? smaller : config;
        }

        return config.ToJsonString();
    }
}
