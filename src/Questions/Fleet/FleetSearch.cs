using WalSweep.Analysis.Experiments;
using WalSweep.Questions.Alternatives;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Fleet;

/// <summary>Answers a fleet's <c>--goal</c> under one version.</summary>
internal sealed class FleetSearch
{
    /// <summary>The far end of a class's values needs only a rough check, on this share of the usual nodes.</summary>
    private const double _shareForEnds = 1.0 / 64;

    /// <summary>If the losses are only shown, and no goal limits them, their chains begin with a round this many times smaller.</summary>
    private const int _fewerBesideOtherGoal = 4;

    private readonly FleetSpec _fleet;
    private readonly List<GoalQuestion> _questions;
    private readonly Lab _lab;
    private readonly YearSimulator _simulator;

    /// <summary>The size of each experiment that confirms an answer.</summary>
    private readonly int _scenarios;

    /// <summary>The first round of chains. A rare share needs more scenarios, but no more of these.</summary>
    private readonly int _chains;

    /// <summary><paramref name="questions"/> has one for each class.</summary>
    public FleetSearch(FleetSpec fleet, List<GoalQuestion> questions, ProtocolVersion version, Lab lab)
    {
        _scenarios = ClassGoal.ScenariosFor(fleet, questions[0]);
        _chains = (int)fleet.Common.Count;
        VolumeClass Under(VolumeClass one) => one with { Config = ClassGoal.WithOnly(one.Config, version).EndingAt(_scenarios) };
        _fleet = fleet with { Classes = fleet.Classes.ConvertAll(Under) };
        _questions = questions;
        _lab = lab;
        _simulator = new(version, lab);
    }

    private GoalQuestion Question => _questions[0];

    private bool PlacesCopies => Question.Setting == NodeParameters.Nodes || Question.Setting == VolumeParameters.Replicas;

    public FleetYear AsConfigured() => YearOf(FleetPlan.Of(_fleet));

    /// <summary>One value for all classes, searched on nodes. The year has that value, unless it is a load.</summary>
    public (NodeGoal Goal, FleetYear Year) ForAllClasses()
    {
        FleetPlan PlanWith(Change[] values) => FleetPlan.ForAll(_fleet, values);
        bool IsValid(VolumeClass volumes, Change[] own) =>
            SettingSearch.IsValid(volumes.Config, volumes.Config.Protocols[0], (SettingChange)own[0]);
        bool Allows(SettingChange value)
        {
            var plan = PlanWith([value]);

            // Nodes without a volume are whole at once, so enough of them would meet any goal.
            var hasEmptyNodes = value.Sets(NodeParameters.Nodes) && plan.NodeAfter(_fleet.Incidents[0]).Sum(one => one.Copies) < 1;
            var areValid = _fleet.Classes.Zip(plan.Values, IsValid).All(isValid => isValid);
            return areValid && !hasEmptyNodes && (!PlacesCopies || plan.WhyNotPlaced() is null);
        }

        var search = Search(_fleet.Common, Question, PlanWith, Allows);
        var row = new GoalRow(GoalRowKind.Version, search);
        var values = Question.IsAboutLoad ? [] : row.Edge;
        return (new(row.Version.Label, row), YearOf(PlanWith(values)) with { Condition = Change.Describe(values) });
    }

    /// <summary>A value for each class. Lone volumes find the way. A class is searched on nodes only if those do not confirm it.</summary>
    public (List<ClassGoal> Goals, FleetYear Year) ForEachClass()
    {
        var numbers = Enumerable.Range(0, _fleet.Classes.Count).ToList();
        if (Question.NeedsNodes)
        {
            ClassGoal FindWithOthers(int index) => ClassGoal.Of(_fleet.Classes[index], SearchOnNodes(FleetPlan.Of(_fleet), index, []));
            return ([.. _lab.Map(numbers, FindWithOthers)], AsConfigured());
        }

        ClassGoal FindAlone(int index) => ClassGoal.Find(_fleet, _fleet.Classes[index], _questions[index], _simulator, _lab);
        List<ClassGoal> goals = [.. _lab.Map(numbers, FindAlone)];
        var year = YearOf(PlanOf(goals));
        var areConfirmed = _lab.Map(numbers, index => IsConfirmed(goals, index, year));
        var open = numbers.FindAll(index => !areConfirmed[index]);
        if (open.Count == 0)
        {
            return (goals, year);
        }

        // A class that misses the goal can make the others miss it, as when its copies take all turns. So at first, the others have room.
        List<Change[]> roomy = [.. goals.Select((goal, index) => open.Contains(index) ? goal.FarEnd : goal.Values)];
        goals = FindOnNodes(goals, open, Question.IsAboutFact ? PlanOf(goals) : new(_fleet, roomy));
        year = YearOf(PlanOf(goals));
        bool IsMissedTogether(int index) => goals[index].IsMet && !Meets(Question, year.ByClass.ElementAt(index));
        var missed = Question.IsAboutFact ? [] : open.FindAll(IsMissedTogether);
        if (missed.Count == 0)
        {
            return (goals, year);
        }

        goals = FindOnNodes(goals, missed, PlanOf(goals));
        return (goals, YearOf(PlanOf(goals)));
    }

    /// <summary>Adds the overlaps to the year of an answer.</summary>
    public FleetYear WithOverlaps(FleetYear year) =>
        YearOverlaps.AddTo(year, Question.LimitsYearlyLosses ? _chains : _chains / _fewerBesideOtherGoal, start: 0, _lab);

    /// <summary>Whether a year's weighed incidents meet all goals.</summary>
    public static bool Meets(GoalQuestion question, FleetYear year)
    {
        var row = RowOf(year);
        return question.Goals.TrueForAll(goal => goal.IsMetBy(row, row));
    }

    private static ComparedRow RowOf(FleetYear year) => new(year.Version, [], year.Result, year.Result, CutOff: default);

    /// <summary>A fact is asked of one class at a time, while the others stay as they are. So no year has the values of all.</summary>
    private FleetPlan PlanOf(List<ClassGoal> goals) =>
        Question.IsAboutFact ? FleetPlan.Of(_fleet) : new(_fleet, goals.ConvertAll(goal => goal.Values));

    private FleetYear YearOf(FleetPlan plan) =>
        _simulator.WithSharedLink(_simulator.Of(plan, _scenarios, NodeSampleSize.Usual)) with { FileTag = _fleet.Common.Protocols[0].Name };

    /// <summary>Only a goal on lost writes needs chains while it searches.</summary>
    private FleetYear Sample(FleetPlan plan, NodeSampleSize nodes)
    {
        var year = _simulator.Of(plan, _scenarios, nodes);
        return Question.LimitsYearlyLosses ? YearOverlaps.AddTo(year, (int)(_chains * nodes.ShareOfUsual), nodes.Start, _lab) : year;
    }

    private bool IsConfirmed(List<ClassGoal> goals, int index, FleetYear year)
    {
        var goal = goals[index];
        if (!goal.IsMet)
        {
            return true;
        }

        bool IsClearlyMissedAt(SettingChange end)
        {
            var plan = PlanOf(goals).Narrowed(index, [.. goal.Besides, end]);
            var row = plan.WhyNotPlaced() is null ? RowOf(Sample(plan, new(Start: 0, _shareForEnds))) : null;
            return row is null || Question.Goals.Exists(one => one.IsClearlyMissedBy(row, row));
        }

        var search = goal.Used.Search;
        var allEnds = goal.Used.SearchesKey ? search.EndsOf(search.Ranges).Select(end => end.Value) : [];
        var ends = allEnds.Where(end => !goal.Values.Contains(end));
        var own = Question.IsAboutFact
            ? Sample(PlanOf(goals).Narrowed(index, goal.Values), NodeSampleSize.Usual)
            : year.ByClass.ElementAt(index);
        return Meets(Question, own) && !ends.Any(IsClearlyMissedAt);
    }

    /// <summary>Searches some classes again, each beside the others as a plan has them.</summary>
    private List<ClassGoal> FindOnNodes(List<ClassGoal> goals, List<int> open, FleetPlan others)
    {
        ClassGoal GoalAt(int index) =>
            open.Contains(index) ? goals[index].SearchedAgain(SearchOnNodes(others, index, goals[index].Besides)) : goals[index];
        return [.. _lab.Map([.. Enumerable.Range(0, goals.Count)], GoalAt)];
    }

    private GoalSearch SearchOnNodes(FleetPlan others, int index, Change[] besides)
    {
        FleetPlan PlanWith(Change[] values) => others.Narrowed(index, [.. besides, .. values]);
        bool Allows(SettingChange value) => !PlacesCopies || PlanWith([value]).WhyNotPlaced() is null;
        return Search(Change.SetAll(_fleet.Classes[index].Config, besides), _questions[index], PlanWith, Allows);
    }

    private GoalSearch Search(SweepConfig sweep, GoalQuestion question, Func<Change[], FleetPlan> planWith, Predicate<SettingChange> allows)
    {
        ExperimentResult ResultOf(NodeSampleSize nodes, Change[] values) => Sample(planWith(values), nodes).Result;
        return NodeSearch.Run(sweep, question, ClassGoal.AskedPerSimulated * _scenarios, _lab, ResultOf, allows);
    }
}
