using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>What goes wrong only with the results of a night: sampled rows, a full disk, and an update in between.</summary>
public sealed class LongSweepTests
{
    /// <summary>One outage in 100 needs a copy, and only scenario 0 has rows.</summary>
    private const string _sampled = """
        { "name": "night", "count": 1000, "rows": { "every": 1000 }, "protocols": ["v2"], "parameters": { "rebuild_tail": "held" },
          "weather": { "outage": { "choice": { "values": ["1s", "1h"], "weights": [99, 1] } } } }
        """;

    [Fact]
    public void A_failure_without_a_row_fails_the_gate_and_has_an_example()
    {
        using var folder = new TemporaryFolder();
        string[] run = ["run", ConfigFiles.Write(folder, _sampled), "--no-report", "--out"];
        TestCli.Expect(ExitCode.Done, [.. run, folder["old"]]);
        TestCli.Expect(ExitCode.Done, [.. run, folder["new"], "--set", "parameters.wal_capacity_bytes=99MiB"]);
        TestCli.Expect(ExitCode.Unequal, "diff", folder["old"], folder["new"], "--fail-on", "not_recovered");
        TestCli.Expect(ExitCode.Done, "diff", folder["old"], folder["new"], "--fail-on", "lost_writes");
        TestCli.Expect(ExitCode.Done, "diff", folder["new"], folder["old"], "--strict");

        var output = TestCli.Expect(ExitCode.Unequal, "diff", folder["old"], folder["new"], "--strict").Output;
        var example = Regex.Match(output, @"not_recovered rose from 0 to \d+ .*\n.*--scenario (\d+)").Groups[1].Value;
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "diff", folder["old"], folder["new"], "--scenario", example).Output, "stalled");

        TestCli.Expect(ExitCode.Done, [.. run, folder["old"], "--count", "2000"]);
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "diff", folder["old"], folder["new"], "--strict").Output, "--count 2000");
    }

    [Theory]
    [InlineData("lost_writes")]
    [InlineData("returned_writes")]
    public void A_total_that_rises_between_two_versions_fails_the_gate(string kind)
    {
        using var folder = new TemporaryFolder();
        TestCli.Expect(ExitCode.Done, "run", "failover", "--count", "900", "--set", "rows.every=900", "--no-report", "--out", folder.Path);
        var output = TestCli.Expect(ExitCode.Unequal, "diff", folder.Path, "v2", "v1", "--fail-on", kind).Output;
        MessageAssert.Names(output, $"{kind} rose from");
        TestCli.Expect(ExitCode.Done, "diff", folder.Path, "v1", "v2", "--fail-on", kind);
    }

    [Fact]
    [Heavy]
    public void Tables_of_blocked_writes_say_that_leases_survive_if_the_config_assumes_that()
    {
        using var folder = new TemporaryFolder();
        bool[] Mentions(string probability, string renewal)
        {
            var sweep = folder[probability + renewal];
            string[] settings =
                ["--set", $"control_outage_probability={probability}", "--set", $"lease_renewal={renewal}", "--protocols", "v1_5,v2"];
            TestCli.Expect(ExitCode.Done, ["run", ConfigFiles.Write(folder, _sampled), .. settings, "--no-report", "--out", sweep]);
            var replies = new[] { TestCli.Run("analyze", sweep), TestCli.Run("diff", sweep, "v1_5", "v2") };
            return [.. replies.Select(reply => (reply.Output + reply.Errors).Contains("leases survive", StringComparison.Ordinal))];
        }

        Assert.Equal([true, true], Mentions("1", "assumed"));
        Assert.Equal([false, false, false, false], [.. Mentions("0", "assumed"), .. Mentions("1", "required")]);
    }

    [Fact]
    [Heavy]
    public void A_timed_run_warns_of_a_small_disk_and_stops_with_room_to_spare()
    {
        const long DiskBytes = 150 << 20, ReportBytes = 60 << 20;
        using var folder = new TemporaryFolder();
        var config = ConfigReader.Load(ShippedConfigs.PathOf("regions")).EndingAt(100_000_000);
        var options = new RunOptions
        { Origin = folder.Path, Threads = 1, Duration = TimeSpan.FromMinutes(1), CreateTally = () => new SweepTally(config) };
        var (runner, audit) = new SweepStart(config, folder.Path, options, _ => { }).Open();
        using var opened = runner.Folder;
        long Free() => DiskBytes - new DirectoryInfo(folder.Path).GetFiles("*.parquet", SearchOption.AllDirectories).Sum(one => one.Length);
        var estimate = SweepEstimate.OfSize(config, audit, options);
        Assert.Empty(new DiskGuard(estimate, config, () => long.MaxValue).Warnings());
        Assert.False(new DiskGuard(estimate with { Bytes = 9_000 }, config, () => ReportBytes).MustStop());
        var fitting = new DiskGuard(estimate with { Bytes = 30 << 20, Parts = 2 }, config.EndingAt(100_000), () => ReportBytes);
        Assert.Empty(fitting.Warnings());
        Assert.False(fitting.MustStop());

        using var errors = new StringWriter();
        var streams = new Streams(TextWriter.Null, errors, false, false, 80, true);
        var request = new RunVerb.RunRequest(1, false, new(Report: true, false, false, false), false, options.Duration);
        Assert.Equal(ExitCode.Incomplete, RunVerb.RunWhileDiskLasts(runner, audit, request, Free, streams, default));
        MessageAssert.InOrder(errors.ToString(), "stops after about", "rows.every=100", "nearly full");
        Assert.True(File.Exists(folder["report/index.html"]));
        Assert.InRange(Free(), ReportBytes, 2 * ReportBytes);
    }

    [Fact]
    [Heavy]
    public void A_run_of_a_release_with_the_old_shared_link_gets_a_warning_on_the_page()
    {
        using var folder = new TemporaryFolder();
        var config = ConfigFiles.Write(folder, _sampled);
        TestCli.Expect(ExitCode.Done, "run", config, "--set", "parameters.rebuild_tail=shared", "--no-report", "--out", folder["out"]);
        bool WarnsOf(string version, int parts)
        {
            var record = $$"""{ "parts": {{parts}}, "host": { "version": "{{version}}+abc" } }""";
            File.WriteAllText(folder["out/runs/20270101T000000.000Z-other.json"], record);
            var errors = TestCli.Expect(ExitCode.Done, "report", folder["out"], "--no-slides").Errors;
            string Read(string file) => File.ReadAllText(folder[$"out/report/{file}"]);
            string[] texts = [errors, Read("index.html"), Read("verdict.json")];
            return Assert.Single(texts.Select(text => text.Contains("shared link differently", StringComparison.Ordinal)).Distinct());
        }

        Assert.Equal((true, false, false), (WarnsOf("0.32.1759", 1), WarnsOf("0.32.1759", 0), WarnsOf("0.33.1871", 1)));
    }

    [Fact]
    [Heavy]
    public void A_merge_keeps_the_record_of_a_shard_with_the_old_shared_link()
    {
        using var folder = new TemporaryFolder();
        string[] settings = ["--count", "70k", "--set", "rows=all", "--set", "parameters.rebuild_tail=shared"];
        string[] run = ["run", ConfigFiles.Write(folder, _sampled), .. settings];
        TestCli.Expect(ExitCode.Done, [.. run, "--shard", "0/2", "--out", folder["new"]]);
        TestCli.Expect(ExitCode.Done, [.. run, "--shard", "1/2", "--out", folder["old"]]);
        File.WriteAllText(folder["old/runs/20270101T000000.000Z-other.json"], """{ "parts": 1, "host": { "version": "0.32.1759" } }""");
        TestCli.Expect(ExitCode.Done, "merge", folder["new"], folder["old"], "--no-report");
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, "report", folder["new"], "--no-slides").Errors, "shared link differently");
    }

    [Theory]
    [Heavy]
    [InlineData("{'name': 'big', 'of': 'v1_5', 'parameters': {'retention_time': '1h'}}", "v2", "no map, because own changes V2")]
    [InlineData("'v1_5'", "v2_recommended", "no map, because own changes V2")]
    [InlineData("'v2'", "v2", "leaves out own")]
    public void A_variant_without_a_map_of_wrong_choices_is_told_why(string other, string origin, string reason)
    {
        using var folder = new TemporaryFolder();
        var versions = $"protocols=[{other}, {{'name': 'own', 'of': '{origin}', 'rules': {{'turns': 'v2_3'}}}}]";
        TestCli.Expect(ExitCode.Done, "run", ConfigFiles.Write(folder, _sampled), "--set", versions, "--no-slides", "--out", folder["out"]);
        MessageAssert.Names(File.ReadAllText(folder["out/report/index.html"]), reason);
    }
}
