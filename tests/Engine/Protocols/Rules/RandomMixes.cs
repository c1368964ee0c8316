namespace WalSweep.Tests.Engine.Rules;

internal static class RandomMixes
{
    /// <summary>Tests name seeds for their rare cases, and those seeds draw from these choices.</summary>
    private static readonly string[] _oldChoices = [.. Behaviour.Versions, Behaviour.LagLimit, Behaviour.Established];

    private static readonly Rule[] _rulesOfBreakEven = [Rule.Retention, Rule.Convergence, Rule.RebuildGrant];

    /// <summary>Any of the declared choices.</summary>
    public static RuleSet Draw(Random random) => DrawFrom(random, (_, _) => true);

    /// <summary>A seed keeps its mix when a choice is added.</summary>
    public static RuleSet DrawOldChoices(Random random) => DrawFrom(random, (rule, choice) => IsOld(choice) && !IsHeldV2(rule, choice));

    /// <summary>Any choices but those of V1.5 patched, and of <see cref="DrawWithBreakEven"/>, which need other scenarios.</summary>
    public static RuleSet DrawWithoutBreakEven(Random random) =>
        WithSome(DrawOldChoices(random), random, (rule, choice) => !IsOld(choice) && !IsOfBreakEven(rule, choice) && !IsOfPatch(choice));

    /// <summary>A mix that keeps WAL or copies as V1.5 patched does, or both.</summary>
    public static RuleSet DrawPatched(Random random)
    {
        var (rules, added) = (DrawWithoutBreakEven(random), random.Next(3));
        rules = added != 0 ? rules.With(Rule.Retention, Behaviour.AlwaysKept) : rules;
        return added != 1 ? rules.With(Rule.RebuildGrant, Behaviour.Streamed) : rules;
    }

    /// <summary>A mix that reserves, replays or copies as V2 recommended does.</summary>
    public static RuleSet DrawWithBreakEven(Random random)
    {
        var (rules, added) = (DrawWithoutBreakEven(random), random.Next(1, 8));

        // Only with both of these do reservations outlast a promotion.
        rules = random.Next(2) == 0 ? rules.With(Rule.Truncation, Behaviour.V2).With(Rule.Fencing, Behaviour.V2) : rules;
        foreach (var rule in _rulesOfBreakEven.Where((_, bit) => (added & (1 << bit)) != 0))
        {
            rules = rules.With(rule, Pick(random, rule, choice => IsOfBreakEven(rule, choice)));
        }

        // These come last, so that the seeds that tests name keep their other rules.
        var drawn = rules;
        return WithSome(drawn, random, (rule, choice) => IsOfPatch(choice) && !IsOfBreakEven(rule, drawn.ChoiceOf(rule)));
    }

    public static ProtocolVersion Version(RuleSet rules) => ProtocolVersion.Mix("mix", "Mix", rules);

    /// <summary>Takes each of some choices one time in three.</summary>
    private static RuleSet WithSome(RuleSet rules, Random random, Func<Rule, Choice, bool> isCandidate)
    {
        foreach (var rule in Rule.All)
        {
            foreach (var choice in rule.Choices.Where(choice => isCandidate(rule, choice)))
            {
                rules = random.Next(3) == 0 ? rules.With(rule, choice.Word) : rules;
            }
        }

        return rules;
    }

    private static bool IsOfPatch(Choice choice) => choice.Word is Behaviour.AlwaysKept or Behaviour.Streamed;

    private static bool IsOld(Choice choice) => _oldChoices.Contains(choice.Word);

    /// <summary>It differs from V2's choice only under <see cref="RebuildTail.Auto"/>.</summary>
    private static bool IsHeldV2(Rule rule, Choice choice) => rule == Rule.RebuildGrant && choice.Word == Behaviour.V21;

    private static bool IsOfBreakEven(Rule rule, Choice choice) => _rulesOfBreakEven.Contains(rule) && choice.Details.CopiesLive;

    private static RuleSet DrawFrom(Random random, Func<Rule, Choice, bool> isAllowed) =>
        Rule.All.Aggregate(RuleSet.Of(Behaviour.V1), (rules, rule) => rules.With(rule, Pick(random, rule, one => isAllowed(rule, one))));

    private static string Pick(Random random, Rule rule, Func<Choice, bool> isAllowed)
    {
        var allowed = rule.Choices.Where(isAllowed).ToList();
        return allowed[random.Next(allowed.Count)].Word;
    }
}
