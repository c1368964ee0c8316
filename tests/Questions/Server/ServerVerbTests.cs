using WalSweep.Questions.Nodes;
using WalSweep.Questions.Server;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Server;

/// <summary><c>walsweep server</c>, and its files of volumes.</summary>
[Heavy]
public sealed class ServerVerbTests
{
    private const string Clean = "name,size,write_rate\na,1.5GB,2000/s\nb,20GiB,0/s\n";

    /// <summary>A separate prototype gave 51 min, 39.5 and 32.7 volumes as they come, and 9.6 min, 7.1 and 0.3 otherwise.</summary>
    [Fact]
    public void The_shipped_config_gives_the_reference_times_and_the_picture_in_the_docs()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, output, errors) = TestCli.Run(
            "server", "server", "--set", "protocols=[\"v2\"]", "--csv", folder["x.csv"], "--out", folder.Path);

        Assert.Equal(ExitCode.Done, exitCode);
        var lines = Array.ConvertAll(File.ReadAllLines(folder["x.csv"]), line => line.Split(','));
        double Cell(string order, string column) => double.Parse(
            lines.Single(row => row[2] == order && row[3] == "1")[Array.IndexOf(lines[0], column)], CultureInfo.InvariantCulture);
        Assert.Equal(51 * 60, Cell("arrival", "whole_median_s"), 0.15 * 51 * 60);
        Assert.Equal(39.5, Cell("arrival", "copied_mean"), 0.15 * 39.5);
        Assert.Equal(32.7, Cell("arrival", "copied_for_waiting_mean"), 0.15 * 32.7);
        Assert.Equal(9.6 * 60, Cell("catchups_first", "whole_median_s"), 0.15 * 9.6 * 60);
        Assert.Equal(7.1, Cell("catchups_first", "copied_mean"), 0.15 * 7.1);
        Assert.InRange(Cell("catchups_first", "copied_for_waiting_mean"), 0, 0.35);
        Assert.Contains("V2: recover 1 at a time, catch-ups first.", output, StringComparison.Ordinal);
        Assert.Contains("of 300 scenarios simulated", errors, StringComparison.Ordinal);
        Golden.Check("docs/gallery/server-volumes.svg", File.ReadAllText(folder["server-volumes.svg"]));
        Assert.Equal("PNG"u8, File.ReadAllBytes(folder["slide-server.png"]).AsSpan(1, 3));
    }

    [Theory]
    [InlineData(20, 10, "V2: the server is whole after 10 s.")]
    [InlineData(10.4, 10, "V1.5 and V2 are about equally fast: the server is whole after 10 s to 10.4 s.")]
    [InlineData(10, 10, "V1.5 and V2 are about equally fast: the server is whole after 10 s.")]
    [InlineData(10, 10.4, "V1.5 and V2 are about equally fast: the server is whole after 10 s to 10.4 s.")]
    [InlineData(10, 20, "V1.5 makes the server whole after 10 s. V2 needs 20 s.")]
    [InlineData(10, double.PositiveInfinity, "V1.5 makes the server whole after 10 s. V2 usually never does.")]
    [InlineData(double.PositiveInfinity, double.PositiveInfinity, "V2: in most scenarios the server is never whole.")]
    public void The_slide_title_compares_the_fastest_version_with_V2(double v15S, double v2S, string expected)
    {
        var setup = ServerSetup.Of(Read(Clean));
        ServerResult Result(ProtocolVersion version, double wholeS) =>
            new(version, setup.ChoicesWith([[]])[0], "all at once", new([default(NodeOutcome) with { WholeS = wholeS }]));
        var study = new ServerStudy(setup, [Result(ProtocolVersion.V15, v15S), Result(ProtocolVersion.V2, v2S)]);
        Assert.Equal(expected, ServerText.Title(study).Replace('\u00a0', ' '));
    }

    [Fact]
    public void The_answer_names_what_V23_pays_in_WAL_and_in_writes()
    {
        var shipped = TestCli.Run("server", "server", "--count", "3", "--set", "protocols=[\"v2_3\"]").Output;
        Assert.Matches(@"(?m)^V2\.3: recover all at once\. .* after \d\.\d+.s\..* V2\.3 reserves WAL beyond the retention", shipped);
        Assert.DoesNotContain("held back", shipped, StringComparison.Ordinal);

        var slow = TestCli.RunAt(200, "server", "server", "--count", "3", "--set", "protocols=[\"v2_2\"]",
            "--set", "parameters.write_rate=100/s", "--set", "parameters.catchup_rate=80/s").Output;
        Assert.Contains("writes held back, mean", slow, StringComparison.Ordinal);
        Assert.Contains("a volume's writes are held back for ", slow, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_config_it_answers_for_the_shipped_one_and_says_so()
    {
        var (named, unnamed) = (TestCli.Run("server", "server", "--count", "2"), TestCli.Run("server", "--count", "2"));

        Assert.Equal((ExitCode.Done, named.Output), (unnamed.ExitCode, unnamed.Output));
        Assert.Contains("walsweep configs server", unnamed.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("walsweep configs server", named.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void The_advice_comes_first_then_the_assumptions_then_the_table()
    {
        var parts = TestCli.Run("server", "--count", "2").Output.Split("\n\n");

        Assert.Equal(["V1", "V1.5", "V2", "V2 recommended"], parts[0].Split('\n').Select(line => line.Split(':')[0]));
        Assert.Matches(
            @"^Assumed: 80 volumes .*500MiB/s; outage 30s, volume_bytes 1GiB to 200GiB, .*rebuild_tail streamed\. Only", parts[1]);
        Assert.Contains("whole, median", parts[2], StringComparison.Ordinal);
    }

    [Fact]
    public void The_assumptions_tell_defaults_from_given_values_and_leave_out_what_a_list_replaces()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["v.csv"], "name,size\na,1GB\nb,2GB\n");
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 1, "server": { "volumes": "v.csv", "bandwidth": "1GB/s" }, "parameters": { "entry_bytes": "4KiB" } }
            """);

        var lines = TestCli.Run("server", folder["x.json"]).Output.Split("\n\n")[1].Split('\n');

        const string OfLink = "Only the link limits catchup_rate and rebuild_rate.";
        Assert.Equal("Assumed: 2 volumes on a link of 1GB/s, recovering all at once; entry_bytes 4KiB. " + OfLink, lines[0]);
        Assert.Matches(
            "^Defaults.*: outage 2s, write_rate 1k/s, retention_bytes 64MiB, rebuild_tail auto, .*--set weather.outage=", lines[1]);
    }

    [Theory]
    [InlineData("1", "comes back empty.", "smallest first")]
    [InlineData("0.25", "disk is lost in 25", "catch-ups first")]
    public void A_lost_disk_is_among_the_assumptions_and_in_the_picture(string probability, string expected, string order)
    {
        using var folder = new TemporaryFolder();
        var (_, output, _) = TestCli.Run(
            "server", "--count", "2", "--set", "server.volumes=8", "--set", $"weather.disk_loss_probability={probability}",
            "--set", "server.order=catchups_first", "--set", "server.at_once=1", "--out", folder.Path);

        Assert.Contains(expected, output, StringComparison.Ordinal);
        Assert.Contains($"1 at a time, {order}", output, StringComparison.Ordinal);
        Assert.Contains(expected, File.ReadAllText(folder["server-volumes.svg"]), StringComparison.Ordinal);
    }

    /// <summary>A checkpoint is 1,024 entries behind. At 0.1 writes a second, a replay of 0.5 gains 0.4 a second: 2,560 s.</summary>
    [Theory]
    [InlineData("entry_bytes=4KiB", false)]
    [InlineData("catchup_rate=0.5/s", true)]
    public void The_default_replay_rate_does_not_hold_a_quiet_volume_up(string setting, bool isHeldUp)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 1, "server": { "volumes": 2, "bandwidth": "1GB/s" }, "parameters": { "write_rate": "0.1/s" },
              "weather": { "disk_loss_probability": 1, "outage": { "exponential": { "mean": "10s" } } } }
            """);

        var output = TestCli.Run("server", folder["x.json"], "--set", $"parameters.{setting}", "--set", "protocols=[\"v1_5\"]").Output;

        Assert.Matches(isHeldUp ? @"whole after 4\d.min" : @"whole after [\d.]+.(s|min)\b(?<!\d\d.min)", output);
        Assert.Contains("outage around 6.9s", output, StringComparison.Ordinal);
    }

    /// <summary>45 × 40 GB take 2 h at 250 MB/s, and the control plane adds a little. A search tries values of two digits.</summary>
    [Fact]
    public void A_goal_finds_the_bandwidth_and_then_gives_the_answer_with_it()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 2, "protocols": ["v2"], "server": { "volumes": 45, "bandwidth": "100MB/s", "at_once": 2 },
              "parameters": { "volume_bytes": "40GB", "write_rate": "1/s" }, "weather": { "outage": "12min", "disk_loss_probability": 1 } }
            """);
        string Answer(int exitCode, string key, string goal) =>
            TestCli.Expect(exitCode, "server", folder["x.json"], "--compare", key, "--goal", goal).Output.Replace('\u00a0', ' ');

        MessageAssert.InOrder(Answer(ExitCode.Done, "bandwidth", "recovery_p99<2h"), "is at least 260 MB/s.", "whole after 1.9 h");
        MessageAssert.Names(Answer(ExitCode.Unequal, "at_once", "whole_p99<2h"), "No value of at_once is enough under V2.");
    }

    [Fact]
    public void Compared_values_get_rows_and_a_compared_link_replaces_the_configs()
    {
        var output = TestCli.Expect(
            ExitCode.Done, "server", "--count", "4", "--protocols", "v2", "--set", "at_once=none", "--set", "order=arrival",
            "--compare", "retention_bytes=64MiB,1GiB", "--compare", "bandwidth=1GB/s,2GB/s").Output;

        Assert.Matches(@"V2 +1GB/s +retention_bytes 1GiB +arrival +all .* 0\.0 +0\.0\n", output);
        Assert.Equal(4, output.Split('\n').Count(line => line.Contains("the server is whole after", StringComparison.Ordinal)));
    }

    /// <summary>Both commands simulate the same nodes.</summary>
    [Fact]
    public void A_fleets_config_gives_one_node_after_one_incident_with_the_times_of_the_fleet()
    {
        using var folder = new TemporaryFolder();
        string[] options = ["my-fleet", "--protocols", "v2", "--only", "reboot", "--csv", folder["x.csv"], "--out", folder["out"]];
        Dictionary<string, string> FirstRow() => StoredRows.OfCsv(File.ReadAllText(folder["x.csv"]))[0];
        TestCli.Expect(ExitCode.Done, ["fleet", .. options]);
        var ofFleet = FirstRow();

        var output = TestCli.Expect(ExitCode.Done, ["server", .. options, "--count", ofFleet["nodes_simulated"]]).Output;

        Assert.Equal(ofFleet["whole_p99_s"], FirstRow()["whole_p99_s"]);
        MessageAssert.Names(output, "a node after \"reboot\", with about 194 volumes");
    }

    [Fact]
    public void The_answer_is_the_same_on_any_number_of_threads()
    {
        using var folder = new TemporaryFolder();
        string Table(int threads)
        {
            TestCli.Run(
                "server", "server", "--count", "9", "--set", "server.volumes=20", "--threads", $"{threads}", "--csv", folder["x.csv"]);
            return File.ReadAllText(folder["x.csv"]);
        }

        Assert.Equal(Table(1), Table(3));
    }

    [Fact]
    public void A_server_that_never_recovers_counts_as_the_slowest()
    {
        using var folder = new TemporaryFolder();
        var (exitCode, output, _) = TestCli.Run(
            "server", "server", "--count", "5", "--set", "protocols=[\"v2\"]", "--set", "parameters.rebuild_tail=held",
            "--set", "parameters.wal_capacity_bytes=100MiB", "--out", folder.Path);

        Assert.Equal(ExitCode.Done, exitCode);
        Assert.Matches(@"V2 +arrival +1 +never +never +100", output);
        Assert.Contains("the server is never whole. In 100", output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_volume_list_is_summarised_compared_on_several_links_and_never_overwritten()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["v.csv"], "name,sizeGB,writeIops,iops_limit\nsum,100,9000,1\nb,25,9000,1\nTotal,125,18000,2\n");
        string[] call =
        [
            "server", "server", "--count", "1", "--set", "protocols=[\"v2\"]", "--set", $"server.volumes={folder["v.csv"]}",
            "--set", "server.bandwidth={\"choice\": [\"1Gbit/s\", \"250MB/s\"]}", "--set", "server.at_once=5",
        ];

        var (_, output, errors) = TestCli.Run(call);

        Assert.Matches(@"v.csv: 2 volumes, 116.GiB and 70.3.MiB/s in all\. .* Line 4 is left out", errors);

        // The writes take 74 MB/s, and leave the rest for 125 GB.
        Assert.Matches(@"V2 at 125MB/s: the server is whole after 41.min.\nV2 at 250MB/s: the server is whole after 12.min", output);
        Assert.NotEqual(ExitCode.Done, TestCli.Run([.. call, "--csv", folder["v.csv"]]).ExitCode);
        Assert.StartsWith("name,", File.ReadAllText(folder["v.csv"]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("server.volumes: expected a whole number from 1 to 100,000", "server", "server", "--set", "volumes=100001")]
    [InlineData("times its link of 20MiB/s", "server", "server", "--set", "bandwidth=20MiB/s")]
    [InlineData("one outage and no other faults", "server", "server", "--compare", "burst_probability=0,1")]
    [InlineData("a factor works only with a fleet", "server", "server", "--set", "volumes=x2")]
    [InlineData("only walsweep fleet compares multiples", "server", "my-fleet", "--compare", "write_rate=x1,x2")]
    [InlineData("Use walsweep fleet", "server", "server", "--compare", "bandwidth", "--goal", "rolling_time<1h")]
    [InlineData("expected one of deploy, reboot, rack", "server", "my-fleet", "--only", "db")]
    [InlineData("only a fleet or a server has this key", "run", "regions", "--compare", "bandwidth=1GB/s,2GB/s")]
    [InlineData("expected arrival or catchups_first", "server", "server", "--set", "server.order=best")]
    [InlineData("server.at_once: expected a whole number", "server", "server", "--set", "server.at_once=0")]
    [InlineData("weather.burst_probability: a server has one outage", "server", "server", "--set", "weather.burst_probability=1")]
    [InlineData("\"gone.csv\" cannot be read", "server", "server", "--set", "server.volumes=gone.csv")]
    [InlineData("fit into memory", "server", "server", "--count", "1e9")]
    [InlineData("the key \"server\" is missing", "server", "regions")]
    [InlineData("is for \"walsweep server\"", "run", "server")]
    [InlineData("is for \"walsweep server\"", "size", "server")]
    [InlineData("is for \"walsweep server\"", "why", "server")]
    [InlineData("is for \"walsweep server\"", "plan", "server")]
    public void Invalid_input_is_refused_with_a_message_that_names_the_mistake(string expected, params string[] arguments)
    {
        var (exitCode, _, errors) = TestCli.Run(arguments);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Clean)]
    [InlineData("Volumes of rack 7\n\nName;Size;Write rate\na;1,5 GB;2k/s\n\nb;20Gi;0 IOPS\nTotal;23 GB;2k/s\n")]
    [InlineData("volume_bytes,writes_per_s\n1500000000,2000\n21474836480,0\n")]
    [InlineData("Capacity (GB),Read IOPS,Write IOPS\n1.5,7,2000\n21.47483648,7,0\n")]
    [InlineData("size,write_kib_per_s\n1.5GB,8000\n20GiB,0\n")]
    [InlineData("[{\"size\": \"1500MB\", \"write_rate\": \"8192kB/s\"}, {\"size\": \"20GiB\", \"write_rate\": \"0/s\"}]")]
    public void A_volume_list_is_read_in_common_formats(string text)
    {
        var node = new NodeSource(ServerSetup.Of(Read(text)).ClassesWith([]), ProtocolVersion.V2).Draw(0);
        var volumes = node.Volumes.Select(volume => volume.Parameters);

        // The default catch-up rate is five times the write rate, and at least 5k/s. An idle volume has the least rate that there is.
        Assert.Equal(
            [(1.5e9, 2000, 10_000), (20.0 * (1 << 30), 0.001, 5000)],
            volumes.Select(volume => (volume.VolumeBytes, volume.WriteRatePerS, volume.CatchupRatePerS)));
    }

    [Theory]
    [InlineData("size,write_rate\n133,5/s\n", "v.csv:1: cannot tell the unit of \"size\"")]
    [InlineData("size,write_rate\n1GB,500\n", "v.csv:1: cannot tell the unit of \"write_rate\"")]
    [InlineData("size,writes_per_min\n1GB,500\n", "with rates in writes/min")]
    [InlineData("size,write_mb\n1GB,500\n", "with rates in MB/day")]
    [InlineData("size,write_rate\n1GB,5/s\n2GB,\n", "v.csv:3: write_rate: expected a rate")]
    [InlineData("size,actual size,write iops\n1GB,2GB,5\n", "cannot tell which column has the sizes")]
    [InlineData("size,load\n1GB,5MB/s\n", "cannot tell which column has the write rates")]
    [InlineData("name,size_gb,writes_per_s\na,100,800\nb,1,500,1200\nc,10,40\n", "v.csv:3: expected 3 fields like the other rows, found 4")]
    [InlineData("size,iops\n1kB,5\n", "v.csv:2: volume_bytes")]
    [InlineData("size,iops\n", "the file lists no volumes")]
    public void An_ambiguous_volume_list_is_refused(string text, string expected) =>
        Assert.Contains(expected, Assert.Throws<ConfigException>(() => Read(text)).Message, StringComparison.Ordinal);

    [Fact]
    public void The_columns_of_a_volume_list_can_be_chosen_by_name() => Assert.Single(
        Read("size,actual size,write iops\n1GB,2GB,5\n", """{ "file": "v.csv", "size": "actual size" }""").Server!.Volumes,
        specs => specs[RecoveryParameters.VolumeBytes] is ConstantSpec { Value: 2e9 });

    private static SweepConfig Read(string text, string volumes = "\"v.csv\"")
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["v.csv"], text);
        File.WriteAllText(
            folder["x.json"], $$"""{ "name": "x", "count": 1, "server": { "volumes": {{volumes}}, "bandwidth": "1GB/s" } }""");
        return ConfigReader.LoadServer(folder["x.json"], []);
    }
}
