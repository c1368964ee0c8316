using WalSweep.Analysis.Checking;
using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>How a report begins.</summary>
public sealed partial class OpeningTests
{
    private static readonly RegionRow _caughtUp = new(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5);
    private static readonly RegionRow _byRule = _caughtUp with { Path = RecoveryPath.Rebuild };
    private static readonly RegionRow _byAccident = _byRule with { IsExplicit = false };
    private static readonly RegionRow _stalled = new(1, 1, Ending.Stalled, RecoveryPath.None, false, false, double.NaN);

    private static readonly Lazy<CheckResult> _flawless = new(() => Findings(["v2_amended"], [_caughtUp]).WithSafety().Safety.Check!);

    [Theory]
    [InlineData(0, 0, "V2 needs no rebuild in 100 % of outages.")]
    [InlineData(400, 0, "V2 needs no rebuild in 60 % of outages.")]
    [InlineData(500, 100, "V2 needs no rebuild in 40 % of outages, and never recovers in 10 %.")]
    public void A_single_version_opens_with_its_outcomes(int rebuilt, int stalled, string answer) => Assert.Equal(
        answer, Answer(["v2"], index => [(index < rebuilt ? _byRule : index < rebuilt + stalled ? _stalled : _caughtUp).Outcome]));

    /// <summary>The newest version has no bonus, and a difference within 10 % plus 2 s picks no winner.</summary>
    [Theory]
    [InlineData(30, 5, "V2 over V1.5 for recovery_s_median")]
    [InlineData(5, 30, "V1.5 over V2 for recovery_s_median")]
    [InlineData(6, 5, "V2 over V1.5 for no gain")]
    public void The_faster_version_wins_if_nothing_else_differs(double olderS, double newerS, string decision) =>
        Assert.Equal(decision, Decision(["v1_5", "v2"], _ => [Taking(olderS), Taking(newerS)]));

    /// <summary>The search finds no flaw in either, but V2.2 is known to lose the volume.</summary>
    [Fact]
    public void A_faster_version_does_not_win_if_the_search_missed_its_loss() => Assert.StartsWith(
        "V2 recommended over V2.2 for safety",
        WithKnownLosses(MadeUp(["v2_2", "v2_recommended"], _ => [Taking(5), Taking(30)])).Decision(), StringComparison.Ordinal);

    /// <summary>Both lose writes if a disk dies, so the next promise decides.</summary>
    [Fact]
    public void A_promise_that_decides_the_choice_has_a_row()
    {
        var findings = WithKnownLosses(MadeUp(["v2", "v2_2"], _ => [Taking(30), Taking(5)], ("v2_2", Promise.TwoPrimaries, Kept.No)));
        MessageAssert.InOrder(findings.Decision(), "V2 over V2.2 for safety");
        Assert.Matches(@"Is there only one primary\? +yes +no\b", Screen(SweepAnswer.For(findings)));
    }

    [Theory]
    [InlineData(9, "Winner")]
    [InlineData(30, "TradeOff")]
    public void A_price_as_large_as_the_gain_makes_a_trade_off(int blockedS, string kind)
    {
        var findings =
            MadeUp(["v1_5", "v2"], index => [Taking(5) with { BlockedS = blockedS }, index < 100 ? _stalled.Outcome : Taking(5)]);
        Assert.Equal("V1.5 over V2 for not_recovered, at the price of blocked_s_mean", findings.Decision());
        Assert.Equal(kind, $"{VersionVerdict.For(findings)!.Verdict.Kind}");
    }

    [Fact]
    public void A_version_that_can_lose_writes_is_not_chosen_even_if_the_sample_has_no_loss() => Assert.Equal(
        "V2 over V1.5 for safety, at the price of not_recovered and recovery_s_median",
        Decision(["v1_5", "v2"], index => [Taking(5), index < 100 ? _stalled.Outcome : Taking(50)], ("v1_5", Promise.Lost, Kept.No)));

    [Fact]
    public void The_winner_is_compared_with_the_best_of_the_others() => Assert.Equal(
        "V2.3 over V1.5 for recovery_s_median",
        Decision(["v1_5", "v2", "v2_3"], _ => [Taking(30), Taking(90), Taking(5)]));

    /// <summary>The blocked time varies so much between scenarios that the intervals of the two means overlap.</summary>
    [Fact]
    public void A_downside_that_only_the_paired_difference_shows_is_named() => MessageAssert.InOrder(
        Decision(["v2", "v2_3"], index =>
            [Taking(30) with { BlockedS = index < 10 ? 3000 : 0 }, Taking(5) with { BlockedS = index < 10 ? 3006 : 6 }]),
        "V2.3 over V2", "at the price of blocked_s_mean");

    [Theory]
    [InlineData(99, "Too few scenarios to tell: run at least 100.")]
    [InlineData(100, "V2.3 and V2 both need no rebuild in 100\u00a0% of outages.")]
    public void A_verdict_needs_a_hundred_scenarios(int scenarios, string start) => Assert.StartsWith(
        start,
        Studied.Answer(Findings(["v2", "v2_3"], Enumerable.Repeat(_caughtUp, 2 * scenarios))).Sentences[0],
        StringComparison.Ordinal);

    [Fact]
    public void Where_no_replica_falls_behind_no_version_is_chosen() => Assert.Equal(
        "No replica falls behind under V1.5 or V2.",
        Answer(["v1_5", "v2"], _ => [.. Enumerable.Repeat(Taking(double.NaN) with { Path = RecoveryPath.NoGap }, 2)]));

    [Fact]
    public void A_difference_that_may_be_chance_picks_no_winner() => Assert.StartsWith(
        "V2 over V1.5 for no gain",
        Decision(["v1_5", "v2"], index => [index < 2 ? _stalled.Outcome : Taking(5), index < 4 ? _stalled.Outcome : Taking(5)]),
        StringComparison.Ordinal);

    /// <summary>PromotionHold costs 20 s, which the median and the p99 of these long recoveries hide.</summary>
    [Fact]
    public void A_difference_that_the_quantiles_hide_is_a_price_in_the_verdict()
    {
        var config = Configs.Parse("""
            { "name": "tie", "count": 1000, "protocols": ["v1_5", "v2"],
              "parameters": { "promotion_hold": "20s", "rebuild_tail": "held",
                "volume_bytes": { "choice": ["1GiB", "200GiB", "300GiB", "400GiB"] } },
              "weather": { "outage": "1min", "restart_probability": 0 } }
            """);
        var answer = Studied.Answer(new SimulatedFindings(config, 1000).Findings);
        MessageAssert.Names(answer.Json()["verdict"]!["prices"]!.ToJsonString(), "clearly_later");
    }

    [Fact]
    public void V2_on_the_older_control_plane_has_a_column_and_a_remark()
    {
        var opening = Studied.Answer(Findings(
            ["v1_5", "v2", "v2_shared_control"],
            Enumerable.Range(0, 200).SelectMany(_ => (RegionRow[])[_byRule with { RecoveryS = 60 }, _caughtUp, _byRule])));
        Assert.Equal(ProtocolVersion.V2, opening.Verdict!.Choice);
        Assert.Equal(["V1.5", "V2", "V2 shared control"], opening.Measures!.Rows.Select(row => row.Cells[0].Text));
        Assert.Contains("V2 assumes a faster control plane than V1.5.", opening.Notes);
        Assert.Equal("0\u00a0%", Cell(opening, "v2_shared_control", "caught_up").Text);
    }

    [Theory]
    [InlineData("v1_5", 1)]
    [InlineData("v2_1", 0)]
    public void The_faster_control_plane_is_mentioned_where_an_older_version_lacks_it(string other, int mentions) => Assert.Equal(
        mentions,
        Studied.Answer(Findings([other, "v2"], [_caughtUp, _caughtUp])).Notes.Count(remark =>
            remark.Contains("faster control plane", StringComparison.Ordinal)));

    /// <summary>Each share comes with its counts and its interval.</summary>
    [Fact]
    public void The_table_has_the_shares_of_each_version()
    {
        var opening = Studied.Answer(Findings(["v1", "v1_5", "v2"], Enumerable.Range(0, 8).SelectMany(index => (RegionRow[])
            [_byAccident, index < 6 ? _byRule : _byAccident, index < 2 ? _caughtUp : _byRule])));
        Assert.Equal(["V1", "V1.5", "V2"], opening.Measures!.Rows.Select(row => row.Cells[0].Text));
        Assert.Equal(("0\u00a0%", "0\u00a0%", "25\u00a0%"), Texts(opening, "caught_up"));
        Assert.Equal(("0\u00a0%", "75\u00a0%", "100\u00a0%"), Texts(opening, "explicit"));
        Assert.DoesNotContain(opening.Measures.Columns, column => column.Name == "losses");
        Assert.Equal("none in 8", Cell(opening, "v2", "test_losses").Text);
        var cell = Cell(opening, "v2", "caught_up");
        Assert.Equal($"2 of 8, 95 % interval {Proportion.Of(2, 8).Percents()}", cell.Detail);
    }

    [Fact]
    public void If_nothing_recovers_the_answer_says_so()
    {
        var opening = Studied.Answer(Findings(["v2", "v2_1"], Enumerable.Repeat(_stalled, 200)));
        Assert.StartsWith("No replica recovers", opening.Sentences[0], StringComparison.Ordinal);
        Assert.Equal("0\u00a0%", Cell(opening, "v2_1", "recovered").Text);
    }

    /// <summary>Best effort promises nothing, so what it loses is no breach.</summary>
    [Fact]
    public void Losses_under_best_effort_are_not_in_the_table()
    {
        var config = Configs.With("\"protocols\": [\"v2\"], \"durability\": {\"choice\": [\"best_effort\", \"sync_all\"]}");
        var counts = SweepTally.CountsOf(config);
        counts.Add([0], 1, Durability.BestEffort, [(_caughtUp with { LostEntries = 1 }).Outcome]);
        counts.Add([2], 1, Durability.SyncAll, [_caughtUp.Outcome]);
        var opening = Studied.Answer(SimulatedFindings.In(counts, config, 2, hasFailover: true));
        MessageAssert.InOrder(string.Join(' ', opening.Safety), "is for sync_all", "Under best_effort, every version can lose writes");
        Assert.Equal("none in 1", Cell(opening, "v2", "losses").Text);
    }

    /// <summary>A small sweep may have no scenario with a synchronous mode, and then says nothing about those modes.</summary>
    [Fact]
    public void Nothing_is_claimed_about_a_durability_mode_without_scenarios()
    {
        var config = Configs.With("\"protocols\": [\"v2\"], \"durability\": {\"choice\": [\"best_effort\", \"sync_all\"]}");
        var counts = SweepTally.CountsOf(config);
        counts.Add([0], 1, Durability.BestEffort, [(_caughtUp with { LostEntries = 1 }).Outcome]);
        var opening = Studied.Answer(SimulatedFindings.In(counts, config, 1, hasFailover: true));
        Assert.DoesNotContain("sync_all", Screen(opening), StringComparison.Ordinal);
        Assert.Equal("100\u00a0%", Cell(opening, "v2", "losses").Text);
    }

    [Fact]
    public void A_sweep_without_results_has_only_the_reproduce_section()
    {
        SweepFindings findings = Findings(["v2"], []);
        Assert.Equal("No results yet", SweepAnswer.For(findings).Sentences[0]);
        Assert.Equal(["reproduce"], ReportSections.Build(findings).Select(section => section.Id));
    }

    /// <summary>Sections follow the questions of a design review. Those that this sweep cannot answer are grouped near the end.</summary>
    [Fact]
    public void Sections_appear_in_a_fixed_order()
    {
        var sections = ReportSections.Build(Findings(["v2"], [_caughtUp]).WithAllStudies());
        Assert.Equal(
            [
                "deciding", "regions", "questions", "outcomes", "losses", "v2-boundaries", "build", "setup",
                "promises", "cluster", "right-choice", "rare", "recovery-times", "summary", "causes", "safety-test", "v2-chart-points",
                "reproduce",
            ],
            sections.Select(section => section.Id));
    }

    private static Outcome Taking(double recoveryS) => (_caughtUp with { RecoveryS = recoveryS }).Outcome;

    /// <summary>The headline and the warnings, on a line each and with plain spaces.</summary>
    private static string Answer(
        string[] versions, Func<int, Outcome[]> outcomesOf, params (string Version, Promise Promise, Kept Kept)[] flaws)
    {
        var opening = SweepAnswer.For(MadeUp(versions, outcomesOf, flaws));
        return string.Join('\n', [.. opening.Sentences, .. opening.Warnings]).TrimEnd().Replace('\u00a0', ' ');
    }

    private static string Decision(
        string[] versions, Func<int, Outcome[]> outcomesOf, params (string Version, Promise Promise, Kept Kept)[] flaws) =>
        MadeUp(versions, outcomesOf, flaws).Decision();

    /// <summary>A sweep of 1,000 scenarios with these outcomes.</summary>
    private static SweepFindings MadeUp(
        string[] versions, Func<int, Outcome[]> outcomesOf, params (string Version, Promise Promise, Kept Kept)[] flaws)
    {
        var config = Configs.With($"\"protocols\": [{string.Join(", ", versions.Select(version => $"\"{version}\""))}]");
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < 1_000; index++)
        {
            counts.Add([], 1, Durability.SyncQuorum, outcomesOf(index));
        }

        // The outcomes are made up, so the versions keep every promise but for the given flaws.
        VersionResult ResultOf(ProtocolVersion version, string name) => _flawless.Value.Versions[0] with
        {
            Version = version,
            BrokenInSample = flaws.Where(one => one.Version == name).ToDictionary(one => one.Promise, one => one.Kept),
        };
        var check = _flawless.Value with { Versions = [.. config.Protocols.Zip(versions, ResultOf)] };
        var findings = SimulatedFindings.In(counts, config, 1_000, hasFailover: false);
        return findings.WithSafetyTest().Given<SafetyStudy>(new SafetyCase { Check = check }).WithChoicesForItsSafety();
    }

    private static SweepFindings WithKnownLosses(SweepFindings findings) =>
        findings.Given<SafetyStudy>(findings.Safety.WithKnownLosses(findings.Config));

    private static string Screen(SweepAnswer answer) =>
        string.Join('\n', new TerminalAnswer(answer, 200, isTerminal: false).Lines()).Replace('\u00a0', ' ');

    private static ReportCell Cell(SweepAnswer opening, string version, string column) =>
        opening.Measures!.Rows
            .Single(row => row.Version == version).Cells[opening.Measures.Columns.ToList().FindIndex(one => one.Name == column)];

    private static (string V1, string V15, string V2) Texts(SweepAnswer opening, string column) =>
        (Cell(opening, "v1", column).Text, Cell(opening, "v1_5", column).Text, Cell(opening, "v2", column).Text);

    /// <summary>A sweep of these versions with these rows.</summary>
    private static SweepFindings Findings(string[] versions, IEnumerable<RegionRow> rows, bool hasFailover = false)
    {
        SweepConfig config = Configs.With($"\"protocols\": [{string.Join(", ", versions.Select(version => $"\"{version}\""))}]");
        SweepAccumulator accumulator = SweepTally.CountsOf(config);
        int count = 0;
        foreach (RegionRow[] scenario in rows.Chunk(versions.Length))
        {
            accumulator.Add([], scenario[0].X, Durability.SyncQuorum, [.. scenario.Select(row => row.Outcome)]);
            count++;
        }

        return SimulatedFindings.In(accumulator, config, count, hasFailover);
    }
}
