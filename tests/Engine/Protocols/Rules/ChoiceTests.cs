namespace WalSweep.Tests.Engine.Rules;

/// <summary>A choice does only what its declaration says.</summary>
public sealed class ChoiceTests
{
    /// <summary>It has every hook, so it can stand in for any rule.</summary>
    private static readonly Choice _callsV2 = new Choice<ProtocolV2>("same_as_v2", "calls V2's policy")
    {
        Lagging = ProtocolV2.CanAttemptCatchup,
        Recoverability = ProtocolV2.RecoverabilityPolicy,
        RebuildGrant = ProtocolV2.GrantsRebuild,
        Rejoin = ProtocolV2.RestartRejoinPolicy,
        Convergence = (in view) => ProtocolV2.CatchupConvergencePolicy(in view),
        Promotion = ProtocolV2.PromotionPolicy,
    };

    private static readonly Choice _callsRecommended = new Choice<ProtocolV2Recommended>("same_as_recommended", "calls its policy")
    {
        Retention = ProtocolV2Recommended.ReserveWhileAway,
        Convergence = ProtocolV2Recommended.CatchupConvergencePolicy,
    };

    public static TheoryData<ScenarioFamily> Families => [.. Enum.GetValues<ScenarioFamily>()];

    [Theory]
    [MemberData(nameof(Families))]
    public void A_choice_that_only_calls_a_version_gives_its_outcomes(ScenarioFamily family)
    {
        var (next, v2, recommended) = (family.Drawing(75), MixOf(_ => _callsV2), MixOf(_ => _callsRecommended));
        for (var trial = 0; trial < 500; trial++)
        {
            var scenario = next();
            Assert.Equal(OutcomeText.Of(scenario.Run(ProtocolVersion.V2)), OutcomeText.Of(scenario.Run(v2)));
            Assert.Equal(OutcomeText.Of(scenario.Run(ProtocolVersion.V2Recommended)), OutcomeText.Of(scenario.Run(recommended)));
        }
    }

    [Theory]
    [MemberData(nameof(Families))]
    public void A_choice_that_only_calls_V2_equals_V2s_choice_in_any_mix(ScenarioFamily family)
    {
        var (next, random) = (family.Drawing(76), new Random(76));
        for (var trial = 0; trial < 500; trial++)
        {
            var (scenario, replaced) = (next(), Rule.All[trial % Rule.All.Count]);
            var rules = RandomMixes.Draw(random).With(replaced, Behaviour.V2);
            var mix = MixOf(rule => rule == replaced ? _callsV2 : rules.ChoiceOf(rule));
            Assert.Equal(OutcomeText.Of(scenario.Run(RandomMixes.Version(rules))), OutcomeText.Of(scenario.Run(mix)));
        }
    }

    [Fact]
    public void A_choices_own_hook_decides_and_allocates_nothing()
    {
        var refuses = new Choice<ProtocolV2>("refuses", "refuses every gap") { Recoverability = (in _) => new(false, Cause.NotRetained) };
        var mix = MixOf(rule => rule == Rule.Recoverability ? refuses : _callsV2);
        Fault[] outage = [new(1, FaultKind.LinkDown, Node: 1), new(6, FaultKind.LinkUp, Node: 1)];
        var (volume, state) = (ScenarioParameters.For(outage, p => p with { WriteRatePerS = 2_000 }), new TrialState());
        Assert.Equal(RecoveryPath.Catchup, Simulation.Run(ProtocolVersion.V2, new Scenario(in volume, outage)).Path);
        Assert.Equal(RecoveryPath.Rebuild, Simulation.Run(mix, new Scenario(in volume, outage)).Path);
        Assert.Equal(0, Allocations.EachTime(() => Simulation.Run(mix, new Scenario(in volume, outage), ref state)));
    }

    [Fact]
    public void Every_choice_fits_a_rule_set()
    {
        Assert.InRange(Rule.All.Count, 1, RuleSet.MostRules);
        foreach (var rule in Rule.All)
        {
            Assert.True(rule.Choices.Count <= RuleSet.MostChoices, $"RuleSet packs {RuleSet.MostChoices} choices, but {rule} has more");
            foreach (var choice in rule.Choices)
            {
                var rules = RuleSet.Of(Behaviour.V23).With(rule, choice.Word);
                Assert.Same(choice, rules.ChoiceOf(rule));
                Assert.DoesNotContain(rules.DifferencesFrom(RuleSet.Of(Behaviour.V23)), other => other != rule);
            }
        }
    }

    /// <summary>A hook under another rule would never be asked.</summary>
    [Fact]
    public void A_choice_declares_only_the_hook_of_its_rule() => Assert.Empty(
        from rule in Rule.All
        from choice in rule.Choices
        from hook in typeof(Choice).GetProperties()
        where hook.GetValue(choice) is Delegate && typeof(Rule).GetField(hook.Name)!.GetValue(null) != rule
        select $"{rule}: {choice} has the hook {hook.Name}");

    [Fact]
    public void The_random_mixes_draw_every_declared_choice()
    {
        var random = new Random(77);
        IEnumerable<string> NeverDrawn(params Func<Random, RuleSet>[] draws)
        {
            var mixes = draws.SelectMany(draw => Enumerable.Range(0, 500).Select(_ => draw(random))).ToList();
            return from rule in Rule.All
                   from choice in rule.Choices
                   where !mixes.Exists(mix => mix.ChoiceOf(rule) == choice)
                   select $"{rule}: {choice}";
        }

        Assert.Empty(NeverDrawn(RandomMixes.Draw));

        // The second simulator gets these. DefaultTailAgreementTests adds the choice that differs only under "auto".
        Assert.Equal(["rebuild_grant: v2_1"], NeverDrawn(RandomMixes.DrawWithoutBreakEven, RandomMixes.DrawWithBreakEven));
    }

    private static ProtocolVersion MixOf(Func<Rule, Choice> choiceOf) => ProtocolVersion.MixOf("mix", "Mix", choiceOf);
}
