namespace WalSweep.Analysis.Charts;

/// <summary>Shows replicas that do not recover in a cell of another colour. The square covers their share of the cell.</summary>
internal static class StrandedSquare
{
    /// <summary>A smaller square would be a speck.</summary>
    private const double _leastShare = 0.05;

    private const string _meaning = "area: share that never recovers";

    internal static string LabelOf(bool hasSpecks) => hasSpecks ? _meaning : $"{_meaning}, from {NumberText.ExactPercent(_leastShare)}";

    internal static bool IsDrawn(double share) => share >= _leastShare;

    /// <summary>The square lies in the lower right corner, because other marks take the middle.</summary>
    internal static List<PointPx> Outline(BoxPx cell, double share)
    {
        var left = cell.Right - (cell.Width * Math.Sqrt(share));
        var top = cell.Bottom - (cell.Height * Math.Sqrt(share));
        return [new(left, top), new(cell.Right, top), new(cell.Right, cell.Bottom), new(left, cell.Bottom)];
    }

    /// <summary>A map that shows nothing else has room for specks too.</summary>
    internal static List<List<PointPx>> In(PlotArea area, Func<int, int, double> shareAt, bool hasSpecks = false)
    {
        List<List<PointPx>> squares = [];
        foreach (var (x, y) in area.Cells)
        {
            var share = shareAt(x, y);
            if (hasSpecks ? share > 0 : IsDrawn(share))
            {
                squares.Add(Outline(area.CellBox(x, y), share));
            }
        }

        return squares;
    }
}
