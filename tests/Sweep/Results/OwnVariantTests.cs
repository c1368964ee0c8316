using System.Text.Json.Nodes;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Sweep.Results;

/// <summary>Variants of a protocol that a program has registered, and what a lock records about that protocol.</summary>
public sealed class OwnVariantTests
{
    private const string _roomy = """
        { "name": "roomy", "of": "twin",
          "parameters": { "max_rounds": 77, "retention_time": "none", "retention_bytes": { "of": "wal_capacity_bytes", "times": 0.875 } } }
        """;

    private static readonly ProtocolVersion _twin = ProtocolVersion.Create<OwnProtocolTests.Copy>("twin", "Twin");

    /// <summary>Differs from V2 only under the settings of the variant.</summary>
    private readonly struct Touchy : IVariantOfV2
    {
        public static ConvergenceVerdict CatchupConvergencePolicy(in ReplayView view) =>
            view.Limits.MaxRounds == 77 ? new(ReplayStep.FinalBarrier) : ProtocolV2.CatchupConvergencePolicy(in view);
    }

    /// <summary>Runs as V2 recommended, but has no rules, like another program's protocol.</summary>
    private sealed class Flagged(bool reserves, bool replays, bool copies) : ProtocolVersion("twin", "Twin", V2)
    {
        public override RetentionRule Retention => V2Recommended.Retention;

        public override bool CatchesUpInRounds => V2Recommended.CatchesUpInRounds;

        internal override bool ReservesToBreakEven => reserves;

        internal override bool ReplaysToBreakEven => replays;

        internal override bool CopiesLive => copies;

        internal override void Run(in Scenario scenario, Scope scope, ref TrialState state) =>
            V2Recommended.Run(in scenario, scope, ref state);

        internal override void Run<TObserver>(in Scenario scenario, ref TrialState state, scoped ref TObserver observer) =>
            V2Recommended.Run(in scenario, ref state, ref observer);

        internal override void Start(in ScenarioParameters parameters, ref TrialState state) =>
            V2Recommended.Start(in parameters, ref state);

        internal override void Continue(ReadOnlySpan<Fault> faults, ref TrialState state) => V2Recommended.Continue(faults, ref state);
    }

    private static SweepConfig Load(TemporaryFolder folder, string protocols, ProtocolVersion? twin = null, int count = 200, int losses = 0)
    {
        File.WriteAllText(folder["own.json"], $$"""
            { "name": "own", "count": {{count}}, "protocols": [{{protocols}}],
              "parameters": { "write_rate": { "log_uniform": ["100/s", "50k/s"] }, "catchup_rate": { "of": "write_rate", "times": 2 } },
              "weather": { "outage": { "log_uniform": ["1s", "30min"] }, "primary_losses": {{losses}} } }
            """);
        return ConfigReader.Load(folder["own.json"], twin ?? _twin);
    }

    private static SweepConfig ReadBack(TemporaryFolder folder, SweepConfig config)
    {
        File.WriteAllBytes(folder[ConfigLock.FileName], ConfigLock.Write(config));
        return ConfigReader.LoadRecord(folder[ConfigLock.FileName]);
    }

    [Theory]
    [InlineData("""{ "name": "x", "of": "twin", "rules": { "promotion": "v1" } }""", "can set only \"parameters\"")]
    [InlineData("""{ "name": "twin", "of": "twin", "parameters": {} }""", "give the variant another name")]
    [InlineData("""{ "name": "x", "label": "Twin", "of": "twin", "parameters": {} }""", "give the variant another label")]
    [InlineData("""{ "name": "x", "of": "twine", "parameters": {} }""", "or one of this program (twin), found \"twine\"")]
    public void An_invalid_variant_is_refused(string variant, string expected)
    {
        using var folder = new TemporaryFolder();
        var refusal = Assert.Throws<ConfigException>(() => Load(folder, variant));
        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lock_reads_back_with_and_without_the_program()
    {
        using var folder = new TemporaryFolder();
        var config = Load(folder, $"\"twin\", {_roomy}");
        var stored = ReadBack(folder, config);
        Assert.Equal(ConfigLock.Write(config), ConfigLock.Write(stored));
        Assert.Equal(ConfigLock.Digest(config), ConfigLock.Digest(stored));
        Assert.Empty(ConfigDifference.Between(stored, config).Changes);
        Assert.Same(stored.Protocols[1], stored.Protocols[0].Origin);
        Assert.DoesNotContain(stored.Protocols, stored.CanRepeat);
        Assert.Equal(config.Protocols, ConfigReader.Load(folder[ConfigLock.FileName], _twin).Protocols);
    }

    [Fact]
    public void A_change_of_the_protocol_is_told_apart_from_a_change_of_a_setting()
    {
        using var folder = new TemporaryFolder();
        var stored = ReadBack(folder, Load(folder, _roomy));
        var changed = Load(folder, _roomy, ProtocolVersion.Create<Touchy>("twin", "Twin"));
        Assert.Equal(stored.Protocols[0].Origin.Record, changed.RecordOf(changed.Protocols[0].Origin));
        Assert.NotEqual(ConfigLock.Digest(stored), ConfigLock.Digest(changed));
        var difference = ConfigDifference.Between(stored, changed);
        Assert.StartsWith("the protocol twin was changed", Assert.Single(difference.Changes), StringComparison.Ordinal);
        Assert.True(difference.IsOfProtocolsOnly(changed));

        var tuned = Load(folder, _roomy.Replace("77", "1", StringComparison.Ordinal));
        Assert.Equal(["max_rounds of roomy was 77 and is now 1"], ConfigDifference.Between(stored, tuned).Changes);
        string KeyOf(SweepConfig config) => StudyKey.Of(new Experiment(config.Protocols[0], new(stored, 1), []));
        Assert.NotEqual(KeyOf(stored), KeyOf(tuned));
    }

    [Theory]
    [InlineData(false, false, false, "label name outcomes retention rounds")]
    [InlineData(true, false, false, "label name outcomes reserves_to_break_even retention rounds")]
    [InlineData(false, true, false, "label name outcomes replays_to_break_even retention rounds")]
    [InlineData(false, false, true, "copies_live label name outcomes retention rounds")]
    public void A_lock_has_the_flags_that_are_true(bool reserves, bool replays, bool copies, string keys)
    {
        using var folder = new TemporaryFolder();
        var config = Load(folder, $"\"twin\", {_roomy}", new Flagged(reserves, replays, copies));
        var record = JsonNode.Parse(ConfigLock.Write(config))!["protocols"]![1]!.AsObject();
        Assert.Equal(keys, string.Join(' ', record.Select(member => member.Key)));
        Assert.All(
            ReadBack(folder, config).Protocols,
            one => Assert.Equal((reserves, replays, copies), (one.ReservesToBreakEven, one.ReplaysToBreakEven, one.CopiesLive)));
    }

    [Fact]
    [Nightly]
    public void Its_rows_equal_those_of_the_same_variant_of_the_built_in_version()
    {
        using var folder = new TemporaryFolder();
        var ofV2 = _roomy.Replace("roomy", "spacious", StringComparison.Ordinal).Replace("twin", "v2", StringComparison.Ordinal);
        var config = Load(folder, $"{_roomy}, {ofV2}, \"twin\"");
        var (roomy, spacious, twin) = (config.Protocols[0], config.Protocols[1], config.Protocols[2]);
        ReportedSweep.Run(config, folder["out"]);
        var layout = new ResultsLayout(folder["out"]);
        TrialRow Stored(int number, ProtocolVersion version) => SweepReplay.StoredRow(layout, config, number, version)!;
        var differences = 0;
        for (var number = 0; number < config.Count; number++)
        {
            var row = Stored(number, roomy);
            Assert.Equal(["protocol"], row.DifferencesFrom(Stored(number, spacious)).Select(column => column.Name));
            differences += row.DifferencesFrom(Stored(number, twin))
                .Count(column => column.Name is "transferred_bytes" or "wal_peak_bytes");
        }

        var replay = SweepReplay.Draw(config, 7, folder["out"]);
        Assert.Empty(replay.Row(roomy).DifferencesFrom(Stored(7, roomy)));
        Assert.Equal(replay.Record(spacious).Events.Count, replay.Record(roomy).Events.Count);
        Assert.NotEqual(0, differences);
    }

    [Theory]
    [Nightly]
    [Sampled]
    [InlineData("", 0, false)]
    [NightlyData("\"twin\", ", 1, false)]
    [NightlyData("\"v1_5\", \"v2\", ", 0, false)]
    [NightlyData("\"v2\", \"twin\", ", 0, true)]
    public void It_reaches_a_report_and_the_command_line_opens_its_folder(string others, int losses, bool isFlagged)
    {
        using var folder = new TemporaryFolder();
        var root = folder["out"];
        var twin = isFlagged ? new Flagged(reserves: true, replays: true, copies: true) : _twin;
        var sweep = ReportedSweep.Run(Load(folder, others + _roomy, twin, losses: losses), root);
        Assert.Contains("roomy is Twin with", File.ReadAllText(sweep.ReportPath), StringComparison.Ordinal);

        Expect(ExitCode.Done, "report", "--no-slides", root);
        Assert.Contains("roomy is Twin with", File.ReadAllText(sweep.ReportPath), StringComparison.Ordinal);
        Expect(ExitCode.Done, "analyze", root);
        Expect(ExitCode.Done, "status", root);
        Expect(ExitCode.Done, "diff", root, root);
        Assert.EndsWith("another program defines twin\nAll are equal.\n", Run("verify", root).Output, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Usage, Run("replay", root, "--scenario", "7", "--protocol", "roomy").ExitCode);
        MessageAssert.Names(Run("run", new ResultsLayout(root).ConfigLockPath, "--out", folder["again"]).Errors, "defines \"twin\"");
    }

    [Fact]
    [Nightly]
    public void Its_sweep_goes_on_until_the_protocol_changes()
    {
        using var folder = new TemporaryFolder();
        ReportedSweep.Run(Load(folder, _roomy, count: 100), folder["out"]);
        Assert.Null(ReportedSweep.Run(Load(folder, _roomy), folder["out"]).EarlierResults);

        var changed = Load(folder, _roomy, ProtocolVersion.Create<Touchy>("twin", "Twin"));
        var aside = Assert.IsType<string>(ReportedSweep.Run(changed, folder["out"]).EarlierResults);
        Assert.Contains("\nroomy\n", Run("diff", folder["out"], aside).Output, StringComparison.Ordinal);
    }
}
