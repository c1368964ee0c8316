using System.Text.Json.Nodes;
using Json.Schema;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Rows;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Fleet;

/// <summary><c>walsweep fleet</c>: its options, its files and its refusals.</summary>
public sealed class FleetVerbTests : IDisposable
{
    private const string _config = """
        { "name": "x", "protocols": ["v2"], "parameters": { "catchup_rate": "100MB/s" }, "fleet": { "nodes": 5, "bandwidth": "none",
          "classes": {
            "db": { "volumes": 4, "parameters": { "write_rate": "10MB/s", "retention_bytes": "1GiB" } },
            "latency": { "volumes": 6, "durability": "sync_all", "parameters": { "entry_bytes": "1KiB", "retention_bytes": "2GiB" } } },
          "incidents": {
            "outage": { "per_year": 2, "weather": { "outage": { "uniform": ["1min", "3min"] } } } } } }
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("1GiB 2GiB")]
    [InlineData("8GiB 8GiB", "retention_bytes=8GiB")]
    [InlineData("1GiB 3GiB", "latency.retention_bytes=3GiB")]
    [InlineData("3GiB 8GiB", "db.parameters.retention_bytes=3GiB", "retention_bytes=8GiB")]
    [InlineData("3GiB 2GiB", "fleet.classes.db.parameters.retention_bytes=3GiB")]
    public void A_setting_changes_all_classes_unless_it_names_one(string retentions, params string[] settings)
    {
        var sizes = FleetRun.Read(_config, settings).Classes.Select(one => one.Config.Specs.Support(VolumeParameters.RetentionBytes).Max);
        Assert.Equal(retentions, string.Join(' ', sizes.Select(size => Units.Format(size, UnitKind.Size))));
    }

    /// <summary>With one replica, writes wait whenever it is away. So it misses nothing, and needs no rebuild.</summary>
    [Fact]
    [Heavy]
    public void Few_rebuilds_come_with_their_cost_in_stalls()
    {
        var output = Fleet(ExitCode.Done, _config, "--only", "db", "--compare", "replicas=1,2").Output.Replace('\n', ' ');
        MessageAssert.Fits("…But under V2 with replicas 1, a volume has no writes for … a year, against … with replicas 2.…", output);
        MessageAssert.Names(output, "In db, a quorum with one replica makes writes wait");
    }

    [Fact]
    public void A_setting_can_name_the_keys_of_a_class_or_an_incident_and_a_rate_follows_each_entry_size()
    {
        var fleet = FleetRun.Read(_config, "db.volumes=9", "outage.per_year=0.25", "outage.outage=7s", "durability=best_effort");
        Assert.Equal((9, 0.25), (fleet.Classes[0].Volumes, fleet.Incidents[0].PerYear));
        Assert.Equal(7, Assert.IsType<ConstantSpec>(fleet.Incidents[0].Weather[WeatherParameters.Outage]).Value);
        Assert.All(fleet.Classes, one => Assert.Equal([Durability.BestEffort], one.Config.Durability.Modes));
        Assert.Equal([1e8 / 4096, 1e8 / 1024], fleet.Classes.Select(one => one.Config.Specs.Support(VolumeParameters.CatchupRate).Max));
    }

    [Theory]
    [InlineData("\"volumes\": 4", "\"volumes\": 0", "x.json:3:24: fleet.classes.db.volumes: expected a whole number")]
    [InlineData("\"volumes\": 4", "\"count\": 4", "x.json:3:13: …a class has volumes")]
    [InlineData("\"10MB/s\"", "\"10 apples\"", "x.json:3:57: fleet.classes.db.parameters.write_rate: expected")]
    [InlineData("\"write_rate\"", "\"write_rat\"", "x.json:3:43: …did you mean \"write_rate\"? (for db)")]
    [InlineData("\"write_rate\": \"10MB/s\"", "\"replicas\": { \"choice\": [1, 2] }", "x.json:3:55: …give each value its own class")]
    [InlineData("\"db\"", "\"<b>DB\"", "x.json:3:5: fleet.classes: expected a name …; write \"b-db\"")]
    [InlineData("\"db\"", "\"outage\"", "x.json:6:5: fleet.incidents.outage: a class has this name too")]
    [InlineData("\"db\"", "\"primary\"", "x.json:3:5: …has a meaning of its own")]
    [InlineData("\"per_year\": 2", "\"per_year\": -2", "x.json:6:29: fleet.incidents.outage.per_year: expected a number from")]
    [InlineData("\"weather\": {", "\"weather\": { \"outages\": 2,", "x.json:6:56: …an incident is one outage")]
    [InlineData("\"weather\": {", "\"weather\": { \"primary_losses\": 1,", "x.json:6:63: …hits the primary like any other node")]
    [InlineData("\"weather\": {", "\"weather\": { \"disk_loss_probability\": 2,", "x.json:6:70: …disk_loss_probability: ")]
    [InlineData("\"per_year\": 2", "\"per_year\": 2, \"rolling\": 1", "fleet.incidents.outage.rolling: expected true or false")]
    [InlineData("\"none\"", "\"fast\"", "fleet.bandwidth: expected")]
    [InlineData("{ \"outage\": { \"uniform\": [\"1min\", \"3min\"] } }", "{}", "x.json:6:5: …its length is missing")]
    [InlineData("\"incidents\"", "\"incident\"", "x.json:5:3: fleet: unknown key \"incident\"; did you mean \"incidents\"?")]
    [InlineData("\"100MB/s\"", "\"fast\"", "x.json:1:69: parameters.catchup_rate: expected")]
    public void A_wrong_block_gets_its_message_once_with_line_and_column(string right, string wrong, string message)
    {
        var errors = Fleet(ExitCode.Usage, _config.Replace(right, wrong, StringComparison.Ordinal)).Errors;
        MessageAssert.Has(message, errors);
        Assert.Equal(errors.Split('\n').Distinct(), errors.Split('\n'));
    }

    [Fact]
    public void A_number_of_incidents_can_be_in_quotes()
    {
        var fleet = FleetRun.Read(_config.Replace("\"per_year\": 2", "\"per_year\": \"2.5\"", StringComparison.Ordinal));
        Assert.Equal(2.5, Assert.Single(fleet.Incidents).PerYear);
    }

    [Theory]
    [InlineData("no class, incident or role is called \"dp\"; did you mean \"db\"?", "--only", "dp")]
    [InlineData("no class or incident is called \"dp\"; did you mean \"db\"?", "--set", "dp.volumes=1")]
    [InlineData("--set: outage.outages: an incident is one outage", "--set", "outage.outages=2")]
    [InlineData("hits the primary like any other node", "--compare", "primary_loss=1s,2s")]
    [InlineData("list the values to compare: outage=VALUE,VALUE", "--compare", "outage")]
    [InlineData("an incident is one outage", "--compare", "outages", "--goal", "no_rebuild>9%")]
    [InlineData("give it an incident of its own", "--set", "correlated_probability=1", "--set", "outage_disk_loss_probability=1")]
    [InlineData("give the key alone, and use --only", "--compare", "db.retention_bytes=1GiB,2GiB")]
    [InlineData("rolling_time needs an incident", "--compare", "bandwidth", "--goal", "rolling_time<1h")]
    [InlineData("with bandwidth 1MB/s. Clients write", "--compare", "bandwidth=1MB/s,1GB/s")]
    [InlineData("nodes: expected a whole number", "--compare", "nodes=2.5,5")]
    [InlineData("can be multiplied", "--set", "horizon=x2")]
    [InlineData("only the link limits it", "--set", "bandwidth=1GB/s", "--set", "rebuild_rate=x2")]
    [InlineData("Give the size itself", "--set", "entry_bytes=x2")]
    [InlineData("change it with --set", "--compare", "order=arrival,catchups_first")]
    [InlineData("change it with --set", "--compare", "outage.per_year=1,2")]
    [InlineData("a class has no outage", "--set", "db.outage=x2")]
    [InlineData("expected a limit as in \"lost_writes<0.01/year\"", "--compare", "retention_bytes", "--goal", "lost_writes<1%")]
    [InlineData("Allow more than once in 1 billion years", "--compare", "retention_bytes", "--goal", "lost_writes=0")]
    public void A_wrong_option_is_refused(string message, params string[] options) =>
        MessageAssert.Has(message, Fleet(ExitCode.Usage, _config, options).Errors);

    [Fact]
    public void A_misspelt_key_gets_no_hint_about_classes()
    {
        var errors = Fleet(ExitCode.Usage, _config, "--compare", "retension_bytes=1GiB,2GiB").Errors;
        MessageAssert.Has("did you mean \"retention_bytes\"", errors);
        Assert.DoesNotContain("--only", errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Too_many_pairs_are_refused_and_other_commands_point_to_this_one()
    {
        static JsonObject Many(int count, string prefix, string each) =>
            new(Enumerable.Range(0, count).ToDictionary(index => $"{prefix}{index}", _ => JsonNode.Parse(each)));
        var config = JsonNode.Parse(_config)!;
        config["fleet"]!["classes"] = Many(77, "c", """{ "volumes": 1 }""");
        config["fleet"]!["incidents"] = Many(13, "i", """{ "per_year": 1, "weather": { "outage": "1s" } }""");
        MessageAssert.Has("are 1,001 pairs; the limit is 1,000", Fleet(ExitCode.Usage, config.ToJsonString()).Errors);
        MessageAssert.Has("is for \"walsweep fleet\"", TestCli.Expect(ExitCode.Usage, "run", _folder["x.json"]).Errors);
    }

    [Fact]
    public void A_setting_replaces_the_values_that_the_config_compares()
    {
        var config = _config.Replace("\"name\"", "\"compare\": [\"retention_bytes=1GiB,2GiB\"], \"name\"", StringComparison.Ordinal);
        Assert.Equal("retention_bytes 3GiB", FleetRun.Of(FleetRun.Read(config, "retention_bytes=3GiB")).Years.Single().Condition);
    }

    [Fact]
    public void The_schema_knows_the_block()
    {
        var schema = JsonSchema.FromText(File.ReadAllText(Golden.PathOf("configs/walsweep.schema.json")));
        Assert.True(schema.Accepts(_config));
        string[][] mistakes = [["\"volumes\": 4,", ""], ["\"db\"", "\"DB\""], ["per_year", "a_year"], ["write_rate", "outage"]];
        Assert.All(mistakes, mistake => Assert.False(schema.Accepts(_config.Replace(mistake[0], mistake[1], StringComparison.Ordinal))));
        Assert.False(schema.Accepts("""{ "name": "x" }"""));
    }

    [Fact]
    [Heavy]
    public void The_command_of_each_experiment_gives_the_numbers_of_its_row()
    {
        Fleet(ExitCode.Done, _config, "--only", "db", "--compare", "restart_probability=0,0.7", "--csv", _folder["all.csv"]);
        var rows = StoredRows.OfCsv(File.ReadAllText(_folder["all.csv"]));
        Assert.Equal(File.ReadAllText(_folder["all.csv"]), File.ReadAllText(_folder["out/fleet.csv"]));
        Assert.Equal([16, 8, 16, 8], rows.Select(row => row.Number("cases_per_year")));
        foreach (var (index, row) in rows.Index())
        {
            Assert.Contains($"<code>{row["command"]}</code>", File.ReadAllText(_folder["out/index.html"]), StringComparison.Ordinal);
            TestCli.Expect(ExitCode.Done, [.. row["command"].Split(' ')[1..], "--no-report", "--out", _folder[$"{index}"]]);
            var trials = StoredRows.Of(_folder[$"{index}"], ["rebuilds", "transferred_bytes"]);
            var withoutOverlaps = row.Number("cases_per_year") * trials.Average(one => one.Number("rebuilds"));
            Assert.Equal(withoutOverlaps, row.Number("rebuilds_per_year"), tolerance: 1e-3 * row.Number("cases_per_year"));
            Assert.Equal(row.Number("sent_bytes_mean"), trials.Average(one => one.Number("transferred_bytes")), tolerance: 1);
        }
    }

    [Fact]
    [Heavy]
    public void The_files_are_the_same_on_any_number_of_threads_and_a_label_stays_text()
    {
        const string Variant = """{ "name": "own", "label": "<b>=A1</b>", "of": "v2", "parameters": { "max_rounds": 9 } }""";
        var config = _config.Replace("[\"v2\"]", $"[\"v1_5\", {Variant}]", StringComparison.Ordinal);
        var one = Fleet(ExitCode.Done, config, "--threads", "1").Output;
        var files = TemporaryFolder.HashesOf(_folder["out"]);
        Assert.Equal(one, Fleet(ExitCode.Done, config, "--threads", "4").Output);
        Assert.Equal(files, TemporaryFolder.HashesOf(_folder["out"]));
        Assert.Contains("slide-fleet.png", files.Keys);
        foreach (var name in (string[])["out/index.html", "out/fleet.svg"])
        {
            var text = File.ReadAllText(_folder[name]);
            Assert.Contains("&lt;b&gt;=A1", text, StringComparison.Ordinal);
            Assert.DoesNotContain("<b>=A1", text, StringComparison.Ordinal);
        }

        Fleet(ExitCode.Done, config, "--only", "db,primary");
        Assert.Equal(["db.outage.primary.json"], Directory.GetFiles(_folder["out/experiments"]).Select(Path.GetFileName));
    }

    private (string Output, string Errors) Fleet(int exitCode, string config, params string[] options)
    {
        File.WriteAllText(_folder["x.json"], config);
        return TestCli.Expect(exitCode, ["fleet", _folder["x.json"], "--out", _folder["out"], .. options]);
    }
}
