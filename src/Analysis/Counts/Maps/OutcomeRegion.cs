namespace WalSweep.Analysis.Maps;

/// <summary>What a map shows for a cell, from the best outcome to the worst.</summary>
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

    internal static OutcomeRegion OfTrial(OutcomeKind trial) => trial switch
    {
        OutcomeKind.CaughtUp => OutcomeRegion.CatchesUp,
        OutcomeKind.NotRecovered => OutcomeRegion.NeverRecovers,
        _ => OutcomeRegion.Rebuilds,
    };

    /// <summary>The share of a map's scenarios that have their cell's commonest outcome.</summary>
    internal static double ExplainedShare(OutcomeGrid grid) => (double)grid.Each.Sum(Commonest) / grid.Inside.Total;

    /// <summary>How many scenarios have the commonest of the three outcomes.</summary>
    internal static long Commonest(OutcomeCounts cell) => Math.Max(cell.NotRecovered, Math.Max(cell.CaughtUp, cell.Rebuilt));

    internal static string NameOf(OutcomeRegion region) => region switch
    {
        OutcomeRegion.CatchesUp => "catches up",
        OutcomeRegion.Rebuilds => "rebuilds",
        _ => "never recovers",
    };
}
