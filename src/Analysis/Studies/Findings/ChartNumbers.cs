using WalSweep.Analysis.Measures;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Studies;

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
    /// <summary>The table below the chart.</summary>
    internal ReportTable OnPage()
    {
        var columns = new TableColumns<ChartRow>
        {
            { new ReportColumn("point", Corner, IsNumber: false), row => ReportCell.Of(row.Label) },
        };
        foreach (var (index, value) in Rows[0].Values.Index())
        {
            columns.Add(value.Name, value.Measure.Heading, row => ReportCell.Of(row.Values[index].Text));
        }

        columns.Add("scenarios", "scenarios", row => TableCells.Count(row.Scenarios));
        return columns.Of($"numbers-{Chart.Replace('_', '-')}", "The numbers of this chart", Rows) with { IsOfPageOnly = true };
    }
}
