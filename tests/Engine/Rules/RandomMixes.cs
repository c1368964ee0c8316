namespace WalSweep.Tests.Engine.Rules;

internal static class RandomMixes
{
    /// <summary>Each rule takes each of its choices equally often.</summary>
    public static RuleSet Draw(Random random) => Rule.All.Aggregate(
        RuleSet.Of(Behaviour.V1), (rules, rule) => rules.With(rule, rule.Choices[random.Next(rule.Choices.Count)].Behaviour));

    public static ProtocolVersion Version(RuleSet rules) => ProtocolVersion.Mix("mix", "Mix", rules);
}
