using WalSweep.Analysis.Experiments;
using WalSweep.Questions.Goals;

namespace WalSweep.Questions.Nodes;

/// <summary>The scenarios of nodes that stand for one sample of a search.</summary>
/// <param name="Start">The number of the first.</param>
/// <param name="ShareOfUsual">Their count, as a share of <see cref="NodeSource.UsualScenarios"/>.</param>
internal readonly record struct NodeSampleSize(long Start, double ShareOfUsual)
{
    public static NodeSampleSize Usual => new(Start: 0, ShareOfUsual: 1);

    public int CountFor(NodeSource source) => (int)Math.Ceiling(ShareOfUsual * source.UsualScenarios);
}

/// <summary>The search of <c>--goal</c>, with whole nodes in place of single volumes.</summary>
internal static class NodeSearch
{
    /// <summary>Finds the values of the key that meet the goals.</summary>
    /// <param name="sweep">It has one version.</param>
    /// <param name="question">The key and the goals.</param>
    /// <param name="scenarios">The size of the search's largest sample, which gets the usual number of nodes.</param>
    /// <param name="lab">Its threads and its cancellation.</param>
    /// <param name="simulate">Gives the result of a sample with some values.</param>
    /// <param name="allows">Whether the nodes can run with a value.</param>
    public static GoalSearch Run(
        SweepConfig sweep, GoalQuestion question, int scenarios, Lab lab, Func<NodeSampleSize, Change[], ExperimentResult> simulate,
        Predicate<SettingChange>? allows = null)
    {
        ExperimentResult Simulate(ScenarioSet asked, Change[] values) =>
            simulate(new(asked.Start, (double)asked.Count / scenarios), values);
        var trials = new GoalTrials(sweep, question, scenarios, lab, Simulate) { Allows = allows };
        return new GoalSearch(trials, question.Setting, question.Conditions).Run();
    }
}
