using WalSweep.Analysis.Planning;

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
        Assert.EndsWith("no two of them are enough.", PromiseSection.Claim(rules), StringComparison.Ordinal);
        Assert.StartsWith("Build the three rules first.", BuildSection.FirstStep(rules), StringComparison.Ordinal);
    }

    /// <summary>A copy then outlasts its WAL, so V1.5 gives the replica up, and too few nodes are left to choose a primary.</summary>
    [Fact]
    public void Where_the_rules_are_not_enough_the_report_says_so() => Assert.Equal(
        "Three rules are not enough here: V1.5 with them can still be left without a primary.",
        BuildSection.FirstStep(Of(Durability.SyncQuorum, new ConfigChange("--set", "parameters.rebuild_tail", "rolling"))!));

    [Fact]
    public void Under_best_effort_no_rule_is_claimed_to_help() => Assert.Null(Of(Durability.BestEffort));

    private static ThreeRules? Of(Durability mode, params ConfigChange[] changes) =>
        ThreeRules.Of(ConfigReader.LoadChanged(Golden.PathOf("configs/overnight.json"), changes), mode, new());
}
