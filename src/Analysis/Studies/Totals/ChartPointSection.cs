using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Studies;

/// <summary>The points of all charts of the deck, as one file.</summary>
internal static class ChartPointSection
{
    internal const string FileName = "v2-chart-points";

    internal static ReportSection? Of(SweepFindings findings)
    {
        var curves = CurveLab.Limits.Select(limit => findings.CurveOf(limit)).OfType<LimitCurve>().Select(CurveSection.NumbersOf);
        ChartNumbers?[] charts =
        [
            .. curves, ProgressSection.NumbersWithDeadDisk(findings.Progress), ChaseSection.NumbersOf(findings),
            .. ChangeSection.NumbersOf(findings),
        ];
        var points = from chart in charts.OfType<ChartNumbers>()
                     from index in Enumerable.Range(0, chart.Rows[0].Values.Count)
                     from row in chart.Rows
                     select new Point(chart, row, row.Values[index]);
        static ReportCell Number(double value) => TableCells.Number(value, "");
        var table = new TableColumns<Point>
        {
            { Words("chart", "chart"), point => ReportCell.Of(point.Chart.Chart) },
            { Words("measure", "measure"), point => ReportCell.Of(point.Value.Name) },
            { Words("line", "line"), point => ReportCell.Of(point.Row.Line) },
            { "x", "x", point => TableCells.Value(point.Row.X, AxisUnit.None) },
            { "scenarios", "scenarios", point => TableCells.Count(point.Row.Scenarios) },
            { "value", "value", point => TableCells.Number(point.Value.Number.Value, point.Value.Text) },
            { "value_low", null, point => Number(point.Value.Number.Interval.Low) },
            { "value_high", null, point => Number(point.Value.Number.Interval.High) },
            { Words("changes", null), point => ReportCell.Of(point.Chart.Changes) },
        }.Of(FileName, "Every point, with its 95 % interval", points);
        return table.Rows.Count == 0 ? null : new(FileName, "The points of the charts") { Tables = [table with { IsFileOnly = true }] };
    }

    private static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

    private sealed record Point(ChartNumbers Chart, ChartRow Row, ChartValue Value);
}
