using WalSweep.Analysis.Text;

namespace WalSweep.Analysis.Charts;

/// <summary>Shows replicas that do not recover in a cell of another colour. The square covers their share of the cell.</summary>
internal static class StrandedSquare
{
    internal const string Style = "stranded-square";

    /// <summary>A smaller square would be a speck.</summary>
    private const double _leastShare = 0.05;

    private const double _sampleShare = 0.4;
    private const string _meaning = "area: share not recovered";

    internal static string Label => $"{_meaning}, from {NumberText.ExactPercent(_leastShare)}";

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

    /// <summary>All squares of a map are one shape, which keeps the page small.</summary>
    internal static void Draw(ICanvas canvas, List<List<PointPx>> squares)
    {
        if (squares.Count > 0)
        {
            canvas.Region(squares, Style);
        }
    }

    internal static LegendItem Item(bool hasSpecks) => new(hasSpecks ? _meaning : Label, 14, DrawSample);

    private static void DrawSample(ICanvas canvas, BoxPx sample)
    {
        canvas.Outline(sample, "frame");
        canvas.Region([Outline(sample, _sampleShare)], Style);
    }
}
