using WalSweep.Analysis.Maps;
using PointPx = WalSweep.Analysis.Charts.PointPx;

namespace WalSweep.Analysis.Studies;

/// <summary>Where the cells of the report's map come from.</summary>
internal enum MapSource
{
    /// <summary>The counts of the whole sweep.</summary>
    Counts,

    /// <summary>The sweep's first scenarios, simulated again.</summary>
    Sample,

    /// <summary>One typical cluster, with a single trial in each cell.</summary>
    Cluster,
}

/// <summary>
/// The report's map: a panel for each version, and a row for each retention, from the highest down. The page, the slide and the terminal
/// all draw this one value.
/// </summary>
internal sealed class RegionMap(List<RetentionRow> rows, MapSource source)
{
    /// <summary>Red needs no explanation if this share of its scenarios never recovers.</summary>
    private const double _plainRedShare = 0.8;

    internal List<RetentionRow> Rows => rows;

    internal MapSource Source => source;

    /// <summary>Of the rows with an edge, the one in which the versions differ most. The slide and the terminal show only this.</summary>
    internal RetentionRow OnSlide =>
        field ??= rows.Preferring(row => row.Panels.Exists(panel => panel.Regions.Count > 1)).MaxBy(row => row.Difference())!;

    /// <summary>Whether the slide has the edge "writes = replay rate".</summary>
    internal bool ShowsReplayEdge => OnSlide.Panels.Exists(panel => panel.Edges.Exists(edge => edge.Label == EdgeNames.Replay));

    /// <summary>The one durability mode that it shows of a sweep with several. Otherwise null.</summary>
    internal Durability? Mode { get; init; }

    /// <summary>Null if the sweep cannot be simulated again, and for the map of one cluster.</summary>
    internal RegionSample? Sample { get; init; }

    /// <summary>Whether many replicas do recover in the cells of "never recovers". A legend must then say so.</summary>
    internal bool IsRedMixed
    {
        get
        {
            var cells = Panels.SelectMany(panel => panel.Cells.Each);
            var red = cells.Where(cell => OutcomeRegions.Of(cell) == OutcomeRegion.NeverRecovers).ToList();
            return red.Sum(cell => cell.NotRecovered) < _plainRedShare * red.Sum(cell => cell.Total);
        }
    }

    /// <inheritdoc cref="OutcomeGrid.IsCoarse"/>
    internal bool IsCoarse => Panels.Any(panel => panel.Cells.IsCoarse);

    /// <summary>What a cell without an outcome means.</summary>
    internal string WhyBlank => source == MapSource.Cluster ? "cut off by the simulator" : "no scenario";

    internal Axis X => rows[0].Panels[0].Cells.X;

    internal Axis Y => rows[0].Panels[0].Cells.Y;

    internal IEnumerable<RegionPanel> Panels => rows.SelectMany(row => row.Panels);

    /// <summary>For the map of one cluster, the only values that the config has on its axes, such as "write rate 20 MiB/s".</summary>
    internal string OwnValues { get; init; } = "";

    /// <summary>The lines that mark those values, in fractions of the axes.</summary>
    internal List<List<PointPx>> OwnLines { get; init; } = [];
}
