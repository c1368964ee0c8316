using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Fleet;

/// <summary>The answer of <c>walsweep fleet</c>: a year for each version, and for each value that is compared.</summary>
/// <param name="Fleet">Its classes have the versions that are shown.</param>
/// <param name="Years">By version, and then by value.</param>
/// <param name="Goals">By version, and then by class. Empty without a goal.</param>
internal sealed record FleetStudy(FleetSpec Fleet, List<FleetYear> Years, List<ClassGoal> Goals)
{
    /// <summary>Whether each version keeps acknowledged writes, if faults overlap.</summary>
    public List<SafetyFinding> Safety { get; private init; } = [];

    /// <summary>The main version's year without the values of a goal, which may be better. Null without a goal.</summary>
    public FleetYear? AsConfigured { get; private init; }

    /// <summary>The version whose classes are shown first: V2, if it is there.</summary>
    public ProtocolVersion Main => Fleet.Common.MainVersion;

    public int Scenarios => Years[0].Parts[0].Result.Scenarios;

    /// <summary>False if there is a goal, and no version meets it in all classes.</summary>
    public bool IsMet => Goals.Count == 0 || Goals.GroupBy(goal => goal.Version).Any(same => same.All(goal => goal.Own.IsMet));

    /// <summary><paramref name="questionOf"/> reads the options for a class, whose entry size converts their rates.</summary>
    /// <exception cref="ConfigException">The question does not suit the fleet.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static FleetStudy Run(FleetSpec given, Func<SweepConfig, ComparisonQuestion?> questionOf, Lab lab)
    {
        var questions = given.Classes.ConvertAll(one => questionOf(one.Config) ?? new(one.Config.Title, []));
        RequireSuitable(given, questions);
        var fleet = given with { Classes = [.. given.Classes.Zip(questions, WithShownVersions)] };
        if (questions[0] is GoalQuestion)
        {
            return Search(fleet, [.. questions.Cast<GoalQuestion>()], lab);
        }

        var combinations = questions.ConvertAll(question => question.Combinations());
        var plans = combinations[0].Select((_, index) => PlanOf(fleet, combinations.Select(ofClass => ofClass[index]))).ToList();
        var safety = InParallel.Begin(() => FleetSafety.Search(plans.SelectMany(plan => plan, (_, one) => one.Experiment), lab.Stop));
        FleetYear YearOf(ProtocolVersion version, int index) =>
            FleetYear.Simulate(plans[index], version, new(fleet.Common, (int)fleet.Common.Count), lab).WithSharedLink(lab) with
            {
                Condition = Change.Describe(combinations[0][index]),
                FileTag = plans.Count == 1 ? "" : FormattableString.Invariant($"{index + 1}"),
            };
        List<FleetYear> years = [.. fleet.Common.Protocols.SelectMany(version => plans.Select((_, index) => YearOf(version, index)))];
        return new(fleet, years, Goals: []) { Safety = safety.GetAwaiter().GetResult().WithLossesIn(years) };
    }

    private static FleetStudy Search(FleetSpec fleet, List<GoalQuestion> questions, Lab lab)
    {
        var scenarios = ClassGoal.ScenariosFor(questions[0], fleet.Common.Count);
        var asked = fleet.Common.Protocols.SelectMany(version => fleet.Classes.Zip(questions, (one, question) => (one, question, version)));
        var goals = lab.Map([.. asked], ask => ClassGoal.Find(fleet, ask.one, ask.version, ask.question, lab));
        FleetYear YearOf(ProtocolVersion version, IEnumerable<Change[]> valuesOfClasses)
        {
            var alone = fleet.Classes.ConvertAll(one => one with { Config = ClassGoal.Alone(one.Config, version).EndingAt(scenarios) });
            var plan = PlanOf(fleet with { Classes = alone }, valuesOfClasses);
            var year = FleetYear.Simulate(plan, version, new(fleet.Common, scenarios), lab);
            return year.WithSharedLink(lab) with { FileTag = version.Name };
        }

        List<FleetYear> years = [.. goals.GroupBy(goal => goal.Version, goal => goal.Values, YearOf)];
        var asConfigured = YearOf(fleet.Common.MainVersion, fleet.Classes.Select(_ => Array.Empty<Change>()));
        var safety = FleetSafety.Search(years.SelectMany(year => year.Parts, (_, part) => part.Experiment), lab.Stop);
        return new(fleet, years, [.. goals]) { Safety = safety.WithLossesIn(years), AsConfigured = asConfigured };
    }

    private static List<(FleetExperiment Experiment, Change[] Values)> PlanOf(
        FleetSpec fleet, IEnumerable<Change[]> valuesOfClasses) =>
    [
        .. from pair in fleet.Classes.Zip(valuesOfClasses)
           from experiment in fleet.ExperimentsOf(pair.First, pair.First.Config, pair.Second)
           select (experiment, pair.Second),
    ];

    private static VolumeClass WithShownVersions(VolumeClass volumes, ComparisonQuestion question) =>
        volumes with { Config = ValueComparison.WithRecommended(volumes.Config, question) };

    private static void RequireSuitable(FleetSpec fleet, List<ComparisonQuestion> questions)
    {
        static IEnumerable<string> TextsOf(ComparisonQuestion question) => question.Combinations().Select(Change.Describe);

        var first = questions[0];
        ConfigException Refusal(string message) => new([new(first.Terms[0].Place, "", message)]);
        foreach (var value in first.Keys.SelectMany(key => key.Values).OfType<SettingChange>())
        {
            var isSearchedOutages = first is GoalQuestion && value.Sets(WeatherParameters.Outages);
            if (FleetSpec.WhyNot(value.Setting, isSearchedOutages ? AutoSpec.Instance : value.Spec) is { } reason)
            {
                throw Refusal($"{value.Key}: {reason}");
            }
        }

        if (first is GoalQuestion search)
        {
            if (search.Goals.Exists(goal => goal.Measure == Measure.Lost))
            {
                throw Goal.Refusal("writes are mostly lost when faults overlap, and a fleet's incidents never do. Use walsweep check");
            }

            return;
        }

        // A key alone takes its values from the config, where each class or incident may have its own.
        var unlisted = first.Keys.FirstOrDefault(key => !key.IsListed && fleet.Common.Compare.All(term => term.Key != key.Name));
        var isOfIncidents = unlisted?.Parameter?.Section == ParameterSection.Weather;
        if (isOfIncidents || questions.Exists(other => !TextsOf(other).SequenceEqual(TextsOf(first))))
        {
            throw Refusal($"list the values to compare: {(unlisted ?? first.Keys[0]).Name}=VALUE,VALUE");
        }

        var pairs = fleet.Classes.Count * fleet.Incidents.Count * first.Combinations().Count;
        if (pairs > FleetSpec.MostPairs)
        {
            throw Refusal(FormattableString.Invariant(
                $"classes × incidents × values are {pairs:#,0}, and the limit is {FleetSpec.MostPairs:#,0}. Use {FleetSpec.OnlyOption}"));
        }
    }
}
