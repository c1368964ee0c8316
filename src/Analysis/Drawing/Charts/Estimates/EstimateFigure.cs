namespace WalSweep.Analysis.Charts;

/// <summary>An <see cref="EstimateChart"/> with its words. A slide writes those itself, and leaves them out here.</summary>
internal sealed class EstimateFigure : Figure
{
    private readonly EstimateTable _table;

    public EstimateFigure(EstimateTable table, FigureFrame frame, string title = "", string subtitle = "", string note = "")
        : base(frame.Name, title, subtitle, frame.WidthPx, mostTitleLines: 6)
    {
        _table = table;
        Chart = new(table, InnerPx, frame.HeightPx);
        Show([canvas => Chart.Draw(canvas, TopPx)], TopPx + Chart.HeightPx, [], note);
    }

    public EstimateChart Chart { get; }

    public double ChartTopPx => TopPx;

    public override string Description => string.Join("; ", _table.Rows.Select(Describe));

    public override string StyleRules(bool isDark) => EstimateChart.StyleRules(isDark);

    private string Describe(EstimateRow row)
    {
        static string TextOf(EstimateCell cell) => cell.Baseline is null ? cell.Text : $"{cell.Text} against {cell.Baseline.Text}";
        var keys = _table.Shown(ColumnRole.Key).Select(column => row.Cells[column].Text);
        var estimates = _table.Shown(ColumnRole.Estimate).Select(column => $"{_table.Columns[column].Heading} {TextOf(row.Cells[column])}");
        return $"{string.Join(", ", keys)}: {string.Join(", ", estimates)}";
    }
}
