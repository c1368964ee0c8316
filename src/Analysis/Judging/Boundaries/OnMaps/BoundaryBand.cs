using WalSweep.Analysis.Statistics;

namespace WalSweep.Analysis.Boundaries;

/// <summary>
/// The catch-up limits of all rows of a map, with simultaneous bands: the error is split evenly among the rows (Bonferroni). Rows with too
/// few trials get no band and no share. Only their trial counts decide that, never their results.
/// </summary>
internal sealed class BoundaryBand
{
    private BoundaryBand(IReadOnlyList<Boundary> rows, double confidence)
    {
        Rows = rows;
        Confidence = confidence;
    }

    /// <summary>One catch-up limit for each row.</summary>
    public IReadOnlyList<Boundary> Rows { get; }

    /// <summary>The minimum probability that all true catch-up limits lie in their bands.</summary>
    public double Confidence { get; }

    /// <summary>The same catch-up limits for columns of single values.</summary>
    internal BoundaryBand BetweenValues() => new([.. Rows.Select(row => row.BetweenValues())], Confidence);

    /// <summary>Finds the catch-up limits of a map.</summary>
    /// <param name="cellsOfARow">Cells of a row, at least 1.</param>
    /// <param name="trials">Trials per cell, row by row.</param>
    /// <param name="hits">How many of them caught up.</param>
    /// <param name="confidence">Between 0 and 1.</param>
    /// <exception cref="ArgumentException">The cells do not make whole rows, or as for <see cref="Boundary.Of"/>.</exception>
    public static BoundaryBand Of(
        int cellsOfARow, ReadOnlySpan<long> trials, ReadOnlySpan<long> hits, double confidence = Interval.DefaultConfidence)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(cellsOfARow, 1);
        if (trials.Length != hits.Length || trials.Length % cellsOfARow != 0)
        {
            throw new ArgumentException($"{trials.Length} and {hits.Length} cells do not make rows of {cellsOfARow}", nameof(trials));
        }

        var totals = new long[trials.Length / cellsOfARow];
        for (var cell = 0; cell < trials.Length; cell++)
        {
            totals[cell / cellsOfARow] += trials[cell];
        }

        var error = 1 - confidence;
        var rowsWithTrials = totals.Count(total => total > 0);
        var leastTrials = Boundary.LeastTrials(error / Math.Max(1, rowsWithTrials));
        var rowsWithBand = totals.Count(total => total >= leastTrials);
        var rowError = error / Math.Max(1, rowsWithBand);
        var rows = new Boundary[totals.Length];
        for (var row = 0; row < rows.Length; row++)
        {
            var cells = new Range(row * cellsOfARow, (row + 1) * cellsOfARow);
            rows[row] = totals[row] >= leastTrials
                ? Boundary.Of(trials[cells], hits[cells], rowError)
                : Boundary.WithoutBand(trials[cells], hits[cells]);
        }

        return new BoundaryBand(rows, confidence);
    }
}
