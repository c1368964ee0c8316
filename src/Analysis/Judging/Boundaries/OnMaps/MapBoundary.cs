using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// For each version on a map, the catch-up limit: where most replicas stop catching up. It is compared with the calculated limits.
/// </summary>
internal sealed class MapBoundary
{
    private MapBoundary(MapCounts map, IReadOnlyList<ProtocolVersion> versions, LimitsOfSweep limits)
    {
        Map = map;
        Limits = limits.Over(map.Map);
        Assumptions = limits.AssumptionsOver(map.Map);
        Bands = [.. Enumerable.Range(0, versions.Count).Select(protocolIndex => BandOf(map.Kinds, protocolIndex))];
        Comparisons = [.. versions.Select(Compare)];
    }

    /// <summary>The map.</summary>
    public MapCounts Map { get; }

    /// <summary>The limits of all versions; may be empty.</summary>
    public IReadOnlyList<AnalyticLimit> Limits { get; }

    /// <summary>What all limits assume, a sentence each.</summary>
    internal IReadOnlyList<string> Assumptions { get; }

    /// <summary>The catch-up limit of each version, row by row.</summary>
    public IReadOnlyList<BoundaryBand> Bands { get; }

    /// <summary>The comparison of each version's catch-up limit with its calculated limits.</summary>
    public IReadOnlyList<BoundaryComparison> Comparisons { get; }

    /// <summary>
    /// Finds a map's catch-up limits, in tens of microseconds per row and version. Null unless the horizontal axis measures a backlog,
    /// since the share that catches up must fall along it.
    /// </summary>
    /// <param name="map">The map.</param>
    /// <param name="versions">The versions of the sweep, in the order of the counts.</param>
    /// <param name="limits">The limits of the sweep.</param>
    public static MapBoundary? Of(MapCounts map, IReadOnlyList<ProtocolVersion> versions, LimitsOfSweep limits) =>
        map.Map.X.CountsWhatWasMissed ? new MapBoundary(map, versions, limits) : null;

    /// <summary>The catch-up limit of one version, row by row. The share that catches up must never rise along a row.</summary>
    public static BoundaryBand BandOf(CellKinds outcomes, int protocolIndex)
    {
        var (trials, caughtUp) = Counts(outcomes, protocolIndex);
        var band = BoundaryBand.Of(outcomes.X.CellCount, trials, caughtUp);
        return outcomes.X.HasListedValues ? band.BetweenValues() : band;
    }

    /// <summary>One catch-up limit for all rows of the map together.</summary>
    /// <param name="protocolIndex">The index of the version.</param>
    /// <param name="error">How often the band may miss the catch-up limit.</param>
    public Boundary Overall(int protocolIndex, double error)
    {
        var x = Map.Map.X.Axis;
        var (trials, caughtUp) = Counts(Map.Kinds, protocolIndex);
        var limit = Boundary.Of(SumColumns(trials, x.CellCount), SumColumns(caughtUp, x.CellCount), error);
        return x.HasListedValues ? limit.BetweenValues() : limit;
    }

    private BoundaryComparison Compare(ProtocolVersion version, int protocolIndex)
    {
        var applicable = Limits.Where(limit => limit.Versions.Contains(version)).ToList();
        return BoundaryComparison.Of(Map, protocolIndex, Bands[protocolIndex], applicable);
    }

    private static long[] SumColumns(long[] cells, int columns)
    {
        var sums = new long[columns];
        for (var cell = 0; cell < cells.Length; cell++)
        {
            sums[cell % columns] += cells[cell];
        }

        return sums;
    }

    /// <summary>The trials of each cell, row by row, and how many of them caught up.</summary>
    private static (long[] Trials, long[] CaughtUp) Counts(CellKinds kinds, int protocolIndex)
    {
        var columns = kinds.X.CellCount;
        var trials = new long[columns * kinds.Y.CellCount];
        var caughtUp = new long[trials.Length];
        for (var cell = 0; cell < trials.Length; cell++)
        {
            var outcomes = kinds.CellAt(protocolIndex, cell % columns, cell / columns);
            trials[cell] = outcomes.Total;
            caughtUp[cell] = outcomes.CaughtUp;
        }

        return (trials, caughtUp);
    }
}
