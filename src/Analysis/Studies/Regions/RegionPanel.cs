using WalSweep.Analysis.Counting;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>One version's outcomes on the report's map.</summary>
internal sealed record RegionPanel(ProtocolVersion Version, OutcomeGrid Cells)
{
    /// <summary>The exact regions on the map of one cluster; null if they are traced from the cells.</summary>
    internal Outlines? Traced { get; init; }

    /// <summary>Some of its trials, from the <see cref="RegionSample"/>.</summary>
    internal List<PlacedTrial> Sampled { get; init; } = [];

    internal List<RegionEdge> Edges { get; init; } = [];

    /// <summary>The regions that it has, in their order.</summary>
    internal List<OutcomeRegion> Regions => [.. Cells.Each.Select(OutcomeRegions.Of).OfType<OutcomeRegion>().Distinct().Order()];

    /// <summary>Null for a cell without scenarios.</summary>
    internal OutcomeRegion? RegionOf(int column, int row) => OutcomeRegions.Of(Cells[column, row]);

    /// <summary>The region at fractions of the axes.</summary>
    internal OutcomeRegion? RegionAt(double across, double up) => RegionOf(CellAt(Cells.X, across), CellAt(Cells.Y, up));

    /// <summary>The cell at a fraction of an axis, or the nearest one.</summary>
    internal static int CellAt(Axis axis, double fraction) => Math.Clamp((int)(fraction * axis.CellCount), 0, axis.CellCount - 1);
}

/// <summary>A sampled trial, with its values on the two axes of a map.</summary>
internal readonly record struct PlacedTrial(RegionTrial Trial, double X, double Y);

/// <summary>The same scenarios under each version. Without a <c>Retention</c>, that is on an axis, or mixed in each cell.</summary>
internal sealed record RetentionRow(RetentionRange? Retention, List<RegionPanel> Panels)
{
    /// <summary>A retention with less than this share of the commonest one's scenarios would give a sparse and untypical map.</summary>
    private const double _leastShareOfFullest = 0.1;

    /// <summary>Panels are compared at so many places along each axis, because an older folder's can have different cells.</summary>
    private const int _comparedPlaces = 48;

    /// <summary>How many scenarios each panel shows.</summary>
    internal long Scenarios => Panels[0].Cells.Inside.Total;

    /// <summary>The highest, the middle and the lowest of some rows with ascending retentions.</summary>
    internal static List<RetentionRow> UpToThree(List<RetentionRow> rows)
    {
        var fullest = rows.Select(row => row.Scenarios).DefaultIfEmpty().Max();
        var usual = rows.FindAll(row => row.Scenarios > 0 && row.Scenarios >= _leastShareOfFullest * fullest);
        return usual.Count <= 3 ? [.. Enumerable.Reverse(usual)] : [usual[^1], usual[(usual.Count - 1) / 2], usual[0]];
    }

    /// <summary>The area on which two versions have different regions, added up over all pairs.</summary>
    internal int Difference()
    {
        double[] places = [.. Enumerable.Range(0, _comparedPlaces).Select(place => (place + 0.5) / _comparedPlaces)];
        int Between(RegionPanel one, RegionPanel other) => places.Sum(x => places.Count(y => one.RegionAt(x, y) != other.RegionAt(x, y)));
        return Panels.Index().Sum(one => Panels.Skip(one.Index + 1).Sum(other => Between(one.Item, other)));
    }
}
