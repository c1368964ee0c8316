using WalSweep.Questions.RuleOrder;

namespace WalSweep.Tests.Repository.Claims;

/// <summary>Whether the plan in docs/gallery/rules.svg depends on the numbers that fleet assumes.</summary>
public sealed class PlanClaimsTests
{
    private const string _file = "tests/Repository/Claims/plans.txt", _page = "tests/Repository/Claims/plans.md";
    private const int _mixes = 200;

    private static readonly SweepConfig _fleet = ConfigReader.Load(ShippedConfigs.PathOf("fleet"));

    /// <summary>A plan is its smallest safe changes, and then its next two steps.</summary>
    private static readonly (string Text, Func<string[], bool> Holds)[] _claims =
    [
        ("The four rules are the smallest safe change", plan => plan[0] == "epoch_on_restart + truncation + fencing + promotion"),
        ("The next step is to keep more WAL", plan => plan[1] == "keep more WAL"),
        ("The one after it is a faster control plane", plan => plan[2] == "a faster control plane"),
    ];

    [Fact]
    [BeforePublishing]
    public void The_recorded_plans_are_those_of_today()
    {
        var plans = InParallel.Map([.. Enumerable.Range(0, _mixes)], PlanOf);
        Golden.Check(_file, string.Concat(plans.Select(line => $"{line}\n")));
    }

    [Fact]
    public void The_summary_says_how_often_each_step_stays_the_same()
    {
        var plans = Recorded().Select(line => line.Split(" | ")[1..]).ToList();
        Assert.Equal(_mixes, plans.Count);
        var lines = from claim in _claims
                    let count = plans.Count(claim.Holds)
                    select $"| {(count >= _mixes * 19 / 20 ? "" : "*Not claimed:* ")}{claim.Text} | {count} |";
        DerivedTable.Check(_page, "## How much of it rests on guesses?", ["| claim | holds in |", "|---|--:|", .. lines]);
    }

    private static string[] Recorded() => Golden.Read(_file).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Each mix has 1,500 scenarios in each half, and sequences of three steps.</summary>
    private static string PlanOf(int seed)
    {
        var route = new RulesStudy(
            new(Mix.Draw(_fleet, seed).Config, ProtocolVersion.V15, RulesQuestion.V23Established) { Scenarios = 1500, Faults = 3 },
            new() { MaxDegreeOfParallelism = 1 }).FindRoute(mostSteps: 3);
        static string Names(IEnumerable<ChangeSet>? changes) => changes is null ? "nothing" : string.Join(" + ", changes);
        var safe = route.Kept == Promises.OfSafety ? string.Join(" or ", route.Smallest.Select(Names)) : "no safe set";
        var (second, third) = (route.Steps.ElementAtOrDefault(1), route.Steps.ElementAtOrDefault(2));
        return FormattableString.Invariant($"{seed} | {safe} | {Names(second?.Changes)} | {Names(third?.Changes)}");
    }
}
