using System.Text.RegularExpressions;
using WalSweep.Tests.Sweep.Running;
using static WalSweep.Tests.TestCli;

namespace WalSweep.Tests.Cli;

/// <summary>The worsenings that <c>diff --strict</c> lets pass. <see cref="StrictDiffTests"/> plants the graver ones.</summary>
public sealed class FailOnTests : IDisposable
{
    private const string _outages = "'weather': { 'outage': { 'uniform': ['20s', '40s'] } }";
    private const string _lostPrimary = "'weather': { 'outages': 0, 'primary_losses': 1, 'primary_loss': '10min' }";
    private const string _blockingOutages = "'durability': 'sync_all', " + _outages;
    private const string _slowReplay = "'of': 'v2', 'parameters': { 'catchup_rate': '4k/s' }";
    private const string _longLease = "'of': 'v2', 'parameters': { 'lease_timeout': '3min' }";
    private const string _littleWal = "'of': 'v2', 'parameters': { 'retention_bytes': '8MiB' }";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(_lostPrimary, _longLease, "longer_pause", "unavailable_s")]
    [InlineData(_blockingOutages, "'of': 'v2', 'parameters': { 'reconnect_interval': '1min' }", "longer_pause", "blocked_s")]
    [InlineData(_outages, _slowReplay, "slower_recovery", "worst_recovery_s")]
    [InlineData(_outages, _littleWal, "rebuilt", "path")]
    [InlineData(_outages, "'of': 'v1', 'parameters': { 'catchup_rate': '40k/s' }", "accidental", "explicit")]
    public void A_planted_worsening_is_counted_and_shown_and_fails_if_selected(string weather, string change, string kind, string column)
    {
        string[] diff = ["diff", Sweep(weather, change), "v2", "new"];
        var (printed, _) = Expect(ExitCode.Done, [.. diff, "--strict", "--fail-on", "lost_writes"]);
        Assert.StartsWith("V2 → new: of 50 scenarios, 50 got worse, 0 better", printed, StringComparison.Ordinal);
        var label = Regex.Match(printed, $@"\n(.*?) +50 +worse +{kind}\n").Groups[1].Value;
        MessageAssert.InOrder(StrictDiffTests.RunExample(printed, label), "The versions differ from", $"\n{column} ");

        var failure = $"--fail-on {kind}: new is worse in 50 scenarios.\n";
        Assert.Equal((printed, failure), Expect(ExitCode.Unequal, [.. diff, "--strict", "--fail-on", $"not_recovered,{kind}"]));
        MessageAssert.InOrder(Expect(ExitCode.Unequal, [.. diff, "--fail-on", "any"]).Errors, failure);
        MessageAssert.InOrder(Expect(ExitCode.Done, "diff", diff[1], "new", "v2", "--fail-on", kind).Output, "0 got worse, 50 better");
    }

    [Theory]
    [InlineData(_lostPrimary, _longLease, @"mean write stall +1[\d.]+ s +3[\d.]* min")]
    [InlineData(_lostPrimary, "'of': 'v2', 'parameters': { 'lease_timeout': '1h' }", "failover +100 % +none")]
    [InlineData(
        _outages, _slowReplay, @"mean recovery +\d\.\d+ s +3\d\S* s\np99 recovery +about \d\.?\d? s +about 4\d s")]
    [InlineData(_outages, _littleWal, @"rebuilt +none +100 %\n(.*\n)*mean data sent +\d+ MiB +\S+ GiB")]
    [InlineData(_outages, "'of': 'v2', 'parameters': { 'retention_bytes': '3GiB' }", "peak WAL +2 GiB +3 GiB")]
    public void The_totals_show_a_planted_change(string weather, string change, string lines)
    {
        var (printed, _) = Expect(ExitCode.Done, "diff", Sweep(weather, change), "v2", "new");
        Assert.Matches($@"\n{lines}\n(.*\n)*Means cover the 50 scenarios that both sides recover", printed);
        Assert.DoesNotContain("identical", printed, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v2")]
    [InlineData("v1_5")]
    public void A_longer_pause_counts_although_a_replica_never_recovers(string version)
    {
        const string Weather = "'weather': { 'outage': '30s', 'primary_losses': 1, 'primary_loss': '10min' }";
        string With(string lease) =>
            $"'of': '{version}', 'parameters': {{ 'rebuild_tail': 'held', 'catchup_rate': '2k/s', 'lease_timeout': '{lease}' }}";
        var (printed, _) = Expect(ExitCode.Unequal, [.. DiffOfTwo(Weather, With("10s"), With("3min")), "--fail-on", "longer_pause"]);
        Assert.Matches("(?s)writes stop clearly longer +50 .*never recovers +100 % +100 %", printed);
    }

    [Fact]
    public void Stuck_writes_are_a_longer_pause_unless_they_were_stuck_before()
    {
        const string FillsWal = "'of': 'v1_5', 'parameters': { 'catchup_rate': '500/s', 'wal_capacity_bytes': '2GiB' }";
        const string GivesUp = "'of': 'v2', 'parameters': { 'catchup_rate': '500/s' }";
        var (printed, _) = Expect(ExitCode.Unequal, [.. DiffOfTwo(_outages, GivesUp, FillsWal), "--fail-on", "longer_pause"]);
        Assert.Matches("writes stop clearly longer +50 ", printed);

        string[] twoHorizons = ["diff", Sweep(_outages, FillsWal, "2d"), Sweep(_outages, FillsWal, "60d"), "--fail-on", "any"];
        MessageAssert.InOrder(Expect(ExitCode.Done, twoHorizons).Output, "0 got worse", "pauses are not compared in 50 scenarios");
    }

    [Fact]
    public void A_rebuild_after_the_first_recovery_fails_if_selected()
    {
        const string Weather = "'weather': { 'outages': 3, 'outage': { 'log_uniform': ['1s', '60s'] } }";
        var sweep = Sweep(Weather, "'of': 'v2', 'parameters': { 'retention_bytes': '128MiB' }");
        var (printed, errors) = Expect(ExitCode.Unequal, "diff", sweep, "v2", "new", "--fail-on", "rebuilt");
        MessageAssert.InOrder(errors, "--fail-on rebuilt: new has more rebuilds in");
        Assert.Matches(@"\nrebuilds +0 +[12]\n", StrictDiffTests.RunExample(printed, "more rebuilds"));
        Expect(ExitCode.Done, "diff", sweep, "v2", "new", "--strict", "--fail-on", "lost_writes");
    }

    [Fact]
    public void A_larger_loss_fails_if_selected_but_passes_strict()
    {
        const string Weather = "'durability': 'best_effort', " + _lostPrimary;
        static string With(string latency) => $"'of': 'v2', 'parameters': {{ 'latency': '{latency}' }}";
        var diff = DiffOfTwo(Weather, With("10ms"), With("50ms"));
        Expect(ExitCode.Done, [.. diff, "--strict"]);
        MessageAssert.InOrder(Expect(ExitCode.Unequal, [.. diff, "--fail-on", "lost_writes"]).Errors, "new has more lost writes in 50");
    }

    [Theory]
    [InlineData(109, false)]
    [InlineData(111, true)]
    public void Returned_writes_must_grow_by_a_tenth(int entries, bool hasGrown)
    {
        var old = new StoredTrial { Marks = Marks.ReturnedWrites, ReturnedEntries = 100 };
        var now = old with { ReturnedEntries = entries };
        Assert.Equal(hasGrown ? Marks.ReturnedWrites : Marks.None, now.GrownSince(in old));
    }

    [Fact]
    public void A_difference_outside_all_measures_is_not_identical()
    {
        var sweep = Sweep(_outages, "'of': 'v2', 'parameters': { 'checkpoint_window': '8MiB' }");
        var (printed, _) = Expect(ExitCode.Done, "diff", sweep, "v2", "new", "--fail-on", "any");
        MessageAssert.InOrder(printed, "0 got worse, 0 better, and 50 neither", "Example of rows that differ", "--scenario 0 v2 new");
        Assert.DoesNotContain("identical", printed, StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_has_a_change_in_time_only_if_it_is_selected()
    {
        string[] diff = ["diff", Sweep(_outages, _slowReplay), "v2", "new", "--csv", _folder["list.csv"]];
        foreach (var options in (string[][])[[], ["--fail-on", "longer_pause"]])
        {
            MessageAssert.InOrder(Expect(ExitCode.Done, [.. diff, .. options]).Errors, "--csv leaves out slower_recovery", "--fail-on");
            Assert.Single(File.ReadLines(_folder["list.csv"]));
        }

        MessageAssert.InOrder(Expect(ExitCode.Unequal, [.. diff, "--fail-on", "slower_recovery"]).Errors, "also lists slower_recovery");
        var expected = Enumerable.Range(0, 50).Select(scenario => $"{scenario},caught_up,caught_up+slower_recovery,worse,v2,new");
        Assert.Equal(expected, File.ReadLines(_folder["list.csv"]).Skip(1));
    }

    [Fact]
    public void Endless_replays_give_the_same_answer_at_any_horizon()
    {
        const string Weather = "'weather': { 'outages': { 'choice': [0, 1] }, 'outage': '2s' }";
        const string NeverGains = "'of': 'v1_5', 'parameters': { 'catchup_rate': '2k/s' }";
        string At(string horizon)
        {
            var sweep = Sweep(Weather, NeverGains, horizon);
            return Expect(ExitCode.Done, "diff", sweep, "v2", "new").Output.Replace(sweep, "", StringComparison.Ordinal);
        }

        var printed = At("2d");
        MessageAssert.InOrder(printed, "recovered → not recovered", "Means cover");
        Assert.Equal(printed, At("60d"));
    }

    /// <summary>The replay takes 20 s or more. The changed blocks take under a second, and V1.5 copies them by accident.</summary>
    [Theory]
    [InlineData("v2")]
    [InlineData("v1_5")]
    public void A_copy_that_is_clearly_faster_than_the_replay_is_no_harm(string version)
    {
        string With(string settings) => $"'of': '{version}', 'parameters': {{ 'catchup_rate': '4k/s'{settings} }}";
        var diff = DiffOfTwo(_outages, With(""), With(", 'retention_bytes': '8MiB', 'changed_fraction': 0.3, 'rebuild_tail': 'shared'"));

        var (printed, _) = Expect(ExitCode.Done, [.. diff, "--fail-on", "any", "--csv", _folder["list.csv"]]);
        MessageAssert.InOrder(printed, "0 got worse, 50 better", "recovers clearly sooner", "rebuilt");
        Assert.All(File.ReadLines(_folder["list.csv"]).Skip(1), line => MessageAssert.InOrder(line, ",caught_up+", ",rebuilt,better,"));

        var (reversed, _) = Expect(ExitCode.Unequal, "diff", diff[2], diff[1], "new", "new", "--fail-on", "slower_recovery");
        MessageAssert.InOrder(reversed, "50 got worse, 0 better", "recovers clearly later");
    }

    [Fact]
    public void An_example_fits_one_screen_and_names_the_command_for_the_rest()
    {
        const string Slow = "'of': 'v2', 'parameters': { 'catchup_rate': '2.1k/s', 'rebuild_tail': 'held', 'max_rounds': 32 }";
        string[] diff = ["diff", Sweep(_outages, Slow), "v2", "new", "--scenario", "3"];
        var brief = RunWith(streams => streams with { OutputIsTerminal = true, Width = 80 }, diff).Output;
        MessageAssert.InOrder(brief, "differ from", "V2: completed at", "-> InSync", "new: failed at", "-> NeedsRebuild", "-> Failed");
        var lines = brief.TrimEnd().Split('\n');
        Assert.InRange(lines.Length, 1, 23);
        Assert.All(lines[..^1], line => Assert.InRange(line.Length, 0, 80));
        Assert.EndsWith(" v2 new --scenario 3 --full", lines[^1], StringComparison.Ordinal);
        MessageAssert.InOrder(Expect(ExitCode.Done, [.. diff, "--full"]).Output, "link_down", "facts:", "The trial ended", "\nevents");
    }

    [Theory]
    [InlineData("DIR --fail-on rebuilt,slower", "slower_recovery, any, found \"slower\"")]
    [InlineData("DIR --fail-on caught_up", "found \"caught_up\"")]
    [InlineData("DIR --fail-on ,", "found \"\"")]
    [InlineData("DIR --fail-on any --scenario 1", "--fail-on: compares whole sweeps")]
    [InlineData("DIR --full", "choose it with --scenario")]
    [InlineData("flapping --fail-on any", "--fail-on: flapping is a scripted scenario")]
    public void A_wrong_kind_or_subject_is_refused(string arguments, string message)
    {
        var words = arguments.Split(' ').Select(word => word == "DIR" ? _folder.Path : word);
        MessageAssert.InOrder(Expect(ExitCode.Usage, ["diff", .. words, "v1", "v2"]).Errors, message);
    }

    private string[] DiffOfTwo(string weather, string oldChange, string newChange)
    {
        Directory.Move(Sweep(weather, oldChange), _folder["old"]);
        return ["diff", _folder["old"], Sweep(weather, newChange), "new", "new"];
    }

    private string Sweep(string weather, string change, string horizon = "auto")
    {
        var config = $$"""
            { 'name': 'c', 'count': 50, 'protocols': ['v2', { 'name': 'new', {{change}} }], {{weather}},
              'parameters': { 'write_rate': '2k/s', 'catchup_rate': '50k/s', 'retention_bytes': '2GiB', 'horizon': '{{horizon}}' } }
            """;
        File.WriteAllText(_folder["c.json"], config.Replace('\'', '"'));
        Expect(ExitCode.Done, "run", _folder["c.json"], "--out", _folder[horizon], "--no-report");
        return _folder[horizon];
    }
}
