using WalSweep.Analysis.Pages;

namespace WalSweep.Questions.Alternatives;

/// <summary>Writes an <see cref="EstimateTable"/> for a page, a file or a terminal.</summary>
internal static class EstimateWriter
{
    private const int _widestTable = 100;

    /// <summary>For a page and its CSV file.</summary>
    public static ReportTable ToReport(this EstimateTable table, string name, string caption)
    {
        TableColumns<EstimateRow> columns = [];
        void AddEnds(int index, IntervalColumns place)
        {
            if (table.Columns[index].Interval == place)
            {
                columns.Add($"{table.Columns[index].Name}_low", null, row => TableCells.Number(row.Cells[index].Interval.Low, ""));
                columns.Add($"{table.Columns[index].Name}_high", null, row => TableCells.Number(row.Cells[index].Interval.High, ""));
            }
        }

        foreach (var (index, column) in table.Columns.Index())
        {
            columns.Add(new ReportColumn(column.Name, column.Heading, column.IsNumber), row => CellOf(column, row.Cells[index]));
            AddEnds(index, IntervalColumns.Next);
        }

        for (var index = 0; index < table.Columns.Count; index++)
        {
            AddEnds(index, IntervalColumns.Last);
        }

        return columns.Of(name, caption, table.Rows, row => row.Version?.Name);
    }

    /// <summary>For a terminal. If the table is too wide, its first key gets lines of its own, and then remarks become footnotes.</summary>
    public static List<string> Lines(this EstimateTable table, int terminalWidth)
    {
        var width = Math.Min(terminalWidth, _widestTable);
        var canGroup = table.Shown(ColumnRole.Key).Count > 1;
        var remarks = table.Shown(ColumnRole.Remark);
        var lines = Layout(table, isGrouped: false).InOneBlock(width) ?? Layout(table, canGroup).InOneBlock(width);
        if (lines is not null)
        {
            return table.Shown(ColumnRole.Estimate).Count + remarks.Count == 0 ? [.. lines, "", EstimateTable.NothingMoves] : lines;
        }

        var footnotes = table.Rows.SelectMany(row => remarks.Select(column => row.Cells[column].Text)).Except([""]).ToList();
        lines = Layout(table, canGroup, footnotes).InOneBlock(width);
        return lines is null
            ? [.. Layout(table, isGrouped: false, repeatsNames: true).Lines(width)]
            : [.. lines, "", .. footnotes.Select((remark, index) => $"{MarkOf(index)} {remark}")];
    }

    private static ReportCell CellOf(EstimateColumn column, EstimateCell cell)
    {
        var written = cell.InFile is null ? TableCells.Number(cell.Value, cell.Text) : new(cell.Text, cell.InFile);
        var isIndented = cell.Text.StartsWith('\u00a0');
        return column.Interval == IntervalColumns.Next
            ? written with { Text = cell.Detail ?? cell.Text }
            : written with { Detail = cell.Detail, Lines = isIndented ? [$"  {cell.Text.TrimStart()}"] : null };
    }

    private static string MarkOf(int footnote) => footnote < 0 ? "" : $"({(char)('a' + footnote)})";

    private static TerminalLayout Layout(EstimateTable table, bool isGrouped, List<string>? footnotes = null, bool repeatsNames = false)
    {
        var keys = table.Shown(ColumnRole.Key);
        List<int> shown = [.. isGrouped ? keys[1..] : keys, .. table.Shown(ColumnRole.Estimate), .. table.Shown(ColumnRole.Remark)];
        string TextOf(EstimateRow row, int column) => footnotes is not null && table.Columns[column].Role == ColumnRole.Remark
            ? MarkOf(footnotes.IndexOf(row.Cells[column].Text))
            : row.Cells[column].Text;
        List<string[]> lines = [];
        foreach (var (index, row) in table.Rows.Index())
        {
            var beginsGroup = index == 0 || table.Rows[index - 1].Cells[keys[0]] != row.Cells[keys[0]];
            if (isGrouped && beginsGroup)
            {
                lines.Add([TextOf(row, keys[0]), .. shown[1..].Select(_ => "")]);
            }

            string[] line = [.. shown.Select(column => column != keys[0] || beginsGroup || repeatsNames ? TextOf(row, column) : "")];
            line[0] = isGrouped ? $"  {line[0]}" : line[0];
            lines.Add(line);
        }

        string[] headings = [.. shown.Select(column => column == keys[0] ? "" : table.Columns[column].Heading!)];
        return new(headings, lines, [.. shown.Select(column => table.Columns[column].IsNumber)]);
    }
}
