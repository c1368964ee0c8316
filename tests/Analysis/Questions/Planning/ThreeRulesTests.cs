using WalSweep.Analysis.Planning;
using WalSweep.Tests.Analysis.Reports;
using WalSweep.Tests.Sweep.Config;

namespace WalSweep.Tests.Analysis.Planning;

/// <summary>A report tests the three rules on its own config, and says what it finds.</summary>
public sealed class ThreeRulesTests
{
    [Fact]
    public void On_overnight_the_three_rules_end_the_losses_and_each_is_needed()
    {
        var rules = Of(Durability.SyncQuorum)!;
        Assert.Equal((692, 337), (rules.Before.CountOf(Promise.Lost), rules.Before.CountOf(Promise.CameBack)));
        Assert.Equal((0, 0, null), (rules.After.CountOf(Promise.Lost), rules.After.CountOf(Promise.CameBack), rules.StillBroken));
        Assert.Equal(
            [(Promise.Lost, null), (Promise.CameBack, 3), (Promise.Lost, 3)],
            rules.Without.Select(harm => (harm!.Promise, harm.Sequence?.Steps.Length)));
        Assert.StartsWith("First build the three rules.", BuildSection.FirstStep(rules), StringComparison.Ordinal);
    }

    /// <summary>A copy then outlasts its WAL, so V1.5 gives the replica up, and too few nodes are left to choose a primary.</summary>
    [Fact]
    public void Where_the_rules_are_not_enough_the_report_says_so() => Assert.Equal(
        "Three rules are not enough here: V1.5 with them can still be left without a primary.",
        BuildSection.FirstStep(Of(Durability.SyncQuorum, new ConfigChange("--set", "parameters.rebuild_tail", "rolling"))!));

    [Fact]
    [Heavy]
    public void Trials_that_were_cut_short_are_no_evidence_that_the_rules_are_enough()
    {
        var rules = Of(Durability.SyncQuorum, new("--set", "parameters.sync_interval", "10ms"), new("--count", "count", "100"))!;
        Assert.InRange(rules.After.CutShortShare, 0.5, 1);
        Assert.Equal((true, false), (rules.IsUndecided, rules.IsFirstStep));
    }

    [Fact]
    public void The_rules_are_not_advised_where_the_random_scenarios_show_no_gain()
    {
        var config = Configs.Parse("""{ "name": "x", "count": 300, "durability": "sync_all", "parameters": { "replicas": 1 } }""");
        var rules = ThreeRules.Of(config, Durability.SyncAll, new())!;
        Assert.False(rules.HelpsInSample);
        Assert.DoesNotContain("First build", BuildSection.FirstStep(rules), StringComparison.Ordinal);
    }

    [Fact]
    public void Where_V2_loses_more_writes_than_V1_5_the_report_does_not_call_it_safer()
    {
        var config = ConfigReader.LoadChanged(Golden.PathOf("configs/disks.json"), [new("--count", "count", "1000")]);
        var findings = new SimulatedFindings(config, 1000).Findings;
        var safety = SafetyCase.Of(findings);
        MessageAssert.InOrder(PromiseSection.InSample(findings, safety.Check!)!, "V1.5 loses acknowledged writes in none, and V2 in");
        Assert.DoesNotContain("V2 is safer", PromiseSection.Claim(findings, safety.Check!, safety.Rules!), StringComparison.Ordinal);
    }

    [Fact]
    public void A_short_sweep_gets_a_small_sample_unless_that_shows_no_loss()
    {
        var calm = Configs.Parse("""{ "name": "x", "count": 4000, "durability": "sync_all", "parameters": { "replicas": 1 } }""");
        Assert.Equal(4_000, ThreeRules.Of(calm, Durability.SyncAll, new())!.Before.Scenarios);
        Assert.Equal(3_000, Of(Durability.SyncQuorum, new ConfigChange("--count", "count", "4000"))!.Before.Scenarios);
    }

    [Fact]
    public void Under_best_effort_no_rule_is_claimed_to_help() => Assert.Null(Of(Durability.BestEffort));

    private static ThreeRules? Of(Durability mode, params ConfigChange[] changes) =>
        ThreeRules.Of(ConfigReader.LoadChanged(Golden.PathOf("configs/overnight.json"), changes), mode, new());
}
