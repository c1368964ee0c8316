using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Measures;

namespace WalSweep.Analysis.Studies;

/// <summary>A <see cref="StepChart"/> as a table of bars. A bar has a colour only where its step clearly moves it.</summary>
internal static class StepFigure
{
    internal const string FileName = "steps";

    internal static Figure Of(StepChart chart)
    {
        var columns = chart.Columns;
        CellLine[] LabelOf(StepRow row) => [new(chart.LabelOf(row), TextStyle.Strong), new(row.Words.Note, TextStyle.Note)];
        BarRow RowOf(StepRow row) => new([LabelOf(row), .. columns.Select(column => CellOf(chart.Table, row, column.Measure))]);
        var table = new BarTable(["", .. columns.Select(column => column.Heading)], chart.Table.Rows.ConvertAll(RowOf));
        return new(FileName, chart.Title, table) { Subtitle = chart.Caption, Note = chart.Origin };
    }

    private static CellLine[] CellOf(StepTable table, StepRow row, Measure measure)
    {
        var longest = table.Rows.Select(other => measure.Shown(other[measure])).Where(double.IsFinite).Append(0).Max();
        var (style, fill) = row == table.Rows[0] ? (TextStyle.Detail, Theme.Muted) : table.ClearChange(row, measure) switch
        {
            < 0 => (TextStyle.Strong.In(Theme.Better), Theme.Better),
            > 0 => (TextStyle.Strong.In(Theme.Worse), Theme.Worse),
            _ => (TextStyle.Detail.In(Theme.Muted), Theme.Neutral),
        };
        return [new(measure.Text(row[measure]), style), CellLine.Bar(measure.Shown(row[measure]) / longest, fill)];
    }
}
