using System.Collections.Concurrent;
using WalSweep.Analysis.Charts;
using WalSweep.Analysis.Maps;

namespace WalSweep.Analysis.Studies;

/// <summary>Rows of the report's map, with a panel for each version. Several rows are each named after their retention.</summary>
internal sealed record OutcomeMap(List<RetentionRow> Rows) : IPicture
{
    /// <summary>The height of a panel: of a single row, of one among several, and on a phone.</summary>
    private const double _alonePx = 240, _amongRowsPx = 172, _narrowPx = 112;

    private const int _mostBesideOnPhone = 3;

    /// <summary>Each name has its own kind of line, so that a reader knows it in the panels without the label.</summary>
    private static readonly string[] _lines = [DeckStyles.Edge, DeckStyles.DashedEdge, DeckStyles.DottedEdge, DeckStyles.LongDashedEdge];

    /// <summary>A picture is drawn several times, and the slide shares its panels with the page.</summary>
    private readonly ConcurrentDictionary<OutcomeGrid, Outlines> _outlines = [];

    /// <summary>What a page shows where the reader points at a panel.</summary>
    internal Func<RetentionRow, RegionPanel, CellGrid?> TextsOf { get; init; } = (_, _) => null;

    /// <inheritdoc cref="RegionMap.OwnLines"/>
    internal List<List<PointPx>> OwnLines { get; init; } = [];

    /// <summary>A slide's text still has its least size at this width.</summary>
    public double LeastWidthPx => 750;

    public string Description
    {
        get
        {
            static string Describe(RegionPanel panel) => $"{panel.Version.Label}: "
                + string.Join(", ", panel.Regions.Select(OutcomeRegions.NameOf))
                + string.Concat(panel.Edges.Select(edge => $"; edge \"{edge.Label}\"").Distinct());
            static string DescribeRow(RetentionRow row) =>
                (row.Retention is null ? "" : $"With {row.Retention.Words}. ") + string.Join(". ", row.Panels.Select(Describe));
            return $"A map over {AxisText.Span(Cells.X)} and {AxisText.Span(Cells.Y)}. {string.Join(". ", Rows.Select(DescribeRow))}.";
        }
    }

    private OutcomeGrid Cells => Rows[0].Panels[0].Cells;

    /// <summary>An axis's name, in the words of the edges.</summary>
    internal static string NameOf(Axis axis) => axis.Column switch
    {
        _ when axis.Column == VolumeParameters.RetentionBytes.Column => "retention",
        _ when axis.Column == VolumeParameters.CatchupRate.Column => "replay rate",
        _ => axis.Label,
    };

    public double Draw(ICanvas canvas, Room room) => ToPicture().Draw(canvas, room);

    /// <summary>On a phone, four versions take two lines of panels.</summary>
    internal MapPicture ToPicture()
    {
        var count = Rows[0].Panels.Count;
        var wide = new MapSize(LeastWidthPx: 0, Rows.Count == 1 ? _alonePx : _amongRowsPx, count);
        var narrow = count == 1 ? wide : new(LeastWidthPx: 0, _narrowPx, count > _mostBesideOnPhone ? 2 : count);
        var names = NamesOfEdges();
        var regions = Rows.SelectMany(row => row.Panels).SelectMany(panel => OutlinesOf(panel).Regions);
        var kinds = regions.Select(region => region.Kind).Except([CountedOutlines.Blank]).Order();
        var looks = kinds.Select(kind => ClusterLooks.OfRegions[kind]);
        return new(Description, Rows.ConvertAll(row => GroupOf(row, names)), wide, narrow)
        {
            IsOfDeck = true,
            Colours = [.. looks.Select(look => LegendItem.OfArea(look.Label, look.Style))],
            Notes = [.. names.Zip(_lines, InLegend)],
        };
    }

    /// <summary>The line lies on sand, because it is dark in both themes.</summary>
    private static LegendItem InLegend(string name, string style) => new(name, LegendItem.LineWidthPx, (canvas, sample) =>
    {
        canvas.Rectangle(sample, DeckStyles.Rebuilds);
        canvas.LevelLine(sample.X, sample.Right, sample.Middle.Y, style);
    });

    private Outlines OutlinesOf(RegionPanel panel) => panel.Traced ?? _outlines.GetOrAdd(panel.Cells, CountedOutlines.Of);

    /// <summary>The map of one cluster can have more names than there are kinds of line. It keeps those of the longest edges.</summary>
    private List<string> NamesOfEdges()
    {
        var byName = Rows.SelectMany(row => row.Panels).SelectMany(panel => panel.Edges).GroupBy(edge => edge.Label);
        var longest = byName.OrderByDescending(same => same.Sum(edge => Polyline.Length(edge.Points))).Take(_lines.Length);
        return [.. longest.Select(same => same.Key).OrderBy(name => (name == EdgeNames.Replay, name != EdgeNames.Retention))];
    }

    private MapGroup GroupOf(RetentionRow row, List<string> names)
    {
        HeadedMap MapOf(RegionPanel panel)
        {
            var edges = panel.Edges.FindAll(edge => names.Contains(edge.Label))
                .ConvertAll(edge => new EdgeName(edge.Label, edge.Points) { LineStyle = _lines[names.IndexOf(edge.Label)] });
            var marks = OwnLines.ConvertAll(line => line.ToArray());
            TracedMap TraceIn(BoxPx box, MapKey key) => new(OutlinesOf(panel), ClusterLooks.OfRegions, edges, box, key, marks)
            {
                HasBorders = false,
            };
            return new([panel.Version.Label], TraceIn) { Texts = TextsOf(row, panel) };
        }

        return new(new(Cells.X) { Title = NameOf(Cells.X) }, new(Cells.Y) { Title = NameOf(Cells.Y) }, row.Panels.ConvertAll(MapOf))
        {
            Heading = Rows.Count > 1 && row.Retention is { } range ? $"With {range.Words}" : "",
            SharesTitle = row != Rows[^1],
        };
    }
}
