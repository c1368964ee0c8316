using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Studies;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Nodes;
using WalSweep.Sweep.Running;

namespace WalSweep.Questions.Fleet;

/// <summary>The answer of <c>walsweep fleet</c>: a year for each version, and for each value that is compared.</summary>
/// <param name="Fleet">Its classes have the versions that are shown.</param>
/// <param name="Years">By version, and then by value.</param>
/// <param name="Goals">By version, and then by class. Empty unless each class has a goal of its own.</param>
internal sealed record FleetStudy(FleetSpec Fleet, List<FleetYear> Years, List<ClassGoal> Goals)
{
    /// <summary>V2 recommended may fill the WAL device, so a fair comparison lets V2 do that too.</summary>
    public static Variant MoreRetention { get; } = Design.Of(ProtocolVersion.V2).With(ChangeSet.LargestRetention)
        .AsVariant("v2_more_retention", "V2 with more retention", ProtocolVersion.V2);

    /// <summary>Null without a goal.</summary>
    public GoalQuestion? Question { get; private init; }

    public bool HasGoal => Question is not null;

    /// <summary>By version. Empty unless one value must serve all classes.</summary>
    public List<NodeGoal> GoalsOfAll { get; private init; } = [];

    /// <summary>Whether each version keeps acknowledged writes, if faults overlap.</summary>
    public List<SafetyFinding> Safety { get; private init; } = [];

    /// <summary>The main version's year without the values of a goal, which may be better. Null without a goal.</summary>
    public FleetYear? AsConfigured { get; private init; }

    /// <summary>The version whose classes are shown first: V2, if it is there.</summary>
    public ProtocolVersion Main => Fleet.Common.MainVersion;

    /// <summary>False if there is a goal, and no version meets it in all classes.</summary>
    public bool IsMet => !HasGoal || GoalsOfAll.Exists(goal => goal.Row.IsMet)
        || Years.Exists(year => Goals.Count > 0 && GoalsOf(year).All(goal => goal.Own.IsMet) && MissedTogether(year).Count == 0);

    public IEnumerable<ClassGoal> GoalsOf(FleetYear year) => Goals.Where(goal => goal.Version.Equals(year.Version));

    /// <summary>The classes whose values met the goal when they were found, but miss it beside the values of all others.</summary>
    public List<string> MissedTogether(FleetYear year) =>
    [
        .. from pair in GoalsOf(year).Zip(year.ByClass)
           where !Question!.IsAboutFact && pair.First.IsMet && !FleetSearch.Meets(Question, pair.Second)
           select pair.First.Class.Name,
    ];

    /// <summary><paramref name="questionOf"/> reads the options for a class, whose entry size converts their rates.</summary>
    /// <exception cref="ConfigException">The question does not suit the fleet.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static FleetStudy Run(FleetSpec given, Func<SweepConfig, ComparisonQuestion?> questionOf, Lab lab)
    {
        var questions = given.Classes.ConvertAll(one => questionOf(one.Config) ?? new(one.Config.Title, []));
        RequireSuitable(given, questions);
        var fleet = WithShownVersions(given, questions);
        return questions[0] is GoalQuestion ? Search(fleet, [.. questions.Cast<GoalQuestion>()], lab) : Compare(fleet, questions, lab);
    }

    private static FleetStudy Compare(FleetSpec fleet, List<ComparisonQuestion> questions, Lab lab)
    {
        var combinations = questions.ConvertAll(question => question.Combinations());
        var plans = combinations[0].Select((_, index) => new FleetPlan(fleet, combinations.ConvertAll(ofClass => ofClass[index]))).ToList();
        plans.ForEach(plan => plan.RequirePossible());
        var experiments = plans.SelectMany(plan => plan.Experiments(), (_, one) => one.Experiment);
        var safety = InParallel.Begin(() => FleetSafety.Search(experiments, lab.Stop));
        FleetYear YearOf(ProtocolVersion version, int index) => new YearSimulator(version, lab).Precisely(plans[index]) with
        {
            Condition = Change.Describe(combinations[0][index]),
            FileTag = plans.Count == 1 ? "" : FormattableString.Invariant($"{index + 1}"),
        };
        var asked = fleet.Common.Protocols.SelectMany(version => plans.Select((_, index) => (Version: version, Index: index)));
        List<FleetYear> years = [.. lab.Map([.. asked], one => YearOf(one.Version, one.Index))];
        return new(fleet, years, Goals: []) { Safety = safety.GetAwaiter().GetResult().WithLossesIn(years) };
    }

    private static FleetStudy Search(FleetSpec fleet, List<GoalQuestion> questions, Lab lab)
    {
        var question = questions[0];
        var searchesLoad = question.Setting == NodeParameters.Bandwidth || question.Setting == NodeParameters.Nodes;
        FleetPlan.Of(fleet).RequirePossible(checksLink: !searchesLoad);
        FleetSearch Under(ProtocolVersion version) => new(fleet, questions, version, lab);
        FleetStudy study;
        if (question.IsOfAllClasses)
        {
            var answers = lab.Map(fleet.Common.Protocols, version => Under(version).ForAllClasses());
            study = new(fleet, [.. answers.Select(one => one.Year)], Goals: []) { GoalsOfAll = [.. answers.Select(one => one.Goal)] };
        }
        else
        {
            var answers = lab.Map(fleet.Common.Protocols, version => Under(version).ForEachClass());
            study = new(fleet, [.. answers.Select(one => one.Year)], [.. answers.SelectMany(one => one.Goals)])
            {
                AsConfigured = question.IsAboutFact ? null : Under(fleet.Common.MainVersion).AsConfigured(),
            };
        }

        var safety = FleetSafety.Search(study.Years.SelectMany(year => year.Parts, (_, part) => part.Experiment), lab.Stop);
        List<FleetYear> years = [.. lab.Map(study.Years, year => Under(year.Version).WithOverlaps(year))];
        return study with { Question = question, Years = years, Safety = safety.WithLossesIn(years) };
    }

    private static FleetSpec WithShownVersions(FleetSpec fleet, List<ComparisonQuestion> questions)
    {
        var configs = fleet.Classes.Zip(questions, (one, question) => ValueComparison.WithRecommended(one.Config, question)).ToList();
        if (questions[0].Keys.Count == 0 && NeedsMoreRetention(fleet, configs[0].Protocols))
        {
            configs = configs.ConvertAll(config =>
                config.With([.. config.Protocols.SelectMany(one => one == ProtocolVersion.V2 ? [one, MoreRetention] : new[] { one })]));
        }

        return fleet with { Classes = [.. fleet.Classes.Zip(configs, (one, config) => one with { Config = config })] };
    }

    private static bool NeedsMoreRetention(FleetSpec fleet, IReadOnlyList<ProtocolVersion> versions)
    {
        static bool AllowsIt(VolumeClass one) => ChangeList.Allows(one.Config, ProtocolVersion.V2, [ChangeSet.LargestRetention]);
        static double LeastRetention(SpaceSpecs specs) => specs.Support(VolumeParameters.RetentionBytes).Min;

        // An "auto" retention already keeps all the WAL that is worth a replay.
        static bool GetsMore(VolumeClass one) => !one.Config.Specs.HasAutoRetention
            && LeastRetention(one.Config.Specs.For(MoreRetention)) > LeastRetention(one.Config.Specs);

        var comparesBoth = versions.Contains(ProtocolVersion.V2) && versions.Contains(ProtocolVersion.V2Recommended);
        var isListed = versions.Any(version => version.Name == MoreRetention.Name || version.Label == MoreRetention.Label);
        return comparesBoth && !isListed && fleet.AllClasses.TrueForAll(AllowsIt) && fleet.Classes.Exists(GetsMore);
    }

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
            if (search.LimitsYearlyLosses && fleet.Incidents.TrueForAll(one => one.IsRolling))
            {
                throw Goal.Refusal($"{Measure.Lost.Key} needs an incident that is not rolling, because only those can overlap");
            }

            if (search.Goals.Exists(goal => goal.Measure == Measure.RollingTime) && !fleet.Incidents.Exists(one => one.IsRolling))
            {
                throw Goal.Refusal($"{Measure.RollingTime.Key} needs an incident with \"{FleetSpec.RollingKey}\": true");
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
