using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>The numbers behind the charts of V2's limits.</summary>
internal static class ChartPoints
{
    internal const string Name = "v2-chart-points";

    internal static ReportTable Of(List<BoundaryRow> rows)
    {
        List<Plotted> points = [];
        foreach (var row in rows)
        {
            foreach (var chart in row.Plotted)
            {
                foreach (var curve in chart.Curves)
                {
                    var line = curve.Label == curve.Version?.Label ? curve.Version.Name : curve.Label;
                    points.AddRange(curve.Points.Select(point => new Plotted(row, chart.Measure, line, point)));
                }
            }
        }

        return new TableColumns<Plotted>
        {
            { Words("chart", "chart"), one => ReportCell.Of(one.Row.Name) },
            { Words("measure", "measure"), one => ReportCell.Of(one.Measure) },
            { Words("line", "line"), one => ReportCell.Of(one.Line) },
            { "x", "x", one => TableCells.Value(one.Point.X, Maps.AxisUnit.None) },
            { "scenarios", "scenarios", one => TableCells.Count(one.Point.Scenarios) },
            { "value", "value", one => TableCells.Value(one.Point.Y, Maps.AxisUnit.None) },
            { "value_low", null, one => Number(one.Point.Band?.Low) },
            { "value_high", null, one => Number(one.Point.Band?.High) },
            { Words("changes", null), one => ReportCell.Of(one.Row.Setup) },
        }.Of(Name, "Every point of these charts", points) with
        { IsFileOnly = true };
    }

    private static ReportCell Number(double? value) => TableCells.Number(value ?? double.NaN, "");

    private static ReportColumn Words(string name, string? heading) => new(name, heading, IsNumber: false);

    private sealed record Plotted(BoundaryRow Row, string Measure, string Line, ChartPoint Point);
}
