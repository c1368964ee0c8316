using System.Text.Json.Serialization.Metadata;
using WalSweep.Tests.Cli;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Experiments;

/// <summary>A new result is not read back, so only these tests show that the file keeps all of it.</summary>
public sealed class SavedResultsTests : IDisposable
{
    /// <summary>Half of the replays are slower than the writes, and the best retention is none of the three.</summary>
    private const string _stranding = """
        {
          "name": "x", "count": 200, "weather": { "outage": { "choice": ["1min", "30min"] } },
          "parameters": {
            "write_rate": "1k/s", "catchup_rate": { "choice": ["500/s", "100k/s"] }, "volume_bytes": "300GiB",
            "reservation_ttl": "5min",
            "retention_bytes": { "choice": ["100MiB", "1GiB", "2GiB"] }
          }
        }
        """;

    private readonly TemporaryFolder _folder = new();

    private ResultsLayout Layout => new(_folder["out"]);

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Nightly]
    public void A_second_report_simulates_only_what_has_changed_and_a_damaged_cache_changes_nothing()
    {
        var findings = ReportTwice("fleet", "--count", "600");
        AssertSaved(
            nameof(LimitEffectStudy), nameof(RowChoice), nameof(NeedlessRebuilds), "TestTrials", "Tracing", "Endings", nameof(Experiment),
            "ChoiceTracing", nameof(CurveStudy));
        Assert.NotNull(findings.CurveOf(V2Limit.Retention));
        Assert.NotNull(findings.Safety.Loss!.Counts);

        var page = File.ReadAllText(_folder["out/report/index.html"]);
        Assert.Equal(2, PageAgain(new ConfigChange("--at", "map.at.write_rate", "2k/s")).Simulated);

        // The typical scenarios came from the sweep itself, and are now simulated.
        var cache = File.ReadAllBytes(Layout.SavedTrialsPath);
        cache[cache.Length / 2] ^= 1;
        File.WriteAllBytes(Layout.SavedTrialsPath, cache);
        var (again, simulated) = PageAgain();
        Assert.Equal(page, again);
        Assert.True(simulated >= 6, $"{simulated} simulations");
    }

    [Fact]
    [Heavy]
    public void A_report_of_lost_writes_is_the_same_from_the_file()
    {
        var safety = ReportTwice("disks", "--count", "600").Safety;
        AssertSaved("RetriesBeside", "BreachWithAllDisks");
        Assert.NotEmpty(safety.Check!.Counterexamples);
    }

    [Fact]
    [Heavy]
    public void A_report_with_advice_is_the_same_from_the_file()
    {
        var study = ReportTwice(ConfigFiles.Write(_folder, _stranding)).Deciding!;
        AssertSaved("Retrial", nameof(RowChoice), nameof(Experiment), "BoundaryStudy");
        Assert.NotNull(study.Advice);
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    [InlineData(double.NegativeInfinity)]
    [InlineData(-0.0)]
    [InlineData(double.Epsilon)]
    [InlineData(0.1 + 0.2)]
    public void A_special_number_survives(double number)
    {
        GetAndSave(number);

        var loaded = GetAndSave(1.0);
        Assert.Equal((number, double.IsNegative(number)), (loaded, double.IsNegative(loaded)));
    }

    [Theory]
    [InlineData("regions")]
    [InlineData("boundaries")]
    [InlineData("extremes")]
    [InlineData("my-cluster")]
    public void Every_change_that_a_report_tries_survives(string name)
    {
        var config = ConfigReader.Load(Golden.PathOf($"configs/{name}.json"));
        var tried = new ChangeList(config, ProtocolVersion.V15).All;
        List<Change> changes = [.. tried, ChangeSet.LargestRetention, .. ValueLadder.Of(RecoveryParameters.RebuildRate, config.Specs)];
        changes.Add(new SettingChange(VolumeParameters.Latency, (0.1 + 0.2) / 7));
        GetAndSave<List<List<Change>>>([changes]);

        var loaded = Assert.Single(GetAndSave<List<List<Change>>>([]));
        static object[] PartsOf(Change change) =>
            [change.Key, change.Text, change.Canonical, change is SettingChange { Spec: ConstantSpec } ? change.Number : ""];
        Assert.Equal(changes.Select(PartsOf), loaded.Select(PartsOf));
    }

    /// <summary>A config rounds a size to whole bytes.</summary>
    [Fact]
    public void A_change_that_cannot_be_read_back_exactly_is_searched_again()
    {
        GetAndSave<List<List<Change>>>([[new SettingChange(VolumeParameters.RetentionBytes, 1e9 / 3)]]);

        Assert.Empty(GetAndSave<List<List<Change>>>([]));
    }

    [Fact]
    public void A_file_that_is_too_short_or_of_another_build_has_nothing()
    {
        Assert.Equal(1, GetAndSave(1));
        Assert.Equal(1, GetAndSave(2));

        var content = File.ReadAllBytes(Layout.SavedTrialsPath)[..^sizeof(uint)];
        content[0] ^= 1;
        var checksum = System.IO.Hashing.Crc32.HashToUInt32(content);
        File.WriteAllBytes(Layout.SavedTrialsPath, [.. content, .. BitConverter.GetBytes(checksum)]);
        Assert.Equal(3, GetAndSave(3));

        File.WriteAllBytes(Layout.SavedTrialsPath, [0]);
        Assert.Equal(4, GetAndSave(4));
    }

    private T GetAndSave<T>(T simulated)
    {
        var lab = Lab.OfReport(Layout, default);
        var result = lab.Get(new Constant<T>(simulated));
        lab.Saved!.Save(Layout);
        return result;
    }

    /// <summary>Runs a sweep, and checks that a second report simulates nothing and has the same files. Returns its findings.</summary>
    private SweepFindings ReportTwice(params string[] arguments)
    {
        TestCli.Expect(ExitCode.Done, ["run", .. arguments, "--out", Layout.Root, "--no-slides"]);
        var lab = Lab.OfReport(Layout, default);
        var report = ReportOfFolder(lab);
        var files = ReportFiles.Write(_folder["again"], report.Page());

        Assert.Equal(0, lab.Progress.Simulated);
        Assert.Equal(Directory.GetFiles(Layout.ReportFolder).Length, Directory.GetFiles(_folder["again"]).Length);
        Assert.All(files.Paths, path =>
            Assert.Equal(File.ReadAllBytes(Path.Combine(Layout.ReportFolder, Path.GetFileName(path))), File.ReadAllBytes(path)));
        return report.Findings;
    }

    private SweepReport ReportOfFolder(Lab lab, params ConfigChange[] map)
    {
        var (sweep, counted) = StoredSweep.Count(Layout, new(TextWriter.Null, TextWriter.Null, false, false, 80, true), default, map);
        return new(sweep.Config, counted.Scenarios, counted.Counts, lab);
    }

    private (string Page, int Simulated) PageAgain(params ConfigChange[] map)
    {
        var lab = Lab.OfReport(Layout, default);
        var report = ReportOfFolder(lab, map);
        return (PageWriter.Write(report.Page()), lab.Progress.Simulated);
    }

    private void AssertSaved(params string[] studies)
    {
        var file = File.ReadAllText(Layout.SavedTrialsPath);
        Assert.All(studies, study => Assert.Contains($"{study};", file, StringComparison.Ordinal));
    }

    /// <summary>Its value is no property, so all such studies have one key.</summary>
    private sealed class Constant<T>(T value) : ISavedStudy<T>
    {
        public string Name => "a constant";

        public JsonTypeInfo? Format => PlainFormats.Default.GetTypeInfo(typeof(T)) ?? DecidingFormats.Default.GetTypeInfo(typeof(T));

        public T Run(Lab lab) => value;
    }
}
