using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.RuleOrder;

/// <summary>A measure of each row of a route, with its name in files and a heading that fits a terminal.</summary>
internal sealed record RouteColumn(Measure Measure, string Name, string Brief)
{
    /// <summary>The five measures of V2's design, and then the times and the WAL.</summary>
    public static IReadOnlyList<RouteColumn> All { get; } =
    [
        new(Measure.Lost, "loss_share", "lost"),
        new(Measure.Leaked, "leak_share", "come back"),
        new(Measure.NotRecovered, "not_recovered_share", Measure.NotRecovered.Heading),
        new(Measure.FirstRebuilt, "rebuilt_share", Measure.FirstRebuilt.Heading),
        new(Measure.ByAccident, "rebuilt_by_accident_share", "by accident"),
        new(Measure.FirstMedian, Measure.FirstMedian.Name, Measure.FirstMedian.Heading),
        new(Measure.WithoutWrites, Measure.WithoutWrites.Name, "without writes"),
        new(Measure.MeanPeakWal, Measure.MeanPeakWal.Name, Measure.MeanPeakWal.Heading),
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

    public ReportCell CellOf(RouteRow row) => TableCells.Number(row.Sample[Measure], Measure.Text(row.Sample[Measure]));
}
