using System.Text.Json.Nodes;
using System.Web;
using WalSweep.Questions.Explore;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Cli;

/// <summary>A variant is a version like any other, and has the results of a separate sweep with its settings.</summary>
[Heavy]
public sealed class VariantSweepTests : IDisposable
{
    private const string _tuned = """{ "retention_bytes": { "of": "wal_capacity_bytes", "times": 0.875 }, "retention_time": "none" }""";

    private readonly TemporaryFolder _folder = new();

    /// <summary>Multiples, drawn values, a setting that others follow, "auto", and settings that need a wider scope.</summary>
    public static TheoryData<string, string> Settings => new()
    {
        { "v1_5", _tuned },
        { "v2", """{ "wal_capacity_bytes": { "log_uniform": ["1GiB", "2GiB"] }, "max_rounds": { "choice": [2, "none"] } }""" },
        { "v2_2", """{ "checkpoint_window": "64MiB", "control_cycle": "1min", "catchup_rate": "60k/s", "horizon": "2d" }""" },
        { "v1", """{ "rebuild_tail": "rolling", "wal_slow_bytes": "1GiB", "rebuild_reservation_bytes": "auto" }""" },
    };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Nightly]
    [MemberData(nameof(Settings))]
    [Sampled]
    public void Its_rows_and_counts_equal_those_of_a_separate_sweep(string version, string settings)
    {
        Run("run", Config(Variant(version, settings)), "--out", _folder["both"], "--no-report", "--check");
        Run("run", Config($"\"{version}\"", settings), "--out", _folder["alone"], "--no-report");
        Run("run", Config("\"v1_5\", \"v2\""), "--out", _folder["plain"], "--no-report");
        var both = StoredRows.Of(_folder["both"]).ToLookup(row => row["protocol"] == "mine");
        AssertSame(StoredRows.Of(_folder["alone"]), [.. both[true]]);
        AssertSame(StoredRows.Of(_folder["plain"]), [.. both[false]]);
        Assert.All(
            JsonNode.Parse(settings)!.AsObject(), setting => Assert.Contains(ParameterSpace.Find(setting.Key)!.Column, both[true].First()));

        // These count by the device, the rates and the retention, so they need the variant's own.
        foreach (string table in (string[])["summary"])
        {
            AssertSame(Table("alone", table), Table("both", table).FindAll(row => row["protocol"] == "mine"));
        }

        // One table is enough to recount the rows. The others need the report's simulations.
        string[] recount = ["analyze", _folder["both"], "--rows"];
        Run(TestSample.IsFull ? recount : [.. recount, "--table", "summary"]);
    }

    [Theory]
    [InlineData("v1", "v2_3")]
    [InlineData("v1_5", "v2")]
    [InlineData("v2", "v1")]
    [InlineData("v2_3", "v1_5")]
    public void With_every_rule_of_a_version_it_has_that_versions_rows(string version, string of)
    {
        string rules = string.Join(", ", Rule.All.Select(rule => $"\"{rule}\": \"{version}\""));
        string variant = $$"""{ "name": "mine", "of": "{{of}}", "rules": { {{rules}} } }""";
        Run("run", Config($"\"{version}\", {variant}"), "--out", _folder["both"], "--no-report");
        var both = StoredRows.Of(_folder["both"]).ToLookup(row => row["protocol"] == "mine");
        AssertSame([.. both[false]], [.. both[true]]);
    }

    [Fact]
    public void A_mix_is_stored_verified_defined_and_replayed()
    {
        Run("run", Config("\"v1_5\", \"v1_5_built\""), "--out", _folder["out"], "--no-slides");
        Run("verify", _folder["out"]);
        MessageAssert.Names(
            File.ReadAllText(_folder["out/report/index.html"]),
            "V1.5 with a lag limit also stops a primary whose lease has run out, and promotes no replica that lags far.");
        MessageAssert.Names(
            Run("replay", _folder["out/report/safety-test.json"], "--scenario", "0", "--protocol", "v1_5_built"), "heartbeat_lsn");
    }

    [Fact]
    public void On_a_server_it_equals_a_separate_run_with_its_settings()
    {
        const string Settings = """{ "retention_bytes": "16GiB" }""";
        List<Dictionary<string, string>> Table(string protocols, params string[] more)
        {
            Run(["server", "--count", "5", "--set", $"protocols=[{protocols}]", "--csv", _folder["server.csv"], .. more]);
            return StoredRows.OfCsv(File.ReadAllText(_folder["server.csv"]));
        }

        static string Mix(string name, string settings) =>
            $$"""{ "name": "{{name}}", "of": "v1_5", "rules": { "turns": "v2_1", "rejoin": "v2" }, "parameters": {{settings}} }""";
        var both = Table($"{Mix("a", "{}")}, {Mix("mine", Settings)}").ToLookup(row => row["protocol"] == "mine");
        AssertSame(Table(Mix("a", "{}"), "--set", "parameters.retention_bytes=16GiB"), [.. both[true]]);
        Assert.NotEqual(both[false].First().Values.Skip(1), both[true].First().Values.Skip(1));
    }

    [Fact]
    public void A_mix_keeps_the_warnings_of_its_rules()
    {
        const string Mix = """{ "name": "mine", "of": "v2_2", "rules": { "promotion": "established" } }""";
        Run("run", Config($"\"v1\", {Mix}"), "--out", _folder["out"], "--no-slides");
        MessageAssert.Names(File.ReadAllText(_folder["out/report/index.html"]), "mine assumes a faster control");
    }

    [Fact]
    public void Size_and_compare_take_V1_5_with_a_lag_limit()
    {
        string Size(string version) =>
            Run("size", "--write-rate", "10MB/s", "--outage", "10min", "--catchup-rate", "5MB/s", "--protocol", version);
        MessageAssert.Names(Size("v1_5_built"), "V1.5 with a lag limit", "It never catches up.");
        var compared = Run("compare", "zombie_primary", "--protocols", "v1_5,v1_5_built");
        MessageAssert.Names(compared, "no primary for 1 s under V1.5 with a lag limit");
    }

    [Fact]
    public void Its_maps_use_its_own_retention()
    {
        const string Fixed = """{ "retention_bytes": "1GiB" }""";
        Run("run", Config(Variant("v1_5", Fixed)), "--out", _folder["both"], "--no-report");
        Run("run", Config("\"v1_5\"", Fixed), "--out", _folder["alone"], "--no-report");
        List<Dictionary<string, string>> Map(string folder, string name, string version) =>
            StoredRows.OfCsv(Run("analyze", _folder[folder], "--map", name, "--format", "csv").Split('\n', 2)[1])
                .FindAll(row => row["protocol"] == version);
        AssertSame(Map("alone", "plane", "v1_5"), Map("both", "plane", "mine"));
    }

    [Fact]
    public void Threads_and_shards_change_no_byte()
    {
        string config = Config(Variant("v1_5", _tuned));
        Run("run", config, "--count", "70000", "--out", _folder["one"], "--no-report", "--threads", "1");
        Run("run", config, "--count", "70000", "--out", _folder["shard-0"], "--shard", "0/2", "--threads", "5");
        Run("run", config, "--count", "70000", "--out", _folder["shard-1"], "--shard", "1/2", "--threads", "2");
        Run("merge", _folder["merged"], _folder["shard-0"], _folder["shard-1"], "--no-report");
        Assert.Equal(TemporaryFolder.HashesOf(_folder["one"]), TemporaryFolder.HashesOf(_folder["merged"]));
        Assert.Contains("1 part simulated again", Run("verify", _folder["merged"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Its_trials_allocate_nothing()
    {
        var config = ConfigReader.Load(Config(Variant("v1_5", _tuned)));
        var tally = new SweepTally(config);
        var simulator = new PartSimulator(
            new SweepJob(config, new() { Origin = "", Threads = 1, CreateTally = () => tally }, rowsEvery: 1));
        long Allocated(int scenarios) =>
            Allocations.EachTime(() => simulator.TryWrite(new Part(0, 0, scenarios), Stream.Null, CancellationToken.None, out _))
            - Allocations.EachTime(() => tally.Save());

        // The smallest object for each of the 3,072 further scenarios would take 73 kB.
        long large = Allocated(4096);
        Assert.InRange(large, 0, Allocated(1024) + 8192);
    }

    [Theory]
    [NightlyData("\"v1_5\", \"v2\", ")]
    [InlineData("\"v1\", ")]
    [InlineData("")]
    [Sampled]
    public void The_report_defines_it_whichever_versions_run_beside_it(string others)
    {
        string variant = $$"""{ "name": "v1_5_mine", "label": "<Mine>", "of": "v1_5", "parameters": {{_tuned}} }""";
        Run("run", Config(others + variant), "--out", _folder["out"], "--no-slides");
        MessageAssert.Names(
            File.ReadAllText(_folder["out/report/index.html"]),
            "&lt;Mine&gt; is V1.5 with a retention of 7/8 of the WAL device (no time limit).");
    }

    [Fact]
    public void Its_label_stays_text_in_Markdown()
    {
        const string Variant = """{ "name": "mine", "label": "<b>[a](b)</b>", "of": "v1_5", "parameters": {} }""";
        Run("run", Config(Variant), "--out", _folder["out"], "--no-report");
        string page = Run("analyze", _folder["out"], "--table", "summary", "--format", "md");
        Assert.Contains(@"\<b\>\[a\](b)\</b\>", page, StringComparison.Ordinal);
        Assert.DoesNotContain("<b>", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Replay_and_diff_take_it_by_name_or_label()
    {
        Run("run", Config(Variant("v1_5", _tuned)), "--out", _folder["out"], "--no-report");
        var rows = StoredRows.Of(_folder["out"]);
        string scenario = rows.Chunk(3).First(trials => trials[0]["path"] == "rebuild" && trials[2]["path"] == "catchup")[0]["scenario"];
        string replay = Run("replay", _folder["out"], "--scenario", scenario, "--protocol", "My own");
        Assert.EndsWith("\nEqual to the stored row.\n", replay, StringComparison.Ordinal);
        Assert.DoesNotContain("Rebuilding", replay, StringComparison.Ordinal);
        MessageAssert.Names(Run("diff", _folder["out"], "--scenario", scenario, "V1.5", "mine"), "The versions differ", "retention_bytes");

        Run("run", Config(Variant("v1_5", """{ "retention_time": "1s" }""")), "--out", _folder["other"], "--no-report");
        MessageAssert.Names(
            Run("diff", _folder["out"], _folder["other"]), "Paired", "retention_time of mine was none and is now 1s", "My own");
    }

    [Fact]
    public void The_protocols_option_chooses_among_built_in_versions_and_variants()
    {
        string config = Config(Variant("v1_5", _tuned));
        Run("run", config, "--protocols", "V2.2, my own", "--count", "5", "--out", _folder["out"], "--no-report");
        Assert.Equal(["v2_2", "mine"], StoredRows.Of(_folder["out"]).Select(row => row["protocol"]).Distinct());
        MessageAssert.Names(
            TestCli.Expect(ExitCode.Usage, "plan", config, "--protocols", "v2,mien").Errors, "--protocols", "mine", "\"mien\"");
        string NameWith(string names) => ConfigReader.LoadChanged(config, [ConfigChange.OfVersions(names)]).Name;
        Assert.Equal(("test-protocols-v1_5-v2", "test-protocols-v1_5-v2"), (NameWith("v1_5,v2"), NameWith("V1.5,V2")));
    }

    [Fact]
    public void Compare_takes_it_from_a_config_or_from_the_scenario_file()
    {
        File.WriteAllText(_folder["long.json"], $$"""
            {
              "title": "Ten minutes away", "protocols": [{{Variant("v1_5", _tuned)}}],
              "timeline": [{ "time": "1s", "fault": "link_down", "node": 1 }, { "time": "10min", "fault": "link_up", "node": 1 }],
              "expect": { "V1.5": { "path": "rebuild" }, "mine": { "path": "catchup" } }
            }
            """);
        Assert.Contains("All 2 expectations hold", Run("compare", _folder["long.json"]), StringComparison.Ordinal);
        Assert.Contains("catchup", Run("replay", _folder["long.json"], "--protocol", "mine"), StringComparison.Ordinal);

        string compared = Run("compare", "long_disconnect", "--config", Config(Variant("v1_5", _tuned)), "--protocols", "v1_5,mine");
        Assert.Matches("Outcome +rebuilt by .* caught up\n", compared);
        string drawn = Config(Variant("v2", """{ "max_rounds": { "choice": [2, 3] } }"""));
        MessageAssert.Names(
            TestCli.Expect(ExitCode.Usage, "compare", "flapping", "--config", drawn).Errors, "mine", "fixed value for max_rounds");
    }

    [Fact]
    public void Why_finds_examples_that_compare_reproduces()
    {
        string answer = Run("why", Config(Variant("v1_5", _tuned)), "V1.5", "rebuilt", "--than", "mine", "--out", _folder["why"]);
        Assert.StartsWith("Unlike My own, V1.5 rebuilds in", answer, StringComparison.Ordinal);
        Assert.Contains("\"times\": 0.875", File.ReadAllText(_folder["why/example-1.json"]), StringComparison.Ordinal);
        Assert.Contains("All 4 expectations hold", Run("compare", _folder["why/example-1.json"]), StringComparison.Ordinal);
    }

    [Fact]
    [Nightly]
    public void Why_writes_the_value_that_was_drawn_for_it()
    {
        string config = Config(Variant("v2", """{ "retention_bytes": { "choice": ["256MiB", "1GiB"] } }"""));
        Run("why", config, "mine", "rebuilt", "--out", _folder["why"]);
        Assert.Contains("expectations hold", Run("compare", _folder["why/example-1.json"]), StringComparison.Ordinal);
    }

    [Fact]
    public void Explore_counts_it_as_a_run_does_and_draws_no_map_over_values_that_it_lacks()
    {
        string config = Config(Variant("v1_5", _tuned));
        var explorer = new Explorer(ConfigReader.Load(config), config, config, [], CommandText.Of);
        JsonNode Frame(string query) => JsonNode.Parse(Encoding.UTF8.GetString(
            explorer.Answer("frame", new(HttpUtility.ParseQueryString(query)), CancellationToken.None)!.Value.Content).Split('\n')[0])!;
        Run("run", config, "--out", _folder["out"], "--no-report");
        var (frame, line) = (Frame("from=1500&count=1500"), Table("out", "summary")[2]);
        Assert.Equal(NumberText.Percent(line.Number("caught_up") / 1500), (string?)frame["numbers"]![2]![0]![1]);
        static IEnumerable<string?> Excuses(JsonNode of) => of["maps"]!["panels"]!.AsArray().Select(one => (string?)(one as JsonValue));
        Assert.Equal([null, null, null], Excuses(frame));
        Assert.Equal([null, null, "has its own retention_bytes"], Excuses(Frame("count=10&y=retention_bytes&view=caught_up")));
    }

    private static string Variant(string version, string settings) =>
        $$"""  "v1_5", "v2", { "name": "mine", "label": "My own", "of": "{{version}}", "parameters": {{settings}} }""";

    private static string Run(params string[] arguments) => TestCli.Expect(ExitCode.Done, arguments).Output;

    /// <summary>A separate sweep has no column for a constant, and names its version differently.</summary>
    private static void AssertSame(List<Dictionary<string, string>> expected, List<Dictionary<string, string>> actual)
    {
        Assert.NotEmpty(expected);
        string[] columns = [.. expected[0].Keys.Except(["protocol"])];
        string Line(Dictionary<string, string> row) => string.Join(' ', columns.Select(column => $"{column}={row[column]}"));
        Assert.Equal(expected.Select(Line), actual.Select(Line));
    }

    private List<Dictionary<string, string>> Table(string folder, string name) =>
        StoredRows.OfCsv(Run("analyze", _folder[folder], "--table", name, "--format", "csv"));

    private string Config(string protocols, string settings = "{}")
    {
        var config = JsonNode.Parse($$"""
            {
              "name": "test", "count": 1500, "protocols": [{{protocols}}],
              "parameters": {
                "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": { "log_uniform": ["40k/s", "400k/s"] },
                "retention_bytes": { "choice": ["64MiB", "1GiB"] }, "wal_capacity_bytes": { "log_uniform": ["4GiB", "64GiB"] },
                "reservation_bytes": { "of": "wal_capacity_bytes", "times": { "uniform": [0.01, 0.5] } }
              },
              "weather": {
                "outage": { "log_uniform": ["1s", "1h"] }, "outages": { "choice": [1, 3] }, "restart_probability": 0.5,
                "address_change_probability": 0.5, "correlated_probability": 0.2, "burst_probability": 0.3
              }
            }
            """)!;
        foreach (var (key, value) in JsonNode.Parse(settings)!.AsObject())
        {
            config["parameters"]![key] = value!.DeepClone();
        }

        return ConfigFiles.Write(_folder, config.ToJsonString());
    }
}
