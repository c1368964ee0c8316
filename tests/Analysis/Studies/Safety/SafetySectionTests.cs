using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>Checks lost and leaked entries against the trials themselves.</summary>
public sealed class SafetySectionTests
{
    private static readonly string[] _columns =
    [
        "mode", "protocol", "trials", "losses", "loss_share", "loss_high", "leaks", "leak_share", "leak_high",
        "unavailable_s_mean", "unavailable_s_mean_low", "unavailable_s_mean_high", "unavailable_s_median", "unavailable_s_p99",
    ];

    [Fact]
    [Heavy]
    public void Losses_and_leaks_by_mode_and_version_match_the_trials()
    {
        var config = ConfigReader.Load(Golden.PathOf("configs/failover.json"));
        var simulated = new SimulatedFindings(config, 6_000);
        var table = TableOf(simulated.Findings);
        Assert.Equal(_columns, table.Columns.Select(column => column.Name));
        var expected = (from mode in config.Durability.Modes
                        from version in config.Protocols
                        let own = simulated.Trials.Where(trial => trial.Mode == mode && trial.Version == version)
                            .Select(trial => trial.Outcome).ToList()
                        select (Mode: Spelling.Of(mode), Version: version.Name, Trials: own.Count,
                            Losses: own.Count(trial => trial.LostEntries > 0), Leaks: own.Count(trial => trial.LeakedEntries > 0)))
            .ToList();

        // The sweep must have both zero and non-zero counts, of losses and of leaks.
        Assert.Contains(expected, row => row is { Version: "v1", Losses: > 0 });
        Assert.Contains(expected, row => row is { Version: "v1", Leaks: > 0 });
        Assert.Contains(expected, row => row is { Version: "v2", Losses: 0, Trials: > 1_000 });
        Assert.Contains(expected, row => row is { Version: "v2", Leaks: 0, Trials: > 1_000 });
        Assert.Equal(expected.Count, table.Rows.Count);
        foreach (var (row, wanted) in table.Rows.Zip(expected))
        {
            string[] values = [.. row.Cells.Select(cell => cell.Value)];
            Assert.Equal([wanted.Mode, wanted.Version, Text(wanted.Trials), Text(wanted.Losses)], values[..4]);
            Assert.Equal(wanted.Version, row.Version);
            AssertShare(wanted.Losses, wanted.Trials, values[4], values[5]);
            Assert.Equal(Text(wanted.Leaks), values[6]);
            AssertShare(wanted.Leaks, wanted.Trials, values[7], values[8]);
        }
    }

    /// <summary>
    /// With no loss in 330,000 scenarios, the upper bound is 0.0011 %. Both the page and the terminal must show these digits.
    /// </summary>
    [Fact]
    public void A_tiny_upper_bound_is_shown_with_two_significant_digits()
    {
        var config = Configs.With("\"protocols\": [\"v2\"]");
        var counts = SweepTally.CountsOf(config);
        const int Trials = 330_000;
        var batch = new TrialBatch(1, config.Specs.VariedCount(config.Durability));
        var quiet = new Outcome { Ended = Ending.Completed, Path = RecoveryPath.Catchup, RecoveryS = 1 };
        var losing = quiet with { LeakedEntries = 1 };
        for (var index = 0; index < Trials; index++)
        {
            batch.SetTrial(0, index == 0 ? losing : quiet);
            if (batch.AddScenario([], 1, Durability.SyncQuorum) || index == Trials - 1)
            {
                counts.Add(batch);
                batch.Clear();
            }
        }

        var findings = SimulatedFindings.In(counts, config, Trials, hasFailover: true);
        var table = TableOf(findings);
        string[] shown = ["sync_quorum", "V2", "330,000", "0", "0\u00a0%", "0.0011\u00a0%", "1", "0.00030\u00a0%", "0.0017\u00a0%"];
        Assert.Equal(shown, table.ShownColumns().Select(column => table.Rows.Single().Cells[column].Text));
        Assert.Equal(string.Join("", shown), string.Join(
            "", TableText.Aligned(table).Last().Split("   ", StringSplitOptions.RemoveEmptyEntries).Select(text => text.Trim())));
    }

    [Fact]
    public void A_sweep_has_either_this_section_or_the_safety_test()
    {
        static SweepFindings Of(string name) =>
            new SimulatedFindings(ConfigReader.Load(ShippedConfigs.PathOf(name)).EndingAt(50), 50).Findings.WithSafetyTest();
        var (calm, failing) = (Of("bursty"), Of("failover"));
        Assert.Null(SafetySection.Of(calm));
        Assert.NotEmpty(SafetyTestSection.Of(calm)!.Tables);
        Assert.NotEmpty(SafetySection.Of(failing)!.Tables);
        Assert.Null(SafetyTestSection.Of(failing));
    }

    private static ReportTable TableOf(SweepFindings findings) => SafetySection.Of(findings)!.Tables.Single();

    private static string Text(int count) => count.ToString(CultureInfo.InvariantCulture);

    /// <summary>For a count of zero, the upper bound has a closed form: 1 − 0.025^(1/n).</summary>
    private static void AssertShare(int count, int trials, string share, string high)
    {
        Assert.Equal((double)count / trials, double.Parse(share, CultureInfo.InvariantCulture));
        var limit = double.Parse(high, CultureInfo.InvariantCulture);
        Assert.Equal(count == 0 ? 1 - Math.Pow(0.025, 1.0 / trials) : Proportion.Exact(count, trials).High, limit, 1e-12);
        Assert.True(limit > (double)count / trials || count == trials);
    }
}
