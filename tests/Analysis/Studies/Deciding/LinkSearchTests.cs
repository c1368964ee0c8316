using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The link that a report names is checked by plain trials, on that link and on the next slower one.</summary>
[Heavy]
public sealed class LinkSearchTests
{
    private const string _twoCopies = """
        "durability": "best_effort",
        "weather": { "outage": { "log_uniform": ["1s", "1h"] }, "restart_probability": 0.7, "correlated_probability": 1 },
        "parameters": { "write_rate": "30k/s", "catchup_rate": "100k/s", "volume_bytes": "500GiB", "wal_capacity_bytes": "100GiB",
                        "retention_bytes": { "log_uniform": ["64MiB", "64GiB"] }
        """;

    private const string _bursts = """
        "weather": { "outage": { "uniform": ["5s", "60s"] }, "burst_probability": 0.8, "burst_factor": { "log_uniform": [2, 200] },
                     "burst_duration": { "log_uniform": ["10s", "2h"] } },
        "parameters": { "write_rate": "5k/s", "catchup_rate": "8k/s", "volume_bytes": "300GiB", "retention_bytes": "2GiB",
                        "wal_capacity_bytes": "8GiB"
        """;

    /// <summary>The horizon also cuts off some copies that have a link of their own.</summary>
    private const string _someStranded = """
        "weather": { "outage": "10min" },
        "parameters": { "write_rate": { "uniform": ["1k/s", "40k/s"] }, "volume_bytes": { "uniform": ["1GiB", "400GiB"] }, "horizon": "1h"
        """;

    [Theory]
    [InlineData(_twoCopies, 100, 300)]
    [InlineData(_bursts, 200, 3_000)]
    [InlineData(_someStranded, 100, 3_000)]
    public void The_link_is_the_smallest_that_strands_no_more_than_a_link_of_its_own(string members, int ownMiB, int count)
    {
        SweepConfig On(string tail, double mib) => Configs.Parse($$"""
            { "name": "x", "count": {{count}}, "protocols": ["v2"], {{members}},
              "rebuild_tail": "{{tail}}", "rebuild_rate": "{{mib}}MiB/s" } }
            """);
        int Stranded(string tail, double mib) =>
            new SimulatedFindings(On(tail, mib), count).Trials.Count(trial => trial.Outcome.Ended != Ending.Completed);

        var study = new DecidingRows(On("streamed", ownMiB), new(default));
        var link = study.FindSharedLink(study.Simulate(ProtocolVersion.V2, RowRole.AsConfigured));

        var isGiB = link.EndsWith("GiB/s", StringComparison.Ordinal);
        var number = double.Parse(link[..^"MiB/s".Length], CultureInfo.InvariantCulture);
        var (linkMiB, stepMiB) = isGiB ? (1024 * number, 102.4) : (number, 10);
        var onOwnLink = Stranded("streamed", ownMiB);
        Assert.InRange(Stranded("shared", linkMiB), 0, onOwnLink);
        Assert.InRange(Stranded("shared", linkMiB - stepMiB), onOwnLink + 1, count);
    }

    [Fact]
    public void The_price_of_a_shared_link_is_that_of_a_sweep_on_one()
    {
        const int Count = 3_000;
        using var folder = new TemporaryFolder();
        string[] options = ["--count", $"{Count}", "--protocols", "v2", "--set", "rows=all", "--set", "rebuild_tail=shared"];
        TestCli.Expect(ExitCode.Done, ["run", "boundaries", .. options, "--no-report", "--out", folder.Path]);
        var stranded = StoredRows.Of(folder.Path).Count(row => row["ended"] != "completed");

        var sweep = new DecidedSweep(ConfigReader.Load(ShippedConfigs.PathOf("boundaries")).With([ProtocolVersion.V2]).EndingAt(Count));

        Assert.InRange(stranded, 10, Count / 10);
        Assert.Equal("0", sweep.Rows[0]["not_recovered"]);
        Assert.Equal(stranded, Count * sweep.Rows.Single(row => row["change"] == "rebuild_tail=shared").Number("not_recovered"), 1e-6);
    }
}
