using System.Collections;
using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Pages;

/// <summary>
/// The columns of a table, each with the function that makes its cell, so that headings and cells always match. For example <c>{
/// "trials", "scenarios", line => TableCells.Count(line.TrialCount) }</c>.
/// </summary>
internal sealed class TableColumns<TRow> : IEnumerable
{
    private readonly List<(ReportColumn Column, Func<TRow, ReportCell> Of)> _columns = [];

    /// <summary>A column of numbers. The page does not show it if its heading is null.</summary>
    internal void Add(string name, string? heading, Func<TRow, ReportCell> of) => Add(new ReportColumn(name, heading), of);

    internal void Add(ReportColumn column, Func<TRow, ReportCell> of) => _columns.Add((column, of));

    internal void Add(IEnumerable<(ReportColumn Column, Func<TRow, ReportCell> Of)> columns) => _columns.AddRange(columns);

    /// <summary>An estimate. The page shows its interval beside it; files have a column for each end.</summary>
    internal void Add(ReportColumn column, Func<TRow, (double Value, Interval Interval)> of, Func<TRow, double, string> text)
    {
        Add(column, row =>
        {
            var (value, interval) = of(row);
            var estimate = text(row, value);
            return TableCells.Number(value, estimate.Length == 0 || double.IsNaN(interval.HalfWidth)
                ? estimate
                : interval.Around(value, number => text(row, number)));
        });
        Add($"{column.Name}_low", null, row => TableCells.Number(of(row).Interval.Low, ""));
        Add($"{column.Name}_high", null, row => TableCells.Number(of(row).Interval.High, ""));
    }

    /// <summary>Builds the table. <paramref name="versionOf"/> gives the versions with which the page hides a row.</summary>
    internal ReportTable Of(string name, string caption, IEnumerable<TRow> rows, Func<TRow, string?>? versionOf = null)
    {
        // Loops, because LINQ would be compiled for every row type, which takes longer than building the table.
        List<ReportRow> made = [];
        foreach (var row in rows)
        {
            var cells = new ReportCell[_columns.Count];
            for (var column = 0; column < cells.Length; column++)
            {
                cells[column] = _columns[column].Of(row);
            }

            made.Add(new ReportRow(cells, versionOf?.Invoke(row)));
        }

        return new(name, caption, _columns.ConvertAll(column => column.Column), made);
    }

    public IEnumerator GetEnumerator() => _columns.GetEnumerator();
}
