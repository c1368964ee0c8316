using WalSweep.Analysis.Pages;
using WalSweep.Questions.Goals;

namespace WalSweep.Questions.Nodes;

/// <summary>A line of the answer to a goal on nodes, and what it is called.</summary>
internal sealed record NodeGoal(string Name, GoalRow Row)
{
    /// <summary>Such as "V2 meets it with bandwidth at least 260 MB/s."</summary>
    public string Sentence => Row switch
    {
        { IsMet: false } => $"No value of {Row.Search.Setting.Key} is enough under {Name}.",
        { Search.Edges: [] } => $"{Name} meets it with any {Row.Search.Setting.Key}{Row.Proviso}.",
        _ => $"{Name} meets it if {Row.Search.Setting.Key} is {Row.Answer}.",
    };

    public static ReportTable TableOf(List<NodeGoal> goals)
    {
        var columns = new TableColumns<NodeGoal>
        {
            { new ReportColumn("name", "version", IsNumber: false), goal => ReportCell.Of(goal.Name) },
            { new ReportColumn("value", goals[0].Row.Search.Setting.Key, IsNumber: false), goal => ReportCell.Of(goal.Row.Answer) },
        };
        foreach (var measure in GoalRow.MeasuresOf(goals.ConvertAll(goal => goal.Row)))
        {
            columns.Add(measure.Key, $"{measure.Heading} there", goal => ReportCell.Of(goal.Row.TextOf(measure)));
        }

        return columns.Of("goal", "The values that meet the goal", goals, goal => goal.Row.Version.Name) with { IsOfPageOnly = true };
    }

    public static List<string> NotesOn(IEnumerable<GoalRow> rows)
    {
        var trials = rows.First().Search.Trials;
        var notes = new GoalAnswer(trials.Sweep, trials.Question, Scenarios: 0, [.. rows]).NotesOnRows;
        return rows.Any(row => row.Costs.Count > 0) ? [.. notes, "Each number is the worst among the values that its row allows."] : notes;
    }
}
