using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Protocols defined outside the engine, as another program would define them.</summary>
public sealed class OwnProtocolTests
{
    private const string _name = "patient";
    private const string _label = "Patient";

    private static readonly ProtocolVersion _patient = ProtocolVersion.Create<Patient>(_name, _label);

    /// <summary>Goes on with a catch-up for as long as WAL is reserved for it.</summary>
    private readonly struct Patient : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
            new(view.RemainderEntries <= view.BarrierEntries ? ReplayStep.FinalBarrier : ReplayStep.Round);
    }

    /// <summary>Stands in for a changed version of the protocol: it has no promotion hold.</summary>
    private readonly struct Hasty : IVariantOfV2
    {
        public static bool HoldsBeforePromotion => false;
    }

    /// <summary>V2 with no hook changed.</summary>
    internal readonly struct Copy : IVariantOfV2;

    /// <summary>Refuses every second gap, so it is not deterministic.</summary>
    private readonly struct Counting : IVariantOfV2
    {
        private static int _asked;

        public static GapVerdict RecoverabilityPolicy(in GapView view) =>
            new(Interlocked.Increment(ref _asked) % 2 == 0, Cause.ReservationRefused);
    }

    /// <summary>Refuses with a cause that is not a valid reason.</summary>
    private readonly struct WrongReason : IVariantOfV2
    {
        public static GapVerdict RecoverabilityPolicy(in GapView view) => new(false, Cause.RebuildOrdered);
    }

    /// <summary>Aborts without a reason.</summary>
    private readonly struct Silent : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) => new(ReplayStep.Abort);
    }

    private readonly struct Undefined : IVariantOfV2
    {
        public static RetentionRule Retention => (RetentionRule)9;
    }

    public static TheoryData<string, string> Faulty => new()
    {
        { "counting", "…same scenario…" },
        { "unreasoned", "RecoverabilityPolicy…RebuildOrdered…" },
        { "silent", "CatchupConvergencePolicy…Recovered…" },
    };

    private static string Write(TemporaryFolder folder, string protocols, int count = 300)
    {
        string path = folder["own.json"];
        File.WriteAllText(path, $$"""
            { "name": "own", "count": {{count}}, "protocols": [{{protocols}}],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": { "of": "write_rate", "times": 2 } },
              "weather": { "outage": { "log_uniform": ["1s", "10min"] }, "burst_probability": 0.5 } }
            """);
        return path;
    }

    [Fact]
    [Heavy]
    public void Only_the_program_that_defines_a_protocol_can_test_its_safety()
    {
        using var folder = new TemporaryFolder();
        var sweep = ReportedSweep.Run(ConfigReader.Load(Write(folder, $"\"{_name}\", \"v2\""), _patient), folder["out"]);
        string table = folder["out/report/safety-test.csv"];
        Assert.Contains($",{_name},300,", File.ReadAllText(table), StringComparison.Ordinal);

        TestCli.Expect(ExitCode.Done, "report", "--no-slides", folder["out"]);
        Assert.DoesNotContain(_name, File.ReadAllText(table), StringComparison.Ordinal);
        Assert.Contains("is not tested, because only the program", File.ReadAllText(sweep.ReportPath), StringComparison.Ordinal);
    }

    [Fact]
    public void A_variant_that_changes_no_hook_has_the_outcomes_of_V2()
    {
        var copy = ProtocolVersion.Create<Copy>("copy", "Copy");
        Assert.Equal((ProtocolVersion.V2.Retention, ProtocolVersion.V2.CatchesUpInRounds), (copy.Retention, copy.CatchesUpInRounds));
        Assert.DoesNotContain(copy, ProtocolVersion.All);
        using var folder = new TemporaryFolder();
        var source = ConfigReader.Load(Write(folder, "\"v2\"")).CreateSource();
        var (timeline, varied) = (new Fault[ScenarioSource.TimelineCapacity], new double[source.VariedCount]);
        for (int number = 0; number < 500; number++)
        {
            int faults = source.Draw(number, out var parameters, timeline, varied, out _);
            var scenario = new Scenario(in parameters, timeline.AsSpan(0, faults));
            Assert.Equal(Simulation.Run(ProtocolVersion.V2, in scenario), Simulation.Run(copy, in scenario));
        }
    }

    [Theory]
    [InlineData("v2", "Mine")]
    [InlineData("mine", "V2")]
    [InlineData("Mine", "Mine")]
    [InlineData("", "Mine")]
    [InlineData("my protocol", "Mine")]
    [InlineData("2nd", "Mine")]
    [InlineData("mine", "")]
    [InlineData("mine", " Mine")]
    [InlineData("mine", "Mine\nand yours")]
    [InlineData("mine", "v2")]
    [InlineData("mine", "a\u202eb")]
    public void An_invalid_or_ambiguous_name_or_label_is_rejected(string name, string label)
    {
        var refusal = Assert.Throws<ArgumentException>(() => ProtocolVersion.Create<Patient>(name, label));
        Assert.Contains($"\"", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(_name, "Another label")]
    [InlineData("another_name", "PATIENT")]
    public void Two_protocols_with_the_same_name_or_label_are_rejected(string name, string label)
    {
        using var folder = new TemporaryFolder();
        string config = Write(folder, $"\"{_name}\"");
        Assert.Equal([_patient], ConfigReader.Load(config, _patient, _patient).Protocols);
        Assert.Throws<ArgumentException>(() => ConfigReader.Load(config, _patient, ProtocolVersion.Create<Hasty>(name, label)));
    }

    [Theory]
    [MemberData(nameof(Faulty))]
    public void A_faulty_protocol_stops_the_sweep_with_an_error_that_names_it(string name, string expected)
    {
        var version = name switch
        {
            "counting" => ProtocolVersion.Create<Counting>(name, name),
            "unreasoned" => ProtocolVersion.Create<WrongReason>(name, name),
            _ => ProtocolVersion.Create<Silent>(name, name),
        };
        using var folder = new TemporaryFolder();
        var config = ConfigReader.Load(Write(folder, $"\"{name}\""), version);
        var failure = Assert.Throws<TrialFailedException>(() => ReportedSweep.Run(config, folder["out"]));
        MessageAssert.Fits($"…under {name} (seed 1): {expected}", failure.Message);
    }

    [Fact]
    public void An_undefined_retention_rule_is_rejected() =>
        Assert.Throws<ArgumentException>(() => ProtocolVersion.Create<Undefined>("undefined", "Undefined"));

    [Fact]
    [Heavy]
    public void The_command_line_reads_results_of_a_custom_protocol_but_cannot_simulate_it()
    {
        using var folder = new TemporaryFolder();
        string root = folder["out"];

        // Figures for phones have names that end in "narrow" too.
        string config = Write(folder, $"\"{_name}\", \"v2\", \"v2_1\", \"narrow\"");
        StoredFolder.Replace(config, "\"burst_probability\"", "\"primary_losses\": 1, \"burst_probability\"");
        var sweep = ReportedSweep.Run(ConfigReader.Load(config, _patient, ProtocolVersion.Create<Hasty>("narrow", "Narrow")), root);
        Assert.Contains(sweep.Findings, finding => finding.Contains(_label, StringComparison.Ordinal));
        string page = sweep.ReportPath;
        var reportFolder = Path.GetDirectoryName(page)!;
        string[] ofTheTable = ["deciding.csv", "outcomes.svg", "losses.csv", "losses.svg", "v2-chart-points.csv"];
        Dictionary<string, string> FromCounts() => TemporaryFolder.HashesOf(reportFolder)
            .Where(file => Path.GetExtension(file.Key) is ".csv" or ".svg" && !ofTheTable.Contains(file.Key))
            .Where(file => file.Key is not ("cluster-map.svg" or "lost-writes.svg" or "regions.svg" or "scorecard.csv"))
            .Where(file => Path.GetFileNameWithoutExtension(file.Key) != QuestionSection.Id)
            .ToDictionary();
        string Verdict() => JsonNode.Parse(File.ReadAllText($"{reportFolder}/verdict.json"))!["verdict"]!.ToJsonString();
        var (written, verdict) = (FromCounts(), Verdict());

        // The folder alone is enough to rebuild all that needs no simulation, byte for byte.
        Directory.Delete(reportFolder, recursive: true);
        Assert.Equal(ExitCode.Done, Run("report", "--no-slides", root).ExitCode);
        Assert.Equal(written, FromCounts());
        Assert.Contains($"{_label} has no map, because only the program", File.ReadAllText(page), StringComparison.Ordinal);

        Assert.Contains(_label, Run("analyze", root).Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, Run("status", root).ExitCode);
        Assert.Equal(ExitCode.Done, Run("diff", root, root).ExitCode);
        Assert.Equal(ExitCode.Done, Run("replay", root, "--scenario", "7").ExitCode);
        Assert.EndsWith("another program defines narrow\nAll are equal.\n", Run("verify", root).Output, StringComparison.Ordinal);

        var (exitCode, _, errors) = Run("replay", root, "--scenario", "7", "--protocol", _name);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Fits("--protocol: …defines patient…\n", errors);
        (exitCode, _, errors) = Run("run", new ResultsLayout(root).ConfigLockPath, "--out", folder["again"]);
        Assert.Equal(ExitCode.Usage, exitCode);
        MessageAssert.Names(errors, "defines \"patient\"");
        (exitCode, _, errors) = Run("run", config);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains("unknown version \"patient\"", errors, StringComparison.Ordinal);

        MessageAssert.Fits(verdict, Verdict());
    }

    [Fact]
    [Nightly]
    public void Rows_of_a_changed_protocol_are_never_mixed_with_its_earlier_rows()
    {
        using var folder = new TemporaryFolder();
        string config = Write(folder, $"\"{_name}\", \"v2\"");
        Assert.Null(ReportedSweep.Run(ConfigReader.Load(config, _patient), folder["out"]).EarlierResults);
        var before = StoredFolder.Everything(folder["out"]);

        // A new label changes no row.
        Assert.Null(ReportedSweep.Run(
            ConfigReader.Load(config, ProtocolVersion.Create<Patient>(_name, "Another label")), folder["out"]).EarlierResults);

        var changed = ConfigReader.Load(config, ProtocolVersion.Create<Hasty>(_name, _label));
        var refusal = Assert.Throws<OtherSweepException>(() => SweepFolder.Open(folder["out"], changed));
        MessageAssert.Names(refusal.Message, "patient", "changed");
        string aside = Assert.IsType<string>(ReportedSweep.Run(changed, folder["out"]).EarlierResults);
        Assert.Equal(before.Where(file => file.Key.StartsWith("rows", StringComparison.Ordinal)),
            StoredFolder.Everything(aside).Where(file => file.Key.StartsWith("rows", StringComparison.Ordinal)));

        // The effect of the change can be compared.
        Assert.Contains($"\n{_label}\n", Run("diff", folder["out"], aside).Output, StringComparison.Ordinal);

        // Even without its config, the folder is not mistaken for one of the changed protocol.
        var layout = new ResultsLayout(aside);
        File.Delete(layout.ConfigLockPath);
        File.Delete(layout.ManifestPath);
        Assert.Throws<OtherSweepException>(() => ReportedSweep.Run(changed, aside));
        Assert.False(File.Exists(layout.ConfigLockPath));
    }

    [Theory]
    [InlineData("\"label\": \"Patient\"", "\"label\": \"\"")]
    [InlineData("\"name\": \"patient\"", "\"name\": \"v1\"")]
    [InlineData("\"retention\": \"window_and_reservations\"", "\"retention\": \"some\"")]
    [InlineData("\"rounds\": true", "\"rounds\": 1")]
    [InlineData("\"rounds\": true", "\"round\": true")]
    public void A_damaged_protocol_record_in_the_locked_config_is_named(string was, string instead)
    {
        using var folder = new TemporaryFolder();
        using (var sweep = SweepFolder.Open(folder["out"], ConfigReader.Load(Write(folder, $"\"{_name}\"", 1), _patient)))
        {
            StoredFolder.Replace(sweep.Layout.ConfigLockPath, was, instead);
        }

        var (exitCode, _, errors) = Run("status", folder["out"]);
        Assert.Equal(ExitCode.Usage, exitCode);
        Assert.Contains("protocols[0]", errors, StringComparison.Ordinal);
    }
}
