namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// Isotonic regression: fits non-increasing shares to a row of cells by pooling neighbours whose shares rise. The fit is least squares
/// weighted by trials, and also maximum likelihood.
/// <para>Source: R. E. Barlow, D. J. Bartholomew, J. M. Bremner and H. D. Brunk, Statistical Inference under Order Restrictions, 1972,
/// sections 1.2 and 2.2.</para>
/// </summary>
internal static class IsotonicShare
{
    /// <summary>A run of cells with one share. The first and the last cell have trials.</summary>
    private readonly record struct Pool(int First, int Last, long Trials, long Hits)
    {
        public double Share => (double)Hits / Trials;

        public bool IsBelow(Pool other) => (Int128)Hits * other.Trials < (Int128)other.Hits * Trials;
    }

    /// <summary>
    /// Where the fit crosses one half, in cells from the start of the axis; NaN without trials. Shares are interpolated between cell
    /// centres, with 1 before the axis and 0 after it. All hits thus give <c>trials.Length</c>, and none give 0. A plateau at one half
    /// gives its middle.
    /// </summary>
    /// <param name="trials">Trials per cell, along the axis.</param>
    /// <param name="hits">How many of them hit.</param>
    /// <exception cref="ArgumentException">The lengths differ, or a cell's hits are not in 0…trials.</exception>
    public static double CrossingCells(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits)
    {
        var pools = Pools(trials, hits);
        if (pools.Count == 0)
        {
            return double.NaN;
        }

        var above = (Cell: -1, Share: 1.0);
        foreach (var pool in pools)
        {
            if (2 * (Int128)pool.Hits == pool.Trials)
            {
                return (pool.First + pool.Last + 1) / 2.0;
            }

            if (2 * (Int128)pool.Hits < pool.Trials)
            {
                return Crossing(above.Cell, above.Share, pool.First, pool.Share);
            }

            above = (pool.Last, pool.Share);
        }

        return Crossing(above.Cell, above.Share, trials.Length, 0);
    }

    /// <summary>Where the straight line between the centres of two cells crosses one half.</summary>
    private static double Crossing(int cell, double share, int next, double nextShare) =>
        cell + 0.5 + ((share - 0.5) / (share - nextShare) * (next - cell));

    /// <summary>The pools in order, with strictly falling shares.</summary>
    private static List<Pool> Pools(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits)
    {
        if (trials.Length != hits.Length)
        {
            throw new ArgumentException($"there are {trials.Length} cells with trials and {hits.Length} with hits", nameof(hits));
        }

        var pools = new List<Pool>(trials.Length);
        for (var cell = 0; cell < trials.Length; cell++)
        {
            if (hits[cell] < 0 || hits[cell] > trials[cell])
            {
                throw new ArgumentException($"cell {cell} has {hits[cell]} hits in {trials[cell]} trials", nameof(hits));
            }

            if (trials[cell] == 0)
            {
                continue;
            }

            var pool = new Pool(cell, cell, trials[cell], hits[cell]);
            while (pools.Count > 0 && !pool.IsBelow(pools[^1]))
            {
                var previous = pools[^1];
                pool = new Pool(previous.First, cell, previous.Trials + pool.Trials, previous.Hits + pool.Hits);
                pools.RemoveAt(pools.Count - 1);
            }

            pools.Add(pool);
        }

        return pools;
    }
}
