using WalSweep.Analysis.Maps;
using WalSweep.Analysis.Trials;

namespace WalSweep.Analysis.Charts;

/// <summary>
/// The outcomes that a map's regions hide. Each point of a lattice stands for one scenario, and gets a dot unless its outcome is that of
/// its region. So an outcome with a share of 10 % has a dot on every tenth point.
/// </summary>
internal sealed class MapDots
{
    internal const string Legend = "dots: other outcomes, in proportion";

    /// <summary>A dot's diameter, relative to the distance between points.</summary>
    internal const double Diameter = 0.85;

    /// <summary>Enough to show a share of 1 %, in about 3 kB.</summary>
    private const int _points = 2400;

    /// <summary>The steps of Roberts' R2 sequence, in 2⁻³². Any range of its values is spread evenly over the plane.</summary>
    private const uint _columnStep = 0xC13FA9A9, _rowStep = 0x91E10DA6;

    private readonly List<(int Column, int Row)>[] _dots = [.. Fates.All.Select(_ => new List<(int, int)>())];

    /// <summary>Scatters dots on a lattice whose points are as far apart across as upwards in <paramref name="box"/>.</summary>
    internal MapDots(MapRegions regions, BoxPx box)
    {
        var apartPx = Math.Sqrt(box.Width * box.Height / _points);
        (Columns, Rows) = ((int)Math.Round(box.Width / apartPx), (int)Math.Round(box.Height / apartPx));
        for (var point = 0; point < Columns * Rows; point++)
        {
            var (row, column) = Math.DivRem(point, Columns);
            var (x, y) = ((column + 0.5) / Columns, (row + 0.5) / Rows);
            if (regions.CountsAt(x, y) is { Total: > 0 } counts
                && OutcomeAt(counts, unchecked(((uint)column * _columnStep) + ((uint)row * _rowStep) + (1u << 31))) is var fate
                && fate != regions.Looks[(int)(x * regions.X.CellCount), (int)(y * regions.Y.CellCount)])
            {
                _dots[(int)fate].Add((column, row));
            }
        }
    }

    internal int Columns { get; }

    internal int Rows { get; }

    /// <summary>The points with a dot of an outcome, row by row from the lower left.</summary>
    internal IReadOnlyList<(int Column, int Row)> this[Fate fate] => _dots[(int)fate];

    /// <summary>The outcome of the scenario at a rank, in 2⁻³², among those of a cell sorted from good to bad.</summary>
    private static Fate OutcomeAt(FateCounts counts, uint rank)
    {
        var (fate, before) = (Fate.CaughtUp, (long)Math.BigMul((ulong)rank << 32, (ulong)counts.Total, out _));
        while (before >= counts[fate])
        {
            before -= counts[fate++];
        }

        return fate;
    }
}
