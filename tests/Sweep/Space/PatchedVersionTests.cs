using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Sweep.Space;

/// <summary><c>v1_5_patched</c> is what settings achieve, and a safe failover.</summary>
public sealed class PatchedVersionTests
{
    private const string _tunedAndSafe = """
        { "name": "tuned", "of": "v1_5",
          "rules": { "promotion": "established", "epoch_on_restart": "v2", "truncation": "v2", "fencing": "v2" },
          "parameters": { "retention_time": "none", "rebuild_tail": "streamed",
            "checkpoint_window": { "of": "retention_bytes", "times": 1 }, "snapshot_lag": "4MiB" } }
        """;

    /// <summary>Only the pinned WAL differs, because that leaves out the checkpoint window.</summary>
    [Fact]
    public void It_has_the_outcomes_of_a_tuned_V1_5_with_four_rules()
    {
        const int Scenarios = 3000;
        var config = Configs.Parse($$"""
            { "name": "x", "count": {{Scenarios}}, "seed": 8, "protocols": ["v1_5", "v1_5_patched", {{_tunedAndSafe}}],
              "durability": { "choice": ["best_effort", "sync_quorum", "sync_all"] },
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": "30k/s", "horizon": "2d",
                "retention_bytes": { "log_uniform": ["8MiB", "16GiB"] } },
              "weather": { "outage": { "log_uniform": ["1s", "2h"] }, "restart_probability": 0.5, "correlated_probability": 0.2,
                "primary_losses": { "choice": [0, 1] }, "disk_loss_probability": 0.2 } }
            """);
        List<Outcome> Under(string name)
        {
            var trials = new VersionTrials(config, config.Protocols.Single(version => version.Name == name), default);
            return [.. trials.FinishRange(0, Scenarios).Select(trial => trial.Outcome with { WalPinnedByteS = 0 })];
        }

        Assert.Equal(Under("tuned"), Under("v1_5_patched"));
        Assert.NotEqual(Under("v1_5"), Under("v1_5_patched"));
    }

    /// <summary>The successor takes 50 MiB of writes while the old primary is away, which is more than the checkpoint window.</summary>
    [Theory]
    [InlineData(64 << 20, 0)]
    [InlineData(32 << 20, 1)]
    public void A_restarted_primary_catches_up_if_the_retention_covers_its_absence(double retentionBytes, int rebuilds)
    {
        Fault[] restart = [new(1, FaultKind.Crash), new(61, FaultKind.RestartSameAddress)];
        var volume = ScenarioParameters.For(restart, p => p with { WriteRatePerS = 256, RetentionBytes = retentionBytes });
        var outcome = Simulation.Run(Variant.V15Patched.Base, new Scenario(in volume, restart));

        Assert.Equal((1, rebuilds), (outcome.Promotions, outcome.Rebuilds));
        Assert.Equal(retentionBytes, outcome.WalPeakBytes, tolerance: 1 << 20);
    }

    [Theory]
    [InlineData("compare brief_disconnect --protocols v1_5,v1_5_patched")]
    [InlineData("replay brief_disconnect --protocol v1_5_patched")]
    [InlineData("diff brief_disconnect v1_5 v1_5_patched")]
    [InlineData("check --protocols v1_5_patched --faults 2 --random 0")]
    [InlineData("size --write-rate 1MB/s --outage 1h --protocol v1_5_patched --catchup-rate 500kB/s")]
    public void A_command_takes_its_name(string command) =>
        Assert.Matches("V1.5 patched|v1_5_patched", TestCli.Expect(ExitCode.Done, command.Split(' ')).Output);

    [Fact]
    public void Size_asks_for_no_timer()
    {
        static string Answer(string version) =>
            TestCli.Expect(ExitCode.Done, "size", "--write-rate", "1MB/s", "--outage", "1h", "--protocol", version).Output;

        Assert.Contains("retention_time", Answer("v1_5"), StringComparison.Ordinal);
        Assert.DoesNotContain("retention_time", Answer("v1_5_patched"), StringComparison.Ordinal);
    }

    [Fact]
    [Heavy]
    public void A_report_shows_it_once_if_the_sweep_lists_it()
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "regions", "--count", "500", "--protocols", "v1_5,v1_5_patched,v2", "--out", folder.Path);

        foreach (var file in (string[])["deciding.csv", "scorecard.csv"])
        {
            Assert.Single(File.ReadLines(folder[$"report/{file}"]), line => line.Contains("v1_5_patched", StringComparison.Ordinal));
        }
    }
}
