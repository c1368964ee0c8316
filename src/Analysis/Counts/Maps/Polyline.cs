using System.Runtime.CompilerServices;
using BoxPx = WalSweep.Analysis.Charts.BoxPx;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Maps;

/// <summary>The straight part of a line between two neighbouring points.</summary>
internal sealed record LinePiece(PointPx From, PointPx To);

internal static class Polyline
{
    /// <summary>Drops points as long as the line moves by at most <paramref name="mostPx"/> (Douglas and Peucker, 1973).</summary>
    internal static List<PointPx> Simplified(ReadOnlySpan<PointPx> line, double mostPx)
    {
        if (line.Length < 2)
        {
            return [.. line];
        }

        // The earlier half of a part is taken first, so the points are kept in order.
        List<PointPx> kept = [line[0]];
        var open = new Stack<(int From, int To)>();
        open.Push((0, line.Length - 1));
        while (open.TryPop(out var part))
        {
            var (farthest, farthestPx) = (-1, mostPx);
            for (var at = part.From + 1; at < part.To; at++)
            {
                var offPx = Distance(line[at], Nearest(line[part.From], line[part.To], line[at]));
                (farthest, farthestPx) = offPx > farthestPx ? (at, offPx) : (farthest, farthestPx);
            }

            if (farthest < 0)
            {
                kept.Add(line[part.To]);
            }
            else
            {
                open.Push((farthest, part.To));
                open.Push((part.From, farthest));
            }
        }

        return kept;
    }

    /// <summary>The point of a segment that is nearest to <paramref name="point"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static PointPx Nearest(PointPx from, PointPx to, PointPx point)
    {
        var (x, y) = (to.X - from.X, to.Y - from.Y);
        var along = x == 0 && y == 0 ? 0 : Math.Clamp((((point.X - from.X) * x) + ((point.Y - from.Y) * y)) / ((x * x) + (y * y)), 0, 1);
        return new PointPx(from.X + (along * x), from.Y + (along * y));
    }

    /// <summary>Adds points until neighbours are at most <paramref name="mostPx"/> apart.</summary>
    internal static List<PointPx> Spaced(List<PointPx> line, double mostPx)
    {
        List<PointPx> spaced = [line[0]];
        foreach (var (from, to) in PiecesOf(line))
        {
            var stepCount = 1 + (int)(ApartPx(from, to) / mostPx);
            for (var step = 1; step <= stepCount; step++)
            {
                spaced.Add(new(from.X + ((to.X - from.X) * step / stepCount), from.Y + ((to.Y - from.Y) * step / stepCount)));
            }
        }

        return spaced;
    }

    internal static IEnumerable<LinePiece> PiecesOf(List<PointPx> line)
    {
        for (var at = 1; at < line.Count; at++)
        {
            yield return new(line[at - 1], line[at]);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static double Distance(PointPx one, PointPx other) =>
        Math.Sqrt(((one.X - other.X) * (one.X - other.X)) + ((one.Y - other.Y) * (one.Y - other.Y)));

    /// <summary>The distance between two segments; 0 if they cross.</summary>
    internal static double Distance((PointPx From, PointPx To) one, (PointPx From, PointPx To) other)
    {
        static bool IsLeft((PointPx From, PointPx To) of, PointPx point) =>
            (of.To.X - of.From.X) * (point.Y - of.From.Y) > (of.To.Y - of.From.Y) * (point.X - of.From.X);
        static double Off((PointPx From, PointPx To) of, PointPx point) => Distance(point, Nearest(of.From, of.To, point));
        return IsLeft(one, other.From) != IsLeft(one, other.To) && IsLeft(other, one.From) != IsLeft(other, one.To)
            ? 0
            : Math.Min(Math.Min(Off(one, other.From), Off(one, other.To)), Math.Min(Off(other, one.From), Off(other, one.To)));
    }

    /// <summary>Makes one line of each run of pieces that touch.</summary>
    internal static List<List<PointPx>> Joined(IEnumerable<LinePiece> pieces)
    {
        List<List<PointPx>> lines = [];
        foreach (var (from, to) in pieces)
        {
            if (lines.Count == 0 || lines[^1][^1] != from)
            {
                lines.Add([from]);
            }

            lines[^1].Add(to);
        }

        return lines;
    }

    internal static double Length(List<PointPx> line)
    {
        var length = 0.0;
        for (var at = 1; at < line.Count; at++)
        {
            length += Distance(line[at - 1], line[at]);
        }

        return length;
    }

    internal static BoxPx BoxAround(List<PointPx> line)
    {
        var (least, most) = (line[0], line[0]);
        foreach (var point in line)
        {
            least = new(Math.Min(least.X, point.X), Math.Min(least.Y, point.Y));
            most = new(Math.Max(most.X, point.X), Math.Max(most.Y, point.Y));
        }

        return BoxPx.Spanned(least, most, 0);
    }

    private static double ApartPx(PointPx one, PointPx other) => Math.Max(Math.Abs(one.X - other.X), Math.Abs(one.Y - other.Y));
}
