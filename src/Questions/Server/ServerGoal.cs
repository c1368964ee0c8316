using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Measures;
using WalSweep.Questions.Fleet;
using WalSweep.Questions.Goals;
using WalSweep.Questions.Nodes;

namespace WalSweep.Questions.Server;

/// <summary>The answer to a server's <c>--goal</c>: the values of a key that meet it, for each version and schedule.</summary>
internal sealed record ServerGoal(GoalQuestion Question, List<NodeGoal> Rows, ProtocolVersion Main)
{
    /// <summary>The size of the largest sample that the search asks for. That one gets the usual number of nodes.</summary>
    private const int _askedScenarios = 1 << 15;

    public string Title => Question.Statement(whose: "", noun: "volume", Rows[0].Row);

    public bool IsMet => Rows.Exists(goal => goal.Row.IsMet);

    /// <summary>The first row of the main version that meets the goal, or else its first.</summary>
    public NodeGoal Leading => Rows.Where(goal => goal.Row.Version.Equals(Main)).MaxBy(goal => goal.Row.IsMet)!;

    /// <exception cref="ConfigException">The question does not suit a node.</exception>
    /// <exception cref="OperationCanceledException">Cancellation was requested.</exception>
    public static ServerGoal Run(ServerSetup setup, GoalQuestion question, Lab lab)
    {
        if (question.LimitsYearlyLosses)
        {
            throw Goal.Refusal("writes are mostly lost when incidents overlap, and a server has only one. Use walsweep fleet");
        }

        if (question.Goals.Exists(goal => goal.Measure == Measure.RollingTime))
        {
            throw Goal.Refusal($"{Measure.RollingTime.Key} is about all nodes. Use walsweep fleet");
        }

        var given = question.Keys[0].Values[0];
        if (setup.WhyInvalid([given]) is { } reason)
        {
            throw Goal.Refusal(reason);
        }

        // The searched key has one value here, so the values that the block lists for it add no rows.
        var choices = setup.ChoicesWith([ServerSetup.Listed.Any(given.Sets) ? [given] : []]);
        string NameOf(ServerChoice choice) => ServerText.NameOf(setup, choice, choices, question.Setting);
        var asked = from version in setup.Config.Protocols
                    from choice in choices.DistinctBy(NameOf)
                    select (Version: version, Choice: choice);
        NodeGoal Find((ProtocolVersion Version, ServerChoice Choice) ask)
        {
            var search = Search(setup, question, ask.Version, ask.Choice, lab);
            return new($"{ask.Version.Label}{NameOf(ask.Choice)}", new(GoalRowKind.Version, search));
        }

        return new(question, [.. lab.Map([.. asked], Find)], setup.Config.MainVersion);
    }

    private static GoalSearch Search(ServerSetup setup, GoalQuestion question, ProtocolVersion version, ServerChoice choice, Lab lab)
    {
        var sweep = Change.SetAll(setup.Config.With([version]), choice.Values);
        var measures = new Experiment(version, new(sweep, Count: 0), FleetYear.Measures).Tallied();
        ExperimentResult Simulate(NodeSampleSize scenarios, Change[] values)
        {
            var source = new NodeSource(setup.ClassesWith(choice.With(values).Values), version);
            var experiment = new NodeExperiment(source, choice.Order, measures, lab);
            return experiment.ResultOf(experiment.Simulate(scenarios.Start, scenarios.CountFor(source)));
        }

        bool Allows(SettingChange value) => ServerSetup.Listed.Any(value.Sets) || setup.WhyInvalid([value]) is null;
        return NodeSearch.Run(sweep, question, _askedScenarios, lab, Simulate, Allows);
    }
}
