using System.Runtime;

namespace WalSweep.Tests.Engine.Rules;

/// <summary>A mix of rules is data, and behaves as the versions that its rules come from.</summary>
[Sampled]
public sealed class MixTests
{
    private static readonly ProtocolVersion[] _versions = [.. ProtocolVersion.Generations, .. ProtocolVersion.Successors];
    private static readonly ProtocolVersion[] _earlierDesigns = [ProtocolVersion.V21, ProtocolVersion.V22, ProtocolVersion.V23];

    public static TheoryData<ScenarioFamily> Families => [.. Enum.GetValues<ScenarioFamily>()];

    [Theory]
    [MemberData(nameof(Families))]
    public void A_mix_with_every_rule_of_a_version_gives_its_outcomes_to_the_bit(ScenarioFamily family)
    {
        ProtocolVersion[] compiled = [.. _versions, ProtocolVersion.WithRules("amended", "Amended", AmendedRules.List)];
        var next = family.Drawing(TestSample.Seed + 71);
        var mixes = Array.ConvertAll(compiled, version => RandomMixes.Version(version.Rules!.Value));
        for (var trial = 0; trial < TestSample.Size(small: 250, full: 1000, longest: 100_000); trial++)
        {
            var scenario = next();
            foreach (var (version, mix) in compiled.Zip(mixes))
            {
                Assert.Equal(OutcomeText.Of(scenario.Run(version)), OutcomeText.Of(scenario.Run(mix)));
            }
        }
    }

    [Theory]
    [MemberData(nameof(Families))]
    public void Random_mixes_keep_the_invariants_and_give_the_same_outcome_in_every_scope(ScenarioFamily family)
    {
        var (next, random, state) = (family.Drawing(TestSample.Seed + 72), new Random(72), new TrialState());
        for (var trial = 0; trial < TestSample.Size(small: 1000, full: 5000, longest: 500_000); trial++)
        {
            var (scenario, mix) = (next(), RandomMixes.Version(RandomMixes.Draw(random)));
            var invariants = default(InvariantObserver);
            invariants.Reset();
            try
            {
                var watched = Simulation.Run(mix, scenario.Scenario, ref state, ref invariants);
                Assert.Equal(OutcomeText.Of(watched), OutcomeText.Of(scenario.Run(mix)));
            }
            catch (Exception failure) when (failure is ModelViolationException or Xunit.Sdk.XunitException)
            {
                Assert.Fail($"trial {trial}: {failure.Message}\n{mix.Rules}\n{RandomSweepTests.Trace(scenario, mix)}");
            }
        }
    }

    [Fact]
    public void V2_amended_is_compiled_with_every_detail_of_its_list() => Assert.All(
        typeof(IRules).GetProperties(),
        detail => Assert.Equal(detail.GetValue(new MixedRules(AmendedRules.List)), detail.GetValue(default(AmendedRules))));

    [Fact]
    public void V2_recommended_is_compiled_with_every_detail_of_its_list() => Assert.All(
        typeof(IRules).GetProperties(),
        detail => Assert.Equal(
            detail.GetValue(new MixedRules(ProtocolV2Recommended.List)), detail.GetValue(default(Compiled<ProtocolV2Recommended>))));

    [Fact]
    public void Every_choice_of_every_rule_changes_some_outcome()
    {
        var random = new Random(73);

        // No family loses a disk.
        Fault[] emptyRestart = [new(1, FaultKind.DiskLoss), new(2, FaultKind.RestartSameAddress)];
        Func<TestScenario>[] sources =
        [
            .. Enum.GetValues<ScenarioFamily>().Select(family => family.Drawing(73)),
            () => new(ScenarioParameters.For(emptyRestart, p => p), emptyRestart),
        ];
        bool Differ(Rule rule, string one, string other) => Enumerable.Range(0, 20_000).Any(trial =>
        {
            var (scenario, rest) = (sources[trial % sources.Length](), RandomMixes.Draw(random));
            string Under(string choice) => OutcomeText.Of(scenario.Run(RandomMixes.Version(rest.With(rule, choice))));
            return Under(one) != Under(other);
        });
        Assert.Empty(from rule in Rule.All
                     from one in rule.Choices
                     from other in rule.Choices.TakeWhile(earlier => earlier != one)
                     where !Differ(rule, one.Word, other.Word)
                     select $"{rule}: {one} and {other}");
    }

    [Fact]
    public void Hundreds_of_mixes_allocate_nothing_and_are_not_compiled_one_by_one()
    {
        var (random, scenario, state) = (new Random(74), ScenarioFamily.Failovers.Drawing(74)(), new TrialState());
        ProtocolVersion[] Draw() => [.. Enumerable.Range(0, 500).Select(_ => RandomMixes.Version(RandomMixes.Draw(random)))];
        void Run(ProtocolVersion[] mixes)
        {
            foreach (var mix in mixes)
            {
                Simulation.Run(mix, scenario.Scenario, ref state);
            }
        }

        var (first, second) = (Draw(), Draw());
        Run(first);
        long compiled = JitInfo.GetCompiledMethodCount(currentThread: true);
        Run(second);
        Assert.InRange(JitInfo.GetCompiledMethodCount(currentThread: true) - compiled, 0, 20);
        Assert.Equal(0, Allocations.EachTime(() => Run(second)));
    }

    [Fact]
    public void The_manual_shows_each_rule_under_each_version()
    {
        var main = _versions.Except(_earlierDesigns);
        var rows = from rule in Rule.All
                   from choice in rule.Choices.Index()
                   where !IsOfEarlierDesign(choice.Item)
                   let isFirstOfAxis = choice.Index == 0 && Rule.All.First(other => other.Axis == rule.Axis) == rule
                   select $"| {(isFirstOfAxis ? $"**{rule.Axis}**" : "")} | {(choice.Index == 0 ? $"`{rule}`" : "")} "
                       + $"| {NamesOf(rule, choice.Item, main)} | {choice.Item.Phrase} |";
        DerivedTable.Check("docs/rules.md", "## The rules", ["| axis | rule | value | what it does |", "|---|---|---|---|", .. rows]);
    }

    [Fact]
    public void The_manual_shows_each_rule_in_which_an_earlier_design_differs_from_V2()
    {
        var rows = from rule in Rule.All
                   from choice in rule.Choices.Where(IsOfEarlierDesign)
                   select $"| `{rule}` | {NamesOf(rule, choice, _versions)} | {choice.Phrase} |";
        DerivedTable.Check(
            "docs/earlier-designs.md", "## Their rules in a variant", ["| rule | value | what it does |", "|---|---|---|", .. rows]);

        foreach (var rule in Rule.All)
        {
            var listed = rule.Choices.Where(IsOfEarlierDesign).Select(choice => choice.Word).ToList();
            var unlisted = _earlierDesigns.Select(version => version.Rules!.Value[rule]).Except(listed);
            Assert.All(unlisted, word => Assert.Equal(ProtocolVersion.V2.Rules!.Value[rule], word));
        }
    }

    private static bool IsOfEarlierDesign(Choice choice) => _earlierDesigns.Any(version => version.Name == choice.Word);

    /// <summary>A choice is named after the versions that have it, unless it has a word of its own.</summary>
    private static string NamesOf(Rule rule, Choice choice, IEnumerable<ProtocolVersion> versions)
    {
        if (!Behaviour.Versions.Contains(choice.Word))
        {
            return $"`{choice.Word}`";
        }

        return string.Join(", ", versions.Where(version => version.Rules!.Value[rule] == choice.Word).Select(version => $"`{version}`"));
    }
}
