using WalSweep.Analysis.Steps;
using WalSweep.Analysis.Text;
using WalSweep.Analysis.Verdicts;

namespace WalSweep.Analysis.Charts;

/// <summary>A <see cref="StepChart"/> as a table of bars. A bar has a colour only where its step clearly moves it.</summary>
internal sealed class StepFigure : Figure
{
    internal const string FileName = "steps";

    private const double _labelPx = 184, _narrowLabelPx = 148, _rowPx = 35, _gapPx = 12;
    private const int _narrowColumns = 3, _mostLabelLines = 4;

    private readonly StepChart _chart;
    private readonly List<StepRow> _rows;

    internal StepFigure(StepChart chart, FigureFrame frame)
        : base(frame.Name, chart.Title, chart.Caption, frame.WidthPx, mostTitleLines: 8, mostSubtitleLines: 12)
    {
        _chart = chart;
        _rows = chart.Table.Rows;
        var columns = chart.Columns;
        var (labelPx, perTable) = frame.IsNarrow ? (_narrowLabelPx, _narrowColumns) : (_labelPx, columns.Count);
        List<Action<ICanvas>> parts = [];
        var bottomPx = TopPx;
        foreach (var some in columns.Chunk(perTable))
        {
            var rows = _rows.Select(row => new BarRow(LabelOf(row, labelPx), [.. some.Select(one => CellOf(row, one.Measure))]));
            var table = new BarTable([.. some.Select(column => column.Heading)], [.. rows])
            {
                LabelPx = labelPx,
                ColumnPx = (InnerPx - labelPx) / perTable,
                RowPx = _rowPx,
            };
            var topPx = bottomPx;
            parts.Add(canvas => table.Draw(canvas, topPx));
            bottomPx += table.HeightPx + _gapPx;
        }

        string Values(StepRow row) =>
            string.Join(", ", columns.Select(column => $"{column.Heading} {StepChart.TextOf(column.Measure, row[column.Measure])}"));
        Description = string.Join("; ", _rows.Select(row => $"{chart.LabelOf(row)}: {Values(row)}"));
        Show(parts, bottomPx, [], chart.Origin);
    }

    public override string Description { get; }

    public override string StyleRules(bool isDark) => $$"""
        .ws .step-helps{fill:{{Palette.GreenLine(isDark)}}}
        .ws .step-costs{fill:{{Palette.VermillionText(isDark)}}}
        .ws .step-same{fill:{{Palette.Hatch(isDark)}}}
        .ws .step-muted{fill:{{Palette.Muted(isDark)}}}

        """;

    private List<(string Text, string Style)> LabelOf(StepRow row, double labelPx)
    {
        var widthPx = labelPx - BarTable.LabelIndentPx - 4;
        var boldPx = Theme.DetailSizePx * DisplayText.BoldFactor;
        var label = DisplayText.Wrap(DisplayText.Clean(_chart.LabelOf(row)), widthPx, boldPx, _mostLabelLines);
        var note = DisplayText.Wrap(DisplayText.Clean(row.Words.Note), widthPx, Theme.NoteSizePx, 1);
        return [.. label.ConvertAll(line => (line, "strong")), .. note.ConvertAll(line => (line, "note"))];
    }

    private BarCell CellOf(StepRow row, Measure measure)
    {
        var longest = _rows.Select(other => measure.Shown(other[measure])).Where(double.IsFinite).Append(0).Max();
        var (text, length) = (StepChart.TextOf(measure, row[measure]), measure.Shown(row[measure]) / longest);
        if (row == _rows[0])
        {
            return new(text, "detail", length, "step-muted");
        }

        return _chart.Table.ClearChange(row, measure) switch
        {
            < 0 => new(text, "strong step-helps", length, "step-helps"),
            > 0 => new(text, "strong step-costs", length, "step-costs"),
            _ => new(text, "detail step-muted", length, "step-same"),
        };
    }
}
