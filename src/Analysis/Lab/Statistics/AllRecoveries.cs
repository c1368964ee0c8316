namespace WalSweep.Analysis.Statistics;

/// <summary>
/// Ranks recovery times over all scenarios in which a replica fell behind. A replica that never recovers ranks last, so a version
/// cannot look fast by failing the hard scenarios.
/// </summary>
/// <param name="Times">Trials whose first recovery ended.</param>
/// <param name="NotRecovered">Trials that ended without recovery. A few have a time, because they failed after a later fault.</param>
/// <param name="Trials">All trials.</param>
internal readonly record struct AllRecoveries(long Times, long NotRecovered, long Trials)
{
    /// <summary>
    /// Trials whose first recovery never ended. The default is an upper bound, exact if a replica fell behind in every trial.
    /// </summary>
    internal long WithoutTime { get; init; } = Math.Min(NotRecovered, Trials - Times);

    /// <summary>Trials with something to recover from.</summary>
    internal long Count => Times + WithoutTime;

    /// <summary>A quantile: ∞ if too few trials end recovered, NaN without trials.</summary>
    /// <param name="perMille">1…1000.</param>
    /// <param name="timeAtRank">The recovery time at a rank, counted from 1.</param>
    internal double Quantile(int perMille, Func<long, double> timeAtRank) =>
        Count == 0 ? double.NaN : At(QuantileRanks.Nearest(Count, perMille), timeAtRank);

    /// <summary>The quantile's 95 % interval. An end is NaN if there are too few trials.</summary>
    internal Interval QuantileInterval(int perMille, Func<long, Interval> boundsAtRank)
    {
        var ranks = QuantileRanks.Of(Count, perMille);
        return new(
            ranks.Low < 1 ? double.NaN : At(ranks.Low, rank => boundsAtRank(rank).Low),
            ranks.High > Count ? double.NaN : At(ranks.High, rank => boundsAtRank(rank).High));
    }

    internal double Quantile(int perMille, LogHistogram times) =>
        Quantile(perMille, rank => perMille == 1000 ? times.Max : times.ValueAtRank(rank));

    internal Interval QuantileInterval(int perMille, LogHistogram times) => QuantileInterval(perMille, times.BoundsAtRank);

    /// <summary>Trials not yet recovered at some time, given how many finished recoveries took longer.</summary>
    internal long StillRecovering(long timesBeyond) => Math.Max(timesBeyond + WithoutTime, NotRecovered);

    private double At(long rank, Func<long, double> timeAtRank) => rank > Count - NotRecovered ? double.PositiveInfinity : timeAtRank(rank);
}
