using WalSweep.Analysis.Why;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Results;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Reports;

public sealed class RecoveryLimitSharesTests
{
    private const string Lack = "lacks the recovery limit";

    [Fact]
    public void The_counts_and_tables_match_the_sampled_trials()
    {
        const int Count = 12_000;
        var config = Configs.Parse($$"""
            {
              "name": "x", "count": {{Count}}, "protocols": ["v1_5", "v2"],
              "parameters": { "catchup_rate": { "uniform": ["900/s", "3k/s"] } },
              "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "spike_probability": 0.2, "restart_probability": 0 }
            }
            """);
        var (source, state) = (config.CreateSource(), default(TrialState));
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        var (withLimit, unrecoverable, behind) = (0, 0, new int[2]);
        foreach (var number in Enumerable.Range(0, Count).Where(number => number < 10_000 || number % 50 == 0))
        {
            var faults = source.Draw(number, out var parameters, timeline, varied, out var weather);
            var scenario = new Scenario(in parameters, timeline.AsSpan(0, faults));
            if (weather.Spike)
            {
                continue;
            }

            var limitS = RecoveryLimit.Of(in scenario)!.Value.LagS;
            (withLimit, unrecoverable) = (withLimit + 1, unrecoverable + (double.IsFinite(limitS) ? 0 : 1));
            foreach (var (index, version) in config.Protocols.Index())
            {
                behind[index] += WatchedTrial.Run(version, in scenario, ref state).LagS > (1.1 * limitS) + 2 ? 1 : 0;
            }
        }

        var findings = new SimulatedFindings(config, Count).Findings;
        var section = SummarySection.Build(findings);
        using var csv = new StringWriter();
        var shown = section.Tables.Single(table => table.Name == "recovery-limit");
        shown.WriteCsv(csv);
        var share = shown.Columns.ToList().FindIndex(column => column.Name == "behind_share");

        Assert.True(unrecoverable > 0 && behind.Min() > 0 && behind[0] != behind[1]);
        foreach (var (index, version) in config.Protocols.Index())
        {
            var line = $"\n{version.Name},10040,{withLimit},{unrecoverable},{behind[index]},";
            Assert.Contains(line, csv.ToString(), StringComparison.Ordinal);
            Assert.Equal(NumberText.Percent((double)behind[index] / withLimit), shown.Rows[index].Cells[share].Text);
        }
    }

    [Fact]
    [Heavy]
    public void A_sweep_in_which_no_scenario_has_a_limit_does_not_mention_it()
    {
        var config = Configs.Parse("""{ "name": "x", "count": 200, "durability": "sync_all" }""");
        var findings = new SimulatedFindings(config, 200).Findings;
        var page = new SweepReport(config, 200, findings.Counts).Page();
        Assert.Null(page.Warning);
        Assert.DoesNotContain(page.Numbers!.Columns, column => column.Name == "behind_limit");
        Assert.DoesNotContain(page.Sections.SelectMany(section => section.Tables), table => table.Name == "recovery-limit");
    }

    [Fact]
    [Heavy]
    public void A_folder_with_counts_in_format_10_keeps_its_bytes_and_says_what_it_lacks()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["old"]);
        var layout = new ResultsLayout(folder["old"]);
        var receipt = File.ReadAllBytes(layout.ReceiptPath(0));
        File.Delete(layout.RowsPath(0));

        Succeed("run", layout.ConfigLockPath, "--out", layout.Root, "--no-report");
        Assert.Equal(receipt, File.ReadAllBytes(layout.ReceiptPath(0)));
        Succeed("run", layout.ConfigLockPath, "--count", "300", "--out", layout.Root, "--no-slides");
        Succeed("analyze", layout.Root, "--rows");
        Succeed("verify", layout.Root);
        Succeed("merge", folder["merged"], layout.Root, "--no-report");

        Assert.Equal(TemporaryFolder.HashesOf(folder["old/receipts"]), TemporaryFolder.HashesOf(folder["merged/receipts"]));
        Assert.Contains("counts 10,", File.ReadAllText(layout.ReceiptPath(0)), StringComparison.Ordinal);
        Assert.Contains(Lack, File.ReadAllText(folder["old/report/index.html"]), StringComparison.Ordinal);
        Assert.False(File.Exists(folder["old/report/recovery-limit.csv"]));
    }

    [Fact]
    [Heavy]
    public void A_new_folder_has_the_recovery_limit_and_does_not_merge_with_format_10()
    {
        using var folder = new TemporaryFolder();
        StoredFolder.Copy("counts-10", folder["old"]);
        Succeed("run", folder["old/config.lock.json"], "--out", folder["new"], "--no-slides");

        var (exitCode, _, errors) = TestCli.Run("merge", folder["new"], folder["old"]);

        Assert.True(File.Exists(folder["new/report/recovery-limit.csv"]));
        Assert.DoesNotContain(Lack, File.ReadAllText(folder["new/report/index.html"]), StringComparison.Ordinal);
        Assert.Equal(ExitCode.OtherSweep, exitCode);
        Assert.StartsWith(folder["old"], errors, StringComparison.Ordinal);
        MessageAssert.InOrder(errors, "earlier version");
    }

    private static void Succeed(params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(arguments);
        Assert.True(exitCode == ExitCode.Done, errors);
    }
}
