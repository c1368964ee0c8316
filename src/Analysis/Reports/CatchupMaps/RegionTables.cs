using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Regions;

namespace WalSweep.Analysis.Reports;

/// <summary>The numbers behind the two charts of where catch-up ends.</summary>
internal static class RegionTables
{
    /// <summary>A panel's scenarios beyond the axes get one more row, without a place.</summary>
    internal static ReportTable OfCells(List<RegionPanel> panels)
    {
        var hasRanges = panels.Exists(panel => panel.Retention?.FromBytes < panel.Retention?.ToBytes);
        List<ReportRow> rows = [];
        foreach (var (version, cells, retention) in panels)
        {
            var (fromBytes, toBytes) = retention ?? new(double.NaN, double.NaN);
            var kept = Numbers(fromBytes);
            var keptTo = hasRanges ? Numbers(toBytes) : [];
            var (outages, rates) = (RangesOf(cells.X), RangesOf(cells.Y));
            foreach (var (x, y) in PlotArea.CellsOf(cells.X, cells.Y))
            {
                if (cells[x, y].Total > 0)
                {
                    rows.Add(Row(version, [.. kept, .. outages[x], .. rates[y]], cells[x, y], keptTo));
                }
            }

            if (cells.Outside.Total > 0)
            {
                rows.Add(Row(version, [.. kept, .. Numbers(double.NaN, double.NaN, double.NaN, double.NaN)], cells.Outside, keptTo));
            }
        }

        string[] columns = ["retention_bytes", "outage_s_from", "outage_s_to", "write_bytes_per_s_from", "write_bytes_per_s_to"];
        return Table("regions-cells", "Outcomes by outage and write rate", columns, rows, hasRanges ? ["retention_bytes_to"] : []);
    }

    internal static ReportTable OfCliff(IEnumerable<CliffCurve> curves)
    {
        var points = curves.SelectMany(curve => curve.Points.Select(point => Row(
            curve.Source.Version, Numbers(curve.FromBytes, curve.ToBytes, point.From, point.To, point.Ratio), point.Outcomes)));
        string[] columns = ["retention_bytes_from", "retention_bytes_to", "ratio_from", "ratio_to", "ratio_median"];
        return Table("regions-ratio", "Outcomes by missed WAL ÷ retention", columns, points);
    }

    private static ReportCell[] Numbers(params double[] numbers) => Array.ConvertAll(numbers, number => TableCells.Number(number, ""));

    /// <summary>The ends of each cell. Thousands of rows share them, so they are formatted only once.</summary>
    private static List<ReportCell[]> RangesOf(Axis axis)
    {
        var unit = axis.EntryBytes ?? 1;
        ReportCell[] EndsOf(int cell) => Numbers(unit * axis.RangeOf(cell).From, unit * axis.RangeOf(cell).To);
        return [.. Enumerable.Range(0, axis.CellCount).Select(EndsOf)];
    }

    private static ReportRow Row(ProtocolVersion version, ReportCell[] place, OutcomeCounts outcomes, params ReportCell[] last) =>
        new([TableCells.Version(version), .. place, .. Numbers(outcomes.CaughtUp, outcomes.Rebuilt, outcomes.NotRecovered), .. last]);

    private static ReportTable Table(string name, string caption, string[] place, IEnumerable<ReportRow> rows, params string[] last)
    {
        string[] columns = ["protocol", .. place, "caught_up", "rebuilt", "not_recovered", .. last];
        return new(name, caption, [.. columns.Select(column => new ReportColumn(column, column))], [.. rows])
        {
            IsFileOnly = true,
            IsFolded = true,
        };
    }
}
