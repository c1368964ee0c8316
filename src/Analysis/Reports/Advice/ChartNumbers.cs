using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Reports;

/// <summary>One measure at one point of a chart.</summary>
internal sealed record ChartValue(Measure Measure, Measured Number)
{
    /// <summary>In the file.</summary>
    internal string Name { get; init; } = Measure.Name;

    internal string Text => Measure.Format(Number.Value);
}

/// <summary>A point of a chart. <c>Line</c> and <c>X</c> name it in the file, and <c>Label</c> on the page.</summary>
internal sealed record ChartRow(string Line, double X, string Label, long Scenarios, List<ChartValue> Values);

/// <summary>The numbers behind a slide's chart. <c>Changes</c> are the settings that all its points have.</summary>
internal sealed record ChartNumbers(string Chart, string Corner, string Changes, List<ChartRow> Rows)
{
    internal const string FileName = "v2-chart-points";

    /// <summary>The table below the chart.</summary>
    internal ReportTable OnPage()
    {
        var columns = new TableColumns<ChartRow> { { Words("point", Corner), row => ReportCell.Of(row.Label) } };
        foreach (var (index, value) in Rows[0].Values.Index())
        {
            columns.Add(value.Name, value.Measure.Heading, row => ReportCell.Of(row.Values[index].Text));
        }

        columns.Add("scenarios", "scenarios", row => TableCells.Count(row.Scenarios));
        return columns.Of($"numbers-{Chart.Replace('_', '-')}", "The numbers of this chart", Rows) with { IsOfPageOnly = true };
    }

    /// <summary>One file for all charts. Null if the report has none.</summary>
    internal static ReportSection? FileSection(SweepFindings findings)
    {
        ChartNumbers?[] charts =
            [RetentionSection.NumbersOf(findings), ChaseSection.NumbersOf(findings), BreakEvenSection.NumbersOf(findings)];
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
            { "x", "x", point => TableCells.Value(point.Row.X, Maps.AxisUnit.None) },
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
