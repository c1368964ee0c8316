using WalSweep.Analysis.Checking;
using WalSweep.Tests.Sweep.Config;
using WalSweep.Tests.Sweep.Running;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>No verdict comes from a name. A twin is the same code as a built-in version, registered as another program would.</summary>
public sealed class TwinTests
{
    private const string _sweep = """
        "name": "twins", "count": 300,
        "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "wal_capacity_bytes": "4GiB", "volume_bytes": "30GiB",
          "catchup_rate": { "of": "write_rate", "times": { "log_uniform": [1.5, 5] } } },
        "weather": { "outage": { "log_uniform": ["100ms", "1h"] }, "burst_probability": 0.5, "burst_duration": "2min",
          "restart_probability": 0.5, "correlated_probability": 0.2 }
        """;

    /// <summary>The other versions are mixes of rules, and their twins are variants.</summary>
    private static readonly Dictionary<string, ProtocolVersion> _twins = new()
    {
        ["v1"] = ProtocolVersion.Create<ProtocolV1>("twin", "Twin"),
        ["v1_5"] = ProtocolVersion.Create<ProtocolV15>("twin", "Twin"),
        ["v2"] = ProtocolVersion.Create<ProtocolV2>("twin", "Twin"),
        ["v2_1"] = ProtocolVersion.Create<ProtocolV21>("twin", "Twin"),
        ["v2_2"] = ProtocolVersion.Create<ProtocolV22>("twin", "Twin"),
        ["v2_3"] = ProtocolVersion.Create<ProtocolV23>("twin", "Twin"),
        ["v2_recommended"] = ProtocolVersion.Create<ProtocolV2Recommended>("twin", "Twin"),
    };

    /// <summary>The small sample has the proposal's two versions, and a mix of rules.</summary>
    public static TheoryData<string> Versions =>
        [.. TestSample.Cases(Variant.Named.Select(version => version.Name), name => name is "v1_5" or "v2" or "v1_5_patched")];

    [Theory]
    [Nightly]
    [Sampled]
    [MemberData(nameof(Versions))]
    public void A_twin_gets_the_same_rows_table_promises_and_deciding_settings(string name)
    {
        var original = new DecidedSweep(ConfigOf($"\"{name}\""));
        var twin = new DecidedSweep(_twins.TryGetValue(name, out var registered)
            ? original.Config.With([registered])
            : ConfigOf($$"""{ "name": "twin", "of": "{{name}}", "parameters": {} }"""));

        Assert.Equal(original.Outcomes, twin.Outcomes);
        Assert.Equal(FirstTable(original), FirstTable(twin));
        Assert.Equal(PromisesOf(original), PromisesOf(twin));

        // Only V1.5 and V2 themselves get the rows for comparison.
        static IEnumerable<Dictionary<string, string>> OwnRows(DecidedSweep sweep) =>
            sweep.Rows.Where(row => row["protocol"] == sweep.Config.Protocols[0].Name);
        Assert.Equal(OwnRows(original).Select(WithoutName), OwnRows(twin).Select(WithoutName));
    }

    [Theory]
    [InlineData("in_place", "v2_1 v2_2")]
    [InlineData("beside", "")]
    public void Only_V2_1_and_V2_2_lose_the_volume_and_only_if_they_rebuild_in_place(string target, string losers)
    {
        var specs = Configs.With($$""" "parameters": { "rebuild_target": "{{target}}" } """).Specs;
        var found = Variant.Named.Where(version => LossTimeline.LossesOf(version, specs).Exists(loss => loss.LosesVolume));
        Assert.Equal(losers, string.Join(' ', found));
    }

    [Fact]
    [Heavy]
    public void A_twin_of_V2_1_is_not_called_safe_even_by_a_report_that_cannot_simulate_it()
    {
        using var folder = new TemporaryFolder();
        const string Warning = "Twin can overwrite the last replica and lose the volume.";
        var sweep = ReportedSweep.Run(ConfigOf("\"v2\"").With([ProtocolVersion.V2, _twins["v2_1"]]), folder["out"]);
        Assert.Contains(Warning, sweep.Findings);
        Assert.DoesNotContain(sweep.Findings, finding => finding.Contains("build Twin", StringComparison.Ordinal));

        TestCli.Expect(ExitCode.Done, "report", folder["out"], "--no-slides");

        MessageAssert.InOrder(File.ReadAllText(sweep.ReportPath), Warning, "not always");
    }

    [Fact]
    public void A_twin_of_V2_keeps_the_caveat_on_its_control_plane()
    {
        var findings = new SimulatedFindings(ConfigOf("\"v2\"").With([ProtocolVersion.V15, _twins["v2"]]), 1).Findings;
        Assert.Equal("Twin assumes a faster control plane than V1.5.", ControlPlaneShare.Assumption(findings));
    }

    [Fact]
    [Heavy]
    public void A_variant_of_V2_recommended_must_beat_that_to_be_built()
    {
        var config = ConfigOf("\"v2\"").With([ProtocolVersion.V2, ProtocolVersion.V2Recommended, _twins["v2_recommended"]]);
        var verdict = VersionVerdict.For(new SimulatedFindings(config, 300).Findings.WithSafety())!.Verdict;
        Assert.Equal("v2_recommended", verdict.Choice.Name);
        Assert.Contains(verdict.Equal, alternative => alternative.Name == "twin");
    }

    [Fact]
    public void The_lock_keeps_each_variants_own_losses()
    {
        const string Versions = """ "twin", { "name": "careful", "of": "twin", "parameters": { "rebuild_target": "beside" } } """;
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder["x.json"], $$"""{ "name": "x", "count": 100, "protocols": [{{Versions}}] }""");
        File.WriteAllBytes(folder[ConfigLock.FileName], ConfigLock.Write(ConfigReader.Load(folder["x.json"], _twins["v2_1"])));

        var stored = ConfigReader.LoadRecord(folder[ConfigLock.FileName]);

        Assert.All(stored.Protocols, version => Assert.NotNull(version.Record));
        Assert.Equal(
            ["careful: ", "twin: copy_over_last_replica=volume"],
            stored.Protocols.Select(version => $"{version}: {KnownLoss.Spell(LossTimeline.LossesOf(version, stored.Specs))}"));
    }

    [Theory]
    [Heavy]
    [InlineData("\"v2_1\"", "replay copy_over_last_replica --protocol v2_1")]
    [InlineData("""{ "name": "mix", "of": "v2", "rules": { "convergence": "v2_1" } }""", "compare copy_over_last_replica --config")]
    public void The_page_gives_the_command_that_replays_a_known_loss(string version, string start)
    {
        using var folder = new TemporaryFolder();
        var sweep = new DecidedSweep(ConfigOf(version));
        File.WriteAllBytes(folder["config.lock.json"], ConfigLock.Write(sweep.Config));
        var command = PromiseSection.Of(sweep.Findings.WithSafety()).Commands[0].Line;
        Assert.StartsWith($"walsweep {start}", command, StringComparison.Ordinal);

        var words = command.Split(' ').Skip(1).Select(word => word == sweep.Findings.Commands.Lock ? folder["config.lock.json"] : word);
        MessageAssert.Names(TestCli.Expect(ExitCode.Done, [.. words]).Output, "997");
    }

    private static SweepConfig ConfigOf(string version) => Configs.Parse($$"""{ "protocols": [{{version}}], {{_sweep}} }""");

    private static List<string> FirstTable(DecidedSweep sweep)
    {
        var table = AnswerTable.Build(sweep.Findings.WithSafety());
        return [.. table.Columns.Zip(table.Rows[0].Cells, (column, cell) => $"{column.Heading}: {cell.Text} {cell.Value}").Skip(1)];
    }

    private static List<Kept> PromisesOf(DecidedSweep sweep) =>
        [.. Promises.InOrder.Select(promise => sweep.Findings.WithSafety().Keeps(sweep.Config.Protocols[0], promise))];

    private static string WithoutName(Dictionary<string, string> row) => string.Join(' ', row.Where(cell => cell.Key != "protocol"));
}
