using WalSweep.Tests.Slides;

namespace WalSweep.Tests.Analysis.Studies;

/// <summary>The first slide has the answer's advice, and the numbers of plain trials.</summary>
[Heavy]
public sealed class DecisionTests
{
    private const string _secondRule = "stop replays that outlast a rebuild (5\u00a0min minimum) or fill the device";
    private const int _scenarios = 4096;

    [Fact]
    public void Varied_clusters_get_two_rules_with_their_WAL_and_the_gains_and_costs_of_V2()
    {
        var findings = ReviewTests.ReportOf("boundaries", _scenarios).Findings;
        var (title, rows) = SlideOf(findings);
        List<Outcome> Outcomes(SweepConfig config, ProtocolVersion version) =>
            [.. new VersionTrials(config, version, default).FinishRange(0, _scenarios).Select(trial => trial.Outcome)];
        string Lost(ProtocolVersion version) =>
            NumberText.Percent(Outcomes(SafetyTestConfig.Of(findings.Config), version).Average(one => one.LostEntries > 0 ? 1 : 0));
        ConfigChange[] advice = [new("--set", "parameters.retention_bytes", "auto"), new("--set", "parameters.no_progress_rounds", "none")];
        var advised = Outcomes(ConfigReader.LoadChanged(Golden.PathOf("configs/boundaries.json"), advice), ProtocolVersion.V2);
        var wal = NumberText.Bytes(advised.Max(one => one.WalPeakBytes));

        Assert.Equal("Build V2, with two rules", title);
        MessageAssert.Fits($"replay if that beats a rebuild (needs up to {wal})", rows["Rule 1"]);
        Assert.Equal(_secondRule, rows["Rule 2"]);
        MessageAssert.Fits($"lost writes {Lost(ProtocolVersion.V15)} → none*; stranded replicas 1.… % → none", rows["V2 gains"]);
        MessageAssert.Fits("nearly all of that; worse in accidental rebuilds (… %)", rows["V1.5 patched"]);
        MessageAssert.Fits("failover time … → … min; stalls without a control plane", rows["V2 costs"]);
        MessageAssert.Names(rows["Later"], "V2 recommended");
    }

    [Fact]
    public void One_cluster_gets_its_size()
    {
        var findings = ReviewTests.ReportOf("my-cluster", _scenarios).Findings;
        var rows = SlideOf(findings).Rows;
        MessageAssert.Fits($"rebuild beyond {DecidingFindings.RetentionIn(findings.Deciding!.Advice!)} of missed WAL", rows["Rule 1"]);
        Assert.Equal(_secondRule, rows["Rule 2"]);
        Assert.Empty(rows.Keys.Intersect(["Set", "Upgrade"]));
    }

    /// <summary>With one replica, writes stall during the outage. So the retention matters only once there is a second.</summary>
    [Fact]
    public void The_rules_are_those_of_the_curves_and_new_hardware_has_its_own_row()
    {
        ConfigChange[] alone = [new("--set", "parameters.replicas", "1"), new("--set", "parameters.retention_bytes", "1GiB")];
        var rows = SlideOf(ReviewTests.ReportOf("my-cluster", 1000, alone).Findings).Rows;
        MessageAssert.Fits("rebuild beyond 1 GiB of missed WAL", rows["Rule 1"]);
        MessageAssert.Fits("replicas 2; retention … GiB", rows["Upgrade"]);
    }

    [Fact]
    public void It_does_not_say_to_build_a_V2_that_loses_more_writes()
    {
        var (title, rows) = SlideOf(ReviewTests.ReportOf("disks", _scenarios).Findings);
        MessageAssert.Fits("If you build V2, …", title);
        MessageAssert.Fits("lost writes none → 1.… %…", rows["V2 costs"]);
        Assert.Equal(_secondRule, rows["Rule 2"]);
    }

    [Theory]
    [InlineData(99, "v1_5,v2")]
    [InlineData(300, "v1,v1_5")]
    public void A_sweep_that_cannot_advise_V2_has_no_decision(int count, string versions) =>
        Assert.Null(DecisionSection.Of(ReviewTests.ReportOf("regions", count, ConfigChange.OfVersions(versions)).Findings));

    private static (string Title, Dictionary<string, string> Rows) SlideOf(SweepFindings findings)
    {
        var slide = DecisionSection.Of(findings)!.Slide!;
        return (slide.Title, ((WordTable)slide.Picture).Rows.ToDictionary(row => row[0], row => row[1]));
    }
}
