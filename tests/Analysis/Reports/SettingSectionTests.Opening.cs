using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

// Which setting the opening of the report recommends.
public sealed partial class SettingSectionTests
{
    /// <summary>For one of V2's limits, the opening follows that limit's curve, and calls no other value best.</summary>
    [Theory]
    [Heavy]
    [InlineData(_tooFew, "undecided", "For V2, set the retention")]
    [NightlyData(_tooFewRounds, "no", "the round limit to 512")]
    [NightlyData(_good, "yes", "the round limit to 32")]
    [Sampled]
    public void The_opening_says_which_setting_to_choose(string space, string efficient, params string[] facts)
    {
        var config = Configs.Parse($$"""{ "name": "advice", "count": 20000, "protocols": ["v2"], {{space}} }""");
        var findings = new SimulatedFindings(config, 20_000).Findings;
        var opening = Studied.Answer(findings);
        MessageAssert.InOrder(string.Join('\n', opening.Lines(200, isTerminal: false)), facts);
        Assert.Equal("knobs", opening.OwnSection);
        var section = SettingSection.Build(findings.WithMaps());
        var table = section.Tables.Single(table => table.Name == "knobs-defaults");
        var (inFile, shown) = RowsOf(table.Name, section).Zip(table.Rows).Single();
        Assert.Equal((efficient, efficient == "no" ? "false" : "true"), (shown.Cells[2].Text, inFile["efficient"]));
        Assert.DoesNotContain(opening.Table!.Rows, row => row.Cells[^1].Text == "best");
    }

    private const string _tooFew = """
        "parameters": { "retention_bytes": { "log_uniform": ["48MiB", "80MiB"] }, "max_rounds": { "log_uniform": [8, 64] } },
        "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
        """;

    /// <summary>Catch-ups are hardly faster than the writes.</summary>
    private const string _tooFewRounds = """
        "parameters": {
          "write_rate": { "uniform": ["1k/s", "4k/s"] }, "catchup_rate": { "of": "write_rate", "times": { "uniform": [1.02, 1.2] } },
          "retention_bytes": "64GiB", "reservation_ttl": "10h", "max_rounds": { "choice": [32, 128] },
          "promotion_hold": { "choice": ["1s", "1min"] }
        },
        "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
        """;

    /// <summary>One round is not enough, and a minute of PromotionHold only takes time.</summary>
    private const string _good = """
        "parameters": { "retention_bytes": "64GiB", "reservation_ttl": "10h", "max_rounds": { "choice": [1, 32] },
          "promotion_hold": { "choice": ["1s", "1min"] } }, "weather": { "outage": { "log_uniform": ["1s", "10min"] } }
        """;

    /// <summary>Half the retention costs less. But 150 scenarios cannot show that as many replicas catch up with it.</summary>
    [Theory]
    [Heavy]
    [InlineData(150, 0.6, "Too few", "retention and promotion hold")]
    [InlineData(150, 0.5, "Too few", "retention and promotion hold")]
    [InlineData(50_000, 0.6, "Keep the default", "retention and promotion hold")]
    [InlineData(50_000, 0.5, "other settings", "32 MiB – 64 MiB, 1 s – 2 s", "best")]
    public void A_cheaper_setting_is_recommended_only_once_it_is_shown_to_be_no_worse(
        int count, double rebuiltWithLess, params string[] facts)
    {
        var config = Configs.Parse($$"""
            { "name": "less", "count": {{2 * count}}, "protocols": ["v2_3"],
              "parameters": { "retention_bytes": { "log_uniform": ["1MiB", "256MiB"] }, "promotion_hold": { "uniform": ["0s", "8s"] } } }
            """);
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < count; index++)
        {
            Outcome Of(double rebuilt) => new()
            {
                Ended = Ending.Completed,
                Path = index < rebuilt * count ? RecoveryPath.Rebuild : RecoveryPath.Catchup,
                Explicit = true,
                RecoveryS = 5,
            };
            counts.Add([96 * MiB, 1.5], 0, Durability.SyncQuorum, [Of(0.5)]);
            counts.Add([48 * MiB, 1.5], 0, Durability.SyncQuorum, [Of(rebuiltWithLess)]);
        }

        var opening = Studied.Answer(new(config, config.Count, counts.Summarize(config.Protocols, hasFailover: false), counts));
        MessageAssert.InOrder(string.Join('\n', opening.Lines(200, isTerminal: false)), facts);
    }
}
