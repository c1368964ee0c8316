using WalSweep.Analysis.Charts;

namespace WalSweep.Questions.Alternatives;

/// <summary>An <see cref="EstimateTable"/> as a picture: its keys, a column of bars for each estimate, and its remarks.</summary>
internal sealed class EstimateChart
{
    private readonly EstimateTable _table;
    private readonly List<int> _keys;
    private readonly List<ProtocolVersion> _versions;

    private EstimateChart(EstimateTable table)
    {
        _table = table;
        _keys = table.Shown(ColumnRole.Key);
        _versions = [.. table.Rows.Select(row => row.Version).OfType<ProtocolVersion>().Distinct()];
    }

    internal static BarTable Of(EstimateTable table) => new EstimateChart(table).Build();

    private BarTable Build()
    {
        List<int> columns = [.. _keys, .. _table.Shown(ColumnRole.Estimate), .. _table.Shown(ColumnRole.Remark)];
        var headings = columns.ConvertAll(column => _table.Columns[column].Heading!);
        List<BarRow> rows = [.. _table.Rows.Select(row => new BarRow(columns.ConvertAll(column => CellOf(row, column))))];
        if (columns.Count == _keys.Count)
        {
            headings.Add("");
            rows.ForEach(row => row.Cells.Add([new(row == rows[0] ? EstimateTable.NothingMoves : "", TextStyle.Detail)]));
        }

        return new(headings, rows) { KeyCount = _keys.Count, HasRules = false };
    }

    private CellLine[] CellOf(EstimateRow row, int column)
    {
        var cell = row.Cells[column];
        if (_table.Columns[column].Role != ColumnRole.Estimate)
        {
            return [new(cell.Text, column == _keys[0] ? TextStyle.Strong : TextStyle.Detail)];
        }

        var line = new CellLine(cell.EndlessText ?? cell.Text, TextStyle.Detail) { Tooltip = cell.Detail };
        var largest = _table.Rows.Select(other => other.Cells[column].Value).Where(double.IsFinite).Append(double.Epsilon).Max();
        var fill = VersionTheme.FillOf(row.Version is null ? 0 : VersionTheme.IndexOf(row.Version, _versions));
        var share = double.IsNaN(cell.Value) ? 0 : cell.Value / largest;
        return [cell.EndlessText is null ? line.After(share, fill) : line.After(double.PositiveInfinity, Theme.Neutral)];
    }
}
