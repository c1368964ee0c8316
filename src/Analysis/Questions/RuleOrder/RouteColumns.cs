using WalSweep.Analysis.Experiments;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Trials;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.RuleOrder;

/// <summary>A number of each row of a route. Less is better.</summary>
/// <param name="Name">Its name in files.</param>
/// <param name="Heading">Its name for people.</param>
/// <param name="Brief">The same for a terminal.</param>
/// <param name="Of">Its value.</param>
/// <param name="Text">Its value for people.</param>
internal sealed record RouteColumn(string Name, string Heading, string Brief, Func<BothResults, double> Of, Func<double, string> Text)
{
    /// <summary>The five measures of V2's design, and then the times and the WAL.</summary>
    public static IReadOnlyList<RouteColumn> All { get; } =
    [
        new("loss_share", "loses writes", "lost", sample => sample[Measure.Lost], Rare),
        new("leak_share", "discarded writes come back", "come back", sample => sample[Measure.Leaked], Rare),
        new("not_recovered_share", "not recovered", "not recovered", sample => sample[Measure.NotRecovered], NumberText.Percent),
        new("rebuilt_share", "rebuilt", "rebuilt", RebuiltShare, NumberText.Percent),
        new("rebuilt_by_accident_share", "rebuilt by accident", "by accident",
            sample => sample[TrialMeasures.ByAccident], NumberText.Percent),
        new("recovery_s_median", "recovery time, median", "median recovery", sample => sample[Measure.Median], NumberText.DurationOrNever),
        For(Measure.WithoutWrites, "without writes"),
        .. Measure.InEveryTable.Select(measure => For(measure, measure.Heading.Split(',')[0])),
    ];

    /// <summary>A row for each step, with what it changes.</summary>
    public static ReportTable Table(RulesAnswer answer)
    {
        string Brief(int row) => answer.Rows[row].Changes switch
        {
            [] => answer.Question.From.Label,
            [var only] => $"{row}. {only}",
            var several => $"{row}. {several.Sum(change => change.Rules.Count)} rules",
        };
        var columns = new TableColumns<(int Index, RouteRow Row)>
        {
            { "step", null, one => TableCells.Count(one.Index) },
            { new ReportColumn("change", "step", IsNumber: false), one => new(Brief(one.Index), string.Join(" + ", one.Row.Changes)) },
            { "safe", "safe", one => new ReportCell(one.Row.IsSafe ? "yes" : "no", one.Row.IsSafe ? "true" : "false") },
        };
        foreach (var column in All)
        {
            columns.Add(column.Name, column.Brief, one => column.CellOf(one.Row));
        }

        return columns.Of("rules", "", answer.Rows.Index());
    }

    public ReportCell CellOf(RouteRow row) => TableCells.Number(Of(row.Sample), Text(Of(row.Sample)));

    private static RouteColumn For(Measure measure, string brief) =>
        new(measure.Name, measure.Heading, brief, sample => sample[measure], measure.Text);

    private static double RebuiltShare(BothResults results) =>
        results.AsSwept.Trials!.Outcomes.Average(kind => kind is OutcomeKind.RebuiltByDecision or OutcomeKind.RebuiltByAccident ? 1 : 0);

    private static string Rare(double share) => share == 0 ? "none" : NumberText.RarePercent(share);
}
