using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Server;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Questions.Fleet;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Questions.Goals;

/// <summary>A value that is searched or compared means what <c>--set</c> makes of it.</summary>
public sealed class SetAnswerTests
{
    /// <summary>It has rates in bytes, in entries and in both, a multiple of a rate, and a variant with a rate of its own.</summary>
    private const string _mixedUnits = """
        { "name": "mixed", "count": 2048,
          "protocols": [{ "name": "own", "of": "v2", "parameters": { "wal_slow_rate": "3MB/s" } }],
          "parameters": { "write_rate": { "log_uniform": ["100/s", "30MB/s"] }, "probe_from_rate": "2/s", "wal_slow_rate": "1MB/s",
                          "catchup_rate": { "of": "write_rate", "times": 4, "at_least": "50MB/s" }, "retention_bytes": "1GiB" },
          "weather": { "outage": { "log_uniform": ["5s", "1h"] } } }
        """;

    private static IEnumerable<ParameterDefinition> NumericKeys => ParameterSpace.All.Where(key => Units.Words(key.Unit).Length == 0);

    [Fact]
    [Heavy]
    public void Every_key_gives_the_same_sweep_as_a_searched_value_and_with_set()
    {
        var sweep = ConfigOf(_mixedUnits);
        Assert.All(NumericKeys, key =>
        {
            var values = new SettingSearch(sweep, sweep.Protocols[0], key).Values;
            foreach (var value in new[] { values[0], values[values.Count / 2], values[^1] })
            {
                Assert.Equal(LockOf(ConfigOf(_mixedUnits, value)), LockOf(Change.SetAll(sweep, [value])));
            }
        });
    }

    [Fact]
    [Heavy]
    [Sampled]
    public void Every_keys_answer_gives_its_promised_number_with_set()
    {
        string[] usual = ["entry_bytes", "write_rate", "catchup_rate", "retention_bytes", "outage"];
        var sweep = ConfigOf(_mixedUnits);
        Assert.All(TestSample.Cases(NumericKeys.Select(key => key.Key), usual.Contains), key =>
        {
            var question = (GoalQuestion)GoalQuestion.Read(sweep, [key], ["no_rebuild>=80%"])!;
            var trials = new GoalTrials(sweep, question, GoalQuestion.LeastScenarios, new(default));
            var search = new GoalSearch(trials, question.Setting, question.Conditions).Run();
            Assert.All(search.Shown, value => Assert.Equal(
                NoRebuildOf(ConfigOf(_mixedUnits, value)), trials.RowOf(value, trials.Full)[Measure.NoRebuild]));
        });
    }

    /// <summary>The second run finds the folder, whose lock has every rate in entries per second.</summary>
    [Fact]
    [Heavy]
    public void No_entry_size_shrinks_writes_that_are_given_in_bytes()
    {
        using var folder = new TemporaryFolder();
        string[] run =
        [
            "run", ConfigFiles.Write(folder, GoalAnswerTests.SmallVolume), "--out", folder["out"], "--no-slides",
            "--compare", "entry_bytes", "--goal", "no_rebuild>=50%",
        ];

        var first = TestCli.Expect(ExitCode.Unequal, run).Output;

        MessageAssert.InOrder(first, "no value", "Rates that are given in MB/s stay the same");
        Assert.Equal(first, TestCli.Expect(ExitCode.Unequal, run).Output);
    }

    [Fact]
    [Heavy]
    public void A_comparison_converts_the_rate_of_a_variant()
    {
        const string Json = """
            { "name": "own", "count": 50, "protocols": [{ "name": "slow", "of": "v2", "parameters": { "catchup_rate": "2MB/s" } }],
              "parameters": { "write_rate": "1MB/s", "retention_bytes": "1GB", "reservation_ttl": "1h" }, "weather": { "outage": "60s" } }
            """;
        var sweep = ConfigOf(Json);

        var rows = ValueComparison.Run(sweep, ComparisonReader.Read(sweep, ["entry_bytes=512B,8KiB"])!, sweep.Count, new(default)).Rows;

        // 60 MB are replayed at 1 MB/s more than is written.
        Assert.All(rows, row => Assert.InRange(row[Measure.MeanRecovery], 50, 70));
    }

    [Theory]
    [InlineData("write_rate=10MB/s")]
    [InlineData("write_rate=x2")]
    [InlineData("write_rate=2k/s")]
    [InlineData("write_rate={'empirical':{'values':[1,2,30],'unit':'MB/s'}}")]
    [InlineData("write_rate={'lognormal':{'median':'5MB/s','sigma':1,'max':'80MB/s'}}")]
    public void A_class_of_a_fleet_is_the_same_with_a_compared_entry_size_and_with_set(string setting)
    {
        const string Fleet = """
            { "name": "x", "fleet": { "nodes": 5, "bandwidth": "1GB/s",
              "classes": { "db": { "volumes": 4, "parameters": { "write_rate": "8MB/s" } } },
              "incidents": { "reboot": { "per_year": 2, "weather": { "outage": "1min" } } } } }
            """;
        static string LockAfterReboot(FleetSpec fleet, params Change[] values) =>
            LockOf(FleetSpec.OnReplica(fleet.Common, fleet.Incidents[0], values));
        var fleet = FleetRun.Read(Fleet, setting);

        var compared = ComparisonReader.Read(fleet.Common, ["entry_bytes=870B,8KiB"])!.Combinations()[0];

        Assert.Equal(LockAfterReboot(FleetRun.Read(Fleet, setting, "entry_bytes=870B")), LockAfterReboot(fleet, compared));
    }

    [Fact]
    public void A_listed_volume_keeps_the_unit_of_its_rate()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["volumes.csv"], "name,size,write_rate\na,10GiB,8MB/s\nb,20GiB,300/s\n");
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 1, "server": { "volumes": "volumes.csv", "bandwidth": "1GB/s" } }
            """);
        var setup = ServerSetup.Of(ConfigReader.LoadServer(folder["x.json"], []));

        var volumes = setup.ClassesWith([new SettingChange(VolumeParameters.EntryBytes, 1000)])[0].Listed!;

        Assert.Equal([8000, 300], volumes.Select(specs => specs.Support(VolumeParameters.WriteRate).Max));
    }

    [Fact]
    public void A_bound_in_bytes_leaves_measured_entries_as_they_are()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["iops.csv"], "writes\n100\n300\n");
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 1, "weather": { "outage": "1min" },
              "parameters": { "write_rate": { "empirical": { "file": "iops.csv", "column": "writes", "unit": "/s", "max": "200MB/s" } } } }
            """);

        var changed = Change.SetAll(ConfigReader.Load(folder["x.json"]), [new SettingChange(VolumeParameters.EntryBytes, 512)]);

        Assert.Equal(300, changed.Specs.Support(VolumeParameters.WriteRate).Max);
    }

    [Fact]
    [Heavy]
    public void A_results_folder_cannot_answer_for_another_entry_size()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], """
            { "name": "x", "count": 50, "parameters": { "write_rate": "1MB/s" }, "weather": { "outage": "1min" } }
            """);
        Assert.Equal(ExitCode.Done, TestCli.Run("run", folder["x.json"], "--no-report", "--out", folder["out"]).ExitCode);

        var (exitCode, _, errors) = TestCli.Run("report", folder["out"], "--compare", "entry_bytes", "--goal", "no_rebuild>=50%");

        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, "MB/s", "Use run");
    }

    /// <summary>From 300 kB on, 30 MB/s are no more than the lower bound of 100 entries a second.</summary>
    [Fact]
    public void A_search_leaves_out_the_entry_sizes_that_set_refuses()
    {
        var sweep = ConfigOf(_mixedUnits);

        Assert.InRange(new SettingSearch(sweep, sweep.Protocols[0], VolumeParameters.EntryBytes).Values[^1].Number, 280e3, 299e3);
    }

    private static SweepConfig ConfigOf(string json, params SettingChange[] values) =>
        ConfigReader.ParseChanged(json, "c.json", [.. values.Select(value => ConfigArguments.SettingOf(value.ToString()))]);

    /// <summary>An override renames the sweep, so all get one name.</summary>
    private static string LockOf(SweepConfig sweep) =>
        Encoding.UTF8.GetString(ConfigLock.Write(sweep.Named("same", "", sweep.Count, sweep.Protocols)));

    private static double NoRebuildOf(SweepConfig sweep) => new Lab(default)
        .SimulateAll([new(sweep.Protocols[0], new(sweep, (int)sweep.Count), [Measure.NoRebuild])])[0].Shown(Measure.NoRebuild).Value;
}
