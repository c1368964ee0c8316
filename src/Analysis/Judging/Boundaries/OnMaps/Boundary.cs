using WalSweep.Analysis.Statistics;
using WalSweep.Sweep.Sampling;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// The catch-up limit in one row of a map: where a falling share drops below one half, as an estimate and a confidence band.
/// <para>The public types of this folder keep their released names. They have nothing to do with V2's four boundaries.</para>
/// <para><b>Assumption.</b> Only that the true share never rises. Then some edge e has at least one half in every cell before it, and
/// at most one half after it. Logistic regression would fail where the trials separate perfectly at e.</para>
/// <para><b>Testing an edge.</b> An exact binomial test excludes e if a run of cells ending there has significantly fewer than half
/// hits, or a run starting there has significantly more. The best run length depends on the slope, so several are tried. Each has at
/// least twice the trials of the last, and they get 1/2, 1/4, 1/8, … of the error.</para>
/// <para><b>Walking inwards.</b> Edges are tested from each end inwards until one is not excluded. Each side gets half the row's error.
/// No further split is needed, because the outermost true edge must be rejected before any other true edge. (R. Marcus, E. Peritz and
/// K. R. Gabriel, Biometrika 63, 1976; W. Maurer, L. A. Hothorn and W. Lehmacher, 1995.)</para>
/// <para><b>Half a cell more.</b> The share can cross one half inside a cell, so <see cref="BandCells"/> extends half a cell beyond the
/// remaining edges. That is enough if trials are spread evenly in the cell and the share falls symmetrically. Other shapes would need a
/// whole cell.</para>
/// <para>The estimate always lies inside its band. If the share does rise somewhere, the band widens.</para>
/// </summary>
/// <param name="HasBand">Whether the row has enough trials to exclude any edge.</param>
/// <param name="CellCount">Cells in the row.</param>
/// <param name="Trials">Trials in the row.</param>
/// <param name="EstimateCells">The estimate, in cells from the start of the axis (<see cref="IsotonicShare"/>); NaN without trials.</param>
/// <param name="LowEdge">The first edge that is not excluded; 0 without a band.</param>
/// <param name="HighEdge">The last edge that is not excluded; <paramref name="CellCount"/> without a band.</param>
internal readonly record struct Boundary(bool HasBand, int CellCount, long Trials, double EstimateCells, int LowEdge, int HighEdge)
{
    /// <summary>Rounding tolerance when a tail is compared with the error.</summary>
    private const double _rounding = 1e-12;

    /// <summary>
    /// Whether each cell is a single value. The share then cannot cross inside a cell, so the band needs no extra half cell.
    /// </summary>
    internal bool IsBetweenValues { get; init; }

    /// <summary>
    /// The band, in cells from the start of the axis: the remaining edges plus half a cell, clamped to the axis. Unbounded without a
    /// band.
    /// </summary>
    public Interval BandCells
    {
        get
        {
            if (!HasBand)
            {
                return Interval.Unbounded;
            }

            return IsBetweenValues
                ? new Interval(LowEdge, HighEdge)
                : new Interval(Math.Max(0, LowEdge - 0.5), Math.Min(CellCount, HighEdge + 0.5));
        }
    }

    /// <summary>Whether there is a band and it reaches the start of the axis.</summary>
    public bool MayLieBefore => HasBand && LowEdge == 0;

    /// <summary>Whether there is a band and it reaches the end of the axis.</summary>
    public bool MayLieBeyond => HasBand && HighEdge == CellCount;

    /// <summary>Whether the catch-up limit is known to lie on the axis.</summary>
    public bool IsOnMap => HasBand && !MayLieBefore && !MayLieBeyond;

    /// <summary>Moves the estimate to the nearest edge, for a row of single values.</summary>
    internal Boundary BetweenValues() => this with { IsBetweenValues = true, EstimateCells = Math.Floor(EstimateCells + 0.5) };

    /// <summary>Finds the catch-up limit of a row. Takes tens of microseconds for 24 cells.</summary>
    /// <param name="trials">Trials per cell, along the axis; cells may have none.</param>
    /// <param name="hits">How many of them caught up.</param>
    /// <param name="error">How often the band may miss the catch-up limit, 0…1, both excluded.</param>
    /// <exception cref="ArgumentException">The lengths differ, or a cell's hits are not in 0…trials.</exception>
    /// <exception cref="ArgumentOutOfRangeException">The error is outside its range.</exception>
    public static Boundary Of(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits, double error = 1 - Interval.DefaultConfidence)
    {
        var withoutBand = WithoutBand(trials, hits);
        var errorOfOneSide = Interval.ErrorOfOneSide(1 - error);
        if (withoutBand.Trials < LeastTrials(error))
        {
            return withoutBand;
        }

        // Misses seen from the end behave like hits seen from the start, so the same walk finds the first edge.
        var reversedTrials = new long[trials.Length];
        var reversedMisses = new long[trials.Length];
        for (var cell = 0; cell < trials.Length; cell++)
        {
            reversedTrials[^(cell + 1)] = trials[cell];
            reversedMisses[^(cell + 1)] = trials[cell] - hits[cell];
        }

        var high = LastNotExcluded(trials, hits, errorOfOneSide);
        var low = trials.Length - LastNotExcluded(reversedTrials, reversedMisses, errorOfOneSide);
        return withoutBand with { HasBand = true, LowEdge = low, HighEdge = high };
    }

    /// <summary>
    /// The fewest trials that can exclude an edge: a unanimous result must have a probability of at most half of one side's error.
    /// </summary>
    /// <param name="error">The row's error, 0…1, both excluded.</param>
    public static long LeastTrials(double error)
    {
        var log2Error = DeterministicMath.Log(Interval.ErrorOfOneSide(1 - error)) / DeterministicMath.Log(2);
        return (long)Math.Ceiling(1 - log2Error - _rounding);
    }

    internal static Boundary WithoutBand(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits)
    {
        var total = 0L;
        foreach (var count in trials)
        {
            total += count;
        }

        return new Boundary(false, trials.Length, total, IsotonicShare.CrossingCells(trials, hits), 0, trials.Length);
    }

    /// <summary>The last edge that is not excluded, found from the last edge inwards.</summary>
    private static int LastNotExcluded(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits, double error)
    {
        var edge = trials.Length;
        while (edge > 0 && IsExcluded(trials[..edge], hits[..edge], error))
        {
            edge--;
        }

        return edge;
    }

    /// <summary>Whether a run ending at the last cell has significantly fewer than half hits.</summary>
    private static bool IsExcluded(ReadOnlySpan<long> trials, ReadOnlySpan<long> hits, double error)
    {
        var logOfTwo = DeterministicMath.Log(2);
        var logError = DeterministicMath.Log(error) + _rounding;
        var runTrials = 0L;
        var runHits = 0L;
        var trialsForNextTest = 1L;
        for (var cell = trials.Length - 1; cell >= 0; cell--)
        {
            runTrials += trials[cell];
            runHits += hits[cell];

            // With fewer trials, even a run without hits would not be significant.
            var leastTrials = 1 - (logError / logOfTwo);
            if (runTrials < trialsForNextTest || runTrials < leastTrials)
            {
                continue;
            }

            // Each test gets half of the error that is left.
            logError -= logOfTwo;
            trialsForNextTest = 2 * runTrials;
            if (2 * runHits < runTrials && BinomialTails.LogAtMost(runHits, runTrials, 0.5) <= logError)
            {
                return true;
            }
        }

        return false;
    }
}
