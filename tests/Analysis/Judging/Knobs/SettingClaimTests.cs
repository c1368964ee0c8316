using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;
using Xunit.Abstractions;

namespace WalSweep.Tests.Analysis.Knobs;

/// <summary>
/// A claim that a setting beats the defaults must hold when the sweep is repeated with another seed and twenty times the count.
/// </summary>
public sealed class SettingClaimTests(ITestOutputHelper output)
{
    private const int Seeds = 10;
    private const int Scenarios = 8_000;

    /// <summary>Retention and rounds under weather like that of configs/knobs.json. No setting is much better than the defaults.</summary>
    private const string AboutAsGood = """
        "parameters": {
          "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [1.5, 5] } },
          "retention_bytes": { "log_uniform": ["4MiB", "4GiB"] }, "max_rounds": { "log_uniform": [2, 64] }
        },
        "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "restart_probability": 0.7, "address_change_probability": 0.7,
          "outages": { "choice": { "values": [1, 4], "weights": [7, 3] } } }
        """;

    /// <summary>Catch-ups are hardly faster than the writes, so the default of 32 rounds is too few.</summary>
    private const string MuchWorse = """
        "parameters": {
          "write_rate": { "uniform": ["1k/s", "4k/s"] }, "catchup_rate": { "of": "write_rate", "times": { "uniform": [1.02, 1.2] } },
          "retention_bytes": "64GiB", "reservation_ttl": "10h", "max_rounds": { "choice": [8, 32, 128] }
        },
        "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
        """;

    [Fact]
    [Heavy]
    public void A_small_sweep_makes_no_claim_that_a_large_one_refutes()
    {
        var (byOverlap, byOverlapFailed, claims, failed, undecided) = Repeat(AboutAsGood);

        // A rule that treats overlapping intervals as equal does make false claims here, so this sweep can expose a bad rule.
        Assert.True(2 * byOverlapFailed > byOverlap, $"{byOverlapFailed} of {byOverlap}");
        Assert.True(failed == 0, $"{failed} of {claims} claims fail");
        Assert.True(undecided == Seeds - claims, "the sweep is too small, and must say so");
    }

    [Fact]
    [Nightly]
    public void A_setting_that_is_much_better_is_named()
    {
        var (_, _, claims, failed, _) = Repeat(MuchWorse);
        Assert.Equal((Seeds, 0), (claims, failed));
    }

    /// <summary>
    /// Counts the claims of small sweeps, and how many a large sweep fails to confirm. Does so both for the overlap rule and for the
    /// setting that the report names.
    /// </summary>
    private (int ByOverlap, int ByOverlapFailed, int Claims, int Failed, int Undecided) Repeat(string space)
    {
        var large = PairOf(space, seed: 1000, 20 * Scenarios);
        var (byOverlap, byOverlapFailed, claims, failed, undecided) = (0, 0, 0, 0, 0);
        foreach (var small in Enumerable.Range(1, Seeds).Select(seed => PairOf(space, seed, Scenarios)))
        {
            var defaults = small.Defaults!;
            var beating = small.Compared.Where(setting => BeatsByOverlap(small, setting, defaults.Setting)).ToList();
            (byOverlap, byOverlapFailed) =
                (byOverlap + beating.Count, byOverlapFailed + beating.Count(setting => !BeatsByOverlap(large, setting, defaults.Setting)));
            undecided += defaults.IsUndecided ? 1 : 0;
            if (!defaults.IsEfficient)
            {
                claims++;
                failed += large.Beats(defaults.Instead!.Setting, defaults.Setting) ? 0 : 1;
            }
        }

        output.WriteLine($"{Seeds} sweeps of {Scenarios} scenarios, and one of {20 * Scenarios}");
        output.WriteLine($"settings that beat the defaults if overlapping intervals count as equal: "
            + $"{byOverlap}, of which {byOverlapFailed} do not in the large sweep");
        output.WriteLine($"named by the report: {claims}, of which {failed} do not in the large sweep; too small to name one: {undecided}");
        return (byOverlap, byOverlapFailed, claims, failed, undecided);
    }

    /// <summary>Whether one cost is clearly lower and none is clearly higher, judged by their 95 % intervals.</summary>
    private static bool BeatsByOverlap(KnobPair pair, (int X, int Y) setting, (int X, int Y) other)
    {
        Interval[] CostsOf((int X, int Y) one) =>
            [.. SettingCost.All.Select(cost => cost.BandOf(pair.At(one))), Interval.At(pair.Knobs[0].IsRetention ? one.X : 0)];
        return Frontier.Beats(CostsOf(setting), CostsOf(other));
    }

    private static KnobPair PairOf(string space, int seed, int scenarios)
    {
        SweepConfig config =
            Configs.Parse($$"""{ "name": "claims", "seed": {{seed}}, "count": {{scenarios}}, "protocols": ["v2"], {{space}} }""");
        return KnobPair.Of(new SimulatedFindings(config, scenarios).Findings.Counts.Maps.Single(map => map.Map.IsOfKnobs), 0);
    }
}
