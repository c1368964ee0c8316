using WalSweep.Analysis.Planning;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the plan in docs/plan.md depends on the numbers that overnight assumes.</summary>
public sealed class PlanClaimsTests
{
    private const int _mixes = 200;

    private static readonly (string Text, Func<Route, bool> Holds)[] _claims =
    [
        ("The three rules are enough, and no fewer others are", route => route.Kept == SafetyJudge.Safe
            && route.Smallest.SelectMany(rules => rules).All(rule => rule.Name is "promotion" or "epoch_on_restart" or "truncation")),
        ("All three are needed", route => route.Smallest is [{ Count: 3 }]),
        ("The next step is to keep more WAL", route => NameOf(route, step: 1) == "keep more WAL"),
        ("The one after it is a faster control plane", route => NameOf(route, step: 2) == "a faster control plane"),
    ];

    /// <summary>Each mix has 1,500 scenarios in each half, and sequences of three steps.</summary>
    [Fact]
    [Heavy]
    public void The_manual_says_how_often_each_step_stays_the_same()
    {
        var routes = Enumerable.Range(0, _mixes).AsParallel().AsOrdered().Select(seed => new RulesStudy(
            new(Mix.Draw(seed).Config, ProtocolVersion.V15, RulesQuestion.DefaultTarget) { Scenarios = 1500, Faults = 3 },
            new() { MaxDegreeOfParallelism = 1 }).FindRoute(mostSteps: 3)).ToList();
        var lines = from claim in _claims
                    let count = routes.Count(claim.Holds)
                    select $"| {(count >= _mixes * 19 / 20 ? "" : "*Not claimed:* ")}{claim.Text} | {count} |";
        DerivedTable.Check("docs/plan.md", "## How much of it rests on guesses?", ["| claim | holds in |", "|---|--:|", .. lines]);
    }

    private static string NameOf(Route route, int step) => string.Join(' ', route.Steps.ElementAtOrDefault(step)?.Changes ?? []);
}
