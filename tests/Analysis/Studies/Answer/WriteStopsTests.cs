using WalSweep.Tests.Cli;
using WalSweep.Tests.Questions.Sizing;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>If the durability mode stalls writes, every command says so before it advises a retention.</summary>
public sealed class WriteStopsTests : IDisposable
{
    private const string _fact = "With one replica, sync_quorum stalls writes for the whole outage.";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("sync_quorum", 1, 0, _fact)]
    [InlineData("sync_all", 2, 0, "Under sync_all, V2 stalls writes for the whole outage.")]
    [InlineData(
        "sync_quorum", 2, 1,
        "sync_quorum stalls writes in 100\u00a0% of the outages, short ones too. "
        + "The table counts only the outages with a stall of over 1\u00a0min.")]
    public void The_finding_names_the_mode_that_stalls_writes(string mode, int replicas, int together, string expected) =>
        Assert.Equal(expected, Find(mode, replicas, together)!.Fact);

    [Theory]
    [InlineData("sync_quorum", 2, 0)]
    [InlineData("sync_quorum", 2, 0.3)]
    [InlineData("best_effort", 1, 0)]
    public void There_is_no_finding_if_writes_mostly_go_on(string mode, int replicas, double together) =>
        Assert.Null(Find(mode, replicas, together));

    /// <summary>Outages of 20 min miss 2,000/s × 1,200 s × 4 KiB = 9.16 GiB, and up to a second more until the replica is found.</summary>
    [Fact]
    [Heavy]
    public void Size_opens_with_it_and_with_the_size_for_a_second_replica()
    {
        var lines = SizeCalls.Lines(Pair("\"v1_5\", \"v2\""));

        Assert.StartsWith("Writes stall in most outages", lines[0], StringComparison.Ordinal);
        Assert.Matches(@"^V1\.5 with a second replica needs 9\.1[6-9] GiB of WAL for all outages\. Set replicas=2 ", lines[1]);
        Assert.Equal("writes_stop", (string?)SizeCalls.JsonOf(Pair("\"v2\""))["finding"]);
    }

    [Theory]
    [InlineData("\"v2\"")]
    [InlineData("\"v1_5\", \"v2\"")]
    [Heavy]
    public void Run_says_it_below_the_table(string versions)
    {
        var (output, _) = TestCli.Expect(ExitCode.Done, "run", Pair(versions), "--no-slides", "--out", _folder["results"]);

        MessageAssert.InOrder(output, "writes for over a minute in 100 %", "V2 as advised", _fact, "The advice for V2 is replicas=2");
    }

    [Fact]
    [Heavy]
    public void It_leads_the_page_and_pushes_no_warning_on_safety_off_the_screen()
    {
        var (output, _) = TestCli.Expect(
            ExitCode.Done, "run", Pair("\"v1_5\", \"v2\""), "--no-slides", "--out", _folder["results"]);

        MessageAssert.InOrder(output, _fact, "can lose acknowledged writes");
        MessageAssert.InOrder(File.ReadAllText(_folder["results/report/index.html"]), "class=\"cautions\"", _fact, "id=\"deciding\"");
    }

    private static WriteStops? Find(string mode, int replicas, double together) => WriteStops.Find(
        Configs.With(FormattableString.Invariant($$"""
            "durability": "{{mode}}", "parameters": { "replicas": {{replicas}} },
            "weather": { "outage": "10min", "correlated_probability": {{together}} }
            """)),
        new(default));

    private string Pair(string versions) => ConfigFiles.Write(_folder, $$"""
        { "name": "pair", "count": 900, "protocols": [{{versions}}], "weather": { "outage": "20min" },
          "parameters": { "replicas": 1, "write_rate": "2k/s", "retention_bytes": { "choice": ["64MiB", "8GiB"] } } }
        """);
}
