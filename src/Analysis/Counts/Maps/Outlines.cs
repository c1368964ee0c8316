using System.Buffers;
using System.Runtime.InteropServices;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Maps;

/// <summary>A closed line with a region of one kind on its left. A region with holes has several.</summary>
internal sealed record Outline(int Kind, List<PointPx> Points);

/// <summary>A line between two kinds of regions. The lower kind is on its left.</summary>
internal sealed record Edge(int Left, int Right, List<PointPx> Points);

/// <summary>
/// The regions of a function over a square, in fractions of its sides from the lower left. A coarse grid finds the edges, which are then
/// followed cell by cell. So the function is evaluated only near edges, and an island smaller than the coarse grid can be missed.
/// </summary>
internal sealed record Outlines(List<Outline> Regions, List<Edge> Edges, int Cells)
{
    /// <summary>A shorter edge, as a fraction of the map's side, is too small to point at.</summary>
    internal const double ShortestNamedEdge = 0.05;

    /// <summary>Traces the kinds 0 to 14 over <paramref name="cells"/> × <paramref name="cells"/> points, a multiple of 32.</summary>
    /// <remarks>The centres of a <paramref name="known"/> grid are searched too, so that no region with one of them is missed.</remarks>
    internal static Outlines Trace(int cells, Func<double, double, int> kindAt, (int Columns, int Rows) known = default)
    {
        var marks = ArrayPool<byte>.Shared.Rent(cells * cells);
        Array.Clear(marks, 0, cells * cells);
        var outlines = new Tracer(cells, kindAt, marks).Run(known.Columns, known.Rows);
        ArrayPool<byte>.Shared.Return(marks);
        return outlines;
    }

    /// <summary>The same regions under other kinds. Neighbours that get the same kind have no edge between them.</summary>
    internal Outlines Regrouped(Func<int, int> kindOf) => new(
        Regions.ConvertAll(region => region with { Kind = kindOf(region.Kind) }),
        [.. Edges.Select(edge => new Edge(kindOf(edge.Left), kindOf(edge.Right), edge.Points)).Where(edge => edge.Left != edge.Right)],
        Cells);

    /// <summary>The kind that is drawn at a point; −1 outside the square.</summary>
    internal int KindAt(double x, double y)
    {
        Span<int> kind = [0];
        FindKinds([x], y, kind);
        return kind[0];
    }

    /// <summary>The same for several points at one height, in about the time of one.</summary>
    internal void FindKinds(ReadOnlySpan<double> xs, double y, Span<int> kinds)
    {
        // A ray to the right crosses the outlines of the point's own kind an odd number of times. Each kind has a bit for that.
        kinds.Clear();
        foreach (var (kind, points) in Regions)
        {
            var from = points[^1];
            foreach (var to in CollectionsMarshal.AsSpan(points))
            {
                for (var at = 0; (from.Y > y) != (to.Y > y) && at < xs.Length; at++)
                {
                    kinds[at] ^= xs[at] < from.X + ((y - from.Y) * (to.X - from.X) / (to.Y - from.Y)) ? 1 << kind : 0;
                }

                from = to;
            }
        }

        for (var at = 0; at < xs.Length; at++)
        {
            kinds[at] = kinds[at] == 0 ? KindBetweenOutlines(new(xs[at], y)) : int.TrailingZeroCount(kinds[at]);
        }
    }

    /// <summary>The share of the square that one kind covers. A hole runs clockwise, so its area is negative.</summary>
    internal double ShareOf(int kind) => Regions.Where(region => region.Kind == kind)
        .SelectMany(region => Polyline.PiecesOf([.. region.Points, region.Points[0]]))
        .Sum(piece => ((piece.From.X * piece.To.Y) - (piece.To.X * piece.From.Y)) / 2);

    /// <summary>Whether both have the same regions, with edges that are less than a pixel of a drawn map apart.</summary>
    internal bool LooksLike(Outlines other)
    {
        const double Pixel = 1.0 / 300;
        static bool IsNear(PointPx point, Edge edge) =>
            Polyline.PiecesOf(edge.Points).Any(piece => Polyline.Distance((point, point), (piece.From, piece.To)) < Pixel);
        static bool Covers(Outlines one, Outlines two) =>
            two.Regions.TrueForAll(region => one.Regions.Exists(own => own.Kind == region.Kind))
            && two.Edges.TrueForAll(edge => edge.Points.TrueForAll(point =>
                one.Edges.Exists(own => (own.Left, own.Right) == (edge.Left, edge.Right) && IsNear(point, own))));

        // A corner tells whether the two sides of an edge are swapped.
        return ReferenceEquals(this, other)
            || (KindAt(Pixel, Pixel) == other.KindAt(Pixel, Pixel) && Covers(this, other) && Covers(other, this));
    }

    /// <summary>A band that is one cell wide can leave a thin gap between the outlines. A point in it joins the nearest region.</summary>
    private int KindBetweenOutlines(PointPx point)
    {
        double DistanceTo(Outline region) => Polyline.PiecesOf([.. region.Points, region.Points[0]])
            .Min(piece => Polyline.Distance((point, point), (piece.From, piece.To)));
        return point is { X: > 0 and < 1, Y: > 0 and < 1 } ? Regions.MinBy(DistanceTo)!.Kind : -1;
    }

    /// <summary>One side of a cell. Walking along it in direction (Dx, Dy), the cell is on the left.</summary>
    private readonly record struct Side(int X, int Y, int Dx, int Dy)
    {
        /// <summary>The same side of the neighbouring cell.</summary>
        public Side Opposite => new(X + Dy, Y - Dx, -Dx, -Dy);

        /// <summary>Its bit among the upper four of the cell's mark.</summary>
        public int Bit => 16 << (Dx == 0 ? 2 + Dy : 1 + Dx);

        /// <summary>A point on it, from −1 at its start to 1 at its end.</summary>
        public PointPx At(int along) => new(X + ((1 + Dy + (along * Dx)) / 2.0), Y + ((1 - Dx + (along * Dy)) / 2.0));
    }

    /// <summary>A part of an outline that has one kind of region on its other side.</summary>
    private sealed record Stretch(int Other, List<PointPx> Points);

    /// <summary>A cell's mark holds its kind plus one, and which of its sides were traced.</summary>
    private sealed class Tracer(int cells, Func<double, double, int> kindAt, byte[] marks)
    {
        private const int _outside = -1;

        /// <summary>The first search follows lines this many cells apart, to save trials. It can miss a region between two.</summary>
        private const int _coarseStep = 32, _leastCoarseLines = 16;

        /// <summary>Thin bands usually end at the border, so it is searched more closely.</summary>
        private const int _borderStep = 8;

        /// <summary>How far an outline may stray from the cells' sides, in cells. This straightens their steps.</summary>
        private const double _tolerance = 0.75;

        private readonly Stack<Side> _found = new([new(0, 0, 1, 0)]);
        private readonly List<Outline> _regions = [];
        private readonly List<Edge> _edges = [];

        public Outlines Run(int columns, int rows)
        {
            var coarse = Math.Min(_coarseStep, cells / _leastCoarseLines);
            for (var line = 0; line <= cells; line += coarse)
            {
                var (at, step) = (Math.Min(line, cells - 1), line % cells == 0 ? Math.Min(coarse, _borderStep) : coarse);
                for (var from = 0; from < cells; from += step)
                {
                    Search(from, at, Math.Min(from + step, cells - 1), at);
                    Search(at, from, at, Math.Min(from + step, cells - 1));
                }
            }

            int CentreOf(int cell, int count) => (int)((cell + 0.5) * cells / count);
            for (var row = 0; row < rows; row++)
            {
                for (var column = 1; column < columns; column++)
                {
                    Search(CentreOf(column - 1, columns), CentreOf(row, rows), CentreOf(column, columns), CentreOf(row, rows));
                }
            }

            while (_found.TryPop(out var side))
            {
                if ((marks[(side.Y * cells) + side.X] & side.Bit) == 0)
                {
                    Follow(side);
                }
            }

            return new(_regions, _edges, cells);
        }

        private int KindOf(int x, int y)
        {
            if ((uint)x >= cells || (uint)y >= cells)
            {
                return _outside;
            }

            ref var mark = ref marks[(y * cells) + x];
            if (mark == 0)
            {
                mark = (byte)(kindAt((x + 0.5) / cells, (y + 0.5) / cells) + 1);
            }

            return (mark & 15) - 1;
        }

        /// <summary>Bisects a stretch of a row or column whose ends differ. On the border, equal ends stand for all between them.</summary>
        private void Search(int fromX, int fromY, int toX, int toY)
        {
            var (kind, length) = (KindOf(fromX, fromY), toX - fromX + toY - fromY);
            if (kind == KindOf(toX, toY))
            {
                var (isBorder, step) = ((fromX == toX ? fromX : fromY) % (cells - 1) == 0, fromX == toX ? cells : 1);
                for (var at = 1; isBorder && at < length; at++)
                {
                    marks[(fromY * cells) + fromX + (at * step)] = (byte)(kind + 1);
                }
            }
            else if (length == 1)
            {
                _found.Push(new(fromX, fromY, fromY - toY, toX - fromX));
            }
            else
            {
                Search(fromX, fromY, (fromX + toX) / 2, (fromY + toY) / 2);
                Search((fromX + toX) / 2, (fromY + toY) / 2, toX, toY);
            }
        }

        /// <summary>Walks around a region, and notes the neighbouring ones on the way.</summary>
        private void Follow(Side start)
        {
            var (kind, side) = (KindOf(start.X, start.Y), start);
            var stretches = new List<Stretch>();
            for (var before = default(Side); stretches.Count == 0 || side != start; (before, side) = (side, Next(side, kind)))
            {
                marks[(side.Y * cells) + side.X] |= (byte)side.Bit;
                var other = KindOf(side.Opposite.X, side.Opposite.Y);
                if (stretches.Count == 0 || stretches[^1].Other != other)
                {
                    stretches.Add(new(other, [side.At(-1)]));
                }

                if (other != _outside)
                {
                    _found.Push(side.Opposite);
                    stretches[^1].Points.Add(side.At(0));
                }
                else if (side.Bit != before.Bit)
                {
                    stretches[^1].Points.Add(side.At(-1));
                }
            }

            Add(kind, stretches);
        }

        private Side Next(Side side, int kind)
        {
            var (x, y, dx, dy) = side;
            if (KindOf(x + dx, y + dy) != kind)
            {
                return new(x, y, -dy, dx);
            }

            return KindOf(x + dx + dy, y + dy - dx) == kind ? new(x + dx + dy, y + dy - dx, dy, -dx) : new(x + dx, y + dy, dx, dy);
        }

        private void Add(int kind, List<Stretch> stretches)
        {
            // The walk usually began in the middle of a stretch.
            if (stretches is [var first, .., var last] && first.Other == last.Other)
            {
                last.Points.AddRange(first.Other == _outside ? first.Points : first.Points[1..]);
                stretches.RemoveAt(0);
            }

            var outline = new List<PointPx>();
            for (var index = 0; index < stretches.Count; index++)
            {
                var (other, points) = stretches[index];

                // Both neighbours simplify an edge in the same direction, so that no gap opens between them.
                PointPx[] whole = [.. points, stretches[(index + 1) % stretches.Count].Points[0]];
                Array.Reverse(whole, 0, kind < other ? 0 : whole.Length);
                var line = Polyline.Simplified(whole, _tolerance).ConvertAll(point => new PointPx(point.X / cells, point.Y / cells));
                for (var at = 0; at < line.Count - 1; at++)
                {
                    outline.Add(kind < other ? line[at] : line[^(at + 1)]);
                }

                if (kind < other)
                {
                    _edges.Add(new(kind, other, line));
                }
            }

            _regions.Add(new(kind, outline));
        }
    }
}
