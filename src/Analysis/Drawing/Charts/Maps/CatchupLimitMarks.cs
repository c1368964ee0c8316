using WalSweep.Analysis.Boundaries;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// Marks the catch-up limit on a map: in each row, a vertical bar at the estimate and a horizontal line for its interval. Small squares
/// flag cells where the calculated limits and the simulation disagree.
/// </summary>
internal static class CatchupLimitMarks
{
    internal const double FlagSidePx = 6;

    internal static void Draw(ICanvas canvas, BoundaryBand? band, BoundaryComparison? compared, PlotArea area)
    {
        if (band is not null)
        {
            var lines = LinesOf(band, area).ToList();
            canvas.BeginGroup("boundary");
            lines.ForEach(line => canvas.Line([line.From, line.To], "halo"));
            lines.ForEach(line => canvas.Line([line.From, line.To], Theme.BandStyle));
            canvas.EndGroup();
        }

        var flags = BoxesOf(compared, area);
        if (flags.Length > 0)
        {
            canvas.BeginGroup("flags");
            Array.ForEach(flags, flag => canvas.Rectangle(flag, Theme.FlagStyle));
            canvas.EndGroup();
        }
    }

    internal static BoxPx[] BoxesOf(BoundaryComparison? compared, PlotArea area)
    {
        List<BoxPx> boxes = [];
        foreach (var cell in compared?.Disagreeing ?? [])
        {
            boxes.Add(FlagIn(area.CellBox(cell.X, cell.Y)));
        }

        return [.. boxes];
    }

    /// <summary>Draws the legend's sample.</summary>
    internal static void DrawBar(ICanvas canvas, BoxPx sample)
    {
        canvas.Line([new(sample.X, sample.Middle.Y), new(sample.Right, sample.Middle.Y)], Theme.BandStyle);
        canvas.Line([new(sample.Middle.X, sample.Y), new(sample.Middle.X, sample.Bottom)], Theme.BandStyle);
    }

    internal static void DrawFlag(ICanvas canvas, BoxPx box) => canvas.Rectangle(FlagIn(box), Theme.FlagStyle);

    private static BoxPx FlagIn(BoxPx box) => BoxPx.Around(box.Middle, Math.Min(FlagSidePx, Math.Min(box.Width, box.Height) - 2));

    internal static IEnumerable<LinePiece> LinesOf(BoundaryBand? band, PlotArea area)
    {
        var rows = band?.Rows ?? [];
        for (var row = 0; row < rows.Count; row++)
        {
            var limit = rows[row];
            if (!limit.IsOnMap)
            {
                continue;
            }

            var cell = area.CellBox(0, row);
            double At(double cells) => area.Box.X + (cells * cell.Width);
            yield return new(new(At(limit.BandCells.Low), cell.Middle.Y), new(At(limit.BandCells.High), cell.Middle.Y));
            yield return new(new(At(limit.EstimateCells), cell.Y + 1), new(At(limit.EstimateCells), cell.Bottom - 1));
        }
    }
}
