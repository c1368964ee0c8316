using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Pages;
using WalSweep.Analysis.Trials;
using WalSweep.Sweep.Config;

namespace WalSweep.Cli;

/// <summary>The cells of one map as a table: outcomes and recovery times, a row for each cell and version with trials.</summary>
internal static class MapTable
{
    /// <summary>The table.</summary>
    /// <param name="config">The sweep.</param>
    /// <param name="map">The map.</param>
    public static ReportTable Of(SweepConfig config, MapCounts map)
    {
        var (x, y) = (map.Map.X.Axis, map.Map.Y.Axis);
        var columns = new TableColumns<(int Version, int X, int Y, OutcomeCounts Counts)>
        {
            { new ReportColumn("protocol", "version", IsNumber: false), cell => TableCells.Version(config.Protocols[cell.Version]) },
            { $"from_{x.Column}", $"{x.Label} from", cell => TableCells.From(x, cell.X) },
            { $"to_{x.Column}", "to", cell => TableCells.To(x, cell.X) },
            { $"from_{y.Column}", $"{y.Label} from", cell => TableCells.From(y, cell.Y) },
            { $"to_{y.Column}", "to", cell => TableCells.To(y, cell.Y) },
            { new ReportColumn("trials", "scenarios", BeginsGroup: true), cell => TableCells.Count(cell.Counts.Total) },
            OutcomeKinds.All.Select(outcome => (new ReportColumn(OutcomeKinds.Column(outcome), OutcomeKinds.Label(outcome)),
                (Func<(int Version, int X, int Y, OutcomeCounts Counts), ReportCell>)(cell => TableCells.Count(cell.Counts[outcome])))),
        };
        (int PerMille, string Name, string Heading)[] quantiles =
            [(500, "median", "recovery, median"), (900, "p90", "recovery, p90"), (990, "p99", "recovery, p99")];
        foreach (var (perMille, name, _) in quantiles)
        {
            columns.Add($"recovery_s_{name}", null, cell =>
                TableCells.CellTime(map.RecoveryS.Quantile(map.Cells.Of(cell.Version, cell.X, cell.Y), perMille)));
        }

        foreach (var (perMille, name, heading) in quantiles)
        {
            columns.Add(new ReportColumn($"recovery_or_never_s_{name}", heading, BeginsGroup: perMille == 500), cell =>
            {
                var timeS = map.RecoveryS.QuantileOrNever(map.Cells.Of(cell.Version, cell.X, cell.Y), cell.Counts, perMille);
                return double.IsPositiveInfinity(timeS) ? TableCells.TimeOrNever(timeS) : TableCells.CellTime(timeS);
            });
        }

        var cells = from version in Enumerable.Range(0, config.Protocols.Count)
                    from yIndex in Enumerable.Range(0, y.CellCount)
                    from xIndex in Enumerable.Range(0, x.CellCount)
                    let counts = map.Kinds.CellAt(version, xIndex, yIndex)
                    where counts.Total > 0
                    select (version, xIndex, yIndex, counts);
        return columns.Of($"cells-{map.Map.Name}", $"Outcomes and recovery times by {x.Label} and {y.Label}, cell by cell", cells,
            cell => config.Protocols[cell.Version].Name);
    }
}
