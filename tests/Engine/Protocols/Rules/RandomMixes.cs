namespace WalSweep.Tests.Engine.Rules;

internal static class RandomMixes
{
    /// <summary>Any choices but those of V2 recommended. Two are drawn last, so that a seed without them keeps its mix.</summary>
    public static RuleSet Draw(Random random, bool hasAllChoices = true)
    {
        Behaviour Any(Rule rule) => rule.Choices[random.Next(rule.Choices.Count(one => one.Behaviour < Behaviour.EvenEmpty))].Behaviour;
        var rules = Rule.All.Aggregate(RuleSet.Of(Behaviour.V1), (some, rule) => some.With(rule, Any(rule)));
        rules = hasAllChoices && random.Next(3) == 0 ? rules.With(Rule.EpochOnRestart, Behaviour.EvenEmpty) : rules;
        return hasAllChoices && random.Next(3) == 0 ? rules.With(Rule.Promotion, Behaviour.LagAndEpoch) : rules;
    }

    /// <summary>A mix with at least one of the three values that V2 recommended adds.</summary>
    public static RuleSet DrawWithBreakEven(Random random)
    {
        var (rules, added) = (Draw(random), random.Next(1, 8));
        rules = (added & 1) != 0 ? rules.With(Rule.Retention, Behaviour.BreakEven) : rules;
        rules = (added & 2) != 0 ? rules.With(Rule.Convergence, Behaviour.BreakEven) : rules;
        rules = (added & 4) != 0 ? rules.With(Rule.RebuildGrant, Behaviour.LiveCopy) : rules;

        // Only with both of these do reservations outlast a promotion.
        return random.Next(2) == 0 ? rules.With(Rule.Truncation, Behaviour.V2).With(Rule.Fencing, Behaviour.V2) : rules;
    }

    public static ProtocolVersion Version(RuleSet rules) => ProtocolVersion.Mix("mix", "Mix", rules);
}
