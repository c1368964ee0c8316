namespace WalSweep.Analysis.Maps;

/// <summary>
/// Traces the <see cref="OutcomeRegion"/>s of counted cells. A cell's shares say where an edge crosses it, so the edge is interpolated
/// between the centres of cells. Listed values have nothing between them, and keep their borders.
/// </summary>
internal sealed class CountedOutlines
{
    /// <summary>The kind of a cell without scenarios. The other kinds are the values of <see cref="OutcomeRegion"/>.</summary>
    internal const int Blank = 3;

    /// <summary>Edges are accurate to one part in this many, which is about a pixel of a slide's panel.</summary>
    internal const int Steps = 512;

    private readonly OutcomeGrid _cells;
    private readonly Lead?[,] _leads;
    private readonly bool _blendsAcross, _blendsUp;

    private CountedOutlines(OutcomeGrid cells)
    {
        _cells = cells;
        _leads = new CellNumbers(cells.X, cells.Y).Each(LeadIn);
        _blendsAcross = !cells.IsCoarse && !cells.X.HasListedValues;
        _blendsUp = !cells.IsCoarse && !cells.Y.HasListedValues;
    }

    internal static Outlines Of(OutcomeGrid cells) =>
        Outlines.Trace(Steps, new CountedOutlines(cells).KindAt, (cells.X.CellCount, cells.Y.CellCount));

    /// <summary>The two cells whose centres lie around a place, and the weight of the second.</summary>
    private static (int First, int Second, double Weight) Around(double fraction, int count, bool blends)
    {
        var place = blends ? Math.Clamp((fraction * count) - 0.5, 0, count - 1) : (int)(fraction * count);
        var first = (int)place;
        return (first, Math.Min(first + 1, count - 1), place - first);
    }

    private int KindAt(double x, double y)
    {
        var (columns, rows) = (_cells.X.CellCount, _cells.Y.CellCount);
        if (_leads[(int)(x * columns), (int)(y * rows)] is not { } own)
        {
            return Blank;
        }

        var (left, right, rightWeight) = Around(x, columns, _blendsAcross);
        var (low, high, highWeight) = Around(y, rows, _blendsUp);
        var below = (_leads[left, low] ?? own).Towards(_leads[right, low] ?? own, rightWeight);
        var above = (_leads[left, high] ?? own).Towards(_leads[right, high] ?? own, rightWeight);
        return (int)below.Towards(above, highWeight).Region;
    }

    private Lead? LeadIn(int column, int row)
    {
        var cell = _cells[column, row];
        if (cell.Total == 0)
        {
            return null;
        }

        var caughtUp = (double)(cell.CaughtUp - cell.Rebuilt) / cell.Total;
        return new(StrandedLead(column, row), caughtUp);
    }

    private double StrandedLead(int column, int row)
    {
        const double Threshold = OutcomeRegions.MostStrandedShare;
        var share = _cells[column, row].ShareOf(OutcomeKind.NotRecovered);
        if (_cells.IsCoarse || _cells.Inside.NotRecovered == 0)
        {
            return share - Threshold;
        }

        // A red cell among others would otherwise shrink to a speck.
        var nearby = MostStrandedAround(column, row);
        if (share > Threshold && share >= nearby)
        {
            return Math.Max(share / 2, Threshold);
        }

        // Where the share jumps, the edge is at half the jump. The threshold would move it by a third of a cell.
        return share - Math.Max(Threshold, nearby / 2);
    }

    /// <summary>The largest share in a cell and in those that it is interpolated with.</summary>
    private double MostStrandedAround(int column, int row)
    {
        var (across, up) = (_cells.X.HasListedValues ? 0 : 1, _cells.Y.HasListedValues ? 0 : 1);
        var most = 0.0;
        for (var x = Math.Max(0, column - across); x <= Math.Min(column + across, _cells.X.CellCount - 1); x++)
        {
            for (var y = Math.Max(0, row - up); y <= Math.Min(row + up, _cells.Y.CellCount - 1); y++)
            {
                most = double.MaxNumber(most, _cells[x, y].ShareOf(OutcomeKind.NotRecovered));
            }
        }

        return most;
    }

    /// <summary>By what share "never recovers" passes its threshold, and "catches up" passes "rebuilds". Edges are at 0.</summary>
    private readonly record struct Lead(double Stranded, double CaughtUp)
    {
        internal OutcomeRegion Region => this switch
        {
            { Stranded: > 0 } => OutcomeRegion.NeverRecovers,
            { CaughtUp: > 0 } => OutcomeRegion.CatchesUp,
            _ => OutcomeRegion.Rebuilds,
        };

        internal Lead Towards(Lead other, double weight) =>
            new(Stranded + (weight * (other.Stranded - Stranded)), CaughtUp + (weight * (other.CaughtUp - CaughtUp)));
    }
}
