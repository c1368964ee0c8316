using System.Text.Json.Nodes;
using WalSweep.Analysis.RuleOrder;
using WalSweep.Tests.Sweep.Rows;

namespace WalSweep.Tests.Analysis.Verdicts;

/// <summary>Gains and prices keep the measures that earlier releases named, each with its own meaning.</summary>
[Heavy]
public sealed class ExtraMeasureTests
{
    /// <summary>In a few scenarios writes outrun the replay, so V1.5 never settles.</summary>
    private const string _leases = """
        { "name": "leases", "count": 600, "durability": "sync_quorum",
          "protocols": ["v1_5", { "name": "patient", "of": "v1_5", "parameters": { "lease_timeout": "20min" } }],
          "parameters": { "write_rate": { "uniform": ["2k/s", "13k/s"] }, "catchup_rate": "12k/s", "retention_bytes": "3GiB" },
          "weather": { "outage": "8s", "primary_losses": 1, "primary_loss_delay": "7min", "primary_loss": "30min" } }
        """;

    [Fact]
    public void The_mean_of_all_trials_follows_that_of_the_settled_ones()
    {
        using var sweep = new JudgedSweep(_leases);
        var gains = GainsOf(sweep);
        var rows = sweep.StoredRowsOf("v1_5");
        var settledRows = rows.FindAll(row => !row.ContainsKey(Recount.Unsettled));
        var (all, settled) = (gains["without_writes_s_mean"], gains["without_writes_s_mean_settled"]);
        Assert.Equal(rows.Average(WithoutWritesS), (double)all["value"]!, tolerance: 0.01);
        Assert.Equal(settledRows.Average(WithoutWritesS), (double)settled["value"]!, tolerance: 0.01);
        Assert.True((bool)all["extra"]!);
        Assert.Null(settled["extra"]);
        Assert.True(settled.GetElementIndex() < all.GetElementIndex());
    }

    [Fact]
    public void An_effect_of_rules_has_both_means_too()
    {
        using var sweep = new JudgedSweep(_leases);
        var config = sweep.Findings.Config;
        var judge = new DesignJudge(new(config, (int)config.Count), new(default));
        var effect = judge.EffectOf(Design.Of(config.Protocols[0]), Design.Of(config.Protocols[1]));
        Assert.Contains("without_writes_s_mean_settled", effect.Gains.Select(gain => gain.Name));
        var extra = Assert.Single(effect.ExtraGains);
        Assert.Equal("without_writes_s_mean", extra.Name);
        Assert.Equal(sweep.StoredRowsOf("v1_5").Average(WithoutWritesS), extra.Value, tolerance: 0.01);
    }

    [Fact]
    public void A_listed_value_wins_by_its_mean_and_keeps_its_median()
    {
        const string Retentions = """parameters.retention_bytes={"choice":["64MiB","8GiB"]}""";
        using var sweep = new JudgedSweep("quickstart", "--count", "1k", "--protocols", "v1_5", "--set", Retentions);
        var gains = GainsOf(sweep);
        Assert.Equal(0, gains["recovery_s_mean"].GetElementIndex());
        Assert.True((bool)gains["recovery_s_median"]["extra"]!);
    }

    private static double WithoutWritesS(Dictionary<string, string> row) => row.Number("blocked_s") + row.Number("unavailable_s");

    private static Dictionary<string, JsonNode> GainsOf(JudgedSweep sweep) =>
        sweep.Opening.Json()["verdict"]!["gains"]!.AsArray().ToDictionary(gain => (string)gain!["measure"]!, gain => gain!);
}
