using WalSweep.Tests.Analysis.Counting;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Reports;

/// <summary>How a report begins, held against counts made by hand.</summary>
public sealed partial class OpeningTests
{
    private static readonly RegionRow _caughtUp = new(1, 1, Ending.Completed, RecoveryPath.Catchup, true, false, 5);
    private static readonly RegionRow _byRule = _caughtUp with { Path = RecoveryPath.Rebuild };
    private static readonly RegionRow _byAccident = _byRule with { IsExplicit = false };
    private static readonly RegionRow _stalled = new(1, 1, Ending.Stalled, RecoveryPath.None, false, false, double.NaN);

    /// <summary>The heading is about the newest version, and names what is worst of it.</summary>
    [Theory]
    [InlineData("V2 always catches up.", 0, 0, 0)]
    [InlineData("V2 never rebuilds by accident.", 4, 0, 0)]
    [InlineData("V2 rebuilds by accident in 20\u00a0% of the scenarios.", 4, 2, 0)]
    [InlineData("V2 does not recover in 10\u00a0% of the scenarios.", 4, 2, 1)]
    public void The_heading_is_the_finding(string heading, int byRule, int byAccident, int stalled)
    {
        var rows = Enumerable.Range(0, 10)
            .Select(index => index < byRule ? _byRule : index < byRule + byAccident ? _byAccident
                : index < byRule + byAccident + stalled ? _stalled : _caughtUp);
        Assert.Equal(heading, Opening.Of(Findings(["v1", "v2"], rows.SelectMany(row => (RegionRow[])[_byAccident, row]))).Heading);
    }

    [Theory]
    [InlineData(5, 29.4, " It recovers clearly sooner than V1.5 in 100\u00a0% of the scenarios, and clearly later in 0\u00a0%.",
        "24.4\u00a0s later")]
    [InlineData(29.4, 5, " It recovers clearly sooner than V1.5 in 0\u00a0% of the scenarios, and clearly later in 100\u00a0%.",
        "24.4\u00a0s sooner")]
    [InlineData(5, 5, " It recovers as fast as V1.5.", "equal")]
    public void The_heading_compares_recovery_with_the_version_before(double newestS, double otherS, string words, string cell)
    {
        var opening =
            Opening.Of(Findings(["v1", "v1_5", "v2"], Enumerable.Range(0, 200)
                .SelectMany(_ => (RegionRow[])[_caughtUp, _caughtUp with { RecoveryS = otherS }, _caughtUp with { RecoveryS = newestS }])));
        Assert.Equal($"V2 always catches up.{words}", opening.Heading);
        Assert.Equal(cell, Cell(opening, "v1_5", "later_s").Text);
        Assert.Equal("", Cell(opening, "v2", "later_s").Text);
    }

    /// <summary>
    /// V2 leads by 24 s as configured. The heading has the lead on V1.5's control path too, and the table both, but no column for that
    /// version.
    /// </summary>
    [Theory]
    [InlineData(27.9, "but in only 0", "1.1\u00a0s later", "1.1\u00a0s sooner")]
    [InlineData(15, "and in 100", "14\u00a0s later", "14\u00a0s sooner")]
    [InlineData(30, "but in only 0", "1\u00a0s sooner", "1\u00a0s later")]
    [InlineData(29, "but in only 0", "equal", null)]
    public void The_lead_of_V2_is_told_with_one_control_path_too(double onSharedS, string words, string cell, string? mean)
    {
        var times = new[] { 60, 29, 5, onSharedS };
        var opening =
            Opening.Of(Findings(["v1", "v1_5", "v2", "v2_shared_control"],
                Enumerable.Range(0, 200).SelectMany(_ => times.Select(timeS => _caughtUp with { RecoveryS = timeS }))));
        Assert.Equal(
            $"V2 always catches up. It recovers clearly sooner than V1.5 in 100\u00a0% of the scenarios, "
                + $"{words}\u00a0% with V1.5's control plane.",
            opening.Heading);
        Assert.Equal(["V1", "V1.5", "V2"], opening.Numbers!.Rows.Select(row => row.Cells[0].Text));
        Assert.Equal(("55\u00a0s later", "24\u00a0s later", ""), Texts(opening, "later_s"));
        Assert.Equal(("", cell, ""), Texts(opening, "later_on_shared_control_s"));
        Assert.Equal(mean is null ? [] : [$"{mean}."], opening.Findings.Select(finding => finding.Split("On average it is ")[1]));
    }

    /// <summary>Where the sweep cannot tell, and only where V2 leads at all.</summary>
    [Theory]
    [InlineData(5, "V2 is simulated with a faster control plane. To compare without it, add v2_shared_control to the config's protocols.")]
    [InlineData(29, null)]
    [InlineData(40, null)]
    public void A_lead_that_may_be_the_control_plane_s_is_said_to_be_so(double newestS, string? finding)
    {
        var rows = Enumerable.Range(0, 200)
            .SelectMany(_ => (RegionRow[])[_caughtUp with { RecoveryS = 29 }, _caughtUp with { RecoveryS = newestS }]);
        Assert.Equal(finding is null ? [] : [finding], Opening.Of(Findings(["v1_5", "v2"], rows)).Findings);
    }

    /// <summary>The heading stays V2's. Without V2, the version that may follow it is the newest there is.</summary>
    [Fact]
    public void What_may_follow_V2_has_a_column_and_a_finding()
    {
        var rows = Enumerable.Range(0, 200)
            .SelectMany(_ => (RegionRow[])[_byRule with { RecoveryS = 100 }, _caughtUp with { RecoveryS = 70 }]).ToList();
        var opening = Opening.Of(Findings(["v2", "v2_1"], rows));
        Assert.Equal("V2 never rebuilds by accident.", opening.Heading);
        Assert.Contains(
            "V2.1 copies the volume only where that looks faster, or where the WAL is gone. "
                + "It recovers clearly sooner than V2 in 100\u00a0% of the scenarios, and clearly later in 0\u00a0%. "
                + "On average it is 30\u00a0s sooner.",
            opening.Findings);
        Assert.Equal("30\u00a0s sooner", Cell(opening, "v2_1", "later_s").Text);
        Assert.Equal(
            "V2.1 always catches up. It recovers clearly sooner than V1.5 in 100\u00a0% of the scenarios, and clearly later in 0\u00a0%.",
            Opening.Of(Findings(["v1_5", "v2_1"], rows)).Heading);
    }

    /// <summary>
    /// Times that vary by far more than they differ say nothing about which version is faster, nor that they are equally fast.
    /// </summary>
    [Fact]
    public void A_difference_that_may_be_chance_is_no_finding()
    {
        var rows = Enumerable.Range(0, 200).SelectMany(index =>
            (RegionRow[])[_caughtUp with { RecoveryS = 500 }, _caughtUp with { RecoveryS = index % 2 == 0 ? 5 : 1_000 }]);
        Assert.Equal(
            "V2 always catches up. It recovers clearly sooner than V1.5 in 50\u00a0% of the scenarios, and clearly later in 50\u00a0%.",
            Opening.Of(Findings(["v1_5", "v2"], rows)).Heading);
    }

    /// <summary>
    /// V2 gives up where V1.5 takes long, so its mean is of the easy scenarios; and what never was rebuilt has no reason to have been.
    /// </summary>
    [Fact]
    public void A_version_that_gives_up_is_not_called_faster()
    {
        var rows = Enumerable.Range(0, 400)
            .SelectMany(index => (RegionRow[])[_caughtUp with { RecoveryS = 29 }, index < 200 ? _stalled : _caughtUp]);
        var opening = Opening.Of(Findings(["v1_5", "v2"], rows));
        Assert.Equal(
            "V2 does not recover in 50\u00a0% of the scenarios. "
                + "It recovers clearly sooner than V1.5 in 50\u00a0% of the scenarios, and clearly later in 50\u00a0%.",
            opening.Heading);
        Assert.Equal(
            ("24\u00a0s later", "50\u00a0%"), (Cell(opening, "v1_5", "later_s").Text, Cell(opening, "v1_5", "later_left_out").Text));
        Assert.DoesNotContain(opening.Findings, finding => finding.StartsWith("Why V2 rebuilds", StringComparison.Ordinal));
    }

    /// <summary>The causes of a rebuild are also those of scenarios that gave up; these were not rebuilt.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(150)]
    public void Replicas_that_never_recover_are_not_said_to_be_rebuilt(int rebuilt)
    {
        SweepConfig config = Configs.With("\"protocols\": [\"v2\"]");
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < 1_000; index++)
        {
            counts.Add([], 1, Durability.SyncQuorum,
                [(index < rebuilt ? _byAccident : _stalled).Outcome with { Reason = Cause.ReservationRefused }]);
        }

        var opening = Opening.Of(new SweepFindings(config, 1_000, counts.Summarize(config.Protocols, hasFailover: false), counts));
        Assert.StartsWith("Why V2 does not recover: ", Assert.Single(opening.Findings), StringComparison.Ordinal);
    }

    /// <summary>Without outages nothing catches up either.</summary>
    [Fact]
    public void Where_nothing_is_missed_no_replica_falls_behind() =>
        Assert.Equal("Under V2 no replica falls behind.",
            Opening.Of(Findings(["v2"], [_caughtUp with { Path = RecoveryPath.NoGap, RecoveryS = double.NaN }])).Heading);

    [Theory]
    [InlineData(1, "1 scenario can mislead. Run at least 100.")]
    [InlineData(99, "99 scenarios can mislead. Run at least 100.")]
    [InlineData(100, null)]
    public void A_handful_of_scenarios_is_said_to_be_one(int scenarios, string? warning) =>
        Assert.Equal(warning is null ? [] : [warning], Opening.Of(Findings(["v2"], Enumerable.Repeat(_caughtUp, scenarios))).Findings);

    [Fact]
    public void Too_few_recoveries_are_not_compared()
    {
        var opening = Opening.Of(Findings(["v1_5", "v2"], Enumerable.Repeat(_caughtUp, 2 * (Sample.Least - 1))));
        Assert.Equal("V2 always catches up.", opening.Heading);
        Assert.DoesNotContain(opening.Numbers!.Columns, column => column.Name == "later_s");
    }

    /// <summary>Each share with the counts and the interval behind it, and a bar as long as the share.</summary>
    [Fact]
    public void The_table_has_each_version_s_shares()
    {
        var opening = Opening.Of(Findings(["v1", "v1_5", "v2"], Enumerable.Range(0, 8).SelectMany(index => (RegionRow[])
            [_byAccident with { NeedlessRebuild = index == 0 }, index < 6 ? _byRule : _byAccident, index < 2 ? _caughtUp : _byRule])));
        Assert.Equal(["V1", "V1.5", "V2"], opening.Numbers!.Rows.Select(row => row.Cells[0].Text));
        Assert.Equal(("0\u00a0%", "0\u00a0%", "25\u00a0%"), Texts(opening, "caught_up"));
        Assert.Equal(("0\u00a0%", "75\u00a0%", "75\u00a0%"), Texts(opening, "rebuilt_by_decision"));
        Assert.Equal(("100\u00a0%", "25\u00a0%", "0\u00a0%"), Texts(opening, "rebuilt_by_accident"));
        Assert.Equal(("13\u00a0%", "0\u00a0%", "0\u00a0%"), Texts(opening, "needless_rebuilds"));
        Assert.DoesNotContain(opening.Numbers.Columns, column => column.Name == "not_recovered");
        var cell = Cell(opening, "v2", "caught_up");
        Assert.Equal(0.25, cell.Bar);
        Assert.Equal($"2 of 8, 95 % interval {NumberText.Percents(Proportion.Of(2, 8))}", cell.Detail);
    }

    [Fact]
    public void Of_a_sweep_in_which_nothing_recovers_the_median_is_never()
    {
        var opening = Opening.Of(Findings(["v1", "v2"], [_stalled, _stalled]));
        Assert.Equal("V2 does not recover in 100\u00a0% of the scenarios.", opening.Heading);
        Assert.Equal("never", Cell(opening, "v2", "recovery_s_median").Text);
        Assert.Equal("100\u00a0%", Cell(opening, "v1", "not_recovered").Text);
    }

    /// <summary>Where primaries are lost, the first question is what is lost with them, also if it is nothing.</summary>
    [Fact]
    public void Of_primaries_that_are_lost_the_heading_says_what_goes_with_them()
    {
        Assert.Equal(
            "V2 loses no acknowledged write. V1 loses acknowledged writes in 100\u00a0% of the scenarios. "
                + "This assumes that no disk is lost.",
            Opening.Of(Findings(["v1", "v2"], [_caughtUp with { LostEntries = 5 }, _caughtUp])).Heading);
        var safe = Opening.Of(Findings(["v2"], [_caughtUp], hasFailover: true));
        Assert.Equal("V2 loses no acknowledged write. This assumes that no disk is lost.", safe.Heading);
        Assert.Equal("0\u00a0%", Cell(safe, "v2", "losses_sync_quorum").Text);
    }

    /// <summary>Best effort promises nothing, so what it loses is no breach; the table has every mode by itself.</summary>
    [Fact]
    public void Losses_under_best_effort_are_not_in_the_heading()
    {
        var config = Configs.With("\"protocols\": [\"v2\"], \"durability\": {\"choice\": [\"best_effort\", \"sync_all\"]}");
        var counts = SweepTally.CountsOf(config);
        counts.Add([0], 1, Durability.BestEffort, [(_caughtUp with { LostEntries = 1 }).Outcome]);
        counts.Add([2], 1, Durability.SyncAll, [_caughtUp.Outcome]);
        var opening = Opening.Of(new SweepFindings(config, 2, counts.Summarize(config.Protocols, hasFailover: true), counts));
        Assert.Equal("With synchronous durability V2 loses no acknowledged write. This assumes that no disk is lost.", opening.Heading);
        Assert.Equal(
            ("100\u00a0%", "0\u00a0%"), (Cell(opening, "v2", "losses_best_effort").Text, Cell(opening, "v2", "losses_sync_all").Text));
    }

    /// <summary>No scenario of a small sweep may have a synchronous mode. Then nothing is known of these.</summary>
    [Fact]
    public void Of_a_mode_without_scenarios_nothing_is_claimed()
    {
        var config = Configs.With("\"protocols\": [\"v2\"], \"durability\": {\"choice\": [\"best_effort\", \"sync_all\"]}");
        var counts = SweepTally.CountsOf(config);
        counts.Add([0], 1, Durability.BestEffort, [(_caughtUp with { LostEntries = 1 }).Outcome]);
        var opening = Opening.Of(new SweepFindings(config, 1, counts.Summarize(config.Protocols, hasFailover: true), counts));
        Assert.Equal("V2 loses acknowledged writes in 100\u00a0% of the scenarios.", opening.Heading);
        Assert.Equal("–", Cell(opening, "v2", "losses_sync_all").Text);
    }

    /// <summary>
    /// Under V2 a replica catches up after outages of up to 10 s and no others, under V1.5 after all, under V1 after none.
    /// </summary>
    [Fact]
    public void Where_catching_up_ends_has_its_interval()
    {
        var config = Configs.Parse("""
            { "name": "line", "seed": 1, "count": 4000, "protocols": ["v1", "v1_5", "v2"],
              "parameters": { "promotion_hold": { "uniform": ["1s", "2s"] } },
              "weather": { "outage": { "log_uniform": ["1s", "100s"] } } }
            """);
        var counts = SweepTally.CountsOf(config);
        const int Count = 4_000;
        for (var index = 0; index < Count; index++)
        {
            var outageS = Math.Pow(100, (index + 0.5) / Count);
            Outcome Of(RecoveryPath path) => new RegionRow(outageS, 1, Ending.Completed, path, true, false, 5).Outcome;
            counts.Add([1.5], outageS, Durability.SyncQuorum,
                [Of(RecoveryPath.Rebuild), Of(RecoveryPath.Catchup), Of(outageS <= 10 ? RecoveryPath.Catchup : RecoveryPath.Rebuild)]);
        }

        var opening = Opening.Of(new SweepFindings(config, Count, counts.Summarize(config.Protocols, hasFailover: false), counts));
        Assert.Equal("catch-up limit (outage)", opening.Numbers!.Columns.Single(column => column.Name == "boundary").Heading);
        Assert.Equal(("none", ">1.67\u00a0min"), (Cell(opening, "v1", "boundary").Text, Cell(opening, "v1_5", "boundary").Text));
        var told = Cell(opening, "v2", "boundary");
        var cell = Math.Pow(100, 1 / 24.0);
        Assert.InRange(Seconds(told.Text), 10 / cell, 10 * cell);
        double[] ends = [.. told.Detail!["95 % interval ".Length..].Split(" – ").Select(Seconds)];
        Assert.InRange(ends[0], 10 / (cell * cell * 1.05), 10);
        Assert.InRange(ends[1], 10, 10 * cell * cell * 1.05);
        static double Seconds(string text) => double.Parse(text.Split('\u00a0')[0], CultureInfo.InvariantCulture);
    }

    /// <summary>Of 200 rebuilds, 140 have one reason and 50 another; the third, of 10, is too rare to be named.</summary>
    [Fact]
    public void The_findings_say_why_replicas_are_rebuilt()
    {
        Outcome Of(Cause reason, bool isExplicit) => (isExplicit ? _byRule : _byAccident).Outcome with { Reason = reason };
        SweepConfig config = Configs.With("\"protocols\": [\"v1_5\", \"v2\"]");
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < 200; index++)
        {
            counts.Add(
                [], 1, Durability.SyncQuorum,
                [
                    Of(Cause.StaleAddress, false),
                    Of(index < 140 ? Cause.NotRetained : index < 190 ? Cause.NotConverging : Cause.NoProgress, true),
                ]);
        }

        Assert.Equal(
            [
                "Why V2 rebuilds by a rule: the WAL that the replica needs is no longer kept (70\u00a0%), or writes come as fast as the "
                    + "replica can replay them (25\u00a0%).",
                "Why V1.5 rebuilds by accident: the primary looked for the replica at an old address (100\u00a0%).",
            ],
            Opening.Of(new SweepFindings(config, 200, counts.Summarize(config.Protocols, hasFailover: false), counts)).Findings);
    }

    [Fact]
    public void A_sweep_without_results_says_how_to_go_on_and_nothing_else()
    {
        SweepFindings findings = Findings(["v2"], []);
        Assert.Equal("No results yet", Opening.Of(findings).Heading);
        Assert.Equal(["reproduce"], ReportSections.Build(findings, "regions").Select(section => section.Id));
    }

    /// <summary>Alike in every scenario: a map of differences would be grey all over.</summary>
    [Fact]
    public void Differences_are_not_drawn_where_there_are_none()
    {
        var config =
            Configs.Parse(
                """
                { "name": "alike", "seed": 1, "count": 200, "protocols": ["v1_5", "v2"],
                  "parameters": { "write_rate": { "log_uniform": ["100/s", "1k/s"] } },
                  "weather": { "outage": { "log_uniform": ["1s", "100s"] } } }
                """);
        var counts = SweepTally.CountsOf(config);
        for (var index = 0; index < 200; index++)
        {
            counts.Add([500.0], 5, Durability.SyncQuorum, [_caughtUp.Outcome, _caughtUp.Outcome]);
        }

        var section = ReportSections.Build(new SweepFindings(config, 200, counts.Summarize(config.Protocols, hasFailover: false), counts),
            "regions").Single(section => section.Id == "pairs");
        Assert.Equal("No clear difference between the versions: there is nothing to draw.", Assert.Single(section.Paragraphs));
        Assert.Empty(section.Figures);
        Assert.NotEmpty(section.Tables);
    }

    /// <summary>
    /// The order in which the questions of a design review come; what this sweep cannot answer stands together near the end.
    /// </summary>
    [Fact]
    public void The_sections_stand_in_their_order()
    {
        var sections = ReportSections.Build(Findings(["v2"], [_caughtUp]), "regions");
        Assert.Equal(["recovery-times", "causes", "summary", "costs", "others", "reproduce"], sections.Select(section => section.Id));
        Assert.Equal(
            [
                "configs/retention.json", "configs/quickstart.json", "configs/overnight.json", "configs/failover.json",
                "configs/knobs.json",
                "configs/ablations.json",
            ],
            sections[^2].Commands.Select(command => command.Line["walsweep run ".Length..]));
    }

    private static ReportCell Cell(Opening opening, string version, string column) =>
        opening.Numbers!.Rows
            .Single(row => row.Version == version).Cells[opening.Numbers.Columns.ToList().FindIndex(one => one.Name == column)];

    private static (string V1, string V15, string V2) Texts(Opening opening, string column) =>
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

        return new SweepFindings(config, count, accumulator.Summarize(config.Protocols, hasFailover), accumulator);
    }
}
