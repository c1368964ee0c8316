using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;

namespace WalSweep.Analysis.Reports;

/// <summary>Tables that compare the simulated catch-up limits on a sweep's maps with the calculated limits.</summary>
internal static class CatchupLimitTables
{
    /// <summary>A summary by map and version, and a file with every row of every map. Empty if there is no catch-up limit.</summary>
    internal static ReportTable[] Of(SweepFindings findings, IEnumerable<MapCounts> maps)
    {
        List<MapBoundary> limits = [.. maps.Select(findings.CatchupLimitOf).OfType<MapBoundary>()];
        if (limits.Count == 0)
        {
            return [];
        }

        IEnumerable<Line> LinesOf(MapBoundary limit) =>
            findings.Config.Protocols.Select((version, index) => new Line(limit.Map.Map, version, limit.Comparisons[index].Rows));
        var lines = limits.SelectMany(LinesOf).ToList();
        var first = limits[0].Map.Map;
        return
        [
            new TableColumns<Line>
            {
                {
                    new ReportColumn("map", "map", IsNumber: false),
                    line => new($"{line.Map.X.Axis.Label} × {line.Map.Y.Axis.Label}", line.Map.Name)
                },
                { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Version) },
                { "rows_with_band", "map rows with data", line => TableCells.Count(line.Rows.Count(row => row.Boundary.HasBand)) },
                { "rows_with_boundary", "rows with a limit", line => TableCells.Count(line.Rows.Count(row => row.Boundary.IsOnMap)) },
                { "median_half_width_cells", "median error (±)", line => HalfWidth(line.Rows) },
                { "cells_compared", "cells compared", line => TableCells.Count(line.Rows.Sum(row => row.ComparedCount)) },
                { "cells_disagreeing", "cells that differ", line => TableCells.Count(line.Rows.Sum(row => row.Disagreeing.Count)) },
            }.Of($"boundaries-{first.Name}", $"Catch-up limit by {first.X.Axis.Label}: does it match the formula?", lines,
                line => line.Version.Name) with { IsFolded = true },
            new TableColumns<RowLine>
            {
                { new ReportColumn("map", "map", IsNumber: false), line => ReportCell.Of(line.Of.Map.Name) },
                { new ReportColumn("protocol", "version", IsNumber: false), line => TableCells.Version(line.Of.Version) },
                { "y_from", "from", line => Number(line.Of.Map.Y.Axis.RangeOf(line.Row.Index).From) },
                { "y_to", "to", line => Number(line.Of.Map.Y.Axis.RangeOf(line.Row.Index).To) },
                { "trials", "trials", line => TableCells.Count(line.Row.Boundary.Trials) },
                {
                    "estimate", "simulated limit",
                    line => At(line.Of, line.Row.Boundary.IsOnMap ? line.Row.Boundary.EstimateCells : double.NaN)
                },
                { "band_low", "interval from", line => At(line.Of, line.Row.Boundary.BandCells.Low) },
                { "band_high", "interval to", line => At(line.Of, line.Row.Boundary.BandCells.High) },
                { "analytic_low", "formula from", line => Number(line.Row.AnalyticLow) },
                { "analytic_high", "formula to", line => Number(line.Row.AnalyticHigh) },
                { "cells_compared", "cells compared", line => TableCells.Count(line.Row.ComparedCount) },
                { "cells_disagreeing", "cells that differ", line => TableCells.Count(line.Row.Disagreeing.Count) },
            }.Of($"boundary-rows-{first.Name}", $"Catch-up limit by {first.X.Axis.Label}, for each row of the map",
                lines.SelectMany(line => line.Rows.Select(row => new RowLine(line, row))),
                line => line.Of.Version.Name) with { IsFileOnly = true, IsFolded = true },
        ];
    }

    private static ReportCell HalfWidth(IReadOnlyList<ComparedRow> rows)
    {
        double[] halfWidths = [.. rows.Where(row => row.Boundary.IsOnMap).Select(row => row.Boundary.BandCells.HalfWidth).Order()];
        var median =
            halfWidths.Length == 0 ? double.NaN : (halfWidths[(halfWidths.Length - 1) / 2] + halfWidths[halfWidths.Length / 2]) / 2;
        return TableCells.Number(median,
            double.IsNaN(median) ? "–" : string.Create(CultureInfo.InvariantCulture, $"{median:0.##} {(median == 1 ? "cell" : "cells")}"));
    }

    /// <summary>A number that is only in files.</summary>
    private static ReportCell Number(double value) => TableCells.Number(value, "");

    private static ReportCell At(Line line, double cells) =>
        Number(double.IsNaN(cells) ? double.NaN : line.Map.X.Axis.ValueAt(cells / line.Map.X.Axis.CellCount));

    private sealed record Line(SweepMap Map, ProtocolVersion Version, IReadOnlyList<ComparedRow> Rows);

    private sealed record RowLine(Line Of, ComparedRow Row);
}
