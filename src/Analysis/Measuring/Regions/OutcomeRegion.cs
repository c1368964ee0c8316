using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Regions;

/// <summary>What the report's map shows for a cell.</summary>
internal enum OutcomeRegion
{
    CatchesUp,
    Rebuilds,
    NeverRecovers,
}

internal static class OutcomeRegions
{
    /// <summary>Above this share, a cell is in the third region, although most of its replicas may recover.</summary>
    internal const double MostStrandedShare = 0.2;

    /// <summary>Null for a cell without scenarios.</summary>
    internal static OutcomeRegion? Of(OutcomeCounts cell) => cell switch
    {
        { Total: 0 } => null,
        _ when cell.NotRecovered > MostStrandedShare * cell.Total => OutcomeRegion.NeverRecovers,
        _ => cell.CaughtUp > cell.Rebuilt ? OutcomeRegion.CatchesUp : OutcomeRegion.Rebuilds,
    };

    /// <summary>The share of a map's scenarios that have their cell's commonest outcome.</summary>
    internal static double ExplainedShare(OutcomeGrid grid)
    {
        var cells = Enumerable.Range(0, grid.X.CellCount).SelectMany(_ => Enumerable.Range(0, grid.Y.CellCount), (x, y) => grid[x, y]);
        return (double)cells.Sum(cell => Math.Max(cell.NotRecovered, Math.Max(cell.CaughtUp, cell.Rebuilt))) / grid.Inside.Total;
    }
}
