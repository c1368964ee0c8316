using WalSweep.Questions.Fleet;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary>What <c>walsweep fleet</c> says about lost writes, and the goals on them.</summary>
public sealed class FleetRiskTests
{
    /// <summary>With two copies, 100 volumes lose both at 100 × 2 × 0.5² × 8.76 h ÷ 8,760 h, which is once in 20 years.</summary>
    private const string _deadDisks = """
        { "name": "x", "protocols": ["v2"], "durability": "sync_all",
          "parameters": { "replicas": 1, "write_rate": "10kB/s", "volume_bytes": "31536MB", "rebuild_rate": "1MB/s" },
          "fleet": { "nodes": 10, "bandwidth": "none", "classes": { "one": { "volumes": 100 } },
            "incidents": { "disk": { "per_year": 0.5, "weather": { "outage": "1s", "disk_loss_probability": 1 } } } } }
        """;

    private const string _reboots = """
        { "name": "x", "protocols": ["v1_5", "v2"],
          "parameters": { "write_rate": "20MB/s", "volume_bytes": "500GiB", "wal_capacity_bytes": "256GiB" },
          "fleet": { "nodes": 10, "bandwidth": "1GB/s", "classes": { "db": { "volumes": 30 } }, "incidents": {
            "deploy": { "per_year": 52, "rolling": true, "weather": { "outage": "1min", "restart_probability": 1 } },
            "reboot": { "per_year": 6, "weather": { "outage": "10min", "restart_probability": 1 } } } } }
        """;

    [Fact]
    public void The_table_has_the_rate_and_the_probability_for_one_volume()
    {
        var risks = RiskText.Of(FleetRun.Of(FleetRun.Read(_deadDisks)))!;
        Assert.Equal(["V2", "once in 20 years", "once in 20 years"], risks.Table().Rows[0].Cells.Select(cell => cell.Text));
        Assert.Equal("1 in 2,000 (3 nines)", risks.Details().Rows[0].Cells[2].Text);
        Assert.Contains("Under V2, >99.9\u00a0% of the losses follow 2 overlapping incidents: disk, disk.", risks.Notes);
    }

    [Fact]
    [Heavy]
    public void A_chain_that_waits_for_a_copy_can_be_replayed()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], _deadDisks);
        string[] settings = ["--set", "copies_at_once=1", "--set", "volume_bytes=100MB", "--set", "one.volumes=2000"];
        TestCli.Expect(ExitCode.Done, ["fleet", folder["x.json"], "--out", folder["out"], .. settings]);
        var replay = TestCli.Expect(ExitCode.Done, "replay", folder["out/chains/v2-lost_writes.json"], "--protocol", "v2").Output;
        Assert.Matches(@"lost_entries +[1-9]", replay);
    }

    [Fact]
    [Heavy]
    public void A_goal_judges_the_bound_if_no_chain_loses_a_write()
    {
        var year = FleetRun.Of(FleetRun.Read(_reboots, "protocols=[\"v2\"]")).Years.Single();
        Assert.Equal(0, year.Sum(Measure.Lost));
        Assert.InRange(year.Result[Measure.YearlyLosses], 1e-7, 1e-3);
    }

    [Fact]
    public void A_goal_on_losses_needs_incidents_that_can_overlap() => MessageAssert.Has(
        "needs an incident that is not rolling",
        Assert.Throws<ConfigException>(() => FleetRun.Of(FleetRun.Read(_reboots).Only(["deploy"]), "nodes", "lost_writes<1/year")).Message);

    [Fact]
    [Heavy]
    public void A_version_that_no_chain_harms_gets_a_bound_and_the_other_a_chain_to_replay()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], _reboots);
        var (output, errors) = TestCli.Expect(ExitCode.Done, "fleet", folder["x.json"], "--out", folder["out"]);
        Assert.Matches(@"\nV2 +less than once in [\d,]+ years", output);
        MessageAssert.Has("Under V2, none of 16,384 chains of up to 4 incidents lost a write", output);
        MessageAssert.Has("of the losses follow 3 overlapping incidents: deploy, reboot, reboot.", output);

        var command = errors.Split('\n').Single(line => line.Contains("To replay", StringComparison.Ordinal));
        var replay = TestCli.Expect(ExitCode.Done, command.Trim().Split(' ')[^4..]).Output;
        Assert.Matches(@"lost_entries +[1-9]", replay);
        Assert.Contains("<svg", File.ReadAllText(folder["out/chain.svg"]), StringComparison.Ordinal);
        var rows = StoredRows.OfCsv(File.ReadAllText(folder["out/fleet.csv"]));
        Assert.Equal(["v1_5"], rows.Where(row => row.Number("losses_per_year") > 0).Select(row => row["protocol"]).Distinct());

        TestCli.Expect(ExitCode.Done, "fleet", folder["x.json"], "--out", folder["out"], "--only", "deploy");
        Assert.Empty(Directory.GetFiles(folder["out/chains"]));
        Assert.DoesNotContain("slide-losses.png", TemporaryFolder.HashesOf(folder["out"]).Keys);
    }

    [Fact]
    [Heavy]
    public void A_third_copy_makes_a_loss_rarer_by_the_share_of_the_year_that_a_copy_takes()
    {
        var study = FleetRun.Of(FleetRun.Read(_deadDisks, "outage=8.76h", "volume_bytes=2MB"), "replicas=1,2");
        Assert.Matches(
            @"loses acknowledged writes once in 20 years with replicas 1, and once in 2[678],000 years with replicas 2\.$",
            RiskText.Of(study)!.OnLosses);
    }

    [Fact]
    [Nightly]
    public void The_published_rates_are_those_of_the_shipped_fleet()
    {
        var study = FleetRun.Of(FleetReader.Load(FleetRun.Shipped, []));
        var rows = RiskText.Of(study)!.Table().Rows.Select(row => row.Cells.Select(cell => cell.Text).ToList()).ToList();
        var results = Golden.Read("results/README.md");
        Assert.All(rows, cells => Assert.Contains($"| {string.Join(" | ", cells)} |", results, StringComparison.Ordinal));

        var (v15, v2) = (rows.Single(cells => cells[0] == "V1.5"), rows.Single(cells => cells[0] == "V2"));
        var readme = Golden.Read("README.md").Replace("\n ", "", StringComparison.Ordinal);
        MessageAssert.InOrder(readme, v15[1], v2[1], v2[2]);
    }

    /// <summary>A copy must be five times as fast.</summary>
    [Theory]
    [Heavy]
    [Sampled]
    [InlineData("lost_writes<0.01/year")]
    [NightlyData("lost_writes<once in 100 years")]
    public void A_goal_limits_the_losses(string goal)
    {
        var study = FleetRun.Of(FleetRun.Read(_deadDisks), "rebuild_rate", goal);
        Assert.Equal("Goal for the fleet: volumes lose writes less than once in 100 years.", FleetText.GoalTitle(study));
        Assert.InRange(study.GoalsOfAll[0].Row.Search.Edges[0].Number, 5e6, 5.3e6);
    }
}
