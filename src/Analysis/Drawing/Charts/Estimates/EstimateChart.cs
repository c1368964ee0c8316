using WalSweep.Analysis.Advice;

namespace WalSweep.Analysis.Charts;

/// <summary>An <see cref="EstimateTable"/> as a picture: its keys, a column of bars for each estimate, and its remarks.</summary>
internal sealed class EstimateChart
{
    private readonly EstimateTable _table;
    private readonly List<int> _keys;
    private readonly List<ProtocolVersion> _versions;
    private readonly bool _hasPairs;

    private EstimateChart(EstimateTable table)
    {
        _table = table;
        _keys = table.Shown(ColumnRole.Key);
        _versions = [.. table.Rows.Select(row => row.Version).OfType<ProtocolVersion>().Distinct()];
        _hasPairs = table.Rows.Any(row => row.Cells.Any(cell => cell.Baseline is not null));
    }

    internal static BarTable Of(EstimateTable table) => new EstimateChart(table).Build();

    /// <summary>The value lies above its baseline, as a name does above its note.</summary>
    private static CellLine[] PairOf(EstimateCell cell, EstimateCell baseline)
    {
        var largest = cell.FullScale ?? Math.Max(cell.Value, baseline.Value);
        CellLine LineOf(EstimateCell side, Impact impact)
        {
            var (fill, style) = impact switch
            {
                Impact.Better => (Theme.Better, TextStyle.Strong.In(Theme.Better)),
                Impact.Worse => (Theme.Worse, TextStyle.Strong.In(Theme.Worse)),
                _ => (Theme.Neutral, TextStyle.Detail),
            };
            return new CellLine(side.Text, style).After(side.Value == largest ? 1 : side.Value / largest, fill);
        }

        return [LineOf(cell, cell.Impact), LineOf(baseline, Impact.Unclear)];
    }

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

        // Rows with two bars would run into each other, so a line separates them.
        return new(headings, rows) { KeyCount = _keys.Count, HasRules = _hasPairs };
    }

    private CellLine[] CellOf(EstimateRow row, int column)
    {
        var cell = row.Cells[column];
        if (cell.Baseline is { } baseline)
        {
            return PairOf(cell, baseline);
        }

        // Among pairs, a single cell is only words.
        if (_hasPairs || _table.Columns[column].Role != ColumnRole.Estimate)
        {
            return [new(cell.Text, column == _keys[0] ? TextStyle.Strong : TextStyle.Detail), new(cell.Note ?? "", TextStyle.Note)];
        }

        var line = new CellLine(cell.EndlessText ?? cell.Text, TextStyle.Detail) { Tooltip = cell.Detail };
        var largest = _table.Rows.Select(other => other.Cells[column].Value).Where(double.IsFinite).Append(double.Epsilon).Max();
        var fill = VersionTheme.FillOf(row.Version is null ? 0 : VersionTheme.IndexOf(row.Version, _versions));
        var share = double.IsNaN(cell.Value) ? 0 : cell.Value / largest;
        return [cell.EndlessText is null ? line.After(share, fill) : line.After(double.PositiveInfinity, Theme.Neutral)];
    }
}
