using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Charts;

/// <summary>The rectangle between two axes. Maps values to positions; Y runs upwards.</summary>
internal readonly record struct PlotArea(BoxPx Box, Axis X, Axis Y)
{
    internal double XOf(double value) => Box.X + (X.DrawnAt(value) * Box.Width);

    internal double YOf(double value) => Box.Bottom - (Y.DrawnAt(value) * Box.Height);

    internal PointPx PointOf(double x, double y) => new(XOf(x), YOf(y));

    /// <summary>All cells by column and row, from the lowest row upwards.</summary>
    internal IEnumerable<(int X, int Y)> Cells => CellsOf(X, Y);

    internal static IEnumerable<(int X, int Y)> CellsOf(Axis x, Axis y)
    {
        for (int cell = 0; cell < x.CellCount * y.CellCount; cell++)
        {
            yield return (cell % x.CellCount, cell / x.CellCount);
        }
    }

    /// <summary>The stretches of equal cells in each row, from the lowest row upwards.</summary>
    internal List<(int Column, int Row, int Length, string? Colour)> Runs(Func<int, int, string?> colourOf)
    {
        List<(int Column, int Row, int Length, string? Colour)> runs = [];
        foreach (var (column, row) in Cells)
        {
            var colour = colourOf(column, row);
            if (column > 0 && runs[^1].Colour == colour)
            {
                runs[^1] = runs[^1] with { Length = runs[^1].Length + 1 };
            }
            else
            {
                runs.Add((column, row, 1, colour));
            }
        }

        return runs;
    }

    internal BoxPx CellBox(int xIndex, int yIndex)
    {
        double left = Box.X + (Box.Width * xIndex / X.CellCount);
        double right = Box.X + (Box.Width * (xIndex + 1) / X.CellCount);
        double top = Box.Bottom - (Box.Height * (yIndex + 1) / Y.CellCount);
        double bottom = Box.Bottom - (Box.Height * yIndex / Y.CellCount);
        return new BoxPx(left, top, right - left, bottom - top);
    }

    /// <summary>The parts of a curve inside the area. A NaN interrupts the curve.</summary>
    internal List<List<PointPx>> Clip(IReadOnlyList<(double X, double Y)> points)
    {
        var pixels = new PointPx[points.Count];
        for (int i = 0; i < pixels.Length; i++)
        {
            pixels[i] = new(XOf(points[i].X), YOf(points[i].Y));
        }

        var parts = new List<List<PointPx>>();
        PointPx? lastEnd = null;
        for (int i = 1; i < pixels.Length; i++)
        {
            if (ClipSegment(pixels[i - 1], pixels[i]) is not (PointPx start, PointPx end))
            {
                continue;
            }

            if (start != lastEnd)
            {
                parts.Add([start]);
            }

            parts[^1].Add(end);
            lastEnd = end;
        }

        return parts;
    }

    /// <summary>Clips a segment to the area (Liang and Barsky, 1984).</summary>
    private (PointPx From, PointPx To)? ClipSegment(PointPx from, PointPx to)
    {
        double deltaX = to.X - from.X;
        double deltaY = to.Y - from.Y;
        if (double.IsNaN(deltaX + deltaY))
        {
            return null;
        }

        double enter = 0;
        double leave = 1;
        ReadOnlySpan<(double Delta, double Room)> sides =
        [
            (-deltaX, from.X - Box.X), (deltaX, Box.Right - from.X), (-deltaY, from.Y - Box.Y), (deltaY, Box.Bottom - from.Y),
        ];
        foreach ((double delta, double room) in sides)
        {
            if (delta == 0 && room < 0)
            {
                return null;
            }

            enter = delta < 0 ? Math.Max(enter, room / delta) : enter;
            leave = delta > 0 ? Math.Min(leave, room / delta) : leave;
        }

        return enter < leave ? (At(enter, from, to), At(leave, from, to)) : null;
    }

    private static PointPx At(double t, PointPx from, PointPx to) =>
        t == 0 ? from : t == 1 ? to : new PointPx(from.X + (t * (to.X - from.X)), from.Y + (t * (to.Y - from.Y)));
}
